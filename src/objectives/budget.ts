import { moneyRate } from "../input/document/fields.js";
import { sum } from "../input/format/numbers.js";
import { YEAR } from "../input/units/time.js";
import { oneFigure } from "./bound.js";
import { moneyPer, type Period, YEARLY } from "./moneyPer.js";
import type { Objective } from "./objective.js";

/** The part of a scenario that may state a budget. */
type Document = {
  readonly needs: { readonly budget?: { readonly perSecond: number } | undefined };
};

/** Tolerance for rounding: a budget is parsed as money per second and converted back to a year. */
const ROUNDING = 1e-6;

/** The budget objective: the maximum annual infrastructure cost. */
export const budget = {
  label: "the budget",
  field: moneyRate.optional().describe("Most the infrastructure may cost: $50k/y."),
  flag: "most the infrastructure may cost: $50k/y",
  elsewhere: ({ needs }: Document) => needs.budget && needs.budget.perSecond * YEAR,

  by: "purchase",
  judge(most, { infrastructure, scenario: { prices }, askedBy: { budget: period = YEARLY } }) {
    return oneFigure("budget", infrastructure <= most + ROUNDING ? "met" : "missed", () => {
      const money = (amount: number) => sum(within(period, amount), prices.currency);
      return {
        asked: `${money(most)} ${period.words}`,
        got: money(infrastructure),
        miss: `${money(infrastructure)} ${period.words} is ${money(infrastructure - most)} over the budget of ${money(most)}`,
        reason: `it stays ${money(most - infrastructure)} ${period.words} below the budget`,
      };
    });
  },
  gives: {
    to: "reach",
    reach: ({ infrastructure }) => infrastructure,
    text: (most, { scenario, askedBy: { budget: period = YEARLY } }) =>
      `a budget of ${moneyPer(enoughFor(within(period, most)), scenario.prices.currency, period)}`,
  },
} satisfies Objective<number>;

const within = ({ seconds }: Period, perYear: number): number => perYear / (YEAR / seconds);

/** Rounds an amount up to the precision at which it is printed. */
const enoughFor = (amount: number): number => (amount < 10 ? Math.ceil(100 * amount) / 100 : Math.ceil(amount));
