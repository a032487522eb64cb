// @module-tag deep
import { readFileSync } from "node:fs";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { parse } from "yaml";
import { decodeShareLink } from "../../src/web/shareLink.js";
import { TABLES } from "../cli/question/questions.js";
import { runHasim } from "../cli/runCli.js";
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

const squeeze = (text: string) => text.replace(/\s+/g, "");
const field = (page: Page, label: string) => page.getByLabel(label, { exact: true });
const saveQuestion = async (page: Page) => readFileSync(await downloadFromButton(page, "Save question"), "utf8");

async function show(page: Page, tab: string, subject?: string): Promise<void> {
  await page.getByRole("tab", { name: tab }).click();
  if (subject) await findButton(page, subject).click();
  await waitForPlayback(page);
}

/** Checks that the conclusion of a tab is the one that a command prints. */
async function expectAnswer(
  page: Page,
  line: string,
  question: string,
  selector = ".lead[aria-busy=false] .conclusion",
) {
  const { stdout } = await runHasim(line.split(" "), { ...TABLES, "q.yaml": question });
  const shown = squeeze(await readInnerText(page, selector)).replace(/^(PASS|FAIL|INCONCLUSIVE)/, "");
  expect(shown.length).toBeGreaterThan(20);
  // Only the terminal names its exit code, and points to flags.
  expect(squeeze(stdout).replace(/,sotheexitcodeis1|\((see)?--[a-z-]+\)/g, "")).toContain(shown);
}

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
    await show(page, "Compare");
    await expectAnswer(page, "compare q.yaml --arch single,active-passive", COMPANY);
    await expectNoExample();
    await show(page, "Decide");
    await expectAnswer(page, "plan q.yaml", COMPANY);
    await expectNoExample();
    await findButton(page, "One service").click();
    await expectAnswer(
      page,
      "plan q.yaml --today active-passive/3",
      COMPANY,
      ".figures[aria-busy=false] > .conclusion",
    );
    await expectNoExample();
    await show(page, "Buy");
    await expectAnswer(page, "capacity q.yaml", COMPANY);
    await expectNoExample();
    expect(await saveQuestion(page)).toBe(COMPANY.replace("# Reviewed in March\n", ""));

    await field(page, "Growth a year").fill("5%");
    await page.getByText("More settings").click();
    await field(page, "A failed host is back within").fill("10m");
    await field(page, "Downtime cost").fill("");
    const saved = await saveQuestion(page);
    const { needs, purchase } = parse(COMPANY);
    expect(parse(saved)).toEqual({
      ...parse(COMPANY),
      needs: { ...needs, objectives: { rto: { node: "10m", site: "12h" }, rpo: "26h" }, downtimeCost: undefined },
      purchase: { ...purchase, growth: "5%" },
    });
    await expectAnswer(page, "capacity q.yaml", saved);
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
    await expect.poll(() => saveQuestion(page), { timeout: 60_000 }).toContain("# Büro – 5 €");
    await page.close();
  });

  it("opens tables that are given without a scenario", async () => {
    const page = await explore(["vms.csv", "--quotes", "quotes.csv"]);
    await expectAnswer(page, "capacity vms.csv quotes.csv", "");
    expect(parse(await saveQuestion(page))).toEqual({ tables: { inventory: "vms.csv", quotes: "quotes.csv" } });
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
    await expect.poll(() => saveQuestion(page), { timeout: 60_000 }).toContain("nodes: 5");
    await waitForPlayback(page);
    await findButton(page, "Copy link").click();
    await page.waitForURL(/#v/);
    const link = JSON.stringify(await decodeShareLink(new URL(page.url()).hash));
    for (const shared of [link, readFileSync(await downloadFromButton(page, "Save page"), "utf8")]) {
      expect(shared.includes("nodes: 5")).toBe(true);
      expect(shared.includes("hunter2")).toBe(false);
    }
  });

  it("marks its examples, and shares the targets, prices and tables that the user enters", async () => {
    const page = await openPage(chromium, DEFAULT_PAGE_URL);
    await skipDecisionMap(page);
    expect(await readInnerText(page, ".example-mark")).toMatch(/^Example/);
    await show(page, "Decide");
    expect(await readInnerText(page, ".example-mark")).toContain("Back within (RTO)");
    await field(page, "Back within (RTO)").fill("20m");
    await field(page, "Price of a server").fill("$19k");
    expect(await readInnerText(page, ".example-mark")).not.toContain("Back within (RTO)");
    await expectAnswer(page, "plan q.yaml", await saveQuestion(page), ".figures[aria-busy=false] > .conclusion");

    await show(page, "Compare");
    expect(await field(page, "Back within (RTO)").inputValue()).toBe("20m");
    expect(await field(page, "Downtime cost").inputValue()).toBe("");
    await show(page, "Simulate");
    await expect
      .poll(async () => parse(await saveQuestion(page)), { timeout: 60_000 })
      .toMatchObject({ objectives: { rto: "20m" }, prices: { server: "$19k" } });

    await show(page, "Buy");
    const files = ["vms.csv", "quotes.csv"].map((name) => ({
      name,
      mimeType: "text/csv",
      buffer: Buffer.from(TABLES[name]),
    }));
    await page.locator(".picker input").setInputFiles(files);
    await findButton(page, "Remove vms.csv").waitFor();
    await expectAnswer(page, "capacity vms.csv quotes.csv --rto node=20m", "");
    await show(page, "Decide", "A whole site");
    await findButton(page, "Remove quotes.csv").waitFor();
    await expect
      .poll(() => field(page, "Recover in").innerText(), { timeout: 60_000 })
      .not.toContain("Whichever is cheaper");
    await findButton(page, "Remove vms.csv").click();
    await show(page, "Buy");
    expect(await findButton(page, "Remove vms.csv").count()).toBe(0);
  });
});
