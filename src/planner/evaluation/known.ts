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
 * How many simulation stages are run before a verdict is left inconclusive. "thorough" runs all of them and "short"
 * only the first few. If both are conclusive, they agree.
 */
export type Effort = "short" | "thorough";

const LOOKS: Readonly<Record<Effort, number>> = { short: 2, thorough: MOST_LOOKS };

/** Provides everything that objectives may query about a candidate. Individual years are simulated only on demand. */
export function knownOf(gauge: Gauge, candidate: Candidate, effort: Effort): Known {
  const measured = gauge.measure(candidate);
  const { incidents, dataLosses, splits, figures, approximated } = measured;
  // An RTO covers the failures of the cluster itself.
  const { unavailability } = measured.cluster ?? measured;
  const { design, scenario } = candidate;
  const looks = LOOKS[effort];

  function recovery(time: OneTime, compliance: Compliance): Recovery {
    if (isAbsent(design.model, time)) return { time, kept: UNKNOWN_SHARE, verdict: "undecided" };
    // Downtime alone bounds the number of late recoveries per year (Markov's inequality).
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

  /** A lower bound on the annual rate of disruptions of the class, or of the rarest class. */
  const rarest = ({ of }: OneTime): number =>
    Math.min(
      ...(of === undefined ? classesIn(design.model) : [of])
        .map((one) => incidents(one))
        // A class that was not observed may still occur: its lower bound of 0 leaves the verdict to a simulation.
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
