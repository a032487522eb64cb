// @module-tag deep

import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { formatForInput } from "../../../src/input/units/parseNumber.js";
import { formatExperimentDetails } from "../../../src/report/drill/chaosExperimentText.js";
import { parseScenario } from "../../../src/scenario/parseScenario.js";
import { simulateChaosExperiment } from "../../../src/study/drill/simulateExperiment.js";
import { computeSafeLoad } from "../../../src/study/requests/safeLoad.js";
import { buildDesign } from "../../platforms/networkCutHelpers.js";
import { shippedCatalog } from "../../scenario/fixtures.js";

function drill(document) {
  const { scenario, design } = buildDesign(document);
  return simulateChaosExperiment(scenario, design, scenario.experiment);
}

/** Nodes of 50 requests a second, of which one is down from 30 s on. */
const loseNode = ({
  nodes = 3,
  demand = 120,
  outage = 60,
  lasts = 300,
  trials,
  thresholds = ["errorRate < 5%"],
  ...policy
}) =>
  drill({
    architecture: "active-active",
    nodes,
    state: "stateless",
    service: { demand: `${formatForInput(demand)}/s`, capacityPerNode: "50/s", minimum: "50%" },
    detection: "3s",
    failover: "0s",
    coverage: "100%",
    experiment: {
      lasts: `${lasts}s`,
      trials,
      requests: { concurrency: 5, timeout: "2s", retries: 2, ...policy },
      faults: [{ at: "30s", kind: "shutdown", target: "one", for: `${outage}s` }],
      thresholds,
    },
  });

const LONG = { demand: 200, outage: 600, lasts: 900, trials: 3 };

describe("the loss of a node under load", () => {
  // From 20 trials each of an independent simulator: the percentage of failed requests, and its standard deviation.
  it.each([
    [{ demand: 80 }, 0, 0.01, false],
    [{ retries: 0 }, 27.1, 2.1, false],
    [{}, 86.3, 0.9, true],
    [{ outage: 4 }, 0, 0.01, false],
    [{ backoff: "1s" }, 86.5, 0.6, true],
    [{ retryBudget: "10%" }, 40.7, 3.1, false],
    [{ queueLimit: 25 }, 3.2, 0.3, false],
    [{ dropExpired: true }, 77.1, 0.9, true],
    [{ ...LONG, nodes: 5 }, 89.8, 5, true],
    [{ ...LONG, nodes: 6 }, 0, 0.01, false],
  ])("with %j fails %d%% of requests", (changes, percent, deviation, collapses) => {
    const { errorRate, collapseProbability, passed, overload } = loseNode({ trials: 5, ...changes });
    expect(Math.abs(100 * errorRate.mean - percent)).toBeLessThan(
      4 * deviation * Math.sqrt(1 / 20 + 1 / overload.runs),
    );
    expect([collapseProbability.mean, passed]).toEqual([Number(collapses), percent < 5]);
  });

  it("says what prevents a collapse, and the load that survives", () => {
    const result = loseNode({});
    const { remedies } = result.overload;
    expect(remedies.map(({ change, value, collapseProbability }) => [change, value, collapseProbability])).toEqual([
      ["extraNodes", 1, 0],
      ["queueLimit", 25, 0],
      ["retryBudget", 0.1, 0],
    ]);
    expect(result.errorRate.high).toBeGreaterThan(result.errorRate.low);
    expect(loseNode({ demand: result.maxSurvivableLoad, trials: 5 }).collapseProbability.mean).toBe(0);
    expect(loseNode({ demand: 1.15 * result.maxSurvivableLoad, trials: 5 }).collapseProbability.mean).toBe(1);
    const text = formatExperimentDetails(result, { color: false, width: 200 });
    expect(text).toContain("The service collapses in every run");
    expect(text).toContain(
      "2s timeout; 2 retries at once; round-robin balancing; 5 workers per node; unlimited queues",
    );
  });

  it("never passes with a collapse, whatever the thresholds measure", () => {
    const { thresholds, passed } = loseNode({ thresholds: ["ttd < 2min"], trials: 2 });
    expect([passed, thresholds.map((one) => one.passed)]).toEqual([false, [true, false]]);
  });

  it("does not judge a collapse while the fault lasts", () => {
    const { collapseProbability, errorsStopAfter, overload } = loseNode({ outage: 200, lasts: 120, trials: 2 });
    expect([collapseProbability, errorsStopAfter, overload.finalErrorRate.max]).toEqual([null, null, 1]);
  });

  it("never turns from FAIL to PASS with more load", () => {
    const thresholds = ["errorRate < 5%", "p99 latency < 1s"];
    for (const policy of [{ retries: 0 }, { retries: 0, dropExpired: true }, { retries: 1 }]) {
      const verdicts = [60, 99, 100, 130, 290].map((demand) =>
        loseNode({ ...policy, demand, lasts: 120, thresholds, trials: 2 }).thresholds.map(({ passed }) => passed),
      );
      for (const i of [0, 1]) expect(verdicts.map((passed) => Number(passed[i])).join("")).toMatch(/^1+0+$/);
    }
  });

  it("does not collapse at the safe load", () => {
    const policies = fc.record({
      nodes: fc.integer({ min: 2, max: 5 }),
      retries: fc.integer({ min: 0, max: 3 }),
      timeout: fc.constantFrom(1, 3),
    });
    fc.assert(
      fc.property(policies, ({ nodes, retries, timeout }) => {
        const demand = computeSafeLoad({ concurrency: 5, timeout, retries }, 50, nodes);
        expect(demand / (50 * (nodes - 1))).toBeGreaterThan(0.6);
        const result = loseNode({ nodes, retries, demand, timeout: `${timeout}s`, outage: 300, lasts: 400, trials: 3 });
        expect(result.collapseProbability.mean).toBe(0);
      }),
      { numRuns: 3 },
    );
  });
});

describe("a single active node", () => {
  const service = { demand: "280/s", capacityPerNode: "300/s" };
  const requests = { timeout: "1s", retries: 1 };

  it("does not recover from a freeze, because retries double the load", () => {
    const faults = [{ at: "1min", kind: "freeze", for: "10s" }];
    const result = drill({
      architecture: "single",
      service,
      experiment: { requests, faults, lasts: "3min", trials: 2 },
    });
    expect(result.collapseProbability.mean).toBe(1);
    const { offered, retries } = result.requests.at(-1);
    expect(Math.abs(offered + retries - 560)).toBeLessThan(4 * Math.sqrt(280 / 2));
  });

  it("fails a drill even if its demand is too low for a request to meet the outage", () => {
    const faults = [{ at: "1min", kind: "shutdown", for: "2min" }];
    const experiment = { faults, lasts: "10min", thresholds: ["errorRate < 1%"] };
    const { passed, errorRate, availability } = drill({
      architecture: "single",
      service: { ...service, demand: "1/d" },
      experiment,
    });
    expect(passed).toBe(false);
    expect(Math.abs(errorRate.mean - (1 - availability.mean))).toBeLessThan(errorRate.high - errorRate.low);
  });

  it("collapses one of several services if its new node starts cold", () => {
    const cluster = {
      architecture: "n+1",
      nodes: 4,
      coverage: "100%",
      failover: "5s",
      service: { ...service, demand: "200/s" },
    };
    const faults = [{ at: "10s", kind: "shutdown", target: "primary", for: "10min" }];
    const collapses = (warmup) =>
      drill({ ...cluster, requests: { ...requests, warmup }, experiment: { faults, lasts: "2min", trials: 2 } })
        .collapseProbability.mean;
    expect([collapses(undefined), collapses({ share: "30%", for: "20s" })]).toEqual([0, 1]);
  });
});

describe("an experiment in a stack", () => {
  const experiment = { faults: [{ at: "1s", kind: "kill" }] };
  const web = { architecture: "active-active", nodes: 2 };

  it.each([{ stack: { services: { web } }, experiment }, { stack: { services: { web: { ...web, experiment } } } }])(
    "gets one message that says what to do: %j",
    (document) => {
      const { problems } = parseScenario(JSON.stringify(document), "stack.yaml", shippedCatalog);
      expect(problems.map(({ message }) => message)).toEqual([expect.stringContaining("cascades between services")]);
    },
  );
});
