// Compares and improves sets of changes, each with the recovery of the stack that it leaves.

import { sumBy, unique } from "../../kernel/collections.js";
import { memoize } from "../../kernel/memoize.js";
import type { RecoveredTier, SiteRecovery } from "../../results/recoveryPlanResultSchema.js";
import { spansSites } from "../../study/siteLoss/replacedStrategy.js";
import { listStackCosts } from "../../study/stack/stackCost.js";
import type { ChangeSetEvaluator, ChangeSetOutcome } from "./evaluateChanges.js";
import { getObjectiveValue, isWithinBudget, type PlanGoal } from "./search/planGoal.js";
import type { StackChange } from "./stackChange.js";

/** What the plan for a stack asks of its recovery from a lost site. */
export interface RecoveryHalf {
  /** Whether the recovery reads a field of the request. */
  reads(field: string): boolean;
  /** Plans the recovery of the stack with a set of changes, within what they leave of the budget. */
  recover(set: ChangeSetOutcome): SiteRecovery;
  recoverWithoutBudget(set: ChangeSetOutcome): SiteRecovery;
  /** The changes that use the place of recovery for a dead server. */
  readonly moves: readonly StackChange[];
  /** Adds the changes that make some services pairs in two sites. Returns undefined unless all can be pairs beside the others. */
  addPairs(changes: readonly StackChange[], services: readonly string[]): StackChange[] | undefined;
}

const isOpen = ({ verdict }: RecoveredTier): boolean => verdict === "missed" || verdict === "inconclusive";

/** Judges sets of changes by the targets of both halves, the tightest RTO first, and then by their goal. */
export class BothHalves {
  /** The services, and any tiers of them. Null stands for the whole stack, which comes first. */
  private readonly byUrgency: readonly (string | null)[];
  private readonly listAwaited: (name: string) => string[];

  constructor(
    private readonly evaluator: ChangeSetEvaluator,
    private readonly half: RecoveryHalf,
    private readonly goal: PlanGoal,
  ) {
    const today = evaluator.evaluate([])!;
    const { tiers } = half.recover(today);
    const rtos = [
      ...tiers,
      ...today.targets.map(({ service, objective, target }) => ({
        name: service,
        rto: objective === "rto" ? target : null,
      })),
    ].sort((a, b) => (a.rto ?? Number.MAX_VALUE) - (b.rto ?? Number.MAX_VALUE));
    this.byUrgency = unique([null, ...rtos.map(({ name }) => name)]);
    this.listAwaited = memoize((name: string) =>
      unique(
        tiers.find((tier) => tier.name === name)?.after.flatMap((other) => [other, ...this.listAwaited(other)]) ?? [],
      ),
    );
  }

  sumCost(set: ChangeSetOutcome): number {
    return set.cost + this.half.recover(set).costPerYear;
  }

  /** Lists what misses a target of either half, the most urgent first. */
  listMissing(set: ChangeSetOutcome): (string | null)[] {
    return this.byUrgency.filter((name) => this.countMisses(set, name) > 0);
  }

  chooseBest(sets: readonly ChangeSetOutcome[]): ChangeSetOutcome {
    return sets.reduce((best, next) => (this.isBetter(next, best) ? next : best));
  }

  /** Makes pairs in two sites of the services that then meet more targets, or lower the total. */
  addPairs(start: ChangeSetOutcome): ChangeSetOutcome {
    let best = start;
    const costs = listStackCosts(this.evaluator.estimate([])!.query);
    for (const name of this.byUrgency) {
      const { tiers, portfolio } = this.half.recover(best);
      const tier = tiers.find((one) => one.name === name);
      if (!tier) continue;
      // A pair costs at least as much again as its service does.
      const loss = portfolio?.applications.find((row) => row.name === name)?.expectedLossPerYear ?? 0;
      const mayPay =
        this.goal.minimizes === "total" && loss > sumBy(costs, (one) => (one.name === name ? one.perYear : 0));
      if (tier.verdict !== "missed" && !mayPay) continue;
      const awaited = tiers.filter((other) => this.listAwaited(tier.name).includes(other.name));
      const tooSlow = awaited.filter(({ recoveryTime }) => recoveryTime > (tier.rto ?? 0));
      const trials = [tooSlow, [...tooSlow, tier], [...awaited, tier]].flatMap(
        (some) => this.withPairs(best, some) ?? [],
      );
      best = this.chooseBest([best, ...trials]);
    }
    return best;
  }

  /** Goes through the services by their urgency, and keeps the changes of each, with those of its dependencies, if they still fit. */
  keepWhatFits({ changes }: ChangeSetOutcome): ChangeSetOutcome {
    let best = this.evaluator.evaluate([])!;
    const isShared = ({ subject }: StackChange): boolean => subject === null || !this.byUrgency.includes(subject);
    for (const name of this.byUrgency) {
      const needed = name === null ? [] : [name, ...this.listAwaited(name)];
      const own = changes.filter((change) => name === null || isShared(change) || needed.includes(change.subject!));
      const trial = this.evaluator.evaluate(unique([...best.changes, ...own]));
      if (trial && isWithinBudget(trial, this.goal)) best = this.chooseBest([best, trial]);
    }
    return best;
  }

  /** Replaces what the planner has chosen for some services by pairs. Returns undefined unless all can be pairs within the budget. */
  private withPairs({ changes }: ChangeSetOutcome, tiers: readonly RecoveredTier[]): ChangeSetOutcome | undefined {
    const names = tiers.flatMap(({ name, strategy }) => (spansSites(strategy) ? [] : name));
    const kept = changes.filter(({ subject, source }) => source === "user" || !names.includes(subject!));
    const paired = names.length > 0 ? this.half.addPairs(kept, names) : undefined;
    const set = paired && this.evaluator.evaluate(paired);
    return set && isWithinBudget(set, this.goal) ? set : undefined;
  }

  private countMisses(set: ChangeSetOutcome, name: string | null): number {
    const missesLocally = set.targets.some(({ service, isMet }) => service === name && !isMet);
    return (
      Number(missesLocally) + Number(this.half.recover(set).tiers.some((tier) => tier.name === name && isOpen(tier)))
    );
  }

  private isBetter(set: ChangeSetOutcome, other: ChangeSetOutcome): boolean {
    const [own, others] = [set, other].map((one) => this.rank(one)) as [number[], number[]];
    return (own.map((value, i) => value - others[i]!).find((difference) => Math.abs(difference) > 1e-12) ?? 0) < 0;
  }

  /** A service whose targets are all met counts before any that meets only those of one half. */
  private rank(set: ChangeSetOutcome): number[] {
    const loss = set.loss + (this.half.recover(set).portfolio?.expectedLossPerYear ?? 0);
    const both = { ...set, cost: this.sumCost(set), loss };
    const misses = this.byUrgency.map((name) => this.countMisses(set, name));
    return [
      Number(!isWithinBudget(both, this.goal)),
      ...misses.map(Math.sign),
      ...misses,
      getObjectiveValue(both, this.goal),
      set.changes.length,
    ];
  }
}
