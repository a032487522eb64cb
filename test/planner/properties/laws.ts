import fc from "fast-check";
import { expect } from "vitest";
import { formatProblem } from "../../../src/input/diagnostics/problem.js";
import { timesIn, withTime } from "../../../src/objectives/byClass.js";
import { type Candidate, candidatesFor } from "../../../src/planner/candidates/candidates.js";
import { cheapest, type Market, priced } from "../../../src/planner/candidates/search.js";
import { asking, judge, stated, type Terms, without } from "../../../src/planner/evaluation/judge.js";
import { cautious, newGauge } from "../../../src/planner/evaluation/measure.js";
import { termsOf } from "../../../src/planner/plan.js";
import { readQuestion } from "../../../src/planner/question.js";
import { catalogue } from "../../scenario/catalogue.js";

/*
 * Properties of the recommendation that hold for any requirements. Each candidate is measured once and then assessed
 * against many requirements, as in a plan's search for break-even points.
 */

/** The candidates and requirements of a request. */
export interface Asked {
  readonly market: Market;
  readonly terms: Terms;
}

const known = new Map<string, Asked>();

export function marketOf(text: string): Asked {
  const found = known.get(text) ?? newMarket(text);
  known.set(text, found);
  return found;
}

function newMarket(text: string): Asked {
  const asked = readQuestion({ text, fileName: "x.yaml", catalogue, overrides: { environment: "none" } });
  if ("problems" in asked) throw new Error(asked.problems.map(formatProblem).join("\n"));
  return { market: { candidates: candidatesFor(asked).candidates, gauge: newGauge() }, terms: termsOf(asked) };
}

const real = (min: number, max: number) => fc.double({ min, max, noNaN: true });

/**
 * Other requirements for the same candidates: another downtime cost and budget, and objectives that are dropped,
 * tightened or loosened.
 */
export const variation = fc.record({
  perHour: fc.oneof(fc.constant(0), real(0, 20_000)),
  nines: fc.option(real(0.5, 6)),
  compliance: fc.constantFrom(0.5, 0.9, 0.99),
  /** A multiple of the cheapest candidate's cost. */
  budget: fc.option(real(1, 8)),
  /** For each time target, the power of ten by which it is scaled. */
  longer: fc.array(real(-3, 3), { minLength: 8, maxLength: 8 }),
  given: fc.record({ rto: fc.boolean(), rpo: fc.boolean() }),
});
type Variation = typeof variation extends fc.Arbitrary<infer T> ? T : never;

export function varied(
  { market, terms }: Asked,
  { perHour, nines, compliance, budget, longer, given }: Variation,
): Terms {
  const least = Math.min(...market.candidates.map(({ infrastructure }) => infrastructure));
  const eased = longer.reduce((changed, by, i) => easedTime(changed, i, 10 ** by), terms);
  const fewer = (["rto", "rpo"] as const).filter((one) => !given[one]).reduce(without, eased);
  return {
    ...fewer,
    downtimeCost: perHour / 3600,
    objectives: {
      ...fewer.objectives,
      compliance,
      availability: nines === null ? undefined : 1 - 10 ** -nines,
      budget: budget === null ? undefined : budget * least,
    },
  };
}

/** Returns the requirements with the time target at index `number` multiplied by `by`. */
function easedTime(terms: Terms, number: number, by: number): Terms {
  const times = (["rto", "rpo"] as const).flatMap((objective) =>
    timesIn(terms.objectives[objective]).map((time) => ({ objective, time })),
  );
  const found = times[number];
  if (!found) return terms;
  const { objective, time } = found;
  const longer = withTime(terms.objectives[objective], { ...time, seconds: time.seconds * by });
  return asking(terms, objective, longer);
}

/** Lists the requirements with one of them loosened or dropped at a time. */
function easierThan(terms: Terms): Terms[] {
  const { objectives } = terms;
  const { availability, compliance, budget, latency } = objectives;
  return [
    ...stated(terms).map((objective) => without(terms, objective)),
    ...[0, 1, 2, 3, 4, 5, 6, 7].map((number) => easedTime(terms, number, 3)),
    { ...terms, objectives: { ...objectives, compliance: compliance / 1.5 } },
    ...(availability === undefined ? [] : [asking(terms, "availability", 1 - Math.min(1, 3 * (1 - availability)))]),
    ...(budget === undefined ? [] : [asking(terms, "budget", 1.5 * budget)]),
    ...(latency === undefined ? [] : [asking(terms, "latency", 3 * latency)]),
  ];
}

/** Tolerance for costs that differ only by rounding. */
const ROUNDED = 1 + 1e-12;

/** Returns the recommended candidate's id, total cost and unavailability. */
export function advised(market: Market, terms: Terms) {
  const found = cheapest(market, terms, "thorough");
  if (!found) return { id: null, total: Number.POSITIVE_INFINITY, down: 1 };
  const { candidate, measured } = found;
  const total = cautious(priced(market, candidate, terms).total);
  return { id: candidate.id, total, down: cautious(measured.unavailability) };
}

/** Asserts that a higher downtime cost neither raises the recommended downtime nor changes feasibility. */
export function dearerDowntime({ market }: Asked, terms: Terms): void {
  const dearer = { ...terms, downtimeCost: 2 * terms.downtimeCost + 0.001 };
  const [now, then] = [advised(market, terms), advised(market, dearer)];
  expect(then.down).toBeLessThanOrEqual(now.down * ROUNDED);
  expect(then.id === null).toBe(now.id === null);
}

/** Asserts that looser requirements never raise the total cost. */
export function easierTerms({ market }: Asked, terms: Terms): void {
  const now = advised(market, terms);
  for (const easier of easierThan(terms))
    expect(advised(market, easier).total).toBeLessThanOrEqual(now.total * ROUNDED);
}

/** Asserts that no feasible candidate Pareto-dominates the recommendation. */
export function nothingBetter({ market, terms: { objectives } }: Asked, terms: Terms): void {
  const own = cheapest(market, terms, "thorough")?.candidate;
  if (!own) return;
  const figures = (one: Candidate): number[] => {
    const { unavailability, dataLosses } = market.gauge.measure(one);
    const years = timesIn(objectives.rto).map(({ seconds, of }) => market.gauge.kept(one, seconds, 0, of)!.mean!);
    return [
      one.infrastructure,
      cautious(unavailability),
      cautious(dataLosses()),
      one.roundTrip,
      ...years.map((x) => -x),
    ];
  };
  const ours = figures(own);
  for (const other of market.candidates) {
    const theirs = figures(other);
    const isBetter = theirs.every((x, i) => x <= ours[i]!) && theirs.some((x, i) => x < ours[i]!);
    if (isBetter && judge(market.gauge, other, terms, "thorough").feasible) expect(other.id).toBe(own.id);
  }
}
