// @module-tag deep
import { expect, it } from "vitest";
import { parseCapacityFile, parseQuotesFile, parseRestoresFile, parseTiersFile } from "../../../src/index.js";
import { runHasim } from "../../cli/runCli.js";
import { explain, GIB, sumUp, toFile } from "../inventory/readerHelpers.js";
import { createWorkbook } from "../inventory/workbook.js";
import { HOUR, listWarnings, planTables } from "./tableHelpers.js";

/** Returns the roles of the first hint in a text, as the library takes them. */
const findHint = (text: string) =>
  /(?:--columns \w+='[^']*' ?)+/
    .exec(text)?.[0]
    .match(/\w+='[^']*'/g)
    .join();

const READERS = {
  async vms(file, options) {
    const inventory = await parseCapacityFile(file, options);
    return [sumUp(inventory), listWarnings(inventory)];
  },
  async tiers(file, options) {
    const { tiers, warnings, unreadTargets = [] } = await parseTiersFile(file, options);
    return [tiers.at(-1), [...warnings, ...unreadTargets.map(({ text }) => text)].join()];
  },
  async quotes(file, options) {
    const [quote] = await parseQuotesFile(file, options);
    return [quote, listWarnings(quote)];
  },
  async restores(file, options) {
    const restores = await parseRestoresFile(file, options);
    return [restores, listWarnings(restores)];
  },
};

const VM = "Name,vCPUs,RAM (GB)";

it.each([
  ["vms", `${VM},Seats\na,2,8,30`, { count: 30 }],
  ["vms", `${VM},Current vCPUs\na,4,8,2`, { cores: 2 }],
  ["vms", `${VM},RAM (GB)\na,4,8,6`, { memoryBytes: 6 * GIB }],
  ["vms", "Name,vCPUs,RAM\na,2,8192", { memoryBytes: 8 * GIB }],
  ["vms", "Name,vCPUs,ERP RAM (GB)\na,2,8", { memoryBytes: 8 * GIB }],
  ["vms", `${VM},Disk (GB),Data (GB)\na,2,8,500,300`, { storageBytes: 500 * GIB }],
  ["vms", `${VM},Used (GB),Data (GB)\na,2,8,500,300`, { storageBytes: 800 * GIB }],
  ["vms", `${VM},Disk (GB),Total disk (GB)\na,2,8,100,300`, { storageBytes: 100 * GIB }],
  ["vms", `${VM},Lifecycle\na,2,8,live\nb,2,8,retired`, { count: 1 }],
  ["vms", `${VM},VMs\nesx1,32,512,40`, { count: 1 }],
  ["tiers", "Tier,RTO,Work lost\nA,4h,1h", { rto: 4 * HOUR, rpo: HOUR }],
  ["tiers", "Tier,RTO,DR RTO\nA,4h,8h", { rto: 4 * HOUR }],
  ["tiers", "Tier,RTO 2026,RTO 2027\nA,4h,8h", { rto: 8 * HOUR }],
  ["tiers", "Tier,Current RTO\nA,4h", { rto: 4 * HOUR }],
  ["tiers", "Tier,RTO,Lost revenue per hour\nA,4h,$3600", { downtimeCost: { perSecond: 1 } }],
  ["quotes", "Model,vCPU,RAM (GB),Price\nA,48,256,$9000", { cores: 48 }],
  ["quotes", "Model,Cores,RAM (GB),Price,Net price\nA,48,256,9000,8000", { price: { amount: 9000 } }],
  ["quotes", "Model,Cores,RAM (GB),Price,Discount\nA,48,256,9000,50%", { price: { amount: 4500 } }],
  ["quotes", "Model,Cores,RAM (GB),Qty,Price\nA,48,256,4,36000", { price: { amount: 9000 } }],
  ["restores", "VM size (GB),Restored (GB),Duration\n720,360,1h", { rate: 2e8 }],
])("follows the hint for the %s %j", async (kind, text, expected) => {
  const [, said] = await READERS[kind](toFile(text));
  expect(findHint(said)).toBeDefined();
  expect(await READERS[kind](toFile(text), { columns: findHint(said) })).toMatchObject([expected, ""]);
});

it.each([
  ["vms", `${VM},RTO,Criticality,CPU utilization percentage,CPU ready,Score\na,2,8,4h,3,45,12,7`],
  ["vms", `${VM},Powered off\na,2,8,no\nb,2,8,yes`],
  ["tiers", "Tier,RTO (current),RTO (target),MTPD,Staff,Notice\nA,48h,4h,8h,12,2h"],
  ["quotes", "Model,Cores,RAM (GB),Price,Memory speed,Price per core\nA,48,256,9600,4800,200"],
])("offers no role that does not fit the %s %j", async (kind, text) => {
  expect((await READERS[kind](toFile(text)))[1]).not.toMatch(/--columns (?!ignore|ROLE)/);
});

it("follows the hint that the CPUs are all vCPUs, and then names the other column as unused", async () => {
  const file = toFile("Name,CPUs,Cores per CPU,RAM (GB)\na,2,4,8");
  const [, said] = await READERS.vms(file);
  const followed = await READERS.vms(file, { columns: findHint(said) });
  expect(followed).toMatchObject([{ cores: 2 }, expect.stringMatching(/^Column "Cores per CPU" .* not used/)]);
});

it("follows the hints about the column of tiers", async () => {
  const vms = `${VM},Disk (GB),Tier,DR Tier\na,2,8,50,1,2`;
  const tiers = "Tier,RTO\n1,4h\n2,8h";
  const first = await planTables(vms, tiers);
  const second = await planTables(vms, tiers, { columns: findHint(first.answer) });
  expect([first.tierOf.a.name, second.tierOf.a.name]).toEqual(["2", "1"]);
  const files = { "v.csv": `${VM},Disk (GB),Tier\na,2,8,50,web`, "t.csv": "Tier,Match,RTO\nGold,*,9h" };
  const args = ["plan", "v.csv", "--tiers", "t.csv"];
  const { stderr } = await runHasim(args, files);
  const followed = await runHasim([...args, "--columns", findHint(stderr.replace(/\s+/g, " "))], files);
  expect(followed).toMatchObject({ code: 0, stdout: expect.stringMatching(/Gold +1/) });
});

it("follows the hint at a rule for the folder itself", async () => {
  const plan = (rules) =>
    planTables(`${VM},Folder\na,2,8,/apps\nb,2,8,/apps/x`, `Tier,Match,RTO\nA,${rules},4h\nB,*,9h`);
  const [, rule] = /add the rule "(.*)"/.exec((await plan("Folder=/apps/*")).answer);
  expect((await plan(`Folder=/apps/*;${rule}`)).tierOf).toMatchObject({ a: { name: "A" }, b: { name: "A" } });
});

it("follows the hint at another sheet, and rejects one that is not read", async () => {
  const list = (cores) => [VM.split(","), ["a", cores, 8]];
  const Hosts = [
    ["Host", "Cores", "RAM (GB)"],
    ["h", 32, 256],
  ];
  const file = toFile(createWorkbook({ Old: { rows: list(2), state: "hidden" }, New: list(4), Hosts, Notes: [["x"]] }));
  const [, sheet] = /--sheet '(.*)'/.exec(listWarnings(await parseCapacityFile(file)));
  const chosen = await parseCapacityFile(file, { sheet });
  expect([sumUp(chosen).cores, sumUp(chosen, "hosts").cores, chosen.warnings]).toEqual([2, 32, []]);
  expect(await explain(parseCapacityFile(file, { sheet: "Hots" }))).toMatch(/--sheet.*"Hots".*Hosts/s);
  expect(await explain(parseCapacityFile(file, { sheet: "Notes" }))).toMatch(/"Notes" has no table/);
  const { stdout } = await runHasim(["capacity", "v.xlsx", "--sheet", "old", "--json"], { "v.xlsx": file.bytes });
  expect(JSON.parse(stdout).read[0]).toMatch(/2 vCPUs.*"Old"/);
});

it("takes a unit of time from --columns, and a row for a tier that is named by its targets", async () => {
  const vms = `${VM},Disk (GB),RTO\na,2,8,50,240\nb,2,8,50,540`;
  const { tierOf, warnings } = await planTables(vms, "Tier,RTO,Runs twice\n4h,4h,yes", { columns: "rto=RTO (min)" });
  expect([tierOf.a.name, tierOf.b.rto, warnings]).toEqual(["4h", 9 * HOUR, []]);
});
