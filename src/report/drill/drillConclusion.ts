import { formatPointEstimate } from "../../input/format/estimates.js";
import { formatInteger } from "../../input/format/numbers.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { formatDuration, formatRoughDuration } from "../../input/units/duration.js";
import { formatPercent } from "../../input/units/fraction.js";
import type { ChaosExperimentResult, PlatformDrillResult } from "../../results/drillResult.js";
import { COARSE_BATCHES_WARNING_CODE } from "../../study/drill/requestNotes.js";
import { NO_LOSS_WARNING_CODE } from "../../study/platform/platformQuorum.js";
import { capitalize } from "../format/labels.js";
import { getFaultedNodeNoun } from "./drillLabels.js";
import { describeCollapse } from "./overloadText.js";
import { getFiniteSeconds } from "./timeTables.js";

/** The warnings that give their own reason for an inconclusive verdict. */
const SELF_EXPLAINING_WARNINGS: readonly string[] = ["within-sampling-error", "disk-loss", "backup-place-unknown"];

/**
 * Says what a drill means for users, in one sentence. Special outcomes, such as split brain, may add another.
 * @example "Clients recover in 33s on average, and within 38s in 99% of trials."
 */
export const describeDrillConclusion = (result: ChaosExperimentResult | PlatformDrillResult): string =>
  ("lanes" in result ? describeUserImpact(result) : describeClientRecovery(result)).join(" ");

/** Says in how many trials something happened: "in every trial", "in 396 of 2,000 trials". */
export const formatTrialCount = (count: number, total: number): string =>
  count === total ? "in every trial" : `in ${formatInteger(count)} of ${formatInteger(total)} trials`;

function describeClientRecovery(result: PlatformDrillResult): string[] {
  const { platform, unharmed, twoWriters, trials } = result;
  const isAlwaysUp = unharmed === trials.count;
  return flattenAndDropFalsy(
    isAlwaysUp ? "The service stays up in every trial." : describeRecoveryTime(result),
    !isAlwaysUp &&
      unharmed > 0 &&
      `The service stays up ${formatTrialCount(unharmed, trials.count)}, which count as 0s.`,
    describeShorterOutage(result),
    twoWriters && `Split brain is possible, because nothing fences the old ${getFaultedNodeNoun(platform)}.`,
  );
}

/** A service that is down for less than this share of its recovery time kept working for a while after the fault. */
const SHORTER_OUTAGE_SHARE = 0.9;

function describeShorterOutage({ serviceDown, timeToRecover }: PlatformDrillResult): string | undefined {
  const [down, restored] = [serviceDown.mean, timeToRecover.mean].map(getFiniteSeconds);
  if (!down || !restored || down >= SHORTER_OUTAGE_SHARE * restored) return undefined;
  return `These times are measured from the fault, but the service is down for only ${formatRoughDuration(down)} on average.`;
}

function describeRecoveryTime(result: PlatformDrillResult): string {
  const { timeToClients, notDetected, notRecovered, clientsNotBack } = result;
  const needsAllNodes = result.warnings?.some(({ code }) => code === NO_LOSS_WARNING_CODE);
  const { count } = result.trials;
  if (notRecovered === count)
    return notDetected === count
      ? "The failure is never detected, and the service stays down until an operator steps in."
      : `The service stays down until ${needsAllNodes ? "the node is back" : "an operator steps in"}.`;
  if (clientsNotBack === count) return "Clients never recover on their own, even when the service is restored.";
  const [mean, p50, p99] = [timeToClients.mean, timeToClients.p50, timeToClients.p99].map(getFiniteSeconds);
  if (clientsNotBack > 0 || mean === undefined) {
    const median = p50 === undefined ? "" : ` In half of all trials, they recover within ${formatRoughDuration(p50)}.`;
    return `Clients do not recover on their own ${formatTrialCount(clientsNotBack, count)}.${median}`;
  }
  const average = formatRoughDuration(mean);
  if (count === 1) return `Clients recover in ${average} in this single trial.`;
  // With fewer than 100 trials, the 99th percentile is the maximum.
  const [limit, share] = count < 100 || p99 === undefined ? [timeToClients.max, "every trial"] : [p99, "99% of trials"];
  return `Clients recover in ${average} on average, and within ${formatRoughDuration(limit)} in ${share}.`;
}

function describeUserImpact(result: ChaosExperimentResult): string[] {
  const { errorRate, availability, splitBrainSeconds, dataLossSeconds, notRecovered, trials } = result;
  const upTo = trials ? "up to " : "";
  const isHarmless = errorRate.mean === 0 && availability.mean === 1;
  const side = flattenAndDropFalsy(
    splitBrainSeconds > 0 &&
      `two nodes accepted writes at the same time for ${upTo}${formatDuration(splitBrainSeconds)} (split brain)`,
    result.allDataLost
      ? "all data was lost, because no copy survived"
      : dataLossSeconds > splitBrainSeconds && `up to ${formatDuration(dataLossSeconds)} of data was lost`,
    isHarmless && describeLatencyRise(result),
  );
  const main = isHarmless ? `no requests failed${trials ? " in any trial" : ""}` : describeFailedRequests(result);
  const collapse = describeCollapse(result);
  const sentences = isHarmless
    ? [side.length > 0 ? `${main}, but ${side.join(", and ")}` : `${main}, and the service stayed up`]
    : flattenAndDropFalsy(collapse, main, side);
  if (notRecovered > 0)
    sentences.push(`the service ${trials ? "did not always recover fully" : "never fully recovered"}`);
  if (result.thresholds.some(({ verdict }) => verdict === "inconclusive"))
    sentences.push(
      result.warnings?.some(({ code }) => code === COARSE_BATCHES_WARNING_CODE)
        ? "this is inconclusive, because there are too many requests to simulate"
        : result.warnings?.some(({ code }) => SELF_EXPLAINING_WARNINGS.includes(code))
          ? "this is inconclusive"
          : "this is inconclusive, because hasim does not fully model how the platform reacts",
    );
  return sentences.map((sentence) => `${capitalize(sentence)}.`);
}

function describeFailedRequests({
  errorRate,
  availability,
  experiment,
  phases,
  trials,
  overload,
  timeToRecover,
}: ChaosExperimentResult): string {
  // Shares of an experiment say little about a recovery that outlasts it.
  const recovery = timeToRecover ? getFiniteSeconds(timeToRecover.mean) : undefined;
  if (trials && recovery !== undefined && recovery > experiment.lasts && availability.mean !== 1)
    return `the service recovered after ${formatRoughDuration(recovery)} on average`;
  const share = errorRate.mean === 0 ? "no" : `${formatPointEstimate(errorRate, (x) => formatPercent(x, 2))} of`;
  const downShare = 1 - (availability.mean ?? 1);
  if (overload?.remedies.length) return `on average, ${share} all requests failed`;
  // Requests are spread over all services, so fewer fail than the downtime suggests.
  const subject = experiment.services
    ? `at least one of ${formatInteger(experiment.services)} services`
    : "the service";
  if (trials) {
    const downtime =
      downShare > 0 ? `${subject} was down ${formatPercent(downShare, 2)} of the time` : "the service stayed up";
    return `on average, ${share} requests failed, and ${downtime} in the ${formatDuration(experiment.lasts)} experiment`;
  }
  const length = phases.at(-1)?.to ?? experiment.lasts;
  const start =
    downShare > 0 ? `${subject} was down for ${formatDuration(downShare * length)}, and` : "the service stayed up, but";
  return `${start} ${share} requests failed during the ${formatDuration(length)} experiment`;
}

/** A smaller rise in latency is not worth a place in the conclusion. */
const NOTABLE_LATENCY_RATIO = 1.2;

function describeLatencyRise({ phases, trials }: ChaosExperimentResult): string | undefined {
  const before = phases.find(({ phase }) => phase === "before")?.latency?.p99;
  const worst = Math.max(...phases.map(({ latency }) => latency?.p99 ?? 0));
  if (before === undefined || !(worst > NOTABLE_LATENCY_RATIO * before)) return undefined;
  const level = Number.isFinite(worst) ? `to ${formatDuration(worst)}` : "without limit";
  return `p99 latency rose from ${formatDuration(before)} ${level} after the fault${trials ? " in the first trial" : ""}`;
}
