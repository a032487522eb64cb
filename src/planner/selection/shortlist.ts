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

/** So many candidates are all looked at closely; of more a race finds those that are worth it. */
const FEW = 40;
/** Of those that a race has shown to be no better than its best by more than `COST`, so many, unless the plan is to be thorough. */
const TIED = 10;
/** Probability that the advice is wrong: half of it that the races exclude the best, half that a verdict on those left is wrong. */
const ALPHA = 0.01;
/** A difference that nobody asks about: a fiftieth of the cost. */
const COST = 0.02;
/** Replications for each candidate, on average, after which those that are left are taken as they stand. */
const MOST = 40;

/** Of those nearest to what there is so many are looked at closely in any case. */
const NEAREST = 10;

/** Where there is a budget, so many that seem least down, after so many replications for each. */
const STEADIEST = 10;
const STEADY = 20;

/** What is left of many candidates. */
export interface Shortlist {
  readonly candidates: readonly Candidate[];
  /** Null where all were few enough. */
  readonly search: Search | null;
  /** Confidence of an interval with which all verdicts on those left hold at once; undefined where nothing is said of all at once. */
  readonly level?: number;
}

/**
 * Of many candidates all that may be the advice, and of each architecture the cheapest, to say why it is not. What the budget, the
 * distance or the lack of a copy excludes does not start; what loses data in different ways runs apart, as only a close look judges that.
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
  // Where the environment leaves nothing that meets the target, the result says what can be reached.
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
  // How long one is down is told in any case.
  const verdicts = kept.size * (1 + limitsOf(without(terms, "availability")).length);
  const level = levelOfEach(verdicts, ALPHA / 2);
  return { candidates: candidates.filter((one) => kept.has(one)), search, level };
}

/** The variants of a cluster that race: the cheapest in total and, in case it misses an availability target, those with less downtime. */
function listContendingVariants(candidate: Candidate, terms: Terms): Candidate[] {
  const variants = listPlausibleVariants(candidate, terms);
  const totals = variants.map((one) => priceWithoutFailures(one, terms));
  const first = totals.indexOf(Math.min(...totals));
  if (terms.slaCredit) return variants;
  return variants.slice(first, terms.objectives.availability === undefined ? first + 1 : undefined);
}

/** Does a race tell of every objective whether it is kept, or keep apart what differs in it? */
const isTold = (terms: Terms): boolean =>
  stated(terms)
    .map(objectiveNamed)
    .every(({ by, limits, apart }) => by === "purchase" || limits || apart);

/** Of what the budget buys those that are least down: the cheapest in total says nothing of them. */
function steadiestOf(fit: readonly Candidate[], terms: Terms) {
  const held = fit.some(({ exposure }) => exposure) ? without(terms, "availability") : terms;
  const contenders = fit.map((one) => contenderOf(findStrongestVariant(one, terms), held, "uptime"));
  const { left, draws } = race(contenders, { ...raceOf(fit, held), most: STEADY * fit.length });
  return { left: left.slice(0, STEADIEST).map((i) => fit[i]!), draws };
}

/** What is asked of a race of these, of which the best is excluded with a probability of at most `alpha`. */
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
