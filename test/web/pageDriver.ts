import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser, BrowserContextOptions, Locator, Page } from "playwright-core";
import { expect, onTestFinished } from "vitest";

export const DEFAULT_PAGE_URL = pathToFileURL(resolve(import.meta.dirname, "../../dist/page/hasim.html")).href;

/** Hosts the page on 127.0.0.1 until the test ends. `requested` collects the paths that the server is asked for. */
export async function servePage(): Promise<{ address: string; requested: string[] }> {
  const requested: string[] = [];
  const server = createServer((request, response) => {
    requested.push(request.url);
    response.setHeader("content-type", "text/html").end(readFileSync(new URL(DEFAULT_PAGE_URL)));
  });
  await new Promise((listening) => server.listen(0, "127.0.0.1", listening));
  onTestFinished(() => void server.close());
  return { address: `http://127.0.0.1:${server.address().port}/`, requested };
}

/** Only a guard against hanging. */
const TIMEOUT_MS = 120_000;

interface VisitOptions extends BrowserContextOptions {
  /** False keeps the first estimate of the metrics. Refining it takes a core for seconds after every change. */
  readonly refinesMetrics?: boolean;
}

/** Runs in the page, and ends the worker of the long-run metrics when it gets its first call. */
function stopMetricsWorker(): void {
  const { postMessage } = Worker.prototype;
  Worker.prototype.postMessage = function (call) {
    if (call[0] === "computeRefinedMetrics") this.terminate();
    else postMessage.call(this, call);
  };
}

/** Keeps Decide from drawing its map, which takes most of that tab's computing. */
export const skipDecisionMap = (page: Page): Promise<void> =>
  page.evaluate(() => {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function (call) {
      postMessage.call(this, call[0] === "extendMap" ? ["ping", []] : call);
    };
  });

/** Opens the page, by default with reduced motion, and collects its console messages, errors and network requests. */
export async function visitPage(
  browser: Browser,
  address: string,
  { refinesMetrics = true, ...options }: VisitOptions = {},
) {
  const permissions = ["clipboard-read", "clipboard-write"];
  const page = await browser.newPage({
    viewport: { width: 1280, height: 800 },
    reducedMotion: "reduce",
    permissions,
    ...options,
  });
  const troubles: string[] = [];
  page.setDefaultTimeout(TIMEOUT_MS);
  page.on("console", (message) => troubles.push(message.text()));
  page.on("pageerror", (error) => troubles.push(error.message));
  page.on("request", (request) => {
    if (!request.isNavigationRequest() && !/^(blob|data):/.test(request.url())) troubles.push(request.url());
  });
  if (!refinesMetrics) await page.addInitScript(stopMetricsWorker);
  await page.goto(address);
  await waitForPlayback(page);
  if ((await page.locator(".job").count()) === 0) throw new Error(await readInnerText(page, ".notice"));
  return { page, troubles };
}

/**
 * Opens the page for one test, and checks when it ends that the page made no network requests and logged nothing. A test
 * that needs the final metrics sets `refinesMetrics`.
 */
export async function openPage(
  browser: Browser,
  address = DEFAULT_PAGE_URL,
  options: VisitOptions = {},
): Promise<Page> {
  const { page, troubles } = await visitPage(browser, address, { refinesMetrics: false, ...options });
  onTestFinished(async () => {
    await page.close();
    expect(troubles).toEqual([]);
  }, TIMEOUT_MS);
  return page;
}

/** Waits until the playback reflects every change. */
export const waitForPlayback = (page: Page) => page.locator("main[aria-busy=false]").waitFor();
/** Waits until all metrics are final. */
export const waitForFinalMetrics = (page: Page) => page.locator("body:not(:has([aria-busy=true]))").waitFor();

export const findButton = (page: Page, name: string): Locator => page.getByRole("button", { name });
export const readInnerText = (page: Page, selector: string): Promise<string> => page.locator(selector).innerText();

/** Opens a folded part of the page. */
export const unfold = (page: Page, title: string): Promise<void> =>
  page.locator("summary", { hasText: title }).evaluate((summary) => summary.parentElement.setAttribute("open", ""));

/** Clicks a download button, even one that is folded away, and returns the path of the downloaded file. */
export async function downloadFromButton(page: Page, name: string): Promise<string> {
  const button = page.getByRole("button", { name, includeHidden: true });
  const [download] = await Promise.all([page.waitForEvent("download"), button.dispatchEvent("click")]);
  return download.path();
}
