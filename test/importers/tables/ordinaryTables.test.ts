import { expect, it } from "vitest";
import { parseCapacityFile, parseQuotesFile, parseRestoresFile, parseTiersFile } from "../../../src/index.js";
import { explain, toFile } from "../inventory/readerHelpers.js";
import { HOUR } from "./tableHelpers.js";

const readQuotes = (header: string, ...prices: string[]) =>
  parseQuotesFile(
    toFile([`Name,Cores,RAM (GB),${header}`, ...prices.map((price, i) => `q${i},16,256,"${price}"`)].join("\n")),
  );

it.each([
  ["Price", "CHF 9'500.–", 9500, "CHF"],
  ["Price", "CHF 17’250.50", 17250.5, "CHF"],
  ["Price", "Fr. 9'500.-", 9500, "CHF"],
  ["Price", "9'500 Fr.", 9500, "CHF"],
  ["Price", "SFr. 9500.—", 9500, "CHF"],
  ["Price (CHF)", "9’500.–", 9500, "CHF"],
  ["Price", "Rs. 7,90,000", 790_000, "INR"],
  ["Price", "Rs 1,14,30,000/-", 11_430_000, "INR"],
  ["Price", "₹7,90,000 + GST", 790_000, "INR"],
  ["Price", "INR 7.9 lakh", 790_000, "INR"],
  ["Price", "₹1.125 Cr", 11_250_000, "INR"],
  ["Price", "₹7.9L", 790_000, "INR"],
  ["Price (Rs. lakh)", "7.9", 790_000, "INR"],
  ["Price (₹ lakh)", "7.9 lakh", 790_000, "INR"],
  ["Price", "9.500,– €", 9500, "EUR"],
  ["Price", "EUR 9.500.-", 9500, "EUR"],
  ["Price", "9.500,00 € zzgl. MwSt.", 9500, "EUR"],
  ["Price", "9\u202f500,50 € HT", 9500.5, "EUR"],
  ["Price", "US $9,500.00", 9500, "USD"],
])("reads %j with %j as %d %s", async (header, cell, amount, currency) => {
  expect((await readQuotes(header, cell))[0].price).toEqual({ amount, currency });
});

it.each(["71 €/Monat", "71,00 € pro Monat", "71 € HT/mois", "852 € p.a."])("reads %j as a rent", async (cell) => {
  expect((await readQuotes("Price", cell))[0].rentPerYear).toEqual({ amount: 852, currency: "EUR" });
});

it.each([
  ["CHF 3’600.–", "CHF", 3600],
  ["Rs. 3,60,000/-", "INR", 360_000],
  ["₹3.6 lakh", "INR", 360_000],
])("reads %j as a cost of downtime too", async (cell, currency, perHour) => {
  const { tiers } = await parseTiersFile(toFile(`Tier,RTO,Cost per hour\nA,4h,"${cell}"`));
  expect(tiers[0].downtimeCost).toEqual({ currency, perSecond: perHour / HOUR });
});

it("does not guess whose francs these are", async () => {
  expect(await explain(readQuotes("Price", "Fr. 9500"))).toMatch(/several currencies; put \(CHF\) in the header/);
});

it.each(["", "-", "n/a", "TBD", "on request"])("leaves out a quote whose price is %j", async (cell) => {
  expect(await readQuotes("Price", cell, "$9000")).toMatchObject([
    { name: "q1", warnings: [expect.stringMatching(/^Row 2 .* left out/)] },
  ]);
});

it("names the columns that hold money, with a flag that works", async () => {
  const file = toFile("Plan,Cores,RAM,Lisbon,Warsaw\ncalm,8,64 GB,€71/mo,€64/mo");
  const message = await explain(parseQuotesFile(file));
  expect(message).toMatch(/2 columns hold money \("Lisbon" and "Warsaw"\)/);
  const [quote] = await parseQuotesFile(file, { columns: /--columns (.*)/.exec(message)[1] });
  expect(quote.rentPerYear.amount).toBe(12 * 71);
});

const HTML = "<table>\n<tr><th>System</th><th>RTO</th></tr>\n<tr><td>shop</td><td>6 hours</td></tr>\n</table>";

it.each([parseCapacityFile, parseQuotesFile, parseTiersFile, parseRestoresFile])(
  "names the format of a file that is no table (%#)",
  async (parse) => {
    for (const [name, text] of [
      ["wiki.md", `# Impact\n\n${HTML}`],
      ["page.html", `<html><body>${HTML}</body></html>`],
      ["export.xls", HTML],
    ])
      expect(await explain(parse(toFile(text, name)))).toMatch(/table in HTML/);
    expect(await explain(parse(toFile("%PDF-1.7\n", "offer.pdf")))).toMatch(/is a PDF/);
  },
);

it.each([
  [
    parseCapacityFile,
    "vm,region,vm_size\nweb,north,Standard_D4s_v5",
    /instance types, such as "Standard_D4s_v5" in column C/,
  ],
  [parseCapacityFile, "Name,Type,Disk (GB)\nweb,m6i.2xlarge,50", /instance types, such as "m6i.2xlarge"/],
  [parseCapacityFile, "Name,Kind\nweb,n2-standard-8", /instance types/],
  [parseCapacityFile, "Name,Flavor\nweb,b2-15", /instance types/],
  [parseQuotesFile, "Instance,Price\nr6i.large,$0.13/h", /instance types/],
  [parseCapacityFile, "Name,web,db\nvCPUs,2,8\nRAM (GB),8,64", /headers .* down a column/],
  [parseQuotesFile, "Model,small,large\nCores,16,32\nRAM (GB),256,512\nPrice,$9000,$17000", /headers .* down a column/],
  [parseTiersFile, "Tier,Gold,Silver\nRTO,4h,1d\nRPO,1h,1d", /headers .* down a column/],
])("names the cause of a table that cannot be read (%#)", async (parse, text, cause) => {
  expect(await explain(parse(toFile(text)))).toMatch(cause);
});
