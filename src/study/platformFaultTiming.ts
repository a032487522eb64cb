// The distributions of detection and failover times that a platform's protocol gives for one kind of fault.
import { sumBy } from "../kernel/collections.js";
import { sumDistributions } from "../kernel/distributions/composite/convolution.js";
import { deterministic } from "../kernel/distributions/deterministic.js";
import { BoundedCache, getOrCompute } from "../kernel/memoize.js";
import type { FaultKind } from "../platforms/platformFailoverModel.js";
import type { ResolvedPlatform, RtoMeasurementPoint, Scenario } from "../scenario/resolvedScenarioTypes.js";
import {
  deriveFailoverTimeDistributions,
  deriveWithMeanDetection,
  type FailoverTimeDistributions,
  type FaultNeverDetected,
} from "../solvers/simulation/drill/failoverTimeDistributions.js";
import { buildIncidentModels } from "./sampleNetworkFaultHandling.js";

export interface DerivedPlatform extends ResolvedPlatform {
  /** For a workload on a pool: the platform of the pool. */
  readonly base?: ResolvedPlatform | undefined;
  readonly isRough?: boolean;
}

/** The number of incidents that gives a mean failover time to a few percent. */
const ROUGH_SAMPLE_SIZE = 512;

/** Makes the timing of a scenario's platform come from a small sample, for a rough estimate of one of many clusters. */
export function withRoughPlatformTiming(scenario: Scenario): Scenario {
  const platform: DerivedPlatform | undefined = scenario.platform && { ...scenario.platform, isRough: true };
  return { ...scenario, platform };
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
