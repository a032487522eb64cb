import { describe, expect, it } from "vitest";
import { HOUR, YEAR } from "../../../src/input/units/timeConstants.js";
import { sumAnnualCost } from "../../../src/results/assessmentSchema.js";
import { listInfrastructureItems } from "../../../src/study/cost/annualCost.js";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { estimateYearlySiteLossCost } from "../../../src/study/siteLoss/expectedLoss.js";
import { findCheapestLink } from "../../../src/study/siteLoss/recoveryLink.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";
import { parseValidScenario } from "../../scenario/fixtures.js";

/** Returns how many of each of these items a design pays for. */
function countItems(text: string, names: string[]): number[] {
  const { scenario, design } = buildDesignFromScenario(parseValidScenario(text));
  const items = listInfrastructureItems(scenario, design);
  return names.map((name) => items.find((item) => item.name === name)?.quantity ?? 0);
}

describe.each([
  ["pilot-light", 0, 1],
  ["warm-standby", 1, 1],
  ["hot-standby", 2, 2],
])("a %s for a pair, which runs %i of its %i machines", (strategy, running, machines) => {
  const count = (place: string, ...items: string[]) =>
    countItems(
      `architecture: active-passive\ndataSize: 3TB\nlicense: $100/core/y,cores=8\nrecovery: {strategy: ${strategy}, place: ${place}}`,
      items.map((item) => `${item} for recovery`),
    );

  it.each(["cloud", "second-site"])("needs a license for each that runs, at the place %s", (place) =>
    expect(count(place, "softwareLicence")).toEqual([running]),
  );

  it("buys and houses all at a second site, and powers those that run", () => {
    expect(count("second-site", "server", "colocation", "hardwareSupport")).toEqual(Array(3).fill(machines));
    expect(count("second-site", "power", "dataStorage")).toEqual([running, 3]);
  });

  it("rents only those that run in a cloud", () =>
    expect(count("cloud", "server", "cloudInstance", "cloudStorage")).toEqual([0, running, 3]));
});

it.each([
  ["single", 1, 1, 10],
  ["active-passive", 2, 1, 40],
  ["n+1", 4, 3, 60],
  ["quorum", 3, 3, 50],
])("%s with %i servers stores %i copies, and takes %i staff hours", (architecture, nodes, copies, hours) =>
  expect(
    countItems(`{architecture: ${architecture}, nodes: ${nodes}, dataSize: 2TB}`, [
      "server",
      "dataStorage",
      "staffHour",
    ]),
  ).toEqual([nodes, 2 * copies, hours]),
);

it.each([
  ["architecture: active-active", 3, 3, 1, 70],
  ["architecture: active-active, storage: {kind: san}", 1, 3, 1, 70],
  ["architecture: active-passive, replication: {mode: sync}", 3, 3, 0, 50],
])("three nodes with {%s} pay for %i copies, %i cluster licenses, %i balancers and %i hours", (fields, ...counts) => {
  const items = ["dataStorage", "clusterLicence", "loadBalancer", "staffHour"];
  expect(countItems(`{${fields}, nodes: 3, dataSize: 1TB}`, items)).toEqual(counts);
});

it("backup and restore pays for a backup and a spare server", () =>
  expect(countItems("{architecture: backup-and-restore, dataSize: 2TB}", ["backupStorage", "spareServer"])).toEqual([
    0.5 * 2,
    1,
  ]));

it.each([
  [1e6, 1e8, 0.2],
  [1.1e8, 1.5e8, 0.3],
  [6e8, 1e9, 1],
  [7.1e9, 1e10, 7.5],
])("the cheapest link for %d bit/s has %d", (needed, bitsPerSecond, priceFactor) =>
  expect(findCheapestLink(needed)).toEqual({ bitsPerSecond, priceFactor }),
);

describe("the total cost", () => {
  const exactly = (mean: number) => ({ mean, low: mean, high: mean, level: 1 });

  it("is the sum of its five parts", () => {
    const parts = { infrastructure: 1, outage: exactly(20), credits: exactly(300), dataLoss: 4000, siteLoss: 50_000 };
    expect(sumAnnualCost(parts)).toEqual(exactly(54_321));
  });

  it("of a run includes the lost site", () => {
    const { cost, assessment } = evaluateLongRun(
      "architecture: single\nmtbf: 1y\ndowntimeCost: $1000/h\nrecovery: {strategy: pilot-light}\nneeds: {survive: site}",
      { method: "episodes" },
    );
    expect(cost.siteLoss).toBeGreaterThan(1);
    expect(assessment.annualCost).toBeCloseTo(
      cost.infrastructure + cost.outage.mean + cost.dataLoss + cost.siteLoss,
      6,
    );
    expect(cost.total.mean).toBe(assessment.annualCost);
  });

  it.each([
    [60, 5 * 60],
    [null, 9000],
  ])(
    "spreads the mean outage and a data loss of %s seconds over the years between lost sites",
    (dataLoss, dataCost) => {
      const scenario = {
        spec: { backup: { every: 600, takes: 0, restore: { mean: 60 } } },
        siteLoss: { mtbf: 50 * YEAR },
        dataValue: 9000,
      };
      const outcome = { outages: Float64Array.of(HOUR, 2 * HOUR, 9 * HOUR), meanDataLoss: dataLoss };
      const cost = estimateYearlySiteLossCost(scenario, () => outcome, { downtimeCost: 2, dataLossCost: 5 });
      expect(cost).toBeCloseTo((2 * 4 * HOUR + dataCost) / 50, 6);
    },
  );
});

it("both lines between two sites are priced for the writes: 8 Gbit/s take a port of 10", () => {
  const text = `architecture: active-passive
sites: [{name: a, kind: site, nodes: 1}, {name: b, kind: site, nodes: 1}]
needs: {data: {writeRate: 250MB/s, writePeak: 4}}`;
  expect(countItems(text, ["siteLine", "siteBackupLine"])).toEqual([7.5, 7.5]);
});
