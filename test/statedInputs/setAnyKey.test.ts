// @module-tag deep

import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { listScenarioFlagNames, readScenarioOverrides } from "../../src/cli/flags/scenarioFlags.js";
import { solve } from "../../src/index.js";
import { catchInputProblems } from "../../src/input/diagnostics/inputError.js";
import { getFlagOfOverride } from "../../src/scenario/overrides/flaggedFields.js";
import { parseScenario } from "../../src/scenario/parseScenario.js";
import { applyDesignControlToScenario } from "../../src/web/engine/designControls.js";
import { includeVariedDefaults, runHasim } from "../cli/runCli.js";
import { sampleCases } from "../sampling.js";

includeVariedDefaults();

const catalog = loadPresetCatalog();
const PAIR = "architecture: active-passive\n";
const STACK = "stack: {services: {storage: {architecture: single}}}";

const parseWith = (text: string, name: string, value: string) =>
  parseScenario(text, "test", catalog, { [`platform.settings.${name}`]: value });

describe("--set", () => {
  test.each([
    [PAIR, "failover=2m", { failover: "2m" }],
    [PAIR, "Manual-Recovery=2m", { manualRecovery: "2m" }],
    [PAIR, "recovery.declare=3m", { recovery: { declare: "3m" } }],
    ["gpus: 64", "checkpoints.every=2h", { checkpoints: { every: "2h" } }],
    [PAIR, "site.rack.mtbf=2y", { defaults: { "site.rack.life": "2y" } }],
    [PAIR, "defaults.fencing.action=9s", { defaults: { "fencing.action": "9s" } }],
    [PAIR, "node.failures.os.mtbf=2y", { node: { failures: { hardware: {}, os: { mtbf: "2y" }, application: {} } } }],
    [
      `${PAIR}node: {failures: {os: {mtbf: 1y}}}`,
      "failures.os.mtbf=2y",
      { node: { failures: { os: { mtbf: "2y" } } } },
    ],
    [`${PAIR}sites: [{name: east, nodes: 2}]`, "sites.east.mtbf=2y", { sites: [{ name: "east", mtbf: "2y" }] }],
    [
      `${PAIR}quorum: {witness: cloud}`,
      "quorum.witness.mtbf=2y",
      { quorum: { witness: { kind: "cloud", mtbf: "2y" } } },
    ],
    [`${PAIR}standby: cold`, "standby.latent=9%", { standby: "cold", defaults: { "standby.latent": "9%" } }],
    [`${PAIR}prices: cloud`, "prices.staffHour=$9", { prices: { like: "cloud", staffHour: "$9" } }],
    [`${PAIR}environment: cloud`, "prices.staffHour=$9", { prices: { like: "cloud" } }],
    ["platform: pacemaker", "fencing=9s", { platform: { settings: { fencing: "9s" } } }],
    ["platform: pacemaker", "scenario.fencing={}", { fencing: {} }],
    ["platform: patroni", "platforms.patroni.ttl=40s", { platform: { settings: { ttl: "40s" } } }],
    [STACK, "storage.mttr=9h", { stack: { services: { storage: { mttr: "9h" } } } }],
    [STACK, "failures.os.mtbf=2y", { defaults: { "failures.os.life": "2y" } }],
    [STACK, "recovery.declare=3m", { defaults: { "recovery.declare": "3m" } }],
  ])("%j with %s", (text, setting, document) => {
    expect(parseWith(text, ...setting.split("="))).toMatchObject({ document });
  });

  test.each([
    ["failovr", "failover"],
    ["failover-time", "failover"],
    ["recovery.declar", "recovery.declare"],
    ["failure.os.mtbf", "failures.os.mtbf"],
    ["reboot", "failures.os.mttr"],
    ["rto", "objectives.rto"],
    ["declare", "backup.declare"],
  ])("suggests a key that works for %s", (name, suggestion) => {
    expect(parseWith(PAIR, name, "9h").problems).toMatchObject([{ file: "--set", path: name, suggestion }]);
    expect(parseWith(PAIR, suggestion, "9h").problems).toBeUndefined();
  });

  test("takes a default with its own value and the ends of its range, and rejects nonsense", () => {
    const wrong = sampleCases(25, [...catalog.presets.values()]).flatMap(({ id, value, low = value, high = value }) => {
      const isAccepted = (one) => !parseWith(PAIR, `defaults.${id}`, JSON.stringify(one)).problems;
      return [...[value, low, high].filter((one) => !isAccepted(one)), ...["-1x", -1].filter(isAccepted)].map(
        (one) => `${id} ${JSON.stringify(one)}`,
      );
    });
    expect(wrong).toEqual([]);
  });

  test("takes each default that an example assumes, under the name that it is listed by", () => {
    const seen = new Set<string>();
    const examples = readdirSync("scenarios", { recursive: true })
      .filter((file) => file.endsWith(".yaml"))
      .sort();
    const wrong = sampleCases(12, examples).flatMap((file) => {
      const text = readFileSync(`scenarios/${file}`, "utf8");
      const { scenario, isForPlan } = parseScenario(text, file, catalog);
      if (!scenario || scenario.stack || isForPlan) return [];
      return scenario.assumptions.flatMap(({ what, preset, kind }) => {
        if (kind !== "quantity" || seen.has(what + preset)) return [];
        seen.add(what + preset);
        const parsed = parseWith(text, what, JSON.stringify(catalog.presets.get(preset).value));
        const isReplaced = parsed.scenario?.assumptions.every((other) => other.what !== what);
        return isReplaced ? [] : `${file} ${what} ${parsed.problems?.[0].message}`;
      });
    });
    expect(seen.size).toBeGreaterThan(0);
    expect(wrong).toEqual([]);
  });

  test("reports the settings of a planned move or a lost host that contradict each other", () => {
    expect(parseWith("platform: cloudnativepg", "gracePeriod", "1s").problems).toMatchObject([{ file: "--set" }]);
    expect(parseWith("platform: aurora", "orderedFrom", "15s").problems).toMatchObject([{ file: "--set" }]);
  });

  test("is not named for a field that has a flag", () => {
    const fields = listScenarioFlagNames().flatMap((flag) =>
      Object.keys(catchInputProblems(() => readScenarioOverrides({ [flag]: "1s" }))),
    );
    expect(fields.filter((field) => field !== "problems" && getFlagOfOverride(field) === "--set")).toEqual([]);
  });
});

describe("a stated default", () => {
  const SERVER =
    "architecture: single\nenvironment: none\nnode: {failures: {os: {detection: immediate, recovery: in-place}}}";

  test("gives the availability of its closed form in the library", () => {
    const overrides = { "defaults.failures.os.mtbf": "99h", "defaults.failures.os.mttr": "1h" };
    expect(solve(SERVER, overrides).availability.mean).toBeCloseTo(0.99, 9);
  });

  test("is written into the scenario on the page", () => {
    const { scenario } = applyDesignControlToScenario(PAIR, undefined, PAIR, "set", "failures.os.mtbf = 99h");
    const { modes } = parseScenario(scenario, "", catalog).scenario.spec.classes[0];
    expect(modes.find(({ name }) => name === "os").life.mean).toBe(99 * 3600);
  });

  test("keeps its spread if only its mean is set", () => {
    const text = "architecture: warm-standby";
    const usual = parseScenario(text, "test", catalog).scenario.spec.recovery.declare;
    const { mean, variance } = parseWith(text, "recovery.declare.mean", `${2 * usual.mean}s`).scenario.spec.recovery
      .declare;
    expect(usual.variance).toBeGreaterThan(0);
    expect([mean / usual.mean, variance / usual.variance]).toEqual([expect.closeTo(2, 6), expect.closeTo(4, 6)]);
  });

  test("may be a price in the currency of the exchange rate", async () => {
    const cost = async (price) => {
      const args = "solve --arch single --host power=1kW --exchange-rate 0.5EUR --reboot-time 9m --json --power-price";
      return JSON.parse((await runHasim([...args.split(" "), price])).stdout).cost.infrastructure;
    };
    expect((await cost("1.31EUR")) - (await cost("0.31EUR/kWh"))).toBeCloseTo(365.25 * 24, 2);
  });

  test("tells two stacks apart", async () => {
    const stack = "environment: none\nstack: {services: {a: {architecture: single, node: {failures: {os: {}}}}}}";
    const files = { "a.yaml": stack, "b.yaml": `${stack}\ndefaults: {failures.os.mtbf: 0.1y}` };
    const { results } = JSON.parse((await runHasim(["compare", "a.yaml", "b.yaml", "--json"], files)).stdout);
    const [usual, frail] = results.map(({ outagesPerYear }) => outagesPerYear);
    expect(frail.high / usual.low).toBeGreaterThan(9.99);
    expect(frail.low / usual.high).toBeLessThan(10);
  });
});
