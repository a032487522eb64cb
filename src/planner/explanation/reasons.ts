import { duration, money, sum } from "../../input/format/numbers.js";
import { formatDuration } from "../../input/units/duration.js";
import { YEAR } from "../../input/units/time.js";
import { exactly, times } from "../../kernel/statistics/estimates.js";
import type { Decider } from "../../results/plan.js";
import type { Estimate } from "../../results/result.js";
import { estimateLostWork } from "../../study/outageCost.js";
import { nameOf } from "../candidates/names.js";
import { estimateTotal, type Market } from "../candidates/search.js";
import { heldTo, type Judgement, priceOf, type Terms } from "../evaluation/judge.js";
import { addSimulatedInterval, cautious, secondsDown } from "../evaluation/measure.js";
import { savedEvery } from "../evaluation/savedEvery.js";

/** Explains in sentences, with numbers, why a candidate is recommended. */
export function reasonsFor(
  market: Market,
  chosen: Judgement,
  others: readonly Judgement[],
  because: readonly Decider[],
  terms: Terms,
): string[] {
  return [
    cost(market, chosen, others, terms),
    ...because.map(({ text }) => text),
    ...untold(market, chosen, others, terms),
    ...heldTo(market.gauge, chosen.candidate, terms).flatMap((one) => one.reasons()),
    ...interval(chosen),
    ...runnerUp(market, chosen, others, terms),
  ];
}

function cost(market: Market, chosen: Judgement, others: readonly Judgement[], terms: Terms): string {
  const { candidate } = chosen;
  const measured = addSimulatedInterval(chosen.measured);
  const { currency } = candidate.scenario.prices;
  const price = priceOf(candidate, measured, terms);
  const rivals = others.filter(({ feasible }) => feasible).length;
  // A race eliminates more expensive candidates whether or not they are feasible.
  const seen = market.isShortlist ? "looked at closely" : "considered";
  const alone = `nothing else ${seen} ${others.some(({ unclear }) => unclear) ? "surely does" : "does"} what is asked`;
  const least = `the least of the ${rivals + 1} ${market.isShortlist ? `${seen} ` : ""}that do what is asked`;
  const among = rivals === 0 ? alone : least;
  // The environment is known far less precisely than the cluster, whose confidence interval would be false precision beside it.
  const isRough = candidate.exposure !== undefined;
  const formatCost = (estimate: Estimate) => (isRough ? sum(cautious(estimate), currency) : money(estimate, currency));
  const down = isRough
    ? `${formatDuration(secondsDown(measured))} a year`
    : upTo(times(measured.unavailability, YEAR), (one) => duration(one, " a year"));
  const paid = (estimate: Estimate) => upTo(estimate, formatCost);
  const bought = candidate.practices?.length ? "infrastructure and practices" : "infrastructure";
  const parts = [`${sum(price.infrastructure, currency)} for ${bought}`];
  const lostWork = estimateLostWork(measured.figures) * YEAR;
  const besides = lostWork > 0 ? ` and ${formatDuration(lostWork)} of lost work and checkpoints` : "";
  if (terms.downtimeCost > 0) parts.push(`${paid(price.outage)} for ${down} of downtime${besides}`);
  if (price.credits) parts.push(`${paid(price.credits)} paid back to customers`);
  if (price.dataLoss !== null) parts.push(`${sum(price.dataLoss, currency)} for data lost`);
  const total =
    parts.length > 1
      ? `${formatCost(price.total)} a year: ${parts.join(", ")}`
      : `${parts[0]} a year, with ${down} of downtime`;
  return `it costs ${total}; ${among}`;
}

/** Formats an estimate, or its upper bound if no event was observed. */
const upTo = (estimate: Estimate, told: (estimate: Estimate) => string): string =>
  estimate.mean === null ? `at most ${told(exactly(estimate.high))}` : told(estimate);

/** Mentions the candidates with an inconclusive verdict, of which only the cost is known. */
function untold(market: Market, { candidate }: Judgement, others: readonly Judgement[], terms: Terms): string[] {
  const own = estimateTotal(market, candidate, terms);
  const unclear = others.filter((other) => other.unclear);
  const cheaper = unclear.filter((other) => estimateTotal(market, other.candidate, terms) < own);
  const dearer = unclear.length - cheaper.length;
  const names = cheaper.map((other) => nameOf(other.candidate)).join("; ");
  return [
    ...(cheaper.length > 0 ? [`cheaper, but it could not be told whether it does what is asked: ${names}`] : []),
    ...(dearer > 0
      ? [`whether ${dearer} dearer ${dearer > 1 ? "candidates do" : "candidate does"} what is asked could not be told`]
      : []),
  ];
}

/** Explains a job's checkpoint interval, and the optimal one if the RPO allowed more loss. */
function interval({ candidate }: Judgement): string[] {
  const saved = savedEvery(candidate);
  if (!saved) return [];
  const [every, best, between, stall] = [saved.every, saved.best, saved.between, saved.stall].map(formatDuration);
  const most = every === best ? " keeps the most" : `; every ${best} would keep more`;
  const why = `the job is interrupted every ${between}, and stands still ${stall} for each checkpoint`;
  return [`a checkpoint every ${every} of work${most}: ${why}`];
}

function runnerUp(market: Market, { candidate }: Judgement, others: readonly Judgement[], terms: Terms): string[] {
  const total = (judgement: Judgement) => estimateTotal(market, judgement.candidate, terms);
  const next = others
    .filter((other) => other.feasible && other.candidate.architecture !== candidate.architecture)
    .sort((a, b) => total(a) - total(b))[0];
  if (!next) return [];
  const more = total(next) - estimateTotal(market, candidate, terms);
  const costs = more > 0 ? `${sum(more, candidate.scenario.prices.currency)} a year more` : "the same";
  return [
    `the next best design${market.isShortlist ? " of those shown" : ""}, ${nameOf(next.candidate)}, costs ${costs}`,
  ];
}
