// Only the cluster scope leaves out split brain, so its verdicts say nothing about the other scopes.
import { describe, expect, it } from "vitest";
import { runHasim } from "../cli/runCli.js";

const PAIR = { architecture: "active-passive" };
const ask = async (line, scenario = {}) =>
  JSON.parse((await runHasim([...line.split(" "), "--json"], { "s.yaml": JSON.stringify(scenario) })).stdout);

describe.each([
  ["a cluster", PAIR],
  ["a stack", { stack: { services: { app: PAIR } } }],
])("the RTO of %s without fencing", (_, scenario) => {
  it.each([
    ["cluster", "5m", { cluster: "met", infrastructure: "inconclusive" }],
    ["infrastructure", "5m", { cluster: "inconclusive", infrastructure: "missed" }],
    ["cluster", "5m,network=any", { cluster: "met", infrastructure: "met" }],
  ])("in the scope %s, at %s, has the verdicts %j", async (scope, rto, verdicts) => {
    const { assessment } = await ask(`run s.yaml --scope ${scope} --rto ${rto} --max-events 30000`, scenario);
    expect(assessment.targets[0].verdicts).toMatchObject(verdicts);
  });
});

it.each([
  ["", "inconclusive"],
  [" --safeguards", "met"],
])("the RTO of a size for a load%s is %s", { tags: "deep" }, async (flags, verdict) => {
  const { assessment, warnings } = await ask(`capacity --demand 2500/s --capacity-per-node 1000/s --rto 1h${flags}`);
  expect(assessment.targets.find(({ name }) => name === "rto").verdict).toBe(verdict);
  expect(warnings.some(({ text }) => text.includes("split brain"))).toBe(verdict === "inconclusive");
});
