import { describe, expect, it } from "vitest";
import { parseCapacityFile, parseQuotesFile } from "../../../src/index.js";
import { MODEL_KEYS, parseHostFields } from "../../../src/scenario/prices/hostNotation.js";
import { runHasim } from "../../cli/runCli.js";

const toFile = (text: string, encoding?: BufferEncoding) => ({ name: "t.csv", bytes: Buffer.from(text, encoding) });

const withProblem = (text: string) => ({ problems: [{ message: expect.stringContaining(text) }] });

const readQuote = async (headers: string, cells: string, columns?: string) =>
  (await parseQuotesFile(toFile(`Name;Cores;RAM (GB);${headers}\na;32;512;${cells}\n`), { columns }))[0];

describe("the period of a price", () => {
  it.each([
    ["Preis;Billing", "1250 €;monatlich", 15_000],
    ["Preis;Billing", "1250 €;mensuel", 15_000],
    ["Preis;Billing", "1250 €;p.m.", 15_000],
    ["Preis;Billing", "9000 €;jährlich", 9000],
    ["Preis", "3000 € / Quartal", 12_000],
    ["Prix mensuel (€)", "1250", 15_000],
    ["Price (p.m.)", "₹45000", 540_000],
    ["Preis CHF/Mt.", "1250.-", 15_000],
    ["Preis;Billing", "9000 €;einmalig", undefined],
    ["Price;Unit", "$9000;each", undefined],
    ["Price per server", "$9000", undefined],
  ])("is read from %s: %s", async (headers, cells, rent) => {
    const quote = await readQuote(headers, cells, `price=${headers.split(";")[0]}`);
    expect(quote.rentPerYear?.amount).toBe(rent);
  });

  it.each([
    ["Price;Billing", "1250 €;maandelijks"],
    ["Prijs per maand", "1250 €"],
    ["Pris SEK/mån", "1250"],
  ])("is an error if its word is unknown, and can be stated: %s", async (headers, cells) => {
    const column = `price=${headers.split(";")[0]}`;
    await expect(readQuote(headers, cells, column)).rejects.toMatchObject(withProblem("makes this price a rent"));
    expect((await readQuote(headers, cells, `${column} (per month)`)).rentPerYear.amount).toBe(15_000);
    expect((await readQuote(headers, cells, `${column} (once)`)).price.amount).toBe(1250);
  });
});

it("a header can give its unit in octets", async () => {
  const { clusters } = await parseCapacityFile(toFile("Name;vCPUs;Memory (Mo);Disk (To)\na;4;512;2\n"));
  expect(clusters[0].workloads[0]).toMatchObject({ memoryBytes: 2 ** 29, storageBytes: 2 ** 41 });
});

it("a table in UTF-16 without a byte order mark gets that as its error", async () => {
  const file = toFile("Name,vCPUs,Memory (GB)\na,4,16\n", "utf16le");
  await expect(parseCapacityFile(file)).rejects.toMatchObject(withProblem("byte order mark"));
});

it.each([
  ["price=1 234,56 €,cores=8", 1234.56],
  ["cores=8,price=₹12,50,000", 1_250_000],
  ["cores=8, price=€12.500,00", 12_500],
])("a comma between digits belongs to its number in --host %s", (text, amount) => {
  expect(parseHostFields(text, "--host", MODEL_KEYS)).toMatchObject({ cores: 8, price: { amount } });
});

it("owned hosts like the quote give the room and the later orders of bought ones", { tags: "deep" }, async () => {
  const size = async (owned: number) => {
    const { stdout } = await runHasim(
      `capacity v.csv --host cores=32,memory=512GB --growth 20% --owned ${owned} --json`.split(" "),
      { "v.csv": "Name,Count,vCPUs,Memory (GB)\nweb,40,4,16\ndb,4,16,128\n" },
    );
    const { utilization, orders } = JSON.parse(stdout).purchase;
    return { utilization, later: orders.filter(({ after }) => after > 0) };
  };
  const bought = await size(0);
  expect(bought.utilization.memory).toBeCloseTo(1152 / (3 * 512 * 0.94), 6);
  for (const owned of [2, 4]) expect(await size(owned)).toEqual(bought);
});
