import fc from "fast-check";
import { expect, it } from "vitest";
import { parseScenario } from "../../src/scenario/parseScenario.js";
import { runHasim } from "../cli/runCli.js";
import { listExportedCandidates } from "../planner/safeguardHelpers.js";
import { sampleCases } from "../sampling.js";
import { shippedCatalog } from "./fixtures.js";

/** The settings with which each vendor's documentation turns on synchronous replication. */
const SETTINGS = {
  patroni: { synchronousMode: true },
  repmgr: { syncStandbys: 1 },
  cloudnativepg: { syncStandbys: 1 },
  orchestrator: { syncReplicas: 1 },
  "pg-auto-failover": {},
  "sql-server": {},
  rds: {},
  aurora: {},
};
const SYNC = { replication: { mode: "sync" } };

const inDomains = (counts: readonly number[], kind = "zone") => ({
  architecture: "active-passive",
  nodes: counts.reduce((a, b) => a + b),
  ...(counts.length > 1 && { sites: counts.map((nodes, i) => ({ name: "abcd"[i], kind, nodes })) }),
});

function build(document: object) {
  const parsed = parseScenario(JSON.stringify(document), "s.yaml", shippedCatalog);
  if ("problems" in parsed) throw new Error(parsed.problems[0]!.message);
  return parsed.scenario;
}

async function ask(command: string, document: object) {
  const { code, stdout, stderr } = await runHasim(`${command} --json`.split(" "), {
    "s.yaml": JSON.stringify(document),
  });
  expect(stdout, stderr).not.toBe("");
  return { code, ...JSON.parse(stdout) };
}

const listVerdicts = ({ assessment }) => assessment.targets.map(({ name, verdict }) => `${name} ${verdict}`);

const systems = fc
  .record({
    name: fc.constantFrom(...(Object.keys(SETTINGS) as (keyof typeof SETTINGS)[])),
    counts: fc.array(fc.integer({ min: 1, max: 2 }), { minLength: 1, maxLength: 3 }),
    scope: fc.constantFrom("cluster", "infrastructure"),
  })
  .filter(({ counts }) => counts.length > 1 || counts[0]! > 1)
  // RDS has at most two standbys.
  .filter(({ name, counts }) => name !== "rds" || inDomains(counts).nodes <= 3)
  .map(({ name, counts, scope }) => {
    const cluster = { ...inDomains(counts), scope };
    const bySetting = { ...cluster, platform: { name, settings: SETTINGS[name] } };
    return { bySetting, bySection: { ...cluster, platform: { name }, ...SYNC } };
  });

it("builds one system from the section and from the platform's setting", () => {
  const describe = (document: object) => {
    const { spec, platform, environment, assumptions } = build(document);
    return JSON.stringify([spec, platform!.settings, platform!.assumptions, environment, assumptions]);
  };
  fc.assert(
    fc.property(systems, ({ bySetting, bySection }) => {
      expect(describe(bySection)).toBe(describe(bySetting));
    }),
    { numRuns: 30 },
  );
});

it("gives both spellings in a stack the same outages of the environment", () => {
  const inStack = (service: object) =>
    JSON.stringify(build({ stack: { services: { db: { ...inDomains([3]), ...service } } } }).environment);
  expect(inStack({ platform: { name: "patroni", settings: SETTINGS.patroni } })).toBe(
    inStack({ platform: "patroni", ...SYNC }),
  );
});

it("keeps stated values", () => {
  const onPatroni = (settings: object, rest: object) =>
    build({ ...inDomains([2]), platform: { name: "patroni", settings }, ...rest });
  expect(onPatroni({ synchronousMode: false }, SYNC).platform!.settings).toMatchObject({ synchronousMode: false });
  expect(onPatroni({ syncStandbys: 1 }, SYNC).platform!.settings).toMatchObject({ synchronousMode: false });
  expect(onPatroni(SETTINGS.patroni, { storage: { kind: "san" } }).spec.replication).toBeUndefined();
  expect(onPatroni({}, { replication: { mode: "sync", stall: "5s" } }).spec.replication!.stall!.mean).toBe(5);
});

it("leaves the replication to a standby site as it is", () => {
  const document = { architecture: "warm-standby", platform: { name: "patroni", settings: SETTINGS.patroni } };
  expect(build(document).spec.replication!.stall).toBeUndefined();
  expect(build({ ...document, platform: "patroni", ...SYNC }).platform!.settings).toMatchObject({
    synchronousMode: false,
  });
});

it.each([
  ["patroni", []],
  ["repmgr", []],
  ["aurora", []],
  ["sql-server", ["replication.sql-server.stall"]],
  ["rds", []],
])("assumes a wait for a failed standby only if %s has no rule for it", (platform, presets) => {
  const { assumptions } = build({ ...inDomains([2]), platform, ...SYNC });
  expect(assumptions.filter(({ what }) => what === "replication.stall").map(({ preset }) => preset)).toEqual(presets);
});

it.each(
  sampleCases(3, [
    [{ name: "patroni" }, [2, 2], ["rto inconclusive", "rpo met"]],
    [{ name: "patroni", settings: { synchronousNodeCount: 2 } }, [2, 2], ["rto met", "rpo met"]],
    [{ name: "patroni" }, [1, 1, 1], ["rto met", "rpo met"]],
    [{ name: "cloudnativepg" }, [2, 2], ["rto met", "rpo inconclusive"]],
  ]),
)("judges the loss of a zone on %j with nodes %j", { tags: "deep" }, async (platform, counts, verdicts) => {
  const document = { ...inDomains(counts), platform, ...SYNC };
  const result = await ask("run s.yaml --survive zone --rto 10m --rpo 0s", document);
  expect(listVerdicts(result).filter((line: string) => /^r[tp]o \w+$/.test(line))).toEqual(verdicts);
});

it("passes a target that does not cover the zone", { tags: "deep" }, async () => {
  const document = { ...inDomains([2, 2]), platform: "patroni", ...SYNC };
  expect((await ask("run s.yaml --rto node=10m", document)).code).toBe(0);
});

it("gives the worst outcome in the table of faults", { tags: "deep" }, async () => {
  const { failureTable } = await ask("drill s.yaml --fault all", { ...inDomains([3]), platform: "patroni", ...SYNC });
  // The second server is one of two standbys.
  expect(failureTable.find(({ fault }) => fault === "two-at-once")).toMatchObject({
    outcome: "stops",
    outcomeShare: 0.5,
    unknown: ["recoveryTime"],
  });
});

it("adds the synchronous standbys that a layout needs as a safeguard", () => {
  const count = (counts: number[]) =>
    build({ ...inDomains(counts), platform: "patroni", safeguards: true }).platform!.settings;
  expect(count([3, 2])).toMatchObject({ synchronousMode: true, synchronousNodeCount: 3 });
  expect(count([1, 1, 1])).toMatchObject({ synchronousMode: true, synchronousNodeCount: 1 });
});

it.each([
  ["cloudnativepg", {}, 3],
  ["orchestrator", {}, 3],
  ["cloudnativepg", { dataDurability: "preferred" }, 2],
])("offers a sync replica on %s with %j and %i nodes", { tags: "deep" }, (name, settings, nodes) => {
  const { candidates } = listExportedCandidates(
    JSON.stringify({ platform: { name, settings }, needs: { objectives: { rto: "5m", rpo: "0s" } } }),
  );
  const synchronous = candidates.filter(({ out }) => out.replication?.mode === "sync");
  expect(synchronous.map(({ out }) => out.nodes)).toContain(nodes);
});
