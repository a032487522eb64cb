import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { parseQuotesFile, parseTiersFile } from "../../../src/index.js";
import { DAY, explain, GIB, read, sumUp, toFile } from "../inventory/readerHelpers.js";
import { HOUR, listWarnings } from "./tableHelpers.js";

const readDisk = (cell: string) => read(`VM;vCPUs;RAM (GB);Disk (GB)\na;2;8;${cell}`);
const readQuote = async (text: string) => (await parseQuotesFile(toFile(text)))[0];
const readTier = async (text: string) => (await parseTiersFile(toFile(text))).tiers[0];

describe("a cell", () => {
  it("is the sum of its terms, however each is written", async () => {
    const term = fc.record({
      count: fc.integer({ min: 1, max: 4 }),
      size: fc.integer({ min: 10, max: 900 }),
      unit: fc.constantFrom(" GB", "GB", "G", " GiB", " TB"),
      form: fc.constantFrom("Nx S", "N × S", "S x N"),
      words: fc.constantFrom("", " SSD", " NVMe (data)", " RAID 10", " 10k SAS"),
    });
    const cells = fc.tuple(fc.array(term, { minLength: 1, maxLength: 3 }), fc.constantFrom(" + ", "+", ", ", " and "));
    const property = fc.asyncProperty(cells, async ([terms, plus]) => {
      const texts = terms.map(({ count, size, unit, form, words }) => {
        const product = count === 1 ? `${size}${unit}` : form.replace("N", count).replace("S", `${size}${unit}`);
        return `${product}${words}`;
      });
      // After a digit, a comma could be a decimal mark.
      fc.pre(plus !== ", " || texts.every((text) => !/\d$/.test(text)));
      const gib = terms.reduce((sum, { count, size, unit }) => sum + count * size * (unit === " TB" ? 1024 : 1), 0);
      expect(sumUp(await readDisk(texts.join(plus))).storageBytes).toBe(gib * GIB);
    });
    await fc.assert(property, { numRuns: 40 });
  });

  it.each([
    ["100+4000", 4100],
    ["50 SSD", 50],
    ["OS: 50 GB, Data: 1 TB", 1074],
    ["100 GB (+2 TB RDM)", 2148],
    ["512 GB (2 x 256 GB)", 512],
    ["2 (TB)", 2048],
  ])("%j is %i GiB", async (cell, gib) => {
    expect(sumUp(await readDisk(cell)).storageBytes).toBe(gib * GIB);
  });

  it.each([
    "100 GB / 500 GB",
    "100 GB per core",
    "2 Tera",
    "100 GB (2 x 2 TB)",
    "2 TB 4 disks",
    "50 GB free",
    "Used: 50 GB, Total: 90 GB",
    "2026-01-05",
  ])("%j is refused, since its words may change the amount", async (cell) => {
    expect(await explain(readDisk(cell))).toMatch(/row 2, column D/);
  });

  it("takes the demanding end of a range, and says so", async () => {
    const vms = await read("VM,vCPUs,RAM,Disk\na,2-4,512 MB - 2 GB,500 GB+\nb,2+,4–8 GB,20 GB");
    expect(sumUp(vms)).toMatchObject({ cores: 6, memoryBytes: 10 * GIB, storageBytes: 520 * GIB });
    expect(listWarnings(vms)).toMatch(/"2-4" in row 2, which was read as "4".*"2\+" in row 3/s);
    const quote = await readQuote("Name,Cores,RAM,Price\na,32-48,256-512 GB,$20000-$24000");
    expect(quote).toMatchObject({ cores: 32, memoryBytes: 256 * GIB, price: { amount: 24000 } });
    const { tiers, warnings } = await parseTiersFile(toFile("Tier,RTO,RPO\nA,4-8 hours,30 min to 2h\nB,30+ Days,1d"));
    expect(tiers).toMatchObject([{ rto: 4 * HOUR, rpo: HOUR / 2 }, { rto: 30 * DAY }]);
    expect(warnings).toHaveLength(3);
  });

  it.each([
    ["RTO (dd:hh:mm)", "04:00:00", 4 * DAY],
    ["RTO (hh:mm:ss)", "04:00:00", 4 * HOUR],
    ["RTO (mm:ss)", "04:30", 270],
    ["RTO,Unit", "4,days", 4 * DAY],
    ["RTO", "4 hours (after the decision)", 4 * HOUR],
    ["RTO (h)", "4-8", 4 * HOUR],
  ])("under %j, %j is %i seconds", async (header, cell, rto) => {
    expect(await readTier(`Tier,${header}\nA,${cell}`)).toMatchObject({ rto });
  });

  it("must follow the pattern of its header", async () => {
    await expect(readTier("Tier,RTO (dd:hh:mm)\nA,04:00")).rejects.toThrow(/pattern dd:hh:mm/);
  });

  it("takes the unit of a size from the next column", async () => {
    const vms = await read("VM,vCPUs,RAM,Unit,Disk,Unit\na,2,512,MB,2,TB\nb,2,8,GB,50,GB");
    expect(sumUp(vms)).toMatchObject({ memoryBytes: 8.5 * GIB, storageBytes: 2098 * GIB });
    expect(listWarnings(vms)).toBe("");
  });

  it.each([
    "VM,vCPUs,RAM (GB),Disk unit,Disk\na,2,8,TB,2",
    "Unit of disk,VM,Disk,vCPUs,RAM (GB)\nTB,a,2,2,8",
    "VM,vCPUs,RAM,Disk,RAM unit,Disk unit\na,2,8192,2,MB,TB",
  ])("gives a unit to the column that its header names: %j", async (table) => {
    expect(sumUp(await read(table))).toMatchObject({ memoryBytes: 8 * GIB, storageBytes: 2048 * GIB });
  });
});

describe("a quote", () => {
  it.each([
    ["Approximate Cost(*)", "~9000 EUR", { price: { amount: 9000, currency: "EUR" } }],
    ["Price", "$9000 (excl. VAT)", { price: { amount: 9000, currency: "USD" } }],
    ["Price,License per core per year", "9000,100", { licensePerYear: { amount: 1600 } }],
    ["price_monthly,currency,price_usd", "200,EUR,230", { rentPerYear: { amount: 2400, currency: "EUR" } }],
    ["Price (USD),Currency", "9000,EUR", { price: { amount: 9000, currency: "USD" } }],
    ["Price,Monthly rent", "9000,300", { price: { amount: 9000 } }],
  ])("under %j, with %j", async (header, cells, expected) => {
    const quote = await readQuote(`Model,Cores,RAM,${header}\na,16C/32T,128GB DDR5 ECC,${cells}`);
    expect(quote).toMatchObject({ cores: 16, memoryBytes: 128 * GIB, ...expected });
  });
});

it.each(["list.md", "list.csv"])(
  "reads a Markdown table in %s, without its marks and the text around it",
  async (name) => {
    const text =
      "# Lab\n\nSome text, with a comma.\n\n| VM | vCPUs | RAM |\n|:--|--:|--:|\n| **a\\|b** | `2` | 8 GB[^1] |\n\nMore.";
    expect((await read(text, name)).listedVms).toMatchObject([{ name: "a|b", cores: 2, memoryBytes: 8 * GIB }]);
  },
);

it("warns once of each kind of row, with a count", async () => {
  const rows = Array.from({ length: 20 }, (_, i) => `q${i},32,256GB,${100 + i}`);
  const { warnings } = await readQuote(["Name,Cores,RAM,Price", ...rows].join("\n"));
  expect(warnings).toEqual([expect.stringMatching(/^Row 2 .* 19 more rows\.$/)]);
});
