import { HOUR } from "../../input/units/time.js";
import { DAILY, HOURLY, moneyPer, type Period, YEARLY } from "../../objectives/moneyPer.js";
import type { Flip } from "../../results/plan.js";
import type { Candidate } from "../candidates/candidates.js";
import { nameBeside } from "../candidates/names.js";
import { cheapest, type Market, priced, withEveryVariant } from "../candidates/search.js";
import { findCluster } from "../environment/cluster.js";
import { judge, type Terms } from "../evaluation/judge.js";
import { secondsPaid } from "../evaluation/measure.js";

/** Nobody loses more in an hour than so many years of the infrastructure cost: dearer downtime is no threshold to think about. */
const MOST_YEARS_AN_HOUR = 1000;
/** On either side of a price at which two candidates cost the same. */
const ASIDE = 1e-4;

/** Prices of downtime at which something else costs less in total. */
export const downtimePriceFlips = (market: Market, chosen: Candidate, terms: Terms): (Flip | null)[] => [
  dearerDowntime(market, chosen, terms),
  cheaperDowntime(market, chosen, terms),
];

/** Costs are straight lines over the price of downtime: the nearest line that crosses from above takes over. */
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
  /** Money a second of downtime at which both cost the same. */
  readonly at: number;
  /** True when the other is down longer, as it is paid for. */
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
    // Two lines whose slopes cannot be told apart cross nowhere in particular.
    // Variants of one cluster share its error.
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

/** Money a second by the time in which it was asked; else, or where that leaves cents, by the shortest in which it is a hundred. */
function priceText(perSecond: number, currency: string, asked: Period | undefined): string {
  const usual = [HOURLY, DAILY].find(({ seconds }) => perSecond * seconds >= 100) ?? YEARLY;
  const period = asked && perSecond * asked.seconds >= 1 ? asked : usual;
  return moneyPer(perSecond * period.seconds, currency, period);
}
