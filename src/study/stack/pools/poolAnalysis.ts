import type { HostPool } from "../../../cluster/stack/pools/hostPool.js";
import { describePoolFailures, type PoolFailures } from "../../../cluster/stack/pools/poolFailures.js";
import { getOrCompute, memoize } from "../../../kernel/memoize.js";
import type { Scenario, StackPoolSpec } from "../../../scenario/resolvedScenarioTypes.js";
import { applyPlatformFailoverTiming } from "../../applyPlatformTiming.js";
import { type Shortage, sampleShortages } from "./capacityShortage.js";
import { computeHostsDown, type HostsDown } from "./hostsDown.js";

/** Returns the scenario of a pool's hosts with the timing of its platform. */
export const getHostScenario: (scenario: Scenario) => Scenario = memoize(applyPlatformFailoverTiming, new WeakMap());

/** Returns how the hosts of a pool and the replicas on them fail, given the pool's scenario. */
export const getPoolFailures: (scenario: Scenario) => PoolFailures = memoize(
  (scenario) => describePoolFailures(getHostScenario(scenario).spec),
  new WeakMap(),
);

/** The steady state of a pool while its sites are up. */
export interface PoolAnalysis {
  readonly pool: HostPool;
  readonly failures: PoolFailures;
  readonly hostsDown: HostsDown;
  /** Indexed by the number of hosts that are down. */
  readonly shortages: readonly Shortage[];
}

const getAnalyses = memoize((_: HostPool) => new WeakMap<Scenario, PoolAnalysis>(), new WeakMap());

/** Analyzes a pool. Equal pools from one resolver give the same object. */
export const analyzePool = ({ pool, scenario }: StackPoolSpec): PoolAnalysis =>
  getOrCompute(getAnalyses(pool), scenario, () => {
    const failures = getPoolFailures(scenario);
    const hostsDown = computeHostsDown(pool.hosts, failures);
    const depth = Math.max(hostsDown.all.length, hostsDown.broken.length) - 1;
    return { pool, failures, hostsDown, shortages: sampleShortages(pool, depth, hostsDown.broken) };
  });
