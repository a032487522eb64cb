// @module-tag deep
import { describe, expect, it } from "vitest";
import { z } from "zod";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { expandPresetPlaceholders } from "../../src/input/presets/catalog.js";
import { getPlatform, type PlatformName } from "../../src/platforms/registry.js";
import {
  getPlatformDefaults,
  listSettingPaths,
  mergeSettingDefaults,
} from "../../src/platforms/shared/settings/platformDefaults.js";
import { PLATFORM_SETTING_SCHEMAS } from "../../src/platforms/shared/settings/schemasByPlatform.js";
import { formatAdjustedSetting } from "../../src/platforms/shared/settings/validation.js";
import { getProtocol } from "../platforms/getProtocol.js";
import { PLATFORMS } from "../platforms/platformsWithDefaults.js";
import { listScenarioProblems, parseValidScenario } from "./fixtures.js";

const platforms = Object.keys(PLATFORMS) as PlatformName[];
const { presets } = loadPresetCatalog();
/** Returns the id of the preset that names the release from which a platform's defaults come. */
const releaseId = (platform: PlatformName) => `platforms.${platform}.release`;
const listPresets = (platform: PlatformName) =>
  [...presets.values()].filter(({ id }) => id.startsWith(`platforms.${platform}.`) && id !== releaseId(platform));

/** Returns a platform's presets as a scenario block, in the notation of their file. */
function buildSettingsBlock(platform: PlatformName): object {
  const block: Record<string, Record<string, unknown>> = {};
  for (const { id, value } of listPresets(platform)) {
    const path = id.split(".").slice(2);
    if (path.length === 1) Object.assign(block, { [path[0]]: value });
    else block[path[0]] = { ...block[path[0]], [path[1]]: value };
  }
  return block;
}

describe.each(platforms)("the platform %s", (platform) => {
  const platformWithDefaults = getProtocol(platform);

  it("has a preset for each setting, and for each one quoted in its descriptions", () => {
    expect(listSettingPaths(platformWithDefaults.defaults).length).toBe(listPresets(platform).length);
    expect(presets.get(releaseId(platform))?.value).toMatch(/./);
    const texts = JSON.stringify(z.toJSONSchema(PLATFORM_SETTING_SCHEMAS[platform], { io: "input" }));
    expect(expandPresetPlaceholders(texts, loadPresetCatalog())).not.toMatch(/\{(default|platforms)/);
  });

  it("accepts each of its faults, with defaults explicit or omitted", () => {
    const { faults, defaults } = platformWithDefaults;
    const parseDrill = (drill: object) => parseValidScenario(JSON.stringify({ drill })).drill;
    for (const fault of faults)
      expect(parseDrill({ platform, fault })).toMatchObject({
        platform,
        fault,
        trials: 1000,
        settings: defaults,
        alone: true,
      });
    expect(parseDrill({ platform, fault: faults[0], settings: buildSettingsBlock(platform) })?.settings).toEqual(
      defaults,
    );
  });
});

it("every platform preset belongs to an existing platform", () => {
  const named = [...presets.keys()].filter((id) => id.startsWith("platforms."));
  expect(new Set(named.map((id) => id.split(".")[1]))).toEqual(new Set(platforms));
});

it("a platform's aliases are accepted wherever it can be named", () => {
  for (const { name, otherNames = [], faults } of platforms.map(getPlatform)) {
    for (const other of otherNames) {
      expect(parseValidScenario(`drill: {platform: ${other}, fault: ${faults[0]}}`).drill?.platform).toBe(name);
      expect(parseValidScenario(`architecture: active-passive\nplatform: ${other}`).platform?.name).toBe(name);
      const { needs } = parseValidScenario(`needs: {constraints: {platforms: [${other.toUpperCase()}]}}`);
      expect(needs?.constraints?.platforms).toEqual([name]);
    }
  }
});

it("presets that do not match the settings are reported with their file", () => {
  const without = new Map([...presets].filter(([id]) => id !== "platforms.etcd.election"));
  expect(() => getPlatformDefaults("etcd", { presets: without })).toThrow(
    "models/platforms/etcd.yaml: platforms.etcd.election is missing",
  );
  const misspelt = new Map([
    ...presets,
    ["x", { ...presets.get("platforms.etcd.election")!, id: "platforms.etcd.elektion" }],
  ]);
  expect(() => getPlatformDefaults("etcd", { presets: misspelt })).toThrow(
    /etcd\.yaml: platforms\.etcd\.elektion unknown key/,
  );
});

it("a given setting overrides only its own default, also in a nested block", () => {
  const { defaults } = PLATFORMS.pacemaker;
  const changed = { ...defaults, ring: { ...defaults.ring, token: 1 } };
  expect(mergeSettingDefaults(defaults, { ring: { token: 1 } })).toEqual(changed);
  const text = "drill: {platform: pacemaker, fault: kill, settings: {ring: {token: 1s}}}";
  expect(parseValidScenario(text).drill?.settings).toEqual(changed);
});

describe("settings that the software rewrites", () => {
  const patroni = "{ttl: 1s, loopWait: 1s, retryTimeout: 0s}";
  const used = { ttl: 20, loopWait: 1, retryTimeout: 3 };

  it("take effect in a drill, and are reported", () => {
    const { drill } = parseValidScenario(`drill: {platform: patroni, fault: kill, settings: ${patroni}}`);
    expect(drill?.settings).toMatchObject(used);
    expect(drill?.changes.map(({ name, given, used: now }) => [name, given, now])).toEqual([
      ["retryTimeout", 0, 3],
      ["ttl", 1, 20],
    ]);
  });

  it("take effect in a long-run simulation, and are reported", () => {
    const { platform } = parseValidScenario(
      `architecture: active-passive\nplatform: {name: patroni, settings: ${patroni}}`,
    );
    expect(platform?.settings).toMatchObject(used);
    expect(platform?.changes.map(formatAdjustedSetting)[1]).toMatch(
      /^ttl is adjusted from 1s to 20s: ttl must be at least 20s \(Patroni 3\.2/,
    );
  });

  it("a transient fault has an optional duration", () => {
    expect(parseValidScenario("drill: {platform: patroni, fault: dcsCut, for: 14.8s}").drill?.lasts).toBe(14.8);
    expect(parseValidScenario("drill: {platform: patroni, fault: dcsCut}").drill?.lasts).toBeUndefined();
  });

  it("a failure mode cannot map to a fault that affects no node", () => {
    const text = "architecture: active-passive\nplatform: {name: patroni, faults: {os: dcsCut}}";
    expect(listScenarioProblems(text)[0]).toContain('"dcsCut" is not one of kill, stop');
  });
});

describe("an invalid drill", () => {
  const drill = (text: string) => listScenarioProblems(`drill: {${text}}`);
  const cases: [text: string, says: string][] = [
    ["platform: etdc, fault: kill", 'x.yaml:1:19 drill.platform: unknown platform "etdc"'],
    ["fault: kill", "drill.platform: is missing; expected the name of a platform"],
    [
      "platform: etcd",
      "drill.fault: is missing; choose one of kill, stop, hostLoss, freeze, partition, linkDown, diskFull, diskSlow, diskLoss",
    ],
    [
      "platform: etcd, fault: stab",
      'x.yaml:1:32 drill.fault: "stab" is not one of kill, stop, hostLoss, freeze, partition, linkDown',
    ],
    [
      "platform: etcd, fault: kill, settings: {heartbeat: 100}",
      'drill.settings.heartbeat: "100" has no unit. The platform\'s own config file uses milliseconds: write 100ms; try "100ms"',
    ],
    ["platform: etcd, fault: kill, settings: {hartbeat: 1s}", 'drill.settings.hartbeat: unknown key; try "heartbeat"'],
    [
      "platform: etcd, fault: kill, settings: {heartbeat: 1ns}",
      "drill.settings.heartbeat: 0.000001ms is rejected: --heartbeat-interval must be a whole number of milliseconds",
    ],
    [
      "platform: etcd, fault: kill, settings: {election: 1min}",
      'drill.settings.election: 60s is rejected: --election-timeout must be at most 50s (etcd 3.1 to 3.7, embed/config.go: Validate, ElectionTicks); try "50s"',
    ],
    [
      "platform: etcd, fault: kill, settings: {heartbeat: 250ms}",
      "drill.settings: election 1s, the default, is rejected: --election-timeout must be at least 5 times",
    ],
    [
      "platform: pacemaker, fault: kill, settings: {ring: {join: 10ms}}",
      "drill.settings.ring.join: 10ms is rejected: join must be at least 30ms",
    ],
    [
      "platform: etcd, fault: kill, for: 3s",
      "x.yaml:1:38 drill.for: the kill fault is permanent, so it cannot have a duration; the faults that can are freeze, partition, linkDown",
    ],
    [
      "platform: patroni, fault: kill, for: 3s",
      "drill.for: the kill fault is permanent, so it cannot have a duration; the faults that can are dcsCut, freeze, partition, linkDown",
    ],
    [
      "platform: rds, fault: kill, for: 3s",
      "drill.for: the kill fault is permanent, so it cannot have a duration; the faults that can are freeze, partition, linkDown",
    ],
    [
      "platform: corosync, fault: kill, for: 3s",
      "the kill fault is permanent, so it cannot have a duration; the faults that can are partition, linkDown, freeze",
    ],
    ["platform: patroni, fault: dcsCut, settings: {stopFrom: 20s}", "stopFrom (20s) must not exceed stopTo (14s)"],
    ["platform: keepalived, fault: kill, settings: {advert: 0s}", "drill.settings.advert: must be greater than 0"],

    [
      "platform: corosync, fault: kill, settings: {ring: {}}",
      "drill.settings.ring: unknown key; valid keys here are nodes,",
    ],
    ["platform: pacemaker, fault: kill, settings: {ring: {tokn: 1s}}", 'ring.tokn: unknown key; try "token"'],
    ["platform: etcd, fault: kill, trials: 0", "drill.trials: must be at least 1, not 0"],
    [
      "platform: etcd, fault: kill, thresholds: [ttr below 3s]",
      'drill.thresholds[0]: "ttr below 3s" is not a threshold',
    ],
  ];
  it.each(cases)("%s", (text, message) => {
    expect(drill(text)).toHaveLength(1);
    expect(drill(text)[0]).toContain(message);
  });

  it("may count recovery only from the fault", () => {
    const text = "drill: {platform: etcd, fault: kill}\nobjectives: {rto: 5s, rtoFrom: declaration}";
    expect(listScenarioProblems(text)[0]).toMatch(
      /^x\.yaml:2:\d+ objectives\.rtoFrom: a drill measures recovery time from the fault/,
    );
  });
});

it("ttrClients is available for a platform drill but not for a cluster experiment", () => {
  const drill = "drill: {platform: etcd, fault: kill, thresholds: [ttrClients p95 < 3s]}";
  expect(listScenarioProblems(drill)).toEqual([]);
  const experiment = `architecture: active-passive
experiment: {faults: [{at: 1min, kind: kill, target: primary}], lasts: 10min, thresholds: [ttrClients p95 < 3s]}`;
  expect(listScenarioProblems(experiment)).toEqual([
    expect.stringContaining("ttrClients applies only to a platform drill"),
  ]);
});

it.each([
  ["{silenceTo: 2s, silenceFrom: 3s}", "clients.silenceFrom (3s) exceeds clients.silenceTo (2s)"],
  ["{retry: 2s, retryMost: 1s}", "clients.retry (2s) exceeds clients.retryMost (1s)"],
  ["{rety: 2s}", 'clients.rety: unknown key; try "retry"'],
  ["{jitter: 300%}", "clients.jitter"],
])("rejects invalid client settings: %s", (clients, message) => {
  for (const block of [
    "architecture: active-passive\nplatform: {name: etcd,",
    "drill: {platform: etcd, fault: kill,",
  ]) {
    expect(listScenarioProblems(`${block} settings: {clients: ${clients}}}`).join("\n")).toContain(message);
  }
});
