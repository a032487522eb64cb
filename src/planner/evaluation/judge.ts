import { leftOf } from "../../cluster/repair/backupSection.js";
import { YEAR } from "../../input/units/time.js";
import { exactly, inAll, plus, times } from "../../kernel/statistics/estimates.js";
import type { Interval } from "../../kernel/statistics/interval.js";
import type { Objectives } from "../../objectives/asked.js";
import { ageWhenAlone, promoted, withoutCopy } from "../../objectives/loss/losses.js";
import { lossPerIncident } from "../../objectives/loss/lossFigures.js";
import type { Judged, Miss } from "../../objectives/objective.js";
import { type AskedElsewhere, OBJECTIVE_NAMES, type ObjectiveName, objectiveNamed } from "../../objectives/registry.js";
import type { Candidate } from "../candidates/candidates.js";
import { type Effort, knownOf } from "./known.js";
import { cautious, type Gauge, type Measured } from "./measure.js";

/** What a candidate is held to, and what its outages cost. */
export interface Terms {
  readonly objectives: Objectives & AskedElsewhere;
  /** Money for the first second that costs anything, with all services down; 0 when nobody says. */
  readonly downtimeCost: number;
  /** Whether customers are paid back what the scenarios of the candidates promise. */
  readonly slaCredit: boolean;
  /** Money a second of lost data. */
  readonly dataLossCost?: number | undefined;
}

/** The objectives that are asked. */
export const stated = ({ objectives }: Terms): ObjectiveName[] =>
  OBJECTIVE_NAMES.filter((name) => objectives[name] !== undefined);

/** The terms with another value of one of the objectives; undefined: without it. */
export const asking = (terms: Terms, name: ObjectiveName, value: unknown): Terms => ({
  ...terms,
  objectives: { ...terms.objectives, [name]: value },
});

export const without = (terms: Terms, name: ObjectiveName): Terms => asking(terms, name, undefined);

/** The terms with one of the objectives alone. */
export const only = (terms: Terms, name: ObjectiveName): Terms =>
  stated(terms)
    .filter((other) => other !== name)
    .reduce(without, terms);

/** What a candidate misses of one objective. */
export interface Missed extends Miss {
  readonly objective: ObjectiveName;
}

/** A candidate held to terms. */
export interface Judgement {
  readonly candidate: Candidate;
  readonly measured: Measured;
  readonly feasible: boolean;
  /** True when it is not feasible only because something is too close to tell. */
  readonly unclear: boolean;
  readonly misses: readonly Missed[];
  /** What was found of each objective; of those that take simulated years only where nothing else is missed. */
  readonly found: Readonly<Partial<Record<ObjectiveName, Judged>>>;
}

/** Money a year. */
export interface Price {
  readonly infrastructure: number;
  readonly outage: Interval;
  /** What customers are paid back; null where nothing is promised. */
  readonly credits: Interval | null;
  /** Null when losing data has no price. */
  readonly dataLoss: number | null;
  readonly total: Interval;
}

/** Holds a candidate to the terms: the cheap tests first, and a simulation only if those are passed. */
export function judge(gauge: Gauge, candidate: Candidate, terms: Terms, effort: Effort): Judgement {
  const known = knownOf(gauge, candidate, effort);
  const misses = misfits(candidate, terms);
  const found: Partial<Record<ObjectiveName, Judged>> = {};
  for (const by of ["figures", "years"] as const) {
    if (by === "years" && misses.length > 0) break;
    for (const name of stated(terms)) {
      const objective = objectiveNamed(name);
      if (objective.by !== by) continue;
      const judged = objective.judge(terms.objectives[name], known, terms.objectives);
      found[name] = judged;
      misses.push(...judged.misses.map((miss) => ({ ...miss, objective: name })));
    }
  }
  return {
    candidate,
    measured: gauge.measure(candidate),
    feasible: misses.length === 0,
    unclear: misses.length > 0 && misses.every(({ unclear }) => unclear),
    misses,
    found,
  };
}

/** Each objective that is asked by itself, looked at closely. */
export function heldTo(gauge: Gauge, candidate: Candidate, terms: Terms): Judged[] {
  const known = knownOf(gauge, candidate, "thorough");
  return stated(terms).map((name) => objectiveNamed(name).judge(terms.objectives[name], known, terms.objectives));
}

/** What a candidate misses whatever happens to it, the money first. */
export function misfits(candidate: Candidate, terms: Terms): Missed[] {
  const { objectives, dataLossCost } = terms;
  const found = stated(terms)
    .toReversed()
    .flatMap((name): Missed[] => {
      const objective = objectiveNamed(name);
      const asked = objectives[name];
      if (objective.by === "purchase")
        return objective.judge(asked, candidate, objectives).misses.map((miss) => ({ ...miss, objective: name }));
      const text = objective.unfit?.(asked, candidate, objectives);
      return text === undefined ? [] : [{ objective: name, text }];
    });
  // What lost data costs cannot be said where nothing tells how much is lost.
  const lost = dataLossCost === undefined ? undefined : withoutCopy(candidate);
  return !lost || found.some(({ text }) => text === lost.text)
    ? found
    : [...found, { objective: "rpo", text: lost.text }];
}

/** What a candidate costs under the terms. One service of N down costs an Nth of all being down. */
export function priceOf(candidate: Candidate, measured: Measured, terms: Terms): Price {
  const { downtimeCost, dataLossCost } = terms;
  const dataLoss =
    dataLossCost === undefined ? null : cautious(measured.dataLosses()) * meanLoss(candidate, measured) * dataLossCost;
  const outage = downtimeCost === 0 ? exactly(0) : times(measured.paid, YEAR * downtimeCost);
  const credits = terms.slaCredit ? measured.credits : null;
  const total = plus(credits ? inAll([outage, credits]) : outage, candidate.infrastructure + (dataLoss ?? 0));
  return { infrastructure: candidate.infrastructure, outage, credits, dataLoss, total };
}

/** Seconds of writes that an incident loses on average. */
function meanLoss({ scenario: { spec }, design }: Candidate, { dataLosses }: Measured): number {
  // What a job loses is time, and counted as such.
  if (design.recoveryPoint === "checkpoint") return 0;
  if (design.recoveryPoint === "copy" && spec.replication?.lag)
    return lossPerIncident(promoted(spec, dataLosses)).mean.mean!;
  if (spec.replication?.stale === "promoted") return ageWhenAlone(spec).mean;
  const { every, takes } = leftOf(spec.backup);
  return takes + every / 2;
}
