import { describe, expect, it } from "vitest";
import { countShelfSpares } from "../../../src/cluster/repair/spareParts/shelfStock.js";
import { sumBy } from "../../../src/kernel/collections.js";
import { exp } from "../../../src/kernel/math/deterministicMath.js";
import { listInfrastructureCosts } from "../../../src/study/cost/annualCost.js";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { listScenarioProblems, parseValidScenario } from "../../scenario/fixtures.js";

const HOUR = 3600;
const YEAR = 8766 * HOUR;
const GPU_JOB = "architecture: training, nodes: 64, node: {failures: {gpu: {}}}";

/** Returns the annual cost of the lines whose name contains a word. */
function price(fields: string, word = ""): number {
  const resolved = buildDesignFromScenario(parseValidScenario(`{${fields}}`));
  if ("validationErrors" in resolved) throw new Error(resolved.validationErrors[0]?.message);
  const lines = listInfrastructureCosts(resolved.scenario, resolved.design);
  return sumBy(lines, ({ item, costPerYear }) => (item.includes(word) ? costPerYear : 0));
}

/** Sums E[(X − stock)⁺] for a Poisson X term by term. */
function sumBackorders(mean: number, stock: number): number {
  let probability = exp(-mean);
  let sum = 0;
  for (let k = 1; k < 1000; k++) {
    probability *= mean / k;
    sum += Math.max(0, k - stock) * probability;
  }
  return sum;
}

describe("spare servers on the shelf", () => {
  it.each([8, 64, 500, 4000])("are the fewest that keep the wait short, for %i GPU servers", (nodes) => {
    const demand = { failureRate: 0.78 / YEAR, restockTime: 189 * HOUR, maxWait: 720 };
    const rate = nodes * demand.failureRate;
    const wait = (stock: number) => sumBackorders(rate * demand.restockTime, stock) / rate;
    const stock = countShelfSpares(demand, nodes);
    expect(wait(stock)).toBeLessThanOrEqual(720);
    expect(wait(stock - 1)).toBeGreaterThan(720);
  });

  it("come on top of the support that repairs the broken servers", () => {
    // 1.08 servers are away on average. The mean wait is 63 minutes with four spares, and 11 with five.
    expect(price(`${GPU_JOB}, repairContract: spare-on-shelf`, "contract")).toBeCloseTo(64 * 1200 + 5 * 2400, 6);
    expect(price("architecture: n+1, nodes: 40, repairContract: spare-on-shelf", "contract")).toBe(40 * 1200 + 2400);
  });

  it("shorten the measured repair of a GPU server, which a vendor's support does not", () => {
    const hours = (contract: string) =>
      parseValidScenario(`{${GPU_JOB}, repairContract: ${contract}}`).spec.classes[0]!.modes[0]!.repair.mean / HOUR;
    expect(["next-business-day", "four-hour", "spare-on-shelf"].map(hours)).toEqual(
      [189, 189, 2].map((mean) => expect.closeTo(mean, 6)),
    );
  });
});

describe("faster repair", () => {
  const REPAIRS: readonly (readonly [number, string])[] = [
    [2, "repairContract: spare-on-shelf"],
    [6, "repairContract: four-hour"],
    [36, "repairContract: next-business-day"],
    ...[0.05, 1, 3, 4, 8, 14, 15, 24, 48, 500].flatMap((hours): [number, string][] => [
      [hours, `mttr: ${hours}h`],
      [hours, `node: {failures: {hardware: {mttr: ${hours}h}}}`],
    ]),
  ];

  it.each(["single", "active-passive", "n+1, nodes: 40", "quorum, prices: {like: own-hardware, server: $90k}"])(
    "never costs less: %s",
    (design) => {
      const costs = REPAIRS.toSorted(([a], [b]) => b - a).map(([, repair]) =>
        price(`architecture: ${design}, ${repair}`),
      );
      expect(costs).toEqual(costs.toSorted((a, b) => a - b));
      expect(new Set(costs).size).toBe(3);
    },
  );

  it("costs nothing for a rented machine", () => {
    expect(price("architecture: single, prices: cloud, mttr: 1h", "contract")).toBe(0);
  });
});

describe("shared storage", () => {
  it.each([
    ["active-passive", 3000],
    ["n+1, nodes: 6", 3000],
    ["n+1, nodes: 6, storage: {kind: ceph}, needs: {safeguards: {required: true}}", 3000],
    ["active-passive, platform: pacemaker", 3000],
    ["active-passive, platform: patroni", 0],
    ["active-passive, replication: {mode: sync}", 0],
    ["active-passive, state: stateless", 0],
    ["quorum", 0],
    ["single", 0],
  ])("is paid for once by a design that needs it: %s", (design, expected) => {
    expect(price(`architecture: ${design}`, "sharedStorage")).toBe(expected);
  });
});

describe("a cluster license", () => {
  it.each([
    ["active-passive", 1400],
    ["active-passive, platform: windows", 1400],
    ["active-passive, platform: patroni", 0],
    ["active-passive, platform: keepalived", 0],
    ["quorum, platform: etcd", 0],
    ["active-passive, platform: pacemaker, prices: {like: own-hardware, clusterLicence: $400/y}", 800],
  ])("is not paid for free software, unless it has a stated price: %s", (design, expected) => {
    expect(price(`architecture: ${design}`, "clusterLicence")).toBeCloseTo(expected, 6);
  });
});

describe("the prices of a stack", () => {
  it("may include a size that no service has, but no misspelled item", () => {
    const check = (item: string) =>
      listScenarioProblems(
        `{prices: {like: cloud, ${item}: $4200/y}, stack: {services: {db: {architecture: single}}}}`,
      );
    expect(check("box")).toEqual([]);
    expect(["instanse", "power"].map((item) => check(item).length)).toEqual([1, 1]);
  });
});
