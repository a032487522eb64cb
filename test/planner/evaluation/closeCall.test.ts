// @module-tag deep
import { expect, test } from "vitest";
import { plan } from "../../../src/api/libraryCommands.js";

/** Plans a single server whose regular lifetime makes the plan simulate it. Returns the plan and its only option. */
function planFor(downtime: number) {
  const result = plan({
    environment: "none",
    mttr: { exponential: "20h" },
    node: { failures: { hardware: { mtbf: { weibull: { mean: "3y", shape: 6 } } } } },
    needs: {
      objectives: { availability: `${(100 * (1 - downtime)).toFixed(8)}%` },
      constraints: { architectures: ["single"], settings: false },
    },
  });
  return { ...result, ...result.candidates[0].unavailability };
}

test("a design at the availability target is recommended on the right side of it, and the plan says how close it is", {
  tags: "release",
}, () => {
  // A target at the estimate gets the most precise one.
  const { mean, high } = planFor(planFor(0.01).mean);
  const margin = high - mean;
  expect(planFor(2 * high).recommendation).not.toHaveProperty("closeCall");
  expect(planFor(mean + 1.2 * margin).recommendation.closeCall.verdict).toBe("met");
  const probable = planFor(mean + 0.5 * margin);
  expect(probable.recommendation.closeCall.verdict).toBe("inconclusive");
  expect(probable.comparison.rows[0].verdicts.availability).toBe("inconclusive");
  expect(planFor(mean - 0.5 * margin).recommendation).toBeNull();
});

/** Plans a single server for the RTO that exactly this share of its exponential repairs meets. */
const recommendForShare = (share: number) =>
  plan({
    environment: "none",
    state: "stateless",
    mttr: { exponential: "20h" },
    node: { failures: { hardware: { mtbf: { exponential: "1y" } } } },
    needs: {
      objectives: { rto: `${(-20 * Math.log(1 - share)).toFixed(3)}h` },
      constraints: { architectures: ["single"], settings: false },
    },
  }).recommendation;

test("a design at the RTO is recommended on the right side of it, and the plan says how close it is", () => {
  expect(recommendForShare(0.97)).not.toHaveProperty("closeCall");
  expect(recommendForShare(0.9015).closeCall).toEqual({
    verdict: "inconclusive",
    text: expect.stringMatching(/^The recommendation probably meets the RTO.* in 89\.\d+% to /),
  });
  expect(recommendForShare(0.89)).toBeNull();
});
