import type { ClusterConfig } from "../../cluster/clusterConfig.js";
import { unique } from "../../kernel/collections.js";
import {
  combinePrismStepWithFollowUps,
  createPrismEventOutcome,
  hasSpareNodes,
  listPrismDetectionOutcomes,
  listPrismRepairOutcomes,
  listPrismTakeoverEndOutcomes,
  listPrismTakeoverStartOutcomes,
  type PrismEventOutcome,
} from "./eventOutcomes.js";
import type { PrismFaultCounterSpec } from "./faultCounters.js";

/** A PRISM command: while its guards hold, its updates happen at the product of the `rate` factors. */
export interface PrismGuardedCommand {
  readonly action: string;
  readonly guards: readonly string[];
  readonly rate: readonly string[];
  readonly updates: readonly string[];
}

/**
 * An event that is enabled while a counter is positive: its rate (per counted item, or per crew), its mean time and its
 * outcomes.
 */
interface CounterEvent {
  readonly rate: readonly string[];
  readonly mean: number;
  readonly outcomes: readonly PrismEventOutcome[];
}

export interface PrismCounterModel {
  readonly commands: readonly PrismGuardedCommand[];
  /** The counters that can change, plus `act`. */
  readonly counters: ReadonlySet<string>;
}

/**
 * Builds the PRISM commands of a cluster and the counters they need, by exploring which counters are reachable from the
 * initial state.
 */
export function buildPrismCounterModel(
  config: ClusterConfig,
  faults: readonly PrismFaultCounterSpec[],
): PrismCounterModel {
  const spares = hasSpareNodes(config);
  const shocks = faults.filter((fault) => fault.isShock);
  const commands: PrismGuardedCommand[] = [];
  const changed = new Set(["act"]);
  const seen = unique([
    "act",
    ...(spares ? ["sp"] : []),
    ...shocks.flatMap((shock) => listShockTargets(shock, spares)),
  ]);
  for (let i = 0; i < seen.length; i++) {
    for (const event of listEvents(config, faults, seen[i]!)) {
      if (event.mean === Number.POSITIVE_INFINITY) continue;
      for (const outcome of event.outcomes.filter(({ change }) => change.size > 0)) {
        commands.push(toCommand(seen[i]!, event, outcome));
        for (const counter of outcome.change.keys()) {
          changed.add(counter);
          if (!seen.includes(counter)) seen.push(counter);
        }
      }
    }
  }
  const working = ["act", "tak", "hum", "sp"].filter((counter) => seen.includes(counter));
  for (const shock of shocks) {
    commands.push(shockCommand(shock, working, spares));
    for (const counter of [...working, ...listShockTargets(shock, spares)]) changed.add(counter);
  }
  return { commands, counters: changed };
}

/** Returns the events that can happen to the items of a counter. */
function listEvents(config: ClusterConfig, faults: readonly PrismFaultCounterSpec[], counter: string): CounterEvent[] {
  const { takeover, survivorsFailWhileDown } = config;
  const guards = survivorsFailWhileDown ? [] : ["!down"];
  const independent = faults.filter((fault) => !fault.isShock);
  const failures = (
    speed: readonly string[],
    outcomes: (fault: PrismFaultCounterSpec) => readonly PrismEventOutcome[],
  ): CounterEvent[] =>
    independent.map((fault) => ({
      rate: [counter, ...speed, fault.rateName],
      mean: fault.arrival.mean,
      outcomes: combinePrismStepWithFollowUps(createPrismEventOutcome({ [counter]: -1 }, guards), outcomes(fault)),
    }));
  const holderFails = (taking = true) =>
    failures([], (fault) =>
      isDetectedAtOnce(fault)
        ? listPrismDetectionOutcomes(config, fault, taking)
        : [createPrismEventOutcome({ [taking ? fault.lostTaking : fault.lost]: 1 })],
    );
  switch (counter) {
    case "act":
      return holderFails(false);
    case "tak":
      return [
        ...holderFails(),
        {
          rate: ["tak", "fo"],
          mean: takeover.law.mean,
          outcomes: combinePrismStepWithFollowUps(
            createPrismEventOutcome({ tak: -1 }),
            listPrismTakeoverEndOutcomes(config),
          ),
        },
      ];
    case "hum":
      return [
        ...holderFails(),
        { rate: ["hum", "man"], mean: takeover.manual.mean, outcomes: [createPrismEventOutcome({ hum: -1, act: 1 })] },
      ];
    case "sp":
      if (config.standby.factor === 0) return [];
      return failures(["alpha"], (fault) => [
        createPrismEventOutcome({ [isDetectedAtOnce(fault) ? fault.broken : fault.lostSpares]: 1 }),
      ]);
  }
  return listRecoveryEvents(config, faults, counter);
}

/** Returns the detection or repair event of a counter that belongs to a fault. */
function listRecoveryEvents(
  config: ClusterConfig,
  faults: readonly PrismFaultCounterSpec[],
  counter: string,
): CounterEvent[] {
  const isCrewLimited = (needsCrew: boolean) => needsCrew && config.crews < config.classes[0]!.count;
  const by = (key: "lost" | "lostTaking" | "lostSpares" | "broken" | "restarting" | "restartingTaking") =>
    faults.find((fault) => fault[key] === counter);
  const detected = (fault: PrismFaultCounterSpec, outcomes: readonly PrismEventOutcome[]): CounterEvent[] => [
    {
      rate: [counter, fault.detectionRate],
      mean: fault.fault.detection.mean,
      outcomes: combinePrismStepWithFollowUps(createPrismEventOutcome({ [counter]: -1 }), outcomes),
    },
  ];
  const repaired = (
    { fault, repairRate }: PrismFaultCounterSpec,
    outcomes: readonly PrismEventOutcome[],
  ): CounterEvent[] => {
    const rate = [isCrewLimited(fault.needsCrew) ? `min(${counter},crews)` : counter, repairRate];
    return [
      {
        rate,
        mean: fault.repair.mean,
        outcomes: combinePrismStepWithFollowUps(createPrismEventOutcome({ [counter]: -1 }), outcomes),
      },
    ];
  };
  const lost = by("lost");
  if (lost) return detected(lost, listPrismDetectionOutcomes(config, lost, false));
  const lostTaking = by("lostTaking");
  if (lostTaking) return detected(lostTaking, listPrismDetectionOutcomes(config, lostTaking, true));
  const lostSpares = by("lostSpares");
  if (lostSpares) return detected(lostSpares, [createPrismEventOutcome({ [lostSpares.broken]: 1 })]);
  const broken = by("broken");
  if (broken) return repaired(broken, listPrismRepairOutcomes(config, faults));
  const restarting = by("restarting");
  if (restarting) return repaired(restarting, [createPrismEventOutcome({ act: 1 })]);
  const restartingTaking = by("restartingTaking");
  return restartingTaking ? repaired(restartingTaking, listPrismTakeoverStartOutcomes(config)) : [];
}

const isDetectedAtOnce = ({ fault }: PrismFaultCounterSpec): boolean => fault.detection.kind === "immediate";

function toCommand(
  from: string,
  { rate }: CounterEvent,
  { guards, factors, change }: PrismEventOutcome,
): PrismGuardedCommand {
  const updates = [...change].map(([counter, by]) =>
    by < 0 ? `(${counter}'=${counter}-1)` : `(${counter}'=min(${getPrismCounterBoundName(counter)},${counter}+1))`,
  );
  const action = change.get("act") === -1 ? "lost" : "";
  return { action, guards: [`${from}>0`, ...guards], rate: [...rate, ...factors], updates };
}

/** Returns the counters that a shock increases. */
function listShockTargets(shock: PrismFaultCounterSpec, spares: boolean): string[] {
  if (isDetectedAtOnce(shock)) return spares ? ["wt", shock.broken] : [shock.broken];
  return spares ? [shock.lost, shock.lostSpares] : [shock.lost];
}

/**
 * Returns the command in which every working node fails at once. With immediate detection, no spare is left to take a
 * slot.
 */
function shockCommand(shock: PrismFaultCounterSpec, working: readonly string[], spares: boolean): PrismGuardedCommand {
  const holders = working.filter((counter) => counter !== "sp").join("+");
  const all = working.join("+");
  const fill = (counter: string, amount: string) =>
    `(${counter}'=min(${getPrismCounterBoundName(counter)},${counter}+${amount}))`;
  const filled = isDetectedAtOnce(shock)
    ? [...(spares ? [fill("wt", holders)] : []), fill(shock.broken, all)]
    : [fill(shock.lost, holders), ...(spares ? [fill(shock.lostSpares, "sp")] : [])];
  const emptied = working.map((counter) => `(${counter}'=0)`);
  return { action: "shock", guards: [`${all}>0`], rate: [shock.rateName], updates: [...emptied, ...filled] };
}

/** Returns the name of the PRISM constant that bounds a counter. */
export function getPrismCounterBoundName(counter: string): string {
  if (counter.startsWith("rep")) return "nodes";
  return counter.startsWith("sp") ? "spares" : "slots";
}
