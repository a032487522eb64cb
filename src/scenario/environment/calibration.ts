import { z } from "zod";
import type { DisruptionSpec } from "../../cluster/disruption/disruptionSpec.js";
import { block } from "../../input/document/fields.js";
import { stretched } from "../../kernel/distributions/composite/stretched.js";

/** The largest calibration factor. Its inverse is the smallest. */
export const MAX_CALIBRATION = 10_000;

const factor = z
  .number()
  .min(1 / MAX_CALIBRATION)
  .max(MAX_CALIBRATION)
  .optional();

/** Schema of `calibration:`, which adjusts an environment to a service's own outage history. */
export const calibration = block({
  outageRate: factor.describe("Multiplies the rate of the environment's outages. Default: 1."),
  outageDuration: factor.describe("Multiplies their durations. Default: 1."),
}).describe(
  "Adjusts the outages of the environment, bad releases included, to your own record. hasim run --history prints it.",
);

export type Calibration = z.output<typeof calibration>;

/** Scales the rate and the duration of an environment's outage. */
export function calibrateOutage(outage: DisruptionSpec, factors: Calibration | undefined): DisruptionSpec {
  if (!factors) return outage;
  const { outageRate = 1, outageDuration = 1 } = factors;
  return {
    ...outage,
    every: stretched(outage.every, 1 / outageRate),
    found: stretched(outage.found, outageDuration),
    mended: stretched(outage.mended, outageDuration),
  };
}
