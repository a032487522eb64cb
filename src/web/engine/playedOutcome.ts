// What the faults of a playback do to the service, for the line that sums up the timeline.
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { formatDuration } from "../../input/units/duration.js";
import { formatPercent } from "../../input/units/fraction.js";
import { sumBy } from "../../kernel/collections.js";
import { describeCollapse } from "../../report/drill/overloadText.js";
import { capitalize } from "../../report/format/labels.js";
import type { ChaosExperimentResult } from "../../results/drillResult.js";

/** When a cluster serves again. With several services, it is down while any of them is. */
interface ServiceRecovery {
  /** The seconds from the last fault until it is back for good: 0 if it stays up, and null if the playback ends first. */
  readonly backAfter: number | null;
  /** The seconds for which it is down in the whole playback. */
  readonly downSeconds: number;
}

/** What the last injected fault led to, together with the earlier ones that still last. */
export interface PlayedOutcome extends ServiceRecovery {
  readonly kind: "split brain" | "collapse" | "failover" | "no failover";
  readonly text: string;
  /** For a collapse: the queue limit that prevents it, if one does. */
  readonly queueLimit?: number | undefined;
}

/** A smaller share of failing requests is a rounding error. */
const LEAST_SHARE = 1e-9;
/** Simulated requests also fail by chance. A drill says that their errors have stopped below this share. */
const LEAST_SIMULATED_SHARE = 0.05;

const getLastFaultTime = ({ faults }: ChaosExperimentResult): number => faults.at(-1)?.at ?? 0;

/**
 * A fault counts as recovered once the cluster serves as much as just before it. That misses what an earlier fault took down,
 * and any relapse, so the failing requests count too.
 */
function measureRecovery(result: ChaosExperimentResult): ServiceRecovery {
  const { faults, requests, overload, experiment } = result;
  const least = overload ? LEAST_SIMULATED_SHARE : LEAST_SHARE;
  const failing = requests.filter(({ failed, offered }) => failed > least * offered);
  const recoveries = faults.map(({ at, recoveredAfter }) => at + (recoveredAfter ?? Number.POSITIVE_INFINITY));
  const backAt = Math.max(0, ...recoveries, failing.at(-1)?.to ?? 0);
  return {
    backAfter: backAt < experiment.lasts ? Math.max(0, backAt - getLastFaultTime(result)) : null,
    downSeconds: sumBy(failing, ({ from, to }) => to - from),
  };
}

/** Says whether and when the service is back, in a clause. */
function describeRecovery(result: ChaosExperimentResult, { backAfter, downSeconds }: ServiceRecovery): string {
  const { services, lasts } = result.experiment;
  const isBack = services ? `all ${services} services are back` : "the service is back";
  if (backAfter === null) {
    const isNotBack = services ? `not all ${services} services are back` : "the service is not back";
    return `${isNotBack} when the playback ends, after ${formatDuration(lasts - getLastFaultTime(result))}`;
  }
  const down = formatDuration(downSeconds);
  if (backAfter === 0) {
    const staysUp = services ? `all ${services} services stay up` : "the service stays up";
    return downSeconds > 0 ? `${staysUp} this time, after ${down} of earlier downtime` : staysUp;
  }
  const after = formatDuration(backAfter);
  // Simulated requests are counted in intervals, which are too coarse to add up.
  const isDownThroughout = down === after || downSeconds === 0 || result.overload !== undefined;
  return isDownThroughout ? `${isBack} after ${after}` : `${isBack} after ${after}, with ${down} of downtime in all`;
}

/**
 * Sums up a trial. The text always says whether and when the service is back. It also names the first of these that happened: a
 * split brain, a collapse under load, a failover, or why there was none.
 */
export function classifyPlayedOutcome(result: ChaosExperimentResult): PlayedOutcome {
  const { faults, timeline, lanes, status, requests, overload } = result;
  const { at = 0, target = "", detectedAfter = null, recoveredAfter = 0 } = faults.at(-1) ?? {};
  const recovery = measureRecovery(result);
  const service = describeRecovery(result, recovery);
  const conclude = (kind: PlayedOutcome["kind"], ...clauses: readonly (string | false)[]): PlayedOutcome => ({
    ...recovery,
    kind,
    text: flattenAndDropFalsy(...clauses)
      .map((clause) => `${capitalize(clause)}.`)
      .join(" "),
  });
  const split = lanes.flatMap(({ spans }) => spans).find(({ state, to }) => state === "two at once" && to > at);
  if (split) {
    const length = formatDuration(split.to - split.from);
    return conclude("split brain", `split brain: two nodes accept writes for ${length}`, service);
  }
  const collapse = describeCollapse(result);
  if (collapse) {
    const remedy = overload!.remedies.find(
      ({ change, collapseProbability }) => change === "queueLimit" && !collapseProbability,
    );
    return { ...conclude("collapse", collapse, `in this run, ${service}`), queueLimit: remedy?.value };
  }
  const targets = target.split(", ");
  const successor = timeline.find(
    (event) => event.at >= at && event.what === "restored" && !targets.includes(event.subject),
  );
  if (successor) {
    const after = formatDuration(successor.at - at);
    // What is restored can also be a pod or a job.
    const isNode = status.before.some(({ subject }) => subject === successor.subject);
    const failover = isNode ? `failover to ${successor.subject}` : "failover";
    return recovery.backAfter !== null && formatDuration(recovery.backAfter) === after
      ? conclude("failover", `${failover}: ${service}`)
      : conclude("failover", service, `the ${failover} is over after ${after}`);
  }
  if (target === "") return conclude("no failover", service, "no node matches the target of the fault");
  if (recovery.backAfter === 0) {
    const affected = requests.findLast(
      ({ to, offered, failed, queued }) => to > at && failed + queued > LEAST_SHARE * offered,
    );
    return affected
      ? conclude("no failover", service, `some requests fail or wait in the first ${formatDuration(affected.to - at)}`)
      : conclude("no failover", service);
  }
  if (recovery.backAfter !== null && detectedAfter === null && recoveredAfter)
    return conclude("no failover", "no failover: the fault ends before it is detected", service);
  return conclude(
    "no failover",
    service,
    detectedAfter !== null && `the fault is detected after ${formatDuration(detectedAfter)}`,
    overload !== undefined && `${formatPercent(result.errorRate.mean!, 2)} of all requests fail`,
  );
}
