import type { Law } from "../../../kernel/distributions/law.js";
import { DOWN } from "../../../kernel/model.js";
import { type Chain, levelVector, type Step } from "../stateSpace/chain.js";

/** A basic event of a cut set: a failure clock that fires, or a choice in which something fails to work. */
export type Fault = { readonly activity: string; readonly law: Law } | { readonly choice: string };

/** A set of faults that together take the service down. */
export interface CutSet {
  readonly faults: readonly Fault[];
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
export function cutSets(chain: Chain): CutSet[] {
  const faults = faultsOf(chain.steps);
  const singles = follow(chain, faults, 1);
  const lasts = new Set(singles.filter(({ outage }) => outage === "lasting").map(({ set }) => set[0]!));
  const pairs = follow(chain, faults, 2).filter(
    ({ set, outage }) => set.length === 2 && outage === "lasting" && !set.some((fault) => lasts.has(fault)),
  );
  return [...singles, ...pairs].map(({ set, outage }) => ({ faults: set.map((f) => faults.all[f]!), outage }));
}

interface Faults {
  readonly all: readonly Fault[];
  /** For each kind of transition, the indices of the faults it involves; empty if nothing fails. */
  readonly ofStep: readonly (readonly number[])[];
}

function faultsOf(steps: readonly Step[]): Faults {
  const all: Fault[] = [];
  const numberOf = (fault: Fault): number => {
    const known = all.findIndex((other) => isSame(other, fault));
    return known >= 0 ? known : all.push(fault) - 1;
  };
  const ofStep = steps.map(({ clock, activity, law, choices }) => [
    ...(clock ? [numberOf({ activity, law })] : []),
    ...choices.filter(({ failed }) => failed).map(({ choice }) => numberOf({ choice })),
  ]);
  return { all, ofStep };
}

function isSame(a: Fault, b: Fault): boolean {
  if ("choice" in a || "choice" in b) return "choice" in a && "choice" in b && a.choice === b.choice;
  return a.activity === b.activity && a.law === b.law;
}

interface Found {
  readonly set: readonly number[];
  outage: CutSet["outage"];
}

/**
 * Follows up to `max` faults and the reactions to them through the chain, and returns the sets that take the service
 * down.
 */
function follow(chain: Chain, { ofStep }: Faults, most: number): Found[] {
  const down = levelVector(chain, DOWN);
  const found = new Map<string, Found>();
  const seen = new Set<string>(["0 "]);
  const left: { state: number; set: readonly number[] }[] = [{ state: 0, set: [] }];
  for (let here = left.pop(); here; here = left.pop()) {
    const { state, set } = here;
    let reacts = false;
    for (let e = chain.firstEdge[state]!; e < chain.firstEdge[state + 1]!; e++) {
      const step = chain.steps[chain.stepOf[e]!]!;
      if (!step.clock && !step.reaction) continue;
      reacts ||= step.reaction;
      const next = { state: chain.target[e]!, set: [...set, ...ofStep[chain.stepOf[e]!]!].sort((a, b) => a - b) };
      const name = `${next.state} ${next.set}`;
      if (next.set.length > most || seen.has(name)) continue;
      seen.add(name);
      left.push(next);
    }
    if (set.length > 0 && down[state]! > 0) note(found, set, reacts ? "gap" : "lasting");
  }
  return [...found.values()].sort(
    (a, b) => a.set.length - b.set.length || a.set[0]! - b.set[0]! || a.set[1]! - b.set[1]!,
  );
}

/** Records a cut set. One that can lead to either kind of outage is classified as the worse. */
function note(found: Map<string, Found>, set: readonly number[], outage: CutSet["outage"]): void {
  const known = found.get(String(set));
  if (!known) found.set(String(set), { set, outage });
  else if (outage === "lasting") known.outage = outage;
}
