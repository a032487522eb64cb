import { z } from "zod";
import { block, moneyRate, share } from "../../input/document/fields.js";
import type { MoneyRate } from "../../input/units/money.js";
import { parseRatio } from "../../input/units/share.js";
import { YEAR } from "../../input/units/time.js";

/**
 * What customers are paid back of their fee for a period in which the service was less available than promised, in steps as cloud providers
 * have them: https://aws.amazon.com/compute/sla/ pays back 10 % below 99.99 %, 30 % below 99 %, and all of it below 95 %.
 */
export interface SlaCredit {
  /** What they pay for all services. */
  readonly fee: MoneyRate;
  /** Seconds of a period. */
  readonly period: number;
  /** Shares of the fee that more than so many seconds of downtime in a period cost; those for the least downtime first. */
  readonly steps: readonly Step[];
}

interface Step {
  readonly down: number;
  readonly credit: number;
}

/** Months are a twelfth of a year, as those of money are. */
const PERIODS = { month: YEAR / 12, year: YEAR } as const;

/** Money back for one period with so many seconds of downtime. */
export const creditFor = ({ fee, period, steps }: SlaCredit, seconds: number): number =>
  fee.perSecond * period * (steps.findLast(({ down }) => seconds > down)?.credit ?? 0);

const asWritten = block({
  fee: moneyRate.describe("What customers pay for all services: $40k/month."),
  below: z
    .record(z.string(), share)
    .describe("Share of the fee that is paid back where the availability was below: {99.99%: 10%, 99%: 30%}."),
  each: z.enum(["month", "year"]).optional().describe("What the availability is taken of; month unless told."),
});

/** `slaCredit:` of a scenario and of needs. */
export const slaCredit = asWritten
  .transform(({ fee, below, each = "month" }, context): SlaCredit => {
    const period = PERIODS[each];
    const issue = (message: string, at: string[], suggestion?: string) => {
      context.issues.push({ code: "custom", input: below, message, path: ["below", ...at], params: { suggestion } });
      return z.NEVER;
    };
    const steps: (Step & { readonly at: string })[] = [];
    for (const [at, credit] of Object.entries(below)) {
      const promised = parseRatio(at);
      if (!("value" in promised)) return issue(promised.message, [at], promised.suggestion);
      if (promised.value === 0) return issue("is never missed: no availability is below it", [at]);
      steps.push({ at, down: (1 - promised.value) * period, credit });
    }
    if (steps.length === 0) return issue("names no availability (such as {99.9%: 10%})", []);
    steps.sort((a, b) => a.down - b.down);
    for (const [i, { at, down, credit }] of steps.entries()) {
      const before = steps[i - 1];
      if (before?.down === down) return issue(`is the same as ${before.at}`, [at]);
      if (before && credit < before.credit) {
        return issue(`pays back less than ${before.at} does: the less available, the more is paid back`, [at]);
      }
    }
    return { fee, period, steps: steps.map(({ down, credit }) => ({ down, credit })) };
  })
  .describe(
    "What customers are paid back when the service was down for too long: {fee: $40k/month, below: {99.99%: 10%, 99%: 30%}}.",
  );
