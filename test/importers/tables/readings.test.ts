// @module-tag deep

import { describe, expect, it } from "vitest";
import { parseQuotesFile, parseRestoresFile, parseTiersFile } from "../../../src/index.js";
import { runHasim } from "../../cli/runCli.js";
import { sampleCases } from "../../sampling.js";
import { askPage } from "../../web/askPage.js";
import { explain, GIB, read, sumUp, toFile } from "../inventory/readerHelpers.js";
import { createWorkbook } from "../inventory/workbook.js";
import { HOUR, listWarnings, planTables } from "./tableHelpers.js";

const VM = "Name,vCPUs,RAM (GB)";
const NOTHING = /^$/;

describe("a list of VMs", () => {
  it.each([
    [`${VM},Pods\nnode-1,12,48,20\nnode-2,12,48,35`, { count: 2 }, /"Pods"/],
    ["Name,CPU,RAM (GB),Pods\ncart,0.5,1,20", { count: 20 }, /"Pods"/],
    ["Name,CPUs,Cores per CPU,RAM (GB)\na,2,4,8", { cores: 8 }, /multiplied/],
    ["Name,CPU,Cores,RAM (GB)\na,Xeon Gold,4,8", { cores: 4 }, /^Column "CPU" .* not used/],
    [
      `${VM},RAM (MB),Disk count\na,2,8,8192,3`,
      { memoryBytes: 8 * GIB, storageBytes: 0 },
      /^Columns "RAM \(MB\)" and "Disk count"/,
    ],
    [`${VM},Storage in use (GB),Disk 1 size (GB)\na,2,8,40,60`, { storageBytes: 40 * GIB }, /^Column "Disk 1 size/],
    [`${VM},Used (GB),Disk (GB)\na,2,8,6,500`, { storageBytes: 500 * GIB }, /"Disk \(GB\)".*"Used/],
    [`${VM},Provisioned (GB),Used (GB)\na,2,8,900,\nb,2,8,500,100`, { storageBytes: 1000 * GIB }, NOTHING],
    ["Name,vCPUs,RAM\n,,MB\na,1,256", { memoryBytes: GIB / 4 }, NOTHING],
    [`${VM}\na,2,8\ndb (x3),4,8`, { count: 2 }, /Row 3.*Count/],
    [`${VM}\na,2,8\na.example.com,2,8`, { count: 2 }, /Rows 2 and 3/],
    [`${VM},Data (GB)\na,2,8,see NAS\nb,2,8,70`, { storageBytes: 70 * GIB }, /"see NAS" in row 2/],
    [`${VM},Disk (GB)\na,2,8,50\n,,,50\nb,2,8,70`, { count: 2, storageBytes: 170 * GIB }, /Rows 2 and 3/],
    [`${VM},Disk (GB),IP\na,2,8,50,10.0.0.1\nA,2,8,50,10.0.1.1`, { count: 2, storageBytes: 100 * GIB }, /separate/],
    [`${VM},Disk (GB),IP\na,2,8,50,10.0.0.1\nA,2,8,50,10.0.0.1`, { count: 1, storageBytes: 50 * GIB }, /once/],
    [`${VM},Disk (GB),App\na,2,8,50,ERP\na,2,8,70,\na,2,8,50,CRM`, { count: 2, storageBytes: 170 * GIB }, /added up/],
    [`${VM},Cluster\na,2,8,x\na,2,8,y\na,4,8,y`, { count: 3 }, NOTHING],
    [`${VM},VM UUID\na,2,8,x\na,2,8,y`, { count: 2 }, /separate/],
    [`${VM},Count\na,2,8,5\na,2,8,5`, { count: 10 }, /separate/],
    ["System,vCPUs,RAM (GB),Disk (GB)\na,2,8,50\na,2,8,70", { count: 2 }, /separate/],
    ["Name,vCPU (prod),vCPU (DR),RAM (GB)\na,8,4,16", { cores: 8 }, /"vCPU \(DR\)"/],
    [`${VM},Disk 1,Disk 2\na,2,8,50,70`, { storageBytes: 120 * GIB }, /add it to the header/],
    [`${VM},Target state\na,2,8,retired`, { count: 1 }, /"Target state"/],
    [`${VM},Power state,Status\na,2,8,on,retired`, { count: 1 }, /"Power state".*"Status"/],
    [`${VM}\na,4,16384`, { count: 1 }, /"RAM \(GB\)".* are MB/],
    ["Name,vCPUs,RAM (MB)\na,4,16", { count: 1 }, / are GB/],
    [`${VM}\na,2400,16`, { count: 1 }, /MHz/],
    [`${VM},Disk (GB)\nhana,224,6144,30000\nfiles,4,16,40000\nweb,1,0.5,8`, { count: 3 }, NOTHING],
    ["Name,Type,Cores,Clock (GHz),CPU (GHz),RAM (GB)\nh,host,8,2,,64\na,vm,,,3,16", { count: 1 }, NOTHING],
  ])("%j has %j", async (text, totals, warning) => {
    const inventory = await read(text);
    expect(sumUp(inventory)).toMatchObject(totals);
    expect(listWarnings(inventory)).toMatch(warning);
  });

  it("is read as its workbook looks", async () => {
    const rows = [
      ["Name", "Compute", "", "Disk", ""],
      ["", "vCPUs", "RAM (GB)", "Size (GB)", "Used (GB)"],
      ["Production", "", "", "", ""],
      ["a", 2, 8, 100, 40],
      ["", "", "", 100, 40],
      ["b", 4, 8, 100, 30],
    ];
    const merges = ["A1:A2", "B1:C1", "D1:E1", "A3:E3", "A4:A5", "B4:B5", "C4:C5"];
    const inventory = await read(createWorkbook({ List: { rows, merges, hiddenLines: [6] } }));
    expect(sumUp(inventory)).toMatchObject({ count: 2, cores: 6, storageBytes: 110 * GIB });
    expect(listWarnings(inventory)).toMatch(/Row 6.* hidden/);
  });

  it.each([
    [["", "Our servers", "", "", ""], ["B1:E1"]],
    [
      ["", "General", "", "Sizes", ""],
      ["B1:C1", "D1:E1"],
    ],
  ])("keeps its headers below %j", async (top, merges) => {
    const header = ["", "Name", "Folder", "vCPUs", "RAM (GB)"];
    const { listedVms } = await read(createWorkbook({ List: { rows: [top, header, ["", "a", "/x", 2, 8]], merges } }));
    expect(listedVms[0].row.table.header).toEqual(header);
  });

  it("has its doubts in the error if a VM fits on no host", async () => {
    const files = { "v.csv": `${VM}\na,2,8192` };
    const { code, stderr } = await runHasim(["capacity", "v.csv", "--host", "cores=32,memory=512GB"], files);
    expect([code, stderr]).toEqual([2, expect.stringMatching(/"8192".*\(MB\)/s)]);
  });

  it.each(["70", "see SAN"])("passes no restore of a disk of unknown size, beside %j", async (other) => {
    const files = { "v.csv": `${VM},Disk (GB),Data (GB)\na,2,8,50,see NAS\nb,2,8,50,${other}` };
    const { stdout } = await runHasim(["plan", "v.csv", "--survive", "site", "--rto", "2d", "--json"], files);
    expect(JSON.parse(stdout).disasterRecovery.restoreOnly.tiers[0].verdict).toBe("inconclusive");
  });

  it("is no success if it has only hosts", async () => {
    const { code, stdout } = await runHasim(["capacity", "h.csv"], { "h.csv": "Host,Cores,RAM (GB)\nh,32,256" });
    expect([code, stdout]).toEqual([1, expect.stringMatching(/^Inconclusive/)]);
  });
});

describe("a table of tiers", () => {
  it.each([
    ["RTO,Acceptable data loss", "4h,None", { rpo: 0 }, NOTHING],
    ["RTO,RPO", "4h,None", { rpo: undefined }, /write 0/],
    ["RTO,RPO", "Best effort,zero", { rto: undefined, rpo: 0 }, /no target/],
    ["RTO,RPO", "2 business days,NBD", { rto: 48 * HOUR, rpo: 24 * HOUR }, /weekends/],
    ["RTO (hours),RTO (minutes)", "1,30", { rto: 1.5 * HOUR }, NOTHING],
    ["RTO (hours),RTO (minutes)", "2,120", { rto: 2 * HOUR }, /^Column "RTO \(minutes\)" .* not used/],
    ["RPO/RTO", "1h / 4h", { rto: 4 * HOUR, rpo: HOUR }, NOTHING],
    ["RTO,Except", "4h,erp1", { rto: 4 * HOUR }, /"Except"/],
    ["RTO met?,RTO", "yes,4h", { rto: 4 * HOUR }, /^Column "RTO met\?" .* not used/],
    ["MTPD,RTO,WRT", "10h,8h,7h", { rto: 3 * HOUR }, /leaves only 3h/],
    ["RTO,Downtime cost", "4h,$0", { downtimeCost: undefined }, NOTHING],
    ["RTO,Cost per hour (k€)", "4h,36", { downtimeCost: { perSecond: 10, currency: "EUR" } }, NOTHING],
    ["RTO,Cost per hour ($k)", "4h,$36k", { downtimeCost: { perSecond: 10 } }, NOTHING],
  ])("with %s of %s has %j", async (header, cells, tier, warning) => {
    const table = await parseTiersFile(toFile(`Tier,${header}\nA,${cells}`));
    expect(table.tiers[0]).toMatchObject(tier);
    expect(listWarnings(table)).toMatch(warning);
  });

  const VMS = `${VM},Disk (GB),Application\na,2,8,100,Shop\nb,4,32,"2,048.0",Shop\nc,8,64,3 TB,R&D`;

  it.each(
    sampleCases(3, [
      ["RAM (GB)>=32", "bc"],
      ["RAM > 32", "c"],
      ["vCPUs≤4", "ab"],
      ["Disk<3TB & vCPUs>2", "b"],
      ["vCPUs<>4", "ac"],
      ["shop", "ab"],
    ]),
  )("selects by %s the VMs %s", async (rule, names) => {
    const { tierOf } = await planTables(VMS, `Tier,Match,RTO\nIn,${rule},4h\nOut,*,9h`);
    expect([..."abc"].filter((name) => tierOf[name].name === "In").join("")).toBe(names);
  });

  it.each([
    ["Tier,Match,RTO\nA,vCPUs>many,4h", /needs a number/],
    ['Tier,Match,RTO\nA,"Disk>1,000",4h', /can mean 1000/],
    ["Tier,RTO,RPO\nA,4h,near zero", /"near zero".*such as 1m/],
    ["Tier,Current RTO,Target RTO\nA,48h,soon", /"Target RTO".*soon/],
    ["Tier,RTO,RPO (backup frequency)\nA,4h,often", /"often"/],
    ["Tier,MTPD,WRT\nA,4h,6h", /longer than the MTPD/],
  ])("%j is rejected", async (tiers, message) => {
    await expect(planTables(VMS, tiers)).rejects.toThrow(message);
  });

  it.each(
    sampleCases(2, [
      [VMS, "Tier,Match,RTO,Freshness\nA,*,9h,15m", "inconclusive"],
      [VMS, "Tier,Match,RTO,RPO,Freshness\nA,*,9h,1h,15m", "met"],
      [VMS, "Tier,Match,RTO,Backup retention\nA,*,9h,30d", "met"],
      [`${VM},Disk (GB),RTO,Max data age\na,2,8,50,9h,5m`, undefined, "inconclusive"],
      [VMS, "System,RTO\nWebshop,9h", "inconclusive"],
      [VMS, "System,Tier,RTO\nShop,1,9h\nR&D,1,12h", "met"],
      [`${VM},Disk (GB),RTO\na,2,8,50,soon\nb,2,8,50,9h`, undefined, "inconclusive"],
    ]),
  )("%#, which may have unread targets, has the right verdict", async (vms, tiers, verdict) => {
    expect((await planTables(vms, tiers)).verdict).toBe(verdict);
  });

  it("yields to a VM's stricter target, and then waits for both parts", async () => {
    const vms = `${VM},Disk (GB),Criticality,RTO\na,2,8,50,High,4h\nb,2,8,50,High,20h\nc,2,8,50,Low,`;
    const { a, b, c } = (await planTables(vms, "Tier,RTO,After\nHigh,8h,\nLow,24h,High")).tierOf;
    expect([a.rto, b.rto, c.after]).toEqual([4 * HOUR, 8 * HOUR, [a.name, b.name]]);
  });

  it.each([[VMS, "System,RTO (current),RTO (target),Freshness\nShop,9d,9h,15m\nR&D,9d,2d,1h"]])(
    "%# has the same targets and doubts on the page",
    async (vms, tiers) => {
      const { result } = (await askPage("site", {}, { "vms.csv": vms, ...(tiers && { "list.csv": tiers }) })).source;
      const { verdict, warnings, tiers: expected } = await planTables(vms, tiers);
      const targets = expected.map(({ name, rto, rpo }) => ({ name, rto, rpo }));
      // Only the page is free to restore, and then says where it takes the backup to be.
      expect(result).toMatchObject({
        warnings: [...warnings, { code: "assumed-backup-place" }],
        disasterRecovery: { verdict, tiers: targets },
      });
    },
  );
});

it.each([
  "Duration,Status\n360,1h,Success\n900,1h,Stopped\n900,1h,\n900,1h,Not completed\n900,1h,Unsuccessful",
  "Duration,State,Result\n360,1h,Stopped,Success\n900,1h,Completed,Failed",
  "Duration,Progress\n360,1h,100%\n900,1h,40%",
  "Duration,Finished?\n360,1h,yes\n900,1h,no",
  "Duration,Notes\n360,1h,\n900,1h,was aborted",
  "Duration,Failed,Error\n360,1h,no,\n900,1h,yes,\n900,1h,,Disk full",
  "Duration,Job type,Status\n360,1h,Restore,OK\n900,1h,Backup,OK\n900,1h,Restore,Completed 40%",
  "Hours,Minutes\n540,1,30",
  "Duration (planned),Duration (actual)\n360,2h,1h",
])("measures 100 MB/s from the restores %j", async (text) => {
  expect(await parseRestoresFile(toFile(`Size (GB),${text}`))).toMatchObject({ count: 1, rate: 1e8 });
});

describe("a quote", () => {
  const readQuotes = (text) => parseQuotesFile(toFile(`Model,RAM (GB),${text}`));

  it.each([
    ["vCPU,Price\nA,256,64,9000", { cores: 32 }, /64 were taken as 32 cores/],
    ["Cores,Price,Net price\nA,256,32,€9000,on request", { price: { amount: 9000, currency: "EUR" } }, /"on request"/],
    ["Cores,Price\nA,256,32,on request\nB,256,32,9000", { name: "B" }, /Row 2.*left out/],
    ["Cores,Price,Billing\nA,256,32,3000,quarterly", { rentPerYear: { amount: 12000 } }, NOTHING],
    ["Cores,Price per year\nA,256,32,9000", { rentPerYear: { amount: 9000 } }, NOTHING],
    ["Cores,Price (SEK)\nA,256,32,90000 kr", { price: { amount: 90000, currency: "SEK" } }, NOTHING],
  ])("with %j has %j", async (text, expected, warning) => {
    const quotes = await readQuotes(text);
    expect(quotes).toMatchObject([expected]);
    expect(listWarnings(quotes[0])).toMatch(warning);
  });

  it.each(["Price\nA,256,32,90000 kr", "Price (kr)\nA,256,32,90000", "Price\nA,256,32,9000 kr/month"])(
    "with %j is not in dollars",
    async (text) => {
      expect(await explain(readQuotes(`Cores,${text}`))).toMatch(/"kr".*SEK/);
    },
  );
});

it.each(["k req/s", "requests/s (thousands)", "rps (x1000)"])("reads a load under %s in thousands", async (header) => {
  expect((await read(`time,${header}\n2026-01-01 10:00,1.5\n2026-01-01 10:05,1.2`)).peak).toBe(1500);
});
