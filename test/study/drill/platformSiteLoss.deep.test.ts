// @module-tag deep
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { HOUR, YEAR } from "../../../src/input/units/timeConstants.js";
import { sum } from "../../../src/kernel/collections.js";
import { getPlatform, PLATFORM_REGISTRY, type PlatformName } from "../../../src/platforms/registry.js";
import { runHasim } from "../../cli/runCli.js";
import { sampleCases } from "../../sampling.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";
import { listScenarioProblems, parseValidScenario } from "../../scenario/fixtures.js";
import { checkSurvival, listSites, NEVER_FAILS, runDrill } from "./siteLossHelpers.js";

const PLATFORMS = Object.keys(PLATFORM_REGISTRY) as PlatformName[];
const site = fc.integer({ min: 0, max: 2 });
const anySizes = fc.tuple(
  fc.integer({ min: 1, max: 3 }),
  fc.integer({ min: 1, max: 2 }),
  fc.integer({ min: 0, max: 2 }),
);
const toName = (index: number) => `s${index}`;
const both = (survives: boolean) => ({ drill: survives, run: survives });
const build = (architecture: string, platform: object, sizes: readonly number[], lost: number) => ({
  ...{ architecture, platform, nodes: sum(sizes) },
  sites: listSites(sizes, lost, "zone"),
});
const loseFirstSite = (cluster: object) =>
  runDrill({ ...cluster, experiment: { faults: [{ at: "1min", kind: "zoneDown", target: "zone:s0", for: "1h" }] } });

function chooseArchitecture(name: PlatformName): string {
  const { runs } = getPlatform(name);
  if (runs.includes("placesPods")) return "orchestrated";
  if (runs.includes("majorityDecides")) return "quorum";
  return runs.includes("sharesLoad") ? "active-active" : "active-passive";
}

describe("the loss of a site on a platform", () => {
  it.each(sampleCases(8, PLATFORMS))("ends the same in a drill and in a long run of %s", (name) => {
    const property = fc.property(anySizes, fc.integer({ min: 0, max: 1 }), (sizes, lost) => {
      const cluster = build(chooseArchitecture(name), { name }, sizes, lost);
      fc.pre(!listScenarioProblems(JSON.stringify(cluster)).some((problem) => problem.includes("too many")));
      const { drill, run } = checkSurvival(cluster, lost);
      expect(drill).toBe(run);
    });
    fc.assert(property, { numRuns: 1, endOnFailure: true });
  });

  // The primary is in the first site. `holds` is false if the service stops for lack of a majority of the coordinators.
  it.each([
    // Without any Sentinel, no new client finds the master.
    { name: "sentinel", settings: {}, holds: (lost: number, left: number) => lost !== 0 && left > 0 },
    { name: "orchestrator", settings: {}, holds: (lost: number) => lost !== 0 },
    { name: "patroni", settings: {}, holds: () => false },
    { name: "patroni", settings: { failsafeMode: true }, holds: (lost: number) => lost === 2 },
  ])("depends on where the coordinators of $name are, with $settings", ({ name, settings, holds }) => {
    const property = fc.property(fc.tuple(site, site, site), site, (places, lost) => {
      const platform = { name, settings, coordinatorsIn: places.map(toName) };
      const left = places.filter((place) => place !== lost).length;
      const cluster = build("active-passive", platform, [1, 1, 0], lost);
      expect(checkSurvival(cluster, lost)).toEqual(both(left >= 2 || holds(lost, left)));
    });
    const examples = [0, 1, 2].map((lost): [[number, number, number], number] => [[lost, lost, (lost + 1) % 3], lost]);
    fc.assert(property, { numRuns: 4, examples, endOnFailure: true });
  });

  it.each([
    { name: "mongodb", settings: { members: 3 } },
    { name: "windows", settings: {} },
  ])("takes the outside vote of a $name pair", (platform) => {
    const check = (place: string) =>
      checkSurvival(build("active-passive", { ...platform, coordinatorsIn: place }, [1, 1, 0], 0), 0);
    expect([check("s0"), check("s2")]).toEqual([both(false), both(true)]);
  });

  it("leaves no failover if the site has most Sentinels, which are assumed to run on the nodes", () => {
    const platform = { name: "sentinel", settings: { sentinels: 5, quorum: 2 } };
    const assumed = loseFirstSite(build("active-passive", platform, [3, 2], 0));
    // They return only once their nodes have started.
    expect(assumed.faults[0]!.recoveredAfter).toBeGreaterThanOrEqual(HOUR);
    expect(assumed.warnings).toMatchObject([{ code: "assumed-place" }]);
    const placed = loseFirstSite(build("active-passive", { ...platform, coordinatorsIn: "elsewhere" }, [3, 2], 0));
    expect(placed.faults[0]!.recoveredAfter).toBeLessThan(HOUR / 10);
    expect(placed.warnings).toBeUndefined();
  });

  it("costs Patroni the whole outage of the site that has its DCS, in the exact solution", () => {
    const cluster = build("active-passive", { name: "patroni", coordinatorsIn: "s2" }, [1, 1, 0], 2);
    const { downtimePerYear } = evaluateLongRun(JSON.stringify({ ...cluster, ...NEVER_FAILS }), { method: "exact" });
    expect(downtimePerYear.mean! / ((48 * HOUR * YEAR) / (YEAR + 48 * HOUR))).toBeCloseTo(1, 3);
  });
});

describe("Kafka in several zones", () => {
  const kafka = (settings: object, more: object = {}) => ({
    name: "kafka",
    settings: { replicationFactor: 3, minInSyncReplicas: 2, ...settings },
    ...more,
  });

  it("survives the loss of one of three within a broker's session, unless it ignores racks", () => {
    const { faults, warnings } = loseFirstSite(build("active-active", kafka({}), [2, 2, 2], 0));
    expect(faults[0]!.recoveredAfter).toBeLessThan(9 * (1 + 1 / 8) + 1);
    expect(warnings!.filter(({ text }) => text.includes("zoneAware"))).toMatchObject([{ code: "assumed-place" }]);
    expect(checkSurvival(build("active-active", kafka({}), [2, 2, 2], 0), 0)).toEqual(both(true));
    expect(checkSurvival(build("active-active", kafka({ zoneAware: false }), [2, 2, 2], 0), 0)).toEqual(both(false));
  });

  it("survives the loss of one of two only with four replicas and a vote at a third", () => {
    const check = (replicationFactor: number, coordinatorsIn: string[]) =>
      checkSurvival(build("active-active", kafka({ replicationFactor }, { coordinatorsIn }), [2, 2, 0], 0), 0);
    expect(check(4, ["s0", "s1", "s2"])).toEqual(both(true));
    expect(check(4, ["s0", "s0", "s1"])).toEqual(both(false));
    expect(check(3, ["s0", "s1", "s2"])).toEqual(both(false));
    const witnessed = {
      ...build("active-active", kafka({ replicationFactor: 4 }), [2, 2], 0),
      quorum: { witness: "node" },
    };
    expect(loseFirstSite(witnessed).faults[0]!.recoveredAfter).toBeLessThan(12);
  });

  it.each([
    [["a", "b", "c", "a"], true],
    [["a", "a", "a", "a"], false],
    [["a", "b", "", "c"], false],
  ])("is imported with the racks %j as zoneAware: %s", async (racks, zoneAware) => {
    const files = Object.fromEntries(
      racks.map((rack, i) => [
        `broker-${i}.properties`,
        `broker.id=${i}\nzookeeper.connect=z1:2181,z2:2181,z3:2181\ndefault.replication.factor=3\nbroker.rack=${rack}\n`,
      ]),
    );
    const { stdout } = await runHasim(["import", ...Object.keys(files)], files);
    expect(stdout).toContain(`zoneAware: ${zoneAware}`);
    expect(() => parseValidScenario(stdout)).not.toThrow();
  });
});

describe("platform.coordinatorsIn", () => {
  it.each([
    [{ name: "patroni", coordinatorsIn: ["s0", "s9", "s1"] }, /s9/],
    [{ name: "patroni", coordinatorsIn: ["s0", "s1"] }, /list 3, or set platform.settings.dcsMembers to 2/],
    [{ name: "keepalived", coordinatorsIn: "s0" }, /has no effect/],
  ])("rejects %j", (platform, message) => {
    expect(() => parseValidScenario(JSON.stringify(build("active-passive", platform, [1, 1], 0)))).toThrow(message);
  });
});
