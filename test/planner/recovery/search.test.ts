// @module-tag deep
import fc from "fast-check";
import { expect, it } from "vitest";
import { loadPresetCatalog } from "../../../src/api/presetCatalog.js";
import { concentrateWrites } from "../../../src/cluster/writePattern.js";
import { range, sumBy } from "../../../src/kernel/collections.js";
import { PendingEventHeap } from "../../../src/kernel/pendingEventHeap.js";
import { createDefaultTier } from "../../../src/planner/recovery/buildTiers.js";
import { findBestOrder, priceDowntime } from "../../../src/planner/recovery/orderRestores.js";
import { listSharedPurchases, listTierPurchases } from "../../../src/planner/recovery/protectionCosts.js";
import { createOffer } from "../../../src/planner/recovery/protectionOffer.js";
import { findToday, recommendProtection } from "../../../src/planner/recovery/recommendProtection.js";
import { createStrategyResolver, resolveRecoveryTerms } from "../../../src/planner/recovery/recoveryTerms.js";
import { findLeastSpeed, findSpeedForTier, findTierDataLoss } from "../../../src/planner/recovery/siteLink.js";
import { annualize } from "../../../src/study/cost/annualCost.js";
import { findCheapestLink } from "../../../src/study/siteLoss/recoveryLink.js";
import { TierSimulator } from "../../../src/study/siteLoss/tiers/tierSimulator.js";
import { HOUR, sites } from "./recoveryHelpers.js";

const terms = resolveRecoveryTerms({ fileName: "site", catalog: loadPresetCatalog() }, {});
const resolve = createStrategyResolver(terms, "second-site");
const RATE = 4e8;

const SCARCE = { startRate: 20 / HOUR, people: 2 };
const AMPLE = { startRate: Infinity, people: Infinity };

function createSimulator(site, success = 1, limits = SCARCE) {
  const tiers = site.map(({ name, terabytes, count, ...tier }) => ({
    ...{ ...createDefaultTier(terms, name), ...tier, backup: { ...terms.backup, success } },
    systems: [{ name, count, bytes: (terabytes * 1e12) / count, machines: 1 }],
  }));
  return new TierSimulator(tiers, {
    getStrategy: (strategy) => resolve(strategy).recovery,
    restoreRate: RATE,
    ...limits,
  });
}

const permute = (items) =>
  items.length < 2
    ? [items]
    : items.flatMap((item, i) => permute(items.toSpliced(i, 1)).map((rest) => [item, ...rest]));

function measure(simulator, schedule) {
  const getTier = simulator.simulate(schedule);
  const lateness = Math.max(0, ...simulator.tiers.map(({ rto }, i) => getTier(i).back.required - rto));
  return { lateness, cost: priceDowntime(simulator.tiers, getTier) };
}

it("finds the order that trying every permutation finds", () => {
  const property = fc.property(sites, fc.nat(15), (site, replicated) => {
    const simulator = createSimulator(site);
    const strategies = site.map((_, i) => ((replicated >> i) % 4 === 3 ? "pilot-light" : "restore"));
    const all = permute(range(site.length)).map((order) => measure(simulator, { strategies, order }));
    const lateness = Math.min(...all.map((one) => one.lateness));
    const cost = Math.min(...all.filter((one) => one.lateness <= lateness + 1e-6).map((one) => one.cost));
    const rtos = site.map(({ rto }) => rto);
    const found = measure(simulator, { strategies, ...findBestOrder(simulator, strategies, rtos) });
    expect(found.lateness).toBeCloseTo(lateness, 3);
    expect(found.cost).toBeCloseTo(cost, 3);
  });
  fc.assert(property, { numRuns: 10 });
});

it("orders many tiers with one deadline by their cost for their size, and otherwise by their deadlines", () => {
  const site = range(12).map((i) => ({ name: `t${i}`, terabytes: 1 + (i % 3), count: 1, downtimeCost: (i * 5) % 12 }));
  const strategies = site.map(() => "restore");
  const order = (rtos) => findBestOrder(createSimulator(site, 1, AMPLE), strategies, rtos).order;
  const ratios = order(site.map(() => 5 * HOUR)).map((i) => site[i].downtimeCost / site[i].terabytes);
  expect(ratios).toEqual(ratios.toSorted((a, b) => b - a));
  const due = range(12).map((i) => 3 * HOUR + sumBy(site.slice(i), ({ terabytes }) => (terabytes * 1e12) / RATE));
  expect(order(due)).toEqual(range(12).reverse());
});

function createPricing({ tiers }) {
  const bytes = sumBy(tiers, ({ systems: [{ count, bytes }] }) => count * bytes);
  const link = {
    bytes,
    sentBytes: bytes,
    averageBitsPerSecond: (8 * 0.05 * bytes) / 86_400,
    utilization: { max: 0.5, pattern: concentrateWrites(3) },
    replicas: {
      offers: [
        { kind: "database", lag: 1 },
        { kind: "vm", lag: 300 },
      ],
      maxVmBytes: Infinity,
    },
    restoreRate: RATE,
    logSchedules: [],
    mayBackUpMoreOften: true,
  };
  const hosts = { count: 3, purchases: [], storeData: false, areOff: false };
  // Lost writes have no price here, so each strategy has one copy.
  const scenario = { ...terms.scenario, dataLossCost: 0 };
  return { tiers, scenario, place: "second-site", hosts, link, isAutomatic: false, decisionHours: 0 };
}

it("finds the lowest total that trying every strategy in every order finds", () => {
  let feasible = 0;
  const property = fc.property(sites, (site) => {
    const simulator = createSimulator(site);
    const pricing = createPricing(simulator);
    const { tiers, link } = pricing;
    const choices = site.reduce(
      (all, { count, runsTwice }) =>
        all.flatMap((done) =>
          ["restore", "pilot-light", ...(runsTwice ? [count > 1 ? "hot-standby" : "warm-standby"] : [])].map((one) => [
            ...done,
            one,
          ]),
        ),
      [[]],
    );
    const costs = choices.flatMap((strategies) => {
      const { bitsPerSecond, priceFactor } = findCheapestLink(
        Math.max(
          findLeastSpeed(
            link,
            tiers,
            strategies.every((one) => one === "restore"),
          ),
          ...tiers.map((tier, i) => findSpeedForTier(link, tier, strategies[i])),
        ),
      );
      const isMet = (order) => {
        const getTier = simulator.simulate({ strategies, order });
        return tiers.every(({ rto }, i) => getTier(i).back.isWithin(rto));
      };
      if (tiers.some((tier, i) => findTierDataLoss(link, tier, strategies[i], bitsPerSecond).dataLoss > tier.rpo))
        return [];
      const replicas = {
        replicas: sumBy(site, ({ count }, i) => (strategies[i] === "restore" ? 0 : count)),
        isRunning: strategies.some((one) => one.endsWith("standby")),
      };
      const own = tiers.flatMap((tier, i) => listTierPurchases(pricing, tier, strategies[i]));
      const cost = sumBy([...listSharedPurchases(pricing, replicas, priceFactor), ...own], annualize);
      const orders = permute(range(site.length)).filter(isMet);
      return orders.map((order) => cost + measure(simulator, { strategies, order }).cost / 50);
    });
    const offer = createOffer({ site: {}, terms }, pricing, simulator);
    const found = recommendProtection([offer], findToday([offer])).unlimited;
    expect(measure(found.simulator, found).lateness === 0).toBe(costs.length > 0);
    if (costs.length === 0) return;
    feasible++;
    expect(found.cost + found.loss).toBeCloseTo(Math.min(...costs), 4);
  });
  fc.assert(property, { numRuns: 16 });
  expect(feasible).toBeGreaterThan(0);
});

it("never gains from more data or a slower link, for a fixed choice", () => {
  const property = fc.property(
    sites,
    fc.nat(3),
    fc.nat(15),
    fc.double({ min: 1, max: 9, noNaN: true }),
    (site, at, replicated, factor) => {
      const strategies = site.map((_, i) => ((replicated >> i) % 2 ? "pilot-light" : "restore"));
      const larger = site.map((tier, i) =>
        i === at % site.length ? { ...tier, terabytes: factor * tier.terabytes } : tier,
      );
      const [before, after] = [site, larger].map((one) => createSimulator(one));
      const rtos = site.map(({ rto }) => rto);
      const findLateness = (one) => measure(one, { strategies, ...findBestOrder(one, strategies, rtos) }).lateness;
      expect(findLateness(after)).toBeGreaterThanOrEqual(findLateness(before) - 1e-6);
      for (const [i, strategy] of strategies.entries()) {
        const getTime = (one) => one.simulate({ strategies, order: range(site.length) })(i).back.required;
        const getLoss = (one, speed) =>
          findTierDataLoss({ ...createPricing(one).link, mayBackUpMoreOften: false }, one.tiers[i], strategy, speed)
            .dataLoss ?? Infinity;
        expect(getTime(after)).toBeGreaterThanOrEqual(getTime(before));
        expect(getLoss(after, 2e8)).toBeGreaterThanOrEqual(getLoss(before, 2e8));
        expect(getLoss(before, 2e8 / factor)).toBeGreaterThanOrEqual(getLoss(before, 2e8));
      }
    },
  );
  fc.assert(property, { numRuns: 10 });
});

/** Plays one recovery event by event, with the published defaults and a generator of its own. Returns when each tier is back. */
function playRecovery(site, strategies, success, random, people = Infinity) {
  const lognormal = (minutes, sigma) =>
    60 *
    minutes *
    Math.exp(sigma * Math.sqrt(-2 * Math.log(1 - random())) * Math.cos(2 * Math.PI * random()) - sigma ** 2 / 2);
  const mayFail = (time, works) => time + (random() < works ? 0 : lognormal(180, 0.6));
  const heap = new PendingEventHeap(64);
  const actions: (() => void)[] = [];
  const back: number[] = [];
  const after = (delay, action) => heap.schedule(heap.takenTime + delay, actions.push(action) - 1, actions.length);
  const loaded = new Set();
  const started = new Set();
  const startReady = () => {
    for (const i of loaded) {
      if (started.has(i) || site[i].after.some((other) => back[other] === undefined)) continue;
      if (started.size - Object.keys(back).length >= people) return;
      started.add(i);
      after(lognormal(0.5, 0.5) + 60 + mayFail(lognormal(20, 0.3), 0.95), () => {
        back[i] = heap.takenTime;
      });
    }
  };
  const drawAttempts = () => (random() < success ? 1 : 1 + drawAttempts());
  const restore = ([vm, ...rest]) =>
    vm &&
    after((drawAttempts() * vm.bytes) / RATE, () => {
      if (rest[0]?.tier !== vm.tier) loaded.add(vm.tier);
      restore(rest);
    });
  const load = (strategy) => {
    for (const [i, one] of strategies.entries()) if (one === strategy) loaded.add(i);
  };
  after(90 + lognormal(45, 0.5), () => {
    load("hot-standby");
    after(mayFail(lognormal(30, 0.4), 0.98), () => {
      load("pilot-light");
      restore(
        site.flatMap(({ count, terabytes }, tier) =>
          strategies[tier] === "restore" ? range(count).map(() => ({ tier, bytes: (terabytes * 1e12) / count })) : [],
        ),
      );
    });
  });
  for (let id = heap.take(); id >= 0; id = heap.take()) {
    actions[id]();
    startReady();
  }
  return back;
}

it.each([1, 0.8])("agrees with a recovery that is played event by event, if %d of restores work", async (success) => {
  const random = (await import("seedrandom")).default("play");
  const site = [
    { name: "core", terabytes: 1, count: 2, after: [] },
    { name: "db", terabytes: 0.5, count: 1, after: [] },
    { name: "queue", terabytes: 2, count: 1, after: [0] },
    { name: "app", terabytes: 0.3, count: 3, after: [1, 2] },
    { name: "rest", terabytes: 4, count: 8, after: [0] },
  ];
  const strategies = ["hot-standby", "restore", "pilot-light", "restore", "restore"];
  const getTier = createSimulator(site, success, AMPLE).simulate({ strategies, order: range(5) });
  const played = range(4000).map(() => playRecovery(site, strategies, success, random));
  for (const tier of range(5))
    for (const share of [0.1, 0.5, 0.9]) {
      const time = getTier(tier).back.getQuantile(share);
      const error = Math.sqrt((2 * share * (1 - share)) / 4000);
      expect(Math.abs(played.filter((back) => back[tier] <= time).length / 4000 - share)).toBeLessThan(4 * error);
    }
});

it.each([
  ["pilot-light", 1],
  ["pilot-light", 4],
  ["restore", 2],
])("queues 16 tiers with %s for %d people about as a played recovery does", async (strategy, people) => {
  const random = (await import("seedrandom")).default("queue");
  const site = range(16).map((i) => ({ name: `t${i}`, terabytes: i ? 0.01 : 8, count: 1, after: [] }));
  const strategies = site.map(() => strategy);
  const { back } = createSimulator(site, 1, { ...AMPLE, people }).simulate({ strategies, order: range(16) })(15);
  const played = Float64Array.from(range(2000), () => playRecovery(site, strategies, 1, random, people)[15]).sort();
  // The queues are approximate. These are the limits that the reference states.
  expect(Math.abs(back.getQuantile(0.5) / played[1000] - 1)).toBeLessThan(0.05);
  expect(back.required / played[1800]).toBeGreaterThan(0.9);
  expect(back.required / played[1800]).toBeLessThan(1.25);
});

it("times a tier behind restores that may fail alike, whichever plan was simulated before", () => {
  const create = (sizes) =>
    createSimulator(
      sizes.map((terabytes, i) => ({ name: `t${i}`, terabytes, count: 1 })),
      0.5,
      AMPLE,
    );
  const first = create([1, 3, 2]);
  const second = create([2, 2, 2]);
  const findLastTime = (simulator) =>
    simulator.simulate({ strategies: range(3).map(() => "restore"), order: range(3) })(2).back.required;
  const earlier = findLastTime(first);
  // It shares its cache with the first, and the last tier waits for as many bytes.
  const swapped = first.withTiers([...second.tiers.slice(0, 2), first.tiers[2]]);
  expect(findLastTime(second)).not.toBe(earlier);
  expect(findLastTime(swapped)).toBe(findLastTime(second));
});
