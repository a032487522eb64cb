// @module-tag deep

import { readFileSync } from "node:fs";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { encodeShareLink, type ShareLinkState } from "../../src/web/shareLink.js";
import { findAccessibilityViolations, launchBrowser } from "../report/charts/browserHelpers.js";
import {
  DEFAULT_PAGE_URL,
  downloadFromButton,
  findButton,
  openPage,
  readInnerText,
  waitForFinalMetrics,
} from "./pageDriver.js";
import { expectSameAsCommand as expectSameOrRefused, field } from "./pageQuestion.js";

const readDownload = async (page: Page, name: string) => readFileSync(await downloadFromButton(page, name), "utf8");

async function useDarkPhone(page: Page): Promise<void> {
  await page.setViewportSize({ width: 375, height: 800 });
  await page.emulateMedia({ colorScheme: "dark" });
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
async function expectSameAsCommand(page: Page): Promise<void> {
  expect(await expectSameOrRefused(page)).not.toBe("");
}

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
  expect(await readInnerText(page, ".lead .conclusion")).toBe(answer);
  await field(page, label).fill(before);
}

async function expectDownloads(page: Page, tableText: string): Promise<void> {
  expect(await readDownload(page, "Download the table")).toContain(tableText);
  expect(await readDownload(page, "Download the chart")).toMatch(/^<svg role="img"/);
  expect(await readDownload(page, "Download the report")).toMatch(/<h1.*<svg role="img".*How to reproduce/s);
}

describe("the jobs in Chromium", { tags: "chromium", timeout: 600_000 }, () => {
  let chromium: Browser;
  beforeAll(async () => {
    chromium = await launchBrowser();
  }, 120_000);
  afterAll(() => chromium.close(), 120_000);

  const openTab = async (state: ShareLinkState) =>
    openPage(chromium, DEFAULT_PAGE_URL + (await encodeShareLink(state)));

  it("compares architectures, offers the answer for download, and plays their failures", async () => {
    const text = "compare: {architectures: [single, active-passive], safeguards: false}\nmtbf: 30d\n";
    const page = await openTab({ tab: "compare", question: { text } });
    await useDarkPhone(page);
    await page.getByRole("img", { name: "Chart:" }).waitFor();
    await findButton(page, "Fail a server").click();
    await expectReadable(page);
    expect((await page.locator(".side-by-side .badge").allInnerTexts()).join()).toMatch(/^Down .*,Back after \d/);
    await expectSameAsCommand(page);
    await expectDownloads(page, "active-passive");
    await expectProblemAtField(page, "Services to run", "many");
    await page
      .locator(".survival tr", { hasText: "The heartbeat link" })
      .getByRole("button", { name: "split brain" })
      .click();
    await page.getByText("Split brain: two nodes accept writes").first().waitFor({ state: "attached" });
  });
});
