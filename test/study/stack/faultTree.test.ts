import { describe, expect, it } from "vitest";
import { HOUR, YEAR } from "../../../src/input/units/timeConstants.js";
import { computeMonteCarloMetrics } from "../../../src/metrics/fromMonteCarlo.js";
import { runMonteCarloReplications } from "../../../src/study/method/runMonteCarlo.js";
import { DEFAULT_RUN_OPTIONS } from "../../../src/study/method/solverRunOptions.js";
import {
  buildWholeStackModel,
  type ServiceStackWithDesigns,
} from "../../../src/study/stack/clusterDesignsAndDomains.js";
import { buildStackMeasurementSpec } from "../../../src/study/stack/endToEndMetrics.js";
import { createStackEstimator } from "../../../src/study/stack/estimateStack.js";
import { evaluateStack } from "../../../src/study/stack/evaluateStack.js";
import { parseStackQuery } from "./parseStack.js";

const stack = (services: string, rest = "") => `environment: none\nstack:\n  services: {${services}}\n${rest}`;
const estimate = (text: string) => createStackEstimator()(parseStackQuery(text));
const solve = (text: string) => evaluateStack(parseStackQuery(text), { ...DEFAULT_RUN_OPTIONS, method: "exact" });
const expectRatio = (actual: number | null, expected: number, tolerance = 1e-9) =>
  expect(Math.abs(actual! / expected - 1)).toBeLessThan(tolerance);

/** A service that is down 1% of the time, for an exponential 2 hours. While it is up, it fails at `RATE` per hour. */
const FLAKY = "availability: 99%, outage: {exponential: 2h}";
const U = 0.01;
const RATE = 0.01 / 0.99 / 2;
/** The probability that it has been up for the last `hours`. */
const upFor = (hours: number) => (1 - U) * Math.exp(-RATE * hours);

describe("a recovery time", () => {
  it("adds up along a chain", () => {
    const { availability, outagesPerYear, services } = solve(
      stack(`db: {${FLAKY}}, api: {dependsOn: [db], recoveryTime: 3h}, web: {dependsOn: [api], recoveryTime: 8h}`),
    );
    expectRatio(services.api!.availability.mean, upFor(3));
    expectRatio(availability.mean, upFor(11));
    expectRatio(outagesPerYear.mean, (RATE * upFor(11) * YEAR) / HOUR);
    expectRatio(services.db!.wouldSave, (1 - upFor(11)) * YEAR);
    expectRatio(services.web!.ceiling, upFor(11));
  });

  it("overlaps with that of another dependent of the same service", () => {
    const text = stack(
      `db: {${FLAKY}}, a: {dependsOn: [db], recoveryTime: 3h}, b: {dependsOn: [db], recoveryTime: 8h}`,
    );
    expectRatio(solve(text).availability.mean, upFor(8));
  });

  it("gives the other of two interchangeable services longer to fail", () => {
    const sides = ["a", "b"].map((s) => `db${s}: {${FLAKY}}, ${s}: {dependsOn: [db${s}], recoveryTime: 8h}`);
    const { unavailability } = solve(stack(`${sides}, front: {dependsOn: [{anyOf: [a, b]}]}`));
    expectRatio(unavailability.mean, (1 - upFor(8)) ** 2);
  });

  it("follows the overlapping outages of interchangeable services", () => {
    const { unavailability } = solve(
      stack(`a: {${FLAKY}}, b: {${FLAKY}}, c: {dependsOn: [{anyOf: [a, b]}], recoveryTime: 4h}`),
    );
    // Overlaps begin U² times per hour and last an hour. A second one within the recovery, at 2%, is neglected.
    expectRatio(unavailability.mean, U * U * (1 + 4), 0.001);
  });

  it("of a soft dependency extends the degraded time", () => {
    const { degraded } = solve(stack(`db: {${FLAKY}}, web: {dependsOn: [{name: db, hard: false, recoveryTime: 3h}]}`));
    expectRatio(degraded.mean, 1 - upFor(3));
  });
});

describe("a failover", () => {
  const pair = (keys: string) => `a: {${FLAKY}}, b: {${FLAKY}}, front: {dependsOn: [{anyOf: [a, b], ${keys}}]}`;

  it("lasts until the switch is complete or the service is back", () => {
    const { unavailability, outagesPerYear, warnings } = solve(stack(pair("failover: 30min, failoverSuccess: 90%")));
    const unswitched = 0.1 + 0.9 * (1 - Math.exp(-0.5 / 2));
    expectRatio(unavailability.mean, U * U + U * (1 - U) * unswitched);
    const perHour = RATE * (1 - U) + RATE * (1 - U) * U * (1 - unswitched);
    // The tree also counts a failure of b during the switch, which is no new outage.
    expectRatio(outagesPerYear.mean, (perHour * YEAR) / HOUR, U * unswitched);
    expect(warnings.map(({ code }) => code)).not.toContain("switched-at-once");
  });

  it("is suggested if it is missing", () => {
    const { warnings } = solve(stack(pair("need: 1")));
    expect(warnings.find(({ code }) => code === "switched-at-once")!.text).toContain("failover: 5min");
  });

  it("may take a random time", () => {
    const { unavailability } = solve(stack(pair("failover: {exponential: 30min}")));
    expectRatio(unavailability.mean, U * U + (U * (1 - U) * 0.5) / (0.5 + 2), 0.002);
  });

  it("runs at the same time as another after the same failure, but fails independently", () => {
    const keys = "failover: 30min, failoverSuccess: 90%";
    const text = stack(
      `a: {${FLAKY}}, b: {availability: 100%}, x: {dependsOn: [{anyOf: [a, b], ${keys}}]}, y: {dependsOn: [{anyOf: [a, b], ${keys}}]}`,
    );
    expectRatio(solve(text).unavailability.mean, U * (0.19 + 0.81 * (1 - Math.exp(-0.5 / 2))));
  });

  it("that two services depend on succeeds or fails for both", () => {
    const text = stack(
      `a: {${FLAKY}}, b: {availability: 100%}, db: {dependsOn: [{anyOf: [a, b], failoverSuccess: 90%}]}, x: {dependsOn: [db], recoveryTime: 1s}, y: {dependsOn: [db], recoveryTime: 2s}`,
    );
    expectRatio(solve(text).unavailability.mean, 0.1 * U * (1 + 2 / (2 * HOUR)), 1e-5);
  });

  it("does not shorten the brief outages of a cluster", () => {
    const modes = `{crash: {mtbf: {exponential: 100h}, detection: immediate, recovery: in-place, mttr: 10s}, hardware: {mtbf: {exponential: 10000h}, detection: immediate, mttr: 10h}}`;
    const text = stack(
      `a: {architecture: single, node: {failures: ${modes}}}, b: {availability: 100%}, front: {dependsOn: [{anyOf: [a, b], failover: 10min}]}`,
    );
    // A mean outage of 6 minutes with an exponential distribution would give 19 times as much.
    expectRatio(estimate(text).whole.unavailability, (10 / 100 + 600 / 10_000) / HOUR / 1.001, 0.08);
  });

  it("decides the RTO and the cost of long outages", () => {
    const text = stack(
      `a: {${FLAKY}}, b: {availability: 100%}, front: {dependsOn: [{anyOf: [a, b], failover: 30min, failoverSuccess: 90%}]}`,
      "objectives: {rto: 1h}",
    );
    const { whole } = estimate(text);
    const [rto] = whole.judge(parseStackQuery(text).scenario.objectives).targets;
    expectRatio(rto!.result, 1 - 0.1 * Math.exp(-1 / 2));
    const beyondAnHour = 0.1 * U * Math.exp(-1 / 2) * YEAR;
    expectRatio(
      whole.priceDowntime({ perSecond: 0, currency: "$", later: [{ after: HOUR, perSecond: 3 }] }),
      3 * beyondAnHour,
    );
  });
});

describe("external services in sites", () => {
  const site = (name: string, kind: string, life: number) =>
    `name: ${name}, kind: ${kind}, mtbf: {exponential: ${life}h}, mttr: {exponential: 10h}`;
  const sites = `  sites: [{${site("r", "region", 9990)}, inside: [{${site("a", "zone", 990)}}, {${site("b", "zone", 990)}}]}]`;

  it("go down with a site once, however many are in it", () => {
    const { availability, services, solver } = solve(
      stack(`x: {${FLAKY}, in: [a], count: 3}, y: {availability: 100%, in: [a, b]}`, sites),
    );
    expect(solver).toBe("markov");
    expectRatio(availability.mean, 0.999 * 0.99 * (1 - U) ** 3);
    expectRatio(services.x!.own!.availability.mean, 0.999 * 0.99 * (1 - U));
    expectRatio(services.x!.wouldSave, (0.999 * (1 - 0.01 ** 2) - availability.mean!) * YEAR);
  });

  it("survive the loss of one of their zones, but not of their region", () => {
    expectRatio(solve(stack("x: {availability: 100%, in: [a, b]}", sites)).availability.mean, 0.999 * (1 - 0.01 ** 2));
  });
});

/** Generates a small stack with every kind of dependency. */
function generateStack(seed: number): string {
  let state = seed;
  const pick = <T>(...values: T[]): T => {
    state = (state * 48_271) % 2_147_483_647;
    return values[Math.floor(state / 1000) % values.length]!;
  };
  const services = [0, 1, 2, 3, 4].map((s) => {
    const lower = [0, 1, 2, 3].slice(0, s).filter((other) => other === s - 1 || pick(true, false));
    const switching = pick("", ", failover: 20min, failoverSuccess: 80%", ", failover: {exponential: 1h}");
    const dependencies =
      lower.length > 1 && pick(true, true, false)
        ? [`{anyOf: [${lower.map((other) => `s${other}`)}], need: ${pick(1, lower.length - 1)}${switching}}`]
        : lower.map((other) => pick(`s${other}`, `s${other}`, `{name: s${other}, hard: false, takesDown: 40%}`));
    const isHard = dependencies.some((text) => !text.includes("hard"));
    const own = `availability: ${s > 2 ? "100%" : pick("99.7%", "99.9%")}, outage: ${pick("2h", "{exponential: 30min}")}`;
    const keys = [own, `dependsOn: [${dependencies}]`, isHard ? pick("", "recoveryTime: 1h", "recoveryTime: 3h") : ""];
    if (s < 2) keys.push(s === 0 ? "in: [a, b]" : pick("in: [a]", "in: [b]"));
    return `s${s}: {${keys.filter((key) => key !== "").join(", ")}}`;
  });
  const sites = ["a", "b"].map((name) => `{name: ${name}, mtbf: {exponential: 2000h}, mttr: {exponential: 4h}}`);
  return stack(services.join(", "), `  sites: [${sites}]\nobjectives: {rto: 90min, compliance: 50%}`);
}

function simulate(query: ServiceStackWithDesigns) {
  const model = buildWholeStackModel(query, false);
  const rule = { ...DEFAULT_RUN_OPTIONS, seed: "1", precision: 0.02, maxEvents: 300_000 };
  return computeMonteCarloMetrics(
    model,
    runMonteCarloReplications(model, buildStackMeasurementSpec(query), rule),
    null,
    0.999,
  );
}

it.each([1, 2, 3, 4, 5, 6, 7, 8])("the fault tree agrees with a simulation of random stack %i", (seed) => {
  const query = parseStackQuery(generateStack(seed * 7919));
  const { whole } = createStackEstimator()(query);
  const simulated = simulate(query);
  // The tree neglects terms of the order of the unavailability, which is up to 3% here.
  const expectWithin = (value: number, { low, high }: { low: number; high: number }, slack: number) => {
    expect(value).toBeGreaterThan(low - slack);
    expect(value).toBeLessThan(high + slack);
  };
  expectWithin(whole.unavailability, simulated.unavailability, 0.01 * whole.unavailability);
  expectWithin(whole.countOutagesPerYear(), simulated.outagesPerYear, 0.01 * whole.countOutagesPerYear());
  const { rows } = whole.listFailures();
  const late = rows.reduce(
    (sum, row) => sum + row.perYear * (1 - row.recoveryTime.shareWithin(90 * 60, "first").mean),
    0,
  );
  expectWithin(late, simulated.violations!.perYear, 0.02 * whole.countOutagesPerYear());
});

it("the estimate for clusters in shared zones agrees with their simulation", { tags: "deep" }, () => {
  const zones = ["a", "b", "c"].map((name) => `{name: ${name}, kind: zone, mtbf: {exponential: 2000h}, mttr: 10h}`);
  const query = parseStackQuery(
    stack(
      `web: {architecture: active-active, nodes: 3, in: [a, b, c], dependsOn: [db], recoveryTime: 5min}, db: {architecture: active-passive, in: {a: 1, b: 1}}`,
      `  sites: [${zones}]`,
    ),
  );
  const { low, high } = simulate(query).unavailability;
  const { unavailability } = createStackEstimator()(query).whole;
  expect(unavailability).toBeGreaterThan(0.95 * low);
  expect(unavailability).toBeLessThan(1.05 * high);
});
