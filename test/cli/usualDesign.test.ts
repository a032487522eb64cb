// `--arch` builds the usual design, while a file has only what it states.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { formatInitScenario } from "../../src/api/init/scenarioFromAnswers.js";
import { loadScenarioAndClusterDesign } from "../../src/cli/scenarioLoading.js";
import { sampleCases } from "../sampling.js";
import { createTempFolder, runHasim } from "./runCli.js";

async function ask(line: string, files = {}, folder?: string) {
  const { stdout, stderr, code } = await runHasim([...line.split(" "), "--json"], files, folder);
  if (!stdout) throw new Error(stderr);
  return { ...JSON.parse(stdout), code };
}

const listCodes = ({ warnings }) => warnings.map(({ code }) => code);
const build = (overrides) => loadScenarioAndClusterDesign(undefined, overrides).scenario;

describe("an architecture that flags name", () => {
  it("has a quorum, fencing, storage and a backup off site", () => {
    expect(build({ architecture: "n+1" }).spec).toMatchObject({
      quorum: { policy: "majority", witness: {} },
      fencing: {},
      storage: { kind: "ceph" },
    });
  });

  it.each([
    [{ safeguards: "false" }],
    [{ state: "stateless" }],
    [{ architecture: "active-passive", "platform.name": "repmgr" }],
  ])("has no safeguards with %j", (overrides) => {
    const { spec, hasUsualSafeguards } = build({ architecture: "n+1", ...overrides });
    expect([hasUsualSafeguards, spec.fencing, spec.storage]).toEqual([undefined, undefined, undefined]);
  });

  it("keeps the values that are stated", () => {
    const { spec } = build({ architecture: "n+1", "storage.kind": "san", "fencing.action": "7s" });
    expect([spec.storage.kind, spec.fencing.action.mean]).toEqual(["san", 7]);
  });

  it("has one writer at its primary site, unless its work is stated", () => {
    const countServing = (overrides) =>
      loadScenarioAndClusterDesign(undefined, { architecture: "warm-standby", ...overrides }).design.buys.servingNodes;
    expect([{}, { nodes: "6" }, { safeguards: "false" }, { "service.need": "1" }].map(countServing)).toEqual([
      1, 1, 2, 2,
    ]);
  });

  it("gives no warning about safeguards that it does not need", async () => {
    const result = await ask("run --arch n+1 --state stateless");
    expect(JSON.stringify(result.warnings)).not.toContain("safeguards");
  });

  it("gets the key in the file that init writes", () => {
    expect(formatInitScenario("run", [{ path: ["architecture"], value: "n+1" }])).toMatch(/^safeguards: true/m);
  });

  it.each(sampleCases(3, ["run --arch warm-standby", "compare --arch single,n+1", "drill --arch n+1 --fault all"]))(
    "is the same design in the file that %s saves",
    { tags: "deep" },
    async (line) => {
      const folder = createTempFolder();
      const asked = await ask(`${line} --save q.yaml`, {}, folder);
      expect(readFileSync(join(folder, "q.yaml"), "utf8")).toContain("safeguards: true");
      expect((await ask(`${line.split(" ")[0]} q.yaml`, {}, folder)).answer.rows).toEqual(asked.answer.rows);
    },
  );

  it("is bare beside a file", async () => {
    const beside = await ask("run s.yaml --arch n+1", { "s.yaml": "nodes: 6\n" });
    const bare = await ask("run --arch n+1 --safeguards false");
    expect(beside.answer.costPerYear).toBe(bare.answer.costPerYear);
    expect(listCodes(beside)).toContain("can-split");
  });

  it("is solved with its safeguards if a Markov chain can hold them, and otherwise without", {
    tags: "deep",
  }, async () => {
    expect(listCodes(await ask("solve --arch quorum"))).toContain("assumed-safeguards");
    const large = await ask("solve --arch n+1 --nodes 4");
    const bare = await ask("solve --arch n+1 --nodes 4 --safeguards false");
    expect(listCodes(large)).toContain("assumed-bare-design");
    expect(large.answer.downtimeSecondsPerYear).toBe(bare.answer.downtimeSecondsPerYear);
  });

  it("is solved with the outages of its network, whose split brain costs what it does in a run", {
    tags: "deep",
  }, async () => {
    const flags = "--arch n+1 --nodes 4 --safeguards false --availability 99%";
    const solved = await ask(`solve ${flags}`);
    const run = await ask(`run ${flags}`);
    expect(solved.answer.downtimeSecondsPerYear / run.answer.downtimeSecondsPerYear).toBeCloseTo(1, 2);
  });

  it("is exported to PRISM without them, unless they are asked for", async () => {
    const args = ["export", "--to", "prism", "--arch", "n+1"];
    const implied = await runHasim(args);
    expect(implied).toMatchObject({ code: 0, stderr: expect.stringContaining("bare design") });
    expect(implied.stdout).toBe((await runHasim([...args, "--safeguards", "false"])).stdout);
    expect((await runHasim([...args, "--safeguards"])).code).toBe(2);
  });
});

describe("a design that can split", () => {
  it.each([
    ["--rto 2m --rpo 0s", 1],
    ["--rto 2m,network=any --rpo 0s,network=any", 0],
    ["--rto 1d --rpo 11m", 0],
    ["--rto 2m --rpo 0s --scope cluster", 0],
    ["--rto 2m --compliance years=50%", 1],
  ])("gets one verdict from run and from its table of faults with %s", { tags: "deep" }, async (targets, code) => {
    for (const command of ["run", "drill --fault all"])
      expect((await ask(`${command} --arch n+1 --nodes 4 --safeguards false ${targets}`)).code, command).toBe(code);
  });

  it("misses an RPO of zero by the writes of the losing side", async () => {
    const fixed = "--detection 4s --failover-time 20s --failover-success 100%";
    const { failureTable, code } = await ask(`run --arch active-passive --safeguards false ${fixed} --rpo 0s`);
    expect(code).toBe(1);
    // Both sides write from the failover until the end of a cut of 10m has been detected.
    expect(failureTable.find(({ cause }) => cause === "network").dataLoss).toBeCloseTo(600 + 4 - (4 + 20), 1);
  });

  it("misses its RTO within a stack", { tags: "deep" }, async () => {
    const files = { "s.yaml": "stack: {services: {db: {architecture: active-passive}}}\n" };
    expect((await ask("run s.yaml --rto 5m", files)).answer.verdict).toBe("missed");
  });

  it.each(sampleCases(2, [3, 6]))(
    "has more downtime with the network at %i nodes than with a quorum",
    { tags: "deep" },
    async (nodes) => {
      const findDowntime = async (flags: string) =>
        (await ask(`run --arch n+1 --nodes ${nodes} --safeguards false --availability 99%${flags}`)).answer
          .downtimeSecondsPerYear;
      expect((await findDowntime("")) - (await findDowntime(" --quorum majority --fencing yes"))).toBeGreaterThan(60);
    },
  );
});

it("times replicated storage by its restore from the daily backup", { tags: "deep" }, async () => {
  const { failureTable } = await ask("drill --arch n+1 --fault all --set storage.kind=ceph --set storage.restore=5h");
  expect(failureTable.find(({ fault }) => fault === "storage")).toMatchObject({
    recoveryTime: 5 * 3600,
    dataLoss: (24 + 2) * 3600,
  });
});

it("guards Sentinel with minReplicas, and not with fencing", () => {
  const { spec, platform } = build({ "platform.name": "sentinel", nodes: "5", safeguards: "true" });
  expect([spec.fencing, spec.quorum, platform.settings.minReplicas]).toEqual([undefined, undefined, 2]);
});
