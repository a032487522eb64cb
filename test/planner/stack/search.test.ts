// @module-tag deep
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { chooseBestSet, type PlanGoal } from "../../../src/planner/stack/search/planGoal.js";
import { searchChangeSets } from "../../../src/planner/stack/search/searchChangeSets.js";

interface Option {
  readonly service: number;
  readonly cost: number;
  /** The share of the service's downtime that remains. */
  readonly remains: number;
}

const options = fc.array(
  fc.record({ cost: fc.integer({ min: 1, max: 30 }), remains: fc.integer({ min: 1, max: 95 }).map((n) => n / 100) }),
  { minLength: 1, maxLength: 3 },
);
const services = fc.array(fc.record({ down: fc.integer({ min: 1, max: 200 }).map((n) => n * 1e-5), options }), {
  minLength: 4,
  maxLength: 6,
});
type Services = typeof services extends fc.Arbitrary<infer T> ? T : never;

/** Maps each service's unavailability, and whether it was changed, to that of the stack. */
type Structure = (down: number[], isChanged: boolean[]) => number;

const inSeries = (down: number[]) => 1 - down.reduce((up, u) => up * (1 - u), 1);

const STRUCTURES: Record<string, Structure> = {
  "in series": inSeries,
  "with two services in parallel": ([a, b, ...others]) => inSeries([300 * a * b, ...others]),
  "with an outage that only two changes together remove": (down, [a, b]) => inSeries([...down, a && b ? 0 : 2e-3]),
  "with an outage that either of two changes removes": (down, [a, b]) => inSeries([...down, a || b ? 0 : 2e-3]),
};

function createProblem(stack: Services, structure: Structure, target: number | undefined) {
  const decisions = stack.map((entry, service) => entry.options.map((option) => [{ ...option, service }]));
  const evaluate = (changes: readonly Option[]) => {
    const taken = stack.map((_, service) => changes.find((change) => change.service === service));
    const unavailability = structure(
      stack.map(({ down }, service) => down * (taken[service]?.remains ?? 1)),
      taken.map(Boolean),
    );
    const cost = changes.reduce((sum, change) => sum + change.cost, 0);
    return {
      changes,
      cost,
      unavailability,
      loss: 2e4 * unavailability,
      misses: target ? [unavailability / target] : [],
    };
  };
  const everySet = decisions
    .reduce(
      (sets: Option[][], alternatives) => sets.flatMap((set) => [set, ...alternatives.map((one) => [...set, ...one])]),
      [[]],
    )
    .map(evaluate);
  return { problem: { decisions, conflict: () => false, evaluate }, everySet };
}

describe.each(Object.entries(STRUCTURES))("the search for large problems, on a stack %s", (_, structure) => {
  const check = (minimizes: PlanGoal["minimizes"], value: (set: { cost: number; loss: number }) => number) =>
    fc.assert(
      fc.property(
        services,
        fc.integer({ min: 5, max: 70 }),
        fc.integer({ min: 20, max: 90 }),
        (stack, budget, percent) => {
          const today = structure(
            stack.map(({ down }) => down),
            [],
          );
          const target = minimizes === "cost" ? (today * percent) / 100 : undefined;
          const { problem, everySet } = createProblem(stack, structure, target);
          const goal = { minimizes, budget, needsTargets: true };
          const feasible = everySet.filter((set) => set.cost <= budget && set.misses.every((miss) => miss <= 1));
          const { outcomes, isExhaustive } = searchChangeSets(problem, [goal], { maxEvaluations: everySet.length - 1 });
          const found = chooseBestSet(outcomes, goal);
          expect(isExhaustive).toBe(false);
          expect(found !== undefined).toBe(feasible.length > 0);
          // Downtime within 0.1% of the least counts as a tie.
          const tolerance = minimizes === "downtime" ? 1.001 : 1 + 1e-9;
          if (found) expect(value(found)).toBeLessThanOrEqual(tolerance * Math.min(...feasible.map(value)));
        },
      ),
      { numRuns: 25 },
    );

  it("finds the least downtime within a budget, as brute force does", () => check("downtime", ({ loss }) => loss));
  it("finds the lowest total cost, as brute force does", () => check("total", ({ cost, loss }) => cost + loss));
  it("finds the cheapest set that meets a target, as brute force does", () => check("cost", ({ cost }) => cost));
});

describe("the search", () => {
  const stack = [0, 1, 2].map(() => ({ down: 1e-3, options: [{ cost: 1, remains: 0.5 }] }));
  const goal = { minimizes: "downtime", budget: 10, needsTargets: true } as const;

  it.each([100, 1])("never combines changes that conflict, with %d evaluations allowed", (maxEvaluations) => {
    const { problem } = createProblem(stack, inSeries, undefined);
    const conflict = (a: Option, b: Option) => a.service + b.service === 1;
    const { outcomes } = searchChangeSets({ ...problem, conflict }, [goal], { maxEvaluations });
    expect(Math.max(...outcomes.map(({ changes }) => changes.length))).toBe(2);
    expect(outcomes.filter(({ changes }) => changes.filter(({ service }) => service < 2).length > 1)).toEqual([]);
  });

  it("solves ten decisions of five alternatives with a few thousand of the 60 million sets", () => {
    const decisions = Array.from({ length: 10 }, (_, service) =>
      [1, 2, 3, 4, 5].map((step) => [
        { cost: step * (2 + ((7 * service + step) % 5)), saves: (service + 3) * Math.sqrt(step) },
      ]),
    );
    const evaluate = (changes: readonly { cost: number; saves: number }[]) => {
      const total = (key: "cost" | "saves") => changes.reduce((sum, change) => sum + change[key], 0);
      return { changes, cost: total("cost"), unavailability: (200 - total("saves")) * 1e-5, loss: 0, misses: [] };
    };
    // The textbook table over whole-number budgets gives the optimum.
    let most = new Array<number>(61).fill(0);
    for (const alternatives of decisions)
      most = most.map((kept, budget) =>
        Math.max(kept, ...alternatives.map(([{ cost, saves }]) => (cost > budget ? 0 : most[budget - cost] + saves))),
      );
    const problem = { decisions, conflict: () => false, evaluate };
    const { outcomes } = searchChangeSets(problem, [{ ...goal, budget: 60 }], { maxEvaluations: 4096 });
    const least = Math.min(...outcomes.filter(({ cost }) => cost <= 60).map(({ unavailability }) => unavailability));
    expect(least).toBeCloseTo((200 - most[60]) * 1e-5, 12);
    expect(outcomes.length).toBeLessThan(5000);
  });
});
