import { buildDistribution } from "../../input/distributions/buildFromNotation.js";
import { distributionSchema } from "../../input/distributions/notationSchema.js";
import { dataRateSchema, dataSizeSchema, fractionSchema } from "../../input/document/quantityFieldSchemas.js";
import { isSuccessRate } from "../../input/presets/bestAndWorstCase.js";
import type { Preset } from "../../input/presets/catalog.js";
import type { Severities } from "../../study/sensitivity/presetResponse.js";

/** Returns a quantity as a number, which for a distribution is its mean. NaN for anything else. */
function readQuantity(value: unknown): number {
  if (typeof value === "number") return value;
  const time = distributionSchema.safeParse(value).data;
  if (time !== undefined) return buildDistribution(time).mean;
  return (
    [fractionSchema, dataRateSchema, dataSizeSchema].flatMap((one) => one.safeParse(value).data ?? [])[0] ?? Number.NaN
  );
}

/** Expresses a preset's value and the ends of its range as severities. Values that are no quantities are a choice. */
export function readSeverities({ id, value, low, high }: Preset): Severities {
  const [from, assumed, to] = [low, value, high].map(readQuantity);
  if (Number.isNaN(from + assumed + to)) return { best: 0, assumed: 0, worst: 1, isChoice: true };
  if (isSuccessRate(id)) return { best: 1 - to, assumed: 1 - assumed, worst: 1 - from };
  // Where more is better, as with a lifetime, the trouble is the rate.
  return from > to ? { best: 1 / from, assumed: 1 / assumed, worst: 1 / to } : { best: from, assumed, worst: to };
}
