import { CURRENCY_SYMBOLS } from "../../input/format/numbers.js";
import { type Money, parseMoneyRate } from "../../input/units/money.js";
import { YEAR } from "../../input/units/timeConstants.js";
import type { Field } from "./field.js";

const MAX_STEPS = 40;

/** Returns the smallest of 1, 2, 5, 10, 20, … that is at least an amount. */
function roundUp(amount: number): number {
  for (let power = 1; ; power *= 10) {
    const step = [power, 2 * power, 5 * power].find((one) => one >= amount);
    if (step) return step;
  }
}

function measureBudget(text: string): number | undefined {
  const parsed = parseMoneyRate(text);
  return "value" in parsed ? parsed.value.perSecond * YEAR : undefined;
}

/** Gives the budget a slider in round steps, up to the yearly cost of the best plan. Its last stop is no limit. */
export function withBudgetStops(field: Field, { amount, currency }: Money): Field {
  const step = roundUp(amount / MAX_STEPS);
  const symbol = CURRENCY_SYMBOLS[currency];
  const format = (budget: number): string => (symbol ? `${symbol}${budget}/y` : `${budget} ${currency}/y`);
  const stops = Array.from({ length: Math.ceil(amount / step) }, (_, i) => format((i + 1) * step));
  return { ...field, stops: [...stops, ""], measure: measureBudget };
}
