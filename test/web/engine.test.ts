// @module-tag deep
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { ARCHITECTURES } from "../../src/architectures/registry.js";
import { YEAR } from "../../src/input/units/timeConstants.js";
import { serializeScenario } from "../../src/scenario/serializeScenario.js";
import { computeDisplayedMetrics, QUICK_ESTIMATE_RUN_OPTIONS } from "../../src/web/engine/availabilityMetrics.js";
import { applyDesignControlToScenario } from "../../src/web/engine/designControls.js";
import { simulateExperimentPlayback } from "../../src/web/engine/experimentPlayback.js";
import { parseScenarioUnvalidated } from "../../src/web/engine/parseScenarioText.js";
import { formatPreliminaryDuration } from "../../src/web/formatPreliminaryDuration.js";
import { describeMetricsChange } from "../../src/web/formatTimeAndMetricChanges.js";
import { PlaybackTimeScale } from "../../src/web/playbackTimeScale.js";
import { runHasim } from "../cli/runCli.js";
import { sampleCases } from "../sampling.js";

const SCENARIOS = join(import.meta.dirname, "../../scenarios");
const readScenario = (name: string) => readFileSync(join(SCENARIOS, name), "utf8");
const PAIR = "architecture: active-passive\ndetection: {heartbeat: {every: 1s, misses: 3}}\nfailover: 5s\n";
const setControl = (scenario: string, name: string, value: string, service?: string) =>
  applyDesignControlToScenario(scenario, service, simulateExperimentPlayback({ scenario, service }).drill, name, value);

describe("a playback", () => {
  it.each(
    sampleCases(
      4,
      ARCHITECTURES.map(({ name }) => name),
    ),
  )("of %s keeps its earlier events when a later fault is added", (name) => {
    const { scenario } = setControl(PAIR, "architecture", name);
    const first = simulateExperimentPlayback({ scenario });
    const past = ({ actors }) => actors.map(({ spans }) => spans.filter(({ to }) => to < 700));
    const kind = first.canPartition ? "partition" : "freeze";
    const later = simulateExperimentPlayback({
      scenario,
      faults: [first.faults[0].fault, { at: "700s", kind, target: "node-1", for: "1min" }],
    });
    expect(later.result.faults).toHaveLength(2);
    expect(past(later)).toEqual(past(first));
  });

  it("has the same timeline as drill for a scenario's own experiment", async () => {
    const scenario = readScenario("drills/zone-down.yaml");
    const { stdout } = await runHasim(["drill", "own.yaml", "--json"], { "own.yaml": scenario });
    const { result, actors } = simulateExperimentPlayback({ scenario });
    expect(result.timeline).toEqual(JSON.parse(stdout).timeline);
    expect(actors.map(({ domains }) => domains[0].name).join("")).toBe("aabbcc");
  });

  it("works for a cluster with correlated failures", () => {
    expect(simulateExperimentPlayback({ scenario: readScenario("common-cause.yaml") }).result.faults).toHaveLength(1);
  });

  it("drops faults whose target node no longer exists", () => {
    const faults = ["node-3", "node-2"].map((target) => ({ at: "2s", kind: "freeze", target, for: "5s" }));
    expect(simulateExperimentPlayback({ scenario: PAIR, faults }).result.faults).toMatchObject([{ target: "node-2" }]);
  });

  it("does not report normal service for a fault injected during an outage", () => {
    const faults = [1, 2].map((node) => ({ at: `${node}s`, kind: "shutdown", target: `node-${node}`, for: "1min" }));
    expect(simulateExperimentPlayback({ scenario: PAIR, faults }).outcome.text).not.toContain("stays up");
  });

  it("works for the shipped scenarios, which survive serialization unchanged", () => {
    const names = readdirSync(SCENARIOS, { recursive: true }).filter((name) =>
      /^(essay\/|stack\/)?[^/]+\.yaml$/.test(name),
    );
    expect(names.length).toBeGreaterThan(60);
    for (const name of sampleCases(8, names)) {
      const scenario = readScenario(name);
      expect(parseScenarioUnvalidated(serializeScenario(parseScenarioUnvalidated(scenario), scenario)), name).toEqual(
        parseScenarioUnvalidated(scenario),
      );
      expect(simulateExperimentPlayback({ scenario })?.actors.length, name).not.toBe(0);
    }
  });
});

describe("a design control", () => {
  it("distributes nodes over the sites", () => {
    const { sites } = parseScenarioUnvalidated(
      setControl(setControl(PAIR, "sites", "3").scenario, "nodes", "5").scenario,
    );
    expect(sites.map(({ nodes }) => nodes)).toEqual([2, 2, 1]);
  });

  it("restores a site that had lost its last node", () => {
    const three = setControl(PAIR, "sites", "3").scenario;
    expect(setControl(setControl(three, "nodes", "2").scenario, "sites", "3").scenario).toBe(three);
  });

  it("names the sections that another architecture does not support", () => {
    expect(setControl(setControl(PAIR, "guard", "on").scenario, "architecture", "single").dropped).toEqual([
      "quorum",
      "fencing",
    ]);
  });

  it("adds the usual safeguards, waives one, and takes them away again", () => {
    const bare = "architecture: n+1\nnodes: 4";
    const guarded = setControl(bare, "safeguards", "yes").scenario;
    const waived = setControl(guarded, "needs.safeguards.waive", "fencing").scenario;
    const again = setControl(waived, "safeguards", "no").scenario;
    const played = [bare, guarded, waived, again].map((scenario) => simulateExperimentPlayback({ scenario }));
    expect(played.map(({ fencing }) => fencing)).toEqual(["none", "on", "none", "none"]);
    expect(again).not.toContain("waive");
  });

  it("gives a chosen architecture its safeguards, unless they were declined", () => {
    const choose = (text: string) => setControl(text, "architecture", "n+1").scenario;
    expect(choose("architecture: single")).toContain("safeguards: true");
    expect(choose(setControl("architecture: single", "safeguards", "no").scenario)).toContain("safeguards: false");
  });

  it("shows the fencing that was chosen, after any other", () => {
    const kinds = ["none", "self-fencing", "on"];
    for (const first of kinds)
      for (const second of kinds) {
        const { scenario } = setControl(setControl(PAIR, "fencing", first).scenario, "fencing", second);
        const { fencing, controls } = simulateExperimentPlayback({ scenario });
        expect([fencing, controls.find(({ name }) => name === "fencing").value]).toEqual([second, second]);
      }
  });

  it.each([
    ["{lognormal: {mean: 15s, sigma: 0.5}}", "15s"],
    ["{exponential: 15s}", "{exponential: 15s}"],
  ])("shows the distribution %s as %s", (takeover, shown) => {
    const { controls } = simulateExperimentPlayback({
      scenario: PAIR.replace("failover: 5s", `failover: ${takeover}`),
    });
    expect(controls.find(({ name }) => name === "failover").value).toBe(shown);
  });

  it("changes only the displayed service of a stack", () => {
    const stack = readScenario("stack/shop-in-three-zones.yaml");
    const { scenario } = setControl(stack, "nodes", "3", "database");
    expect(simulateExperimentPlayback({ scenario, service: "database" }).actors).toHaveLength(3);
    expect(parseScenarioUnvalidated(scenario).stack.services.web).toEqual(
      parseScenarioUnvalidated(stack).stack.services.web,
    );
  });

  it("rejects an invalid value, and leaves no trace when cleared", () => {
    expect(() => setControl(PAIR, "failover", "soon")).toThrow("invalid input");
    expect(setControl(setControl(PAIR, "network.loss", "1%").scenario, "network.loss", "").scenario).toBe(PAIR);
  });

  it("replaces a failover time that has its older name", () => {
    const { scenario } = setControl(PAIR.replace("failover:", "takeover:"), "failover", "9s");
    expect(scenario).toContain("failover: 9s");
    expect(scenario).not.toContain("takeover");
  });

  it("counts stalls that outlast the timeout as false failovers", () => {
    const { falseFailovers } = computeDisplayedMetrics(
      setControl(PAIR, "stalls", "every 7d").scenario,
      QUICK_ESTIMATE_RUN_OPTIONS,
    );
    // The fraction of stalls, with a mean of 3 s, that outlast a detection time of 2 to 3 s.
    const share = 3 * (Math.exp(-2 / 3) - Math.exp(-1));
    expect(falseFailovers / (365.25 / 7)).toBeCloseTo(share, 1);
  });

  it("reports the false failovers that a longer timeout avoids", () => {
    const lossy = setControl(PAIR, "network.loss", "0.5%").scenario;
    const [three, four] = [lossy, setControl(lossy, "timeout", "4").scenario].map((text) =>
      computeDisplayedMetrics(text, QUICK_ESTIMATE_RUN_OPTIONS),
    );
    // One heartbeat arrives, and the next three are lost.
    expect(three.falseFailovers).toBeCloseTo(YEAR * 0.995 * 0.005 ** 3, 3);
    expect(describeMetricsChange(three, four)).toContain("3.9 fewer false failovers");
  });
});

it("shows a preliminary estimate with one significant digit", () => {
  expect([57, 88, 1020, 26_000].map(formatPreliminaryDuration)).toEqual([
    "about 1m",
    "about 1m",
    "about 20m",
    "about 7h",
  ]);
});

it("the playback axis gives a year no more room than a minute, and maps positions back to times", () => {
  const axis = new PlaybackTimeScale([[2, 3, 63, YEAR].map((at) => ({ at, what: "fault" }))]);
  expect(axis.toPosition(3) - axis.toPosition(2)).toBeCloseTo(1);
  expect(axis.toPosition(YEAR) - axis.toPosition(63)).toBeCloseTo(axis.toPosition(63) - axis.toPosition(3));
  expect(axis.jumps().map(({ from }) => from)).toEqual([3, 63]);
  for (const moment of [0, 2.5, 63, 1e6]) expect(axis.toMoment(axis.toPosition(moment))).toBeCloseTo(moment);
});

it("plays a scenario with a price as `hasim drill` does", async () => {
  const { drill, json } = simulateExperimentPlayback({
    scenario: "architecture: active-passive\ndowntimeCost: $900/h\n",
  });
  expect(json).toBe((await runHasim(["drill", "drill.yaml", "--json"], { "drill.yaml": drill })).stdout);
});
