import type { Distribution } from "../../../kernel/distributions/distribution.js";
import { SYSTEM_DOWN_REWARD_INDEX } from "../../../kernel/stochasticModel.js";
import { getRewardVector, type MarkovChain, type MarkovTransitionKind } from "../stateSpace/markovChain.js";

/** A basic event of a cut set: a failure clock that fires, or a choice in which something fails to work. */
export type CutSetBasicEvent =
  | { readonly activity: string; readonly distribution: Distribution }
  | { readonly choice: string };

/** A set of faults that together take the service down. */
export interface CutSet {
  readonly faults: readonly CutSetBasicEvent[];
  /**
   * `lasting`: still down after all automatic reactions, until a repair or an operator action. `gap`: down only until
   * the reaction to the fault (detection, failover) completes.
   */
  readonly outage: "lasting" | "gap";
}

/**
 * Finds the minimal cut sets of order one and two, starting from the state in which everything is new: single faults
 * that can take the service down, and pairs that cause a lasting outage although neither does alone. No repair happens
 * meanwhile, and the second fault may occur at any time after the first. A reaction that fails, such as a failover,
 * counts as a fault of its own. Faults of identical members share a name, so a pair may contain one name twice.
 */
export function findMinimalCutSets(chain: MarkovChain): CutSet[] {
  const faultIndex = indexFaults(chain.steps);
  const singles = searchCutSets(chain, faultIndex, 1);
  const lasting = new Set(singles.filter(({ outage }) => outage === "lasting").map(({ set }) => set[0]!));
  const pairs = searchCutSets(chain, faultIndex, 2).filter(
    ({ set, outage }) => set.length === 2 && outage === "lasting" && !set.some((fault) => lasting.has(fault)),
  );
  return [...singles, ...pairs].map(({ set, outage }) => ({ faults: set.map((f) => faultIndex.all[f]!), outage }));
}

interface FaultIndex {
  readonly all: readonly CutSetBasicEvent[];
  /** For each kind of transition, the indices of the faults it involves; empty if nothing fails. */
  readonly byStep: readonly (readonly number[])[];
}

function indexFaults(steps: readonly MarkovTransitionKind[]): FaultIndex {
  const all: CutSetBasicEvent[] = [];
  const intern = (fault: CutSetBasicEvent): number => {
    const existing = all.findIndex((other) => isSameFault(other, fault));
    return existing >= 0 ? existing : all.push(fault) - 1;
  };
  const byStep = steps.map(({ clock, activity, law: distribution, choices }) => [
    ...(clock ? [intern({ activity, distribution })] : []),
    ...choices.filter(({ failed }) => failed).map(({ choice }) => intern({ choice })),
  ]);
  return { all, byStep };
}

function isSameFault(a: CutSetBasicEvent, b: CutSetBasicEvent): boolean {
  if ("choice" in a || "choice" in b) return "choice" in a && "choice" in b && a.choice === b.choice;
  return a.activity === b.activity && a.distribution === b.distribution;
}

interface IndexedCutSet {
  readonly set: readonly number[];
  outage: CutSet["outage"];
}

/**
 * Follows up to `max` faults and the reactions to them through the chain, and returns the sets that take the service
 * down.
 */
function searchCutSets(chain: MarkovChain, { byStep }: FaultIndex, max: number): IndexedCutSet[] {
  const down = getRewardVector(chain, SYSTEM_DOWN_REWARD_INDEX);
  const found = new Map<string, IndexedCutSet>();
  const seen = new Set<string>(["0 "]);
  const stack: { state: number; set: readonly number[] }[] = [{ state: 0, set: [] }];
  for (let item = stack.pop(); item; item = stack.pop()) {
    const { state, set } = item;
    let reacts = false;
    for (let e = chain.firstEdge[state]!; e < chain.firstEdge[state + 1]!; e++) {
      const step = chain.steps[chain.stepOf[e]!]!;
      if (!step.clock && !step.reaction) continue;
      reacts ||= step.reaction;
      const next = { state: chain.target[e]!, set: [...set, ...byStep[chain.stepOf[e]!]!].sort((a, b) => a - b) };
      const name = `${next.state} ${next.set}`;
      if (next.set.length > max || seen.has(name)) continue;
      seen.add(name);
      stack.push(next);
    }
    if (set.length > 0 && down[state]! > 0) recordCutSet(found, set, reacts ? "gap" : "lasting");
  }
  return [...found.values()].sort(
    (a, b) => a.set.length - b.set.length || a.set[0]! - b.set[0]! || a.set[1]! - b.set[1]!,
  );
}

/** Records a cut set. One that can lead to either kind of outage is classified as the worse. */
function recordCutSet(found: Map<string, IndexedCutSet>, set: readonly number[], outage: CutSet["outage"]): void {
  const existing = found.get(String(set));
  if (!existing) found.set(String(set), { set, outage });
  else if (outage === "lasting") existing.outage = outage;
}
