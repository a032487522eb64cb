import { describe, expect, it } from "vitest";
import { countMachinesInName } from "../../../src/importers/inventory/machineRows.js";
import { parseProcessorName } from "../../../src/importers/tables/cellGrammar.js";
import { parseCapacityFile, parseQuotesFile } from "../../../src/index.js";
import { runHasim } from "../../cli/runCli.js";

const toFile = (text: string) => ({ name: "x.csv", bytes: new TextEncoder().encode(text) });
const VMS = "Name,Count,CPUs,Memory (GB)\nsvc,24,2,6\n";

describe("a price that is too low to buy a host", () => {
  const HOURLY = "Model,Cores,Memory (GB),Price,Region\nsmall,8,64,0.50,north\nsmall,8,64,0.50,south\n";
  async function ask(quotes: string, ...flags: string[]) {
    const files = { "vms.csv": VMS, "quotes.csv": quotes };
    const { code, stdout } = await runHasim(
      ["capacity", "vms.csv", "--quotes", "quotes.csv", "--json", ...flags],
      files,
    );
    return { code, ...JSON.parse(stdout) };
  }

  it("makes the answer inconclusive, and names the flag for a rent", async () => {
    const { code, warnings, purchase } = await ask(HOURLY);
    expect(code).toBe(1);
    expect(warnings).toMatchObject([
      { code: "requirement-not-checked", text: expect.stringMatching(/^row 2 .*price='Price \(per hour\)'/) },
      { code: "check-input", text: expect.stringMatching(/^Column "Region" /) },
    ]);
    expect(purchase.quotes).toHaveLength(1);
  });

  it.each([
    ["per hour", 4 * 0.5 * 8766 * 5],
    ["per day", 4 * 0.5 * 365.25 * 5],
    ["per month", 4 * 0.5 * 60],
    ["thousands", 4 * 500],
    ["once", 4 * 0.5],
  ])("is settled by (%s)", async (unit, total) => {
    const { code, purchase } = await ask(HOURLY, "--columns", `price=Price (${unit})`);
    expect([code, purchase.hosts, purchase.totalCost]).toEqual([0, 4, expect.closeTo(total, 6)]);
  });

  it("is only a warning if its quote is not chosen", async () => {
    const { code, warnings } = await ask("Model,Cores,Memory (GB),Price\ntiny,8,4,0.50\nreal,16,128,9000\n");
    expect(code).toBe(0);
    expect(warnings.map((one) => one.code)).toContain("check-input");
  });
});

it("offers of one name stay apart if their prices differ", async () => {
  const quotes = await parseQuotesFile(toFile("Model,Cores,RAM (GB),Price\na,8,64,4000\na,8,64,4000\na,8,64,4100\n"));
  expect(quotes.map(({ name }) => name)).toEqual(["a", "a (row 4)"]);
});

describe("the name of a processor", () => {
  it.each([
    ["EPYC 7302 (16c/32t)", 16, undefined],
    ["Xeon Silver 4210 (10c)", 10, undefined],
    ["AMD EPYC 9354P 32-Core Processor", 32, undefined],
    ["Xeon E5-2680 v4, 14 cores / 28 threads, 2.4 GHz", 14, undefined],
    ["Ryzen 9 7950X3D 16C32T", 16, undefined],
    ["2x Xeon Gold 6430 (32C/64T)", 32, 2],
    ["Intel 2 x Xeon 6430 (32C)", 32, 2],
    ["Gen 4 Xeon 6430 (32C)", 32, undefined],
    ["Xeon Gold 6430 32C x2", 32, 2],
    ["Dual EPYC 7313 16 Cores", 16, 2],
    ["2 x EPYC 7313 (32 cores total)", 16, 2],
  ])("%s states %i cores", (name, cores, sockets) => expect(parseProcessorName(name)).toEqual({ cores, sockets }));

  it.each(["EPYC 7302", "Xeon Platinum 8375C", "Xeon 6c or 8c"])("%s states none", (name) =>
    expect(parseProcessorName(name)).toBeUndefined(),
  );

  it.each([
    ["CPU", "EPYC 7302 (16c/32t)", 16],
    ["Cores", "2x EPYC 7302 (16c/32t)", 32],
    ["CPU model", "EPYC 7302 (16c/32t)", 16],
    ["Sockets,Processor", "2,EPYC 7302 (16c/32t)", 32],
    ["Sockets,CPU", "2,2 x EPYC 7302 (16c/32t)", 32],
    ["Cores,CPU", "24,EPYC 7302 (16c/32t)", 24],
  ])("under %s, a quote with %s has %i cores", async (header, cells, cores) => {
    const quotes = await parseQuotesFile(toFile(`Model,${header},RAM (GB),Price\na,${cells},128,9000\n`));
    expect(quotes).toMatchObject([{ cores }]);
  });

  it("gives the cores of a present host", async () => {
    const { clusters } = await parseCapacityFile(toFile("Host,CPU,RAM (GB)\nh1,2x EPYC 7302 (16c/32t),256\n"));
    expect(clusters[0].hosts).toMatchObject([{ cores: 32, sockets: 2 }]);
  });
});

describe("a column of rates is no count and no disk", () => {
  it.each([
    ["Network Usage (KBps)", "1850"],
    ["Disk Usage (KBps)", "1850"],
    ["Disk (MB/s)", "120"],
    ["Storage MB/s", "120"],
    ["Net Gbit/s", "10"],
    ["net_kbps", "120"],
    ["NetworkKBps", "120"],
    ["Peak IOPS", "1850"],
    ["Mails per day", "120"],
    ["Network", "120 Mbps"],
  ])("%s", async (header, cell) => {
    const text = `Name,vCPUs,Memory (GB),${header}\nmail,4,16,${cell}\nfiles,2,8,${cell}\n`;
    const { otherReading, clusters } = await parseCapacityFile(toFile(text));
    expect(otherReading).toBeUndefined();
    expect(clusters[0].workloads).toMatchObject(Array(2).fill({ count: 1, storageBytes: 0 }));
  });
});

it.each([
  ["web01-web12", 12],
  ["web01 - web12", 12],
  ["web1..web4", 4],
  ["app-03 to app-07", 5],
  ["app-03 to 07", 5],
  ["k8s-node-1-k8s-node-6", 6],
  ["web01.example.com – web03.example.com", 3],
  ["web01-web04, db01-db02", 6],
  ["dc1-web12", 1],
  ["web12-web01", 1],
  ["sql2016-02", 1],
  ["10-0-1-17", 1],
  ["ip-10-0-1-17", 1],
])("the name %s stands for %i VMs", (name, count) => expect(countMachinesInName(name)).toBe(count));
