import { formatMoneyAmount, formatNumber, formatRoughMoney } from "../../input/format/numbers.js";
import { formatAvailability } from "../../input/units/fraction.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { maxBy, unique } from "../../kernel/collections.js";
import { bisect, geometricMean } from "../../kernel/math/bisection.js";
import { MONEY_PERIOD_HOUR, parseMoneyPeriod } from "../../objectives/moneyRatePeriod.js";
import type { StackBreakEvenPoint } from "../../results/stackPlanResultSchema.js";
import { getServiceFields } from "./applyStackPatches.js";
import type { ConflictTest } from "./changeConflicts.js";
import { describeSwitch, nameChange } from "./changeNames.js";
import { type ChangeSetEvaluator, type ChangeSetOutcome, listServiceEntries } from "./evaluateChanges.js";
import {
  chooseBestSet,
  compareForGoal,
  findParetoFront,
  isWithinBudget,
  type PlanGoal,
  thinOut,
} from "./search/planGoal.js";
import type { StackChange } from "./stackChange.js";
import type { ParsedStackPlanRequest } from "./stackPlanRequest.js";
import { toKey } from "./stackVariations.js";

/** A finished search, and what it chose. */
export interface StackChoice {
  readonly request: ParsedStackPlanRequest;
  readonly evaluator: ChangeSetEvaluator;
  readonly conflict: ConflictTest;
  readonly goal: PlanGoal;
  readonly outcomes: readonly ChangeSetOutcome[];
  readonly best: ChangeSetOutcome;
}

/** An input to vary between two positive values. */
interface Variation extends Pick<StackBreakEvenPoint, "input" | "of"> {
  readonly from: number;
  readonly to: number;
  /** Returns the best set at a value of the input; undefined if none is feasible. */
  choose(value: number): ChangeSetOutcome | undefined;
  /** Returns the reported value and the clause after "If" for a break-even point. */
  describe(value: number, isRising: boolean): readonly [value: number, clause: string];
  /** True if the reported value falls as the varied one rises, as an availability does with downtime. */
  readonly isInverse?: boolean;
}

/** Inputs are varied by up to this factor. */
const RANGE = 10;
/** Break-even points are found to this relative precision. */
const PRECISION = 1e-4;

/** Finds the values of the main inputs at which another of the evaluated sets would be recommended. */
export function findStackBreakEvenPoints(choice: StackChoice): StackBreakEvenPoint[] {
  const variations = [varyBudget, varyTarget, varyDowntimeCost, varyServiceAvailability, varyPrices];
  return variations.flatMap((list) => list(choice)).flatMap((variation) => findBreakEvenPoint(choice.best, variation));
}

function findBreakEvenPoint(best: ChangeSetOutcome, variation: Variation): StackBreakEvenPoint[] {
  const { input, of, from, to, choose, describe, isInverse = false } = variation;
  const differs = (value: number) => {
    const chosen = choose(value);
    return !chosen || toKey(chosen.changes) !== toKey(best.changes);
  };
  if (!(from > 0 && to > 0) || !differs(to) || differs(from)) return [];
  const { high } = bisect([from, to], differs, {
    midpoint: geometricMean,
    isNarrow: (a, b) => Math.abs(b / a - 1) < PRECISION,
  });
  const instead = choose(high)?.changes;
  const [value, clause] = describe(high, to > from);
  const consequence = instead
    ? describeSwitch(best.changes.map(nameChange), instead.map(nameChange))
    : "no set of changes meets the requirements";
  const text = `If ${clause}, ${input === "price" ? consequence.replace(`"${of}"`, "it") : consequence}.`;
  const direction = to > from !== isInverse ? "above" : "below";
  return [
    {
      input,
      of,
      direction,
      value,
      instead: instead?.map(({ id }) => id) ?? null,
      text,
    },
  ];
}

const inBothDirections = (variation: Omit<Variation, "to">): Variation[] =>
  [RANGE, 1 / RANGE].map((factor) => ({ ...variation, to: variation.from * factor }));

const getCurrency = ({ request }: StackChoice): string => request.today.scenario.prices.currency;

/** A larger budget is mentioned only once it removes this share of the remaining downtime or loss. */
const WORTHWHILE_SHARE = 0.02;

function varyBudget(choice: StackChoice): Variation[] {
  const { goal, outcomes, best } = choice;
  if (goal.budget === undefined) return [];
  const getHarm = ({ loss, unavailability }: ChangeSetOutcome) => loss || unavailability;
  const worthwhile = outcomes.filter(
    (set) => isWithinBudget(set, goal) || getHarm(set) < (1 - WORTHWHILE_SHARE) * getHarm(best),
  );
  return inBothDirections({
    input: "budget",
    of: null,
    from: goal.budget,
    choose: (budget) => chooseBestSet(worthwhile, { ...goal, budget }),
    describe(budget, isRising) {
      // The recommendation changes exactly at the cost of a set.
      const { cost } = isRising ? chooseBestSet(worthwhile, { ...goal, budget })! : best;
      const amount = `${formatMoneyAmount(Math.ceil(cost - 1e-6), getCurrency(choice))}/year`;
      return [cost, `the budget is ${isRising ? "at least" : "under"} ${amount}`];
    },
  });
}

/** Varies the downtime that the stack's availability target allows. */
function varyTarget({ goal, outcomes, best }: StackChoice): Variation[] {
  const index = best.targets.findIndex(({ service, objective }) => service === null && objective === "availability");
  if (index < 0) return [];
  return inBothDirections({
    input: "target",
    of: null,
    isInverse: true,
    from: 1 - best.targets[index]!.required,
    choose: (allowed) =>
      chooseBestSet(
        outcomes.map((set) => ({ ...set, misses: set.misses.with(index, set.unavailability / allowed) })),
        goal,
      ),
    describe: (allowed, isRising) => [
      1 - allowed,
      isRising
        ? `${formatAvailability(1 - allowed)} availability is enough`
        : `you need more than ${formatAvailability(1 - allowed)} availability`,
    ],
  });
}

function varyDowntimeCost(choice: StackChoice): Variation[] {
  const { request, goal, outcomes, best } = choice;
  if (goal.minimizes === "downtime") return [];
  const { downtimeCost } = request.today.scenario;
  const period = parseMoneyPeriod(request.document.downtimeCost) ?? MONEY_PERIOD_HOUR;
  const formatRate = (perSecond: number) =>
    `${formatRoughMoney(perSecond * period.seconds, getCurrency(choice))} ${period.label}`;
  const chooseWith = (getLoss: (set: ChangeSetOutcome) => number) =>
    chooseBestSet(
      outcomes.map((set) => ({ ...set, loss: getLoss(set) })),
      { ...goal, minimizes: "total" },
    );
  const variation = { input: "downtimeCost", of: null } as const;
  if (goal.minimizes === "cost") {
    const choose = (perSecond: number) => chooseWith(({ unavailability }) => unavailability * YEAR * perSecond);
    const describe = (perSecond: number) => [perSecond, `downtime costs over ${formatRate(perSecond)}`] as const;
    return [{ ...variation, from: MIN_RATE, to: MAX_RATE, choose, describe }];
  }
  const flatLoss = best.unavailability * YEAR * (downtimeCost?.perSecond ?? 0);
  const isOneRate = downtimeCost !== undefined && Math.abs(best.loss - flatLoss) <= PRECISION * best.loss;
  return inBothDirections({
    ...variation,
    from: 1,
    choose: (factor) => chooseWith(({ loss }) => factor * loss),
    describe(factor, isRising) {
      const comparison = isRising ? "over" : "under";
      if (isOneRate) return [factor, `downtime costs ${comparison} ${formatRate(factor * downtimeCost.perSecond)}`];
      return [factor, `outages cost ${comparison} ${formatNumber(factor, 2)} times as much as stated`];
    },
  });
}

/** The range of downtime costs per second that is searched if none is stated. */
const MIN_RATE = 1e-6;
const MAX_RATE = 1e4;

/** How many of the best sets, and how many along the Pareto front, are evaluated anew for another availability. */
const RIVALS = 10;

/** Varies the stated availability that matters most. It often comes from an SLA, and the real one may differ widely. */
function varyServiceAvailability({ request, evaluator, conflict, goal, outcomes, best }: StackChoice): Variation[] {
  const { query, estimate } = evaluator.estimate([])!;
  const fields = getServiceFields(request.document);
  const stated = listServiceEntries(query).filter(({ name }) => fields[name]?.availability !== undefined);
  if (stated.length === 0) return [];
  const { name, members } = maxBy(stated, (entry) => estimate.getImpact(entry.members));
  const { own } = query.stack.members[members[0]]!;
  if (own?.kind !== "external") return [];
  const affordable = outcomes.filter((set) => isWithinBudget(set, goal));
  const front = findParetoFront(
    affordable,
    ({ cost }) => cost,
    ({ loss, unavailability }) => loss || unavailability,
  );
  const withoutSubject = affordable.filter(({ changes }) => changes.every(({ subject }) => subject !== name));
  const bestOf = (sets: readonly ChangeSetOutcome[]) => sets.toSorted(compareForGoal(goal)).slice(0, RIVALS);
  const rivals = unique([best, ...bestOf(affordable), ...bestOf(withoutSubject), ...thinOut(front, RIVALS)]);
  const choose = (unavailability: number) => {
    const patch = { change: { [name]: { availability: `${100 * (1 - unavailability)}%` } } };
    const assumed: StackChange = {
      id: `\n${unavailability}`,
      subject: name,
      label: "",
      source: "user",
      price: 0,
      patch,
    };
    const varied = rivals.flatMap((set) => {
      const outcome = set.changes.some((change) => conflict(change, assumed))
        ? set
        : evaluator.evaluate([assumed, ...set.changes]);
      return outcome ? [{ ...outcome, changes: set.changes }] : [];
    });
    return chooseBestSet(varied, goal);
  };
  return inBothDirections({
    input: "serviceAvailability",
    of: name,
    isInverse: true,
    from: own.unavailability,
    choose,
    describe: (unavailability, isRising) => [
      1 - unavailability,
      `${name} really achieves ${isRising ? "less" : "more"} than ${formatAvailability(1 - unavailability)}`,
    ],
  }).map((variation) => ({ ...variation, to: Math.min(variation.to, 0.5) }));
}

/** Raises the price of each recommended upgrade, and lowers that of the others. */
function varyPrices(choice: StackChoice): Variation[] {
  const { goal, outcomes, best } = choice;
  const alone = outcomes.filter(
    ({ changes }) => changes.length === 1 && changes[0]!.price && changes[0]!.source === "user",
  );
  const variations = alone.map(({ changes: [change], cost: stated }): Variation => {
    const withChange = outcomes.filter(({ changes }) => changes.includes(change!));
    const bestWithout = chooseBestSet(
      outcomes.filter(({ changes }) => !changes.includes(change!)),
      goal,
    );
    return {
      input: "price",
      of: change!.id,
      from: stated,
      to: best.changes.includes(change!) ? stated * RANGE : stated / RANGE,
      choose: (price) =>
        chooseBestSet(
          [
            ...(bestWithout ? [bestWithout] : []),
            ...withChange.map((set) => ({ ...set, cost: set.cost + price - stated })),
          ],
          goal,
        ),
      describe: (price, isRising) => [
        price,
        `"${change!.label}" costs ${isRising ? "over" : "under"} ${formatRoughMoney(price, getCurrency(choice))}/year`,
      ],
    };
  });
  return variations.sort((a, b) => b.to / b.from - a.to / a.from);
}
