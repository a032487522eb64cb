import type { OneTime } from "../../objectives/byClass.js";
import { weighShare } from "../../objectives/evidence.js";
import type { Known, Recovery } from "../../objectives/objective.js";
import { collectRecoveryEvidence } from "../../objectives/recoveryInputs.js";
import { computeRerouting, limitByRerouting } from "../../objectives/rerouting.js";
import { countIncidents, tooLongAtMost } from "../../objectives/rtoResult.js";
import { atLeast, type Compliance, classesIn, isAbsent, shareAsked, UNKNOWN_SHARE } from "../../objectives/verdict.js";
import { checkpointAge } from "../../study/work/checkpoints/interrupted.js";
import type { Candidate } from "../candidates/candidates.js";
import type { Gauge } from "./measure.js";
import { MOST_LOOKS } from "./years.js";

/**
 * How many years a candidate is looked at in before an objective is given up as too close to tell: "thorough" takes all there
 * are, "short" the fewer ones among them. Where both tell, they say the same.
 */
export type Effort = "short" | "thorough";

const LOOKS: Readonly<Record<Effort, number>> = { short: 2, thorough: MOST_LOOKS };

/** All that objectives may ask of a candidate; single years are simulated once one does. */
export function knownOf(gauge: Gauge, candidate: Candidate, effort: Effort): Known {
  const measured = gauge.measure(candidate);
  const { incidents, dataLosses, splits, figures, approximated } = measured;
  // An RTO covers the failures of the cluster itself.
  const { unavailability } = measured.cluster ?? measured;
  const { design, scenario } = candidate;
  const looks = LOOKS[effort];

  function recovery(time: OneTime, compliance: Compliance): Recovery {
    if (isAbsent(design.model, time)) return { time, kept: UNKNOWN_SHARE, verdict: "undecided" };
    // What the downtime alone says: so many recoveries a year may take longer, and no more.
    const longer = tooLongAtMost(unavailability.high, time.seconds, approximated);
    const tests = typeof compliance === "number" ? rarest(time) : 1;
    const low = longer === 0 ? 1 : Math.max(0, 1 - longer / tests);
    let kept: Recovery["kept"] = { mean: null, low, high: 1, level: unavailability.level };
    let verdict: Recovery["verdict"] = low >= shareAsked(compliance) ? "met" : "undecided";
    for (let look = 0; look < looks && verdict === "undecided"; look++) {
      const seen = gauge.kept(candidate, time, look, compliance);
      if (!seen) break;
      kept = seen;
      verdict = atLeast(kept, shareAsked(compliance));
    }
    const incidentsPerYear = typeof compliance === "number" ? undefined : countIncidents(measured, time.of);
    const evidence = collectRecoveryEvidence(design.model, time);
    const rerouting = computeRerouting(design.model, time, { compliance, rtoFrom: scenario.objectives.rtoFrom });
    const limited = limitByRerouting(kept, rerouting, incidentsPerYear !== undefined);
    const { estimate, ...weighed } = weighShare(limited, shareAsked(compliance), evidence, incidentsPerYear);
    return { time, kept: estimate, ...weighed };
  }

  /** How often, at least, disruptions of the class strike, or of the rarest of all, a year. */
  const rarest = ({ of }: OneTime): number =>
    Math.min(
      ...(of === undefined ? classesIn(design.model) : [of])
        .map((one) => incidents(one))
        // A class that was not seen may still occur: its lower bound of 0 leaves the verdict to a simulation.
        .filter(({ low, high }) => low > 0 || (of !== undefined && high > 0))
        .map(({ low }) => low),
    );

  return {
    ...candidate,
    figures,
    losing: { incidents, dataLosses, splits, interrupted: checkpointAge(scenario.spec.checkpoints, design.model) },
    recovery,
    keptAsTold({ time, kept, fewObservations }, compliance) {
      const seen =
        kept.mean === null && kept.high === 1 && !fewObservations ? gauge.kept(candidate, time, 0, compliance) : null;
      return seen && seen.low > kept.low ? seen : kept;
    },
    work: (look) => gauge.work(candidate, look),
    looks,
  };
}
