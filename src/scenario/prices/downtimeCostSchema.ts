import { z } from "zod";
import type { DowntimeCostProfile, DowntimeCostWindow } from "../../cluster/workload/downtimeCostProfile.js";
import {
  fractionSchema,
  lossRateSchema,
  moneyRateSchema,
  moneySchema,
  strictObjectSchema,
  throughputSchema,
  wageSchema,
} from "../../input/document/quantityFieldSchemas.js";
import type { MoneyRate } from "../../input/units/money.js";
import { isObject } from "../../kernel/collections.js";
import { buildEscalatingDowntimeCost, type EscalatingDowntimeCost } from "./escalatingDowntimeCost.js";

const HOURS_PER_DAY = 24;
const DAYS_PER_WEEK = 7;
const MONTHS_PER_YEAR = 12;

/** A downtime cost itemized by what an outage halts. The items are added. */
const itemizedCost = strictObjectSchema({
  flat: lossRateSchema.optional().describe("A cost that applies at all times, such as $100/min. Optional."),
  busy: strictObjectSchema({
    costs: lossRateSchema.describe("The extra cost during busy periods, such as $5000/min."),
    hours: z.number().positive().max(HOURS_PER_DAY).optional().describe("Busy hours per day. Default: 24."),
    days: z.number().positive().max(DAYS_PER_WEEK).optional().describe("Busy days per week. Default: 7."),
    months: z.number().positive().max(MONTHS_PER_YEAR).optional().describe("Busy months per year. Default: 12."),
  })
    .optional()
    .describe(
      "Extra cost of downtime in busy hours or a season. Busy hours start with the working day (workingHours), or are the hours of highest load (pattern). Optional.",
    ),
  revenue: strictObjectSchema({
    of: moneyRateSchema.describe(
      "Revenue through the service, averaged over day and night, such as $20M/y or $2300/h.",
    ),
    lost: fractionSchema.describe("Percentage of the revenue during an outage that is never recovered, such as 60%."),
  })
    .optional()
    .describe("Lost revenue, such as {of: $20M/y, lost: 60%}. Optional."),
  staff: strictObjectSchema({
    people: z.number().positive().describe("Number of people whose work an outage blocks, such as 40."),
    each: wageSchema.describe("Cost per person, such as $60/h, $480/d (per working day) or $120000/y."),
    idle: fractionSchema.describe("Percentage of their work that an outage blocks, such as 50%."),
    hours: z.number().positive().max(HOURS_PER_DAY).optional().describe("Working hours per day. Default: 8."),
    days: z.number().positive().max(DAYS_PER_WEEK).optional().describe("Working days per week. Default: 5."),
  })
    .optional()
    .describe("Lost productivity, such as {people: 40, each: $60/h, idle: 50%}. Optional."),
  orders: strictObjectSchema({
    rate: throughputSchema.describe("Order rate, averaged over day and night, such as 120/h."),
    value: moneySchema.describe("Earnings per order, such as $35."),
    lost: fractionSchema.describe(
      "Percentage of the orders during an outage that are never placed later, such as 40%.",
    ),
  })
    .optional()
    .describe("Lost orders, such as {rate: 120/h, value: $35, lost: 40%}. Optional."),
  after: z
    .record(z.string(), lossRateSchema)
    .optional()
    .describe(
      "Higher costs for long outages, such as {1h: $500/min, 1d: $2000/min}. Once an outage has lasted that long, the rate replaces all the other items. Optional.",
    ),
});

type ItemizedCost = z.output<typeof itemizedCost>;

/**
 * Schema of `downtimeCostSchema`: an amount per unit of time, or items for revenue, staff and orders, optionally rising
 * as an outage lasts.
 */
export const downtimeCostSchema = z
  .union([
    lossRateSchema,
    itemizedCost.transform((items, context): EscalatingDowntimeCost => {
      const rates = listCostItems(items);
      const steps = Object.entries(items.after ?? {});
      const [first, ...others] = [...rates, ...steps.map(([, rate]) => rate)];
      const issue = (message: string, path: string[] = [], suggestion?: string) => {
        context.issues.push({ code: "custom", input: items, message, path, params: { suggestion } });
        return z.NEVER;
      };
      if (!first) return issue("has no cost items; add flat, busy, revenue, staff, orders or after");
      const { currency } = first;
      const other = others.find((rate) => rate.currency !== currency);
      if (other) return issue(`mixes ${currency} and ${other.currency}; use one currency`);
      const start = rates.length > 0 ? rates.reduce((sum, { perSecond }) => sum + perSecond, 0) : undefined;
      const profile = start ? describeProfile(rates, start) : undefined;
      if (steps.length === 0) return { perSecond: start ?? 0, currency, ...(profile && { profile }) };
      const cost = buildEscalatingDowntimeCost(start, steps);
      return "at" in cost
        ? issue(cost.message, ["after", cost.at], cost.suggestion)
        : { ...cost, currency, ...(profile && { profile }) };
    }),
  ])
  .describe(
    "The cost of downtime, such as $5000/min. You can itemize it, as in {revenue: {of: $20M/y, lost: 60%}, staff: {people: 40, each: $60/h, idle: 50%}}, " +
      "or let it rise during an outage, as in {flat: $100/min, after: {1h: $500/min}}. Optional.",
  );

/** Returns the part of a document's downtime cost that applies at all times, as it is written. */
export function readFlatCost(cost: unknown): unknown {
  const items: z.input<typeof itemizedCost> = isObject(cost) ? cost : {};
  return items.flat ?? cost;
}

/** The default working week, giving 52 weeks of 40 hours. */
const WORK_WEEK = { hours: 8, days: 5 };
const PAID_DAY_SHARE = (52 * WORK_WEEK.days) / 365.25;

/**
 * Returns the share of all time that staff are paid for. Outages occur at any hour, but hourly staff cost money only
 * while at work.
 */
function shareAtWork({ each, hours = WORK_WEEK.hours, days }: NonNullable<ItemizedCost["staff"]>): number {
  if (each.paidBy === "calendar") return 1;
  const dayShare = days === undefined ? PAID_DAY_SHARE : days / DAYS_PER_WEEK;
  return each.paidBy === "day" ? dayShare : dayShare * (hours / HOURS_PER_DAY);
}

/** One item of the cost of downtime: its average over the hours of a year, and when it is incurred. */
interface CostItem extends MoneyRate {
  readonly when?: Omit<DowntimeCostWindow, "share"> | "with demand";
}

/** Lists each item's cost per second, averaged over the hours of a year. */
function listCostItems({ flat, busy, revenue, staff, orders }: ItemizedCost): CostItem[] {
  const items: CostItem[] = flat ? [flat] : [];
  const add = ({ currency }: { currency: string }, perSecond: number, when: NonNullable<CostItem["when"]>) =>
    items.push({ perSecond, currency, when });
  if (busy) {
    const { costs, hours = HOURS_PER_DAY, days = DAYS_PER_WEEK, months = MONTHS_PER_YEAR } = busy;
    const average = costs.perSecond * (hours / HOURS_PER_DAY) * (days / DAYS_PER_WEEK) * (months / MONTHS_PER_YEAR);
    add(costs, average, { hours, days, months, atPeakDemand: true });
  }
  if (revenue) add(revenue.of, revenue.of.perSecond * revenue.lost, "with demand");
  if (staff) {
    const { people, each, idle, hours = WORK_WEEK.hours, days = WORK_WEEK.days } = staff;
    add(each, people * each.perSecond * shareAtWork(staff) * idle, {
      hours,
      days,
      months: MONTHS_PER_YEAR,
      atPeakDemand: false,
    });
  }
  if (orders) add(orders.value, orders.rate * orders.value.amount * orders.lost, "with demand");
  return items;
}

/** Describes how the sum of the items varies over time; undefined if it does not. */
function describeProfile(items: readonly CostItem[], average: number): DowntimeCostProfile | undefined {
  const windows = items.flatMap(({ perSecond, when }) =>
    typeof when === "object" ? [{ ...when, share: perSecond / average }] : [],
  );
  const byDemand = items.reduce((sum, { perSecond, when }) => sum + (when === "with demand" ? perSecond : 0), 0);
  return windows.length > 0 || byDemand > 0 ? { windows, byDemand: byDemand / average } : undefined;
}
