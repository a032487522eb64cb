import { expect, it } from "vitest";
import { readRequest } from "../cli/readRequest.js";
import { runHasim } from "../cli/runCli.js";
import { listExportedCandidates } from "../planner/safeguardHelpers.js";
import { parseValidScenario } from "./fixtures.js";

const countNodesByZone = ({ spec }) =>
  (spec.sites ?? []).filter(({ kind }) => kind === "zone").map(({ first, end }) => end - first);

it.each([
  ["platform: rds", [1, 1]],
  ["platform: aurora\narchitecture: active-passive", [1, 1]],
  ["platform: aurora\nnodes: 3", [1, 1, 1]],
  ["platform: aurora\nnodes: 5", [2, 2, 1]],
  ["platform: rds\nsites: [{name: a, kind: zone, nodes: 2}]", [2]],
  ["platform: rds\nnetwork: {racks: [{name: a, nodes: 1}, {name: b, nodes: 1}]}", []],
  ["platform: rds\nnodes: 1", []],
  ["platform: rds\narchitecture: warm-standby", []],
  ["platform: patroni", []],
])("the nodes in each zone of %j are %j", (text, expected) => {
  expect(countNodesByZone(parseValidScenario(text))).toEqual(expected);
});

it("a cluster of a stack has its platform's zones, unless the stack places it", () => {
  const { stack } = parseValidScenario(`stack:
  sites: [{name: a, kind: zone}]
  services:
    placed: {architecture: active-passive, nodes: 2, platform: rds, in: [a]}
    usual: {architecture: active-passive, nodes: 2, platform: rds}`);
  expect(stack.members.map(({ own }) => countNodesByZone(own.scenario))).toEqual([[2], [1, 1]]);
});

it("gives RDS the scenario of --zones 2", async () => {
  const command = "run --platform rds --survive zone --rto 5m";
  expect((await readRequest(command)).scenario.spec).toEqual((await readRequest(`${command} --zones 2`)).scenario.spec);
});

it.each([{}, { environment: "none" }])("a plan with %j has a pair of RDS in two zones", (overrides) => {
  const { candidates } = listExportedCandidates("platform: rds\nneeds: {objectives: {rto: 5m}}", overrides);
  const zone = expect.objectContaining({ kind: "zone", nodes: 1 });
  expect(candidates.map(({ out }) => out.sites)).toContainEqual([zone, zone]);
});

it("a plan that allows one site recommends no RDS pair", { tags: "deep" }, async () => {
  const { stdout } = await runHasim("plan --platform rds --rto 5m --max-sites 1 --json".split(" "));
  expect(JSON.parse(stdout).recommendation).toBeNull();
});
