// @module-tag deep

import { copyFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { parse } from "yaml";
import { decodeShareLink } from "../../src/web/shareLink.js";
import { TABLES } from "../cli/question/questions.js";
import { createTempFolder, runHasim } from "../cli/runCli.js";
import { launchBrowser } from "../report/charts/browserHelpers.js";
import {
  DEFAULT_PAGE_URL,
  downloadFromButton,
  findButton,
  openPage,
  readInnerText,
  skipDecisionMap,
  waitForPlayback,
} from "./pageDriver.js";
import { expectSameAsCommand, field, openFiles, readAnswer, saveQuestion, showView } from "./pageQuestion.js";

const COMPANY = `# Reviewed in March
platform: patroni
needs:
  today: active-passive/3
  objectives: {rto: {node: 2m, site: 12h}, rpo: 26h}
  downtimeCost: $900/h
  survive: site
  constraints: {architectures: [single, active-passive]}
tables: {inventory: vms.csv, quotes: quotes.csv, tiers: tiers.csv}
purchase: {growth: 30%, memoryOvercommit: 1.25}
`;

const readQuestion = async (page: Page) => (await saveQuestion(page))["question.yaml"];

describe("the question of the page, in Chromium", { tags: "chromium", timeout: 600_000 }, () => {
  let chromium: Browser;
  beforeAll(async () => {
    chromium = await launchBrowser();
  }, 120_000);
  afterAll(() => chromium.close(), 120_000);

  async function explore(args: string[]): Promise<Page> {
    const { stdout } = await runHasim(["explore", ...args], { ...TABLES, "q.yaml": COMPANY });
    const page = await openPage(chromium, /file:\S+/.exec(stdout)[0]);
    await skipDecisionMap(page);
    return page;
  }

  it("fills every tab from a file, answers as the commands do, and saves that file", async () => {
    const page = await explore(["q.yaml"]);
    const expectNoExample = async () => expect(await page.locator(".example-mark").count()).toBe(0);
    expect(await page.locator(".theatre").innerText()).toContain("self-fencing");
    await expectNoExample();
    expect(await readQuestion(page)).toBe(COMPANY.replace("# Reviewed in March\n", ""));
    for (const [tab, subject] of [["Compare"], ["Decide"], ["Decide", "One service"], ["Buy"]]) {
      await showView(page, tab, subject);
      expect(await expectSameAsCommand(page, TABLES)).not.toBe("");
      await expectNoExample();
    }

    await field(page, "Growth a year").fill("5%");
    await field(page, "A failed host is back within").fill("10m");
    await field(page, "Downtime cost").fill("");
    await waitForPlayback(page);
    await page.reload();
    const { needs, purchase } = parse(COMPANY);
    expect(await expectSameAsCommand(page, TABLES)).not.toBe("");
    expect(parse(await readQuestion(page))).toEqual({
      ...parse(COMPANY),
      needs: { ...needs, objectives: { rto: { node: "10m", site: "12h" }, rpo: "26h" }, downtimeCost: undefined },
      purchase: { ...purchase, growth: "5%" },
      plan: { subject: "service" },
      "x-tab": "buy",
    });
  });

  it("opens a dropped question in Windows-1252", async () => {
    const page = await openPage(chromium, DEFAULT_PAGE_URL);
    const bytes = Buffer.from("# B\xfcro \x96 5 \x80\nneeds: {objectives: {rto: 4h}}\n", "latin1");
    await page.evaluate(
      (dropped) => {
        const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([new Uint8Array(dropped)], "q.yaml"));
        dispatchEvent(new DragEvent("drop", { dataTransfer }));
      },
      [...bytes],
    );
    await expect.poll(() => readQuestion(page), { timeout: 60_000 }).toContain("# Büro – 5 €");
    await page.close();
  });

  it("opens tables that are given without a scenario", async () => {
    const page = await explore(["vms.csv", "--quotes", "quotes.csv"]);
    expect(await expectSameAsCommand(page, TABLES)).toMatch(/^Buy/);
    expect(parse(await readQuestion(page))).toEqual({ tables: { inventory: "vms.csv", quotes: "quotes.csv" } });
    expect(await readInnerText(page, ".read-files")).toContain("columns that were used: Name, Count, vCPUs");
  });

  it("puts no comment of a dropped scenario into a link or a saved page", async () => {
    const page = await openPage(chromium, DEFAULT_PAGE_URL);
    await skipDecisionMap(page);
    const text =
      "# hunter2\narchitecture: n+1 # hunter2\nnodes: 5\nneeds: {objectives: {rto: 1h}} # hunter2\nx-login: hunter2\n";
    await page.evaluate((content) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([content], "q.yaml"));
      document.querySelector("main").dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true }));
    }, text);
    await expect.poll(() => readQuestion(page), { timeout: 60_000 }).toContain("nodes: 5");
    await waitForPlayback(page);
    await findButton(page, "Copy link").click();
    await page.waitForURL(/#v/);
    const link = JSON.stringify(await decodeShareLink(new URL(page.url()).hash));
    for (const shared of [link, readFileSync(await downloadFromButton(page, "Save page"), "utf8")]) {
      expect(shared.includes("nodes: 5")).toBe(true);
      expect(shared.includes("hunter2")).toBe(false);
    }
  });

  async function openFresh(address = DEFAULT_PAGE_URL): Promise<Page> {
    const page = await openPage(chromium, address);
    await skipDecisionMap(page);
    return page;
  }
  const readTab = (page: Page) => page.getByRole("tab", { selected: true }).locator("b").innerText();

  it("drops the example's targets with the first value, and shares what the user enters", async () => {
    const page = await openFresh();
    expect(await readInnerText(page, ".example-mark")).toMatch(/^Example/);
    await showView(page, "Decide");
    expect(await readInnerText(page, ".example-mark")).toContain("Back within (RTO)");
    await field(page, "Downtime cost").fill("$1/h");
    await page.locator("h1", { hasText: /^Neither/ }).waitFor();
    expect(await page.locator(".example-mark").count()).toBe(0);
    await field(page, "Back within (RTO)").fill("20m");

    await showView(page, "Compare");
    expect(await field(page, "Back within (RTO)").inputValue()).toBe("20m");
    expect(await field(page, "Site back within").getAttribute("placeholder")).toBe("no target");
    await showView(page, "Simulate");
    const scenario = parse(await page.getByLabel("Scenario text").inputValue());
    expect(scenario).toMatchObject({ objectives: { rto: "20m" }, downtimeCost: "$1/h" });

    await showView(page, "Buy");
    await openFiles(page, { "vms.csv": TABLES["vms.csv"], "quotes.csv": TABLES["quotes.csv"] });
    await showView(page, "Decide", "A whole site");
    await findButton(page, "Remove vms.csv").click();
    await showView(page, "Buy");
    expect(await page.locator(".picker .file").allInnerTexts()).toEqual(["quotes.csv ×", "example-vms.csv"]);
  });

  it("keeps the newest values and the tables through a reload, and goes back by tabs", async () => {
    const page = await openFresh();
    await showView(page, "Buy");
    await openFiles(page, {
      "vms.csv": TABLES["vms.csv"],
      "quotes.csv": TABLES["quotes.csv"],
      "notes.csv": "a,b\nc,d\n",
    });
    await field(page, "Growth a year").fill("5%");
    await findButton(page, "Copy link").click();
    await page.waitForURL(/#v/);
    expect(JSON.stringify(await decodeShareLink(new URL(page.url()).hash))).not.toMatch(/notes|13500|web/);
    await field(page, "Growth a year").fill("40%");
    const answer = await readAnswer(page);
    await showView(page, "Simulate");
    await page.getByLabel("Nodes").fill("3");
    await waitForPlayback(page);

    await page.reload();
    await waitForPlayback(page);
    expect(await page.getByLabel("Nodes").inputValue()).toBe("3");
    await page.goBack();
    await expect.poll(() => readTab(page)).toBe("Buy");
    expect(await readAnswer(page)).toEqual(answer);
    expect(await findButton(page, "Remove notes.csv").count()).toBe(1);
    expect(await page.evaluate(() => localStorage.length)).toBe(0);

    await findButton(page, "Remove quotes.csv").click();
    await findButton(page, "Undo").click();
    expect(await readAnswer(page)).toEqual(answer);
    await findButton(page, "Start over").click();
    await page.locator(".example-mark", { hasText: "example-vms.csv" }).waitFor();
    await findButton(page, "Undo").click();
    expect(await readAnswer(page)).toEqual(answer);
  });

  it("saves the page with both halves of Decide and Buy, and gives no answer without a table", async () => {
    const page = await openFresh();
    const entries = [
      ["Decide", "A whole site", "RTO of tier 1", "2h"],
      ["Decide", "One service", "Data size", "7TB"],
      ["Buy", "For a load", "Peak load", "1234/s"],
      ["Buy", "For VMs", "Growth a year", "35%"],
    ];
    for (const [tab, subject, label, text] of entries) {
      await showView(page, tab, subject);
      await field(page, label).fill(text);
    }
    await openFiles(page, { "quotes.csv": TABLES["quotes.csv"] });
    const file = join(createTempFolder(), "sent.html");
    copyFileSync(await downloadFromButton(page, "Save page"), file);

    const sent = await openFresh(`file://${file}`);
    await sent.locator("h1", { hasText: "Open quotes.csv" }).waitFor();
    expect(await sent.locator(".figures").count()).toBe(0);
    await openFiles(sent, { "quotes.csv": TABLES["quotes.csv"] });
    expect(await readAnswer(sent)).toEqual(await readAnswer(page));
    for (const [tab, subject, label, text] of entries) {
      await showView(sent, tab, subject);
      expect(await field(sent, label).inputValue()).toBe(text);
    }
  });

  it("moves the line in the order of spending, and the loss curve, with the budget", async () => {
    const page = await openFresh();
    const files = { "bia.csv": "Application,Cost per hour,Data size\nERP,$30000,1 TB\nShop,$8000,500 GB\n" };
    await openFiles(page, files);
    const readCurve = async () => {
      await page.locator("main:not(:has([aria-busy=true]))").waitFor();
      return page.locator(".chart img").last().getAttribute("src");
    };
    const unlimited = await readCurve();
    await page.getByRole("slider", { name: "Budget" }).fill("4");
    expect(await readCurve()).not.toBe(unlimited);
    expect(await expectSameAsCommand(page, files)).toContain("your budget");
    expect(await readInnerText(page, ".figures .tables")).toContain("your budget");
  });
});
