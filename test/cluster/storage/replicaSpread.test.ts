import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { hasEnoughReplicas, spreadReplicas } from "../../../src/cluster/failureDomains/replicaSpread.js";
import { range, sum } from "../../../src/kernel/collections.js";

const anyCluster = fc.array(fc.integer({ min: 1, max: 3 }), { minLength: 2, maxLength: 4 }).chain((sizes) =>
  fc.record({
    sizes: fc.constant(sizes),
    copies: fc.integer({ min: 1, max: sum(sizes) }),
    spare: fc.nat(3),
    isUp: fc.array(fc.boolean(), { minLength: sum(sizes), maxLength: sum(sizes) }),
    rule: fc.constantFrom("even" as const, "oneEach" as const),
  }),
);

describe("replicas that are spread over zones", () => {
  it("accept writes exactly if every allowed placement has enough nodes up", () => {
    const property = fc.property(anyCluster, ({ sizes, copies, spare, isUp, rule }) => {
      const minimum = Math.max(1, copies - spare);
      const zones = sizes.map((size, i) => ({ first: sum(sizes.slice(0, i)), end: sum(sizes.slice(0, i)) + size }));
      const isAllowed = (nodes: readonly number[]): boolean => {
        const counts = zones.map(({ first, end }) => nodes.filter((node) => node >= first && node < end).length);
        if (rule === "oneEach") return counts.filter((count) => count > 0).length === Math.min(copies, zones.length);
        return counts.every((count, i) => count === sizes[i] || count >= Math.max(...counts) - 1);
      };
      const expected = range(1 << isUp.length)
        .map((mask) => range(isUp.length).filter((node) => (mask >> node) & 1))
        .filter((nodes) => nodes.length === copies && isAllowed(nodes))
        .every((nodes) => nodes.filter((node) => isUp[node]).length >= minimum);
      const spread = spreadReplicas(zones, { copies, minimum }, rule);
      expect(hasEnoughReplicas(spread, (node) => isUp[node]!)).toBe(expected);
    });
    fc.assert(property, { numRuns: 300 });
  });
});
