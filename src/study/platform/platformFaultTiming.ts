// The distributions of detection and failover times that a platform's protocol gives for one kind of fault.
import type { FailoverTimingVariant } from "../../cluster/clusterSpec.js";
import { sumBy } from "../../kernel/collections.js";
import { sumDistributions } from "../../kernel/distributions/composite/convolution.js";
import { deterministic } from "../../kernel/distributions/deterministic.js";
import { BoundedCache, getOrCompute } from "../../kernel/memoize.js";
import type { FaultKind, PlatformFailoverModel } from "../../platforms/platformFailoverModel.js";
import type { ResolvedPlatform, RtoMeasurementPoint, Scenario } from "../../scenario/resolvedScenarioTypes.js";
import {
  deriveFailoverTimeDistributions,
  deriveWithMeanDetection,
  type FailoverTimeDistributions,
  type FaultNeverDetected,
} from "../../solvers/simulation/drill/failoverTimeDistributions.js";
import { buildIncidentModels } from "./sampleNetworkFaultHandling.js";

export interface DerivedPlatform extends ResolvedPlatform {
  /** For a workload on a pool: the platform of the pool. */
  readonly base?: ResolvedPlatform | undefined;
  readonly isRough?: boolean;
  /** Whether the notes leave out the mean times of the server and the clients, which take a second sample of each fault. */
  readonly omitsMeans?: boolean;
}

/** The number of incidents that gives a mean failover time to a few percent. */
const ROUGH_SAMPLE_SIZE = 512;

/** Makes the timing of a scenario's platform come from a small sample, for a rough estimate of one of many clusters. */
export function withRoughPlatformTiming(scenario: Scenario): Scenario {
  const platform: DerivedPlatform | undefined = scenario.platform && {
    ...scenario.platform,
    isRough: true,
    omitsMeans: true,
  };
  return { ...scenario, platform };
}

/** Skips the samples that only the notes need, for a scenario whose notes are not shown. Its figures stay the same. */
export function withoutPlatformMeans(scenario: Scenario): Scenario {
  const platform: DerivedPlatform | undefined = scenario.platform && { ...scenario.platform, omitsMeans: true };
  return platform ? { ...scenario, platform } : scenario;
}

/**
 * Checks whether a platform launches a new machine after any fault, as it does if it recovers a lost host "in place".
 */
export const launchesNodes = ({ inPlace = [] }: PlatformFailoverModel<object>): boolean => inPlace.includes("hostLoss");

/** Returns the mean time from the fault to the end of an incident, in seconds. */
export function meanIncidentTime(distributions: FailoverTimeDistributions | FaultNeverDetected): number | undefined {
  if (typeof distributions === "string" || distributions.classes.length === 0) return undefined;
  const meanTime = ({ detection, held, recovery }: FailoverTimingVariant) =>
    detection.mean + (held?.mean ?? 0) + recovery.mean;
  return distributions.classes.reduce((sum, incident) => sum + incident.share * meanTime(incident), 0);
}

const distilledCache = new BoundedCache<FailoverTimeDistributions | FaultNeverDetected>();

/** Returns the detection and failover times of a fault, sampled once for each set of settings. */
export function distillFault(
  platform: DerivedPlatform,
  fault: FaultKind,
  at: RtoMeasurementPoint,
): FailoverTimeDistributions | FaultNeverDetected {
  const adapted = platform.base && adaptFault(platform, platform.base, fault, at);
  if (adapted) return adapted;
  const { whole, end } = buildIncidentModels(platform, at, fault);
  const size = platform.isRough ? ROUGH_SAMPLE_SIZE : undefined;
  const key = JSON.stringify([platform.name, platform.settings, fault, at, size]);
  return getOrCompute(distilledCache, key, () => deriveFailoverTimeDistributions(whole(), end, size));
}

/**
 * Derives the distributions of a fault without sampling, which would take too long for every workload of a pool. Clients
 * are taken to follow the server as closely as with the base settings. Returns undefined if there is no closed form.
 */
function adaptFault(
  platform: ResolvedPlatform,
  base: ResolvedPlatform,
  fault: FaultKind,
  at: RtoMeasurementPoint,
): FailoverTimeDistributions | undefined {
  const [own, usual] = [platform, base].map((one) =>
    deriveWithMeanDetection(buildIncidentModels(one, "server", fault).whole()),
  );
  const describeClients = ({ settings }: ResolvedPlatform) =>
    JSON.stringify((settings as { clients?: object }).clients);
  if (!own || !usual || describeClients(platform) !== describeClients(base)) return undefined;
  const sampled = distillFault(base, fault, at);
  if (typeof sampled === "string") return undefined;
  const afterDetection = ({ classes }: FailoverTimeDistributions) =>
    sumBy(classes, ({ share, held, recovery }) => share * ((held?.mean ?? 0) + recovery.mean));
  const lag = deterministic({ value: Math.max(0, afterDetection(sampled) - afterDetection(usual)) });
  const { detection } = own.detection.mean === usual.detection.mean ? sampled : own;
  const classes = own.classes.map((one) => ({ ...one, detection, recovery: sumDistributions([one.recovery, lag]) }));
  return { ...own, detection, classes };
}
