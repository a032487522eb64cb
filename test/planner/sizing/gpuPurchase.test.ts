import { describe, expect, it } from "vitest";
import { capacity } from "../../../src/index.js";

/** The p99 of the response time in an M/M/c queue: Erlang C from its sums, and the wait added to the service by integration. */
function computeErlangP99(workers: number, takes: number, demand: number): number {
  const load = demand * takes;
  let term = 1;
  let below = 0;
  for (let k = 1; k <= workers; k++) [below, term] = [below + term, (term * load) / k];
  const waits = term / (term + below * (1 - load / workers));
  const drain = workers / takes - demand;
  const findSlower = (seconds: number): number => {
    const step = seconds / 2000;
    let late = Math.exp(-seconds / takes);
    for (let at = step / 2; at < seconds; at += step)
      late += (step / takes) * Math.exp(-at / takes) * waits * Math.exp(-drain * (seconds - at));
    return late;
  };
  let low = 0;
  let high = 100;
  while (high - low > 1e-6)
    [low, high] = findSlower((low + high) / 2) > 0.01 ? [(low + high) / 2, high] : [low, (low + high) / 2];
  return high;
}

describe("the size for a latency", () => {
  /** Each node works on two requests at once. */
  const size = (latencyP99: string) =>
    capacity(
      { needs: { services: [{ demand: "17/s", capacityPerNode: "2/s", maxUtilization: "100%", latencyP99 }] } },
      { "requests.takes": "1s" },
    );

  it("is the smallest that meets the target by Erlang C, with all nodes up", () => {
    const p99 = (nodes: number): number => computeErlangP99(2 * nodes, 1, 17);
    const { latency, purchase, assessment } = size(`${((p99(11) + p99(12)) / 2).toFixed(4)}s`);
    expect([purchase!.hosts, latency!.minimumNodes, latency!.decidesSize]).toEqual([12, 12, true]);
    expect(latency!.p99).toBeCloseTo(p99(12), 3);
    expect(latency!.p99OneDown).toBeCloseTo(p99(11), 3);
    expect(assessment.targets.map(({ verdict }) => verdict)).toEqual(["met", "met"]);
  });

  it("adds no node for a target that the time of a request alone misses", () => {
    const { latency, purchase, assessment } = size("3s");
    expect([purchase!.hosts, latency!.minimumNodes, assessment.targets[1]!.verdict]).toEqual([10, null, "missed"]);
    expect(latency!.p99WithoutQueue).toBeCloseTo(Math.log(100), 6);
  });
});
