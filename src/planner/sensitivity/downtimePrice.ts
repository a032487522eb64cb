import { HOUR } from "../../input/units/time.js";
import { DAILY, HOURLY, moneyPer, type Period, YEARLY } from "../../objectives/moneyPer.js";
import type { Flip } from "../../results/plan.js";
import type { Candidate } from "../candidates/candidates.js";
import { nameBeside } from "../candidates/names.js";
import { cheapest, type Market, priced, withEveryVariant } from "../candidates/search.js";
import { findCluster } from "../environment/cluster.js";
import { judge, type Terms } from "../evaluation/judge.js";
import { secondsPaid } from "../evaluation/measure.js";

/**
 * Break-even points at which an hour of downtime costs more than this many years of infrastructure are unrealistic and
 * not reported.
 */
const MOST_YEARS_AN_HOUR = 1000;
/** The relative offset at which both sides of a break-even price are checked. */
const ASIDE = 1e-4;

/** Finds the downtime costs at which another candidate becomes cheapest in total. */
export const downtimePriceFlips = (market: Market, chosen: Candidate, terms: Terms): (Flip | null)[] => [
  dearerDowntime(market, chosen, terms),
  cheaperDowntime(market, chosen, terms),
];

/** Total cost is linear in the downtime cost, so the first line to cross from above takes over. */
function dearerDowntime(market: Market, chosen: Candidate, terms: Terms): Flip | null {
  const most = (MOST_YEARS_AN_HOUR * chosen.infrastructure) / HOUR;
  const crossings = crossingsOf(market, chosen, terms).filter(
    ({ at, steeper }) => !steeper && at > terms.downtimeCost && at < most,
  );
  crossings.sort((a, b) => a.at - b.at);
  return confirmed(market, chosen, terms, crossings, "above");
}

function cheaperDowntime(market: Market, chosen: Candidate, terms: Terms): Flip | null {
  const crossings = crossingsOf(market, chosen, terms).filter(
    ({ at, steeper }) => steeper && at > 0 && at < terms.downtimeCost,
  );
  crossings.sort((a, b) => b.at - a.at);
  return confirmed(market, chosen, terms, crossings, "below");
}

interface Crossing {
  readonly other: Candidate;
  /** The cost per second of downtime at which both have the same total. */
  readonly at: number;
  /** True if the other candidate has more cost-weighted downtime. */
  readonly steeper: boolean;
}

function crossingsOf(market: Market, chosen: Candidate, terms: Terms): Crossing[] {
  const free = { ...terms, downtimeCost: 0 };
  const line = (candidate: Candidate) => {
    const measured = market.gauge.measure(candidate);
    return { fixed: priced(market, candidate, free).total.low, down: secondsPaid(measured), ...measured.paid };
  };
  const own = line(chosen);
  return withEveryVariant(market).candidates.flatMap((other) => {
    const { fixed, down, low, high } = line(other);
    // If the slopes do not differ significantly, the crossing is meaningless. Variants of one cluster share its
    // sampling error.
    const isAlike = findCluster(other) === findCluster(chosen) ? down === own.down : low <= own.high && own.low <= high;
    if (isAlike) return [];
    return [{ other, at: (fixed - own.fixed) / (own.down - down), steeper: down > own.down }];
  });
}

function confirmed(
  market: Market,
  chosen: Candidate,
  terms: Terms,
  crossings: Crossing[],
  direction: Flip["direction"],
): Flip | null {
  const crossing = crossings.find(({ other }) => judge(market.gauge, other, terms, "thorough").feasible);
  if (!crossing) return null;
  const { at, other } = crossing;
  const adviceAt = (downtimeCost: number) => cheapest(market, { ...terms, downtimeCost }, "thorough")?.candidate.id;
  const [near, far] = direction === "above" ? [1 - ASIDE, 1 + ASIDE] : [1 + ASIDE, 1 - ASIDE];
  if (adviceAt(at * near) !== chosen.id || adviceAt(at * far) !== other.id) return null;
  const { prices, downtimeCost: cost } = chosen.scenario;
  const price = `${priceText(at, prices.currency, chosen.askedBy.downtimeCost)}${cost?.profile ? " on average over all hours" : ""}${cost?.later ? " at first, and later in proportion" : ""}`;
  const text = `downtime ${direction === "above" ? "costs more" : "costs less"} than ${price}: then ${nameBeside(other, chosen)}`;
  return { input: "downtimeCost", direction, value: at, surelyAt: at * far, to: other.id, text };
}

/**
 * Formats a cost per second in the period that the request used. If there is none, or the amount would be below 1, it
 * uses the shortest period in which the amount is at least 100.
 */
function priceText(perSecond: number, currency: string, asked: Period | undefined): string {
  const usual = [HOURLY, DAILY].find(({ seconds }) => perSecond * seconds >= 100) ?? YEARLY;
  const period = asked && perSecond * asked.seconds >= 1 ? asked : usual;
  return moneyPer(perSecond * period.seconds, currency, period);
}
