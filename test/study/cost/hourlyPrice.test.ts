// @module-tag deep

import { describe, expect, it } from "vitest";
import { compare, simulate } from "../../../src/index.js";
import type { Estimate } from "../../../src/results/runResult.js";
import { expectRunToMatchPlan, findRecommendation } from "../../planner/recommendationHelpers.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";

const HOURS = 8766;
const WEEK = 168;
const OPTIONS = { level: 0.999, maxEvents: 300_000, mttfEvents: 1000 };

const solveLongRun = (text: string) => evaluateLongRun(text, { method: "exact" });

function expectWithin({ low, high, mean }: Estimate, value: number): void {
  expect(value).toBeGreaterThanOrEqual(low);
  expect(value).toBeLessThanOrEqual(high);
  expect(high - low).toBeLessThan(0.25 * mean!);
}

/** One server that fails about eight times a year. A repair takes one working hour. */
const SERVER = `state: stateless
scope: cluster
node: {failures: {incident: {mtbf: 8/y}}}
detection: immediate
failover: immediate
workingHours: {days: 5, hours: 8h, holidays: 0}
repairContracts:
  office: {mttr: 1h, hours: working hours, price: $0/y}
  oncall: {mttr: 75min, hours: around the clock, price: $50000/y, per: cluster}
`;
const office = (cost: string) => `${SERVER}architecture: single\nrepairContract: office\ndowntimeCost: ${cost}`;
const BUSY = "{flat: $1/min, busy: {costs: $38/min, hours: 8, days: 5}}";

const isIn = (hours: number, days: number) => (hour: number) => hour % 24 < hours && hour % WEEK < 24 * days;

/**
 * Computes the yearly cost by renewal-reward, with an outage starting in each quarter hour of the week.
 * @param price dollars per hour, given the hours since Monday morning and since the outage began.
 */
function integrate(price: (hour: number, elapsed: number) => number): number {
  const STEP = 0.25;
  let cost = 0;
  let down = 0;
  for (let start = STEP / 2; start < WEEK; start += STEP) {
    // Use half steps, because an outage starts in the middle of a step.
    for (let hour = start + STEP / 4, worked = 0; worked < 1; hour += STEP / 2) {
      if (isIn(8, 5)(hour)) worked += STEP / 2;
      cost += (price(hour, hour - start) * STEP) / 2;
      down += STEP / 2;
    }
  }
  const starts = WEEK / STEP;
  return ((cost / starts) * HOURS) / (HOURS / 8 + down / starts);
}

const busyPrice = (hours: number, days: number) => (hour: number) => 60 * (isIn(hours, days)(hour) ? 39 : 1);

describe("where repairs wait for working hours", () => {
  it.each<[string, string, (hour: number, elapsed: number) => number]>([
    ["longer busy hours", "{flat: $1/min, busy: {costs: $38/min, hours: 12, days: 6}}", busyPrice(12, 6)],
    ["idle staff", "{staff: {people: 10, each: $60/h, idle: 100%, days: 5}}", (hour) => (isIn(8, 5)(hour) ? 600 : 0)],
    [
      "a price that replaces the hourly one",
      "{flat: $1/min, busy: {costs: $38/min, hours: 8, days: 5}, after: {24h: $11/min}}",
      (hour, elapsed) => (elapsed < 24 ? busyPrice(8, 5)(hour) : 660),
    ],
  ])("a run prices %s", (_, cost, price) =>
    expectWithin(simulate(office(cost), {}, OPTIONS).cost.outage!, integrate(price)),
  );

  it("the exact solver prices each repair's working hour at the busy rate", () => {
    const { cost, downtimePerYear, outagesPerYear } = solveLongRun(office(BUSY));
    // The small difference comes from crews going home a hundredth of a second later.
    const expected = downtimePerYear.mean! / 60 + outagesPerYear.mean! * 60 * 38;
    expect(cost.outage!.mean! / expected).toBeCloseTo(1, 3);
  });

  it("a comparison uses hourly prices too, including for the cost of a bad year", () => {
    const { results } = compare(
      [office(BUSY), office(BUSY).replace("Contract: office", "Contract: oncall")],
      {},
      OPTIONS,
    );
    const { outage, total95, infrastructure } = results[0]!.cost;
    expectWithin(outage!, integrate(busyPrice(8, 5)));
    // With about eight outages a year, one year in twenty has thirteen or more.
    expect((total95!.mean! - infrastructure) / outage!.mean!).toBeGreaterThan(1.4);
    expect((total95!.mean! - infrastructure) / outage!.mean!).toBeLessThan(1.9);
  });

  const CONSTRAINTS = "constraints: {architectures: [single], repairContracts: [office, oncall]}";

  it("a plan does not buy on-call repairs for downtime at night", () => {
    const recommended = findRecommendation(`${SERVER}needs: {downtimeCost: ${BUSY}, ${CONSTRAINTS}}`)!;
    expect(recommended.repairContract).toBe("office");
    expectWithin(recommended.outageCost!, integrate(busyPrice(8, 5)));
    expectRunToMatchPlan(recommended);
  });

  it("a plan does not buy on-call repairs for an availability that counts only in service hours", () => {
    // 7.9 h of 2087 service hours are down, giving 99.62%. Over all hours it is 98.5%.
    const objectives = 'objectives: {availability: 99.5%, hours: "08:00-16:00", days: 5}';
    expect(findRecommendation(`${SERVER}needs: {${objectives}, ${CONSTRAINTS}}`)!.repairContract).toBe("office");
  });
});

describe("where the nodes needed vary with demand", () => {
  // One node is enough, except for six hours a day.
  const pattern = `pattern: {hours: [${Array.from({ length: 24 }, (_, hour) => (hour >= 16 && hour < 22 ? "100%" : "20%"))}]}`;
  const pair = (cost: string) => `architecture: active-active
nodes: 2
node: {failures: {hardware: {mtbf: 990h, mttr: {exponential: 10h}, crew: false}}}
detection: immediate
failover: immediate
coverage: 100%
service: {demand: 150/s, capacityPerNode: 100/s}
${pattern}
downtimeCost: ${cost}`;
  const atPeak = 1 - 0.99 ** 2;
  const offPeak = 0.01 ** 2;

  it.each([
    ["busy hours", "{busy: {costs: $100/h, hours: 6}}", 100, 0],
    // Mean demand is 40% of the peak.
    ["lost revenue", "{revenue: {of: $100/h, lost: 100%}}", 250, 50],
    ["staff who have gone home by the peak", "{staff: {people: 1, each: $90/h, idle: 100%, days: 7}}", 0, 40],
  ])("%s", (_, cost, peakPrice, otherPrice) => {
    const expected = HOURS * (0.25 * atPeak * peakPrice + 0.75 * offPeak * otherPrice);
    expect(solveLongRun(pair(cost)).cost.outage!.mean! / expected).toBeCloseTo(1, 6);
  });

  it("maintenance in quiet hours is priced at their rate", () => {
    const patched = (quiet: boolean) =>
      solveLongRun(`architecture: single
scope: cluster
node: {failures: {hardware: {mtbf: 100000y, mttr: 1s}}}
service: {demand: 50/s, capacityPerNode: 100/s}
${pattern}
maintenance: [{kind: patching, every: 30d, takes: 1h, quiet: ${quiet}}]
downtimeCost: {revenue: {of: $100/h, lost: 100%}}`).cost.outage!.mean!;
    expect(patched(true) / patched(false)).toBeCloseTo(0.2 / 0.4, 4);
  });
});
