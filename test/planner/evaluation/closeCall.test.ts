// @module-tag deep
import { expect, test } from "vitest";
import { plan } from "../../../src/api/libraryCommands.js";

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
