// @module-tag deep
import { copyFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { parse } from "yaml";
import { decodeShareLink } from "../../src/web/shareLink.js";
import { createTempFolder } from "../cli/runCli.js";
import { findAccessibilityViolations, launchBrowser } from "../report/charts/browserHelpers.js";
import { runIn, workload, writeRepository } from "../review/repository/repositoryHelpers.js";
import {
  DEFAULT_PAGE_URL,
  downloadFromButton,
  findButton,
  openPage,
  readInnerText,
  servePage,
  unfold,
  waitForPlayback,
} from "./pageDriver.js";

const readExample = (name: string) => readFileSync(join(import.meta.dirname, "../../scenarios/files", name), "utf8");

const readScenario = (page: Page) => page.getByLabel("Scenario text").inputValue();

/** Waits for the status of the files to contain a text, and for the page to finish checking them. */
async function waitForStatus(page: Page, text: string | RegExp): Promise<void> {
  await page.locator(".config-files[aria-busy=false] .review-status", { hasText: text }).waitFor();
  await waitForPlayback(page);
}

describe("config files on the page", { tags: "chromium" }, () => {
  let chromium: Browser;
  beforeAll(async () => {
    chromium = await launchBrowser();
  }, 120_000);
  afterAll(() => chromium.close(), 120_000);

  it("shows the findings of a folder, says why it is down, and applies a fix and takes it back", async () => {
    const name = "<img src=x onerror=alert(1)>.yaml";
    const folder = writeRepository({
      [name]: `${workload("web", 2, { API_URL: "http://api" })}---\n${workload("api", 0)}`,
    });
    const { stdout } = await runIn(folder, "explore .");
    const page = await openPage(chromium, /file:\S+/.exec(stdout)[0]);
    expect(await readInnerText(page, ".impact")).toMatch(/^The application is down.*\s+api is scaled to 0/);
    const card = page.locator(".finding", { hasText: "scaled-to-zero" });
    expect(await card.innerText()).toContain(name);
    expect(await readInnerText(page, ".application .caveat")).toMatch(
      /^Until services are confirmed: .+ to .+ need api/,
    );
    expect(await findAccessibilityViolations(page)).toEqual([]);
    await card.getByRole("button", { name: "Apply fix" }).click();
    await card.getByText("Applied").waitFor();
    expect(await readInnerText(page, ".impact")).toMatch(/^Switch off a service/);
    expect(await readInnerText(page, ".application .caveat")).toMatch(/^Range before the fixes/);
    await card.getByRole("button", { name: "Undo fix" }).click();
    await card.getByRole("button", { name: "Apply fix" }).waitFor();
    expect(await readInnerText(page, ".impact")).toMatch(/^The application is down/);
  });

  it("reads dropped and pasted files, and shares their scenario without them", async () => {
    const { address, requested } = await servePage();
    const page = await openPage(chromium, address);
    const dataTransfer = await page.evaluateHandle(
      (files) => {
        const transfer = new DataTransfer();
        for (const [name, text] of files) transfer.items.add(new File([text], name));
        return transfer;
      },
      ["zoo.cfg"].map((name) => [name, readExample(name)]),
    );
    await page.dispatchEvent("h1", "drop", { dataTransfer });
    await waitForStatus(page, "in zoo.cfg.");

    await findButton(page, "Remove zoo.cfg").click();
    await unfold(page, "Scenario and commands");
    await page.getByLabel("Scenario text").fill(readExample("patroni.yml"));
    await findButton(page, "Apply changes").click();
    await waitForStatus(page, "Expected downtime of orders");
    const scenario = await readScenario(page);
    expect(scenario).toContain("name: patroni");

    await findButton(page, "Copy link").click();
    await page.waitForURL(/#v\d/);
    const shared = await decodeShareLink(new URL(page.url()).hash);
    expect(shared.setting.scenario).toBe(scenario);
    const saved = join(createTempFolder(), "saved.html");
    copyFileSync(await downloadFromButton(page, "Save page"), saved);
    for (const secret of ["hunter2", "One node of a PostgreSQL cluster"]) {
      expect(readExample("patroni.yml")).toContain(secret);
      expect(JSON.stringify(shared) + readFileSync(saved, "utf8")).not.toContain(secret);
    }
    expect(await readScenario(await openPage(chromium, pathToFileURL(saved).href))).toBe(scenario);
    expect(requested).toEqual(["/"]);
  });

  it("opens a link that 0.2.0 made", async () => {
    const { link, sent } = JSON.parse(
      readFileSync(join(import.meta.dirname, "../released/0.2.0/files/link.json"), "utf8"),
    );
    const page = await openPage(chromium, new URL(link, DEFAULT_PAGE_URL).href);
    // The target that the link had for its plan holds for every tab.
    expect(parse(await readScenario(page))).toEqual({
      ...parse(sent.setting.scenario),
      platform: { name: "patroni" },
      objectives: { rto: sent.answers["needs.objectives.rto"] },
    });
    expect(await page.title()).toContain("Orders in Zürich");
    expect(await readInnerText(page, ".notice")).toBe("");
  });
});
