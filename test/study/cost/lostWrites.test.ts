import { describe, expect, it } from "vitest";
import { listDataThreats } from "../../../src/cluster/disruption/dataThreatSections.js";
import { computeDataThreatOutcome } from "../../../src/cluster/repair/cleanCopy.js";
import { DAY, HOUR, YEAR } from "../../../src/input/units/timeConstants.js";
import { findDataPrices, readLossPrices } from "../../../src/scenario/prices/dataPrices.js";
import { priceDataThreat } from "../../../src/study/dataThreats/dataLossCost.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";
import { parseValidScenario } from "../../scenario/fixtures.js";

const parseServer = (text: string) => parseValidScenario(`architecture: single\n${text}`);

function readPrices(text: string) {
  const scenario = parseServer(text);
  return findDataPrices(scenario, readLossPrices(scenario));
}

describe("the prices of lost data", () => {
  it.each([
    ["downtimeCost: $2/s", { perSecond: 2, maxWrites: 30 * DAY, dataValue: 60 * DAY, isAssumed: true }],
    ["downtimeCost: $2/s\nneeds: {dataValue: $70}", { perSecond: 2, dataValue: 70, isAssumed: true }],
    ["downtimeCost: $2/s\nneeds: {dataLossCost: $3/s}", { perSecond: 3, dataValue: 3 * YEAR, isAssumed: false }],
    ["dataValue: $70", { perSecond: 0, dataValue: 70, isAssumed: false }],
  ])("follow from %j", (text, prices) => {
    expect(readPrices(text)).toMatchObject(prices);
  });

  it.each(["mtbf: 1y", "downtimeCost: $2/s\ndataLossCost: $0/h", "downtimeCost: $2/s\nstate: stateless"])(
    "are absent in %j",
    (text) => {
      expect(readPrices(text)).toBeUndefined();
    },
  );
});

describe("a restore after silent corruption", () => {
  /** The restore discards the dwell time, and up to 10 days more. */
  function priceOneRestore(dwell: string, prices: string): number {
    const text = `silentCorruption: {dwell: ${dwell}}\nbackup: {every: 10d, takes: 0s, retention: 1y}\n${prices}`;
    const { spec } = parseServer(text);
    const outcome = computeDataThreatOutcome(listDataThreats(spec)[0]!, spec.backup);
    return priceDataThreat(outcome, readPrices(text)).lostWrites / outcome.incidentsPerYear;
  }

  it.each([
    ["5d", "downtimeCost: $1/d", 10],
    ["25d", "downtimeCost: $1/d", 0.5 * 27.5 + 0.5 * 30],
    ["60d", "downtimeCost: $1/d", 30],
    ["60d", "dataLossCost: $1/d", 65],
  ])("that is noticed after %s costs, with %s, %d", (dwell, prices, cost) => {
    expect(priceOneRestore(dwell, prices)).toBeCloseTo(cost, 6);
  });
});

describe("a total", () => {
  const getCost = (text: string) => evaluateLongRun(`downtimeCost: $100/h\n${text}`, { method: "episodes" }).cost;
  const FREE = "dataLossCost: $0/h";
  const BACKUP = "backup: {every: 24h, takes: 2h}";
  const LOST_SITE = "architecture: single\nneeds: {countSiteLoss: true}\nenvironment: none";
  const priceOneLoss = (text: string): number => {
    const { siteLoss, yearsBetweenSiteLosses } = getCost(`${LOST_SITE}\n${text}`);
    return siteLoss! * yearsBetweenSiteLosses!;
  };

  it("counts the mean age of the backup that is restored after a lost site", () => {
    const restored = `${BACKUP}\nrecovery: {strategy: restore, place: cloud}`;
    expect(priceOneLoss(restored) - priceOneLoss(`${restored}\n${FREE}`)).toBeCloseTo(14 * 100, 3);
  });

  it("counts the value of the data if a lost site leaves no copy", () => {
    expect(priceOneLoss("dataValue: $1M") - priceOneLoss("")).toBeCloseTo(1e6 - 720 * 100, 3);
  });

  it("counts no less for all the data than for a restore", () => {
    const { backup } = parseValidScenario(LOST_SITE).spec;
    const restore = ((backup.takes + backup.every / 2 + backup.restore.mean) / HOUR) * 100;
    expect(priceOneLoss("dataValue: $1M") - priceOneLoss("dataValue: $1")).toBeCloseTo(1e6 - restore, 3);
  });

  it("counts no lost writes for a server whose repair is faster than a restore elsewhere", () => {
    const server = (mttr: string) =>
      `architecture: single\nmtbf: 1y\nmttr: ${mttr}\nenvironment: none\n${BACKUP}\nrecovery: {strategy: restore, place: cloud}`;
    expect(getCost(server("{exponential: {mean: 3h}}")).dataLoss).toBe(0);
    // Each failure in a year moves the service, which loses 14 hours of writes.
    expect(getCost(server("30d")).dataLoss).toBeGreaterThan(0.9 * 14 * 100);
  });

  it("counts the lag of a replica in each failover", () => {
    const pair = "architecture: active-passive\nnode: {mtbf: 1y, mttr: 1h}\ncoverage: 100%\nenvironment: none";
    const { dataLoss, isDataPriceAssumed } = getCost(`${pair}\nreplication: {mode: async, lag: 6min}`);
    expect(isDataPriceAssumed).toBe(true);
    expect(dataLoss).toBeCloseTo(0.1 * 100, 1);
  });
});
