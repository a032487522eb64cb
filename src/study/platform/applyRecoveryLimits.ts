// Decides which of a platform's limits on failovers and restarts a long run tracks. Tracking one multiplies the states
// of a Markov chain, and most matter only in a series of injected faults.
import type { ClusterSpec, FailureModeSpec } from "../../cluster/clusterSpec.js";
import {
  computeRefusedShare,
  estimateRefusalWait,
  type FailoverLimit,
  listRestartDelays,
  type RecoveryLimits,
  type RestartLimit,
} from "../../cluster/failover/recoveryLimitSpec.js";
import { formatPercent } from "../../input/units/fraction.js";
import { sumBy } from "../../kernel/collections.js";
import { describeRecoveryLimits, getFailoverLimits } from "../../platforms/clusterRules/failoverLimits.js";
import { formatPlatformName } from "../../platforms/productNames.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";

/** A limit is left out if it would add less than this share to the downtime of the recoveries that it applies to. */
const NEGLIGIBLE_SHARE = 0.02;

/** One cause of failovers: how often it occurs, and the mean seconds to fail over and to get the node back. */
interface FailoverCause {
  readonly rate: number;
  readonly outage: number;
  readonly repair: number;
}

/** Adds the platform's limits to a scenario that already has the platform's timing. */
export function applyRecoveryLimits(scenario: Scenario): Scenario {
  const { platform, spec } = scenario;
  if (!platform || spec.nodes < 2 || spec.recoveryLimits) return scenario;
  const { failovers, restarts } = getFailoverLimits(platform.name, platform.settings, spec.nodes);
  if (!failovers && !restarts) return scenario;
  const binds = (test: (modes: readonly FailureModeSpec[]) => boolean) =>
    spec.classes.some(({ modes }) => modes.some(({ repeats }) => repeats) || test(modes));
  const restartsBind = restarts !== undefined && binds((modes) => doRestartsBind(restarts, failovers, modes, spec));
  const failoversBind =
    failovers !== undefined &&
    (restartsBind || (failovers.counts !== "crashes" && binds((modes) => doFailoversBind(failovers, modes, spec))));
  const recoveryLimits: RecoveryLimits = {
    failovers: failovers && { ...failovers, isNegligible: !failoversBind },
    restarts: restarts && { ...restarts, isNegligible: !restartsBind },
  };
  const notes = [...(platform.notes ?? []), describeLimits(platform.name, recoveryLimits)];
  return { ...scenario, spec: { ...spec, recoveryLimits }, platform: { ...platform, notes } };
}

function describeLimits(platform: string, limits: RecoveryLimits): string {
  const rules = describeRecoveryLimits(limits).join(", and ");
  const { failovers, restarts } = limits;
  const ignored = [restarts, failovers].filter((limit) => limit?.isNegligible);
  const subject = ignored.length === 1 && restarts && failovers ? "the limit on restarts" : "this";
  const omission =
    ignored.length === 0
      ? ""
      : ` At these failure rates, ${subject} adds under ${formatPercent(NEGLIGIBLE_SHARE)} to the downtime of those recoveries, so only experiments apply it.`;
  return `Platform ${formatPlatformName(platform)}: allows ${rules}.${omission}`;
}

const getRate = ({ life, parts }: FailureModeSpec): number => parts.count / life.mean;

function doRestartsBind(
  limit: RestartLimit,
  failovers: FailoverLimit | undefined,
  modes: readonly FailureModeSpec[],
  { takeover: { manual } }: ClusterSpec,
): boolean {
  const crashes = modes.filter(({ isPlatformRestart }) => isPlatformRestart);
  const rate = sumBy(crashes, getRate);
  if (rate === 0) return false;
  const usual = sumBy(crashes, (mode) => (getRate(mode) / rate) * (mode.detection.mean + mode.repair.mean));
  const added = sumBy(listRestartDelays(limit, rate, manual.mean), ({ share, seconds }) => {
    if (limit.beyond !== "failover") return share * seconds;
    const refused = failovers ? computeRefusedShare(failovers, rate * share + sumFailoverRates(modes)) : 0;
    // A failover that fails costs about a second restart, as the node is back by then.
    return share * (seconds + usual + (failovers ? refused * estimateRefusalWait(failovers, manual.mean) : 0));
  });
  return added >= NEGLIGIBLE_SHARE * usual;
}

const failsOver = ({ recovery }: FailureModeSpec): boolean => recovery === "failover";
const sumFailoverRates = (modes: readonly FailureModeSpec[]): number => sumBy(modes.filter(failsOver), getRate);

function doFailoversBind(limit: FailoverLimit, modes: readonly FailureModeSpec[], spec: ClusterSpec): boolean {
  const { manual, coverage, waitsForPerson } = spec.takeover;
  const causes = listFailoverCauses(modes, spec);
  const refused = computeRefusedShare(
    limit,
    sumBy(causes, ({ rate }) => rate),
  );
  const untilReturn = (wait: number, repair: number) => (waitsForPerson ? wait : Math.min(wait, repair));
  const wait = estimateRefusalWait(limit, manual.mean);
  const added = sumBy(causes, ({ rate, repair }) => rate * refused * untilReturn(wait, repair));
  const usual = sumBy(
    causes,
    ({ rate, outage, repair }) => rate * (outage + (1 - coverage) * untilReturn(manual.mean, repair)),
  );
  return added > NEGLIGIBLE_SHARE * usual;
}

/** Lists what makes a service fail over. Sites and the network are assumed to take its node away whenever they fail. */
function listFailoverCauses(modes: readonly FailureModeSpec[], spec: ClusterSpec): FailoverCause[] {
  const { takeover, byPlatform, sites = [], network } = spec;
  const getOutage = ({ detection, incidents }: Pick<FailureModeSpec, "detection" | "incidents">) =>
    incidents
      ? sumBy(incidents, (one) => one.share * (one.detection.mean + (one.held?.mean ?? 0) + one.recovery.mean))
      : detection.mean + takeover.law.mean;
  const outage = byPlatform?.hostLoss ? getOutage(byPlatform.hostLoss) : takeover.law.mean;
  const shared = [...sites.map(({ fails }) => fails), ...(network?.partitions ?? []), network?.switch, network?.nic];
  return [
    ...modes
      .filter(failsOver)
      .map((mode) => ({ rate: getRate(mode), outage: getOutage(mode), repair: mode.repair.mean })),
    ...shared.flatMap((fails) => (fails ? [{ rate: 1 / fails.life.mean, outage, repair: fails.repair.mean }] : [])),
  ].filter(({ rate }) => rate > 0);
}
