// @module-tag deep
import fc from "fast-check";
import { expect, it } from "vitest";
import { matchesWildcards } from "../../src/importers/recovery/tierRules.js";
import { parseRestoresFile, parseTiersFile } from "../../src/index.js";
import { HOUR, planSite, toFile } from "../planner/recovery/recoveryHelpers.js";
import { createWorkbook } from "./inventory/workbook.js";

const readTiers = async (file) => (await parseTiersFile(file)).tiers.map(({ row: _, ...tier }) => tier);
const CLEAN = "Tier,RTO,RPO,Downtime cost,After\nCore,90m,15m,,\nR&D,4h,24h,$1500/h,Core\nRest,72h,,$20/h,Core;R&D";

it.each([
  [
    "units in the header",
    "\uFEFFTiers for 2027\r\n\r\nName;RTO (hours);RPO in min;Cost per hour ($);Depends on\r\nCore;1,5;15;-;none\r\nR&D;4;1440;1.500,00;core\r\nRest;72;n/a;20;Core, R&D\r\n",
  ],
  [
    "words",
    "Tier\tRTO\tRPO\tDowntime cost\tAfter\nCore\t1h 30m\t< 15 minutes\tn/a\t\nR&D\t4 hours\t1 day\t$1,500 per hour\tCore\nRest\t3 days\t\t$480/d\tCore and R&D",
  ],
  [
    "a point for thousands, and commas between the cells",
    "Tier,RTO,RPO,Cost per hour ($),After\nCore,90m,15m,,\nR&D,4h,24h,1.500,Core\nRest,72h,,20,Core;R&D",
  ],
  ["a cost per m", CLEAN.replace("$1500/h", "$25/m")],
  ["a row for each dependency", `${CLEAN.replace(";R&D", "")}\nrest,,,,R&D`],
])("reads tiers with %s", async (_, text) => {
  expect(await readTiers(toFile("t.csv", text))).toEqual(await readTiers(toFile("t.csv", CLEAN)));
});

it("tells a cost of zero from none", async () => {
  const tiers = await readTiers(toFile("t.csv", "Tier,RTO,Downtime cost\nFree,1h,0\nUnpriced,2h,"));
  expect(tiers.map(({ downtimeCost, isFree }) => [downtimeCost, isFree])).toEqual([
    [undefined, true],
    [undefined, undefined],
  ]);
});

it("refuses 1.440 minutes, unless other cells show the decimal mark", async () => {
  await expect(readTiers(toFile("t.csv", "Tier,RTO (min)\nA,1.440\nB,30"))).rejects.toThrow("1.44min or 1440min");
  const [{ rto }] = await readTiers(toFile("t.csv", "Tier;RTO (min)\nA;1.440\nB;0,5"));
  expect(rto).toBe(24 * HOUR);
});

it.each([
  [true, ["yes", " Y ", "TRUE", "=TRUE()", "1", "x", "✓", "✔️", "Ja", "WAHR", "oui", "Sí", "Yes."]],
  [false, ["no", "N", "FALSE", "0", "✗", "Nein", "FALSCH", "non"]],
  [undefined, ["", "-", "n/a", "?"]],
])("reads Runs twice as %s", async (runsTwice, cells) => {
  const text = `Tier,RTO,Can run twice?\n${cells.map((cell, i) => `t${i},1h,${cell}`).join("\n")}`;
  expect((await readTiers(toFile("t.csv", text))).map((tier) => tier.runsTwice)).toEqual(cells.map(() => runsTwice));
});

it("reads tiers from a workbook", async () => {
  const bytes = createWorkbook({ Tiers: CLEAN.split("\n").map((line) => line.split(",")) });
  expect(await readTiers({ name: "t.xlsx", bytes })).toEqual(await readTiers(toFile("t.csv", CLEAN)));
});

it.each([
  ["Tier,RTO,After\nA,1h,B\nB,2h,C\nC,3h,A", /row 4.*A after B after C after A/],
  ["Tier,RTO,After\nA,1h,A", /row 2.*cycle/],
  ["Tier,RTO,After\nCore,1h,\nB,2h,Coer", /row 3.*"Coer"; try "Core"/],
  ["Tier,RTO,Runs twice\nA,1h,partly", /row 2, column C.*"partly" is neither yes nor no/],
  ["Tier,RTO\nA,4", /row 2, column B.*no unit/],
  ["Tier,RTO\nA,1h\nA,2h", /row 3.*differs from row 2/],
  ["Tier,RTO\n,1h", /row 2.*is empty/],
  ["Tier,RTO,Cost\nA,1h,$5/h\nB,1h,€5/h", /row 3.*currency/],
  ["Tier,Match\nA,*", /no column such as "RTO"/],
  [`Tier,RTO\n${Array.from({ length: 201 }, (_, i) => `t${i},1h`).join("\n")}`, /row 202.*limit of 200/],
])("rejects the tiers %#", async (text, message) => {
  await expect(parseTiersFile(toFile("t.csv", text))).rejects.toThrow(message);
});

const VMS = `VM,Cluster,OS,Tier,vCPUs,Memory (GB),In use (GB),Provisioned (GB)
dc1,prod,Windows,,2,8,10,99
dns1,prod,Linux,,2,8,,20
"R&D, lab",test,Linux,,2,8,30,99
erp,prod,Windows,2,2,8,40,99`;

async function listFirstTier(rule) {
  const { disasterRecovery, warnings } = await planSite(VMS, `Tier\tMatch\tRTO\nTier 1\t${rule}\t9d\nTier 2\t*\t9d`);
  return { names: disasterRecovery.runbook.filter(({ tier }) => tier === "Tier 1").map(({ name }) => name), warnings };
}

it.each([
  ["Name=DC*", ["dc1"]],
  ["d?1; dns*", ["dc1", "dns1"]],
  ["vm = dc1 or dns1", ["dc1", "dns1"]],
  ["Cluster=prod & OS!=win*", ["dns1"]],
  ["Cluster=prod and Name=dns*,dc*", ["dc1", "dns1"]],
  ["Name!=dc*,dns*", ["R&D, lab"]],
  ["Name=R&D*", ["R&D, lab"]],
])("selects VMs by %s", async (rule, names) => {
  expect(await listFirstTier(rule)).toEqual({
    names,
    warnings: [expect.objectContaining({ code: "assumed-backup-place" })],
  });
});

it("names the row of a rule that takes no VM, and of an unknown column or tier", async () => {
  expect((await listFirstTier("dc1; sap*")).warnings[0].text).toMatch(/Row 2.*"sap\*" matches no VM/);
  expect((await listFirstTier("erp")).warnings[0].text).toMatch(/Row 2.*already in a tier/);
  await expect(listFirstTier("Clustr=prod")).rejects.toThrow(/Row 2.*"Clustr".*Cluster=prod/s);
  await expect(planSite(VMS, "Tier,Match,RTO\nGold,*,1h")).rejects.toThrow(/row 5: "erp" is in the tier "2"/);
});

it("restores the space in use, and the provisioned space of a VM that has none", async () => {
  expect((await planSite(VMS, undefined)).disasterRecovery.storageBytes).toBe(100 * 2 ** 30);
});

it("matches wildcards as a regular expression does", () => {
  const text = (letters) => fc.string({ unit: fc.constantFrom(...letters), maxLength: 7 });
  const property = fc.property(text("ab*?"), text("ab*"), (pattern, name) => {
    const expected = new RegExp(`^${pattern.replaceAll("?", ".").replaceAll("*", ".*")}$`).test(name);
    expect(matchesWildcards(pattern, name)).toBe(expected);
  });
  fc.assert(property, { numRuns: 2000 });
});

it.each([
  "VM,Size,Duration\na,1 TB,1h\nb,3000 GB,3h",
  "Date;Restored (TB);Minutes;Status\n2026-01-05;1,0;60;OK\n2026-01-06;9;1;Failed\n2026-01-07;3;180;OK\nTotal;13;241;",
  "size_gb,duration\n500,01:00:00\n3500,03:00:00",
])("takes all data over all time from the restores %#", async (text) => {
  const { count, rate } = await parseRestoresFile(toFile("r.csv", text));
  expect([count, rate]).toEqual([2, 1e12 / HOUR]);
});

it.each(["Size,Duration\n1TB,0", "Size,Duration\n1TB,90", "Size,Duration\n,1h", "VM,Size\na,1TB"])(
  "rejects the restores %#",
  async (text) => {
    await expect(parseRestoresFile(toFile("r.csv", text))).rejects.toThrow(/row \d|no table/);
  },
);
