import type { HostPool, PoolWorkload } from "../../../cluster/stack/pools/hostPool.js";
import { describePoolFailures, type PoolFailures } from "../../../cluster/stack/pools/poolFailures.js";
import { getOrCompute, memoize } from "../../../kernel/memoize.js";
import type { Scenario, StackPoolSpec } from "../../../scenario/resolvedScenarioTypes.js";
import { applyPlatformFailoverTiming, applyWorkloadPlatformTiming } from "../../platform/applyPlatformTiming.js";
import { type Shortage, sampleShortages } from "./capacityShortage.js";
import { computeHostsDown, type HostsDown } from "./hostsDown.js";

/** Returns the scenario of a pool's hosts with the timing of its platform. */
export const getHostScenario: (scenario: Scenario) => Scenario = memoize(applyPlatformFailoverTiming, new WeakMap());

/** Returns how the hosts of a pool and the replicas on them fail, given the pool's scenario. */
export const getPoolFailures = (scenario: Scenario): PoolFailures => getFailures(scenario, scenario, undefined);

const getKnownFailures = memoize(
  (_: Scenario) => memoize((_own: Scenario) => new Map<unknown, PoolFailures>(), new WeakMap()),
  new WeakMap(),
);

const getFailures = (pool: Scenario, own: Scenario, pinnedTo: PoolWorkload["pinnedTo"]): PoolFailures =>
  getOrCompute(getKnownFailures(pool)(own), pinnedTo, () => {
    const { spec } = own === pool ? getHostScenario(pool) : applyWorkloadPlatformTiming(own, pool);
    return describePoolFailures(getHostScenario(pool).spec, spec, pinnedTo);
  });

/** Returns, by workload, the failures of its pool with its own restart settings. Equal ones share one object. */
export const listWorkloadFailures = ({ pool, scenario, recoveries }: StackPoolSpec): PoolFailures[] =>
  pool.workloads.map(({ recovery, pinnedTo }) =>
    getFailures(scenario, recovery === undefined ? scenario : recoveries[recovery]!, pinnedTo),
  );

/** The steady state of a pool while its sites are up. */
export interface PoolAnalysis {
  readonly pool: HostPool;
  readonly failures: PoolFailures;
  readonly byWorkload: readonly PoolFailures[];
  readonly hostsDown: HostsDown;
  /** Indexed by the number of hosts that are down. */
  readonly shortages: readonly Shortage[];
}

const getAnalyses = memoize((_: HostPool) => new WeakMap<Scenario, PoolAnalysis>(), new WeakMap());

/** Analyzes a pool. Equal pools from one resolver give the same object. */
export const analyzePool = (spec: StackPoolSpec): PoolAnalysis =>
  getOrCompute(getAnalyses(spec.pool), spec.scenario, () => {
    const { pool, scenario } = spec;
    const failures = getPoolFailures(scenario);
    const hostsDown = computeHostsDown(pool.hosts, failures);
    const depth = Math.max(hostsDown.all.length, hostsDown.broken.length) - 1;
    const shortages = sampleShortages(pool, depth, hostsDown.broken);
    return { pool, failures, byWorkload: listWorkloadFailures(spec), hostsDown, shortages };
  });
