import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { domainHoldsAllData } from "../../../src/cluster/failureDomains/failureDomainSpec.js";
import { withInvariantChecks } from "../../../src/cluster/invariants.js";
import { leavesStorageSpreadUnstated } from "../../../src/cluster/storage/storageHosts.js";
import { range, sum } from "../../../src/kernel/collections.js";
import { deriveRngKeyFromSeed } from "../../../src/kernel/random/namedStreams.js";
import { StepwiseSimulation } from "../../../src/solvers/simulation/stepwiseSimulation.js";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { runHasim } from "../../cli/runCli.js";
import { sampleCases } from "../../sampling.js";
import { parseValidScenario } from "../../scenario/fixtures.js";
import { fault, playFaults, shareSurviving } from "../../study/drill/playFaults.js";
import { scriptCluster } from "../failover/scriptedCluster.js";

const HOUR = 3600;
const CEPH = { kind: "ceph", in: "nodes", mtbf: "100000y" };
const SPREAD = { ...CEPH, zoneAware: true };
const toDomains = (counts) => counts.map((nodes, i) => ({ name: "abcd"[i], nodes }));
const inZones = (...counts) => ({
  nodes: sum(counts),
  sites: toDomains(counts).map((zone) => ({ ...zone, kind: "zone" })),
});
const inRacks = (...counts) => ({ nodes: sum(counts), network: { racks: toDomains(counts) } });
const toYaml = (document) =>
  Object.entries({ architecture: "active-passive", ...document })
    .map(([key, value]) => `${key}: ${JSON.stringify(value)}`)
    .join("\n");
const parseSpec = (document) => parseValidScenario(toYaml(document)).spec;
const survives = (document, faults) => shareSurviving(playFaults(toYaml(document), faults, { trials: 1 })) === 1;

async function ask(command, document, ...flags) {
  const { stdout, stderr } = await runHasim([command, "s.yaml", "--json", ...flags], { "s.yaml": toYaml(document) });
  expect(stdout, stderr).not.toBe("");
  return JSON.parse(stdout);
}

/** Lists every choice of `size` items. */
const listSubsets = (items, size) =>
  size === 0
    ? [[]]
    : items.flatMap((item, i) => listSubsets(items.slice(i + 1), size - 1).map((rest) => [item, ...rest]));

describe("Ceph's copies in zones", () => {
  it("survive exactly the losses that leave most monitors, and two copies in every even placement", {
    tags: "deep",
  }, () => {
    const zones = fc.array(fc.integer({ min: 1, max: 3 }), { minLength: 2, maxLength: 4 });
    const lostNodes = fc.uniqueArray(fc.integer({ min: 1, max: 9 }), { minLength: 1, maxLength: 3 });
    const layouts = fc.constantFrom(inZones, inRacks);
    fc.assert(
      fc.property(zones, lostNodes, fc.integer({ min: 3, max: 4 }), layouts, (counts, lost, units, layOut) => {
        const nodes = sum(counts);
        fc.pre(nodes > units && lost.every((node) => node <= nodes));
        const zoneOf = counts.flatMap((count, zone) => range(count).map(() => zone));
        const isEven = (hosts) => {
          const held = counts.map((_, zone) => hosts.filter((node) => zoneOf[node - 1] === zone).length);
          return held.every((count, zone) => count === counts[zone] || count >= Math.max(...held) - 1);
        };
        const hasCopies = listSubsets(range(nodes, 1), units)
          .filter(isEven)
          .every((hosts) => hosts.filter((node) => !lost.includes(node)).length >= 2);
        const cluster = { ...layOut(...counts), storage: { ...SPREAD, units, survives: units - 1 } };
        expect(survives(cluster, [fault("shutdown", lost)])).toBe(hasCopies && 2 * lost.length < nodes);
      }),
      { numRuns: 30 },
    );
  });

  const STRETCHED = { ...inZones(3, 3), storage: { ...SPREAD, units: 4, survives: 3 } };
  it.each([
    ["three zones", { ...inZones(2, 2, 2), storage: SPREAD }, true],
    ["three zones, unstated", { ...inZones(2, 2, 2), storage: CEPH }, false],
    ["three zones with safeguards", { ...inZones(2, 2, 2), storage: CEPH, safeguards: true }, true],
    [
      "safeguards that are overruled",
      { ...inZones(2, 2, 2), storage: { ...CEPH, zoneAware: false }, safeguards: true },
      false,
    ],
    ["a zone with most monitors", { ...inZones(4, 1, 1), storage: SPREAD }, false],
    ["two zones", STRETCHED, false],
    ["two zones and a witness", { ...STRETCHED, quorum: { witness: "node" } }, true],
    ["two zones with the witness in one", { ...STRETCHED, quorum: { witness: { in: "a" } } }, false],
    ["three copies in two zones", { ...inZones(3, 3), storage: SPREAD, quorum: { witness: "node" } }, false],
  ])("survive a zone: %s", (_, cluster, expected) => {
    expect(survives(cluster, [fault("zoneDown", "zone:a")])).toBe(expected);
  });

  it.each([true, false])("survive a zone that is cut off if zoneAware is true: %s", (zoneAware) => {
    const cluster = { ...inZones(2, 2, 2), storage: { ...CEPH, zoneAware }, quorum: { policy: "majority" } };
    expect(survives(cluster, [fault("partition", "zone:c")])).toBe(zoneAware);
  });

  it.each([true, false])("outlast a destroyed zone of three nodes if zoneAware is true: %s", (zoneAware) => {
    expect(domainHoldsAllData(parseSpec({ ...inZones(3, 3, 3), storage: { ...CEPH, zoneAware } }), 9, 0)).toBe(
      !zoneAware,
    );
  });

  it.each([
    [{ ...inZones(2, 2, 2), storage: CEPH }, true],
    [{ ...inRacks(2, 2, 2), storage: CEPH }, true],
    [{ ...inZones(2, 2, 2), storage: { ...CEPH, zoneAware: false } }, false],
    [{ ...inZones(2, 2, 2), storage: CEPH, safeguards: true }, false],
    [{ ...inRacks(2, 2, 2), storage: CEPH, safeguards: true }, false],
    [{ ...inZones(2, 2, 2), storage: { ...CEPH, kind: "glusterfs" } }, false],
    [{ ...inZones(1, 1, 1, 1), storage: CEPH }, false],
    [{ nodes: 6, storage: CEPH }, false],
  ])("are in doubt for %j: %s", (cluster, expected) => {
    expect(leavesStorageSpreadUnstated(parseSpec(cluster))).toBe(expected);
  });

  it.each([{ kind: "glusterfs", in: "nodes" }, { kind: "ceph" }])("cannot be asked of %j", async (storage) => {
    const scenario = toYaml({ nodes: 4, storage: { ...storage, zoneAware: true } });
    const { code, stderr } = await runHasim(["run", "s.yaml"], { "s.yaml": scenario });
    expect([code, stderr]).toEqual([2, expect.stringContaining("storage.zoneAware")]);
  });
});

describe("the copies of a lost node", () => {
  const findRebuildTime = (cluster, steps = "fail 0") => {
    const script = scriptCluster(cluster);
    script.play(steps);
    return script.getMeanTime("copiesRebuilt 0");
  };

  it.each([
    ["on four nodes", { nodes: 4, storage: CEPH }, 600 + 6 * HOUR],
    ["not on three", { nodes: 3, storage: CEPH }, undefined],
    ["not by GlusterFS", { nodes: 4, storage: { ...CEPH, kind: "glusterfs" } }, undefined],
    ["not if no node is marked out", { nodes: 4, storage: { ...CEPH, down: { out: "never" } } }, undefined],
    ["within its zone", { ...inZones(2, 1, 1), storage: SPREAD }, 600 + 6 * HOUR],
    ["not in another zone", { ...inZones(1, 2, 2), storage: SPREAD }, undefined],
    ["no sooner for little data", { nodes: 6, storage: CEPH, dataSize: "1TB" }, 600 + 6 * HOUR],
    ["later for 33.4 TB on each node", { nodes: 6, storage: CEPH, dataSize: "66.8TB" }, 600 + 12 * HOUR],
    ["in the stated time", { nodes: 6, storage: { ...CEPH, rebuild: "1h" }, dataSize: "1PB" }, 600 + HOUR],
  ])("are rebuilt %s", (_, cluster, seconds) => {
    expect(findRebuildTime(cluster)).toEqual(seconds && expect.closeTo(seconds));
  });

  it("are not rebuilt while the storage has stopped", () => {
    expect(findRebuildTime({ nodes: 6, storage: CEPH }, "fail 0, fail 1")).toBeUndefined();
  });

  it.each([
    [5, ["1m", "10m"], false],
    [5, ["1m", "20m"], true],
    [4, ["1m", "20m"], false],
    [7, ["1m", "18m", "35m"], true],
    [6, ["1m", "18m", "35m"], false],
  ])("let %i nodes survive losses at %j, while most monitors are left: %s", (nodes, times, expected) => {
    const faults = times.map((at, i) => fault("shutdown", [i + 1], { at }));
    expect(survives({ nodes, storage: { ...CEPH, rebuild: "5m" } }, faults)).toBe(expected);
  });

  /** Solves the chain of five nodes, whose state is the number of lost nodes with and without their copies rebuilt. */
  function solveFiveNodes(fails, repairs, rebuilds) {
    const states = range(6).flatMap((lost) => range(6 - lost).map((rebuilt) => [lost, rebuilt]));
    const isUp = ([lost, rebuilt]) => lost <= 1 && lost + rebuilt <= 2;
    const listMoves = ([lost, rebuilt]) => [
      [[lost + 1, rebuilt], (5 - lost - rebuilt) * fails],
      [[lost - 1, rebuilt], lost * repairs],
      [[lost, rebuilt - 1], rebuilt * repairs],
      [[lost - 1, rebuilt + 1], isUp([lost, rebuilt]) ? lost * rebuilds : 0],
    ];
    const step = 1 / (5 * (fails + repairs + rebuilds));
    const shares = Object.fromEntries(states.map((state, i) => [state, i === 0 ? 1 : 0]));
    for (let round = 0; round < 3000; round++) {
      const before = { ...shares };
      for (const state of states)
        for (const [next, rate] of listMoves(state).filter(([, rate]) => rate > 0)) {
          shares[state] -= before[state] * rate * step;
          shares[next] += before[state] * rate * step;
        }
    }
    return sum(states.filter((state) => !isUp(state)).map((state) => shares[state]));
  }

  const buildFiveNodes = (mtbfDays) => ({
    nodes: 5,
    storage: { ...CEPH, rebuild: { exponential: "2d" }, down: { every: "100000y", out: "0s" } },
    mtbf: `${mtbfDays}d`,
    mttr: { exponential: "10d" },
    detection: "0s",
    failover: "0s",
    coverage: "100%",
    crews: "unlimited",
    environment: "none",
  });

  it("give the downtime of an independent Markov chain", { tags: "deep" }, async () => {
    const { unavailability } = await ask("run", buildFiveNodes(90), "--method", "exact");
    expect(unavailability.mean / solveFiveNodes(1 / 90, 1 / 10, 1 / 2)).toBeCloseTo(1, 3);
  });

  it.each(
    sampleCases(
      3,
      [
        ["monte-carlo", 90],
        ["rare-event", 9000],
        ["episodes", 9000],
      ],
      2,
    ),
  )("give that downtime with the method %s", { tags: "deep" }, async (method, mtbfDays) => {
    const { mean, low, high } = (await ask("run", buildFiveNodes(mtbfDays), "--method", method)).unavailability;
    const expected = solveFiveNodes(1 / mtbfDays, 1 / 10, 1 / 2);
    expect(Math.abs(mean - expected)).toBeLessThan(high - low);
    expect(high - low).toBeLessThan(expected / 2);
  });

  it("keep the invariants, whatever fails", { tags: "deep" }, () => {
    const zones = inZones(2, 2, 2);
    const clusters = fc.record({
      architecture: fc.constantFrom("active-passive", "n+1", "quorum", "active-active"),
      storage: fc.record({ zoneAware: fc.boolean(), rebuilds: fc.constantFrom(1, "unlimited") }),
      network: fc.constantFrom({}, { partitions: [{ kind: "one", mtbf: "2d", mttr: "3h" }] }),
    });
    fc.assert(
      fc.property(clusters, (cluster) => {
        const sites = zones.sites.map((zone) => ({ ...zone, mtbf: "9d" }));
        const storage = { ...CEPH, ...cluster.storage, mtbf: "9d", rebuild: "1h" };
        const document = { ...cluster, ...zones, sites, storage, mtbf: "5d", mttr: "6h" };
        const model = withInvariantChecks(buildDesignFromScenario(parseValidScenario(toYaml(document))).design.model);
        const simulation = new StepwiseSimulation(model, deriveRngKeyFromSeed("copies"));
        simulation.reset(0);
        for (let step = 0; step < 2000; step++) simulation.step();
      }),
      { numRuns: 2 },
    );
  });
});
