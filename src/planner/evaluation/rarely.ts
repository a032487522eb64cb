import { acceleratedFigures } from "../../metrics/accelerated.js";
import type { Figures } from "../../metrics/figures.js";
import { observationOf, type Question } from "../../study/answer.js";
import { AcceleratedRun } from "../../study/method/accelerated.js";

/** Of fewer outages the rare long ones may be missing, which make up much of the downtime. */
const ENOUGH = 100;

/** Were few outages seen? Where none was, there are too few to be drawn more often. */
export function areFew({ perService: { services, outagesPerYear }, simulatedYears }: Figures): boolean {
  const seen = (outagesPerYear.mean ?? 0) * services * simulatedYears;
  return seen > 0 && seen < ENOUGH;
}

/** As far as a candidate is worth: a tenth, or so many activities. */
const TARGET = { replications: "auto", precision: 0.1, maxEvents: 200_000 } as const;

/** Figures of a candidate whose outages are drawn more often; null where that cannot be done, or not be trusted. */
export function rareFigures(
  { design: { model }, scenario }: Question,
  level: number,
  precision: number = TARGET.precision,
): Figures | null {
  const run = new AcceleratedRun(model, observationOf(scenario), scenario.seed);
  const sample = run.until({ ...TARGET, precision, level });
  if ("refused" in sample || sample.doubts.length > 0) return null;
  return acceleratedFigures(model, sample, 0, level);
}
