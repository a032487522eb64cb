import { YEAR } from "../../input/units/timeConstants.js";
import { sumBy } from "../../kernel/collections.js";
import { deriveRngKeyFromSeed } from "../../kernel/random/namedStreams.js";
import type { SimulationMeasurementSpec } from "../../solvers/simulation/observers/measurementSpec.js";
import { StepwiseSimulation } from "../../solvers/simulation/stepwiseSimulation.js";
import type { ScenarioWithDesign } from "../design/scenarioWithDesign.js";
import type { SolverRunOptions } from "../method/solverRunOptions.js";
import type { ServiceStackWithDesigns } from "./clusterDesignsAndDomains.js";
import { groupIdenticalClusters } from "./identicalClusters.js";
import { findLongestMeanOutage } from "./steadyState.js";

/** A stack with more clusters, identical or not, is evaluated by methods whose cost hardly depends on their number. */
export const MANY_CLUSTERS = 10;

/**
 * Checks whether a stack has more than `MANY_CLUSTERS` clusters. If it has any, the workloads on its pools count too,
 * because they would have to be simulated together with it.
 */
export const hasManyClusters = ({ clusters, stack }: ServiceStackWithDesigns): boolean =>
  clusters.some(Boolean) &&
  stack.members.filter(({ own }, service) => clusters[service] || own?.kind === "pooled").length > MANY_CLUSTERS;

const countClusterNodes = ({ clusters }: ServiceStackWithDesigns): number =>
  sumBy(clusters, (cluster) => cluster?.scenario.spec.nodes ?? 0);

/** The milliseconds that the shortest simulation of a stack takes per node, and those that it always gets. */
const SHORTEST_SIMULATION_MS = { perNode: 1, allowed: 200 } as const;

/** Checks whether the time limit, if any, leaves enough time to simulate the stack as a whole. */
export function hasTimeToSimulate(query: ServiceStackWithDesigns, { left }: SolverRunOptions): boolean {
  const { perNode, allowed } = SHORTEST_SIMULATION_MS;
  return !left || perNode * countClusterNodes(query) <= allowed + Math.max(0, left());
}

/** The warm-up of a large stack, in units of its longest mean outage. */
const SHORT_WARMUP_OUTAGES = 5;
/** With more `nodes`, starting a replication takes so long that there are only a few. */
const HUGE_STACK = { nodes: 1_000, replications: 5 } as const;

/**
 * Fits the simulation of a large stack's individual outages into the event budget. The warm-up is short: it matters for
 * how often outages occur, which is already known, and hardly for how long they last. A huge stack gets few
 * replications, and none to find the time to the first outage.
 */
export function shortenSimulation(
  query: ServiceStackWithDesigns,
  full: SimulationMeasurementSpec,
  options: SolverRunOptions,
): { readonly observation: SimulationMeasurementSpec; readonly options: SolverRunOptions } {
  const warmup = query.scenario.warmup ?? Math.min(full.warmup, SHORT_WARMUP_OUTAGES * findLongestMeanOutage(query));
  if (countClusterNodes(query) <= HUGE_STACK.nodes || options.replications !== "auto")
    return { observation: { ...full, warmup }, options };
  const { replications } = HUGE_STACK;
  const rate = sumBy(
    groupIdenticalClusters(query),
    ({ cluster, members }) => members.length * sampleEventRate(cluster),
  );
  const seconds = options.maxEvents / replications / rate;
  const horizon = Math.min(full.horizon, seconds < YEAR ? seconds : Math.floor(seconds / YEAR) * YEAR);
  return {
    observation: { ...full, horizon, warmup: Math.min(warmup, horizon), cycle: Math.min(full.cycle ?? 0, horizon) },
    options: { ...options, replications, mttfEvents: 0 },
  };
}

const RATE_SAMPLE_EVENTS = 300;

/** Estimates roughly how many events per second the simulation of a cluster has. */
function sampleEventRate({ scenario, design }: ScenarioWithDesign): number {
  const simulation = new StepwiseSimulation(design.model, deriveRngKeyFromSeed(scenario.seed));
  simulation.reset(0);
  while (simulation.events < RATE_SAMPLE_EVENTS && simulation.due < Number.POSITIVE_INFINITY) simulation.step();
  return simulation.events / Math.max(1, simulation.now);
}
