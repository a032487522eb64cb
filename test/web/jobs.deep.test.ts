// @module-tag deep
// Each test does one job twice in one page, whose workers keep their figures: on a wide screen, and on a dark phone.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { parse } from "yaml";
import { decodeShareLink, encodeShareLink, type ShareLinkState } from "../../src/web/shareLink.js";
import { createWorkbook, RVTOOLS_SHEETS } from "../importers/inventory/workbook.js";
import { findAccessibilityViolations, launchBrowser } from "../report/charts/browserHelpers.js";
import type { Files } from "./askPage.js";
import {
  DEFAULT_PAGE_URL,
  downloadFromButton,
  findButton,
  openPage,
  readInnerText,
  servePage,
  skipDecisionMap,
  unfold,
  waitForFinalMetrics,
  waitForPlayback,
} from "./pageDriver.js";
import { expectSameAsCommand as expectSameOrRefused, field, saveQuestion } from "./pageQuestion.js";

const readExample = (name: string) => readFileSync(join(import.meta.dirname, "../../scenarios", name), "utf8");
const readDownload = async (page: Page, name: string) => readFileSync(await downloadFromButton(page, name), "utf8");

async function useDarkPhone(page: Page): Promise<void> {
  await page.setViewportSize({ width: 375, height: 800 });
  await page.emulateMedia({ colorScheme: "dark" });
}

async function drop(page: Page, files: Record<string, string | Uint8Array>): Promise<void> {
  const entries = Object.entries(files).map(([name, content]) => [name, [...Buffer.from(content)]] as const);
  await page.evaluate((dropped) => {
    const dataTransfer = new DataTransfer();
    for (const [name, bytes] of dropped) dataTransfer.items.add(new File([new Uint8Array(bytes)], name));
    dispatchEvent(new DragEvent("drop", { dataTransfer }));
  }, entries);
  await findButton(page, `Remove ${entries[0][0]}`).waitFor();
  await waitForFinalMetrics(page);
}

/** Checks that the tab is accessible, fits the screen, and names no flag outside its command. */
async function expectReadable(page: Page): Promise<void> {
  await waitForFinalMetrics(page);
  expect(await findAccessibilityViolations(page)).toEqual([]);
  expect(await page.evaluate("document.documentElement.scrollWidth - innerWidth")).toBeLessThanOrEqual(0);
  const clipped = await page
    .locator(".tables tbody :is(th, td)")
    .evaluateAll((cells) =>
      cells.filter((cell) => cell.scrollWidth > cell.clientWidth + 1).map((cell) => cell.textContent),
    );
  expect(clipped).toEqual([]);
  const texts = await page.locator(".job .card:not(.reproduce)").allTextContents();
  expect(texts.join("\n").match(/.{0,60}--[a-z].{0,30}/g)).toBeNull();
}

/** Checks that the tab has an answer, and that its command gives the same. */
async function expectSameAsCommand(page: Page, files: Files = {}): Promise<string> {
  const printed = await expectSameOrRefused(page, files);
  expect(printed).not.toBe("");
  return printed;
}

const readSaved = async (page: Page) => parse((await saveQuestion(page))["question.yaml"]);

/** Types a bad value, and checks that its field says so while the answer and the text stay. */
async function expectProblemAtField(page: Page, label: string, text: string): Promise<void> {
  const before = await field(page, label).inputValue();
  const answer = await readInnerText(page, ".lead .conclusion");
  await field(page, label).fill(text);
  await field(page, label).and(page.locator("[aria-invalid=true]")).waitFor();
  expect(await page.locator(":is(.field, .cell-row):has([aria-invalid=true]) .complaint").textContent()).toContain(
    text,
  );
  expect(await field(page, label).inputValue()).toBe(text);
  // A table with an error gives no answer.
  if (label.includes(" of tier ")) expect(await readInnerText(page, "h1")).toMatch(/^Correct/);
  else expect(await readInnerText(page, ".lead .conclusion")).toBe(answer);
  await field(page, label).fill(before);
}

async function expectDownloads(page: Page, tableText: string): Promise<void> {
  expect(await readDownload(page, "Download the table")).toContain(tableText);
  expect(await readDownload(page, "Download the chart")).toMatch(/^<svg role="img"/);
  expect(await readDownload(page, "Download the report")).toMatch(/<h1.*<svg role="img".*How to reproduce/s);
}

async function copyLink(page: Page): Promise<ShareLinkState> {
  await findButton(page, "Copy link").click();
  await page.getByText("Link copied").waitFor();
  await findButton(page, "Close").click();
  return decodeShareLink(new URL(await page.evaluate(() => navigator.clipboard.readText())).hash);
}

/** Changes a field, and checks that the link from before puts it and the answer back. */
async function expectLinkToRestore(page: Page, label: string, other: string): Promise<void> {
  await waitForFinalMetrics(page);
  const value = await field(page, label).inputValue();
  const answer = await readInnerText(page, ".lead .conclusion");
  const hash = await encodeShareLink(await copyLink(page));
  await field(page, label).fill(other);
  await page.getByRole("tab", { name: "Simulate" }).click();
  await page.evaluate((link) => (location.hash = link), hash);
  await expect.poll(() => field(page, label).inputValue(), { timeout: 60_000 }).toBe(value);
  await page.locator(".lead[aria-busy=false]").waitFor();
  expect(await readInnerText(page, ".lead .conclusion")).toBe(answer);
}

describe("the four jobs in Chromium", { tags: "chromium", timeout: 600_000 }, () => {
  let chromium: Browser;
  beforeAll(async () => {
    chromium = await launchBrowser();
  }, 120_000);
  afterAll(() => chromium.close(), 120_000);

  const openTab = async (state: ShareLinkState, address = DEFAULT_PAGE_URL) =>
    openPage(chromium, address + (await encodeShareLink(state)));

  it("opens a link that holds an ambiguous value with its field marked", async () => {
    const page = await openTab({
      tab: "decide",
      decide: { service: { "downtime-cost": "$5.000/h" } },
      setting: { scenario: "title: Old pair\narchitecture: active-passive\nmtbf: 6m\n" },
    });
    const marked = page.locator("[aria-invalid=true]");
    expect(await marked.inputValue()).toBe("$5.000/h");
    await expect.poll(() => readInnerText(page, ".field .complaint")).toContain("$5/h or $5000/h");
    await marked.fill("$5000/h");

    await page.getByRole("tab", { name: "Simulate" }).click();
    await waitForPlayback(page);
    await page.getByText("6min or 6months").waitFor();
    await marked.fill((await marked.inputValue()).replace("6m", "6months"));
    await findButton(page, "Open the scenario").click();
    await page.getByRole("heading", { name: "Old pair" }).waitFor();
    expect(await marked.count()).toBe(0);
  });

  it("simulates, and compares the designs that are added there", { tags: "release" }, async () => {
    const page = await openPage(chromium, DEFAULT_PAGE_URL, { refinesMetrics: true });
    await expectReadable(page);
    await expectSameAsCommand(page);
    await expectDownloads(page, "Downtime/yr");

    await page.getByText("More settings").click();
    const mtbf = page.getByLabel("MTBF of a node");
    await mtbf.fill("banana");
    await mtbf.blur();
    expect(await page.locator(".complaint", { hasText: "banana" }).textContent()).not.toContain("node.failures");
    expect(await mtbf.inputValue()).toBe("banana");

    await useDarkPhone(page);
    const top = await page.getByLabel("Architecture").evaluate((list) => list.getBoundingClientRect().top + scrollY);
    expect(top).toBeLessThan(800);
    const own = page.locator(".own-values input").first();
    for (const text of ["77s", ""]) {
      await own.fill(text);
      await own.blur();
      await waitForPlayback(page);
      expect((await page.getByLabel("Scenario text").inputValue()).includes("77s")).toBe(text !== "");
    }
    await findButton(page, "Add to Compare").click();
    await page.getByLabel("Architecture").selectOption("single");
    await waitForPlayback(page);
    await findButton(page, "Add to Compare").click();
    await page.getByRole("tab", { name: "Compare", selected: true }).waitFor();
    await expectReadable(page);
    expect((await readSaved(page)).compare.designs[1].architecture).toBe("single");
    await expectSameAsCommand(page);
  });

  it("compares architectures, and fails them side by side", { tags: "release" }, async () => {
    const page = await openPage(chromium);
    await page.getByRole("tab", { name: "Simulate" }).press("ArrowRight");
    await page.getByRole("img", { name: "Chart:" }).waitFor();
    await expectReadable(page);
    await expectSameAsCommand(page);
    await expectProblemAtField(page, "Services to run", "many");
    await expectDownloads(page, "n+1");
    await field(page, "Services to run").fill("3");
    await page.locator(".lead", { hasText: "3 services" }).waitFor();
    await waitForFinalMetrics(page);
    await unfold(page, "More settings");
    await field(page, "Downtime cost").fill("$2000/h");
    expect(await expectSameAsCommand(page)).toContain("Total/yr");
    await expectDownloads(page, "Total/yr");
    await field(page, "Downtime cost").fill("");

    await useDarkPhone(page);
    await field(page, "Services to run").fill("1");
    for (const name of ["n+1", "active-active", "warm-standby"]) await page.getByRole("checkbox", { name }).click();
    expect(await expectSameAsCommand(page)).toContain("single");
    const readOutcomes = async (button: string) => {
      await findButton(page, button).click();
      await waitForFinalMetrics(page);
      return page.locator(".side-by-side .badge").allInnerTexts();
    };
    expect((await readOutcomes("Fail a server")).join()).toMatch(/^Down until the server is repaired,Back after \d/);
    expect(await readOutcomes("Fail the site")).toEqual(Array(2).fill("Down until the site is rebuilt"));
    await expectReadable(page);
    await expectLinkToRestore(page, "Services to run", "x");
  });

  it("shows what each design survives, and plays a cell", { tags: "release" }, async () => {
    const page = await openTab({ tab: "compare" });
    const row = page.locator(".survival tr", { hasText: "The heartbeat link" });
    await row.waitFor();
    await expectReadable(page);
    expect(await row.innerText()).not.toContain("split brain");
    await page.getByRole("switch", { name: "Usual safeguards" }).click();
    await row.getByRole("button", { name: "split brain" }).first().click();
    await page.getByText("Split brain: two nodes accept writes").first().waitFor({ state: "attached" });
  });

  it("decides for a service, by sliders and on the map, and plays the design", { tags: "release" }, async () => {
    const page = await openTab({ tab: "decide" });
    const expectSameDecision = async () => {
      await expectSameAsCommand(page);
      const [shown] = await page.locator(".tables .chosen td").allInnerTexts();
      expect(await page.locator(".lead .conclusion b").first().innerText()).toBe(shown);
      const number = await readInnerText(page, ".cell[aria-current=true]");
      const outline = await page.locator(`.key-list li:has(i:text-is("${number}")) span`).innerText();
      expect(await readInnerText(page, "h1")).toContain(outline);
    };
    await expectReadable(page);
    await expectSameDecision();
    expect(await readInnerText(page, "h1")).toMatch(/^DR: one server, pilot light/);
    await expectProblemAtField(page, "Back within (RTO)", "soon");

    await useDarkPhone(page);
    await page.getByRole("slider", { name: "RPO" }).press("End");
    await findButton(page, "Back within (RTO) 96h, Downtime cost $200/h").click();
    await page.keyboard.press("ArrowDown");
    const values = ["Back within (RTO)", "Data loss (RPO)", "Downtime cost"].map((one) =>
      field(page, one).inputValue(),
    );
    expect(await Promise.all(values)).toEqual(["96h", "48h", "$100/h"]);
    await expectReadable(page);
    await expectSameDecision();
    expect(await readInnerText(page, "h1")).not.toMatch(/^HA/);
    await expectDownloads(page, "Your targets");
    await expectLinkToRestore(page, "Downtime cost", "x");
    await findButton(page, "Watch it fail").click();
    await expect.poll(() => page.getByLabel("Scenario text").inputValue(), { timeout: 60_000 }).toContain("rto: 96h");
  });

  it("gives the choice for each range of prices if it has neither a target nor a price", async () => {
    const page = await openTab({ tab: "decide", decide: { service: {} } });
    await skipDecisionMap(page);
    await page.locator(".tables th", { hasText: "An hour costs" }).waitFor();
    expect(await readInnerText(page, "h1")).toMatch(/^It depends/);
    await field(page, "Downtime cost").fill("$5000/h");
    await page.locator("h1", { hasText: /^DR: / }).waitFor();
    await page.locator(".tables .chosen").waitFor();
    expect(await page.locator(".tables tbody th").allInnerTexts()).toEqual(["Neither", "DR", "HA", "Both"]);
  });

  it("takes a whole question in the notation of the flags, and plays the loss of the site", {
    tags: "release",
  }, async () => {
    const page = await openTab({ tab: "decide", decide: { service: { rto: "?", rpo: "5m", "data-size": "4TB" } } });
    await skipDecisionMap(page);
    await field(page, "What you run today").fill("single");
    await field(page, "Price of a server").fill("$22k");
    await field(page, "Back within (RTO)").fill("node=1m,site=4h");
    await field(page, "Back within (RTO)").blur();
    await waitForFinalMetrics(page);
    expect(await field(page, "Site back within").inputValue()).toBe("4h");
    expect(await readSaved(page)).toMatchObject({
      needs: {
        objectives: { rto: { node: "1m", site: "4h" }, rpo: "5m" },
        survive: "site",
        today: { architecture: "single" },
      },
      prices: { server: "$22k" },
    });
    const before = await readSaved(page);
    const own = page.locator(".own-values input").first();
    const example = (await own.getAttribute("placeholder")).replace("such as ", "");
    await own.fill(example);
    await waitForFinalMetrics(page);
    expect(await page.locator(".own-values :focus").inputValue()).toBe(example);
    await expectSameAsCommand(page);
    expect(await readSaved(page)).not.toEqual(before);

    await findButton(page, "Watch it fail").click();
    await page.getByLabel("Playback time").fill("1");
    expect(await page.locator(".server.bad .name").allTextContents()).toEqual(["node-1", "node-2"]);
    expect(await page.locator(".server.good .name").allTextContents()).toEqual(["pilot light"]);
    expect(await findAccessibilityViolations(page)).toEqual([]);
    await page.getByRole("tab", { name: "Decide" }).click();
    await page.getByRole("switch", { name: "Survive the loss" }).click();
    expect(await field(page, "Site back within").inputValue()).toBe("");
    await page.getByRole("switch", { name: "Survive the loss" }).click();
    await waitForPlayback(page);
    expect(await field(page, "Site back within").inputValue()).toBe("4h");
  });

  it("starts the user's files from the command's defaults, and keeps what was entered for them", async () => {
    const page = await openTab({ tab: "buy" });
    const vms = { "vms.csv": "Name,vCPUs,RAM (GB),Disk (GB),Tier\nledger,4,16,100,ERP\nwiki,2,8,60,Archive\n" };
    await waitForFinalMetrics(page);
    await drop(page, vms);
    expect(await field(page, "Growth a year").inputValue()).toBe("");
    expect(await page.locator(".lead").textContent()).toMatch(/^vms\.csv .*quotes.*No answer yet$/);

    await page.getByRole("tab", { name: "Decide" }).click();
    await findButton(page, "A whole site").click();
    await field(page, "Restore rate").fill("1GB/s");
    expect(await readSaved(page)).toEqual({
      tables: { inventory: "vms.csv" },
      plan: { subject: "site" },
      needs: { data: { restoreRate: "1GB/s" } },
    });
    await field(page, "RTO of tier 1").fill("4h");
    expect((await saveQuestion(page))["tiers.csv"]).toMatch(/\sERP,,4h,+\s+Archive,+\s*$/);

    const link = await encodeShareLink({ tab: "buy", buy: { inventory: { growth: "10%" }, hadFiles: true } });
    await page.evaluate((hash) => (location.hash = hash), link.replace(/^#v\d+/, "#v2"));
    await field(page, "Growth a year").waitFor();
    await drop(page, { "again.csv": vms["vms.csv"] });
    expect(await field(page, "Growth a year").inputValue()).toBe("10%");
  });

  it("plans the recovery of a site from dropped files, with edited tiers", { tags: "release" }, async () => {
    const page = await openTab({ tab: "decide", decide: { site: { "restore-rate": "400MB/s" } } });
    const vms = readExample("recovery/vms.csv");
    const readChart = () => page.getByRole("img", { name: "Chart:" }).getAttribute("src");
    await expectReadable(page);
    await expectSameAsCommand(page);
    const chart = await readChart();
    await page.getByRole("slider", { name: "Restore rate" }).press("ArrowRight");
    await waitForFinalMetrics(page);
    expect(await readChart()).not.toBe(chart);
    await expectProblemAtField(page, "RTO of tier 2", "soon");

    await useDarkPhone(page);
    await drop(page, { "acme.csv": vms, "plan.csv": "Tier,Match,RTO (h)\nMoney,erp-db,4\nRest,*,96\n" });
    expect(await field(page, "RTO (h) of tier 1").inputValue()).toBe("4");
    await field(page, "RTO (h) of tier 2").fill("8");
    await expectReadable(page);
    expect(await expectSameAsCommand(page, { "acme.csv": vms })).toMatch(/Rest +278 .* 8h/);
    await expectDownloads(page, "Money");
    expect(await readDownload(page, "Runbook")).toContain("erp-db");
    expect(JSON.stringify(await copyLink(page))).not.toMatch(/erp|Money/);
  });

  it("opens an older link, and plans for ransomware with targets of its own", async () => {
    const tiers = [{ tier: "All", match: "*", rto: "4d", rpo: "", downtimeCost: "", after: "" }];
    const page = await openTab({ tab: "decide", decide: { site: {}, tiers } });
    const vms = { "vms.csv": "Name,vCPUs,RAM (GB),Disk (GB)\nledger,4,16,100\nwiki,2,8,60\n" };
    expect(await field(page, "RTO of tier 1").inputValue()).toBe("4d");
    await drop(page, { ...vms, "plan.csv": "Tier,Match,RTO,Cyber RTO (days)\nAll,*,24h,45\n" });
    expect(await field(page, "Cyber RTO (days) of tier 1").inputValue()).toBe("45");

    await useDarkPhone(page);
    await field(page, "Recover from").selectOption("Both");
    await field(page, "People at work").fill("2");
    await field(page, "Add a column").selectOption("Ransomware RPO");
    await field(page, "Ransomware RPO of tier 1").fill("120d");
    await expectReadable(page);
    expect((await saveQuestion(page))["plan-edited.csv"]).toMatch(
      /,Cyber RTO \(days\),Ransomware RPO\s+All,.*,45,120d/,
    );
    expect(await expectSameAsCommand(page, vms)).toContain("45d");
    expect(await readSaved(page)).toMatchObject({ recovery: { people: 2 } });
  });

  it("takes targets from the VMs of a chosen sheet, and keeps the names of systems out of a link", {
    tags: "release",
  }, async () => {
    const page = await openTab({ tab: "decide", decide: { site: { "restore-rate": "400MB/s" } } });
    const list = (rto) => [
      ["Name", "vCPUs", "RAM (GB)", "Disk (GB)", "Data (GB)", "RTO"],
      ["ledger", 4, 16, 100, 9000, rto],
      ["wiki", 2, 8, 60, 20, "48h"],
    ];
    const files = { "vms.xlsx": createWorkbook({ Draft: { rows: list("30h"), state: "hidden" }, Final: list("6h") }) };
    await drop(page, files);
    await expectReadable(page);
    expect(await expectSameAsCommand(page, files)).toMatch(/Replicate tier 6h/);
    expect(await readInnerText(page, ".read-files")).toContain("“ignore” for “Disk (GB)”");
    await page.getByText("Columns of vms.xlsx").click();
    await page.getByRole("combobox", { name: "Sheet" }).selectOption("Draft");
    expect(await expectSameAsCommand(page, files)).toMatch(/30h +1/);
    await drop(page, { "bia.csv": "System,RTO,Depends on\nledger,4h,\nwiki,24h,ledger" });
    expect(await readInnerText(page, ".lead .conclusion")).toContain("Replicate ledger");
    expect(JSON.stringify(await copyLink(page))).not.toMatch(/ledger|wiki/);
  });

  it("compares the designs of storage, and adds the hosts to the plan for a site", { tags: "release" }, async () => {
    const files = Object.fromEntries(
      ["office.csv", "storage-quotes.csv"].map((name) => [name, readExample(`inventory/${name}`)]),
    );
    const choosePair = async (page: Page) => {
      await waitForFinalMetrics(page);
      await drop(page, files);
      await page.evaluate(() => {
        for (const fold of document.querySelectorAll("details")) fold.open = true;
      });
      const ticks = page.getByRole("checkbox", { name: "Proxmox VE" });
      await ((await ticks.count()) > 0 ? ticks.check() : field(page, "Platform").selectOption("proxmox"));
      await field(page, "Price of an array").fill("$40k");
      await field(page, "A failed host is back within").fill("15m");
      await field(page, "Data lost with a host").fill("15m");
      await expectReadable(page);
    };
    const buy = await openTab({ tab: "buy" });
    await choosePair(buy);
    expect(await expectSameAsCommand(buy, files)).toMatch(/→ ZFS pair, witness +2 +\$34,000/);

    const page = await openTab({ tab: "decide", decide: { site: {} } });
    await useDarkPhone(page);
    await choosePair(page);
    expect(await expectSameAsCommand(page, files)).toMatch(/^In all, .*→ ZFS pair, witness/s);
  });

  it("downloads the answer to files that are still being read", async () => {
    const page = await openTab({ tab: "buy" });
    await waitForFinalMetrics(page);
    const download = page.waitForEvent("download", { timeout: 120_000 });
    await findButton(page, "Download the table").evaluate((button: HTMLElement) => {
      const dataTransfer = new DataTransfer();
      const quotes = "Name,Cores,Memory (GB),Price\nacme,64,1024,$30000\nzenith,32,512,$20000\n";
      dataTransfer.items.add(new File([quotes], "quotes.csv"));
      dispatchEvent(new DragEvent("drop", { dataTransfer }));
      button.click();
    });
    expect(readFileSync(await (await download).path(), "utf8")).toContain("acme");
  });

  it("buys hosts for an inventory and for a load, from a server that learns nothing", { tags: "release" }, async () => {
    const { address, requested } = await servePage();
    const page = await openTab({ tab: "buy" }, address);
    const [vms, quotes] = ["inventory/vms.csv", "inventory/quotes.csv"].map(readExample);
    const example = { "example-vms.csv": vms, "example-quotes.csv": quotes };
    await expectReadable(page);
    const first = await expectSameAsCommand(page, example);
    await field(page, "Zones").selectOption("3");
    await field(page, "Host model").selectOption({ index: 3 });
    expect(await expectSameAsCommand(page, example)).not.toBe(first);
    await expectProblemAtField(page, "Growth a year", "fast");
    // Only the report of a growing load has a chart.
    await field(page, "Growth a year").fill("15%");
    await waitForFinalMetrics(page);
    await expectDownloads(page, "(N+2)");
    expect(await readDownload(page, "Bill of materials")).toContain("hardware");
    await expectLinkToRestore(page, "Growth a year", "x");

    await useDarkPhone(page);
    await field(page, "Zones").selectOption("");
    await field(page, "Growth a year").fill("");
    await drop(page, { "acme.xlsx": createWorkbook(RVTOOLS_SHEETS), "notes.csv": "a,b\nc,d\n" });
    expect(await readInnerText(page, ".read-files")).toMatch(/acme\.xlsx Read 24 VMs.*notes\.csv is not used/s);
    // A host of 256 GiB holds 7 of the VMs beside its overhead, so 4 hosts carry them and 1 is spare.
    for (const [part, value] of Object.entries({ Cores: "32", Memory: "256GB", Price: "10000" }))
      await field(page, `${part} of a host`).fill(value);
    await page.getByText("Buy 5 hosts now for $50,000").waitFor();
    await drop(page, { "lunch.csv": "dish,calories\nsoup,200\n" });
    expect(await readInnerText(page, ".read-files")).toMatch(/acme\.xlsx Read 24 VMs.*lunch\.csv is not used/s);
    await expectProblemAtField(page, "Memory of a host", "lots");
    await expectReadable(page);
    expect(JSON.stringify(await copyLink(page))).not.toMatch(/payroll|esx-|Prod\b/);

    const odd = "Name,vCPUs,Memory (GB),Fleet\nweb,4,16,30\ndb,8,64,10\n";
    await drop(page, { "odd.csv": odd });
    await unfold(page, "Columns of odd.csv");
    await page.getByRole("combobox", { name: "Fleet" }).selectOption("count");
    await page.locator(".read-files").getByText("Read 40 VMs").waitFor();
    await expectSameAsCommand(page, { "odd.csv": odd });

    const history = "day;rps\n2026-01-01;612,5\n2026-01-02;1000";
    await drop(page, { "load.csv": history, "quotes.csv": quotes });
    await field(page, "Load that one host carries").fill("500/s");
    await field(page, "Host model").selectOption({ index: 1 });
    await field(page, "Availability target").fill("99%");
    // 1,000/s must stay below 80% of what the survivors of a failure carry, and the first quote is $13,500.
    expect(await expectSameAsCommand(page, { "load.csv": history })).toMatch(/\b4\b.*\$54,000/s);
    await expectReadable(page);
    expect(requested).toEqual(["/"]);
  });
});
