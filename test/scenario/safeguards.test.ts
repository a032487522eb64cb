import { describe, expect, it } from "vitest";
import { ARCHITECTURES } from "../../src/architectures/registry.js";
import { check, simulate, stack } from "../../src/index.js";
import { parseScenario } from "../../src/scenario/parseScenario.js";
import { findSplitBrainRisk } from "../../src/scenario/safeguards/splitBrain.js";
import { runHasim } from "../cli/runCli.js";
import { listExportedCandidates } from "../planner/safeguardHelpers.js";
import { sampleCases } from "../sampling.js";
import { shippedCatalog } from "./fixtures.js";

function build(document, overrides = {}) {
  const parsed = parseScenario(JSON.stringify(document), "x.yaml", shippedCatalog, overrides);
  if ("problems" in parsed) throw new Error(parsed.problems.map(({ message }) => message).join("\n"));
  return parsed.scenario;
}

const PAIR = { architecture: "active-passive" };
const SYNC_PAIR = { ...PAIR, replication: { mode: "sync" } };
const TWO_SITES = ["east", "west"].map((name) => ({ name, kind: "site", nodes: 1 }));

describe("the default failover time", () => {
  it.each([
    ["a sync replica", SYNC_PAIR, 15],
    ["an async replica on a warm standby", { ...PAIR, replication: { mode: "async" }, standby: "warm" }, 15],
    ["the replica that two sites imply", { ...PAIR, sites: TWO_SITES }, 15],
    ["a quorum", { architecture: "quorum" }, 15],
    ["shared storage", PAIR, 30],
    ["a shared spare", { architecture: "n+1", nodes: 6 }, 30],
    ["a cold standby", { ...SYNC_PAIR, standby: "cold" }, 30],
    ["a stateless quorum", { architecture: "quorum", state: "stateless" }, 30],
    ["a stated time", { ...SYNC_PAIR, failover: "40s" }, 40],
    ["a stated default", { ...SYNC_PAIR, defaults: { "operations.takeover": "50s" } }, 50],
  ])("with %s", (_, document, seconds) => {
    expect(build(document).spec.takeover.law.mean).toBeCloseTo(seconds);
  });

  it("can be set by the id of its preset, which begins like the key safeguards", () => {
    const { spec } = build(SYNC_PAIR, { "platform.settings.safeguards.promotion": "7s" });
    expect(spec.takeover.law.mean).toBe(7);
  });
});

it("a standby site has the lag of its kind of replica, whether or not its mode is stated", () => {
  const implied = { architecture: "pilot-light", recovery: { replica: "vm" } };
  const [lag, stated] = [implied, { ...implied, replication: { mode: "async" } }].map(
    (document) => build(document).spec.replication!.lag!.mean,
  );
  expect(lag).toBeGreaterThan(60);
  expect(stated).toBe(lag);
});

it("three nodes that need a majority lose it before their writes stall", () => {
  const findStall = (fields) => build({ ...SYNC_PAIR, nodes: 3, ...fields }).spec.replication!.stall!.mean;
  expect(findStall({ quorum: "majority" })).toBe(0);
  for (const fields of [{}, { quorum: "dynamic" }, { nodes: 2, quorum: { witness: "node" } }])
    expect(findStall(fields)).toBeCloseTo(30);
});

describe("safeguards: true", () => {
  const protect = (document, overrides = {}) => build({ ...document, safeguards: true }, overrides);

  it.each(ARCHITECTURES.map(({ name }) => name))("leaves %s safe, unless it said that it could not", (architecture) => {
    const before = findSplitBrainRisk(build({ architecture }));
    const after = protect({ architecture });
    expect(findSplitBrainRisk(after) !== undefined).toBe(before?.isPreventable === false);
    expect(after.spec.backup.isKept).toBe(true);
  });

  it.each([
    { architecture: "multi-site" },
    { architecture: "active-active", storage: "san" },
    { platform: "cassandra" },
    { architecture: "quorum", platform: "keepalived", state: "stateful" },
  ])("cannot make %j safe", (document) => {
    expect(findSplitBrainRisk(protect(document))).toMatchObject({ isPreventable: false });
  });

  it("gives each design what a plan gives it", () => {
    const { candidates } = listExportedCandidates("needs: {services: [{count: 3}]}\nscope: cluster");
    const plain = candidates.filter(({ settings }) => settings === null);
    expect(new Set(plain.map(({ architecture }) => architecture)).size).toBeGreaterThan(3);
    for (const { architecture, nodes, repairContract, scenario } of plain)
      expect(JSON.stringify(protect({ architecture, nodes, repairContract }).spec)).toBe(JSON.stringify(scenario.spec));
  });

  it("keeps what is stated", () => {
    const stated = {
      architecture: "n+1",
      nodes: 4,
      storage: "san",
      fencing: { action: "9s" },
      backup: { every: "6h", in: "on-site" },
    };
    const { spec } = protect({ ...stated, quorum: { witness: "disk" } });
    const own = build({ ...stated, quorum: { witness: "disk" } }).spec;
    expect(JSON.stringify(spec)).toBe(JSON.stringify(own));
    expect(protect(stated, { "quorum.witness": "none" }).spec.quorum!.witness).toBeUndefined();
  });

  it("counts the interval of the backup that it adds as an assumption, and still refuses a longer backup", () => {
    const isAssumed = (fields) =>
      protect({ ...PAIR, ...fields }).assumptions.some(({ what }) => what === "backup.every");
    expect([isAssumed({}), isAssumed({ backup: { every: "24h" } })]).toEqual([true, false]);
    expect(() => protect({ ...PAIR, backup: { takes: "30h" } })).toThrow("must not exceed backup.every");
  });

  it("adds no section that is stated as no", () => {
    const { spec } = protect({ architecture: "n+1", nodes: 3, fencing: "no" }, { backup: "no" });
    expect([spec.quorum?.policy, spec.fencing, spec.backup.isKept]).toEqual(["majority", undefined, false]);
  });

  it("keeps the replica at another site asynchronous, and gives four members a witness", () => {
    expect(protect({ ...PAIR, sites: TWO_SITES }).spec.replication!.lag).toBeDefined();
    expect(protect({ architecture: "quorum", nodes: 4 }).spec.quorum!.witness).toBeDefined();
  });

  it("leaves out what is waived", () => {
    const { spec } = protect({ architecture: "n+1", needs: { safeguards: { waive: ["fencing", "backup"] } } });
    expect([spec.quorum, spec.fencing, spec.backup.isKept, spec.storage?.kind]).toEqual([
      undefined,
      undefined,
      false,
      "ceph",
    ]);
  });

  it("is not implied by the need that only bills", () => {
    const { spec } = build({ ...PAIR, needs: { safeguards: { required: true } } });
    expect([spec.quorum, spec.replication]).toEqual([undefined, undefined]);
  });

  it("bills a cluster in a stack as it does alone", { tags: "deep" }, () => {
    const db = { architecture: "n+1", nodes: 2 };
    const alone = simulate({ ...db, safeguards: true }).cost;
    expect(alone.lines.map(({ item }) => item)).toEqual(
      expect.arrayContaining(["witness", "fencing", "backupStorage"]),
    );
    expect(stack({ safeguards: true, stack: { services: { db } } }).cost.infrastructure).toBeCloseTo(
      alone.infrastructure,
    );
  });
});

it.each([
  [{ architecture: "active-passive" }, "is only for active-active"],
  [{ architecture: "active-active", storage: "san" }, "no shared storage"],
  [{ architecture: "active-active", platform: "galera" }, "on a platform"],
])("majority writes are refused for %o", (document, message) => {
  expect(check({ ...document, quorum: { majorityWrites: true } })).toEqual([
    expect.objectContaining({ path: "quorum.majorityWrites", message: expect.stringContaining(message) }),
  ]);
});

describe("the command", { tags: "deep" }, () => {
  const run = async (command, files = {}) => (await runHasim(command.split(" "), files)).stdout.replace(/\s+/g, " ");
  const LINE = /split brain( is possible[^.]*\. To prevent it, use | \()--safeguards/gi;

  it.each(
    sampleCases(7, [
      "run --arch n+1 --nodes 6",
      "run --arch active-passive",
      "run --arch active-active --nodes 5",
      "drill --arch n+m --fault all",
      "drill --arch n+1 --fault partition",
      "sweep --arch n+1 --vary nodes=2,3",
      "compare --arch n+1,active-passive --services 2",
    ]),
  )("%s names the flag once, and the flag removes the risk", async (command) => {
    expect((await run(`${command} --safeguards false`)).match(LINE)).toHaveLength(1);
    for (const flag of ["", " --safeguards"]) expect(await run(command + flag)).not.toMatch(/split brain/i);
  });

  it.each(sampleCases(3, ["active-passive", "active-active --nodes 4", "n+1 --nodes 6"]))(
    "simulated partitions split %s only without safeguards",
    { tags: "deep" },
    async (design) => {
      const countSplits = async (flags) =>
        JSON.parse(await run(`run --arch ${design} --partitions 12/y,20m --precision 25% --json${flags}`)).splitBrain
          .incidentsPerYear.mean;
      expect(await countSplits(" --safeguards false")).toBeGreaterThan(1);
      expect((await countSplits(" --safeguards")) ?? 0).toBe(0);
    },
  );

  it("takes the flag before a file, and lets it turn the key off", async () => {
    const files = { "a.yaml": "architecture: n+1", "b.yaml": "architecture: n+1\nsafeguards: true" };
    const [flagged, keyed, off] = await Promise.all(
      ["--safeguards a.yaml", "b.yaml", "b.yaml --safeguards no"].map((rest) => run(`run ${rest}`, files)),
    );
    expect(flagged).toBe(keyed);
    expect(off).toMatch(LINE);
  });

  it.each(["--arch n+1 --safeguards false --waive backup", "--arch n+1 --state stateless --safeguards"])(
    "%s has no effect",
    async (flags) => {
      expect(await run(`run ${flags}`)).toMatch(/--(waive|safeguards) has no effect/);
    },
  );
});
