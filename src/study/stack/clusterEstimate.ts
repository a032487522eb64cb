import { buildClusterDesign } from "../../architectures/registry.js";
import { listDataThreats } from "../../cluster/disruption/dataThreatSections.js";
import { toDataThreatDisruption } from "../../cluster/repair/cleanCopy.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { sumBy } from "../../kernel/collections.js";
import { getOrCompute, memoize } from "../../kernel/memoize.js";
import { exactEstimate, UNKNOWN_ESTIMATE } from "../../kernel/statistics/estimateArithmetic.js";
import { computeMonteCarloMetrics } from "../../metrics/fromMonteCarlo.js";
import { getSystemOutageStats } from "../../metrics/monteCarloSample.js";
import type { ModelMetrics } from "../../metrics/solverMetricsResult.js";
import { usesSimulation } from "../../metrics/solverMetricsResult.js";
import { boundOverlapDowntime, boundUnseenDowntime } from "../../metrics/unseenOutages/unseenDowntime.js";
import { NO_HOSTING_ENVIRONMENT } from "../../scenario/environment/hostingEnvironment.js";
import { DEFAULT_RARE_EVENT_TUNING } from "../../solvers/rareEvent/rareEventSimulator.js";
import type { ScenarioWithDesign } from "../design/scenarioWithDesign.js";
import { combineOutageUnavailability, listEnvironmentOutages } from "../environment/environmentOutages.js";
import { estimateByRareEventSimulation, mayHaveSmallChain, solveSmallChain } from "../method/quickEvaluation.js";
import { type ServiceStackWithDesigns, withFailuresDisabledInDomains } from "./clusterDesignsAndDomains.js";
import { listClusterOutageKinds, simulateClusterBriefly } from "./faultTree/clusterOutageKinds.js";
import { getOutageLengths } from "./faultTree/outageLengths.js";
import type { OutageKind, OwnFailures } from "./faultTree/outageSources.js";

const LEVEL = 0.95;
/** Larger chains take longer to solve than a brief simulation takes. */
const MAX_STATES = 600;
/** The relative standard error at which a brief simulation suffices. */
const ACCEPTED_ERROR = 0.07;
/** The share that unseen outages may add to the downtime of a brief simulation that suffices. */
const MAX_UNSEEN_SHARE = 0.25;

/** The metrics of a cluster from its Markov chain or a brief simulation. */
interface RoughMetrics {
  readonly metrics: ModelMetrics;
  /** By how much its unavailability may be wrong; 0 if it is accurate. */
  readonly doubt: number;
}

/**
 * A chain that replaces distributions by others with the same mean hardly changes the downtime from single failures,
 * which a brief simulation confirms, but it can lose most of that from overlapping ones. A brief simulation alone is accurate
 * only if it saw many outages of every length that matters.
 */
const evaluateRoughly: (cluster: ScenarioWithDesign) => RoughMetrics = memoize((cluster): RoughMetrics => {
  const { model } = cluster.design;
  const solved = mayHaveSmallChain(cluster) ? solveSmallChain(model, MAX_STATES) : null;
  if (solved && !solved.approximation) return { metrics: solved, doubt: 0 };
  const sample = simulateClusterBriefly(cluster);
  const metrics = solved ?? computeMonteCarloMetrics(model, sample, null, LEVEL);
  const { sum, sumOfSquares } = getSystemOutageStats(sample);
  const seconds = sample.replications * sample.observation.horizon;
  const observed = sum / seconds;
  const error = Math.sqrt(sumOfSquares) / seconds;
  const mean = metrics.unavailability.mean ?? 0;
  // A noisy sample is consistent with almost any mean, so it confirms one only if it is also close to it.
  const allowed = ACCEPTED_ERROR * mean + Math.min(2 * error, ACCEPTED_ERROR * mean);
  const unseen = boundUnseenDowntime(model, seconds, LEVEL).system;
  const overlaps = boundOverlapDowntime(model);
  const isAccurate =
    mean > 0 &&
    error <= (solved ? 2 : 1) * ACCEPTED_ERROR * mean &&
    Math.abs(observed - mean) <= allowed &&
    (solved ? Math.min(unseen, overlaps) : unseen) <= MAX_UNSEEN_SHARE * mean;
  const sampledMargin = Math.max(0, observed - mean + error + Math.max(error, unseen));
  // The upper bound of a simulation allows for a long outage that it did not observe.
  const doubt = isAccurate ? 0 : solved ? Math.max(mean, overlaps) : metrics.unavailability.high - mean;
  const margin = solved ? Math.min(sampledMargin, overlaps) : doubt || sampledMargin;
  const unavailability = { ...metrics.unavailability, high: Math.min(1, mean + margin), level: LEVEL };
  return { metrics: { ...metrics, unavailability }, doubt };
}, new WeakMap());

/** A first rare-event sample, a fifth of the smallest full one. */
const FIRST_SAMPLE = { precision: 0.5, tuning: { ...DEFAULT_RARE_EVENT_TUNING, excursions: 6 } } as const;

const sampleRareEvents: (cluster: ScenarioWithDesign) => ModelMetrics | null = memoize(
  (cluster) => estimateByRareEventSimulation(cluster, LEVEL, FIRST_SAMPLE.precision, FIRST_SAMPLE.tuning),
  new WeakMap(),
);

const evaluateRareEvents: (cluster: ScenarioWithDesign) => ModelMetrics | null = memoize(
  (cluster) => estimateByRareEventSimulation(cluster, LEVEL),
  new WeakMap(),
);

/**
 * Returns the long-run metrics of a cluster, by the quickest method that gives its unavailability to about 10% or to
 * within `tolerance`. Each method runs at most once per cluster, with the scenario's seed.
 */
export function estimateClusterMetrics(cluster: ScenarioWithDesign, tolerance = 0): ModelMetrics {
  const { metrics, doubt } = evaluateRoughly(cluster);
  if (doubt <= tolerance) return metrics;
  const first = sampleRareEvents(cluster);
  const { mean, high } = first?.unavailability ?? UNKNOWN_ESTIMATE;
  if (first && mean !== null && high - mean <= Math.max(tolerance, 2 * ACCEPTED_ERROR * mean)) return first;
  return evaluateRareEvents(cluster) ?? metrics;
}

/**
 * Separates the disruptions that stop a whole service whatever its design, such as ransomware, from the rest of a
 * cluster. They have a closed form, and are so rare and long that their sampling error would swamp everything else.
 */
export const separateDisruptions = memoize((cluster: ScenarioWithDesign) => {
  const { spec, architecture } = cluster.scenario;
  const { disruptions = [], backup } = spec;
  const separate = [
    ...disruptions.filter(({ perNode }) => perNode === undefined),
    ...listDataThreats(spec).map((threat) => toDataThreatDisruption(threat, backup)),
  ];
  const otherOutages = separate.map((outage) => ({ ...outage, scope: "cluster" as const }));
  const outages = listEnvironmentOutages({ environment: { ...NO_HOSTING_ENVIRONMENT, otherOutages } });
  if (separate.length === 0) return { core: cluster, outages };
  const left = disruptions.filter(({ perNode }) => perNode !== undefined);
  const rest = {
    ...spec,
    disruptions: left.length > 0 ? left : undefined,
    ransomware: undefined,
    silentCorruption: undefined,
  };
  return {
    core: { scenario: { ...cluster.scenario, spec: rest }, design: buildClusterDesign(architecture, rest) },
    outages,
  };
}, new WeakMap());

/** Returns a cluster without the failures of its domains, or the cluster itself if none can fail. */
const withoutDomainFailures: (cluster: ScenarioWithDesign) => ScenarioWithDesign = memoize((cluster) => {
  const failing = (cluster.scenario.spec.sites ?? []).flatMap(({ fails }, domain) => (fails ? [domain] : []));
  return failing.length === 0 ? cluster : withFailuresDisabledInDomains(cluster, failing);
}, new WeakMap());

/** Returns the cluster of a service without the failures of the sites that it shares, which are causes of their own in the fault tree. */
export function findBaseline({ stack, clusters }: ServiceStackWithDesigns, member: number): ScenarioWithDesign | null {
  const { own } = stack.members[member]!;
  const cluster = clusters[member] ?? null;
  return cluster && own?.kind === "cluster" && own.sharesSites ? withoutDomainFailures(cluster) : cluster;
}

const describedMetrics = new WeakMap<ModelMetrics, OwnFailures>();

/** Describes the failures of a cluster for the fault tree. For `tolerance`, see `estimateClusterMetrics`. */
export function estimateClusterFailures(cluster: ScenarioWithDesign, tolerance: number): OwnFailures {
  const { core, outages } = separateDisruptions(cluster);
  const metrics = estimateClusterMetrics(core, tolerance);
  return getOrCompute(describedMetrics, metrics, () => {
    const down = metrics.unavailability.mean ?? 0;
    const added = combineOutageUnavailability(outages);
    const ownRate = (metrics.outagesPerYear.mean ?? 0) * (1 - added);
    const rates = outages.map(({ rate }) => rate * YEAR * (1 - down));
    const total = ownRate + sumBy(rates, (rate) => rate);
    const listKinds = (): OutageKind[] => [
      ...listClusterOutageKinds(core, metrics).map((kind) => ({
        ...kind,
        share: total && (kind.share * ownRate) / total,
      })),
      ...outages.map(({ duration, disruptionClass }, i) => ({
        share: rates[i]! / total,
        lengths: getOutageLengths(duration),
        disruption: disruptionClass,
      })),
    ];
    let kinds: OutageKind[] | undefined;
    const { high, level } = metrics.unavailability;
    return {
      unavailability: { ...exactEstimate(down + added - down * added), high: high + added - high * added, level },
      isSimulated: usesSimulation(metrics.solver),
      outagesPerYear: exactEstimate(total),
      degraded: exactEstimate((metrics.degraded.mean ?? 0) * (1 - added)),
      listKinds: () => (kinds ??= listKinds()),
    };
  });
}
