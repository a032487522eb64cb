import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { type Dependencies, type Dependency, endToEnd, standings } from "../../../src/cluster/stack/dependencies.js";
import { Outlook, Own } from "../../../src/cluster/stack/outlook.js";
import { Diagram } from "../../../src/kernel/decisionDiagram/diagram.js";
import { atLeast, type Logic } from "../../../src/kernel/decisionDiagram/logic.js";

/** The algebra of plain true and false, for evaluating a condition at one instant. */
const moment: Logic<boolean> = {
  never: false,
  either: (a, b) => a || b,
  both: (a, b) => a && b,
  without: (a, b) => a && !b,
};

const SERVICES = 5;

/** Generates acyclic stacks with every kind of dependency. */
const stack: fc.Arbitrary<Dependencies> = fc
  .tuple(
    ...Array.from({ length: SERVICES }, (_, service) => {
      const later = Array.from({ length: SERVICES - 1 - service }, (_, i) => service + 1 + i);
      if (later.length === 0) return fc.constant([]);
      const dependency = fc
        .record({ of: fc.subarray(later, { minLength: 1 }), need: fc.nat(3), hard: fc.boolean(), storm: fc.boolean() })
        .map(
          ({ of, need, hard, storm }): Dependency => ({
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
function seen<T>(given: Dependencies, logic: Logic<T>, event: (name: string) => T) {
  const services = standings(given, logic, {
    own(service) {
      const down = event(`down ${service}`);
      return { down, short: logic.either(down, event(`short ${service}`)) };
    },
    storm: (service, dependency) => event(`storm ${service} ${dependency}`),
  });
  return endToEnd(given, logic, services);
}

/** Computes the same probability by enumerating every combination of events. */
function byCounting(given: Dependencies, names: readonly string[], p: readonly number[], of: "down" | "short"): number {
  let sum = 0;
  for (let ways = 0; ways < 2 ** names.length; ways++) {
    const happened = (name: string) => ((ways >> names.indexOf(name)) & 1) === 1;
    if (!seen(given, moment, happened)[of]) continue;
    sum += names.reduce((product, _, e) => product * ((ways >> e) & 1 ? p[e]! : 1 - p[e]!), 1);
  }
  return sum;
}

it("incremental evaluation agrees with evaluating each state from scratch", () => {
  const cells = (most: number, length: number) =>
    fc.int32Array({ min: 0, max: most, minLength: length, maxLength: length });
  const moments = fc.array(fc.tuple(cells(Own.DOWN, SERVICES), cells(1, 2 * SERVICES)), { minLength: 5 });
  fc.assert(
    fc.property(stack, moments, (given, course) => {
      const storms = given.services.flat().filter(({ takesDown }) => takesDown > 0);
      const outlook = new Outlook(given);
      for (const [own, harms] of course) {
        const stand = (by: Int32Array) =>
          standings(given, moment, {
            own: (s) => ({ down: by[s] === Own.DOWN, short: by[s] !== Own.UP }),
            storm: (s, d) => harms[storms.indexOf(given.services[s]![d]!)] === 1,
          });
        outlook.see(own, harms.subarray(0, storms.length));
        const whole = endToEnd(given, moment, stand(own));
        expect(outlook.whole).toBe(whole.down ? Own.DOWN : whole.short ? Own.SHORT : Own.UP);
        expect(
          given.services.map((_, s) => [outlook.isDown(s), outlook.isDownByOthers(s), outlook.isToBlame(s)]),
        ).toEqual(
          stand(own).map(({ down }, s) => {
            const perfect = stand(own.with(s, Own.UP));
            return [down, perfect[s]!.down, whole.down && !endToEnd(given, moment, perfect).down];
          }),
        );
      }
    }),
    { seed: 1, numRuns: 100 },
  );
});

describe("a decision diagram of a stack", () => {
  it("gives the probability and derivatives that enumeration gives", () => {
    fc.assert(
      fc.property(stack, chances, (given, p) => {
        const diagram = new Diagram();
        const names: string[] = [];
        const whole = seen(given, diagram, (name) => {
          if (!names.includes(name)) names.push(name);
          return diagram.happened(names.indexOf(name));
        });
        fc.pre(names.length <= 10);
        for (const of of ["down", "short"] as const) {
          const expected = byCounting(given, names, p, of);
          expect(diagram.probability(whole[of], p)).toBeCloseTo(expected, 12);
          const slopes = diagram.importance(whole[of], p);
          for (const e of names.keys()) {
            const ends = [1, 0].map((end) => diagram.probability(whole[of], p.with(e, end)));
            expect(slopes[e]).toBeCloseTo(ends[0]! - ends[1]!, 12);
          }
        }
      }),
      { numRuns: 40, seed: 1 },
    );
  });

  it("keeps the precision of tiny probabilities", () => {
    const diagram = new Diagram();
    const all = [0, 1, 2, 3].map((event) => diagram.happened(event));
    const three = atLeast(diagram, 3, all);
    const q = 1e-7;
    // 4 q³(1 − q) + q⁴
    expect(diagram.probability(three, [q, q, q, q]) / 1e-21).toBeCloseTo(4 * (1 - q) + q, 12);
  });

  it("shares identical subgraphs, so that many regions are feasible", () => {
    const diagram = new Diagram();
    const regions = Array.from({ length: 20 }, (_, r) =>
      diagram.either(diagram.happened(2 * r), diagram.happened(2 * r + 1)),
    );
    const two = atLeast(diagram, 19, regions);
    const region = 1 - 0.9 * 0.8;
    const p = Array.from({ length: 40 }, (_, e) => (e % 2 ? 0.1 : 0.2));
    const expected = region ** 20 + 20 * region ** 19 * (1 - region);
    expect(diagram.probability(two, p) / expected).toBeCloseTo(1, 12);
  });
});
