import { z } from "zod";
import type { PriceProfile, PriceWindow } from "../../cluster/demands/priceProfile.js";
import { block, money, moneyRate, share, wage, workRate } from "../../input/document/fields.js";
import type { MoneyRate } from "../../input/units/money.js";
import { type DowntimeCost, growing } from "./growingCost.js";

const HOURS = 24;
const DAYS = 7;
const MONTHS = 12;

/** A downtime cost itemized by what an outage halts. The items are added. */
const counted = block({
  flat: moneyRate.optional().describe("At any time: $100/min."),
  busy: block({
    costs: moneyRate.describe("More than at other times: $5000/min."),
    hours: z.number().positive().max(HOURS).optional().describe("Busy hours of a day; 24 unless told."),
    days: z.number().positive().max(DAYS).optional().describe("Busy days of a week; 7 unless told."),
    months: z.number().positive().max(MONTHS).optional().describe("Busy months of a year; 12 unless told."),
  })
    .optional()
    .describe(
      "Extra cost of downtime in busy hours or a season. Busy hours start with the working day (workingHours), or are those of the highest demand (pattern).",
    ),
  revenue: block({
    of: moneyRate.describe("What comes in through the service: $20M/y, or $2300/h on average over day and night."),
    lost: share.describe("Share of it that does not come later: 60%."),
  }).optional(),
  staff: block({
    people: z.number().positive().describe("Those who cannot work meanwhile."),
    each: wage.describe("What one of them costs: $60/h or $480/d at work, or $120000/y."),
    idle: share.describe("Share of their work that stands still: 50%."),
    hours: z.number().positive().max(HOURS).optional().describe("Hours of a day in which they work; 8 unless told."),
    days: z.number().positive().max(DAYS).optional().describe("Days of a week; 5 unless told."),
  }).optional(),
  orders: block({
    rate: workRate.describe("So many come in: 120/h, on average over day and night."),
    value: money.describe("What one of them earns: $35."),
    lost: share.describe("Share of them that is not placed later: 40%."),
  }).optional(),
  after: z
    .record(z.string(), moneyRate)
    .optional()
    .describe(
      "Once an outage has lasted so long, in place of all that stands beside it: {1h: $500/min, 1d: $2000/min}.",
    ),
});

type Counted = z.output<typeof counted>;

/**
 * Schema of `downtimeCostSchema`: an amount per unit of time, or items for revenue, staff and orders, optionally rising
 * as an outage lasts.
 */
export const downtimeCost = z
  .union([
    moneyRate,
    counted.transform((parts, context): DowntimeCost => {
      const rates = ratesOf(parts);
      const steps = Object.entries(parts.after ?? {});
      const [first, ...others] = [...rates, ...steps.map(([, rate]) => rate)];
      const issue = (message: string, path: string[] = [], suggestion?: string) => {
        context.issues.push({ code: "custom", input: parts, message, path, params: { suggestion } });
        return z.NEVER;
      };
      if (!first)
        return issue("says nothing of what an outage costs: give flat, busy, revenue, staff, orders or after");
      const { currency } = first;
      const other = others.find((one) => one.currency !== currency);
      if (other) return issue(`mixes ${currency} and ${other.currency}: use one currency`);
      const start = rates.length > 0 ? rates.reduce((sum, { perSecond }) => sum + perSecond, 0) : undefined;
      const profile = start ? describeProfile(rates, start) : undefined;
      if (steps.length === 0) return { perSecond: start ?? 0, currency, ...(profile && { profile }) };
      const cost = growing(start, steps);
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
const WEEK = { hours: 8, days: 5 };
const PAID_DAYS = (52 * WEEK.days) / 365.25;

/**
 * Returns the share of all time that staff are paid for. Outages occur at any hour, but hourly staff cost money only
 * while at work.
 */
function shareAtWork({ each, hours = WEEK.hours, days }: NonNullable<Counted["staff"]>): number {
  if (each.paidBy === "calendar") return 1;
  const ofDays = days === undefined ? PAID_DAYS : days / DAYS;
  return each.paidBy === "day" ? ofDays : ofDays * (hours / HOURS);
}

/** One item of the cost of downtime: its average over the hours of a year, and when it is incurred. */
interface CostPart extends MoneyRate {
  readonly when?: Omit<PriceWindow, "share"> | "with demand";
}

/** Lists each item's cost per second, averaged over the hours of a year. */
function ratesOf({ flat, busy, revenue, staff, orders }: Counted): CostPart[] {
  const parts: CostPart[] = flat ? [flat] : [];
  const add = ({ currency }: { currency: string }, perSecond: number, when: NonNullable<CostPart["when"]>) =>
    parts.push({ perSecond, currency, when });
  if (busy) {
    const { costs, hours = HOURS, days = DAYS, months = MONTHS } = busy;
    const average = costs.perSecond * (hours / HOURS) * (days / DAYS) * (months / MONTHS);
    add(costs, average, { hours, days, months, atPeakDemand: true });
  }
  if (revenue) add(revenue.of, revenue.of.perSecond * revenue.lost, "with demand");
  if (staff) {
    const { people, each, idle, hours = WEEK.hours, days = WEEK.days } = staff;
    add(each, people * each.perSecond * shareAtWork(staff) * idle, {
      hours,
      days,
      months: MONTHS,
      atPeakDemand: false,
    });
  }
  if (orders) add(orders.value, orders.rate * orders.value.amount * orders.lost, "with demand");
  return parts;
}

/** Describes how the sum of the items varies over time; undefined if it does not. */
function describeProfile(parts: readonly CostPart[], average: number): PriceProfile | undefined {
  const windows = parts.flatMap(({ perSecond, when }) =>
    typeof when === "object" ? [{ ...when, share: perSecond / average }] : [],
  );
  const byDemand = parts.reduce((sum, { perSecond, when }) => sum + (when === "with demand" ? perSecond : 0), 0);
  return windows.length > 0 || byDemand > 0 ? { windows, byDemand: byDemand / average } : undefined;
}
