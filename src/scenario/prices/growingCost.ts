import type { PriceProfile } from "../../cluster/demands/priceProfile.js";
import { parseDuration } from "../../input/units/duration.js";
import type { MoneyRate } from "../../input/units/money.js";

/** What an outage costs each second: from its beginning on, and more once it has lasted for long. */
export interface DowntimeCost extends MoneyRate {
  /** Soonest first, each in place of what was before, and dearer; absent: it stays the same. */
  readonly later?: readonly Later[] | undefined;
  /** How the price varies around its average, `perSecond`; absent if it is the same at any hour. */
  readonly profile?: PriceProfile | undefined;
}

interface Later {
  /** Seconds since the outage began. */
  readonly after: number;
  readonly perSecond: number;
}

/** Money that an outage of so many seconds costs beyond what it would if every second cost as much as the first. */
export function dearerBy({ perSecond, later = [] }: DowntimeCost, seconds: number): number {
  let before = perSecond;
  let more = 0;
  for (const { after, perSecond: costs } of later) {
    more += (costs - before) * Math.max(0, seconds - after);
    before = costs;
  }
  return more;
}

/** Money for the first second that costs anything. */
export const firstPrice = ({ perSecond, later = [] }: DowntimeCost): number => perSecond || (later[0]?.perSecond ?? 0);

/** Why steps of a cost say nothing, or not the same as others; `at` is the step. */
export interface StepProblem {
  readonly at: string;
  readonly message: string;
  readonly suggestion?: string | undefined;
}

/**
 * A cost that begins with `start` (undefined: with what is said of 0s, else with nothing) and goes on in steps, each a duration and what a
 * second costs from there on.
 */
export function growing(
  start: number | undefined,
  steps: readonly (readonly [text: string, rate: MoneyRate])[],
): Omit<DowntimeCost, "currency"> | StepProblem {
  const later: (Later & { readonly at: string })[] = [];
  for (const [at, { perSecond }] of steps) {
    const after = parseDuration(at);
    if (!("value" in after)) return { at, ...after };
    later.push({ at, after: after.value, perSecond });
  }
  later.sort((a, b) => a.after - b.after);
  const beginning = { at: "the beginning", after: 0, perSecond: start ?? 0 };
  const first = start === undefined && later[0]?.after === 0 ? later.shift()! : beginning;
  let before = first;
  for (const step of later) {
    const { at, after, perSecond } = step;
    if (after === before.after) return { at, message: `is the same moment as ${before.at}` };
    if (perSecond < before.perSecond) {
      return { at, message: `costs less than from ${before.at} on: the longer an outage, the dearer its minutes` };
    }
    before = step;
  }
  return { perSecond: first.perSecond, later: later.map(({ after, perSecond }) => ({ after, perSecond })) };
}
