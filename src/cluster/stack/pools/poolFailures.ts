import { sumBy } from "../../../kernel/collections.js";
import { sumDistributions } from "../../../kernel/distributions/composite/convolution.js";
import { mixture } from "../../../kernel/distributions/composite/mixture.js";
import { deterministic } from "../../../kernel/distributions/deterministic.js";
import type { Distribution } from "../../../kernel/distributions/distribution.js";
import { immediate } from "../../../kernel/distributions/immediate.js";
import type { ClusterSpec, FailoverTimingVariant, FailureModeSpec, TakeoverSpec } from "../../clusterSpec.js";
import type { DisruptionClass } from "../../disruption/disruptionClass.js";
import { listRestartDelays, selectTrackedLimits } from "../../failover/recoveryLimitSpec.js";
import { resolveRepairInPlace } from "../../node/statedTimes.js";
import type { PoolWorkload } from "./hostPool.js";

/** One way in which a pool responds to the loss of a host. Its phases follow one another. */
export interface RestartTiming {
  /** The probability of this response. Those to one kind of loss add up to 1. */
  readonly share: number;
  readonly detection: Distribution;
  /**
   * How long the replicas then stay on the host: an eviction delay, and the time for an operator if the failover fails.
   * Null if they never leave it.
   */
  readonly held: Distribution | null;
  /** True if the replicas start on their own host as soon as it returns, even while they are held. */
  readonly endsWithRepair: boolean;
  /** The time for the replicas to start on other hosts. */
  readonly start: Distribution;
}

/** One failure mode of a host. */
export interface HostFailureMode {
  /** Failures per second of a host that is up. */
  readonly rate: number;
  readonly repair: Distribution;
  readonly needsCrew: boolean;
  readonly disruption: DisruptionClass;
  readonly timings: readonly RestartTiming[];
}

/** How the hosts of a pool and the replicas on them fail and recover. All failures occur at constant rates. */
export interface PoolFailures {
  readonly hostModes: readonly HostFailureMode[];
  /** The crashes of one replica, which restarts where it is. Null if replicas never crash. */
  readonly crashes: {
    readonly rate: number;
    readonly outage: Distribution;
    readonly disruption: DisruptionClass;
  } | null;
  /** The responses to the loss of a site. */
  readonly siteTimings: readonly RestartTiming[];
  /** The time for a waiting replica to start once a host has returned. */
  readonly resume: Distribution;
  readonly crews: number;
}

/** Checks whether a failure mode is the crash of one replica: it is restarted in place, without a technician. */
export const isReplicaCrash = ({ recovery, needsCrew }: FailureModeSpec): boolean =>
  recovery === "in-place" && !needsCrew;

/** Returns the mixture of distributions with these weights, or the distribution itself if there is only one. */
export function mixDistributions(all: readonly { weight: number; distribution: Distribution }[]): Distribution {
  const parts = all.filter(({ weight }) => weight > 0);
  const total = sumBy(parts, ({ weight }) => weight);
  if (parts.length <= 1) return parts[0]?.distribution ?? immediate();
  return mixture({ parts: parts.map(({ weight, distribution }) => ({ weight: weight / total, distribution })) });
}

type LossResponse = Pick<FailureModeSpec, "detection" | "incidents">;

const findSiteResponse = ({ classes, byPlatform }: ClusterSpec): LossResponse => {
  const { modes } = classes[0]!;
  return (
    byPlatform?.hostLoss ??
    modes.find(({ recovery }) => recovery === "failover") ??
    modes[0] ?? { detection: immediate() }
  );
};

/**
 * Divides the failure modes of a cluster's node between the hosts of a pool and the replicas on them.
 * @param own the same cluster with the restart settings of one workload. The result then differs from the pool's only in
 * how long replicas are held and take to start.
 */
export function describePoolFailures(
  spec: ClusterSpec,
  own: ClusterSpec = spec,
  pinnedTo?: PoolWorkload["pinnedTo"],
): PoolFailures {
  const modes = spec.classes[0]!.modes.filter(({ life }) => life.mean < Number.POSITIVE_INFINITY);
  const getOwn = (mode: FailureModeSpec) => own.classes[0]!.modes.find(({ name }) => name === mode.name) ?? mode;
  const crashes = modes.filter(isReplicaCrash).map(getOwn);
  const listTimings = (response: LossResponse, ownResponse: LossResponse, isPinned: boolean): RestartTiming[] => {
    const phases =
      own === spec ? undefined : mixIncidents(listIncidents(ownResponse, own.takeover, spec.takeover.manual));
    const incidents = listIncidents(response, spec.takeover).map((incident) => ({ ...incident, ...phases }));
    const timings = listRestartTimings(incidents, spec.takeover);
    return isPinned ? timings.map((timing) => ({ ...timing, ...waitInPlace })) : timings;
  };
  const waitInPlace = { held: null, endsWithRepair: true, start: own.takeover.law };
  return {
    hostModes: modes
      .filter((mode) => !isReplicaCrash(mode))
      .map((mode) => ({
        rate: 1 / mode.life.mean,
        repair: mode.repair,
        needsCrew: mode.needsCrew,
        disruption: mode.disruption ?? "node",
        timings:
          mode.recovery === "failover"
            ? listTimings(mode, getOwn(mode), pinnedTo === "host")
            : [{ share: 1, detection: mode.detection, ...waitInPlace }],
      })),
    crashes: crashes[0]
      ? {
          rate: sumBy(crashes, ({ life }) => 1 / life.mean),
          outage: mixDistributions(crashes.flatMap((mode) => listCrashOutages(mode, own))),
          disruption: crashes[0].disruption ?? "node",
        }
      : null,
    siteTimings: listTimings(findSiteResponse(spec), findSiteResponse(own), pinnedTo !== undefined),
    resume: own.takeover.law,
    crews: spec.crews,
  };
}

/** Lists the outages of one kind of crash by their rates. The platform's limit on restarts prolongs some of them. */
function listCrashOutages(mode: FailureModeSpec, spec: ClusterSpec): { weight: number; distribution: Distribution }[] {
  const { life, detection, isPlatformRestart } = mode;
  const repair = resolveRepairInPlace(mode, spec.takeover);
  const { restarts } = selectTrackedLimits(spec);
  const rate = 1 / life.mean;
  const delayed = restarts && isPlatformRestart ? listRestartDelays(restarts, rate, spec.takeover.manual.mean) : [];
  return [{ share: 1 - sumBy(delayed, ({ share }) => share), seconds: 0 }, ...delayed].map(({ share, seconds }) => ({
    weight: rate * share,
    distribution: sumDistributions([detection, repair, ...(seconds > 0 ? [deterministic({ value: seconds })] : [])]),
  }));
}

type Incident = FailoverTimingVariant & { readonly held: Distribution };

/** Lists the courses of a loss. Replicas that only an operator can move are held until then, or until their host is back. */
const listIncidents = (
  { detection, incidents }: LossResponse,
  { law, manual }: TakeoverSpec,
  operator = manual,
): Incident[] =>
  (incidents ?? [{ share: 1, detection, recovery: law }]).map((incident: FailoverTimingVariant) =>
    incident.recovery === manual
      ? { ...incident, held: operator, recovery: law }
      : { ...incident, held: incident.held ?? immediate() },
  );

function mixIncidents(incidents: readonly Incident[]): Pick<Incident, "held" | "recovery"> {
  const mix = (phase: "held" | "recovery") =>
    mixDistributions(incidents.map((incident) => ({ weight: incident.share, distribution: incident[phase] })));
  return { held: mix("held"), recovery: mix("recovery") };
}

/** Adds an operator's time. The spread of a much narrower delay is ignored, because a convolution is slow to invert. */
const addOperator = (held: Distribution, manual: Distribution): Distribution =>
  held === manual
    ? manual
    : sumDistributions([held.variance < manual.variance / 100 ? deterministic({ value: held.mean }) : held, manual]);

const listRestartTimings = (
  incidents: readonly Incident[],
  { coverage, manual, waitsForPerson }: TakeoverSpec,
): RestartTiming[] =>
  incidents
    .flatMap(({ share, detection, held, recovery: start }): RestartTiming[] => [
      { share: share * coverage, detection, held, endsWithRepair: true, start },
      {
        share: share * (1 - coverage),
        detection,
        held: addOperator(held, manual),
        endsWithRepair: !waitsForPerson,
        start,
      },
    ])
    .filter(({ share }) => share > 0);
