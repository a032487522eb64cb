import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { catchInputProblems } from "../../../src/input/diagnostics/inputError.js";
import { YEAR } from "../../../src/input/units/timeConstants.js";
import { parsePurchaseOptions } from "../../../src/jobs/requests/purchaseOptions.js";
import { sizeInventory } from "../../../src/jobs/sizeInventory.js";
import { range } from "../../../src/kernel/collections.js";
import { formatPurchaseAnswer } from "../../../src/report/answer/purchaseAnswer.js";
import { shippedCatalog } from "../../scenario/fixtures.js";
import { sizeLoad } from "../sizeLoad.js";
import { GIB, sizeCluster, TB, toInventory, vms } from "./hostDesigns.js";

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

describe("on generated quotes", { tags: ["deep", "release"] }, () => {
  const offer = fc.tuple(
    fc.constantFrom(16, 32, 48, 64),
    fc.constantFrom(256, 384, 512, 1024),
    fc.integer({ min: 6000, max: 40_000 }),
    fc.constantFrom(0, 8, 15, 30),
  );
  const optional = <Value>(...values: Value[]) => fc.constantFrom<Value | undefined>(undefined, ...values);
  const anyQuestion = fc.record({
    offers: fc.array(offer, { minLength: 2, maxLength: 3 }),
    count: fc.integer({ min: 8, max: 120 }),
    arrayPrice: fc.integer({ min: 5, max: 60 }),
    growth: optional("15%"),
    horizon: optional("3y", "8y"),
    zones: optional(undefined, undefined, 3),
    spares: optional(undefined, undefined, 0),
    price: optional(200, 20_000, 2_000_000),
    rto: optional("10m", "3d"),
    rpo: optional("0"),
    availability: optional("99.9%", "99.98%"),
    mtbf: optional("120d"),
    platform: optional("proxmox", "vsphere"),
  });
  // An availability target for hosts that fail often takes a minute for each purchase, once the demand triples.
  const question = anyQuestion.filter(
    ({ growth, horizon, availability, mtbf }) => !(growth && horizon === "8y" && availability && mtbf),
  );
  const omitUnset = (values: object) => JSON.parse(JSON.stringify(values));
  const toQuotes = (offers) => offers.map((sizes, i) => quote(`q${i}`, ...(sizes as [number, number, number, number])));

  function ask({ offers, count, arrayPrice, growth, horizon, zones, spares, price, ...rest }, forced = {}) {
    const options = { quotes: toQuotes(offers), arrayPrice: `$${arrayPrice}k`, growth, horizon, zones, spares };
    const overrides = {
      ...perHour(price),
      "objectives.rto": rest.rto,
      "objectives.rpo": rest.rpo,
      "objectives.availability": rest.availability,
      "platform.name": rest.platform,
      mtbf: rest.mtbf,
      mttr: rest.mtbf && "3d",
    };
    const cluster = { workloads: [vms(count, 4, 16, 150), vms(2, 8, 64, 500)] };
    const inventory = toInventory(cluster);
    const scenario = { catalog: shippedCatalog, overrides: omitUnset(overrides) };
    const terms = parsePurchaseOptions(omitUnset({ ...options, ...forced }));
    const sized = catchInputProblems(() => sizeInventory({ inventory, clusters: inventory.clusters, scenario, terms }));
    return "problems" in sized ? undefined : { result: sized.result, areTargetsMet: sized.verdict === "met" };
  }
  const numRuns = 6;

  it("no combination of quote, storage and spares meets the targets for less than the search", () => {
    let compared = 0;
    const property = fc.property(question, (asked) => {
      const free = ask(asked);
      const cost = free?.areTargetsMet ? addUpCost(free.result.purchase) : Number.POSITIVE_INFINITY;
      // An array alone, the disks of the hosts without a pair, and the disks with or without one.
      const storages = [{ storage: "shared" }, { arrayPrice: undefined, witness: "none" }, { arrayPrice: undefined }];
      const forced = toQuotes(asked.offers).flatMap((one) =>
        storages
          .slice(0, one.storageBytes ? 3 : 1)
          .flatMap((storage) =>
            range(4, asked.spares ?? 1).flatMap((spares) => ask(asked, { quotes: [one], spares, ...storage }) ?? []),
          ),
      );
      const costs = forced.flatMap(({ areTargetsMet, result }) => (areTargetsMet ? addUpCost(result.purchase) : []));
      compared += costs.length;
      // The search ends when less than 0.01% is left to gain.
      expect(cost).toBeLessThanOrEqual(1.0001 * Math.min(...costs));
      if (free?.areTargetsMet) expect(cost).toBeGreaterThanOrEqual(Math.min(...costs) / 1.0001);
    });
    fc.assert(property, { numRuns, endOnFailure: true });
    expect(compared).toBeGreaterThan(5 * numRuns);
  });

  it("buys a host sooner if that saves downtime, and growth would buy it anyway", () => {
    const asked = {
      offers: [[48, 384, 23_620, 15]],
      count: 104,
      arrayPrice: 56,
      growth: "15%",
      price: 200,
      availability: "99.98%",
      mtbf: "120d",
    };
    const [free, forced] = [{}, { spares: 4 }].map(
      (more) => ask(asked, { arrayPrice: undefined, ...more })!.result.purchase,
    );
    expect(free.totalCost).toBe(forced.totalCost);
    expect(free.hosts).toBe(forced.hosts);
  });

  it("a price of downtime takes no host from a quote, and loses no target", () => {
    const property = fc.property(question, (generated) => {
      const asked = { ...generated, offers: generated.offers.slice(0, 1) };
      const [unpriced, priced] = [undefined, asked.price ?? 1].map((price) =>
        ask({ ...asked, price }, { storage: "shared" }),
      );
      expect(priced!.result.purchase.hosts).toBeGreaterThanOrEqual(unpriced!.result.purchase.hosts);
      expect(priced!.areTargetsMet || !unpriced!.areTargetsMet).toBe(true);
    });
    fc.assert(property, { numRuns: 3 * numRuns, endOnFailure: true });
  });
});
