import fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  computeFluidQueueSegments,
  type FluidQueueSegment,
  type RequestRateAndNodeCapacity,
  type RequestServingCapacity,
} from "../../../src/study/requests/fluidQueue.js";
import { computeRequestLatency } from "../../../src/study/requests/latency.js";

const requests: RequestRateAndNodeCapacity = {
  rate: 100,
  perNode: 50,
  concurrency: 1,
  patience: Number.POSITIVE_INFINITY,
};
const lane = (servers: number, more: Partial<RequestServingCapacity> = {}): RequestServingCapacity => ({
  reached: 1,
  servers,
  speed: 1,
  delay: 0,
  ...more,
});

/** Integrates the fluid model in tiny steps. */
function bySteps(
  load: RequestRateAndNodeCapacity,
  { reached, servers, speed }: RequestServingCapacity,
  seconds: number,
  waiting: number,
) {
  const steps = 20_000;
  const step = seconds / steps;
  const capacity = servers * speed * load.perNode;
  const max = capacity > 0 ? capacity * load.patience : 0;
  let queue = waiting;
  let failed = 0;
  for (let i = 0; i < steps; i++) {
    failed += load.rate * (1 - reached) * step;
    queue = Math.max(0, queue + (load.rate * reached - capacity) * step);
    failed += Math.max(0, queue - max);
    queue = Math.min(queue, max);
  }
  return { queue, failed };
}

describe("the flow of requests", () => {
  it("builds a backlog in overload, and drains it with spare capacity", () => {
    expect(computeFluidQueueSegments(requests, lane(1), 0, 10, 0).segments).toMatchObject([
      { served: 100, failed: 0, backlog: [0, 500] },
    ]);
    expect(computeFluidQueueSegments(requests, lane(4), 10, 20, 500).segments).toMatchObject([
      { from: 10, to: 15, backlog: [500, 0] },
      { from: 15, to: 20, backlog: [0, 0] },
    ]);
  });

  it("fails if no node serves, including the queued requests", () => {
    expect(computeFluidQueueSegments(requests, lane(0), 0, 10, 30)).toMatchObject({
      lost: 30,
      segments: [{ served: 0, failed: 100 }],
    });
  });

  it("rejects requests that would wait longer than their timeout", () => {
    const { segments } = computeFluidQueueSegments({ ...requests, patience: 2 }, lane(1), 0, 10, 0);
    expect(segments).toMatchObject([
      { from: 0, to: 2, failed: 0, backlog: [0, 100] },
      { from: 2, to: 10, failed: 50, served: 50, backlog: [100, 100] },
    ]);
  });

  it("matches a stepwise integration of the fluid model", () => {
    const share = fc.double({ min: 0, max: 1, noNaN: true });
    fc.assert(
      fc.property(
        share,
        fc.integer({ min: 0, max: 4 }),
        share,
        share,
        fc.constantFrom(0.5, 3, 1e9),
        (reached, servers, speed, waiting, patience) => {
          const load = { ...requests, patience };
          const found = lane(servers, { reached, speed: 0.1 + speed });
          const { lost, segments } = computeFluidQueueSegments(load, found, 0, 8, 300 * waiting);
          const failed =
            lost + segments.reduce((sum, segment) => sum + segment.failed * (segment.to - segment.from), 0);
          const slow = bySteps(load, found, 8, 300 * waiting);
          expect(Math.abs(failed - slow.failed)).toBeLessThan(0.2);
          expect(Math.abs(segments.at(-1)!.backlog[1] - slow.queue)).toBeLessThan(0.2);
        },
      ),
      { seed: 4, numRuns: 60 },
    );
  });
});

const segment = (more: Partial<FluidQueueSegment>): FluidQueueSegment => ({
  from: 0,
  to: 10,
  offered: 30,
  served: 30,
  failed: 0,
  backlog: [0, 0],
  lane: lane(1),
  ...more,
});

describe("latency", () => {
  it("of one server is that of M/M/1: quantiles −ln(1 − q)/(μ − λ)", () => {
    const latency = computeRequestLatency([segment({})], requests)!;
    expect(latency.mean).toBeCloseTo(1 / 20, 12);
    for (const [name, q] of [
      ["p5", 0.05],
      ["p50", 0.5],
      ["p95", 0.95],
      ["p99", 0.99],
    ] as const)
      expect(latency[name]).toBeCloseTo(-Math.log(1 - q) / 20, 9);
  });

  it("increases by the network delay", () => {
    const late = computeRequestLatency([segment({ lane: lane(1, { delay: 0.3 }) })], requests)!;
    expect(late.mean).toBeCloseTo(0.35, 12);
    expect(late.p50).toBeCloseTo(0.3 + Math.LN2 / 20, 9);
  });

  it("is the mixture of the segments' latencies, weighted by their requests", () => {
    const quick = segment({ served: 10, lane: lane(1, { speed: 2 }) });
    const slow = segment({ served: 30 });
    const at = computeRequestLatency([quick, slow], requests)!.p95;
    const tail = (10 * Math.exp(-90 * at) + 30 * Math.exp(-20 * at)) / 40;
    expect(tail).toBeCloseTo(0.05, 9);
  });

  it("is null if no request is answered", () => {
    expect(computeRequestLatency([segment({ served: 0 })], requests)).toBeNull();
  });

  it("in overload matches a simulated growing queue", () => {
    // 100 requests a second at a server that answers 50: after 20 s the last one waits about 20 s.
    const overload = segment({ to: 20, offered: 100, served: 100, backlog: [0, 1000] });
    const { mean, p50, p95 } = computeRequestLatency([overload], requests)!;
    const runs = Array.from({ length: 60 }, (_, run) => customers(100, 50, 20, 7 + run));
    const average = (of: (took: number[]) => number) => runs.reduce((sum, took) => sum + of(took), 0) / runs.length;
    const at = (q: number) => average((took) => took[Math.floor(q * took.length)]!);
    // The final backlog is 1000 ± 55 in one run, or ± 0.7% over sixty.
    expect(mean).toBeCloseTo(10.02, 9);
    expect(Math.abs(average((took) => took.reduce((a, b) => a + b) / took.length) / mean - 1)).toBeLessThan(0.02);
    expect(Math.abs(at(0.5) / p50 - 1)).toBeLessThan(0.02);
    expect(Math.abs(at(0.95) / p95 - 1)).toBeLessThan(0.02);
  });
});

/** Simulates the first seconds of a single-server queue and returns the sorted sojourn times. */
function customers(arrivals: number, service: number, seconds: number, seed: number): number[] {
  let state = seed * 1_000_003;
  const random = () => {
    state = (state * 48271) % 2147483647;
    return state / 2147483647;
  };
  const took: number[] = [];
  let free = 0;
  const gap = () => -Math.log(random()) / arrivals;
  for (let now = gap(); now < seconds; now += gap()) {
    free = Math.max(now, free) - Math.log(random()) / service;
    took.push(free - now);
  }
  return took.sort((a, b) => a - b);
}
