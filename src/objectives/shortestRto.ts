import type { DisruptionClass } from "../cluster/disruption/disruptionClass.js";
import { YEAR } from "../input/units/timeConstants.js";
import { bisect, geometricMean } from "../kernel/math/bisection.js";
import type { Estimate } from "../kernel/statistics/estimateArithmetic.js";
import { exactEstimate } from "../kernel/statistics/estimateArithmetic.js";
import type { Model } from "../kernel/stochasticModel.js";
import type { RtoResult } from "./objectiveResultSchemas.js";
import { capRtoComplianceByRerouting, computeClientReroutingCompliance } from "./reroutingRtoCompliance.js";
import type { RtoRpoTarget } from "./rtoRpoTargets.js";
import type { RtoRpoComplianceTarget } from "./verdict.js";

/** Estimates the share of incidents, or of years, that meet an RTO; null if no incident tests it. */
export type ComplianceEstimator = (time: Required<RtoRpoTarget>, compliance: RtoRpoComplianceTarget) => Estimate | null;

const SHORTEST_TIME = 0.001;
/** The steps resolve more digits than are kept, so that a fixed time of 60s is not reported as slightly over 60s. */
const BISECTION_STEPS = 28;
const DIGITS = 6;

/**
 * Finds the shortest RTO that the failures of some classes meet, by the rules of the verdict: write stalls and the
 * rerouting of clients count too. Null if it exceeds a year.
 */
export function findShortestRto(
  model: Model,
  classes: readonly DisruptionClass[],
  options: { readonly compliance: RtoRpoComplianceTarget; readonly rtoFrom: RtoResult["from"] },
  estimate: ComplianceEstimator,
): number | null {
  const { compliance } = options;
  const isByYears = typeof compliance !== "number";
  const findShare = (time: Required<RtoRpoTarget>): number => {
    const { mean, high } = estimate(time, compliance) ?? { mean: 1, high: 1 };
    // A simulation has no mean if all recoveries were on time, or none.
    const share = exactEstimate(mean ?? Number(high === 1));
    return capRtoComplianceByRerouting(share, computeClientReroutingCompliance(model, time, options), isByYears).low;
  };
  const isMet = (seconds: number): boolean =>
    isByYears
      ? classes.reduce((all, of) => all * findShare({ of, seconds }), 1) >= compliance.years
      : classes.every((of) => findShare({ of, seconds }) >= compliance);
  if (isMet(SHORTEST_TIME)) return 0;
  if (!isMet(YEAR)) return null;
  const { high } = bisect([SHORTEST_TIME, YEAR], isMet, { midpoint: geometricMean, maxSteps: BISECTION_STEPS });
  return Number(high.toPrecision(DIGITS));
}
