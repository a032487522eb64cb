import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { majorityAliveProbability, majoritySize } from "../../../src/cluster/quorum/majority.js";

/** Reference implementation that enumerates every set of live nodes. */
function majorityAliveByCounting(nodes: number, failed: number): number {
  let sum = 0;
  for (let alive = 0; alive < 1 << nodes; alive++) {
    const up = [...alive.toString(2)].filter((bit) => bit === "1").length;
    if (2 * up > nodes) sum += (1 - failed) ** up * failed ** (nodes - up);
  }
  return sum;
}

describe("a majority", () => {
  it("is more than half, so that two cannot exist at once", () => {
    expect([1, 2, 3, 4, 5, 6].map(majoritySize)).toEqual([1, 2, 2, 3, 3, 4]);
  });

  it("is alive with the probability found by enumerating all cases", () => {
    fc.assert(
      fc.property(fc.integer({ min: 1, max: 9 }), fc.double({ min: 0, max: 1, noNaN: true }), (nodes, failed) => {
        expect(majorityAliveProbability(nodes, failed)).toBeCloseTo(majorityAliveByCounting(nodes, failed), 10);
      }),
      { seed: 1 },
    );
  });

  it("rejects an invalid node count or probability", () => {
    expect(() => majorityAliveProbability(0, 0.1)).toThrow(RangeError);
    expect(() => majorityAliveProbability(3, 1.1)).toThrow(RangeError);
  });

  // "Real Life Is Uncertain. Consensus Should Be Too!", HotOS 2025, table 2, for failure probabilities of 1, 2, 4 and
  // 8%. Its values are rounded, except for 9 nodes at 1 and 4%, which are truncated.
  it.each([
    [3, ["99.97", "99.88", "99.53", "98.18"]],
    [5, ["99.9990", "99.992", "99.94", "99.55"]],
    [7, ["99.99997", "99.9995", "99.992", "99.88"]],
    [9, ["99.999998", "99.99996", "99.9988", "99.97"]],
  ] as const)("of %i nodes is safe and live with the probability published for Raft", (nodes, printed) => {
    for (const [i, failed] of [0.01, 0.02, 0.04, 0.08].entries()) {
      const digits = printed[i].length - 1 - printed[i].indexOf(".");
      const exact = 100 * majorityAliveProbability(nodes, failed) * 10 ** digits;
      const cut = nodes === 9 && (failed === 0.01 || failed === 0.04);
      expect(cut ? Math.floor(exact) : Math.round(exact)).toBe(Math.round(Number(printed[i]) * 10 ** digits));
    }
  });
});
