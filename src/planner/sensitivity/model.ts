import { designNamed } from "../../architectures/registry.js";
import type { ClusterSpec } from "../../cluster/spec.js";
import { formatDuration } from "../../input/units/duration.js";
import { formatShare } from "../../input/units/share.js";
import { stretched } from "../../kernel/distributions/composite/stretched.js";
import { bisect, geometricMean } from "../../kernel/math/bisection.js";
import { resultsOf, task } from "../../kernel/tasks/task.js";
import type { Flip } from "../../results/plan.js";
import type { Candidate } from "../candidates/candidates.js";
import { cheapest, insteadText, inTheWayOf, type Market, priced } from "../candidates/search.js";
import { quickerInPlace } from "../candidates/variants/restarts.js";
import { findCluster } from "../environment/cluster.js";
import { boundTotalCost } from "../environment/variants.js";
import type { Judgement, Terms } from "../evaluation/judge.js";
import { newGauge } from "../evaluation/measure.js";

/** A model parameter that is varied to find break-even points. */
interface Lever {
  readonly input: Flip["input"];
  /**
   * Returns its current value; undefined if it does not apply to the design. It must be positive, because the search
   * multiplies it.
   */
  now(spec: ClusterSpec): number | undefined;
  /** Returns the specification with the parameter multiplied by `factor`. */
  times(spec: ClusterSpec, factor: number): ClusterSpec;
  /** Describes the break-even condition. */
  says(value: number, direction: Flip["direction"]): string;
}

/** Parameters are assumed to be wrong by no more than this factor. */
const FURTHEST = 10;
/** A break-even point is located to 0.5%, and the new recommendation is confirmed 1% beyond it. */
const NARROW = 1.005;
const BEYOND = 1.01;

const failing: Lever = {
  input: "takeoversThatFail",
  now: ({ takeover: { coverage } }) => Math.max(1 - coverage, 1e-4),
  times: (spec, factor) => {
    const failing = Math.min(1, Math.max(1 - spec.takeover.coverage, 1e-4) * factor);
    return { ...spec, takeover: { ...spec.takeover, coverage: 1 - failing } };
  },
  says: (value, direction) =>
    `${direction === "above" ? "more" : "fewer"} than ${formatShare(value)} of takeovers need a person`,
};

const repairs: Lever = {
  input: "repairTime",
  now: ({ classes }) => classes.flatMap(({ modes }) => modes).find(({ needsCrew }) => needsCrew)?.repair.mean,
  times: (spec, factor) =>
    withModes(spec, (mode) => (mode.needsCrew ? { ...mode, repair: stretched(mode.repair, factor) } : mode)),
  says: (value, direction) =>
    `a repair takes ${direction === "above" ? "longer" : "less"} than ${formatDuration(value)} on average`,
};

const failures: Lever = {
  input: "nodeLife",
  now: ({ classes }) => {
    const rate = (classes[0]?.modes ?? []).reduce((sum, { life }) => sum + 1 / life.mean, 0);
    return rate > 0 ? 1 / rate : undefined;
  },
  times: (spec, factor) => withModes(spec, (mode) => ({ ...mode, life: stretched(mode.life, factor) })),
  says: (value, direction) =>
    `a node fails ${direction === "above" ? "less" : "more"} often than every ${formatDuration(value)}`,
};

const places: Lever = {
  input: "placeLife",
  now: ({ sites = [] }) => sites.find(({ fails }) => fails)?.fails?.life.mean,
  times: (spec, factor) => ({
    ...spec,
    sites: spec.sites?.map((site) =>
      site.fails ? { ...site, fails: { ...site.fails, life: stretched(site.fails.life, factor) } } : site,
    ),
  }),
  says: (value, direction) =>
    `a place fails ${direction === "above" ? "less" : "more"} often than every ${formatDuration(value)}`,
};

const LEVERS = [failing, repairs, failures, places];

type Mode = ClusterSpec["classes"][number]["modes"][number];

const withModes = (spec: ClusterSpec, change: (mode: Mode) => Mode): ClusterSpec => ({
  ...spec,
  classes: spec.classes.map((kind) => ({ ...kind, modes: kind.modes.map(change) })),
});

/**
 * Finds the model parameter values at which the recommendation changes, varying one parameter at a time. It covers only
 * solved candidates, and only plans that need no simulated years (for an RTO, a deadline or duration-dependent outage
 * costs). Otherwise each step would take as long as the plan.
 */
export function modelFlips(market: Market, judgements: readonly Judgement[], terms: Terms): (Flip | null)[] {
  const [chosen] = judgements;
  const isSeen = ({ found }: Judgement) => Object.values(found).some(({ isSimulated }) => isSimulated);
  const isTimed = terms.slaCredit || chosen!.candidate.scenario.downtimeCost?.later !== undefined;
  if (chosen!.measured.method !== "exact" || isTimed || judgements.some(isSeen)) return [];
  const isSolved = (one: Candidate) => market.gauge.measure(one).method === "exact";
  const solved = { candidates: market.candidates.filter(isSolved), isShortlist: market.isShortlist === true };
  const unsolved = market.candidates.filter((one) => !isSolved(one)).map((one) => boundTotalCost(one, terms));
  const search = { market: solved, chosen: chosen!.candidate, terms, rivals: Math.min(...unsolved) };
  // With an environment, the zone of an unspread cluster fails outside the model, where no parameter affects it.
  const isMovable = (lever: Lever): boolean => lever !== places || !chosen!.candidate.exposure;
  const searches = LEVERS.flatMap((lever, i) =>
    isMovable(lever) ? [flipBy(search, i, FURTHEST), flipBy(search, i, 1 / FURTHEST)] : [],
  );
  return [...resultsOf(searches)];
}

interface Search {
  readonly market: Pick<Market, "candidates" | "isShortlist">;
  readonly chosen: Candidate;
  readonly terms: Terms;
  /** The lowest cost bound of the unsolved candidates. Above it, one of them might be the recommendation. */
  readonly rivals: number;
}

const flipBy = task("flip", (search: Search, lever: number, end: number) => flipOf(LEVERS[lever]!, search, end));

function flipOf(lever: Lever, search: Search, end: number): Flip | null {
  const { market, chosen, terms, rivals } = search;
  const now = lever.now(chosen.scenario.spec);
  if (now === undefined) return null;
  const found = bracketOf(lever, search, end);
  if (!found) return null;
  const { near, far } = found;
  const beyond = end > 1 ? far * BEYOND : far / BEYOND;
  const { spec } = chosen.scenario;
  // If restarting in place beats failover at that value, the right candidate is not in this set.
  if (quickerInPlace(lever.times(spec, beyond)).length > quickerInPlace(spec).length) return null;
  // A candidate that a quick assessment leaves inconclusive may still be the recommendation.
  const then = moved(lever, market.candidates, chosen, beyond);
  const next = cheapest(then, terms, "thorough")?.candidate;
  if (next?.id === chosen.id) return null;
  if ((next ? priced(then, next, terms).total.high : Number.POSITIVE_INFINITY) > rivals) return null;
  const direction = end > 1 ? "above" : "below";
  const value = now * Math.sqrt(near * far);
  const text = `${lever.says(value, direction)}: then ${insteadText(market, next, chosen)}`;
  return { input: lever.input, direction, value, surelyAt: now * beyond, to: next?.id ?? null, text };
}

/**
 * Finds two nearby factors between which the recommendation changes; null if it still holds at `end`. It bisects among
 * the few candidates seen to displace the chosen one, then checks the nearer factor against all.
 */
function bracketOf(lever: Lever, { market: { candidates }, chosen, terms }: Search, end: number) {
  const inTheWay = (among: readonly Candidate[], factor: number) =>
    inTheWayOf(moved(lever, among, chosen, factor), chosen, terms);
  const seen = [findCluster(chosen).id];
  let near = end;
  let far = end;
  while (near !== 1) {
    const other = inTheWay(candidates, near);
    if (other === undefined) break;
    seen.push(other);
    const few = candidates.filter(({ id }) => seen.includes(id));
    const isBlocked = (factor: number) => inTheWay(few, factor) !== undefined;
    const isNarrow = (a: number, b: number) => Math.max(b / a, a / b) <= NARROW;
    ({ low: near, high: far } = bisect([1, near], isBlocked, { midpoint: geometricMean, isNarrow }));
  }
  return near === end ? null : { near, far };
}

/** Returns the candidate set with a parameter scaled. Repair time is scaled only under the chosen repair contract. */
function moved(lever: Lever, candidates: readonly Candidate[], chosen: Candidate, factor: number): Market {
  const applies = (one: Candidate) => lever !== repairs || one.repairContract === chosen.repairContract;
  const changed = candidates.map((one): Candidate => {
    if (!applies(one)) return one;
    const spec = lever.times(one.scenario.spec, factor);
    return { ...one, scenario: { ...one.scenario, spec }, design: designNamed(one.architecture, spec) };
  });
  return { candidates: changed, gauge: newGauge() };
}
