// @module-tag deep

// The simulator of requests agrees within sampling error with the M/M/c, M/M/1/K and Erlang B formulas, and with ten
// cases from an independent simulator (overload.deep.test.ts). In each of those a node is lost under load, from 0% to
// 90% of the requests fail, and the service collapses in four.
//
// In the cases compared, batches give an error rate within about two percentage points of that of single requests,
// except where chance decides whether the service collapses. Their p99 latency is within 15%, or up to 30% higher at
// 90% utilization.

import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { resolveRequestPolicy } from "../../../src/cluster/workload/requestPolicy.js";
import { range } from "../../../src/kernel/collections.js";
import { chooseRequestResolution } from "../../../src/study/requests/requestBudget.js";
import { RequestSimulator } from "../../../src/study/requests/requestSimulator.js";
import { ABSENT_BACKEND, HEALTHY_BACKEND } from "../../../src/study/requests/servingTimeline.js";

import { computeSteadyP99Latency } from "../../../src/study/workload/headroomAndLatencyTrackers.js";

const FROZEN = { ...HEALTHY_BACKEND, speed: 0 };
const REFUSING = { ...ABSENT_BACKEND, stream: 0 };

/** Builds a timeline in which only the first backend changes. */
const createTimeline = (nodes, end, changes = []) => ({
  streams: 1,
  end,
  periods: [[0, HEALTHY_BACKEND], ...changes].map(([from, first]) => ({
    from,
    backends: range(nodes).map((i) => (i === 0 ? first : HEALTHY_BACKEND)),
  })),
});

/** Returns a function that gives the mean of a figure over the runs, and its standard error. */
function simulate(timeline, demand, capacityPerNode, settings, { runs = 10, batchSize = 1 } = {}) {
  const policy = resolveRequestPolicy(settings, capacityPerNode);
  const simulator = new RequestSimulator(timeline, { demand, capacityPerNode, policy }, "test", batchSize);
  const results = range(runs).map((run) => simulator.simulate(run).summarize(0, timeline.end, policy.timeout));
  return (read) => {
    const values = results.map(read);
    const mean = values.reduce((a, b) => a + b) / runs;
    return { mean, error: Math.sqrt(values.reduce((sum, x) => sum + (x - mean) ** 2, 0) / (runs - 1) / runs) };
  };
}
const errors = ({ errorRate }) => errorRate;
const meanLatency = ({ latency }) => latency.mean;
const expectClose = ({ mean, error }, expected) => expect(Math.abs(mean - expected)).toBeLessThan(5 * error + 1e-5);

const poissonTerms = (servers, load) => range(servers + 1).map((k) => range(k, 1).reduce((p, i) => (p * load) / i, 1));
const erlangB = (servers, load) =>
  poissonTerms(servers, load).at(-1) / poissonTerms(servers, load).reduce((a, b) => a + b);
const erlangC = (servers, load) => (servers * erlangB(servers, load)) / (servers - load * (1 - erlangB(servers, load)));

const queues = fc.tuple(fc.integer({ min: 1, max: 12 }), fc.integer({ min: 20, max: 85 }));
const FEW = { numRuns: 3 };

describe("one node", () => {
  it("has the mean latency of an M/M/c queue", () => {
    fc.assert(
      fc.property(queues, ([concurrency, demand]) => {
        const figure = simulate(createTimeline(1, 200), demand, 100, { concurrency });
        const wait = erlangC(concurrency, (concurrency * demand) / 100) / (100 - demand);
        expectClose(figure(meanLatency), concurrency / 100 + wait);
      }),
      FEW,
    );
  });

  it("without a queue refuses the share that Erlang B gives", () => {
    fc.assert(
      fc.property(queues, ([concurrency, half]) => {
        const figure = simulate(createTimeline(1, 100), 2 * half, 100, { concurrency, queueLimit: 0 });
        expectClose(figure(errors), erlangB(concurrency, (concurrency * half) / 50));
      }),
      FEW,
    );
  });

  it("with a limited queue refuses the share of an M/M/1/K queue", () => {
    const load = 1.2;
    const places = 5;
    const figure = simulate(createTimeline(1, 200), 120, 100, { queueLimit: places - 1 });
    expectClose(figure(errors), ((1 - load) * load ** places) / (1 - load ** (places + 1)));
  });

  it("times out with the tail of an M/M/1 queue, since it finishes abandoned requests", () => {
    expectClose(simulate(createTimeline(1, 300), 80, 100, { timeout: 0.1 })(errors), Math.exp(-2));
  });

  it("with a queue timeout refuses the share of an M/M/1 queue with impatient customers", () => {
    const tail = 1.2 * Math.exp((120 - 100) * 0.05);
    expectClose(
      simulate(createTimeline(1, 200), 120, 100, { queueTimeout: 0.05 })(errors),
      ((1 - 1.2) * tail) / (1 - 1.2 * tail),
    );
  });

  it("keeps its queue while frozen, and loses it when it stops", () => {
    const frozen = createTimeline(1, 100, [
      [10, FROZEN],
      [20, HEALTHY_BACKEND],
    ]);
    expect(simulate(frozen, 20, 1000, {})(errors).mean).toBe(0);
    // A tenth of the requests wait for 5 s on average, and the queue takes 0.2 s to drain.
    expectClose(simulate(frozen, 20, 1000, {})(meanLatency), 0.511);
    const killed = createTimeline(1, 100, [
      [10, FROZEN],
      [15, ABSENT_BACKEND],
      [20, HEALTHY_BACKEND],
    ]);
    expectClose(simulate(killed, 20, 1000, {})(errors), 0.1);
  });

  it("builds a backlog while it is cold", () => {
    const restarted = createTimeline(1, 400, [
      [10, ABSENT_BACKEND],
      [11, HEALTHY_BACKEND],
    ]);
    const settings = { queueLimit: 5, warmup: { share: 0.01, for: 100 } };
    // While cold it answers 10 of 50 requests a second.
    expectClose(simulate(restarted, 50, 1000, settings)(errors), (1 + 0.8 * 100 - 6 / 50) / 400);
  });
});

describe("a balancer", () => {
  it("with round-robin makes each node an Erlang-2/M/1 queue", () => {
    // The root of σ = (λ / (λ + μ(1 − σ)))² for λ = 1.5 μ.
    const sigma = (1 + 2 * 1.5 - Math.sqrt(1 + 4 * 1.5)) / 2;
    expectClose(simulate(createTimeline(2, 200), 150, 100, {})(meanLatency), 1 / (100 * (1 - sigma)));
  });

  it("gives the p99 latency that run computes for round-robin", () => {
    fc.assert(
      fc.property(fc.integer({ min: 2, max: 6 }), queues, (nodes, [concurrency, share]) => {
        const load = { demand: nodes * share, capacityPerNode: 100 };
        const formula = computeSteadyP99Latency(nodes, { takes: concurrency / 100, balancer: "round-robin" }, load);
        const figure = simulate(createTimeline(nodes, 400 / nodes), load.demand, 100, { concurrency });
        expectClose(
          figure(({ latency }) => latency.p99),
          formula,
        );
      }),
      FEW,
    );
  });

  it("with least connections comes within 10% of the p99 latency of one shared queue", () => {
    const formula = computeSteadyP99Latency(4, { takes: 0.05 }, { demand: 320, capacityPerNode: 100 });
    const figure = simulate(createTimeline(4, 50), 320, 100, { takes: 0.05, balancer: "least-connections" });
    expect(Math.abs(figure(({ latency }) => latency.p99).mean / formula - 1)).toBeLessThan(0.1);
  });

  it("with least connections and no queues acts as one Erlang B system", () => {
    const settings = { concurrency: 2, queueLimit: 0, balancer: "least-connections" };
    expectClose(simulate(createTimeline(3, 100), 250, 100, settings)(errors), erlangB(6, 5));
  });

  it("sends a share to an undetected failure, which one retry saves", () => {
    const timeline = createTimeline(4, 100, [[0.001, REFUSING]]);
    expect(simulate(timeline, 50, 100, {})(errors).mean).toBeCloseTo(0.25, 3);
    expect(simulate(timeline, 50, 100, { retries: 1 })(errors).mean).toBe(0);
    // Every fourth attempt fails, and the budget retries one request in ten: (1 + 0.1) / 4 − 0.1.
    expect(simulate(timeline, 500, 1000, { retries: 1, retryBudget: 0.1 })(errors).mean).toBeCloseTo(0.175, 2);
  });
});

describe("batches", () => {
  const outage = createTimeline(3, 100, [
    [10, REFUSING],
    [13, ABSENT_BACKEND],
    [40, HEALTHY_BACKEND],
  ]);

  it.each([
    {},
    { retries: 2 },
    { retries: 2, queueLimit: 100 },
    { retries: 2, dropExpired: true },
    { retries: 1, retryBudget: 0.1 },
  ])("give the error rate of single requests within a point, plus the sampling error: %j", (policy) => {
    const settings = { concurrency: 20, timeout: 2, ...policy };
    const load = { demand: 720, capacityPerNode: 300, policy: resolveRequestPolicy(settings, 300) };
    const { batchSize, isCoarse } = chooseRequestResolution(outage, load, 5000);
    const [single, batched] = [1, batchSize].map((size) =>
      simulate(outage, 720, 300, settings, { runs: 4, batchSize: size })(errors),
    );
    expect([batchSize > 10, isCoarse]).toEqual([true, false]);
    expect(Math.abs(single.mean - batched.mean)).toBeLessThan(0.01 + 3 * Math.hypot(single.error, batched.error));
  });

  it.each([1, 8])("give the latency far from saturation within 15%%, with %i workers", (concurrency) => {
    const [single, batched] = [1, 100].map(
      (batchSize) =>
        simulate(
          createTimeline(3, batchSize * 20),
          1800,
          1000,
          { concurrency },
          { runs: 3, batchSize },
        )(({ latency }) => latency.p99).mean,
    );
    expect(Math.abs(batched / single - 1)).toBeLessThan(0.15);
  });
});
