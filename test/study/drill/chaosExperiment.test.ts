import fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { ChaosExperimentResult } from "../../../src/results/drillResult.js";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { simulateChaosExperiment } from "../../../src/study/drill/simulateExperiment.js";
import { criticalDistance, twoSampleDistance } from "../../cluster/detectors/kolmogorovSmirnov.js";
import { parseValidScenario } from "../../scenario/fixtures.js";

/** Runs the experiment of a scenario's text. */
function runExperiment(text: string): ChaosExperimentResult {
  const parsed = parseValidScenario(text);
  const resolved = buildDesignFromScenario(parsed);
  if (!("design" in resolved) || !parsed.experiment) throw new Error("no experiment");
  return simulateChaosExperiment(parsed, resolved.design, parsed.experiment);
}

const pair = "architecture: active-passive\nnodes: 2\ncoverage: 100%\nfailover: 5s\ndetection: 3s\n";
const pool = "architecture: active-active\nnodes: 4\nfailover: 5s\ndetection: 3s\nservice: {need: 1}\n";
const experiment = (faults: string, more = "") => `experiment: {faults: [${faults}], lasts: 10min${more}}\n`;

describe("a chaos experiment", () => {
  it("on a pair fails all requests during detection and failover", () => {
    const result = runExperiment(pair + experiment("{at: 1min, kind: shutdown, target: primary, for: 2min}"));
    expect(result.faults).toEqual([
      { at: 60, kind: "shutdown", target: "node-1", detectedAfter: 3, recoveredAfter: 8 },
    ]);
    expect(result.errorRate.mean).toBeCloseTo(8 / 600, 12);
    expect(result.availability.mean).toBeCloseTo(1 - 8 / 600, 12);
    expect(result.latency).toBeNull();
    expect(result.phases.map(({ phase, from, to }) => [phase, from, to])).toEqual([
      ["before", 0, 60],
      ["during", 60, 68],
      ["after", 68, 600],
    ]);
  });

  it("on a pool loses the share of requests sent to a dead node until it is detected", () => {
    const result = runExperiment(pool + experiment("{at: 1min, kind: shutdown, target: node-2, for: 2min}"));
    expect(result.errorRate.mean).toBeCloseTo((0.25 * 3) / 600, 12);
    expect(result.availability.mean).toBe(1);
    expect(result.faults).toMatchObject([{ target: "node-2", detectedAfter: 3, recoveredAfter: 3 }]);
  });

  it("detects each kind of fault in its own way", () => {
    const beats = pair.replace("3s", "{heartbeat: {every: 1s, misses: 3}}");
    const detected = (kind: string, text = beats) =>
      runExperiment(text + experiment(`{at: 1min, kind: ${kind}, target: primary, for: 2min}`)).faults[0]!
        .detectedAfter!;
    expect(detected("stop")).toBe(0);
    expect(detected("kill")).toBeLessThan(2);
    for (const kind of ["shutdown", "freeze"]) {
      expect(detected(kind)).toBeGreaterThanOrEqual(2);
      expect(detected(kind)).toBeLessThanOrEqual(3);
    }
    const own = `{at: 1min, kind: freeze, target: primary, for: 2min, detection: 20s}`;
    expect(runExperiment(beats + experiment(own)).faults[0]!.detectedAfter).toBe(20);
    expect(
      runExperiment(beats + experiment("{at: 1min, kind: storageDisconnect, target: primary, for: 2min}")).timeline.map(
        ({ what }) => what,
      ),
    ).not.toContain("missed");
  });

  it("causes no failover if the fault ends before it is detected", () => {
    const result = runExperiment(pair + experiment("{at: 1min, kind: freeze, target: primary, for: 1s}"));
    expect(result.faults).toMatchObject([{ detectedAfter: null, recoveredAfter: 1 }]);
    expect(result.notDetected).toBe(1);
    expect(result.timeline.map(({ what }) => what)).toEqual(["fault", "service", "over", "restored", "service"]);
  });

  it("restarts a failover that a second fault interrupts", () => {
    const both =
      "{at: 1min, kind: shutdown, target: node-1, for: 2min}, {at: 65s, kind: freeze, target: node-2, for: 1s}";
    expect(runExperiment(pair + experiment(both)).faults).toMatchObject([
      { recoveredAfter: 11 },
      { recoveredAfter: 6 },
    ]);
  });

  it("repairs a fault without `for` as the scenario specifies", () => {
    const text = `${pair}crews: 1\nnode: {failures: {hardware: {mtbf: 5y, mttr: {constant: 90s}}}}\n`;
    const { timeline } = runExperiment(text + experiment("{at: 1min, kind: shutdown, target: primary}"));
    expect(timeline.find(({ what }) => what === "back")).toMatchObject({ at: 153, subject: "node-1" });
  });

  it("takes down all nodes of a zone, and the service for as long as a fault on all nodes lasts", () => {
    const zones = ", zones: {a: [node-1, node-2], b: [node-3, node-4]}";
    const zone = runExperiment(pool + experiment('{at: 1min, kind: zoneDown, target: "zone:b", for: 1min}', zones));
    expect(zone.faults[0]).toMatchObject({ target: "node-3, node-4", recoveredAfter: 3 });
    expect(zone.errorRate.mean).toBeCloseTo((0.5 * 3) / 600, 12);
    const sites =
      "sites: [{name: home, inside: [{name: our room, nodes: 1}, {name: b, nodes: 1}]}, {name: away, nodes: 2}]\n";
    const resolveNamedTarget = (name: string) =>
      runExperiment(pool + sites + experiment(`{at: 1min, kind: zoneDown, target: "zone:${name}", for: 1min}`))
        .faults[0]!.target;
    expect(["home", "our room", "b", "away"].map(resolveNamedTarget)).toEqual([
      "node-1, node-2",
      "node-1",
      "node-2",
      "node-3, node-4",
    ]);
    const all = runExperiment(pair + experiment("{at: 1min, kind: storageDisconnect, target: all, for: 1min}"));
    expect(all.faults[0]!.recoveredAfter).toBe(65);
  });

  it("repeats a periodic fault, possibly on a different node each time", () => {
    const result = runExperiment(pool + experiment("{at: 10s, kind: freeze, target: one, for: 20s, every: 1min}"));
    expect(result.faults.map(({ at }) => at)).toEqual([10, 70, 130, 190, 250, 310, 370, 430, 490, 550]);
    expect(new Set(result.faults.map(({ target }) => target)).size).toBeGreaterThan(1);
  });

  it("reports the timeline of the first trial, and the distributions over all trials", () => {
    const beats = pair.replace("3s", "{heartbeat: {every: 1s, misses: 3}}");
    const text = beats + experiment("{at: 1min, kind: shutdown, target: primary, for: 2min}", ", trials: 600");
    const many = runExperiment(text);
    const once = runExperiment(text.replace("600", "1"));
    expect(many.timeline).toEqual(once.timeline);
    expect(many.errorRate.mean).not.toBe(once.errorRate.mean);
    const { ttd, ttr } = many.trials!;
    for (const [q, at] of [
      ["p5", 2.05],
      ["p50", 2.5],
      ["p95", 2.95],
    ] as const) {
      expect(Math.abs(ttd![q].mean! - at)).toBeLessThan(0.09);
      expect(Math.abs(ttr![q].mean! - at - 5)).toBeLessThan(0.09);
    }
    expect(Math.abs(many.errorRate.mean! - 7.5 / 600)).toBeLessThan(4 * (0.289 / Math.sqrt(600) / 600));
  });

  it("simulates individual heartbeats in agreement with the distribution kH − U(0, H)", { tags: "deep" }, () => {
    const delays = (detection: string, seed: string) => {
      const faults = "{at: 20s, kind: shutdown, target: primary, for: 20s, every: {uniform: [40s, 90s]}}";
      const text = `${pair.replace("3s", detection)}seed: ${seed}\nexperiment: {faults: [${faults}], lasts: 20h}\n`;
      return runExperiment(text).faults.map(({ detectedAfter }) => detectedAfter!);
    };
    const beats = delays("{heartbeat: {every: 4s, misses: 3}}", "beats");
    const distribution = delays("{uniform: [8s, 12s]}", "law");
    expect(Math.min(beats.length, distribution.length)).toBeGreaterThan(1000);
    expect(twoSampleDistance(beats, distribution)).toBeLessThan(criticalDistance(beats.length, distribution.length));
  });

  it("that only drops heartbeats makes a live node look dead, after which it returns", () => {
    const beats = pair.replace("3s", "{heartbeat: {every: 1s, misses: 3}}");
    const { timeline } = runExperiment(
      beats + experiment("{at: 1min, kind: loss, target: primary, share: 100%, for: 10s}"),
    );
    const whats = timeline
      .filter(({ subject }) => subject === "node-1")
      .map(({ what, detail }) => `${what}: ${detail}`);
    expect(whats).toContain(
      "fault: is wrongly considered dead and is removed from the cluster, which takes down the service",
    );
    expect(whats).toContain("declared: is declared down after 3 missed heartbeats");
    expect(whats.at(-1)).toBe("back: is healthy again, and rejoins as a standby");
  });

  it.each([
    ["1999ms", false],
    ["2001ms", true],
  ])("that delays heartbeats by %s: suspected %s, since (k − 1)H = 2 s is tolerated", (by, suspected) => {
    const beats = pair.replace("3s", "{heartbeat: {every: 1s, misses: 3}}");
    const { timeline } = runExperiment(
      beats + experiment(`{at: 1min, kind: latency, target: primary, by: ${by}, for: 1min}`),
    );
    expect(timeline.some(({ what }) => what === "declared")).toBe(suspected);
  });

  it("reports latency before, during and after a fault, as an M/M/1 queue on the serving node", {
    tags: "deep",
  }, () => {
    const load = "service: {demand: 300/s, capacityPerNode: 500/s}\n";
    const slow = runExperiment(
      pair + load + experiment("{at: 1min, kind: slow, target: primary, speed: 80%, for: 1min}"),
    );
    const meanLatency = (start, end) => {
      const spans = slow.requests.filter(({ from }) => from >= start && from < end);
      return spans.reduce((sum, { latency }) => sum + latency.mean, 0) / spans.length;
    };
    // Four standard errors of an M/M/1 mean over these periods.
    expect(Math.abs(meanLatency(0, 60) / 0.005 - 1)).toBeLessThan(0.14);
    expect(Math.abs(meanLatency(60, 120) / 0.01 - 1)).toBeLessThan(0.23);
    expect(Math.abs(meanLatency(120, 600) / 0.005 - 1)).toBeLessThan(0.05);
    const { mean, low, high } = slow.latency.mean;
    expect(Math.abs(mean - (540 * 0.005 + 60 * 0.01) / 600)).toBeLessThan(high - low);
    expect(slow.errorRate.mean).toBe(0);
  });

  it("builds a backlog when two nodes cannot carry the load of three", { tags: "deep" }, () => {
    const load = "service: {demand: 140/s, capacityPerNode: 50/s, minimum: 50%}\n";
    const text = `${pool.replace("service: {need: 1}\n", load).replace("4", "3")}${experiment("{at: 1min, kind: stop, target: one, for: 1min}")}`;
    const { requests, errorRate, faults } = runExperiment(text);
    // The excess is 40 requests a second for a minute plus a failover. Arrivals and answers are Poisson counts.
    const queuedAt = (time) => requests.find(({ to }) => to === time).queued;
    expect(Math.abs(queuedAt(125) - 2600)).toBeLessThan(4 * Math.sqrt(240 * 65));
    // The two still get a third of the load each, so their queues drain by only 6.7 requests a second.
    expect(Math.abs(queuedAt(324) - (2600 - (20 / 3) * 199))).toBeLessThan(4 * Math.sqrt(240 * 65 + 193 * 199));
    // Only the requests that the stopped node held are lost.
    expect(errorRate.mean * 140 * 600).toBeLessThan(30);
    expect(faults[0]!.recoveredAfter).toBe(65);
  });

  it("is judged by its thresholds and its steady state", () => {
    const text = `${pair}${experiment("{at: 1min, kind: shutdown, target: primary, for: 2min}", ", steadyState: [errorRate == 0, availability == 100%], thresholds: [ttr < 9s, ttr < 8s, errorRate < 2%, dataLoss == 0]")}objectives: {rto: 30s}\n`;
    const { thresholds, steadyState, passed } = runExperiment(text);
    expect(thresholds.map(({ expression, value, passed }) => [expression, Number(value.toFixed(4)), passed])).toEqual([
      ["ttr p95 < 30s", 8, true],
      ["ttr < 9s", 8, true],
      ["ttr < 8s", 8, false],
      ["errorRate < 2%", 0.0133, true],
      ["dataLoss == 0s", 0, true],
    ]);
    expect(steadyState.every((one) => one.passed)).toBe(true);
    expect(passed).toBe(false);
  });

  it("fails instead of passing when no node is left", () => {
    const result = runExperiment(
      pair + experiment("{at: 1min, kind: shutdown, target: all}", ", thresholds: [ttr < 1min]"),
    );
    expect(result.faults[0]!.recoveredAfter).toBeGreaterThan(60);
    expect(result.passed).toBe(false);
  });
});

describe("properties of experiments", () => {
  const kinds = ["kill", "shutdown", "stop", "freeze", "storageDisconnect", "slow", "latency", "loss"] as const;
  const needs = { slow: ", speed: 40%", latency: ", by: 3s", loss: ", share: 60%" } as Record<string, string>;
  const targets = ["one", "primary", "primaries", "spare", "spares", "minority", "majority", "all"];
  const fault = fc
    .record({
      kind: fc.constantFrom(...kinds),
      target: fc.constantFrom(...targets),
      at: fc.integer({ min: 0, max: 100 }),
      lasts: fc.integer({ min: 1, max: 60 }),
    })
    .map(
      ({ kind, target, at, lasts }) =>
        `{at: ${at}s, kind: ${kind}, target: ${target}, for: ${lasts}s${needs[kind] ?? ""}}`,
    );
  const designs = fc.constantFrom(
    "active-passive\nnodes: 2",
    "active-active\nnodes: 3",
    "n+1\nnodes: 4",
    "n+m\nnodes: 5",
    "single",
  );
  const cases = fc.record({
    design: designs,
    faults: fc.array(fault, { minLength: 1, maxLength: 4 }),
    seed: fc.nat(1e6),
  });

  it("after any faults, every node recovers and all metrics are in range", { tags: "deep" }, () => {
    fc.assert(
      fc.property(cases, ({ design, faults, seed }) => {
        const text = `architecture: ${design}\nfailover: 5s\ncoverage: 100%\nseed: ${seed}\nservice: {demand: 40/s, capacityPerNode: 50/s}\nexperiment: {faults: [${faults}], lasts: 10min}\n`;
        const result = runExperiment(text);
        expect(result.notRecovered).toBe(0);
        expect(result.errorRate.mean).toBeGreaterThanOrEqual(0);
        expect(result.errorRate.mean).toBeLessThanOrEqual(1);
        const sum = result.requests.reduce((total, { from, to, offered }) => total + offered * (to - from), 0);
        const lanes = design.startsWith("n+1") ? 3 : design.startsWith("n+m") ? 3 : 1;
        expect(sum).toBeCloseTo(40 * 600 * lanes, 4);
        for (const { detectedAfter, recoveredAfter } of result.faults) {
          expect(detectedAfter ?? 0).toBeGreaterThanOrEqual(0);
          expect(recoveredAfter).toBeGreaterThanOrEqual(0);
        }
        const last = result.requests.at(-1)!;
        expect([last.to, last.failed]).toEqual([600, 0]);
        expect(runExperiment(text)).toEqual(result);
      }),
      { numRuns: 2 },
    );
  });
});

describe("partitions", () => {
  const three = `${pair.replace("2", "3")}quorum: {policy: majority, stop: 1s}\n`;
  const cut = (target: string, more = "") =>
    experiment(`{at: 1min, kind: partition, target: ${target}, for: 1min}`, more);

  it("with a quorum move the service to the majority, and never have two writers", () => {
    const { faults, splitBrainSeconds, errorRate } = runExperiment(
      three + cut("primary", ", thresholds: [splitBrain == 0s]"),
    );
    // Detection takes 3 s. The failover of 5 s starts at once, and the old node stops 1 s later.
    expect(faults).toMatchObject([{ target: "node-1", detectedAfter: 3, recoveredAfter: 8 }]);
    expect(errorRate.mean).toBeCloseTo(4 / 600, 12);
    expect(splitBrainSeconds).toBe(0);
  });

  it("without quorum and fencing leave two writers, which counts as data loss", () => {
    const { splitBrainSeconds, dataLossSeconds, passed } = runExperiment(
      pair + cut("primary", ", thresholds: [splitBrain == 0s]"),
    );
    // From 60 + 3 + 5 s until the healed network is detected at 120 + 3 s.
    expect([splitBrainSeconds, dataLossSeconds, passed]).toEqual([55, 55, false]);
  });

  it("that cut off a standby cause no downtime", () => {
    expect(runExperiment(three + cut("node-3")).faults).toMatchObject([{ detectedAfter: 3, recoveredAfter: 0 }]);
  });

  it("with a quorum and reliable fencing never have two writers, whatever other faults occur", { tags: "deep" }, () => {
    const fault = fc
      .record({
        kind: fc.constantFrom("partition", "freeze", "shutdown", "kill"),
        target: fc.constantFrom("one", "primary", "minority", "majority", "majorities-ring"),
        at: fc.integer({ min: 1, max: 60 }),
        lasts: fc.integer({ min: 1, max: 40 }),
      })
      .filter(({ kind, target }) => kind === "partition" || target !== "majorities-ring")
      .map(({ kind, target, at, lasts }) => `{at: ${at}s, kind: ${kind}, target: ${target}, for: ${lasts}s}`);
    const cases = fc.record({
      nodes: fc.integer({ min: 2, max: 5 }),
      faults: fc.array(fault, { minLength: 1, maxLength: 4 }),
      seed: fc.nat(1e6),
    });
    fc.assert(
      fc.property(cases, ({ nodes, faults, seed }) => {
        // A ring needs four nodes.
        fc.pre(nodes >= 4 || !faults.join().includes("majorities-ring"));
        const head = `architecture: active-passive\nnodes: ${nodes}\nseed: ${seed}\ncoverage: 100%\nfailover: 5s\ndetection: 3s\n`;
        const safe = "quorum: majority\nfencing: {action: 2s, success: 100%}\n";
        const text = `${head}${safe}experiment: {faults: [${faults}], lasts: 5min}\n`;
        expect(runExperiment(text).splitBrainSeconds, text).toBe(0);
      }),
      { numRuns: 30 },
    );
  });
});
