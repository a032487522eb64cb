// @module-tag deep

import { expect, it } from "vitest";
import { chooseRecommendation } from "../../../src/planner/clusterPlan.js";
import { getPlatform, PLATFORM_REGISTRY } from "../../../src/platforms/registry.js";
import { listInfrastructureItems } from "../../../src/study/cost/annualCost.js";
import { runHasim } from "../../cli/runCli.js";
import { choosePlan } from "../../corpus/answerPlan.js";
import { sampleCases } from "../../sampling.js";
import { shippedCatalog } from "../../scenario/fixtures.js";

async function ask(command, files = {}) {
  const { code, stdout, stderr } = await runHasim(`${command} --json`.split(" "), files);
  expect(stdout, stderr).not.toBe("");
  return { code, ...JSON.parse(stdout) };
}
const listCodes = ({ warnings }) => warnings.map(({ code }) => code);

// The default lag is exponential with a mean of 1s, so 90% of failovers lose less than 2.3s.
it.each([
  ["--platform patroni --rpo 2s", 1],
  ["--platform patroni --rpo 4s", 0],
])("run and drill count the default mode: %s", async (flags, code) => {
  for (const command of ["run", "drill"]) {
    const result = await ask(`${command} ${flags}`);
    expect([result.code, result.failureTable.some(({ verdict }) => verdict === "missed")]).toEqual([code, code === 1]);
  }
});

it.each([
  ["proxmox", true],
  ["patroni", false],
])("a stated sync replica on %s confirms no RPO if it takes an add-on: %s", async (platform, warns) => {
  const result = await ask(
    `run --arch active-passive --nodes 3 --platform ${platform} --set replication.mode=sync --rpo 0s --runs 20`,
  );
  expect([result.code, listCodes(result).includes("platform-lacks-mode")]).toEqual([warns ? 1 : 0, warns]);
});

it.each(sampleCases(2, ["kafka --set replicationFactor=1", "cassandra --set consistency=one"]))(
  "no RPO is confirmed on %s",
  async (flags) => {
    for (const command of ["run --runs 20", "drill --trials 20"])
      expect((await ask(`${command} --platform ${flags} --rpo 0s`)).code).toBe(1);
  },
);

function plan(text) {
  const outcome = chooseRecommendation({ text, fileName: "x.yaml", catalog: shippedCatalog });
  expect(outcome.problems).toBeUndefined();
  return outcome.chosen?.candidate;
}
const planOn = (platform, objectives, more = "") =>
  plan(`needs: {objectives: {${objectives}}, constraints: {platforms: [${platform}]}, ${more}}`);
const countBought = ({ scenario, design }, item) =>
  listInfrastructureItems(scenario, design).find(({ name }) => name === item)?.quantity ?? 0;

it.each(
  sampleCases(2, [
    ["proxmox", 3],
    ["vsphere", 2],
  ]),
)("%s loses nothing with %i copies on its nodes, and pays for them", (platform, copies) => {
  const chosen = planOn(platform, "rto: 15m, rpo: 0s", "data: {size: 4TB}");
  expect([chosen.nodes, chosen.scenario.spec.storage.isOnNodes]).toEqual([copies, true]);
  expect([countBought(chosen, "dataStorage"), countBought(chosen, "sharedStorage")]).toEqual([4 * copies, 0]);
});

it("RDS is rented, and its remote replica runs", () => {
  const { scenario } = planOn("rds", "rto: {node: 5m, region: 4h}, rpo: 5m", "survive: region");
  expect([scenario.prices.name, scenario.siteLoss.recovery.strategy]).toEqual(["cloud", "warm-standby"]);
  expect(scenario.siteLoss.recovery.lag.mean).toBeGreaterThan(1);
});

it.each([
  ["", 2],
  ["sites: {max: 1}", 0],
  ["today: {architecture: active-passive}", 0],
])("a plan for a cloud with {%s} names %i zones", (more, zones) => {
  const chosen = plan(`prices: cloud\nneeds: {objectives: {rto: 2m, rpo: 0s}, ${more}}`);
  expect(chosen.scenario.spec.sites?.length ?? 0).toBe(zones);
  expect(countBought(chosen, "crossZoneTraffic") > 0).toBe(zones > 0);
});

it("a stateless service survives a zone behind one load balancer", () => {
  const chosen = plan(`prices: cloud
needs: {services: [{kind: stateless, demand: 600/s, capacityPerNode: 500/s}], survive: zone, objectives: {rto: 5m}}`);
  expect([chosen.architecture, chosen.scenario.spec.sites.length]).toEqual(["active-active", 3]);
});

it.each(
  sampleCases(
    40,
    Object.keys(PLATFORM_REGISTRY).filter((name) => getPlatform(name).runs.length > 0),
  ),
)("run confirms the plan for %s, without a warning about the platform", async (name) => {
  const { runs, writtenEverywhere } = getPlatform(name);
  const data = runs.includes("sharesLoad") && !writtenEverywhere ? "--state stateless" : "--rpo 20m";
  // A plan considers Cassandra only if fencing is waived, and its default level confirms no RPO.
  const settings = name === "cassandra" ? " --platform cassandra --set consistency=quorum --waive fencing" : "";
  const { assessment, scenario } = await choosePlan(
    `plan --platforms ${name} --rto 30m,storage=any ${data}${settings}`,
  );
  expect(assessment.targets.filter(({ verdict }) => verdict !== "met")).toEqual([]);
  const { code, stdout } = await runHasim(["run", "plan.yaml", "--json"], { "plan.yaml": JSON.stringify(scenario) });
  expect([
    code,
    listCodes(JSON.parse(stdout)).filter((warning) =>
      /^(beyond-platform|platform-lacks-mode|survives-no-loss)/.test(warning),
    ),
  ]).toEqual([0, []]);
});
