import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { DAY, HOUR, MINUTE } from "../../../src/input/units/timeConstants.js";
import { runHasim } from "../../cli/runCli.js";
import { sampleCases } from "../../sampling.js";
import { listScenarioProblems } from "../../scenario/fixtures.js";
import { runDrill } from "../drill/siteLossHelpers.js";
import { assessLoss } from "./siteLossHelpers.js";

const PAIR = { architecture: "active-passive", failover: "30s", needs: { survive: "site" } };
const INSTANT = { detect: "0s", declare: "0s" };

describe("the time of a recovery", () => {
  const recover = (recovery: object, more = {}) =>
    assessLoss({ ...PAIR, recovery: { strategy: "hot-standby", ...INSTANT, ...recovery }, ...more });

  test("is the sum of its phases, the transfer and the start of the service", () => {
    const steps = [{ name: "verify", takes: "20min", success: "100%" }];
    const recovery = { strategy: "restore", detect: "2min", declare: "30min", leadTime: "3d", steps };
    const backup = { every: "6h", takes: "1h", success: "100%", restore: { size: "10TB", rate: "100GB/h" } };
    expect(assessLoss({ ...PAIR, recovery, backup })).toMatchObject({
      strategy: "restore",
      place: "new-hardware",
      isAutomatic: false,
      recoveryTime: expect.closeTo(52 * MINUTE + 3 * DAY + 100 * HOUR + 30, 3),
      dataLoss: 7 * HOUR,
    });
  });

  test.each([
    ["95%", 10 * MINUTE + 30],
    ["85%", 3 * HOUR + 10 * MINUTE + 30],
  ])("includes an operator's work only if a step that works in %s fails too often", (success, seconds) => {
    const steps = [{ name: "redirect", takes: "10min", success }];
    expect(recover({ steps, manual: "3h" }).recoveryTime).toBeCloseTo(seconds, 3);
  });

  test.each([0.5, 0.9, 0.99])("covers a share of %d of an exponential delay, and little more", (share) => {
    const steps = [{ name: "redirect", takes: "0s", success: "100%" }];
    const objectives = { rto: "1d", compliance: `${100 * share}%` };
    const { recoveryTime } = recover({ declare: { exponential: "1h" }, steps }, { objectives });
    const covered = 1 - Math.exp(-(recoveryTime - 30) / HOUR);
    const error = Math.sqrt((share * (1 - share)) / 4000);
    expect(covered).toBeGreaterThan(share - error);
    expect(covered).toBeLessThan(share + 5 * error);
  });

  test.each([{}, { recovery: { strategy: "none" }, backup: {} }])("is null without a copy elsewhere: %j", (more) => {
    expect(assessLoss({ ...PAIR, ...more })).toMatchObject({ strategy: "none", recoveryTime: null, dataLoss: null });
  });
});

describe("the link", () => {
  const findLink = (data: object) =>
    assessLoss({ ...PAIR, recovery: { strategy: "pilot-light" }, needs: { survive: "site", data } }).link;

  test("carries 20 TB that change by 5% a day as 92.6 Mbit/s, and three times that in office hours", () => {
    expect(findLink({ size: "20TB", dailyChange: "5%" })).toEqual({
      averageBitsPerSecond: expect.closeTo(92.6e6, -5),
      bitsPerSecond: 300e6,
      firstCopyTime: expect.closeTo(160e12 / (300e6 - 8e12 / DAY), 3),
    });
  });

  test("carries each backup in the time that the data loss allows for it", () => {
    fc.assert(
      fc.property(fc.integer({ min: 1, max: 200 }), fc.constantFrom(0, 0.5, 2, 6), (terabytes, hours) => {
        const needs = { survive: "site", data: { size: `${terabytes}TB`, dailyChange: "3%" } };
        const backup = { every: "24h", takes: `${hours}h` };
        const { link, dataLoss } = assessLoss({ ...PAIR, recovery: { place: "cloud" }, needs, backup });
        const transfer = (0.03 * 8e12 * terabytes) / link.bitsPerSecond;
        expect(dataLoss).toBeCloseTo(DAY + Math.max(hours * HOUR, transfer), 3);
        expect(transfer).toBeLessThan(1.000001 * Math.max(1, hours) * HOUR);
      }),
      { numRuns: 10 },
    );
  });

  test("copies them in 49 hours between sites that both have nodes", () => {
    const needs = { survive: "site", data: { size: "20TB", dailyChange: "5%" } };
    const { link } = assessLoss({ architecture: "multi-site", needs });
    expect([link.bitsPerSecond, Math.round(link.firstCopyTime / HOUR)]).toEqual([1e9, 49]);
  });
});

const designs = fc.record({
  architecture: fc.constantFrom("single", "backup-and-restore", "active-passive", "n+1", "quorum"),
  prices: fc.constantFrom("own-hardware", "cloud"),
  recovery: fc.oneof(
    fc.constant({ strategy: "restore" }),
    fc.record({
      strategy: fc.constantFrom("restore", "pilot-light", "warm-standby", "hot-standby"),
      place: fc.constantFrom("cloud", "second-site"),
    }),
  ),
});
const isPossible = ({ prices, recovery }) => prices !== "cloud" || recovery.place !== "second-site";
const gigabytes = fc.integer({ min: 100, max: 100_000 });
const withData = (design: object, data: object) => ({ ...design, needs: { survive: "site", data } });

test("more data never recovers sooner or costs less, and no link is slower than its writes", { tags: "deep" }, () => {
  const writes = fc.option(fc.integer({ min: 1, max: 3000 }), { nil: undefined });
  fc.assert(
    fc.property(designs.filter(isPossible), gigabytes, gigabytes, writes, (design, a, b, megabytes) => {
      const [less, more] = [Math.min(a, b), Math.max(a, b)].map((size) =>
        assessLoss(withData(design, { size: `${size}GB`, writeRate: megabytes && `${megabytes}MB/s` })),
      );
      expect(more.recoveryTime).toBeGreaterThanOrEqual(less.recoveryTime);
      expect(more.cost).toBeGreaterThanOrEqual(less.cost);
      const written = megabytes ? 8e6 * megabytes : (8 * 0.05 * more.data.size) / DAY;
      expect(more.link.bitsPerSecond).toBeGreaterThanOrEqual(written);
    }),
    { numRuns: 20 },
  );
});

test.each([
  ["recovery: {strategy: pilot-light, place: new-hardware}", /recovery\.place.*cannot hold the replica/],
  ["recovery: {strategy: none, place: cloud}", /recovery\.place.*no effect/],
  ["recovery: {strategy: pilot-lite}", /recovery\.strategy.*pilot-light/],
  ["recovery: {strategy: restore, place: cloud, declare: automatic}", /recovery\.declare.*cannot be automatic/],
  ["needs: {survive: planet}", /needs\.survive.*site/],
  ["needs: {data: {dailyChange: -5%}}", /dailyChange/],
  ["needs: {data: {size: 0TB}}", /size.*greater than zero/],
  ["needs: {data: {restoreRate: 100MB}}", /restoreRate/],
])("%s is rejected", (fields, message) => {
  expect(listScenarioProblems(`architecture: active-passive\n${fields}`)).toEqual([expect.stringMatching(message)]);
});

test.each([
  ["plan --survive site --max-sites 1 --rto 4h", /--survive|--max-sites/],
  ["plan --survive none --rto site=4h", /--survive/],
  ["plan --survive site --cloud false --recovery-place cloud", /--cloud|--recovery-place/],
])("%s contradicts itself", async (command, message) => {
  expect(await runHasim(command.split(" "))).toMatchObject({ code: 2, stderr: expect.stringMatching(message) });
});

test("a drill of a pair in one site fails an RPO of zero", { tags: "deep" }, async () => {
  const drill = "drill --arch active-passive --safeguards false --survive site --rpo 0s --json";
  const { code, stdout } = await runHasim(drill.split(" "));
  expect([code, JSON.parse(stdout).allDataLost]).toEqual([1, true]);
});

describe("a cluster in several sites", { tags: "deep" }, () => {
  const inSites = (sizes: number[]) => sizes.map((nodes, i) => ({ name: `s${i}`, kind: "site", nodes }));
  const withWitness = (site: number) => ({
    ...{ architecture: "active-passive", replication: { mode: "sync" }, sites: inSites([1, 1, 0]) },
    quorum: { witness: { kind: "node", in: `s${site}` } },
  });
  const majorities = ["quorum", "active-passive", "active-active"].flatMap((architecture) =>
    [
      [1, 2],
      [2, 1],
      [2, 2],
      [1, 1, 1],
      [2, 2, 1],
      [1, 3, 1],
    ].map((sizes) => {
      const nodes = sizes.reduce((a, b) => a + b);
      const voting =
        architecture === "quorum"
          ? {}
          : {
              quorum: { policy: "majority" },
              ...(architecture === "active-passive" ? { replication: { mode: "sync" } } : { service: { need: 1 } }),
            };
      return [{ architecture, nodes, sites: inSites(sizes), ...voting }, 2 * Math.max(...sizes) < nodes];
    }),
  );

  test.each([[withWitness(0), false], [withWitness(1), false], [withWitness(2), true], ...sampleCases(5, majorities)])(
    "survives only if no site has half of the votes: %j",
    (cluster, survives) => {
      const document = { ...cluster, needs: { survive: "site" } };
      expect(assessLoss(document)).toMatchObject(
        survives ? { strategy: "stretched" } : { strategy: "none", survivorsStop: true },
      );
    },
  );

  test.each([0, 1])("fails its drill with the witness in site %i", async (site) => {
    const files = { "x.yaml": JSON.stringify({ ...withWitness(site), needs: { survive: "site" } }) };
    expect((await runHasim(["drill", "x.yaml"], files)).code).toBe(1);
  });

  test("has not recovered when it resumes briefly, and then loses its quorum", () => {
    const faults = [{ at: "0s", kind: "zoneDown", target: "zone:s1", for: "1h" }];
    const { timeToRecover } = runDrill({ ...withWitness(1), experiment: { faults, lasts: "2h", trials: 50 } });
    expect(timeToRecover.p50.mean).toBeGreaterThan(HOUR);
  });
});

test.each(["multi-site", "active-active"])(
  "%s is back once the clients of the lost site are redirected",
  { tags: "deep" },
  (architecture) => {
    const sites = ["a", "b"].map((name) => ({ name, kind: "site", nodes: 1, detection: "90s", redirect: "5min" }));
    const cluster = { architecture, nodes: 2, state: "stateless", service: { need: 1 }, sites };
    expect(assessLoss({ ...cluster, needs: { survive: "site" } }).recoveryTime).toBeCloseTo(390, 3);
  },
);
