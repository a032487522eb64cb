import { groupBy } from "../../../src/kernel/collections.js";
import type { SearchOutcome } from "../../../src/planner/summarizePlan.js";
import type { PlanSummary } from "../../../src/results/planSummary.js";
import { runDrill } from "../../study/drill/siteLossHelpers.js";

/** Covers the detection of a failed server, and the error of two estimates of a quantile. */
const SLACK = { factor: 1.1, seconds: 10 };

/** The 90th percentile of the default reboot, for which no standby is used, with the start of the service. */
const REBOOT = 10 * 60;

/** Lists the options whose place of recovery is much slower for a dead server than for a lost site. */
export function checkIdleStandbys({ comparison }: PlanSummary): string[] {
  return comparison!.rows.flatMap(({ id, serverFailure, disasterRecovery }) => {
    // A training job has no recovery from a lost site.
    const { place, recoveryTime: afterSite = null } = disasterRecovery ?? {};
    if (afterSite === null || place === "new-hardware") return [];
    const afterServer = serverFailure!.recoveryTime ?? Number.POSITIVE_INFINITY;
    const isIdle = afterServer > Math.max(REBOOT, SLACK.factor * afterSite + SLACK.seconds);
    return isIdle ? [`${id} takes ${afterServer}s for a server and ${afterSite}s for the site`] : [];
  });
}

/** Lists the designs that cost less than they would without their place of recovery, or with fewer nodes. */
export function checkContainedDesigns({ considered }: SearchOutcome): string[] {
  const alike = groupBy(considered, ({ architecture, repairContract, settings }) =>
    [architecture, repairContract, settings].join(),
  );
  const pairs = [
    ...considered.flatMap((one) => (one.local ? [[one, one.local]] : [])),
    ...[...alike.values()].flatMap((sizes) =>
      sizes.flatMap((one) => sizes.filter(({ nodes }) => nodes < one.nodes).map((smaller) => [one, smaller])),
    ),
  ];
  return pairs
    .filter(([whole, part]) => whole.infrastructure < part.infrastructure)
    .map(([whole, part]) => `${whole.id} costs less than ${part.id}`);
}

const TRIALS = 200;

/** Takes down a server of the recommendation, and lists its RTO if it is missed in more trials than chance explains. */
export function checkDeadServer({ recommendation, comparison }: PlanSummary): string[] {
  const rto = comparison?.recoveryTargets?.serverFailure.rto;
  // The drill of a node that shares a load measures its return, and not an outage.
  const document = recommendation?.scenario as { state: string } | undefined;
  if (!rto || document?.state !== "stateful" || recommendation!.closeCall) return [];
  const percentile = Math.floor(100 * (0.9 - 3 * Math.sqrt((0.9 * 0.1) / TRIALS)));
  const faults = [{ at: "0s", kind: "shutdown", target: "primary" }];
  const experiment = { faults, lasts: "10s", trials: TRIALS, thresholds: [`ttr p${percentile} <= ${rto}s`] };
  return runDrill({ ...document, objectives: undefined, experiment })
    .thresholds.filter(({ passed }) => !passed)
    .map(({ expression, value }) => `a dead server gives ${value}, against ${expression}`);
}
