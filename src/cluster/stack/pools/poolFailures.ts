import { sumBy } from "../../../kernel/collections.js";
import { sumDistributions } from "../../../kernel/distributions/composite/convolution.js";
import { mixture } from "../../../kernel/distributions/composite/mixture.js";
import type { Distribution } from "../../../kernel/distributions/distribution.js";
import { immediate } from "../../../kernel/distributions/immediate.js";
import type { ClusterSpec, FailureModeSpec, TakeoverSpec } from "../../clusterSpec.js";
import type { DisruptionClass } from "../../disruption/disruptionClass.js";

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

/** Divides the failure modes of a cluster's node between the hosts of a pool and the replicas on them. */
export function describePoolFailures({ classes, takeover, crews, byPlatform }: ClusterSpec): PoolFailures {
  const all = classes[0]!.modes;
  const modes = all.filter(({ life }) => life.mean < Number.POSITIVE_INFINITY);
  const crashes = modes.filter(isReplicaCrash);
  const siteResponse = byPlatform?.hostLoss ??
    all.find(({ recovery }) => recovery === "failover") ??
    all[0] ?? { detection: immediate() };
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
            ? listRestartTimings(mode, takeover)
            : [{ share: 1, detection: mode.detection, held: null, endsWithRepair: true, start: takeover.law }],
      })),
    crashes: crashes[0]
      ? {
          rate: sumBy(crashes, ({ life }) => 1 / life.mean),
          outage: mixDistributions(
            crashes.map(({ life, detection, repair }) => ({
              weight: 1 / life.mean,
              distribution: sumDistributions([detection, repair]),
            })),
          ),
          disruption: crashes[0].disruption ?? "node",
        }
      : null,
    siteTimings: listRestartTimings(siteResponse, takeover),
    resume: takeover.law,
    crews,
  };
}

function listRestartTimings(
  { detection, incidents }: Pick<FailureModeSpec, "detection" | "incidents">,
  { law, coverage, manual, waitsForPerson }: TakeoverSpec,
): RestartTiming[] {
  return (incidents ?? [{ share: 1, detection, held: undefined, recovery: law }])
    .flatMap(({ share, detection, held = immediate(), recovery: start }): RestartTiming[] => [
      { share: share * coverage, detection, held, endsWithRepair: true, start },
      {
        share: share * (1 - coverage),
        detection,
        held: sumDistributions([held, manual]),
        endsWithRepair: !waitsForPerson,
        start,
      },
    ])
    .filter(({ share }) => share > 0);
}
