// @module-tag deep

import { readFileSync } from "node:fs";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { decodeShareLink } from "../../src/web/shareLink.js";
import { launchBrowser } from "../report/charts/browserHelpers.js";
import {
  DEFAULT_PAGE_URL,
  downloadFromButton,
  findButton,
  openPage,
  skipDecisionMap,
  waitForPlayback,
} from "./pageDriver.js";
import { saveQuestion } from "./pageQuestion.js";

const readQuestion = async (page: Page) => (await saveQuestion(page))["question.yaml"];

describe("the question of the page, in Chromium", { tags: "chromium", timeout: 600_000 }, () => {
  let chromium: Browser;
  beforeAll(async () => {
    chromium = await launchBrowser();
  }, 120_000);
  afterAll(() => chromium.close(), 120_000);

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
});
