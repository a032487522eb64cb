import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { HOUR } from "../../../src/input/units/timeConstants.js";
import { sum } from "../../../src/kernel/collections.js";
import { runHasim } from "../../cli/runCli.js";
import { checkSurvival, listSites, NEVER_FAILS, runDrill } from "./siteLossHelpers.js";

const lose = (site: string, more: object = {}) => ({ at: "1min", kind: "zoneDown", target: `zone:${site}`, ...more });
const TIMES = { detection: "5s", failover: "10s", coverage: "100%" };
const PAIR = { architecture: "active-passive", nodes: 2, ...TIMES };
const THREE_SITES = [
  { name: "a", nodes: 1, redirect: "0s" },
  { name: "b", nodes: 1, redirect: "0s" },
  { name: "c", nodes: 0 },
];
const stretch = (witness: string) => ({
  ...PAIR,
  sites: THREE_SITES,
  quorum: { witness: { kind: "node", in: witness } },
});
const drill = (cluster: object, faults: object[], more: object = {}) =>
  runDrill({ ...cluster, experiment: { faults, lasts: "12h", ...more } });
const timeRecoveries = (cluster: object, ...faults: object[]) =>
  drill(cluster, faults).faults.map(({ recoveredAfter }) => recoveredAfter);

describe("the loss of a site", () => {
  it("is survived, in a drill and in a long run, exactly if a majority of the votes is elsewhere", {
    tags: "deep",
  }, () => {
    const placement = fc.record({
      architecture: fc.constantFrom("active-passive", "quorum"),
      sizes: fc.tuple(fc.integer({ min: 1, max: 3 }), fc.integer({ min: 1, max: 2 }), fc.integer({ min: 0, max: 2 })),
      kind: fc.constantFrom("site", "zone"),
      witness: fc.constantFrom(0, 1, 2, undefined),
      isDevice: fc.boolean(),
      lost: fc.integer({ min: 0, max: 2 }),
    });
    const property = fc.property(placement, ({ architecture, sizes, kind, witness, isDevice, lost }) => {
      const nodes = sum(sizes);
      const place = { ...NEVER_FAILS, ...(witness !== undefined && { in: `s${witness}` }) };
      const quorum =
        isDevice && architecture !== "quorum" && nodes % 2 === 0
          ? { policy: "votequorum", device: { algorithm: "ffsplit", ...place } }
          : { witness: place };
      const survives = 2 * (nodes + 1 - sizes[lost]! - Number(witness === lost)) > nodes + 1;
      const cluster = { architecture, nodes, quorum, sites: listSites(sizes, lost, kind) };
      expect(checkSurvival(cluster, lost)).toEqual({ drill: survives, run: survives });
    });
    fc.assert(property, { numRuns: 10 });
  });

  it("waits for the witness's site, whichever is lost first", () => {
    expect(timeRecoveries(stretch("c"), lose("a", { for: "1h" }))).toEqual([15]);
    const [, recovery] = timeRecoveries(stretch("c"), lose("c", { at: "0s", for: "1h" }), lose("a", { for: "5h" }));
    expect(recovery).toBeGreaterThanOrEqual(HOUR - 60);
    expect(recovery).toBeLessThanOrEqual(HOUR - 60 + 15);
  });

  it("takes the storage in it, although it has no nodes", () => {
    const cluster = { ...PAIR, sites: THREE_SITES, storage: { kind: "san", in: "c" } };
    const result = drill(cluster, [lose("c", { for: "1h" })], { thresholds: ["ttr < 5min"] });
    expect(result.thresholds).toMatchObject([{ value: HOUR, passed: false }]);
  });

  it("keeps a node down whose own fault ends meanwhile, and lasts until the last outage ends", () => {
    const single = { architecture: "single", ...TIMES, sites: [{ name: "a", nodes: 1 }] };
    const shutdown = { at: "0s", kind: "shutdown", target: "one", for: "2min" };
    expect(timeRecoveries(single, shutdown, lose("a", { for: "1h" }))[0]).toBe(60 + HOUR + 10);
    const overlapping = [lose("c", { for: "1h" }), lose("c", { at: "31min", for: "1h" })];
    expect(timeRecoveries({ ...PAIR, sites: THREE_SITES, storage: { kind: "san", in: "c" } }, ...overlapping)[0]).toBe(
      1.5 * HOUR,
    );
  });

  it("lasts as long as the site's own failure unless a duration is given", () => {
    const sites = [{ name: "a", nodes: 2, mttr: { constant: "3h" }, restart: "5min" }];
    expect(timeRecoveries({ ...PAIR, sites }, lose("a"))).toEqual([3 * HOUR + 300 + 10]);
  });

  it("needs an operator where the third site of a recovery design is down too", () => {
    const recovery = { detect: "1min", declare: "automatic", thirdSite: "c", declareByHand: "2h" };
    const steps = [{ name: "failover", takes: "5min", success: "100%" }];
    const sites = THREE_SITES.map(({ name, nodes }) => ({ name, nodes }));
    const cluster = { architecture: "hot-standby", nodes: 2, ...TIMES, sites, recovery: { ...recovery, steps } };
    const [alone] = timeRecoveries(cluster, lose("a", { destroys: true }));
    const [both] = timeRecoveries(cluster, lose("a", { destroys: true, target: ["zone:a", "zone:c"] }));
    expect([alone, both]).toEqual([360, 360 + 2 * HOUR]);
  });
});

describe("a site that is destroyed", () => {
  const destroy = lose("a", { destroys: true });

  it("never returns with its witness, and the trial still comes to rest", () => {
    const cluster = { ...stretch("a"), detection: { heartbeat: { every: "1s", misses: 3 } } };
    const result = drill(cluster, [destroy], { lasts: "10min" });
    expect(result.notRecovered).toBe(1);
    expect(result.notes.join()).not.toContain("event limit");
  });

  it("loses the lag of an asynchronous replica, with its distribution", () => {
    const cluster = { ...stretch("c"), replication: { mode: "async", lag: { exponential: "10s" } } };
    const { thresholds } = drill(cluster, [destroy], { trials: 400, thresholds: ["dataLoss p50 < 1s"] });
    // The median of n exponential samples has a standard error of mean / √n.
    expect(Math.abs(thresholds[0]!.value - 10 * Math.LN2)).toBeLessThan((4 * 10) / 20);
    expect(drill({ ...cluster, replication: { mode: "sync" } }, [destroy]).dataLossSeconds).toBe(0);
  });

  it("is restored at a place of recovery from a backup elsewhere, and loses everything with a backup inside", () => {
    const sites = [THREE_SITES[0], THREE_SITES[2]].map((site) => ({ name: site!.name, nodes: site!.nodes }));
    const restore = (place: string, recovery?: object) =>
      drill(
        {
          architecture: "backup-and-restore",
          ...TIMES,
          sites,
          backup: { every: "6h", takes: "1h", in: place },
          recovery,
        },
        [destroy],
        {
          thresholds: ["dataLoss < 8h"],
        },
      );
    const secondSite = { place: "second-site" };
    expect(restore("c", secondSite)).toMatchObject({ passed: true, dataLossSeconds: 7 * HOUR, notRecovered: 0 });
    expect(restore("c")).toMatchObject({ dataLossSeconds: 7 * HOUR, notRecovered: 1 });
    expect(restore("a")).toMatchObject({ passed: false, allDataLost: true });
  });

  it.each([
    [{ kind: "shutdown", destroys: true }, "applies only to a zoneDown fault"],
    [{ target: "zone:own", destroys: true }, "applies only to failure domains"],
    [{ destroys: true, every: "1h" }, "never returns"],
    [{ kind: "shutdown", target: "zone:c" }, "has no nodes"],
  ])("rejects %j", async (fault, message) => {
    const experiment = { faults: [lose("a", fault)], zones: { own: ["node-1"] } };
    const { stderr } = await runHasim(["drill", "s.yaml"], {
      "s.yaml": JSON.stringify({ ...stretch("c"), experiment }),
    });
    expect(stderr.replace(/\s+/g, " ")).toContain(message);
  });
});
