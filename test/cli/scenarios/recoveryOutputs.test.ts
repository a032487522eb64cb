// @module-tag deep
import { readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { parse } from "csv-parse/sync";
import { expect, it } from "vitest";
import { groupBy, range } from "../../../src/kernel/collections.js";
import { skipBrowserTests } from "../../prerequisites.js";
import { launchBrowser, openInBrowser } from "../../report/charts/browserHelpers.js";
import { sampleCases } from "../../sampling.js";
import { createTempFolder, runHasim } from "../runCli.js";

const inScenarios = (path: string) => resolve(import.meta.dirname, "../../../scenarios", path);
const [VMS, TIERS, RESTORES] = ["vms", "tiers", "restores"].map((name) => inScenarios(`recovery/${name}.csv`));
const FORMULA = "=1+1 <b>&";

async function ask(args: string[], files = {}) {
  const { code, stdout, stderr } = await runHasim([...args, "--json"], files);
  expect(code, stderr).toBeLessThan(2);
  return { code, ...JSON.parse(stdout) };
}

it("sorts each runbook by urgency, and counts its order as work begins", async () => {
  const folder = createTempFolder();
  const files = {
    "vms.csv": "Name,vCPUs,Memory (GB),Disk (GB),RTO,RPO\nurgent,4,16,100,8h,48h\nledger,4,16,100,48h,15m",
  };
  await runHasim("plan vms.csv --survive site,ransomware --csv runbook.csv".split(" "), files, folder);
  const rows = parse(readFileSync(join(folder, "runbook.csv")), { columns: true, cast: true });
  // The replica of the ledger starts while the urgent VM waits for its restore. After ransomware, both are restored.
  expect(rows).toMatchObject([
    { event: "site", name: "urgent", priority: 1, order: 2 },
    { event: "site", name: "ledger", priority: 2, order: 1 },
    { event: "ransomware", priority: 1, order: 1 },
    { event: "ransomware", priority: 2, order: 2 },
  ]);
  expect(rows[1].startHours).toBeLessThan(rows[0].startHours);
  expect(Object.keys(rows[0]).join()).toBe(
    "order,tier,name,count,strategy,gigabytes,isSizeAssumed,startHours,restoredHours,endHours,event,begins,back,priority",
  );
});

it("buys the hosts that capacity does", async () => {
  const hosts = ["--quotes", inScenarios("inventory/quotes.csv"), "--overcommit", "3", "--spares", "2"];
  const { disasterRecovery, code } = await ask(["plan", VMS, "--tiers", TIERS, "--restores", RESTORES, ...hosts]);
  const { purchase } = await ask(["capacity", VMS, ...hosts]);
  expect([code, disasterRecovery.hosts, disasterRecovery.host.name]).toEqual([0, purchase.hosts, purchase.model]);
  expect(disasterRecovery.restoreRate).toMatchObject({ source: "measured", bytesPerSecond: 7730e9 / (336 * 60) });
});

it.each([
  [["--rto", "4h", "--tiers", TIERS], "--tiers"],
  [[VMS, "--rto", "4h", "--csv", "runbook.csv"], "--survive site"],
  [[VMS, "--survive", "site", "--link", "fast"], "--link"],
  [[VMS, "--survive", "site", "--out", "plan.yaml"], "--out"],
  [[VMS, "--survive", "site", "--owned", "all"], "--owned"],
  [[VMS, "--tiers", "tiers.csv", "--csv", "tiers.csv"], "tiers.csv"],
])("refuses plan %j", async (args, named) => {
  const { code, stderr } = await runHasim(["plan", ...args], { "tiers.csv": readFileSync(TIERS, "utf8") });
  expect([code, stderr]).toEqual([2, expect.stringContaining(named)]);
});

const CROWDED = {
  "vms.csv": [
    "Name,Tier,vCPUs,Memory (GB),Disk (GB)",
    ...range(60).map(
      (i) => `${FORMULA}${i},${i < 55 ? `A tier with a long name ${i % 12}` : ""},2,8,${i % 9 ? 900 : 0}`,
    ),
  ].join("\n"),
  "tiers.csv": [
    "Tier,Match,RTO,RPO,After",
    ...range(12).map(
      (i) => `A tier with a long name ${i},none${i}*,${1 + 3 * i}h,${i}h,${i % 3 ? "" : "A tier with a long name 1"}`,
    ),
  ].join("\n"),
};

const WITH_HOSTS = ["--recovery-place", "cloud", "--platform", "proxmox", "--array-price", "$90k"];

it.each(
  sampleCases(6, [
    ["the example", { "vms.csv": readFileSync(VMS, "utf8"), "tiers.csv": readFileSync(TIERS, "utf8") }],
    ["a stretched cluster", CROWDED],
    ["a crowded plan", CROWDED, ["--recovery-place", "cloud"]],
    ["a crowded plan with hosts", CROWDED, [...WITH_HOSTS, "--columns", "keepEmpty=Tier"]],
    ["a plan with doubts about its table", CROWDED, WITH_HOSTS],
    ["the same with ransomware", CROWDED, [...WITH_HOSTS, "--survive", "site,ransomware"]],
  ]),
)("writes the runbook of %s, and a paper with every tier", async (_, files, flags = []) => {
  const folder = createTempFolder();
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const [vms, tiers, report, csv] = ["vms.csv", "tiers.csv", "report.html", "runbook.csv"].map((name) =>
    join(folder, name),
  );
  const { disasterRecovery } = await ask([
    "plan",
    vms,
    "--tiers",
    tiers,
    "--restores",
    RESTORES,
    "--report",
    report,
    "--csv",
    csv,
    ...flags,
  ]);
  const steps = parse(readFileSync(csv), { columns: true }).filter(({ event }) => event !== "ransomware");
  expect(steps).toHaveLength(disasterRecovery.runbook.length);
  // Work on different tiers overlaps, but the restores run one after another, and so do the steps of a tier.
  for (const some of [
    steps.filter(({ restoredHours }) => restoredHours),
    ...groupBy(steps, ({ tier }) => tier).values(),
  ]) {
    const starts = some.map(({ startHours }) => Number(startHours));
    expect(starts).toEqual(starts.toSorted((a, b) => a - b));
  }
  expect(steps.filter(({ name, startHours, endHours }) => name.startsWith("=") || +endHours <= +startHours)).toEqual(
    [],
  );
  if (skipBrowserTests) return;
  const browser = await launchBrowser();
  try {
    const { page, troubles } = await openInBrowser(browser, report);
    const firstPage = await page.locator("#summary").innerText();
    expect(disasterRecovery.tiers.filter(({ name }) => !firstPage.includes(name))).toEqual([]);
    expect(await page.locator("body").innerText()).toContain("is measured, from 3 restores in restores.csv");
    for (const format of ["Letter", "A4"])
      expect((await page.pdf({ format })).toString("latin1").match(/\/Type \/Page\b/g).length).toBeLessThanOrEqual(5);
    expect([troubles, await page.locator("td b").count()]).toEqual([[], 0]);
  } finally {
    await browser.close();
  }
});

const VM_LIST = { "vms.csv": "Name,vCPUs,Memory (GB),Disk (GB)\na,2,8,4000\nb,2,8,6000" };
const planSite = (flags: string[], files = {}) =>
  ask(["plan", "vms.csv", "--survive", "site", "--rto", "5d", ...flags], { ...VM_LIST, ...files });

it("adds up the disks in several columns", async () => {
  const files = { "vms.csv": "Name,vCPUs,Memory (GB),Disk 1 (GB),Disk 2 (GB)\na,2,8,100,\nb,2,8,100,3000" };
  const { disasterRecovery } = await planSite(["--columns", "storage=Disk 2 (GB),storage=Disk 1 (GB)"], files);
  expect(disasterRecovery.storageBytes).toBe(3200 * 2 ** 30);
});

it("asks for the CPUs and memory of a list of disks", async () => {
  const { code, stderr } = await runHasim(["plan", "v.csv", "--survive", "site"], { "v.csv": "Server,Size\ndc01,80" });
  expect([code, stderr]).toEqual([2, expect.stringContaining('"vCPUs"')]);
});

it("misses the targets on a link that leaves no room for the first copy", async () => {
  // The changes are 5% of 10.7 TB a day, or 49.7 Mbit/s.
  const codes = [(await planSite(["--link", "50Mbit/s"])).code, (await planSite(["--link", "70Mbit/s"])).code];
  expect(codes).toEqual([1, 0]);
});

it("buys nothing if neither place is within the budget", async () => {
  expect((await planSite(["--budget", "$100/y"])).disasterRecovery).toMatchObject({
    place: "new-hardware",
    costPerYear: 0,
    verdict: "missed",
  });
});

it("pays for rack space and for power, whatever the quote", async () => {
  const listCosts = async (price: string) => {
    const { disasterRecovery } = await planSite(["--host", `cores=32,memory=512GB,power=500W,price=${price}`]);
    const sum = (item: RegExp) =>
      disasterRecovery.purchases.reduce((total, one) => total + (item.test(one.item) ? one.costPerYear : 0), 0);
    return [sum(/^(siteSpace|colocation)$/), sum(/power/)];
  };
  const [space, power] = await listCosts("$14k");
  const inEuros = await listCosts("€14k");
  expect([space, power]).toEqual([expect.closeTo(2 * 1200), expect.closeTo(2 * 0.5 * 8766 * 0.15)]);
  expect(inEuros).toEqual([expect.closeTo(0.9 * space), expect.closeTo(0.9 * power)]);
});

it("gives a service its own RTO, and a tier that of its table", async () => {
  const files = {
    "s.yaml": `stack:
  services:
    db: {architecture: single, dataSize: 2TB}
    reports: {architecture: single, dataSize: 6TB, objectives: {rto: 48h}}
objectives: {rto: 6h, rpo: 1h}`,
    "t.csv": "Tier,Match,Recovery time,Max data loss\nData,db,24h,36h\nBI,reports,3d,48h",
  };
  const [flags, targets] = sampleCases(2, [
    [[], { db: [6, 1], reports: [48, 1] }],
    [["--tiers", "t.csv"], { Data: [24, 36], BI: [48, 48] }],
  ])[0];
  const { disasterRecovery } = await ask(["plan", "s.yaml", "--survive", "site", ...flags], files);
  expect(
    Object.fromEntries(disasterRecovery.tiers.map(({ name, rto, rpo }) => [name, [rto / 3600, rpo / 3600]])),
  ).toEqual(targets);
});
