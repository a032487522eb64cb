import type { ClusterConfig } from "../../cluster/clusterConfig.js";
import type { PrismFaultCounterSpec } from "./faultCounters.js";

/**
 * One outcome of an event in a PRISM model: additional guards, the factors of its probability, and the counters it
 * changes by one.
 */
export interface PrismEventOutcome {
  readonly guards: readonly string[];
  readonly factors: readonly string[];
  readonly change: ReadonlyMap<string, number>;
}

export const createPrismEventOutcome = (
  change: Readonly<Record<string, number>>,
  guards: readonly string[] = [],
  factors: readonly string[] = [],
): PrismEventOutcome => ({
  guards,
  factors,
  change: new Map(Object.entries(change)),
});

/**
 * Combines a first step with each of its possible continuations, so that immediate activities happen in the same
 * command.
 */
export function combinePrismStepWithFollowUps(
  first: PrismEventOutcome,
  next: readonly PrismEventOutcome[],
): PrismEventOutcome[] {
  return next.map(({ guards, factors, change }) => {
    const sum = new Map(first.change);
    for (const [counter, by] of change) sum.set(counter, (sum.get(counter) ?? 0) + by);
    for (const [counter, by] of sum) if (by === 0) sum.delete(counter);
    return { guards: [...first.guards, ...guards], factors: [...first.factors, ...factors], change: sum };
  });
}

/**
 * Returns the outcomes when a slot's node is declared failed. `taking` is true if the node was still taking over the
 * slot, which then starts over after an in-place repair. Without spares, the waiting slots equal the nodes in repair.
 */
export function listPrismDetectionOutcomes(
  config: ClusterConfig,
  counted: PrismFaultCounterSpec,
  taking: boolean,
): PrismEventOutcome[] {
  if (counted.fault.inPlace)
    return [createPrismEventOutcome({ [taking ? counted.restartingTaking : counted.restarting]: 1 })];
  if (!hasSpareNodes(config)) return [createPrismEventOutcome({ [counted.broken]: 1 })];
  return [
    ...combinePrismStepWithFollowUps(
      createPrismEventOutcome({ [counted.broken]: 1, sp: -1 }, ["sp>0"]),
      listPrismTakeoverStartOutcomes(config),
    ),
    createPrismEventOutcome({ [counted.broken]: 1, wt: 1 }, ["sp=0"]),
  ];
}

/** Returns the outcomes when a node is repaired: it takes a waiting slot or becomes an idle spare. */
export function listPrismRepairOutcomes(
  config: ClusterConfig,
  faults: readonly PrismFaultCounterSpec[],
): PrismEventOutcome[] {
  if (!hasSpareNodes(config)) return listPrismTakeoverStartOutcomes(config);
  if (faults.every(({ fault }) => fault.inPlace)) return [createPrismEventOutcome({ sp: 1 })];
  return [
    ...combinePrismStepWithFollowUps(
      createPrismEventOutcome({ wt: -1 }, ["wt>0"]),
      listPrismTakeoverStartOutcomes(config),
    ),
    createPrismEventOutcome({ sp: 1 }, ["wt=0"]),
  ];
}

/** Returns the outcomes when a node starts to take over a slot. */
export function listPrismTakeoverStartOutcomes(config: ClusterConfig): PrismEventOutcome[] {
  return config.takeover.law.kind === "immediate"
    ? listPrismTakeoverEndOutcomes(config)
    : [createPrismEventOutcome({ tak: 1 })];
}

/**
 * Returns the outcomes when a failover ends. It succeeds with probability `coverage`, and otherwise an operator
 * completes it. A node that resumes its own slot always succeeds.
 */
export function listPrismTakeoverEndOutcomes(config: ClusterConfig): PrismEventOutcome[] {
  const { coverage, manual, waitsForPerson } = config.takeover;
  if (coverage === 1 || manual.kind === "immediate" || !(waitsForPerson || hasSpareNodes(config)))
    return [createPrismEventOutcome({ act: 1 })];
  const manualOutcome = createPrismEventOutcome({ hum: 1 }, [], coverage === 0 ? [] : ["(1-c)"]);
  return coverage === 0 ? [manualOutcome] : [createPrismEventOutcome({ act: 1 }, [], ["c"]), manualOutcome];
}

/** Returns whether the cluster has more nodes than slots, that is, has spares. */
export const hasSpareNodes = ({ classes, slots }: ClusterConfig): boolean => classes[0]!.count > slots;
