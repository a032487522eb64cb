// @module-tag deep

import { describe, expect, it } from "vitest";
import type { RunResult } from "../../../src/results/runResult.js";
import type { SolverRunOptions } from "../../../src/study/method/solverRunOptions.js";
import { sampleCases } from "../../sampling.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";
import { listScenarioProblems } from "../../scenario/fixtures.js";

const MIN = 60;
const HOUR = 3600;
const YEAR = 8766 * HOUR;

const evaluate = (text: string, how: Partial<SolverRunOptions> = {}) =>
  evaluateLongRun(text, { method: "crude", level: 0.999, ...how });

function expectCovers(result: RunResult, name: string, value: number, width = 0.2): void {
  const { low, high } = result.figures[name]!;
  expect(low, `${name} is ${value}`).toBeLessThanOrEqual(value);
  expect(high, `${name} is ${value}`).toBeGreaterThanOrEqual(value);
  expect((high - low) / value, `${name} is known well`).toBeLessThan(width);
}

const server = (life: string, repair: string, more: string) => `architecture: single
node: {failures: {hardware: {mtbf: {exponential: ${life}}, mttr: ${repair}}}}
detection: immediate
failover: immediate
coverage: 100%
${more}`;

describe("a stream with a backlog", () => {
  const fraud = (demand: number, repair: string, more = "{}") =>
    server("50d", repair, `service: {demand: ${demand}/s, capacityPerNode: 1000/s}\nstream: ${more}`);

  it.each(
    sampleCases(3, [
      [600, 15],
      [500, 10],
      [900, 90],
    ]),
  )("at %d of 1000 a second catches up %d min after an outage of 10 min: d·ρ/(1 − ρ)", (demand, minutes) => {
    const { figures } = evaluate(fraud(demand, "{constant: 10min}"));
    expect(figures.caughtUpAfterP95!.mean! / MIN).toBeCloseTo(minutes, 1);
    expect(figures.caughtUpAfter!.mean! / MIN / minutes).toBeGreaterThan(0.999);
    // Once in hundreds, an outage occurs during a catch-up and lengthens it.
    expect(figures.caughtUpAfter!.mean! / MIN / minutes).toBeLessThan(1.02);
  });

  it("is late as often as outages are longer than d·ρ/(1 − ρ) allows", () => {
    const result = evaluate(fraud(500, "{exponential: 10min}", "{caughtUp: 20min}"));
    const late = (YEAR / (50 * 24 * HOUR + 10 * MIN)) * Math.exp(-2);
    expectCovers(result, "caughtUpLatePerYear", late, 0.5);
    expectCovers(result, "caughtUpYears", Math.exp(-late), 0.5);
    expect(result.objectives.find(({ name }) => name === "caught up")!.verdict).toBe("missed");
  });

  it("is tracked alongside a rare-event simulation, and unknown without any simulation", () => {
    const pair = fraud(500, "{exponential: 10min}").replace("single", "active-passive");
    expect(evaluate(pair, { method: "accelerated" }).figures.behind!.high).toBeLessThan(0.001);
    expect(evaluate(pair, { method: "exact" }).figures.behind).toEqual({
      mean: null,
      low: 0,
      high: Infinity,
      level: 1,
    });
  });

  it("without spare capacity never catches up, and causes a warning", () => {
    for (const horizon of ["10y", "90d\nwarmup: 1y"]) {
      const result = evaluate(fraud(1000, "{constant: 10min}", `{caughtUp: 1h}\nhorizon: ${horizon}`), {
        replications: 30,
      });
      expect(result.warnings.map(({ code }) => code)).toContain("never-caught-up");
      expect(result.figures.behind!.mean).toBeGreaterThan(0.9);
      // Almost every year has work that waits longer than that.
      expect(result.objectives.find(({ name }) => name === "caught up")!.verdict).toBe("missed");
    }
  });
});

describe("a batch deadline on a server that fails", () => {
  /** P(N = n) of a Poisson variable, and P(n exponential repairs of mean 1 take longer than x). */
  const poisson = (n: number, mean: number): number => (n === 0 ? Math.exp(-mean) : (poisson(n - 1, mean) * mean) / n);
  const longer = (n: number, x: number): number =>
    Array.from({ length: n }, (_, k) => poisson(k, x)).reduce((a, b) => a + b, 0);

  it("is missed when outages use up the slack: a compound Poisson sum", () => {
    const life = 100;
    const repair = 2;
    const takes = 5;
    const slack = 3;
    const result = evaluate(
      server(
        `${life}h`,
        `{exponential: ${repair}h}`,
        `batch: {takes: ${takes}h, deadline: ${takes + slack}h}\nhorizon: 5y`,
      ),
    );
    // Count the repairs that start while the job runs, plus the rest of one if the server is down when it starts.
    const down = repair / (life + repair);
    const missed = Array.from({ length: 20 }, (_, n) => {
      const repairs = (more: number) => longer(n + more, slack / repair);
      return poisson(n, takes / life) * ((1 - down) * repairs(0) + down * repairs(1));
    }).reduce((a, b) => a + b, 0);
    expectCovers(result, "deadlinesMissedPerYear", (missed * YEAR) / (24 * HOUR), 0.3);
  });

  it("is missed more often if an outage restarts the job, which must then fit after the last outage", () => {
    const life = 100;
    const repair = 1;
    const takes = 5;
    const slack = 3;
    const batch = `batch: {takes: ${takes}h, deadline: ${takes + slack}h, startsOver: true}`;
    const result = evaluate(server(`${life}h`, `${repair}h`, `${batch}\nhorizon: 5y`));
    // The job is on time if n failures and their repairs fit into the slack and none follows while it runs.
    const inTime = (left: number) =>
      Array.from({ length: slack + 1 }, (_, n) => {
        const until = Math.max(0, left - n * repair) / life;
        return n * repair > left
          ? 0
          : 1 - Array.from({ length: n }, (_, k) => poisson(k, until)).reduce((a, b) => a + b, 0);
      }).reduce((a, b) => a + b, 0) * Math.exp(-takes / life);
    // If the server is down when the job starts, a uniformly distributed rest of a repair comes first.
    const rests = Array.from({ length: 1000 }, (_, i) => inTime(slack - (repair * (i + 0.5)) / 1000));
    const down = repair / (life + repair);
    const done = (1 - down) * inTime(slack) + (down * rests.reduce((a, b) => a + b, 0)) / 1000;
    expectCovers(result, "deadlinesMissedPerYear", ((1 - done) * YEAR) / (24 * HOUR), 0.3);
  });

  it("is always missed if the job cannot fit, and never if nothing fails", () => {
    const always = evaluate(server("1000000000y", "{exponential: 1h}", "batch: {takes: 3h}"), { replications: 3 });
    expect(always.figures.deadlinesMissedPerYear!.mean).toBeNull();
    const late = evaluate(server("10d", "4d", "batch: {takes: 23.99h}\nhorizon: 2y"), { replications: 30 });
    expect(late.figures.deadlineYears!.mean).toBeNull();
    expect(late.figures.deadlineYears!.high).toBeLessThan(0.2);
  });
});

describe("requests that queue for the serving nodes", () => {
  const pool = (more = "") => `architecture: active-active
nodes: 4
service: {demand: 250/s, capacityPerNode: 100/s, minimum: 50%}
node: {failures: {gpu: {mtbf: {exponential: 10d}, mttr: {exponential: 1d}, crew: false}}}
detection: immediate
failover: immediate
coverage: 100%
requests: {takes: 10ms${more}}`;

  /** Returns the p99 latency of individually simulated requests, each sent to the server that is free first. */
  function simulateP99(servers: number, demand: number, takes: number): number {
    let state = 12345;
    const exponential = (mean: number) => {
      state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
      return -mean * Math.log((state + 0.5) / 2 ** 32);
    };
    const free = new Float64Array(servers);
    const times: number[] = [];
    for (let now = 0; times.length < 200_000; now += exponential(1 / demand)) {
      const first = free.indexOf(Math.min(...free));
      free[first] = Math.max(now, free[first]!) + exponential(takes);
      times.push(free[first]! - now);
    }
    return times.sort((a, b) => a - b)[Math.floor(0.99 * times.length)]!;
  }

  it("match individually simulated requests with all nodes and with one lost; with two lost the queue is unstable", () => {
    const { figures } = evaluate(pool(), { replications: 3 });
    expect(figures.latencyP99!.mean! / simulateP99(4, 250, 0.01)).toBeCloseTo(1, 1);
    expect(figures.latencyP99OneLost!.mean! / simulateP99(3, 250, 0.01)).toBeCloseTo(1, 1);
    expect(figures.latencyP99TwoLost!.mean).toBe(Infinity);
  });

  it("have the same latency if pods share the nodes in equal parts", () => {
    const shared = pool().replace(
      "architecture: active-active",
      "architecture: orchestrated\npods: {count: 8, perNode: 2}",
    );
    const [alone, together] = [pool(), shared].map(
      (text) => evaluate(text.replace("takes: 10ms", "takes: 100ms"), { replications: 3 }).figures,
    );
    for (const name of ["latencyP99", "latencyP99OneLost", "latencyP99TwoLost"])
      expect(together![name]!.mean).toBeCloseTo(alone![name]!.mean!, 12);
  });

  it("exceed the latency limit while too few nodes work", () => {
    // Four nodes meet 60 ms (52 ms) and three do not (86 ms). All four work (10/11)⁴ of the time.
    expectCovers(evaluate(pool(", p99: 60ms"), { replications: 100 }), "timeAboveLatency", 1 - (10 / 11) ** 4);
  });
});

describe("requests to a node whose failure is undetected", () => {
  // Three of four nodes meet 100 ms (86 ms), two do not. Each node is independently working, failed undetected, or in
  // repair.
  const pool = `architecture: active-active
nodes: 4
service: {demand: 250/s, capacityPerNode: 100/s, minimum: 50%}
node: {failures: {gpu: {mtbf: {exponential: 100h}, mttr: {exponential: 4h}, crew: false}}}
detection: {exponential: 1h}
failover: immediate
coverage: 100%
requests: {takes: 10ms, p99: 100ms}`;
  const up = 100 / 105;
  const inRepair = 4 / 105;
  const slow = 1 - (up ** 4 + 4 * up ** 3 * inRepair);

  it("are a quarter of all and miss the latency limit, in both the exact solution and the simulation", () => {
    expect(evaluate(pool, { method: "exact" }).figures.timeAboveLatency!.mean! / slow).toBeCloseTo(1, 9);
    expectCovers(evaluate(pool, { replications: 100 }), "timeAboveLatency", slow);
  });

  it("are noted next to the p99 latency, which is the same solved and simulated", () => {
    const [solved, simulated] = (["exact", "crude"] as const).map((method) =>
      evaluate(pool, { method, replications: 3 }),
    );
    for (const name of ["latencyP99", "latencyP99OneLost", "latencyP99TwoLost"])
      expect(solved!.figures[name]).toEqual(simulated!.figures[name]);
    expect(solved!.figures.latencyP99!.mean).toBeGreaterThan(0.01);
    expect(solved!.notes.join()).toContain("a failed node before the failure is detected");
    expect(solved!.notes.join()).not.toContain("Queueing is not modeled");
  });
});

describe("an invalid workload", () => {
  it.each([
    ["stream: {}", "stream: requires a load"],
    ["requests: {takes: 1s}", "requests: requires a load"],
    ["service: {demand: 1/s, capacityPerNode: 2/s}\nrequests: {takes: 1ms}", "less than one request in progress"],
    ["service: {demand: 1/s, capacityPerNode: 1000/s}\nrequests: {takes: 1d}", "more than the queueing model supports"],
    ["pattern: {growth: 10%}", "pattern: requires a load"],
    ["pattern: {hours: [1, 1]}", "pattern.hours: needs at least 24"],
    ["horizon: 10000y\nstream: {}\npattern: {growth: 10%}", "too long to simulate hour by hour"],
    ["batch: {takes: 3h, deadline: 2h}", "is longer than the deadline"],
    ["batch: {takes: 3h, deadline: 2d}", "is later than the start of the next job"],
    ["batch: {takes: 0s}", "must be greater than 0"],
    ["batch: {every: 0s, takes: 3h}", "must be greater than 0"],
    ["batch: {}", "batch.takes"],
  ])("%s: %s", (text, message) => {
    expect(listScenarioProblems(`architecture: single\n${text}`).join("\n")).toContain(message);
  });

  it("on several services at once causes a warning", () => {
    const { warnings, figures } = evaluate("architecture: n+1\nnodes: 4\nbatch: {takes: 3h}", { replications: 3 });
    expect(warnings.map(({ code }) => code)).toContain("several-services");
    expect(figures).not.toHaveProperty("deadlineYears");
  });
});

describe("a demand that changes over day and year", () => {
  const hours = (shares: readonly number[]) => `pattern: {hours: [${shares.map((x) => `${100 * x}%`).join(", ")}]}`;
  const every = (hour: (h: number) => number) => Array.from({ length: 24 }, (_, h) => hour(h));
  const fraud = (demand: number, repair: string, pattern: string) =>
    server(
      "50d",
      repair,
      `service: {demand: ${demand}/s, capacityPerNode: 1000/s, minimum: 50%}\nstream: {}\n${pattern}`,
    );

  it("at 50% all day catches up like half the demand", () => {
    const half = evaluate(fraud(1200, "{constant: 10min}", hours(every(() => 0.5)))).figures;
    expect(half.caughtUpAfterP95!.mean! / MIN).toBeCloseTo(15, 1);
  });

  it("above capacity at noon waits until the evening, even though nothing fails", () => {
    // From 10:00 to 14:00 the input is 1200 a second, otherwise 600, and the capacity is 1000. A backlog of 4 h · 200
    // takes 4 h · 200/400 = 2 h.
    const noon = fraud(1200, "{constant: 10min}", hours(every((h) => (h >= 10 && h < 14 ? 1 : 0.5)))).replace(
      "50d",
      "1000000000y",
    );
    const { behind, caughtUpAfter } = evaluate(noon, { replications: 3 }).figures;
    expect(behind!.mean).toBeCloseTo(6 / 24, 3);
    expect(caughtUpAfter!.mean! / HOUR).toBeCloseTo(6, 6);
  });

  it("builds the same backlog every day for a thousand years, only in the busy months, and is late each time", () => {
    // The noon peak again, from November on. The backlog at 14:00 is due by 15:00 and is cleared at 16:00.
    const noon = fraud(1200, "{constant: 10min}", hours(every((h) => (h >= 10 && h < 14 ? 1 : 0.5)))).replace(
      "50d",
      "1000000000y",
    );
    const months = `months: [${Array.from({ length: 12 }, (_, month) => (month < 10 ? "50%" : "100%")).join(", ")}]`;
    const busy = (text: string) => text.replace("stream: {}", "stream: {caughtUp: 1h}\nhorizon: 1000y");
    const all = evaluate(busy(noon), { replications: 20 }).figures;
    expect(all.behind!.mean).toBeCloseTo(6 / 24, 5);
    expect(all.caughtUpLatePerYear!.mean! / 365.25).toBeCloseTo(1, 5);
    expect(all.caughtUpYears!.mean).toBeNull();
    const season = evaluate(busy(noon.replace("pattern: {", `pattern: {${months}, `)), { replications: 20 }).figures;
    expect(season.behind!.mean).toBeCloseTo(6 / 24 / 6, 4);
    expect(season.caughtUpLatePerYear!.mean! / 365.25).toBeCloseTo(1 / 6, 3);
  });

  it("reports how long the nodes suffice", () => {
    const grows = fraud(500, "{constant: 10min}", "pattern: {growth: 100%}").replace(
      "single",
      "active-active\nnodes: 4",
    );
    const { enoughFor, enoughForOneLost } = evaluate(grows, { replications: 3 }).figures;
    expect(enoughFor!.mean! / YEAR).toBeCloseTo(3, 9);
    expect(enoughForOneLost!.mean! / YEAR).toBeCloseTo(Math.log2(6), 9);
  });

  it("meets the latency limit more often if only the busy hours need every node", () => {
    const pool = `architecture: active-active
nodes: 4
service: {demand: 250/s, capacityPerNode: 100/s, minimum: 50%}
node: {failures: {gpu: {mtbf: {exponential: 10d}, mttr: {exponential: 1d}, crew: false}}}
detection: immediate
failover: immediate
coverage: 100%
requests: {takes: 10ms, p99: 60ms}
${hours(every((h) => (h < 6 ? 1 : 0.4)))}`;
    // At night the input is 100 a second, which two nodes answer in 57 ms and one cannot.
    const up = 10 / 11;
    const atLeast2 = 1 - (1 - up) ** 4 - 4 * up * (1 - up) ** 3;
    expectCovers(
      evaluate(pool, { replications: 100 }),
      "timeAboveLatency",
      0.25 * (1 - up ** 4) + 0.75 * (1 - atLeast2),
    );
  });
});
