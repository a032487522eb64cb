import { describe, expect, it } from "vitest";
import { YEAR } from "../../../src/input/units/timeConstants.js";
import { formatPurchaseAnswer } from "../../../src/report/answer/purchaseAnswer.js";
import { shippedCatalog } from "../../scenario/fixtures.js";
import { sizeLoad } from "../sizeLoad.js";
import { GIB, sizeCluster, TB, vms } from "./hostDesigns.js";

const dollars = (amount: number) => ({ amount, currency: "USD" });
const quote = (name: string, cores: number, gib: number, price: number, terabytes = 0) => ({
  name,
  cores,
  memoryBytes: gib * GIB,
  gpus: 0,
  storageBytes: terabytes * TB,
  price: dollars(price),
});
const perHour = (price: number | undefined) => (price ? { downtimeCost: `$${price}/h` } : {});

/** The orders and the downtime until the horizon. */
function addUpCost({ totalCost, horizon, quotes: [chosen] }): number {
  return totalCost + ((chosen.meanDowntimeCostPerYear ?? chosen.downtimeCostPerYear ?? 0) * horizon) / YEAR;
}

describe("VMs that fill three large hosts, or six small ones", () => {
  const quotes = [quote("large", 64, 1024, 30_000), quote("small", 32, 512, 17_000)];
  const ask = (options = {}, overrides = {}) =>
    sizeCluster({ workloads: [vms(78, 4, 32, 0)] }, { quotes, ...options }, overrides);
  const buy = (options = {}, overrides = {}) => ask(options, overrides).result.purchase;

  it("keep their spare if downtime is cheap, and learn what going without would save", () => {
    const [kept, waived] = [{}, { spares: 0 }].map((options) => buy(options, perHour(100)));
    expect(kept).toMatchObject({ model: "small", hosts: 7, spares: 1 });
    expect(waived).toMatchObject({ model: "large", hosts: 3, spares: 0 });
    expect(kept.withoutSpare).toEqual({
      model: "large",
      hosts: 3,
      saving: expect.closeTo(addUpCost(kept) - addUpCost(waived), 6),
    });
    expect(waived.withoutSpare).toBeUndefined();
  });

  const print = (result): string => formatPurchaseAnswer(result, { width: 500 });

  it("are told of that saving", () =>
    expect(print(ask({}, perHour(100)).result)).toMatch(
      /no spare would save \$[\d,]+ in 5 years.* 3 hosts of "large" now \(--spares 0\)/,
    ));

  it("pass over a cheaper quote whose array misses the RPO", () => {
    const options = { quotes: [quotes[0], quote("disks", 64, 1024, 45_000, 30)], arrayPrice: "$10k" };
    const { result } = sizeCluster({ workloads: [vms(78, 4, 32, 100)] }, options, { "objectives.rpo": "{storage: 0}" });
    expect(result.purchase.quotes).toMatchObject([{ name: "disks" }, { name: "large", missesTargets: true }]);
    expect(print(result)).toContain('"large" costs less');
  });

  it("are not offered a saving that would miss the RTO", () =>
    expect(buy({}, { ...perHour(100), "objectives.rto": "15m" }).withoutSpare).toBeUndefined());

  it("get a waived spare back if the RTO cannot wait for a repair", () => {
    const [strict, lax] = ["15m", "30d"].map((rto) => ask({ spares: 0 }, { "objectives.rto": rto }));
    expect([strict, lax].map(({ areTargetsMet }) => areTargetsMet)).toEqual([true, true]);
    expect(strict.result.purchase).toMatchObject({ model: "small", hosts: 7 });
    expect(lax.result.purchase).toMatchObject({ model: "large", hosts: 3 });
    const large = ask({ spares: 0, quotes: [quotes[0]] }, { "objectives.rto": "15m" });
    expect(large.result.purchase).toMatchObject({ hosts: 4, basis: "target" });
  });

  it("get further spares from a high price of downtime only within the budget", () => {
    const overrides = { ...perHour(1e6), mtbf: "60d", mttr: "3d" };
    expect(buy({}, overrides).orders[0].cost).toBeGreaterThan(120_000);
    const { result, areTargetsMet } = ask({ budget: "$120k" }, overrides);
    expect([areTargetsMet, result.purchase.hosts - result.purchase.minimumHosts]).toEqual([true, 1]);
  });
});

it("the room under the ceiling counts as a spare only until growth takes it", () => {
  // Three hosts of 30 VMs suffice up to 81, but have a spare only up to 60. The time is sampled in 20 steps.
  const options = { quotes: [quote("host", 64, 300, 9000)], hostOverhead: "0%", spares: 0, growth: "10%" };
  const { purchase } = sizeCluster(
    { workloads: [vms(55, 1, 10, 0)] },
    { ...options, horizon: "4y" },
    perHour(1),
  ).result;
  const [without, spared] = purchase.sizes.map(({ downtimeCostPerYear }) => downtimeCostPerYear);
  const share = (purchase.quotes[0].meanDowntimeCostPerYear - spared) / (without - spared);
  expect(purchase.orders).toMatchObject([{ hosts: 3 }]);
  expect(Math.abs(share - (1 - Math.log(60 / 55) / Math.log(1.1) / 4))).toBeLessThan(1 / 40);
});

it("a load keeps its spare if downtime is cheap", () => {
  const text = `architecture: active-active
environment: none
mtbf: 10y
downtimeCost: $1/h
needs: {services: [{demand: 300/s, capacityPerNode: 100/s, maxUtilization: 100%}]}
objectives: {availability: 90%}`;
  const { purchase } = sizeLoad({ text, fileName: "x.yaml", catalog: shippedCatalog });
  expect(purchase).toMatchObject({ hosts: 4, withoutSpare: { hosts: 3 } });
});
