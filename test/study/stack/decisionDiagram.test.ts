import fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  IncrementalServiceHealthEvaluator,
  ServiceHealthState,
} from "../../../src/cluster/stack/incrementalHealthPropagation.js";
import {
  evaluateUserFacingHealth,
  propagateServiceHealth,
  type ServiceDependency,
  type ServiceDependencyGraph,
} from "../../../src/cluster/stack/serviceDependencies.js";
import { BinaryDecisionDiagram } from "../../../src/kernel/decisionDiagram/binaryDecisionDiagram.js";
import { atLeastKOfN, type BooleanAlgebra } from "../../../src/kernel/decisionDiagram/booleanAlgebra.js";

/** The algebra of plain true and false, for evaluating a condition at one instant. */
const trueFalseAlgebra: BooleanAlgebra<boolean> = {
  never: false,
  either: (a, b) => a || b,
  both: (a, b) => a && b,
  without: (a, b) => a && !b,
};

const SERVICES = 5;

/** Generates acyclic stacks with every kind of dependency. */
const stack: fc.Arbitrary<ServiceDependencyGraph> = fc
  .tuple(
    ...Array.from({ length: SERVICES }, (_, service) => {
      const later = Array.from({ length: SERVICES - 1 - service }, (_, i) => service + 1 + i);
      if (later.length === 0) return fc.constant([]);
      const dependency = fc
        .record({ of: fc.subarray(later, { minLength: 1 }), need: fc.nat(3), hard: fc.boolean(), storm: fc.boolean() })
        .map(
          ({ of, need, hard, storm }): ServiceDependency => ({
            of,
            need: 1 + (need % of.length),
            hard,
            takesDown: !hard && storm ? 0.5 : 0,
          }),
        );
      return fc.array(dependency, { maxLength: 2 });
    }),
  )
  .map((services) => ({ services, seen: [0, 1] }));

const chances = fc.array(fc.double({ min: 0.001, max: 0.9, noNaN: true }), {
  minLength: 3 * SERVICES + 8,
  maxLength: 3 * SERVICES + 8,
});

/** Evaluates the user-facing condition of a stack, numbering each event on first use. */
function evaluateStructure<T>(given: ServiceDependencyGraph, algebra: BooleanAlgebra<T>, event: (name: string) => T) {
  const services = propagateServiceHealth(given, algebra, {
    own(service) {
      const down = event(`down ${service}`);
      return { down, short: algebra.either(down, event(`short ${service}`)) };
    },
    cascades: (service, dependency) => event(`storm ${service} ${dependency}`),
  });
  return evaluateUserFacingHealth(given, algebra, services);
}

/** Computes the same probability by enumerating every combination of events. */
function byEnumeration(
  given: ServiceDependencyGraph,
  names: readonly string[],
  p: readonly number[],
  of: "down" | "short",
): number {
  let sum = 0;
  for (let bits = 0; bits < 2 ** names.length; bits++) {
    const happened = (name: string) => ((bits >> names.indexOf(name)) & 1) === 1;
    if (!evaluateStructure(given, trueFalseAlgebra, happened)[of]) continue;
    sum += names.reduce((product, _, e) => product * ((bits >> e) & 1 ? p[e]! : 1 - p[e]!), 1);
  }
  return sum;
}

it("incremental evaluation agrees with evaluating each state from scratch", () => {
  const cells = (max: number, length: number) => fc.int32Array({ min: 0, max, minLength: length, maxLength: length });
  const moments = fc.array(fc.tuple(cells(ServiceHealthState.DOWN, SERVICES), cells(1, 2 * SERVICES)), {
    minLength: 5,
  });
  fc.assert(
    fc.property(stack, moments, (given, states) => {
      const cascading = given.services.flat().filter(({ takesDown }) => takesDown > 0);
      const evaluator = new IncrementalServiceHealthEvaluator(given);
      for (const [own, harms] of states) {
        const evaluate = (by: Int32Array) =>
          propagateServiceHealth(given, trueFalseAlgebra, {
            own: (s) => ({ down: by[s] === ServiceHealthState.DOWN, short: by[s] !== ServiceHealthState.UP }),
            cascades: (s, d) => harms[cascading.indexOf(given.services[s]![d]!)] === 1,
          });
        evaluator.update(own, harms.subarray(0, cascading.length));
        const whole = evaluateUserFacingHealth(given, trueFalseAlgebra, evaluate(own));
        expect(evaluator.endToEnd).toBe(
          whole.down ? ServiceHealthState.DOWN : whole.short ? ServiceHealthState.DEGRADED : ServiceHealthState.UP,
        );
        expect(
          given.services.map((_, s) => [
            evaluator.isDown(s),
            evaluator.isDownByDependencies(s),
            evaluator.isToBlame(s),
          ]),
        ).toEqual(
          evaluate(own).map(({ down }, s) => {
            const perfect = evaluate(own.with(s, ServiceHealthState.UP));
            return [
              down,
              perfect[s]!.down,
              whole.down && !evaluateUserFacingHealth(given, trueFalseAlgebra, perfect).down,
            ];
          }),
        );
      }
    }),
    { numRuns: 100 },
  );
});

describe("a decision diagram of a stack", () => {
  it("gives the probability and derivatives that enumeration gives", () => {
    fc.assert(
      fc.property(stack, chances, (given, p) => {
        const bdd = new BinaryDecisionDiagram();
        const names: string[] = [];
        const whole = evaluateStructure(given, bdd, (name) => {
          if (!names.includes(name)) names.push(name);
          return bdd.variable(names.indexOf(name));
        });
        fc.pre(names.length <= 10);
        for (const of of ["down", "short"] as const) {
          const expected = byEnumeration(given, names, p, of);
          expect(bdd.probability(whole[of], p)).toBeCloseTo(expected, 12);
          const slopes = bdd.importance(whole[of], p);
          for (const e of names.keys()) {
            const ends = [1, 0].map((end) => bdd.probability(whole[of], p.with(e, end)));
            expect(slopes[e]).toBeCloseTo(ends[0]! - ends[1]!, 12);
          }
        }
      }),
      { numRuns: 40 },
    );
  });

  it("keeps the precision of tiny probabilities", () => {
    const bdd = new BinaryDecisionDiagram();
    const all = [0, 1, 2, 3].map((event) => bdd.variable(event));
    const three = atLeastKOfN(bdd, 3, all);
    const q = 1e-7;
    // 4 q³(1 − q) + q⁴
    expect(bdd.probability(three, [q, q, q, q]) / 1e-21).toBeCloseTo(4 * (1 - q) + q, 12);
  });

  it("shares identical subgraphs, so that many regions are feasible", () => {
    const bdd = new BinaryDecisionDiagram();
    const regions = Array.from({ length: 20 }, (_, r) => bdd.either(bdd.variable(2 * r), bdd.variable(2 * r + 1)));
    const two = atLeastKOfN(bdd, 19, regions);
    const region = 1 - 0.9 * 0.8;
    const p = Array.from({ length: 40 }, (_, e) => (e % 2 ? 0.1 : 0.2));
    const expected = region ** 20 + 20 * region ** 19 * (1 - region);
    expect(bdd.probability(two, p) / expected).toBeCloseTo(1, 12);
  });
});
