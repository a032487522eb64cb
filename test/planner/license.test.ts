import { expect, test } from "vitest";
import { buildClusterDesign } from "../../src/architectures/registry.js";
import { sumCostOfClusters } from "../../src/study/cost/annualCost.js";
import { listScenarioProblems, parseValidScenario } from "../scenario/fixtures.js";

function priceCluster(fields: string): number {
  const scenario = parseValidScenario(`architecture: active-passive\n${fields}`);
  return sumCostOfClusters(1, scenario, buildClusterDesign(scenario.architecture, scenario.spec));
}

test.each([
  ["$900/host/y", "", 2 * 900],
  ["$900/host/y,standby=free", "", 900],
  ["$4000/socket", "", (2 * 2 * 4000) / 5],
  ["$350/core/y", "", 2 * 32 * 350],
  ["$350/core/y,cores=8,min=16", "", 2 * 2 * 16 * 350],
  ["$7,562/core, cores=8", "prices: {like: own-hardware, writtenOff: 4y}", (2 * 8 * 7562) / 4],
  ["$10/core/month", "prices: cloud", 2 * 4 * 120],
  ["$1000/core", "prices: cloud\nsize: m5.4xlarge", (2 * 16 * 1000) / 5],
  ["$900/host/y", "prices: {like: own-hardware, softwareLicence: $100/y}", 2 * 900],
])("the license %s adds its price to a pair with %j", (license, fields, perYear) => {
  expect(priceCluster(`${fields}\nlicense: "${license}"`) - priceCluster(fields)).toBeCloseTo(perYear, 3);
});

test.each([
  ["$300", /not a price per core, socket or host/],
  ["$300/host,min=4", /not a price per core, socket or host/],
  ["$300/core,cores=0", /cores must be a whole number from 1/],
  ["€300/core", /is in EUR/],
])("the license %s is rejected", (license, message) => {
  const problems = listScenarioProblems(`architecture: single\nlicense: "${license}"`);
  expect(problems).toEqual([expect.stringMatching(message)]);
});

const SQL_CORE = 7562 / 5;

test.each([
  ["platform: sql-server", 32 * SQL_CORE],
  ["platform: sql-server\nnodes: 5", 4 * 32 * SQL_CORE],
  ["platform: sql-server\nnodes: 4\nsites: [{name: a, nodes: 2}, {name: b, nodes: 2}]", 32 * SQL_CORE],
  ["platform: sql-server\nprices: cloud\nsize: m5.large", 4 * SQL_CORE],
  ["platform: windows", (2 * 32 * 73.5) / 5],
  ["platform: hyper-v", (2 * 32 * 423) / 5],
  ["platform: vsphere\nhost: cores=16,memory=64GB", 2 * 32 * 190],
  ["platform: vsphere\nprices: {like: own-hardware, exchange: €0.5}", 2 * 32 * 95],
  ["platform: patroni", 0],
])("%j pays its default license", (fields, perYear) => {
  expect(priceCluster(fields) - priceCluster(`${fields}\nlicense: none`)).toBeCloseTo(perYear, 3);
});
