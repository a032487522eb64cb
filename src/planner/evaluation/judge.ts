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

/** The objectives that a candidate must meet, and the prices of its outages. */
export interface Terms {
  readonly objectives: Objectives & AskedElsewhere;
  /** Cost per second with all services down, at the first nonzero rate; 0 if unspecified. */
  readonly downtimeCost: number;
  /** Whether the SLA credits in the candidates' scenarios count toward the cost. */
  readonly slaCredit: boolean;
  /** Cost per second of lost data. */
  readonly dataLossCost?: number | undefined;
}

/** Lists the objectives that the requirements state. */
export const stated = ({ objectives }: Terms): ObjectiveName[] =>
  OBJECTIVE_NAMES.filter((name) => objectives[name] !== undefined);

/** Returns the requirements with a new value for one objective; undefined removes it. */
export const asking = (terms: Terms, name: ObjectiveName, value: unknown): Terms => ({
  ...terms,
  objectives: { ...terms.objectives, [name]: value },
});

/** Returns the requirements without one objective. */
export const without = (terms: Terms, name: ObjectiveName): Terms => asking(terms, name, undefined);

/** Returns the requirements with all objectives but one removed. */
export const only = (terms: Terms, name: ObjectiveName): Terms =>
  stated(terms)
    .filter((other) => other !== name)
    .reduce(without, terms);

/** A shortfall, with the objective that it concerns. */
export interface Missed extends Miss {
  readonly objective: ObjectiveName;
}

/** The outcome of checking a candidate against the requirements. */
export interface Judgement {
  readonly candidate: Candidate;
  readonly measured: Measured;
  readonly feasible: boolean;
  /** True if it is infeasible only because a verdict is inconclusive. */
  readonly unclear: boolean;
  readonly misses: readonly Missed[];
  /** The assessment of each objective. Those that need simulated years are present only if nothing else is missed. */
  readonly found: Readonly<Partial<Record<ObjectiveName, Judged>>>;
}

/** A candidate's cost per year, by component. */
export interface Price {
  readonly infrastructure: number;
  readonly outage: Interval;
  /** SLA credits paid to customers; null without an SLA. */
  readonly credits: Interval | null;
  /** Null if data loss is not priced. */
  readonly dataLoss: number | null;
  readonly total: Interval;
}

/**
 * Checks a candidate against the requirements. The cheap checks come first, and a simulation runs only if they pass.
 */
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

/** Assesses every stated objective thoroughly, even if others are missed. */
export function heldTo(gauge: Gauge, candidate: Candidate, terms: Terms): Judged[] {
  const known = knownOf(gauge, candidate, "thorough");
  return stated(terms).map((name) => objectiveNamed(name).judge(terms.objectives[name], known, terms.objectives));
}

/**
 * Lists the objectives that a candidate misses by construction, without solving or simulating it. The budget comes
 * first.
 */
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
  // Data loss cannot be priced if there is no copy from which to tell how much is lost.
  const lost = dataLossCost === undefined ? undefined : withoutCopy(candidate);
  return !lost || found.some(({ text }) => text === lost.text)
    ? found
    : [...found, { objective: "rpo", text: lost.text }];
}

/** Computes a candidate's annual cost from its metrics. An outage of one of N services costs 1/N of a full outage. */
export function priceOf(candidate: Candidate, measured: Measured, terms: Terms): Price {
  const { downtimeCost, dataLossCost } = terms;
  const dataLoss =
    dataLossCost === undefined ? null : cautious(measured.dataLosses()) * meanLoss(candidate, measured) * dataLossCost;
  const outage = downtimeCost === 0 ? exactly(0) : times(measured.paid, YEAR * downtimeCost);
  const credits = terms.slaCredit ? measured.credits : null;
  const total = plus(credits ? inAll([outage, credits]) : outage, candidate.infrastructure + (dataLoss ?? 0));
  return { infrastructure: candidate.infrastructure, outage, credits, dataLoss, total };
}

/** Returns the mean seconds of writes lost per incident. */
function meanLoss({ scenario: { spec }, design }: Candidate, { dataLosses }: Measured): number {
  // A job loses time rather than data, which is counted separately.
  if (design.recoveryPoint === "checkpoint") return 0;
  if (design.recoveryPoint === "copy" && spec.replication?.lag)
    return lossPerIncident(promoted(spec, dataLosses)).mean.mean!;
  if (spec.replication?.stale === "promoted") return ageWhenAlone(spec).mean;
  const { every, takes } = leftOf(spec.backup);
  return takes + every / 2;
}
