// A budget limits the whole order, and the total cost chooses among the sizes that fit it.

import { describe, expect, it } from "vitest";
import { minBy, sumBy } from "../../../src/kernel/collections.js";
import { lazily } from "../../../src/kernel/memoize.js";
import { planPoolCapacity } from "../../../src/planner/sizing/capacity/planPoolCapacity.js";
import { sampleCases } from "../../sampling.js";
import { shippedCatalog as catalog } from "../../scenario/fixtures.js";
import { sizeLoad } from "../sizeLoad.js";
import { GIB } from "./hostDesigns.js";

const HOST_PRICE = 15_000;
const HOST_PER_YEAR = HOST_PRICE / 5;
const dollars = (amount: number) => ({ amount, currency: "USD" });
const host = { name: "host", cores: 32, memoryBytes: 512 * GIB, gpus: 0, storageBytes: 0, price: dollars(HOST_PRICE) };

const POOLS = `stack:
  pools:
    a: {hosts: 4, cores: 32, memory: 512GiB, mtbf: 1y, mttr: 10d}
    b: {hosts: 3, cores: 32, memory: 512GiB, mtbf: 1y, mttr: 10d}
    c: {hosts: 2, cores: 32, memory: 512GiB, mtbf: 1y, mttr: 10d}
  services:
    x: {pool: a, count: 3, cores: 32, memory: 32GiB, downtimeCost: $2000/h}
    y: {pool: b, count: 2, cores: 32, memory: 32GiB, downtimeCost: $90000/h}
    z: {pool: c, count: 1, cores: 32, memory: 32GiB, downtimeCost: $9000/h}`;

function sizePools(budget?: { amount: number; isYearly: boolean }) {
  const purchase = { models: [host], ...(budget && { budget: { ...budget, currency: "USD" } }) };
  const plan = planPoolCapacity({ text: POOLS, fileName: "x.yaml", catalog, overrides: {} }, purchase);
  if ("problems" in plan) throw new Error(plan.problems[0]!.message);
  return plan.result;
}

const sizeWithoutBudget = lazily(() => sizePools());
const listHosts = ({ pools }: ReturnType<typeof sizePools>): number[] => pools.map(({ purchase }) => purchase.hosts);

describe("a budget for three pools", () => {
  /** Tries every combination of the sizes that have a spare. */
  function findBestOrder(mostHosts: number): number[] {
    const [a, b, c] = sizeWithoutBudget().pools.map(({ sizes }) => sizes.filter(({ spares }) => spares > 0));
    const orders = a.flatMap((x) => b.flatMap((y) => c.map((z) => [x, y, z])));
    const fitting = orders.filter((order) => sumBy(order, ({ hosts }) => hosts) <= mostHosts);
    return minBy(fitting, (order) => sumBy(order, ({ cost }) => cost.total)).map(({ hosts }) => hosts);
  }

  function expectBestOrder(hosts: number, isYearly: boolean): void {
    const result = sizePools({ amount: (hosts + 0.5) * (isYearly ? HOST_PER_YEAR : HOST_PRICE), isYearly });
    expect(listHosts(result)).toEqual(findBestOrder(hosts));
    expect(result.budget!.verdict).not.toBe("missed");
  }

  it("buys the best combination that it allows", () => expectBestOrder(11, false));

  it.each(
    sampleCases(4, [
      [9, false],
      [10, true],
      [12, true],
      [30, false],
    ]),
  )("buys the best combination of at most %i hosts (yearly: %s)", { tags: "deep" }, expectBestOrder);

  it("is missed by the smallest order with a spare in each pool, if even that is too expensive", {
    tags: "deep",
  }, () => {
    const result = sizePools({ amount: 8 * HOST_PRICE, isYearly: false });
    expect(listHosts(result)).toEqual([4, 3, 2]);
    expect(result.budget).toMatchObject({ verdict: "missed", cost: 9 * HOST_PRICE });
    expect(sumBy(listHosts(sizeWithoutBudget()), Number)).toBeGreaterThan(12);
  });
});

it("keeps a load within the budget of its scenario, also without a quote", { tags: "deep" }, () => {
  const size = (budget: string) =>
    sizeLoad({
      fileName: "x.yaml",
      catalog,
      text: `architecture: active-active
environment: none
mtbf: 1y
mttr: {exponential: 3d}
downtimeCost: $50000/h
needs: {${budget} services: [{demand: 300/s, capacityPerNode: 100/s, maxUtilization: 100%}]}
objectives: {availability: 90%}`,
    });
  const { hosts, sizes } = size("").purchase;
  const { costPerYear } = sizes.find((one) => one.hosts === hosts);
  const limited = size(`budget: $${Math.floor(costPerYear - 1)}/y,`);
  expect(limited.purchase.hosts).toBe(hosts - 1);
  expect(limited.assessment.targets).toContainEqual(expect.objectContaining({ name: "budget", verdict: "met" }));
});
