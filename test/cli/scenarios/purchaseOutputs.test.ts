// @module-tag deep

import { readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { parse } from "csv-parse/sync";
import { beforeAll, describe, expect, it } from "vitest";
import { range, sumBy } from "../../../src/kernel/collections.js";
import type { PurchasePlan } from "../../../src/results/purchaseSchema.js";
import { launchBrowser, openInBrowser } from "../../report/charts/browserHelpers.js";
import { sampleCases } from "../../sampling.js";
import { createTempFolder, runHasim } from "../runCli.js";

const VMS = resolve(import.meta.dirname, "../../../scenarios/inventory/vms.csv");
const FORMULA = "=1+1 <b>&";
const QUOTES = [
  "Name,Cores,Memory (GB),Price,Power (W),Support per year",
  `${FORMULA},48,768,$9000.01,333,$777.77`,
  ...range(8).map(
    (i) => `Rack server with two processors and a long name in quote ${i},48,768,$${30_000 + i},600,$900`,
  ),
  "tiny,2,8,$500,50,$10",
].join("\n");

/** The inventory has more quotes, orders and notes than a page has room for. */
const QUESTIONS = {
  inventory: `${VMS} --quotes quotes.csv --license $190/core/y --growth 40% --order-every quarter --availability 99.99%`,
  "inventory without a target": `${VMS} --quotes quotes.csv --license $190/core/y --growth 40% --order-every quarter`,
  load: "--demand 900/s --capacity-per-node 500/s --growth 30% --horizon 3y --availability 99% --from 2027-01-15",
};

describe.each(sampleCases(3, Object.entries(QUESTIONS)))("the purchase for the %s", (name, question) => {
  const outputs = { csv: "", chart: "", report: "" };
  let purchase: PurchasePlan;
  beforeAll(async () => {
    const folder = createTempFolder();
    writeFileSync(join(folder, "quotes.csv"), QUOTES);
    const args = `capacity ${question} --json --csv bill.csv --chart chart.vl.json --report report.html`;
    ({ purchase } = JSON.parse((await runHasim(args.split(" "), {}, folder)).stdout));
    const read = (file: string) => readFileSync(join(folder, file), "utf8");
    Object.assign(outputs, { csv: read("bill.csv"), chart: read("chart.vl.json"), report: read("report.html") });
  });

  it("has a bill of materials whose rows multiply out and add up to the total", () => {
    const rows: Record<string, string>[] = parse(outputs.csv, { columns: true });
    for (const { quantity, unitPrice, years, cost } of rows)
      expect(Math.abs(Number(quantity) * Number(unitPrice) * Number(years || 1) - Number(cost))).toBeLessThan(0.02);
    expect(sumBy(rows, ({ cost }) => Math.round(100 * Number(cost)))).toBe(Math.round(100 * purchase.totalCost));
    const hardware = rows.filter(({ kind }) => kind === "hardware");
    expect(hardware.map(({ quantity }) => Number(quantity))).toEqual(purchase.orders.map(({ hosts }) => hosts));
    if (name === "inventory") expect(hardware[0]!.item).toMatch(/^'=1\+1 <b>&/);
  });

  it("has a chart in which the capacity never falls below the demand, with a mark for each order", () => {
    type Point = { kind: string; x: number; amount: number };
    const [lines, marks] = JSON.parse(outputs.chart).layer.map(
      ({ data }: { data: { values: Point[] } }) => data.values,
    );
    const usable = lines.filter(({ kind }: Point) => kind === "Usable capacity");
    for (const { x, amount } of lines.filter(({ kind }: Point) => kind === "Demand"))
      for (const level of usable.filter((point: Point) => point.x === x))
        expect(level.amount / amount).toBeGreaterThan(0.999);
    expect(purchase.orders.length).toBeGreaterThan(1);
    expect(marks).toHaveLength(purchase.orders.length);
  });

  it("has a report whose order fits one page, with names as text", { tags: "chromium" }, async () => {
    const file = join(createTempFolder(), "report.html");
    writeFileSync(file, outputs.report);
    const browser = await launchBrowser();
    try {
      const { page, troubles } = await openInBrowser(browser, file);
      const text = await page.locator("#summary").innerText();
      expect(text).toContain("What a spare is worth");
      if (name === "inventory") expect(text).toContain(FORMULA);
      const pages = (await page.pdf({ format: "Letter" })).toString("latin1").match(/\/Type \/Page\b/g);
      // The second page for an inventory has what it survives, and the cash by year.
      expect(pages).toHaveLength(name === "load" ? 1 : 2);
      expect(troubles).toEqual([]);
    } finally {
      await browser.close();
    }
  });
});

it("does not overwrite the quotes with the bill of materials", async () => {
  const folder = createTempFolder();
  writeFileSync(join(folder, "quotes.csv"), QUOTES);
  const { code, stderr } = await runHasim(
    ["capacity", VMS, "--quotes", "quotes.csv", "--csv", "quotes.csv"],
    {},
    folder,
  );
  expect([code, readFileSync(join(folder, "quotes.csv"), "utf8")]).toEqual([2, QUOTES]);
  expect(stderr).toContain("is an input file");
});
