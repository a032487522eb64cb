import { expect, it } from "vitest";
import { listScenarioProblems } from "./fixtures.js";

it.each([
  [
    "a contract that the named prices do not have",
    "prices: cloud\nneeds: {constraints: {repairContracts: [four-hour]}}",
    'needs.constraints.repairContracts[0]: "four-hour" goes with the prices of own-hardware, not cloud',
  ],
  [
    "one that none of several price lists has",
    "needs: {prices: [cloud], constraints: {repairContracts: [four-hour]}}",
    "goes with the prices of own-hardware",
  ],
  [
    "a job beside a service",
    "needs: {services: [{name: shop}, {name: model, kind: training}]}",
    "needs.services[1].kind: is a job, and what else is asked for is a service",
  ],
])("a plan rejects %s", (_, text, message) => expect(listScenarioProblems(text).join("\n")).toContain(message));

it.each([
  [
    "a contract of one of the price lists",
    "needs: {prices: [own-hardware, cloud], constraints: {repairContracts: [four-hour, cloud-replace]}}",
  ],
  ["a contract where no prices are named", "needs: {constraints: {repairContracts: [four-hour]}}"],
  [
    "how a second site takes over, which some designs have",
    "recovery: {declare: 30min}\nneeds: {objectives: {rto: {region: 2h}}}",
  ],
])("a plan accepts %s", (_, text) => expect(listScenarioProblems(text)).toEqual([]));
