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

/** A relaxation of an objective, as opposed to a constraint. */
interface Giving extends Relaxation {
  readonly objective: ObjectiveName;
  readonly after?: Giving;
}

/**
 * Explains why nothing is feasible: how many candidates each objective excludes alone, and the smallest relaxations
 * that help.
 * @param constraintRelaxations constraints whose removal makes a candidate feasible.
 * @param nearest the rejected design that came closest.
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

/** Lists the targets for disruption classes that no candidate models. With one of these, no relaxation can help. */
const absences = ({ candidates }: Market, terms: Terms): string[] =>
  stated(terms).flatMap((objective) =>
    timesAsked(terms, objective)
      .filter((time) => candidates.every(({ design }) => isAbsent(design.model, time)))
      .map(({ of }) => `${label(objective)} of ${of} cannot be judged: ${absentText(of!)}`),
  );

/** Lists the time targets of an objective; none if it is not a time. */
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

/** Names the cause of most of the downtime of the most available candidate, unless that is a node failure mode. */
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

/** Formats an exclusion count, as in "excludes 7 of 9 candidates". */
export function excluding({ candidates, unclear }: Obstacle["excludes"][number], all: number): string {
  const told = `excludes ${candidates === all ? "all" : candidates} of ${all} candidates`;
  return unclear > 0 ? `${told} (${unclear} more: too close to tell)` : told;
}

/** Returns the name of an objective for use in a sentence, such as "the RTO". */
export const label = (objective: ObjectiveName): string => objectiveNamed(objective).label;

/**
 * Counts the candidates that one objective excludes alone.
 * @param relaxations the candidates that these lead to were assessed thoroughly, and are counted by that assessment.
 */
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

/** Finds the smallest relaxation of one objective that makes a candidate feasible; null if none does. */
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

/** A gain of less than 1% does not justify a more expensive candidate. */
const SAME = 1.01;

/**
 * Relaxes an objective to the best value that a candidate meeting all others is known to attain. Ties go to the
 * cheapest.
 */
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
 * Finds the shortest time at which a candidate is feasible. Quick assessments find the candidate (the cheapest within
 * 3%), and a thorough one finds the time that it is known to meet.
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
  // Tuning may achieve a shorter time. If that requires simulated years, it is tried on this candidate only.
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

/** The factor by which a more expensive candidate must be faster to be the better relaxation. */
const CLEARLY = 1.03;

/** If relaxing one objective is not enough, relaxes two, or else as many as needed. */
function several(market: Market, terms: Terms): Giving[] {
  const pairs = inPairs(market, terms);
  return pairs.length > 0 ? pairs : inTurn(market, terms);
}

/**
 * Adds the objectives one by one, and time targets class by class. Each that cannot be met along with the earlier ones
 * is relaxed as far as needed.
 */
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

/** Combines two relaxations that are applied one after the other. */
const following = (after: Giving, found: Giving): Giving => ({
  ...found,
  after,
  text: `${after.text.replace(/, with .*/, "")} and ${found.text}`,
});

/** For each pair of objectives, relaxes the first as far as needed while ignoring the second, and then the second. */
function inPairs(market: Market, terms: Terms): Giving[] {
  return stated(terms).flatMap((first) =>
    stated(terms).flatMap((second): Giving[] => {
      const after = first === second ? null : relaxation(market, without(terms, second), first);
      const found = after && relaxation(market, given(terms, after), second);
      return after && found ? [following(after, found)] : [];
    }),
  );
}

/** Returns the requirements with a relaxation applied. */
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

/** Returns the combined factor by which a chain of relaxations loosens the objectives. */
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
      // The size of this relaxation is unknown, so it sorts last.
      return Number.MAX_VALUE;
  }
}
