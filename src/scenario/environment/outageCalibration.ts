import { z } from "zod";
import { strictObjectSchema } from "../../input/document/quantityFieldSchemas.js";
import { scaleDistribution } from "../../kernel/distributions/composite/scaled.js";
import type { ScopedOutage } from "./scope.js";

/** The largest calibration factor. Its inverse is the smallest. */
export const MAX_CALIBRATION_FACTOR = 10_000;

const factor = z
  .number()
  .min(1 / MAX_CALIBRATION_FACTOR)
  .max(MAX_CALIBRATION_FACTOR)
  .optional();

/** Schema of `calibration:`, which adjusts an environment to a service's own outage history. */
export const outageCalibrationSchema = strictObjectSchema({
  outageRate: factor.describe("Multiplies the rate of the environment's outages. Default: 1."),
  outageDuration: factor.describe("Multiplies the duration of the environment's outages. Default: 1."),
}).describe(
  "Scales the environment's outages, including bad releases, to match your outage history, such as {outageRate: 1.5}. hasim run --history prints the values to use. Optional.",
);

export type OutageCalibrationFactors = z.output<typeof outageCalibrationSchema>;

/** Scales the rate and the duration of an environment's outage. */
export function scaleOutageRateAndDuration(
  outage: ScopedOutage,
  factors: OutageCalibrationFactors | undefined,
): ScopedOutage {
  if (!factors) return outage;
  const { outageRate = 1, outageDuration = 1 } = factors;
  return {
    ...outage,
    every: scaleDistribution(outage.every, 1 / outageRate),
    found: scaleDistribution(outage.found, outageDuration),
    mended: scaleDistribution(outage.mended, outageDuration),
  };
}
