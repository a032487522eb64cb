import { PRICED_DOWN, peakPriceFactor } from "../cluster/demands/priceProfile.js";
import { YEAR } from "../input/units/time.js";
import { normalQuantile } from "../kernel/math/special/distributions.js";
import type { Durations } from "../kernel/statistics/durations/durations.js";
import { complement, inAll, plus, times, UNKNOWN } from "../kernel/statistics/estimates.js";
import { withRecipe } from "../kernel/tasks/recipes.js";
import type { Figures } from "../metrics/figures.js";
import type { Estimate } from "../results/result.js";
import { dearerBy } from "../scenario/prices/growingCost.js";
import { creditFor } from "../scenario/prices/slaCredit.js";
import type { Scenario } from "../scenario/scenario.js";
import type { Charges } from "../solvers/simulation/observers/observation.js";
import type { HourlyCharges, HourlyPrice } from "../solvers/simulation/observers/pricedDowntime.js";

/** The quantile that defines a bad year: one year in twenty is worse. */
export const BAD_YEAR = 0.95;

type Priced = Pick<Scenario, "downtimeCost" | "slaCredit">;

/** Annual costs of outages; each is null if it has no price. */
interface OutageCosts {
  /** The cost of downtime at its initial rate, plus the escalation of long outages. */
  readonly outage: Estimate | null;
  /** The SLA credits paid to customers. */
  readonly credits: Estimate | null;
  readonly both: Estimate | null;
}

/** Describes how the price of downtime varies with the hour; undefined if it does not. */
export function describeHourlyPrice({
  downtimeCost,
  spec,
}: Pick<Scenario, "downtimeCost" | "spec">): HourlyPrice | undefined {
  if (!downtimeCost?.profile) return undefined;
  return {
    peakFactor: peakPriceFactor(downtimeCost.profile, spec.pattern),
    replacedAfter: downtimeCost.later?.[0]?.after ?? Number.POSITIVE_INFINITY,
  };
}

/**
 * Estimates the share of time that is paid for at the average price of downtime: downtime weighted by its price at the
 * hour it occurs, plus, for a training job, the time spent on checkpoints, lost work and slow nodes.
 */
export function estimatePaidShare(scenario: Scenario, found: Figures): Estimate {
  const { perService, figures, work } = found;
  const { unavailability: down } = perService;
  const atPeak = work?.[PRICED_DOWN] ?? figures[PRICED_DOWN];
  const hourly = describeHourlyPrice(scenario);
  // Even where no outage was seen in a priced hour, no more than all downtime can be at the peak price.
  const priced =
    atPeak && hourly
      ? times({ ...atPeak, high: Math.max(atPeak.mean ?? 0, Math.min(atPeak.high, down.high)) }, hourly.peakFactor)
      : down;
  if (!work?.effectiveTime || work.effectiveTime.mean === null) return priced;
  return priced === down ? complement(work.effectiveTime) : plus(priced, estimateLostWork(found));
}

/**
 * Estimates the share of time that a training job runs without making lasting progress; 0 for a service or if unknown.
 */
export function estimateLostWork({ perService, work }: Figures): number {
  const effective = work?.effectiveTime?.mean ?? null;
  return effective === null ? 0 : Math.max(0, 1 - effective - (perService.unavailability.mean ?? 0));
}

/**
 * Computes the annual outage costs of a service from its unavailability and, where available, the sampled cost of
 * individual outages.
 */
export function outageCosts(
  { downtimeCost, slaCredit }: Priced,
  down: Estimate,
  seen: Pick<Figures, "dearer" | "credits">,
): OutageCosts {
  const even = downtimeCost ? times(down, YEAR * downtimeCost.perSecond) : null;
  const outage = even && downtimeCost?.later ? inAll([even, seen.dearer ?? UNKNOWN]) : even;
  const credits = slaCredit ? (seen.credits ?? UNKNOWN) : null;
  return { outage, credits, both: outage && credits ? inAll([outage, credits]) : (outage ?? credits) };
}

/** Builds the outage pricing that a simulation needs; undefined if outages have no price. */
export function chargesOf(scenario: Priced & Pick<Scenario, "spec">): Charges | undefined {
  const { downtimeCost, slaCredit } = scenario;
  return downtimeCost || slaCredit ? charges({ downtimeCost, slaCredit }, describeHourlyPrice(scenario)) : undefined;
}

const charges = withRecipe(
  "charges",
  ({ downtimeCost, slaCredit }: Priced, hourly: HourlyPrice | undefined): HourlyCharges => ({
    hourly,
    perSecond: downtimeCost?.perSecond ?? 0,
    dearerBy: (seconds) => (downtimeCost ? dearerBy(downtimeCost, seconds) : 0),
    credits: slaCredit && { period: slaCredit.period, priceOf: (seconds) => creditFor(slaCredit, seconds) },
  }),
);

/**
 * Estimates the expected shortfall (CVaR), the mean of the years beyond the 95% quantile q: q + E[(x − q)⁺]/0.05, with
 * the standard error of that mean over years. Years are read from bins 0.4% wide. Source: Rockafellar & Uryasev,
 * Journal of Risk 2(3), 2000.
 */
export function expectedShortfall(years: Durations, level: number): Estimate {
  const q = years.quantile(BAD_YEAR) ?? 0;
  const n = years.count;
  let sum = 0;
  let squares = 0;
  for (const { count, min, max } of years.bins()) {
    const beyond = Math.max(0, (min + max) / 2 - q);
    sum += count * beyond;
    squares += count * beyond * beyond;
  }
  const mean = sum / n;
  const error = Math.sqrt(Math.max(0, squares / n - mean * mean) / n) / (1 - BAD_YEAR);
  const half = normalQuantile((1 + level) / 2) * error;
  const shortfall = q + mean / (1 - BAD_YEAR);
  return { mean: shortfall, low: Math.max(q, shortfall - half), high: shortfall + half, level };
}
