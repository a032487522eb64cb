// @module-tag deep
import { expect, it } from "vitest";
import { cachedPlan } from "../planHelpers.js";

const PAIR = "constraints: {architectures: [active-passive], maxNodes: 2, repairContracts: [four-hour]}";
const listIgnored = (text) => cachedPlan(text).warnings.map(({ field }) => field);

it("a plan names the fields that it ignores", () => {
  const text = `
nodes: 5
horizon: 20y
recovery: {declare: 3d}
downtimeCost: $1M/min
needs: {objectives: {availability: 99.99%}, downtimeCost: $1/min, dataLossCost: $5/min, data: {writeRate: 9MB/s}, ${PAIR}}`;
  // The time to declare a disaster is used, because it prolongs the loss of the site. That loses writes, which logs could save.
  expect(listIgnored(text)).toEqual(["downtimeCost", "nodes", "horizon"]);
  expect(
    listIgnored(`state: stateless\nneeds: {objectives: {availability: 99.99%}, backup: {every: 14d}, ${PAIR}}`),
  ).toEqual(["needs.backup.every"]);
});

it("a plan does not name fields that have an effect", () => {
  expect(
    listIgnored(
      `downtimeCost: $1/min\nneeds: {services: [{demand: 10/s, capacityPerNode: 100/s, growth: 10%}], horizon: 3y, ${PAIR}}`,
    ),
  ).toEqual([]);
});
