// @module-tag deep
import { describe, expect, test } from "vitest";
import type { AssumedDefault } from "../../src/input/presets/assumedDefault.js";
import { buildBestAndWorstCasePresets } from "../../src/input/presets/bestAndWorstCase.js";
import {
  formatPresetValue,
  listPresetNames,
  overridePreset,
  parsePresetCatalog,
} from "../../src/input/presets/catalog.js";
import { createPresetDefaultsTracker } from "../../src/input/presets/defaultsTracker.js";
import { parseYaml } from "../../src/input/yaml/parseYaml.js";
import { listPresetHalfRanges } from "../../src/planner/advice/sensitivity/assumptions/presetRange.js";
import { parseScenario } from "../../src/scenario/parseScenario.js";
import { presetToPrice, resolvePriceList } from "../../src/scenario/prices/priceLists.js";
import { sampleCases } from "../sampling.js";
import { shippedCatalog } from "./fixtures.js";

const ids = [...shippedCatalog.presets.keys()];

describe("the shipped presets", () => {
  test("each has a source and a grade", () => {
    expect(ids.length).toBeGreaterThan(40);
    for (const { source, grade } of shippedCatalog.presets.values()) {
      expect(source.length).toBeGreaterThan(5);
      expect(["measured", "vendor", "assumed"]).toContain(grade);
    }
  });

  test("the best case has the longer lifetimes and the higher success rates", () => {
    const used = ids.map((preset) => ({ preset }) as AssumedDefault);
    const { best } = buildBestAndWorstCasePresets(shippedCatalog, used);
    // The half of each range that lies toward its best case. An interval between backups or drills is no lifetime.
    const halves = [...shippedCatalog.presets.values()]
      .flatMap((one) =>
        listPresetHalfRanges({ ...one, low: one.low && best.presets.get(one.id)!.value, high: one.value }),
      )
      .filter(({ preset, kind }) => kind === "success" || preset.id.endsWith(".life"));
    expect(halves.length).toBeGreaterThan(30);
    expect(halves.filter(({ assumed, limit }) => limit < assumed).map(({ preset }) => preset.id)).toEqual([]);
  });

  test("none is called measured if its source is fitted, assumed, second-hand, model-labelled or a talk", () => {
    const measured = [...shippedCatalog.presets.values()].filter((one) => one.grade === "measured" && !one.derived);
    const indirect = /derived|fitted|assumed|as (quoted|cited|reported)|model-labelled|Jeff Dean/i;
    expect(measured.length).toBeGreaterThan(0);
    expect(measured.filter(({ id, source }) => indirect.test(source) || id.endsWith(".release"))).toEqual([]);
  });

  test("no price is derived, which a line of costs could not show", () => {
    const prices = [...shippedCatalog.presets.values()].filter(({ value }) => String(value).startsWith("$"));
    expect(prices.length).toBeGreaterThan(10);
    expect(prices.filter(({ derived }) => derived)).toEqual([]);
  });

  test("there are four repair contracts, each with a repair distribution and crews", () => {
    const contracts = listPresetNames(shippedCatalog, "repair");
    expect(contracts).toEqual(["four-hour", "next-business-day", "spare-on-shelf", "cloud-replace"]);
    const defaults = createPresetDefaultsTracker(shippedCatalog);
    for (const name of contracts) {
      expect(defaults.law("repair", `repair.${name}.law`)).toBeDefined();
      expect(defaults.crews("crews", `repair.${name}.crews`)).toBeGreaterThanOrEqual(1);
    }
  });

  test("prices are valid, in one currency per list, and within their range", () => {
    for (const list of listPresetNames(shippedCatalog, "prices"))
      expect(resolvePriceList(shippedCatalog, list).currency).toBe("USD");
    for (const preset of shippedCatalog.presets.values()) {
      if (!/^prices|\.price$/.test(preset.id)) continue;
      const at = (value: unknown) => presetToPrice({ ...preset, value }).amount;
      const { value, low = value, high = value } = preset;
      expect(at(low) <= at(value) && at(value) <= at(high), preset.id).toBe(true);
    }
  });

  // `low` and `high` are parsed only when a default is described, so a typo in one would otherwise surface only for a
  // user.
  test.each(ids.filter((id) => !/^prices|\.price$/.test(id)))("%s works at its low and its high", (id) => {
    const { low, high } = shippedCatalog.presets.get(id) ?? {};
    const text = `architecture: n+1
nodes: 6
standby: {latent: ${id === "standby.latent" ? "5%" : "10%"}}
node: {failures: {hardware: {parts: {count: 2}}, os: {}, application: {}}}
network: {racks: [{name: A, nodes: 3}, {name: B, nodes: 3}], switch: {}, nic: {}}
quorum: {witness: ${/^witness\.(disk|cloud)\./.exec(id)?.[1] ?? "node"}}
fencing: {}
repairContract: ${id.startsWith("repair.") ? id.split(".")[1] : "four-hour"}
`;
    for (const end of [low, high]) {
      if (end === undefined) continue;
      expect(parseScenario(text, "x.yaml", overridePreset(shippedCatalog, id, end))).toHaveProperty("scenario");
    }
  });

  const STEPS = ["failover", "promote", "redirect", "scaleUp", "restore", "replay", "verify"];
  const around = ids.filter(
    (id) =>
      /^(site|storage|volume|recovery|corruption|disruption|operator|cascade|commonCause|failures\.(gray|flapping))\./.test(
        id,
      ) &&
      !id.endsWith("onlyIfNamed") &&
      // Only a whole site has these, and badDays.test.ts plans one at both their ends.
      // The rate of a lost region enters only a price, and unpreparedRecovery.test.ts tries both its ends.
      !["recovery.regionLossEvery", "recovery.startRate", "recovery.people"].includes(id),
  );
  test.each(sampleCases(190, around))("%s is used, and is valid at its value, its low and its high", (id) => {
    const [section, kind = ""] = id.split(".");
    const strategy = ["pilot-light", "warm-standby", "hot-standby"].includes(kind) ? kind : "hot-standby";
    const isForLoss = ["newRegion", "newCloud", "dailyChange", "writePeak", "diskLag"].includes(kind);
    const own = {
      drbd: "architecture: active-passive\nnodes: 2\nreplication: {mode: drbd-c}\nvolume: drbd",
      managed: "architecture: pilot-light\nplatform: aurora",
      [`storage.${kind}.nodeData`]: `architecture: n+1\nnodes: 5\nstorage: {kind: ${kind}, in: nodes, down: {out: 1h}}\nneeds: {data: {size: 50TB}}`,
      "recovery.steps.promote.success": "architecture: warm-standby\nplatform: aurora",
    };
    const text = isForLoss
      ? `architecture: single\nprices: ${kind === "newCloud" ? "own-hardware" : "cloud"}\n${kind === "diskLag" ? "recovery: {strategy: pilot-light, replica: disk}" : ""}`
      : (own[id] ??
        own[kind] ??
        `architecture: ${strategy}
nodes: 2
sites: [{name: A, kind: ${section === "site" ? kind : "region"}, nodes: 1}, {name: B, nodes: 1}]
storage: {kind: ${section === "storage" && kind !== "restore" && kind !== "down" ? kind : "san"}, down: {}}
volume: {kind: ${section === "volume" && kind !== "log" && kind !== "replay" ? kind : "san"}}
corruption: {}
operator: {}
disruptions: [{kind: release}, {kind: configuration}, {kind: certificate}, {kind: overload}, {kind: dependency}, {kind: network}, {kind: storage}, {kind: deploy}, {kind: first-year}]
cascade: {}
commonCause: {}
node: {failures: {gray: {}, flapping: {}}}
recovery: {steps: [${STEPS.map((name) => `{name: ${name}}`).join(", ")}], tests: {every: 90d}}
`);
    const { value, low = value, high = value } = shippedCatalog.presets.get(id) ?? {};
    for (const end of [value, low, high]) {
      const read = parseScenario(text, "x.yaml", overridePreset(shippedCatalog, id, end));
      expect(read).toHaveProperty("scenario");
      const { assumptions } = isForLoss ? read.scenario.siteLoss : read.scenario;
      // A price stands in the price list, and not among the assumptions.
      if (id.endsWith(".price"))
        expect(read.scenario.prices.items.sharedStorage.amount).toBe(Number(/\d+/.exec(end)![0]));
      else expect(assumptions.map(({ preset }) => preset)).toContain(id);
    }
  });
});

describe("replication presets", () => {
  test.each(ids.filter((id) => id.startsWith("replication.")))(
    "%s is valid at its value, its low and its high",
    (id) => {
      const { value, low = value, high = value } = shippedCatalog.presets.get(id) ?? {};
      const mode = id.split(".")[1];
      const ofPlatform = {
        "proxmox-zfs": "platform: proxmox\nreplication: {mode: async}",
        "sql-server": "platform: sql-server",
        "rds-cross-region": "platform: rds\nrecovery: {strategy: warm-standby}",
      };
      const text = `architecture: active-passive\nnodes: 2\n${ofPlatform[mode] ?? `replication: {mode: ${mode}}`}`;
      for (const end of [value, low, high])
        expect(parseScenario(text, "x.yaml", overridePreset(shippedCatalog, id, end))).toHaveProperty("scenario");
    },
  );
});

describe("invalid presets", () => {
  const read = (text: string) => () => parsePresetCatalog([{ name: "models/x.yaml", text }]);
  test.each([
    ["no source", "a: {b: {value: 1, grade: assumed}}", "models/x.yaml:1:8 a.b.source: is missing"],
    [
      "an unknown grade",
      "a: {value: 1, grade: guessed, source: x}",
      'models/x.yaml:1:22 a.grade: "guessed" is not one of',
    ],
    ["an unknown key", "a: {value: 1, grade: vendor, source: x, hgih: 2}", 'a.hgih: unknown key; try "high"'],
    ["bad YAML", "a: [", "models/x.yaml:"],
    [
      "a value outside its own range",
      'site: {zone: {life: {value: 40y, low: 10y, high: 2y, grade: assumed, source: "0.1 to 0.5 a year"}}}',
      'models/x.yaml:1:29 site.zone.life.value: "40y" is outside its range, "10y" to "2y"',
    ],
    [
      "a distribution whose mean is out of range",
      "a: {value: {lognormal: {mean: 5h, sigma: 1}}, low: 1min, high: {uniform: [1h, 3h]}, grade: assumed, source: x}",
      "is outside its range",
    ],
    [
      "a unit of another kind",
      "a: {value: 4GB, low: 10y, high: 2y, grade: assumed, source: x}",
      'a.value: "4GB" is a data size, unlike its range, "10y" to "2y"',
    ],
    [
      "a percentage without its sign",
      "a: {value: 5, low: 1%, high: 10%, grade: assumed, source: x}",
      'a.value: 5 is a number, unlike its range, "1%" to "10%"',
    ],
    ["half a range", "a: {value: 1h, low: 1min, grade: assumed, source: x}", "a.value: has low but no high"],
  ])("%s is rejected with its source location", (_, text, expected) => expect(read(text)).toThrow(expected));

  test("the error for a missing preset names it", () => {
    expect(() => createPresetDefaultsTracker(parsePresetCatalog([])).law("takeover", "operations.takeover")).toThrow(
      'there is no preset "operations.takeover"',
    );
    expect(() => overridePreset(shippedCatalog, "operations.takover", "1s")).toThrow('no preset "operations.takover"');
  });
});

test("every preset is formatted so that it can be pasted into a scenario", () => {
  for (const { id, value, low, high } of shippedCatalog.presets.values()) {
    for (const shown of [value, low, high]) {
      if (shown !== undefined) expect(parseYaml(formatPresetValue(shown), id).data, id).toEqual(shown);
    }
  }
});
