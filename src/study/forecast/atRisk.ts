import { DISRUPTION_CLASSES, type DisruptionClass } from "../../cluster/disruption/disruptionClass.js";
import { share } from "../../input/format/numbers.js";
import { YEAR } from "../../input/units/time.js";
import { exp } from "../../kernel/math/maths.js";
import { type Estimate, exactly } from "../../kernel/statistics/estimates.js";
import type { Held, RtoResult } from "../../objectives/results.js";
import type { Forecast } from "../../results/forecast.js";
import type { Scenario } from "../../scenario/scenario.js";
import type { EnvironmentOutage } from "./environmentOutages.js";

/** The verdicts on a model's objectives. */
export interface Judged {
  readonly objectives: readonly Held[];
  readonly rto: RtoResult | null;
  /** Returns the incidents per year that test the RTO in a disruption class. */
  incidents(of: DisruptionClass): Estimate;
}

/**
 * Lists the availability target and the RTOs that the model meets but that are missed once the environment is added.
 * @param availability that of one service in production.
 */
export function listTargetsAtRisk(
  { objectives }: Scenario,
  judged: Judged,
  availability: number,
  outages: readonly EnvironmentOutage[],
): Forecast["atRisk"] {
  const added = outages.filter(({ isModeled }) => !isModeled);
  const explainMiss = (name: string): string | undefined => {
    if (name === "availability")
      return availability < (objectives.availability ?? 0) ? share(exactly(availability)) : undefined;
    if (name !== "rto" && !name.startsWith("rto ")) return undefined;
    const of = DISRUPTION_CLASSES.find((one) => name === `rto ${one}`);
    return objectives.covers === "cluster" ? undefined : explainMissedRto(objectives, judged, added, of);
  };
  return judged.objectives.flatMap(({ name, asked, verdict }) => {
    const expected = verdict === "met" ? explainMiss(name) : undefined;
    return expected === undefined ? [] : [{ name, asked, expected }];
  });
}

/** Judges an RTO as the model does: in each class of disruption separately, or by the share of years. Undefined if it is still met. */
function explainMissedRto(
  { compliance }: Scenario["objectives"],
  { rto, incidents }: Judged,
  outages: readonly EnvironmentOutage[],
  only: DisruptionClass | undefined,
): string | undefined {
  const own = only === undefined ? rto : rto?.byClass?.[only];
  if (own?.objective == null) return undefined;
  const { objective, kept, yearWithout } = own;
  const classes = (only === undefined ? DISRUPTION_CLASSES : [only]).map((of) => {
    const ofClass = outages.filter(({ disruptionClass }) => disruptionClass === of);
    const perYear = (weight: (outage: EnvironmentOutage) => number) =>
      ofClass.reduce((sum, outage) => sum + outage.rate * YEAR * weight(outage), 0);
    const late = perYear(({ duration }) => exp(-duration.cumulativeHazard(objective)));
    const modeled = incidents(of).mean ?? 0;
    const lateShare = late > 0 ? (late + (1 - (kept.mean ?? 1)) * modeled) / (perYear(() => 1) + modeled) : 0;
    return { late, met: 1 - lateShare };
  });
  const late = classes.reduce((sum, one) => sum + one.late, 0);
  const isMissed =
    typeof compliance === "number"
      ? classes.some(({ met }) => met < compliance)
      : (yearWithout.mean ?? yearWithout.low) * exp(-late) < compliance.years;
  return isMissed ? `about ${Number(late.toPrecision(2))} longer outages a year` : undefined;
}
