import { describe, expect, it } from "vitest";
import { runHasim } from "../cli/runCli.js";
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

describe("the commands", { tags: "deep" }, () => {
  it.each([
    "run --platform rds --survive zone --rto 5m",
    "run --platform aurora --prices cloud --safeguards --details",
    "drill --platform rds --fault all --rto 5m",
  ])("%s passes, with the answer of --zones 2", { tags: "release" }, async (command) => {
    const usual = await runHasim(command.split(" "));
    const stated = await runHasim(`${command} --zones 2`.split(" "));
    expect([usual.code, usual.stdout]).toEqual([0, stated.stdout]);
  });

  it.each(["", "--environment none", "--environment datacenter", "--third-site false --survive none"])(
    "a plan for RDS has one instance in each of two zones: %s",
    { tags: "release" },
    async (flags) => {
      const { stdout } = await runHasim(`plan --platform rds --rto 5m --json ${flags}`.trim().split(" "));
      const zone = { kind: "zone", nodes: 1 };
      expect(JSON.parse(stdout).recommendation.scenario.sites).toMatchObject([zone, zone]);
    },
  );

  it("a plan that allows one site recommends no RDS pair", async () => {
    const { stdout } = await runHasim("plan --platform rds --rto 5m --max-sites 1 --json".split(" "));
    expect(JSON.parse(stdout).recommendation).toBeNull();
  });
});
