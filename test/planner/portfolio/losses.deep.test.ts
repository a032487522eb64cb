// @module-tag deep
import { expect, it } from "vitest";
import { runHasim } from "../../cli/runCli.js";
import { listCurveProblems } from "../../corpus/laws/lossCurve.js";

async function plan(files, args) {
  const { stdout, stderr } = await runHasim(["plan", ...args.split(" "), "--json"], files);
  expect(stdout, stderr).not.toBe("");
  return JSON.parse(stdout);
}

it("a price that doubles after an hour doubles all but that hour of a lost site", async () => {
  const service = (cost) => ({
    "app.yaml": `stack: {services: {db: {architecture: single, downtimeCost: ${cost}}}}\nneeds: {constraints: {keep: all}}`,
  });
  const [flat, rising] = await Promise.all(
    ["$9000/h", "{flat: $9000/h, after: {1h: $18000/h}}"].map((cost) => plan(service(cost), "app.yaml")),
  );
  expect(rising.disasterRecovery.today.downtimeCost).toBeCloseTo(2 * flat.disasterRecovery.today.downtimeCost - 9000);
  expect(listCurveProblems(rising.disasterRecovery.losses, rising.answer.expectedLossPerYear)).toEqual([]);
});
