import { describe, expect, it } from "vitest";
import { loadPresetCatalog } from "../../../src/api/presetCatalog.js";
import { parseCapacityFile, parseQuotesFile, planPurchase } from "../../../src/index.js";
import { parsePurchaseOptions } from "../../../src/jobs/requests/purchaseOptions.js";
import { range } from "../../../src/kernel/collections.js";
import { planInventory } from "../../../src/planner/sizing/purchase/planInventory.js";
import { screenQuotes } from "../../../src/planner/sizing/purchase/screenQuotes.js";
import { explain, toCsv, toFile } from "../../importers/inventory/readerHelpers.js";
import { sampleCases } from "../../sampling.js";

/** Park and Miller's generator. It returns a function that picks one of its arguments. */
function createPicker(seed: number) {
  let state = 1 + seed * 7919;
  return <Item>(...items: Item[]): Item => {
    state = (state * 48271) % 2147483647;
    return items[Math.floor(state / 64) % items.length];
  };
}

/** Generates VMs, a price list in which each model is sold several times, and the terms of a purchase. */
function generateQuestion(seed: number) {
  const pick = createPicker(seed);
  const hasData = pick(true, false);
  const vms = range(pick(2, 4)).map((i) => [
    `vm${i}`,
    pick(1, 6, 25),
    pick(1, 2, 8),
    pick(4, 12, 48),
    hasData ? pick(50, 900) : "",
  ]);
  const isRent = pick(true, false, false);
  const disks = pick([""], [2, 8, 30], ["", 4, 15]);
  const quotes = range(16).flatMap((i) => {
    const cores = pick(8, 16, 32, 64);
    const memory = cores * pick(4, 8, 16);
    const storage = pick<string | number>(...disks);
    const list = 2000 + 120 * cores + 10 * memory + 150 * Number(storage);
    return range(3).map((region) => {
      const price = Math.round(list * pick(0.8, 1, 1, 1.05, 1.4));
      const running = isRent ? ["", ""] : [pick(400, 400, 700), pick(500, 500, 900)];
      return [
        `m${i}-${region}`,
        cores,
        memory,
        storage,
        isRent ? `$${Math.round(price / 30)}/month` : `$${price}`,
        ...running,
      ];
    });
  });
  return {
    vms: toCsv([["Name", "Count", "vCPUs", "Memory (GB)", "Disk (GB)"], ...vms]),
    quotes: toCsv([
      ["Name", "Cores", "Memory (GB)", "Storage (TB)", "Price", "Power (W)", "Support per year"],
      ...quotes,
    ]),
    options: {
      ...pick({}, {}, { growth: "25%" }, { growth: "10%", horizon: "2y" }, { horizon: "1y" }),
      ...pick({}, {}, { license: "$300/core/y" }, { arrayPrice: "$20000" }, { budget: "$30000/y" }),
      ...pick({}, {}, {}, { zones: 3 }, { spares: 0 }, { spares: 2 }, { owned: "2" }),
    },
    overrides: {
      ...pick({}, {}, { "platform.name": "vsphere" }, { "platform.name": "proxmox", "objectives.rpo": "1h" }),
      ...pick({}, {}, { downtimeCost: "$2000/h" }, { downtimeCost: "$900000/h" }, { "objectives.rto": "30min" }),
    },
  };
}

describe("screening quotes", () => {
  it.each(sampleCases(8, range(8)))(
    "chooses as sizing every quote does, in table %i",
    { tags: "deep" },
    async (seed) => {
      const { vms, quotes, options, overrides } = generateQuestion(seed);
      const inventory = await parseCapacityFile(toFile(vms));
      const terms = parsePurchaseOptions({ ...options, quotes: await parseQuotesFile(toFile(quotes)) });
      const [all, screened] = [100, 0].map((maxUnscreened) => {
        const plan = planInventory(inventory, { ...terms, maxUnscreened }, { catalog: loadPresetCatalog(), overrides });
        const { purchase, budget, assessment } = plan.result;
        const { quotes: _, designs, model, host, ...rest } = purchase;
        // If nothing is bought, many quotes cost the same.
        const isBought = purchase.orders.some(({ hosts }) => hosts > 0);
        return isBought
          ? { ...rest, model, host, design: designs[0], budget, assessment }
          : { cost: purchase.totalCost };
      });
      expect(screened).toEqual(all);
    },
  );

  const offer = (name: string, amount: number, more = {}) => ({
    name,
    cores: 8,
    price: { amount, currency: "USD" },
    ...more,
  });
  const listSized = (models, isSizedByPrice = false) =>
    screenQuotes({ models, maxUnscreened: 0 }, { size: ({ name }) => ({ name, isSizedByPrice }) }).map(
      ({ name }) => name,
    );

  it("drops only the same hardware at a cost that is no lower in any respect", () => {
    const models = [offer("dearer", 9), offer("cheapest", 5), offer("equal", 5), offer("smaller", 9, { cores: 4 })];
    expect(listSized(models)).toEqual(["cheapest", "smaller"]);
    expect(listSized([offer("hungry", 5, { watts: 900 }), offer("frugal", 6, { watts: 400 })])).toHaveLength(2);
    expect(listSized([offer("silent", 5), offer("stated", 6, { watts: 400 })])).toHaveLength(2);
  });

  it("sizes a dearer offer if a price decided the number of hosts", () => {
    expect(listSized([offer("a", 5), offer("b", 6)], true)).toEqual(["a", "b"]);
  });
  const createList = (length: number) =>
    toCsv([
      ["Name", "Cores", "Memory (GB)", "Price"],
      ...range(length).map((i) => [`q${i}`, 4 + (i % 50), 16 * (1 + (i % 40)), 9000 + i]),
    ]);

  it("refuses more than 10,000 quotes", { tags: "deep" }, async () => {
    expect(await explain(parseQuotesFile(toFile(createList(10_001))))).toMatch(/limit of 10,000 quotes/);
  });

  it("gives one reason, and counts the others, if none of many quotes fits", async () => {
    const inventory = await parseCapacityFile(toFile("Name,vCPUs,Memory (GB)\nhuge,2,4000"));
    const quotes = await parseQuotesFile(toFile(createList(120)));
    expect(() => planPurchase(inventory, {}, { quotes })).toThrow(
      /"q0" has room for.*\n.*"q5" and 114 more do not fit/,
    );
  });
});
