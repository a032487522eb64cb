import { z } from "zod";
import type { DowntimeCostProfile, DowntimeCostWindow } from "../../cluster/workload/downtimeCostProfile.js";
import {
  fractionSchema,
  moneyRateSchema,
  moneySchema,
  strictObjectSchema,
  throughputSchema,
  wageSchema,
} from "../../input/document/quantityFieldSchemas.js";
import type { MoneyRate } from "../../input/units/money.js";
import { buildEscalatingDowntimeCost, type EscalatingDowntimeCost } from "./escalatingDowntimeCost.js";

const HOURS_PER_DAY = 24;
const DAYS_PER_WEEK = 7;
const MONTHS_PER_YEAR = 12;

/** A downtime cost itemized by what an outage halts. The items are added. */
const itemizedCost = strictObjectSchema({
  flat: moneyRateSchema.optional().describe("At any time: $100/min."),
  busy: strictObjectSchema({
    costs: moneyRateSchema.describe("More than at other times: $5000/min."),
    hours: z.number().positive().max(HOURS_PER_DAY).optional().describe("Busy hours of a day; 24 unless told."),
    days: z.number().positive().max(DAYS_PER_WEEK).optional().describe("Busy days of a week; 7 unless told."),
    months: z.number().positive().max(MONTHS_PER_YEAR).optional().describe("Busy months of a year; 12 unless told."),
  })
    .optional()
    .describe(
      "Extra cost of downtime in busy hours or a season. Busy hours start with the working day (workingHours), or are those of the highest demand (pattern).",
    ),
  revenue: strictObjectSchema({
    of: moneyRateSchema.describe(
      "What comes in through the service: $20M/y, or $2300/h on average over day and night.",
    ),
    lost: fractionSchema.describe("Share of it that does not come later: 60%."),
  }).optional(),
  staff: strictObjectSchema({
    people: z.number().positive().describe("Those who cannot work meanwhile."),
    each: wageSchema.describe("What one of them costs: $60/h or $480/d at work, or $120000/y."),
    idle: fractionSchema.describe("Share of their work that stands still: 50%."),
    hours: z
      .number()
      .positive()
      .max(HOURS_PER_DAY)
      .optional()
      .describe("Hours of a day in which they work; 8 unless told."),
    days: z.number().positive().max(DAYS_PER_WEEK).optional().describe("Days of a week; 5 unless told."),
  }).optional(),
  orders: strictObjectSchema({
    rate: throughputSchema.describe("So many come in: 120/h, on average over day and night."),
    value: moneySchema.describe("What one of them earns: $35."),
    lost: fractionSchema.describe("Share of them that is not placed later: 40%."),
  }).optional(),
  after: z
    .record(z.string(), moneyRateSchema)
    .optional()
    .describe(
      "Once an outage has lasted so long, in place of all that stands beside it: {1h: $500/min, 1d: $2000/min}.",
    ),
});

type ItemizedCost = z.output<typeof itemizedCost>;

/**
 * Schema of `downtimeCostSchema`: an amount per unit of time, or items for revenue, staff and orders, optionally rising
 * as an outage lasts.
 */
export const downtimeCostSchema = z
  .union([
    moneyRateSchema,
    itemizedCost.transform((items, context): EscalatingDowntimeCost => {
      const rates = listCostItems(items);
      const steps = Object.entries(items.after ?? {});
      const [first, ...others] = [...rates, ...steps.map(([, rate]) => rate)];
      const issue = (message: string, path: string[] = [], suggestion?: string) => {
        context.issues.push({ code: "custom", input: items, message, path, params: { suggestion } });
        return z.NEVER;
      };
      if (!first)
        return issue("says nothing of what an outage costs: give flat, busy, revenue, staff, orders or after");
      const { currency } = first;
      const other = others.find((rate) => rate.currency !== currency);
      if (other) return issue(`mixes ${currency} and ${other.currency}: use one currency`);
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
    "What an outage costs: $5000/min, or counted: {revenue: {of: $20M/y, lost: 60%}, staff: {people: 40, each: $60/h, idle: 50%}}; " +
      "and what it costs once it has lasted: {flat: $100/min, after: {1h: $500/min}}.",
  );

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
