// @module-tag deep

import { copyFileSync } from "node:fs";
import { join, resolve } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { EXAMPLES } from "../../src/web/examples.js";
import { createTempFolder, runHasim } from "../cli/runCli.js";
import { findAccessibilityViolations, launchBrowser } from "../report/charts/browserHelpers.js";
import {
  DEFAULT_PAGE_URL,
  downloadFromButton,
  findButton,
  keyboardInput,
  mouseInput,
  openPage,
  readInnerText,
} from "./pageDriver.js";

describe("an application on the page", { tags: "chromium" }, () => {
  let chromium: Browser;
  beforeAll(async () => {
    chromium = await launchBrowser();
  }, 120_000);
  afterAll(() => chromium.close(), 120_000);

  const findService = (page: Page, name: string) => page.locator(`.service .open[title="${name}"]`);
  const readVerdict = (page: Page) => readInnerText(page, ".impact");

  it.each([
    ["clicks on a wide screen", mouseInput, { colorScheme: "light", viewport: { width: 1920, height: 1080 } }],
    ["keys on a dark phone", keyboardInput, { colorScheme: "dark", viewport: { width: 360, height: 740 } }],
  ] as const)(
    "fails a zone, a host and a service, and opens a failover, with %s",
    { tags: "release" },
    async (_, { press }, display) => {
      const page = await openPage(chromium, DEFAULT_PAGE_URL, { ...display, refinesMetrics: true });
      expect(await page.getByLabel("Examples").getByRole("button").count()).toBe(EXAMPLES.length);
      await press(findButton(page, "Three-tier shop"));
      await press(findButton(page, "Restore all"));
      await findService(page, "payments").getByText("/year").waitFor();

      await press(findButton(page, "Fail zone a"));
      const [, length] = /is down for (3\d(?:\.\d)?s)/.exec(await readVerdict(page))!;
      expect(await page.locator(".service.bad b").allInnerTexts()).toEqual(["web", "app", "database"]);
      expect(await findAccessibilityViolations(page)).toEqual([]);
      expect(await page.evaluate("document.documentElement.scrollWidth - innerWidth")).toBeLessThanOrEqual(0);
      await press(findButton(page, "database recover"));
      expect(await findService(page, "web").innerText()).toContain(`back after ${length}`);
      await press(findService(page, "database"));
      expect(await readInnerText(page, ".theatre h2")).toBe("Failover of database");
      expect(await readInnerText(page, ".outcome b")).toBe(`Failover to node-2: the service is back after ${length}.`);

      await press(findButton(page, "Fail database node-2"));
      expect(await readVerdict(page)).toMatch(/is down for 4h/);
      await press(findButton(page, "Restore all"));
      await press(page.getByLabel("Fail cache", { exact: true }));
      expect(await readVerdict(page)).toContain("stays up, but is degraded for 4h");
      await press(findService(page, "payments"));
      expect(await readInnerText(page, ".service-details")).toContain("in outages of 10m on average");
    },
  );

  it("draws a repository, explains how a pod recovers, and saves the failure with the page", async () => {
    const { stdout } = await runHasim(["explore", resolve(import.meta.dirname, "../../scenarios/repository")]);
    const page = await openPage(chromium, /file:\S+/.exec(stdout)![0], { refinesMetrics: true });
    await page.locator(".ranking").getByText("eu-west-1 (region)").waitFor();
    await mouseInput.press(findService(page, "search"));
    expect(await readInnerText(page, ".service-details")).toContain("stays bound to that host for 5m");
    await mouseInput.press(findButton(page, "Fail eu-west-1a"));
    const log = await readInnerText(page, ".outage");
    expect(log).toMatch(/aws_db_instance.orders recovers.*web, api and search recover/s);
    const file = join(createTempFolder(), "sent.html");
    copyFileSync(await downloadFromButton(page, "Save page"), file);
    expect(await readInnerText(await openPage(chromium, `file://${file}`), ".outage")).toBe(log);
  });
});
