import { minBy, sumBy } from "../../../kernel/collections.js";

/** The figures by which sets of changes are compared. */
export interface ChangeSetFigures {
  /** What the changes add to the annual infrastructure cost. */
  readonly cost: number;
  /** End to end. */
  readonly unavailability: number;
  /** The annual cost of downtime and lost data; 0 if neither has a price. */
  readonly loss: number;
  /** For each target, how much of its allowance (its error budget) is used. Above 1, the target is missed. */
  readonly misses: readonly number[];
}

/** What a plan optimizes, and within what limits. */
export interface PlanGoal {
  /** `total` is the cost of the changes plus the loss, and `cost` that of the changes alone. */
  readonly minimizes: "total" | "cost" | "downtime";
  readonly budget: number | undefined;
  /** If false, a set need not meet the targets. */
  readonly needsTargets: boolean;
}

/** The tolerance for rounding errors in money. */
const MONEY_ROUNDING = 1e-6;
/** The tolerance for rounding errors in a target's allowance. */
const TARGET_ROUNDING = 1e-7;

/** Removing less than this share of the remaining downtime or loss is not worth a change. */
const NEGLIGIBLE_SHARE = 1e-3;

const isTargetMet = (miss: number): boolean => miss <= 1 + TARGET_ROUNDING;

/** Returns how far the targets are missed in all; 0 if they are met. */
export const measureShortfall = ({ misses }: ChangeSetFigures): number =>
  sumBy(misses, (miss) => (isTargetMet(miss) ? 0 : miss - 1));

export const isWithinBudget = ({ cost }: ChangeSetFigures, { budget }: Pick<PlanGoal, "budget">): boolean =>
  budget === undefined || cost <= budget + MONEY_ROUNDING;

const isFeasible = (figures: ChangeSetFigures, goal: PlanGoal): boolean =>
  isWithinBudget(figures, goal) && (!goal.needsTargets || measureShortfall(figures) === 0);

/** Returns the quantity that a goal minimizes. */
export const getObjectiveValue = ({ cost, loss, unavailability }: ChangeSetFigures, { minimizes }: PlanGoal): number =>
  minimizes === "downtime" ? unavailability : minimizes === "cost" ? cost : cost + loss;

/** Orders sets within the budget from best to worst: by their shortfall if targets count, then by the objective. */
export const compareForGoal =
  (goal: PlanGoal) =>
  (a: ChangeSetFigures, b: ChangeSetFigures): number =>
    (goal.needsTargets ? measureShortfall(a) - measureShortfall(b) : 0) ||
    getObjectiveValue(a, goal) - getObjectiveValue(b, goal);

/** Whether one set has more downtime or more loss than another, by more than a negligible share. */
export const isNoticeablyWorse = (set: ChangeSetFigures, other: ChangeSetFigures): boolean =>
  set.unavailability > (1 + NEGLIGIBLE_SHARE) * other.unavailability || set.loss > (1 + NEGLIGIBLE_SHARE) * other.loss;

/**
 * Chooses the best feasible set; undefined if there is none. Of those that tie, it takes the cheapest. It leaves out
 * changes that cost nothing and achieve next to nothing.
 */
export function chooseBestSet<Set extends ChangeSetFigures & { readonly changes: readonly unknown[] }>(
  sets: readonly Set[],
  goal: PlanGoal,
): Set | undefined {
  const feasible = sets.filter((set) => isFeasible(set, goal));
  if (feasible.length === 0) return undefined;
  const lowest = getObjectiveValue(
    minBy(feasible, (set) => getObjectiveValue(set, goal)),
    goal,
  );
  const limit = goal.minimizes === "downtime" ? lowest * (1 + NEGLIGIBLE_SHARE) : lowest + MONEY_ROUNDING;
  const tied = feasible.filter((set) => getObjectiveValue(set, goal) <= limit);
  const { cost } = minBy(tied, (set) => set.cost);
  const hasSameCost = (set: Set) => Math.abs(set.cost - cost) <= MONEY_ROUNDING;
  const best = minBy(tied.filter(hasSameCost), ({ loss, unavailability }) => loss || unavailability);
  const equivalent = feasible.filter((set) => hasSameCost(set) && !isNoticeablyWorse(set, best));
  return minBy([best, ...equivalent], ({ changes }) => changes.length);
}

/** Returns the sets that no other beats in both `x` and `y`, in ascending order of `x`. */
export function findParetoFront<Set>(sets: readonly Set[], x: (set: Set) => number, y: (set: Set) => number): Set[] {
  const points = sets.map((set) => ({ set, x: x(set), y: y(set) })).sort((a, b) => a.x - b.x || a.y - b.y);
  const front: typeof points = [];
  for (const point of points) if (front.length === 0 || point.y < front.at(-1)!.y) front.push(point);
  return front.map(({ set }) => set);
}

/** Returns at most `max` items, evenly spaced and including the first and the last. */
export const thinOut = <Item>(items: readonly Item[], max: number): readonly Item[] =>
  items.length <= max
    ? items
    : Array.from({ length: max }, (_, i) => items[Math.round((i * (items.length - 1)) / (max - 1))]!);
