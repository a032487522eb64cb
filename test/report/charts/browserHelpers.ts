import { existsSync } from "node:fs";
import axe from "axe-core";
import { type Browser, chromium, type Page } from "playwright-core";
import { CHROMIUM_PATH } from "../../prerequisites.js";

/** The same engine without the browser's windows and extensions, which take about half of the time in a test. */
const HEADLESS_SHELL = "/usr/bin/chromium-headless-shell";
/** Without a graphics card, emulating one is slower than drawing directly. */
const NO_GPU = ["--disable-gpu", "--disable-software-rasterizer"];

/** Launches the browser that users have. The test of overlapping chart labels does not pass in the headless shell. */
export const launchFullBrowser = (): Promise<Browser> =>
  chromium.launch({ executablePath: CHROMIUM_PATH, args: ["--no-sandbox"] });

/** Launches the fastest build of Chromium that is installed, unless `CHROMIUM` names one. */
export function launchBrowser(): Promise<Browser> {
  const executablePath = !process.env.CHROMIUM && existsSync(HEADLESS_SHELL) ? HEADLESS_SHELL : CHROMIUM_PATH;
  return chromium.launch({ executablePath, args: ["--no-sandbox", ...NO_GPU] });
}

/** Opens a file in a new page, collecting its console messages, errors and network requests. */
export async function openInBrowser(
  browser: Browser,
  file: string,
  colorScheme: "light" | "dark" = "light",
): Promise<{ page: Page; troubles: string[] }> {
  const troubles: string[] = [];
  const page = await browser.newPage({ colorScheme, viewport: { width: 800, height: 900 } });
  page.on("console", (message) => troubles.push(message.text()));
  page.on("pageerror", (error) => troubles.push(error.message));
  page.on("request", (request) => {
    if (!/^(file|data):/.test(request.url())) troubles.push(request.url());
  });
  await page.goto(`file://${file}`);
  return { page, troubles };
}

/** Returns the IDs of the serious and critical accessibility violations that axe finds. */
export async function findAccessibilityViolations(page: Page): Promise<string[]> {
  await page.evaluate(axe.source);
  const { violations } = (await page.evaluate("axe.run()")) as { violations: { id: string; impact: string }[] };
  return violations.filter(({ impact }) => ["serious", "critical"].includes(impact)).map(({ id }) => id);
}
