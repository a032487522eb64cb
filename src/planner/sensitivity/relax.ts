import { roundedUp } from "../../input/units/rounded.js";
import { minBy } from "../../kernel/collections.js";
import { type AskedTime, askedOf, type OneTime, timesIn, withTime } from "../../objectives/byClass.js";
import type { Reach } from "../../objectives/objective.js";
import { type ObjectiveName, objectiveNamed } from "../../objectives/registry.js";
import { isAbsent } from "../../objectives/verdict.js";
import { absentText, timeText } from "../../objectives/words.js";
import type { Obstacle, Relaxation } from "../../results/plan.js";
import type { Candidate, Unfit } from "../candidates/candidates.js";
import { nameOf } from "../candidates/names.js";
import { byTotal, cheapest, LONGEST, type Market, shortest, withEveryVariant } from "../candidates/search.js";
import { findCluster } from "../environment/cluster.js";
import { explainEnvironmentLimit } from "../environment/limit.js";
import { choosePractices, listVariants, withPractices } from "../environment/variants.js";
import { asking, judge, only, stated, type Terms, without } from "../evaluation/judge.js";
import { type Effort, knownOf } from "../evaluation/known.js";
import { secondsDown } from "../evaluation/measure.js";
import { withAllSettings } from "../settings/bettered.js";

/** An objective that gives. */
interface Giving extends Relaxation {
  readonly objective: ObjectiveName;
  readonly after?: Giving;
}

/**
 * Why nothing is feasible: what each objective excludes by itself, and the least that has to give.
 * @param liftings constraints without which something is.
 * @param nearest of the designs that were not considered the one that would be next.
 */
export function obstacleOf(
  market: Market,
  terms: Terms,
  liftings: readonly Relaxation[],
  nearest: Unfit | undefined,
): Omit<Obstacle, "searchEnd"> {
  if (market.candidates.length === 0) {
    const [lifted] = liftings;
    const parts = [
      "no design fits",
      ...(nearest ? [`${nearest.architecture} comes nearest, but ${nearest.why}`] : []),
      ...(lifted ? [`the nearest way out: ${lifted.text}`] : []),
    ];
    return { excludes: [], relaxations: liftings, text: parts.join("; ") };
  }
  const [absent] = absences(market, terms);
  if (absent !== undefined) return { excludes: [], relaxations: [], text: absent };
  const alone = stated(terms).flatMap((objective) => relaxation(market, terms, objective) ?? []);
  const giving = alone.length + liftings.length > 0 ? alone : several(market, terms);
  giving.sort((a, b) => stretch(a, terms) - stretch(b, terms));
  const relaxations = [...giving, ...liftings];
  const excludes = stated(terms).map((objective) => excludedBy(market, terms, objective, relaxations));
  return { excludes, relaxations, text: textOf(market, terms, excludes, relaxations) };
}

/** What is asked of disruptions that happen to no candidate: then nothing can be advised, whatever else gives. */
const absences = ({ candidates }: Market, terms: Terms): string[] =>
  stated(terms).flatMap((objective) =>
    timesAsked(terms, objective)
      .filter((time) => candidates.every(({ design }) => isAbsent(design.model, time)))
      .map(({ of }) => `${label(objective)} of ${of} cannot be judged: ${absentText(of!)}`),
  );

/** Of an objective that asks times, these. */
const timesAsked = ({ objectives }: Terms, objective: ObjectiveName): OneTime[] =>
  objectiveNamed(objective).gives.to === "search" ? timesIn(objectives[objective] as AskedTime) : [];

function textOf(
  market: Market,
  terms: Terms,
  excludes: Obstacle["excludes"],
  relaxations: Obstacle["relaxations"],
): string {
  const all = market.candidates.length;
  const worst = [...excludes].sort((a, b) => b.candidates - a.candidates)[0];
  const floor =
    worst?.objective === "availability" && worst.candidates === all
      ? (explainEnvironmentLimit(market, terms) ?? floorText(withEveryVariant(market)))
      : "";
  const most = worst ? `${label(worst.objective)} alone ${excluding(worst, all)}${floor}` : "";
  const [nearest] = relaxations;
  return nearest ? `${most}; the nearest way out: ${nearest.text}` : `${most}; no way out was found`;
}

/** What most of the downtime begins with even where there is the least of it, if that is nothing that fails with a node. */
function floorText({ candidates, gauge }: Market): string {
  const down = (candidate: Candidate) => secondsDown(gauge.measure(candidate));
  const steadiest = minBy(candidates, down);
  const modes = steadiest.scenario.spec.classes.flatMap((kind) => kind.modes.map(({ name }) => name));
  const begun = Object.entries(gauge.measure(steadiest).origins);
  const origins = begun.map(([name, { mean }]) => ({ name, down: mean ?? 0 }));
  const most = origins.reduce((worst, one) => (one.down > worst.down ? one : worst), { name: "", down: 0 });
  const part = most.down / origins.reduce((sum, { down }) => sum + down, Number.MIN_VALUE);
  if (part < 0.5 || modes.includes(most.name)) return "";
  return `, as even of the least downtime ${Math.floor(100 * part)} % begins with ${most.name}, which more nodes do not help`;
}

/** "excludes 7 of 9 candidates". */
export function excluding({ candidates, unclear }: Obstacle["excludes"][number], all: number): string {
  const told = `excludes ${candidates === all ? "all" : candidates} of ${all} candidates`;
  return unclear > 0 ? `${told} (${unclear} more: too close to tell)` : told;
}

export const label = (objective: ObjectiveName): string => objectiveNamed(objective).label;

/** @param ways what these lead to has had a thorough look, and is counted by that. */
function excludedBy(
  { candidates, gauge }: Market,
  terms: Terms,
  objective: ObjectiveName,
  ways: readonly Relaxation[],
): Obstacle["excludes"][number] {
  const alone = only(terms, objective);
  const isWayOut = (candidate: Candidate) =>
    ways.some(({ to }) => listVariants(findCluster(candidate)).some(({ id }) => id === to));
  const out = candidates
    .map((candidate) => choosePractices(gauge, candidate, alone))
    .map((candidate) => judge(gauge, candidate, alone, isWayOut(candidate) ? "thorough" : "short"))
    .filter(({ feasible }) => !feasible);
  const unclear = out.filter((judgement) => judgement.unclear).length;
  return { objective, candidates: out.length - unclear, unclear };
}

/** The least that an objective has to give, the others held; null: nothing that it gives is enough. */
function relaxation(
  market: Market,
  terms: Terms,
  objective: ObjectiveName,
  times = timesAsked(terms, objective),
): Giving | null {
  const { gives } = objectiveNamed(objective);
  switch (gives.to) {
    case "reach":
      return reached(market, terms, objective, gives);
    case "search": {
      const ways = times.flatMap((time) => longerTime(market, terms, objective, gives.text, time) ?? []);
      return ways.sort((a, b) => factor(a, terms) - factor(b, terms))[0] ?? null;
    }
    case "drop": {
      const found = cheapest(market, without(terms, objective), "thorough")?.candidate;
      return found ? { objective, value: 1, to: found.id, text: `${gives.text}, with ${nameOf(found)}` } : null;
    }
  }
}

/** Nobody buys more to reach less than a hundredth further. */
const SAME = 1.01;

/** What the best of all that do everything else surely keeps; of equals the cheapest. */
function reached(market: Market, terms: Terms, objective: ObjectiveName, gives: Reach<unknown>): Giving | null {
  const free = without(terms, objective);
  const asked = terms.objectives[objective];
  const ways = withEveryVariant(market).candidates.map((candidate) => {
    const known = knownOf(market.gauge, candidate, "short");
    return { candidate, known, reach: gives.reach(known) };
  });
  ways.sort((a, b) => a.reach - b.reach || a.candidate.infrastructure - b.candidate.infrastructure);
  const does = ({ candidate, reach }: (typeof ways)[number]) =>
    reach < Number.POSITIVE_INFINITY && judge(market.gauge, candidate, free, "thorough").feasible;
  const best = ways.find(does);
  if (!best) return null;
  const alike = ways.filter(({ reach }) => reach <= SAME * best.reach);
  alike.sort((a, b) => a.candidate.infrastructure - b.candidate.infrastructure);
  const { candidate, known, reach } = alike.find(does) ?? best;
  const value = turned(gives, reach);
  const text = `${gives.text(value, known, asked)}, with ${nameOf(candidate)}`;
  return { objective, value, ...gives.more?.(asked), to: candidate.id, text };
}

const turned = (gives: Reach<unknown>, value: number): number => gives.turned?.(value) ?? value;

/**
 * The shortest time with which something is feasible: short looks find the candidate, of those within 3 % the cheapest,
 * and a thorough one says from which time on it surely is.
 */
function longerTime(
  market: Market,
  terms: Terms,
  objective: ObjectiveName,
  words: string,
  { of, seconds }: OneTime,
): Giving | null {
  const asked = Math.max(1, seconds);
  const one = of && { of };
  const at = (terms: Terms, seconds: number) => given(terms, { objective, value: seconds, ...one });
  const from = (candidate: Candidate, effort: Effort, most: number) =>
    shortest((seconds) => judge(market.gauge, candidate, at(terms, seconds), effort).feasible, asked, most);
  let best: { value: number; candidate: Candidate } | null = null;
  for (const candidate of byTotal(market, terms)) {
    const most: number = best ? best.value / CLEARLY : LONGEST;
    const found: ReturnType<typeof from> = most >= asked ? from(candidate, "short", most) : null;
    if (found) best = { value: found.at, candidate };
  }
  const found = best && from(best.candidate, "thorough", best.value);
  if (!best || !found) return null;
  // Other settings may keep a shorter one. Where years have to be simulated for that, they are tried on this candidate alone.
  const isKept = (seconds: number) => cheapest(market, at(terms, seconds), "short") !== null;
  const cluster = market.asked && withAllSettings(market.asked, findCluster(best.candidate), at(terms, found.at));
  const set = cluster && withPractices(cluster, best.candidate.practices);
  const shorter =
    objectiveNamed(objective).by === "figures"
      ? shortest(isKept, asked, found.at)
      : set && from(set, "short", Math.max(asked, found.at / CLEARLY));
  const value = roundedUp(shorter && isKept(roundedUp(shorter.at)) ? shorter.at : found.at);
  const to = cheapest(market, at(terms, value), "thorough")?.candidate ?? best.candidate;
  const text = `${words} of ${timeText({ ...one, seconds: value })}, with ${nameOf(to)}`;
  return { objective, ...one, value, to: to.id, text };
}

/** By what factor a dearer candidate must be quicker to count as the nearer way out. */
const CLEARLY = 1.03;

/** Where no single objective is enough: two, else as many as it takes. */
function several(market: Market, terms: Terms): Giving[] {
  const pairs = inPairs(market, terms);
  return pairs.length > 0 ? pairs : inTurn(market, terms);
}

/** Objectives are asked one after another, times class by class; each that cannot be kept beside those before gives as far as it must. */
function inTurn(market: Market, terms: Terms): Giving[] {
  const parts = stated(terms).flatMap((objective) => {
    const times = timesAsked(terms, objective).filter(({ of }) => of !== undefined);
    return (times.length > 0 ? times : [undefined]).map((time) => ({ objective, time }));
  });
  let held = stated(terms).reduce(without, terms);
  let last: Giving | undefined;
  for (const { objective, time } of parts) {
    const before = (held.objectives[objective] ?? {}) as AskedTime;
    held = asking(held, objective, time ? withTime(before, time) : terms.objectives[objective]);
    if (cheapest(market, held, "thorough")) continue;
    const found = relaxation(market, held, objective, time && [time]);
    if (!found) return [];
    held = given(held, found);
    last = last ? following(last, found) : found;
  }
  return last ? [last] : [];
}

/** One that gives once another has. */
const following = (after: Giving, found: Giving): Giving => ({
  ...found,
  after,
  text: `${after.text.replace(/, with .*/, "")} and ${found.text}`,
});

/** One objective gives as far as it must without a second, and then that one. */
function inPairs(market: Market, terms: Terms): Giving[] {
  return stated(terms).flatMap((first) =>
    stated(terms).flatMap((second): Giving[] => {
      const after = first === second ? null : relaxation(market, without(terms, second), first);
      const found = after && relaxation(market, given(terms, after), second);
      return after && found ? [following(after, found)] : [];
    }),
  );
}

/** The terms with one of them relaxed. */
function given(terms: Terms, { objective, of, value }: Pick<Giving, "objective" | "of" | "value">): Terms {
  switch (objectiveNamed(objective).gives.to) {
    case "reach":
      return asking(terms, objective, value);
    case "search": {
      const asked = terms.objectives[objective] as AskedTime;
      return asking(terms, objective, withTime(asked, { ...(of && { of }), seconds: value }));
    }
    case "drop":
      return without(terms, objective);
  }
}

/** By what factor the objectives have to give. */
function stretch(change: Giving, terms: Terms): number {
  return factor(change, terms) * (change.after ? stretch(change.after, terms) : 1);
}

function factor({ objective, of, value }: Giving, { objectives }: Terms): number {
  const asked = objectives[objective];
  const { gives } = objectiveNamed(objective);
  switch (gives.to) {
    case "reach":
      return turned(gives, value) / Math.max(turned(gives, asked as number), Number.MIN_VALUE);
    case "search":
      return value / Math.max((of ? askedOf(asked as AskedTime, of) : (asked as number)) ?? 0, 1e-9);
    case "drop":
      // Nobody knows how much later; so it comes last.
      return Number.MAX_VALUE;
  }
}
