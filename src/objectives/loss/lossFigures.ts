import type { LossCause } from "../../cluster/disruption/dataLoss.js";
import { bisect } from "../../kernel/math/bisection.js";
import { exactly, together } from "../../kernel/statistics/estimates.js";
import type { Interval } from "../../kernel/statistics/interval.js";
import type { LossByCause, LossQuantiles, RpoResult } from "../results.js";
import type { Age } from "./ages.js";
import { type Loss, scaled } from "./losses.js";

type Lost = Omit<Age, "beyond">;

/**
 * Estimates the distribution of data lost per incident: the mixture of all loss modes, weighted by their rates and
 * allowing for the uncertainty of those.
 */
export function lossPerIncident(losses: readonly Loss[]): LossQuantiles {
  const usual = losses.length === 1 ? losses[0]!.age : mixed(losses, ({ perYear }) => perYear.mean ?? 0);
  const level = Math.min(...losses.map(({ perYear }) => perYear.level));
  const isSure = losses.length === 1 || level === 1 || losses.some(({ perYear }) => !Number.isFinite(perYear.high));
  const [least, most] = isSure ? [usual, usual] : extremes(losses, usual.mean);
  const figure = (of: (lost: Lost) => number): Interval => {
    const [mean, low, high] = [of(usual), of(least), of(most)];
    if (mean === Number.POSITIVE_INFINITY) return { mean: null, low: 0, high: mean, level: 1 };
    return isSure ? exactly(mean) : { mean, low: Math.min(low, mean), high: Math.max(mean, high), level };
  };
  const [p5, p50, p95, p99] = [0.05, 0.5, 0.95, 0.99].map((q) => figure(({ within }) => within(q)));
  return {
    mean: figure(({ mean }) => mean),
    p5: p5!,
    p50: p50!,
    p95: p95!,
    p99: p99!,
    max: ended(usual.longest),
    count: 0,
  };
}

/** The best and worst mixtures: small losses at their highest rates and large ones at their lowest, and vice versa. */
const extremes = (losses: readonly Loss[], mean: number): [Lost, Lost] => [
  mixed(losses, ({ age, perYear }) => (age.mean <= mean ? perYear.high : perYear.low)),
  mixed(losses, ({ age, perYear }) => (age.mean <= mean ? perYear.low : perYear.high)),
];

function mixed(losses: readonly Loss[], rate: (loss: Loss) => number): Lost {
  const often = losses.map(rate);
  const all = often.reduce((sum, one) => sum + one, 0);
  const shares = often.map((one) => (all > 0 ? one / all : 1 / losses.length));
  const over = (of: (age: Age) => number) =>
    losses.reduce((sum, { age }, i) => (shares[i]! > 0 ? sum + shares[i]! * of(age) : sum), 0);
  const finite = Math.max(0, ...losses.map(({ age }) => age.longest).filter(Number.isFinite));
  return {
    mean: over(({ mean }) => mean),
    longest: Math.max(...losses.map(({ age }) => age.longest)),
    within(q) {
      if (over((age) => age.beyond(finite)) > 1 - q) return Number.POSITIVE_INFINITY;
      const isTooShort = (seconds: number) => over((age) => age.beyond(seconds)) > 1 - q;
      return bisect([0, finite], (seconds) => !isTooShort(seconds), { maxSteps: HALVINGS }).high;
    },
  };
}

/** Enough bisection steps for full precision. */
const HALVINGS = 60;

/** Estimates the incidents per year, over all loss modes, that lose more than the RPO allows. */
export function violationsPerYear(losses: readonly Loss[], objective: number): Interval {
  const each = losses.map(({ perYear, age }) => scaled(perYear, age.beyond(objective)));
  const seen = each.filter(({ mean }) => mean !== null);
  return {
    mean: seen.length === 0 ? null : seen.reduce((sum, { mean }) => sum + mean!, 0),
    low: each.reduce((sum, { low }) => sum + low, 0),
    high: each.reduce((sum, { high }) => sum + high, 0),
    level: Math.min(...each.map(({ level }) => level)),
  };
}

const ended = (seconds: number): number | null => (seconds < Number.POSITIVE_INFINITY ? seconds : null);

/**
 * Summarizes the loss modes by cause. A manually promoted replica is staler than an automatically promoted one, so both
 * worst cases are reported.
 */
export function causesOf(losses: readonly Loss[]): RpoResult["causes"] {
  const causes: Partial<Record<LossCause, LossByCause>> = {};
  for (const { cause, from, perYear, age, byPerson } of losses) {
    const longest = ended(age.longest);
    const beside = causes[cause];
    causes[cause] = {
      from,
      perYear: beside ? together(beside.perYear, perYear) : perYear,
      longest,
      ...(byPerson && { longestByItself: beside?.longest ?? 0 }),
    };
  }
  return causes;
}
