import { describe, expect, it } from "vitest";
import { DAY, HOUR, MINUTE, YEAR } from "../../../src/input/units/timeConstants.js";
import { deterministic } from "../../../src/kernel/distributions/deterministic.js";
import { exponential } from "../../../src/kernel/distributions/exponential.js";
import { solveMachineRepair } from "../../../src/kernel/math/machineRepair.js";
import { countMinimumHosts } from "../../../src/scenario/stack/resolvePools.js";
import { DEFAULT_RUN_OPTIONS } from "../../../src/study/method/solverRunOptions.js";
import { createStackEstimator } from "../../../src/study/stack/estimateStack.js";
import { evaluateStack } from "../../../src/study/stack/evaluateStack.js";
import { sampleCases } from "../../sampling.js";
import { parseStackQuery } from "./parseStack.js";

const stack = (pool: string, services: string, rest = "") =>
  `environment: none\nstack:\n  pools: {p: {${pool}}}\n  services: {${services}}\n${rest}`;
const solve = (text: string) => evaluateStack(parseStackQuery(text), { ...DEFAULT_RUN_OPTIONS, method: "exact" });
const expectRatio = (actual: number | null, expected: number, tolerance = 1e-9) =>
  expect(Math.abs(actual! / expected - 1)).toBeLessThan(tolerance);

/** Hosts that fail once a year for a day, independently, and whose services restart at once. */
const INSTANT = "mtbf: 1y, mttr: {exponential: 1d}, crews: unlimited, detection: 0s, failover: 0s, coverage: 100%";
const DOWN = DAY / (YEAR + DAY);
const choose = (n: number, k: number): number => (k === 0 ? 1 : (choose(n - 1, k - 1) * n) / k);
/** Returns the mean of a function of the number of such hosts that are down. */
const overHostsDown = (hosts: number, figure: (down: number) => number) =>
  Array.from(
    { length: hosts + 1 },
    (_, k) => choose(hosts, k) * DOWN ** k * (1 - DOWN) ** (hosts - k) * figure(k),
  ).reduce((a, b) => a + b);

describe("the number of hosts under repair", () => {
  it.each([1, 2, 3, 6])("follows the birth-death chain with %i crews and exponential repairs", (crews) => {
    const weights = [1];
    for (let n = 1; n <= 6; n++) weights.push((weights[n - 1]! * (7 - n) * 0.2) / Math.min(n, crews));
    const total = weights.reduce((a, b) => a + b);
    const solved = solveMachineRepair(6, 0.1, exponential({ mean: 2 }), crews);
    // With several crews, the time to the first completion comes from numerical integration.
    for (const [n, weight] of weights.entries()) expectRatio(solved[n]!, weight / total, crews === 1 ? 1e-4 : 5e-3);
  });

  it("follows Takács's formula with one crew and repairs of fixed length", () => {
    // 1/p₀ = 1 + Nρ Σ C(N − 1, j) Π (e^iρ − 1), and the crew completes as many repairs as machines fail.
    const machines = 5;
    const load = 0.15;
    let sum = 0;
    let product = 1;
    for (let j = 0; j < machines; j++, product *= Math.expm1(j * load)) sum += choose(machines - 1, j) * product;
    const idle = 1 / (1 + machines * load * sum);
    const solved = solveMachineRepair(machines, load, deterministic({ value: 1 }), 1);
    expectRatio(solved[0]!, idle);
    expectRatio(
      solved.reduce((mean, p, n) => mean + n * p, 0),
      machines - (1 - idle) / load,
    );
  });
});

describe("packing", () => {
  const count = (pool: string, services: string) =>
    countMinimumHosts(parseStackQuery(stack(pool, services)).stack, "p");

  it("does not split a workload over hosts", () => {
    expect(count("memory: 160GB", "a: {pool: p, count: 5, memory: 96GB}")).toBe(5);
  });

  it("fills hosts exactly, in binary units too, and by the scarcer resource", () => {
    expect(count("memory: 512GiB", "a: {pool: p, count: 24, memory: 64GiB}")).toBe(3);
    expect(count("cores: 16, memory: 512GB", "a: {pool: p, count: 24, cores: 4, memory: 8GB}")).toBe(6);
    expect(count("cores: 16, overcommit: 3", "a: {pool: p, count: 24, cores: 4}")).toBe(2);
  });

  it("finds the optimum of Johnson's example, where first-fit decreasing needs 11 hosts", () => {
    const sizes = [
      [6, 51],
      [6, 27],
      [6, 26],
      [12, 23],
    ].map(([n, gb]) => `s${gb}: {pool: p, count: ${n}, memory: ${gb}GB}`);
    expect(count("memory: 100GB", sizes.join(", "))).toBe(9);
  });

  it("keeps the spare host empty if an even spread would leave only small gaps", () => {
    const { pools } = solve(
      stack(
        `hosts: 4, memory: 192GB, ${INSTANT}`,
        "a: {pool: p, count: 3, memory: 128GB}, b: {pool: p, count: 3, memory: 64GB}",
      ),
    );
    expect(pools!.p).toMatchObject({ minimumHosts: 3, toleratedFailures: 1 });
  });
});

describe("services on a pool", () => {
  it("count a shared host once end to end", () => {
    const timing = "mtbf: 1y, mttr: 1h, detection: 1min, failover: 4min, coverage: 100%";
    const { services, downtimePerYear, outagesPerYear } = solve(
      stack(`hosts: 6, ${timing}`, "a: {pool: p, count: 30}"),
    );
    expectRatio(services.a!.downtimePerYear.mean, 5 * MINUTE, 1e-4);
    expectRatio(downtimePerYear.mean, 6 * 5 * MINUTE, 1e-4);
    expectRatio(outagesPerYear.mean, 6, 1e-4);
  });

  it("wait only while more hosts are down than there are spares", () => {
    const { services, unavailability } = solve(
      stack(`hosts: 5, cores: 3, ${INSTANT}`, "a: {pool: p, count: 12, cores: 1}"),
    );
    expectRatio(
      services.a!.unavailability.mean,
      overHostsDown(5, (k) => Math.max(0, k - 1) / 4),
      1e-4,
    );
    expectRatio(
      unavailability.mean,
      overHostsDown(5, (k) => (k > 1 ? 1 : 0)),
      1e-3,
    );
  });

  const TIERS =
    "gold: {pool: p, count: 4, cores: 1, priority: gold}, bronze: {pool: p, count: 4, cores: 1, priority: bronze}";

  it("of low priority give way with preemption", () => {
    const { services, pools } = solve(stack(`hosts: 4, cores: 2, preemption: true, ${INSTANT}`, TIERS));
    expectRatio(
      services.gold!.unavailability.mean,
      overHostsDown(4, (k) => Math.max(0, k - 2) / 2),
      1e-3,
    );
    expectRatio(
      services.bronze!.unavailability.mean,
      overHostsDown(4, (k) => Math.min(1, k / 2)),
      1e-3,
    );
    expect(pools!.p).toMatchObject({ toleratedFailures: 0, firstToWait: ["bronze"] });
  });

  it("keep running without preemption, so that a full pool has no room even for the highest priority", () => {
    const { services, singlePoints } = solve(stack(`hosts: 4, cores: 2, ${INSTANT}`, TIERS));
    expectRatio(services.gold!.unavailability.mean, DOWN, 0.01);
    expect(singlePoints).toContainEqual({ service: "gold", faults: ["host"] });
  });

  it("with two replicas on two hosts are down together, when both hosts are", () => {
    const { services, unavailability } = solve(stack(`hosts: 2, ${INSTANT}`, "a: {pool: p, count: 20, replicas: 2}"));
    expectRatio(services.a!.unavailability.mean, DOWN * DOWN, 1e-4);
    expectRatio(unavailability.mean, DOWN * DOWN, 1e-4);
  });

  it("crash independently of one another", () => {
    const node = "node: {failures: {application: {mtbf: 30d, detection: 0s, mttr: 1h}}}";
    const { services, availability } = solve(
      stack(`hosts: 3, ${node}`, "a: {pool: p, count: 5}, b: {pool: p, replicas: 3, need: 2}"),
    );
    const q = HOUR / (30 * DAY + HOUR);
    const twoOfThree = 3 * q * q * (1 - q) + q ** 3;
    expectRatio(services.b!.unavailability.mean, twoOfThree);
    expectRatio(availability.mean, (1 - q) ** 5 * (1 - twoOfThree));
  });

  it("get identical numbers if they are identical, whatever their names and hosts", () => {
    const services = ["a", "b", "c", "d", "e"].map((name) => `${name}: {pool: p, memory: 96GB, dependsOn: [db]}`);
    const result = solve(stack("hosts: 3, memory: 224GB", `${services}, db: {pool: p, memory: 32GB}`));
    for (const name of "bcde")
      expect(result.services[name]!.downtimePerYear).toEqual(result.services.a!.downtimePerYear);
  });

  it("share the loss of a site with an external service in it", () => {
    const sites = "  sites: [{name: s, mtbf: 2y, mttr: 1d, restart: 0s}]\n";
    const pool = "hosts: 2, in: [s], mtbf: 1000000y, detection: 0s, failover: 0s";
    const text = stack(pool, "a: {pool: p, dependsOn: [b]}, b: {availability: 100%, in: [s]}", sites);
    expectRatio(createStackEstimator()(parseStackQuery(text)).whole.unavailability, DAY / (2 * YEAR + DAY), 1e-4);
  });
});

describe("the fault tree and the simulation of a pool", () => {
  const SITES = "  sites: [{name: x, mtbf: 1y, mttr: 8h}, {name: y, mtbf: 1y, mttr: 8h}]\n";
  const MIXED = [
    "gold: {pool: p, count: 3, memory: 96GB, priority: high}",
    "silver: {pool: p, count: 4, memory: 64GB}",
    "bronze: {pool: p, count: 5, memory: 32GB, priority: low}",
  ].join(", ");
  const BUSY = "memory: 256GB, mtbf: 0.5y, mttr: 2d, failover: 10min";
  it.each(
    sampleCases(3, [
      ["no spare host", `hosts: 3, ${BUSY}`, MIXED, ""],
      ["no spare host, for the highest priority", `hosts: 3, ${BUSY}`, MIXED, "  usersSee: gold\n"],
      ["one spare host and one crew", `hosts: 4, ${BUSY}`, MIXED, ""],
      ["preemption", `hosts: 3, preemption: true, ${BUSY}`, MIXED, "  usersSee: bronze\n"],
      [
        "two crews and long-tailed repairs",
        "hosts: 5, memory: 256GB, mtbf: 60d, repairContract: next-business-day, crews: 2",
        MIXED,
        "",
      ],
      ["the default failure modes on Kubernetes", "hosts: 3, memory: 256GB, platform: kubernetes", MIXED, ""],
      ["two sites", "hosts: 4, memory: 256GB, mtbf: 2y, in: [x, y]", MIXED, SITES],
      [
        "replicas",
        "hosts: 3, mtbf: 20d, mttr: 1d, failover: 6h, crews: 3",
        "a: {pool: p, count: 4, replicas: 3, need: 2}",
        "",
      ],
    ]),
  )("agree with %s", { tags: "deep" }, (_, pool, services, rest) => {
    const query = parseStackQuery(stack(pool, services, rest));
    const { whole } = createStackEstimator()(query);
    const simulated = evaluateStack(query, {
      ...DEFAULT_RUN_OPTIONS,
      method: "crude",
      precision: 0.03,
      maxEvents: 400_000,
      mttfEvents: 1,
    });
    // The fault tree approximates the order of failures and repairs, which matters by a few percent in pools this busy.
    const expectInside = (value: number, { low, high }: { low: number; high: number }) => {
      expect(value).toBeGreaterThan(0.95 * low);
      expect(value).toBeLessThan(1.05 * high);
    };
    expectInside(whole.unavailability, simulated.unavailability);
    expectInside(whole.countOutagesPerYear(), simulated.outagesPerYear);
  });
});
