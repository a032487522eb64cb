import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { solve } from "../../src/index.js";
import { formatInputError } from "../../src/input/diagnostics/inputProblem.js";
import { renameOlderScenarioKeys } from "../../src/jobs/migration/renameOlderScenarioKeys.js";
import { parsePlanRequest } from "../../src/planner/request/planRequest.js";
import type { ScenarioOverrides } from "../../src/scenario/commandLineOverrides.js";
import { parseScenario } from "../../src/scenario/parseScenario.js";
import { buildScenarioJsonSchema } from "../../src/scenario/schema.js";
import { compileJsonSchema } from "../results/compileJsonSchema.js";

const read = (text: string, overrides?: ScenarioOverrides) =>
  parseScenario(text, "s.yaml", loadPresetCatalog(), overrides);

function readScenario(text: string, overrides?: ScenarioOverrides) {
  const parsed = read(text, overrides);
  if ("problems" in parsed) throw new Error(parsed.problems.map(formatInputError).join("\n"));
  return parsed.scenario;
}

/** The resolved scenario as plain data, in which distributions appear with their parameters. */
const resolve = (text: string, overrides?: ScenarioOverrides): unknown =>
  JSON.parse(JSON.stringify({ ...readScenario(text, overrides), inputWarnings: undefined, statedInputs: undefined }));

function listErrors(text: string, overrides?: ScenarioOverrides): string[] {
  const parsed = read(text, overrides);
  return "problems" in parsed ? parsed.problems.map(formatInputError) : [];
}

const PAIR = "architecture: active-passive\n";
const WITH_CURRENT_KEYS = `${PAIR}failover: {shifted: {by: 5s, distribution: {exponential: 20s}}}
mttr: {constant: 4h}
node: {failures: {disk: {mtbf: 100d, mttr: {mixture: [{weight: 1, distribution: 2h}]}}, hardware: {mtbf: 1y}}}
`;
const toOlderKeys = (text: string): string =>
  text
    // A constant is a bare duration under the older key.
    .replace(/mttr: {(?:constant|deterministic): (\w+)}/g, "mttr: $1")
    .replaceAll("failover:", "takeover:")
    .replaceAll("distribution:", "law:")
    .replaceAll("mttr:", "repair:")
    .replaceAll("mtbf:", "life:");

describe("mtbf, mttr, failover and distribution", () => {
  test.each([
    ["failover: 77s"],
    ["failover: {shifted: {by: 5s, distribution: 7s}}"],
    ["mttr: {mixture: [{weight: 1, distribution: 7h}]}"],
    ["mtbf: 7y"],
    ["node: {mtbf: 7y, mttr: {constant: 7h}}"],
    ["nodeClasses: [{name: old, count: 2, failures: {disk: {mtbf: 7y, mttr: {constant: 7h}}}}]"],
    ["repairContracts: {Gold: {mttr: {deterministic: 7h}}}\nrepairContract: gold"],
    ["commonCause: {every: 7y, mttr: {constant: 7h}}"],
    ["operator: {mttr: {constant: 7h}}"],
    ["network: {switch: {mtbf: 7y, mttr: {constant: 7h}}, partitions: {kind: one, mtbf: 7y, mttr: {constant: 7h}}}"],
    ["quorum: {policy: majority, witness: {mtbf: 7y, mttr: {constant: 7h}}}"],
    ["sites: [{name: a, nodes: 2, mtbf: 7y, mttr: {constant: 7h}}]"],
    ["storage: {kind: san, mtbf: 7y, head: {mtbf: 7y, mttr: {constant: 7h}}}"],
    ["replication: {mode: async, line: {kind: leased, mtbf: 7y, mttr: {constant: 7h}}}"],
  ])("in %j mean the same as their older names, and have an effect", (text) => {
    expect(resolve(PAIR + toOlderKeys(text))).toEqual(resolve(PAIR + text));
    expect(resolve(PAIR + text.replaceAll("7", "9"))).not.toEqual(resolve(PAIR + text));
  });

  test("keep their older names in the text that seeds a cluster of a stack", () => {
    const db =
      "{architecture: active-passive, failover: {shifted: {by: 1s, distribution: 2s}}, mttr: {constant: 1h}, mtbf: 1h}";
    const { own } = readScenario(`stack: {services: {db: ${db}}}`).stack.members[0];
    expect(JSON.parse(own.definition)).toMatchObject({
      node: { failures: { hardware: { life: 3600 } } },
      repair: 3600,
      takeover: { shifted: { by: 1, law: 2 } },
    });
  });

  test("replace the older names in the paths and the blocks of a plan's overrides", () => {
    const overrides = { takeover: "9s", node: "{failures: {repair: {life: 1y, repair: 2h}}}" };
    const plan = parsePlanRequest({ text: "needs: {}", fileName: "s.yaml", catalog: loadPresetCatalog(), overrides });
    expect(plan.request.overrides).toHaveProperty("failover", "9s");
    expect(plan.document).toMatchObject({
      failover: "9s",
      node: { failures: { repair: { mtbf: "1y", mttr: { deterministic: "2h" } } } },
    });
  });

  test("replace the older names in a stored scenario, but not the names that users chose", () => {
    const text = (mttr: string, failover: string) => `
stack: {services: {repair: {${mttr}, platform: {name: repmgr, settings: {failover: manual}}}}}
needs: {upgrades: [{name: x, fallback: {for: repair, to: life, ${failover}: 5min}}]}`;
    expect(renameOlderScenarioKeys(parse(text("repair: 1h", "takeover")))).toEqual(
      parse(text("mttr: {deterministic: 1h}", "failover")),
    );
  });

  test("are accepted by the published JSON Schema, which still requires one of the two names", { tags: "deep" }, () => {
    const validate = compileJsonSchema(buildScenarioJsonSchema());
    expect(validate(parse(WITH_CURRENT_KEYS))).toBe(true);
    expect(validate(parse(toOlderKeys(WITH_CURRENT_KEYS)))).toBe(true);
    expect(validate({ mtbf: "3y", node: { mttr: "4h" } })).toBe(true);
    expect(validate({ failover: { shifted: { by: "5s" } } })).toBe(false);
  });

  test("work in overrides, whichever name the file uses", () => {
    const expected = resolve(WITH_CURRENT_KEYS, { takeover: "9s", repair: "1h", "node.failures.disk.life": "9d" });
    for (const text of [WITH_CURRENT_KEYS, toOlderKeys(WITH_CURRENT_KEYS)])
      expect(resolve(text, { failover: "9s", mttr: "{constant: 1h}", "node.failures.disk.mtbf": "9d" })).toEqual(
        expected,
      );
  });

  test("leave a platform's own failover setting alone", () => {
    const { platform } = readScenario(`${PAIR}platform: repmgr`, { "platform.settings.failover": "manual" });
    expect(platform?.settings).toMatchObject({ failover: "manual" });
    // `--set takeover=9s` arrives under this path.
    const { spec } = readScenario(`${PAIR}platform: repmgr`, { "platform.settings.takeover": "9s" });
    expect(spec.takeover.stated?.mean).toBe(9);
  });

  test.each([
    ["failover: 30s\ntakeover: 20s", {}, 's.yaml:3:1 takeover: is another name for "failover", which is also set'],
    ["", { repair: "1h", mttr: "2h" }, '--mttr mttr: is another name for "repair", which is also set'],
    ["mttr: 1h\nnode: {mttr: 2h}", {}, "s.yaml:3:8 node.mttr: mttr is also set outside node"],
    ["mtbf: 1y\nnode: {failures: {os: {}}}", {}, "s.yaml:2:1 mtbf: cannot be combined with node.failures"],
    ["failover: 30", {}, "s.yaml:2:11 failover: "],
    ["takeover: {shifted: {by: 1s, law: 2}}", {}, "s.yaml:2:35 takeover.shifted.law: "],
    ["node: {failures: {os: {life: 3}}}", {}, "s.yaml:2:30 node.failures.os.life: "],
    ["mtbf: 3", {}, "s.yaml:2:7 mtbf: "],
    ["node: {MTTR: 4}", {}, "s.yaml:2:14 node.MTTR: "],
    ["failover: {shifted: {by: 1s}}", {}, " failover.shifted.distribution: is missing"],
    ["", { mtbf: "3" }, "--mtbf mtbf: "],
    ["", { failover: "30" }, "--failover-time failover: "],
  ])("an error in %j %j names the key as it was written", (text, overrides, error) => {
    expect(listErrors(PAIR + text, overrides)).toEqual([expect.stringContaining(error)]);
  });
});

describe("a node's mtbf", () => {
  const LONGHAND = `${PAIR}node: {failures: {hardware: {mtbf: 3y}}}\nmttr: 4h`;

  test.each(["mtbf: 3y\nmttr: 4h", "node: {mtbf: 3y, mttr: 4h}", "node.mtbf: 3y\nMTTR: 4h"])(
    "%j stands for a single failure mode",
    (text) => expect(resolve(PAIR + text)).toEqual(resolve(LONGHAND)),
  );

  test("gives a single node the availability MTBF / (MTBF + MTTR)", () => {
    const { availability } = solve("architecture: single", { mtbf: "1000h", mttr: "4h" });
    expect(availability.mean).toBeCloseTo(1000 / 1004, 9);
  });

  test("works for a whole stack and for one of its services", () => {
    const stack = (top: string, own: string) =>
      `${top}\nstack: {services: {web: {architecture: single, dependsOn: [db]}, db: {architecture: single, ${own}}}}`;
    expect(resolve(stack("mtbf: 3y", "node: {mtbf: 1y, mttr: 4h}"))).toEqual(
      resolve(
        stack(
          "node: {failures: {hardware: {mtbf: 3y, mttrIsOutage: true}}}",
          "node: {failures: {hardware: {mtbf: 1y, mttrIsOutage: true}}}, mttr: 4h",
        ),
      ),
    );
  });

  test("as an override replaces the file's failure modes, with a warning", () => {
    const overrides = { mtbf: "3y", mttr: "4h" };
    const classes = `${PAIR}nodeClasses: [{name: old, count: 2, failures: {os: {}, gray: {}}}]`;
    expect(resolve(classes, overrides)).toEqual(resolve(LONGHAND));
    expect(readScenario(classes, overrides).inputWarnings?.map(formatInputError)).toEqual([
      "--mtbf mtbf: replaces the scenario's failure modes (os, gray) with a single one",
    ]);
    expect(readScenario(`${PAIR}mtbf: 1y`, overrides).inputWarnings).toBeUndefined();
  });
});

describe("yes and no for an optional section", () => {
  test.each(["fencing", "backup", "autoscaling", "commonCause", "operator", "spareParts"])("%s", (key) => {
    for (const word of ["yes", "on", "true"])
      expect(resolve(`${PAIR}${key}: ${word}`)).toEqual(resolve(`${PAIR}${key}: {}`));
    // A design that says nothing of a backup is taken to have one if it needs it.
    const without = resolve(key === "backup" ? `${PAIR}backup: no` : PAIR);
    for (const word of ["no", "Off", "false"]) expect(resolve(`${PAIR}${key}: ${word}`)).toEqual(without);
    expect(resolve(`${PAIR}${key}: {}`, { [key]: "no" })).toEqual(without);
  });

  test("a service switches off what its stack sets for all", () => {
    const { stack } = readScenario("backup: yes\nstack: {services: {db: {architecture: single, backup: no}}}");
    expect(stack?.members[0]?.own).toMatchObject({ scenario: { spec: { backup: { isKept: false } } } });
  });

  test("a design that restores from a backup cannot do without one", () => {
    expect(listErrors("architecture: backup-and-restore\nbackup: no")).toEqual([
      "s.yaml:2:9 backup: cannot be switched off, because backup-and-restore needs a backup",
    ]);
  });
});

describe("suggestions for unknown names", () => {
  test.each([
    [`${PAIR}platform: stolon`, /unknown platform "stolon" .*; try "patroni", "cloudnativepg" or "repmgr"$/],
    [`${PAIR}platform: percona`, /try "innodb-cluster", "galera" or "orchestrator"$/],
    [`${PAIR}platform: keydb`, /try "sentinel" or "redis-cluster"$/],
    [`${PAIR}platform: oracle`, /unknown platform "oracle" \(hasim run --help-all lists all \d+\)$/],
    ["architecture: dr", /try "backup-and-restore", "pilot-light" or "warm-standby"$/],
    [`${PAIR}replicas: 3`, /replicas: unknown key; try "nodes"$/],
    [`${PAIR}zones: 3`, /zones: unknown key; try "sites"$/],
    [`${PAIR}timeout: 3s`, /timeout: unknown key; try "detection"$/],
    [`${PAIR}platform: {name: etcd, settings: {timeout: 1s}}`, /timeout: unknown key; try "election"$/],
    [`${PAIR}platform: {name: etcd, settings: {ttl: 1s}}`, /ttl: unknown key; valid keys here are members, /],
    [`${PAIR}ttl: 30s`, /ttl: unknown key here; it belongs under platform.settings/],
    [`${PAIR}objectives: {mttr: 1h}`, /mttr: unknown key here; it belongs at the top level/],
    [`${PAIR}failovr: 3s`, /failovr: unknown key; try "failover"$/],
    [`${PAIR}service: {failover: 3s}`, /unknown key here; it belongs at the top level/],
    [`${PAIR}zebra: 3s`, /zebra: unknown key \(hasim schema lists all keys\)$/],
    ["drill: {platform: etcd, fault: oom}", /try "kill"$/],
  ])("%j", (text, error) => expect(listErrors(text)).toEqual([expect.stringMatching(error)]));
});
