import { groupBy, minBy } from "../../kernel/collections.js";
import { objectiveNamed } from "../../objectives/registry.js";
import type { Search } from "../../results/plan.js";
import type { Progress } from "../../study/method/ask.js";
import type { Candidate } from "../candidates/candidates.js";
import { bestSoFar } from "../candidates/names.js";
import { findCluster } from "../environment/cluster.js";
import { findStrongestVariant, listPlausibleVariants, priceWithoutFailures } from "../environment/variants.js";
import { misfits, stated, type Terms, without } from "../evaluation/judge.js";
import { levelOfEach } from "../evaluation/measure.js";
import { contenderOf, limitsOf, YEARS } from "./contender.js";
import type { Race } from "./field.js";
import { race } from "./race.js";

/** Up to this many candidates are all evaluated in full. Above that, a race selects the ones worth it. */
const FEW = 40;
/**
 * How many candidates are kept of those that beat the race's best by no more than `COST_INDIFFERENCE`, unless the plan
 * is thorough.
 */
const TIED = 10;
/**
 * The probability that the recommendation is wrong: half for the races eliminating the best, half for a wrong verdict
 * on a survivor.
 */
const ALPHA = 0.01;
/** Cost differences below 2% do not matter. */
const COST = 0.02;
/** Mean replications per candidate after which a race stops with the candidates that remain. */
const MOST = 40;

/** This many candidates closest to the current setup are always evaluated in full. */
const NEAREST = 10;

/**
 * With a budget, this many of the most available candidates are kept, after `UPTIME_RACE_BUDGET` replications per
 * candidate.
 */
const STEADIEST = 10;
const STEADY = 20;

/** The candidates selected for full evaluation. */
export interface Shortlist {
  readonly candidates: readonly Candidate[];
  /** Null if there was no race. */
  readonly search: Search | null;
  /**
   * The confidence level per interval at which all verdicts on the shortlist hold together; undefined if no joint
   * confidence is claimed.
   */
  readonly level?: number;
}

/**
 * Reduces many candidates to those that may be recommended, plus the cheapest of each architecture, to explain why it
 * is not. Candidates excluded by budget, distance or the lack of a data copy do not enter. Those that lose data in
 * different ways race separately, because only a full evaluation checks the RPO.
 */
export function shortlist(
  candidates: readonly Candidate[],
  terms: Terms,
  progress: Progress,
  nearest: readonly Candidate[] = [],
): Shortlist {
  if (candidates.length <= FEW || !isTold(terms)) return { candidates, search: null };
  const hasEnvironment = candidates.some(({ exposure }) => exposure);
  // A race sees the cluster alone, and cannot tell how the environment's outages delay work.
  if (hasEnvironment && terms.objectives.deadline) return { candidates, search: null };
  const fit = candidates.filter((candidate) => misfits(candidate, terms).length === 0);
  const contending = fit.flatMap((one) => listContendingVariants(one, terms));
  const groups = groupsOf(contending, terms);
  const kept = new Set([...cheapestOfEach(candidates), ...nearest.slice(0, NEAREST)]);
  const open: Candidate[] = [];
  let draws = 0;
  for (const group of groups) {
    const contenders = group.map((one) => contenderOf(one, terms));
    const raced = race(contenders, raceOf(group, terms, ALPHA / 2 / groups.length), undefined, (out, best) =>
      progress(out, group.length, () => (best === null ? null : bestSoFar(group[best]!)), "candidates excluded"),
    );
    const left = [...new Set(raced.left.map((i) => findCluster(group[i]!)))];
    const isTie = raced.best !== null && raced.ending === "tie" && !group[0]!.scenario.needs?.thorough;
    const most = Math.min(isTie ? TIED : FEW, Math.ceil(FEW / groups.length));
    for (const one of left.slice(0, most)) kept.add(one);
    open.push(...left);
    draws += raced.draws;
  }
  // If the environment makes the target unreachable, the result says what can be reached.
  const needsSteadiest = terms.objectives.budget !== undefined || (hasEnvironment && open.length === 0);
  const steadiest = needsSteadiest ? steadiestOf(fit, terms) : { left: [], draws: 0 };
  for (const one of steadiest.left) kept.add(one);
  draws += steadiest.draws;
  const untold = open.filter((one) => !kept.has(one)).length;
  const search = {
    candidates: candidates.length,
    excluded: candidates.length - kept.size - untold,
    untold,
    confidence: 1 - ALPHA,
    replications: draws,
    years: draws * YEARS,
  };
  // Downtime is always reported, so it counts as one verdict.
  const verdicts = kept.size * (1 + limitsOf(without(terms, "availability")).length);
  const level = levelOfEach(verdicts, ALPHA / 2);
  return { candidates: candidates.filter((one) => kept.has(one)), search, level };
}

/**
 * Lists the variants of a cluster that enter the race: the cheapest in total and, in case it misses an availability
 * target, those with less downtime.
 */
function listContendingVariants(candidate: Candidate, terms: Terms): Candidate[] {
  const variants = listPlausibleVariants(candidate, terms);
  const totals = variants.map((one) => priceWithoutFailures(one, terms));
  const first = totals.indexOf(Math.min(...totals));
  if (terms.slaCredit) return variants;
  return variants.slice(first, terms.objectives.availability === undefined ? first + 1 : undefined);
}

/** Whether a race can handle every objective, by checking it or by separating the candidates that differ in it. */
const isTold = (terms: Terms): boolean =>
  stated(terms)
    .map(objectiveNamed)
    .every(({ by, limits, apart }) => by === "purchase" || limits || apart);

/** Races the affordable candidates for the least downtime, which the race for cost says nothing about. */
function steadiestOf(fit: readonly Candidate[], terms: Terms) {
  const held = fit.some(({ exposure }) => exposure) ? without(terms, "availability") : terms;
  const contenders = fit.map((one) => contenderOf(findStrongestVariant(one, terms), held, "uptime"));
  const { left, draws } = race(contenders, { ...raceOf(fit, held), most: STEADY * fit.length });
  return { left: left.slice(0, STEADIEST).map((i) => fit[i]!), draws };
}

/** Returns the options for a race of these candidates that eliminates the best with probability at most `alpha`. */
export const raceOf = (group: readonly Candidate[], terms: Terms, alpha = ALPHA / 2): Race => ({
  alpha,
  zones: [COST, ...limitsOf(terms).map(({ zone }) => zone)],
  most: MOST * group.length,
});

function groupsOf(candidates: readonly Candidate[], terms: Terms): Candidate[][] {
  const getKey = (candidate: Candidate) =>
    stated(terms)
      .flatMap((name) => objectiveNamed(name).apart?.(candidate) ?? [])
      .join();
  return [...groupBy(candidates, getKey).values()];
}

function cheapestOfEach(candidates: readonly Candidate[]): Candidate[] {
  const groups = groupBy(candidates, ({ architecture }) => architecture);
  return [...groups.values()].map((group) => minBy(group, ({ infrastructure }) => infrastructure));
}
