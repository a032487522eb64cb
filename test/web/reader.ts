import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser, BrowserContextOptions, Locator, Page } from "playwright-core";

export const EMPTY = pathToFileURL(resolve(import.meta.dirname, "../../dist/page/hasim.html")).href;

/** Only a guard against hanging. */
const PATIENCE = 120_000;

/** Opens the page, by default with reduced motion, and collects its console messages, errors and network requests. */
export async function visit(inside: Browser, address: string, options: BrowserContextOptions = {}) {
  const permissions = ["clipboard-read", "clipboard-write"];
  const page = await inside.newPage({
    viewport: { width: 1280, height: 800 },
    reducedMotion: "reduce",
    permissions,
    ...options,
  });
  const troubles: string[] = [];
  page.setDefaultTimeout(PATIENCE);
  page.on("console", (message) => troubles.push(message.text()));
  page.on("pageerror", (error) => troubles.push(error.message));
  page.on("request", (request) => {
    if (!request.isNavigationRequest() && !/^(blob|data):/.test(request.url())) troubles.push(request.url());
  });
  await page.goto(address);
  await staged(page);
  if ((await page.locator(".stage").count()) === 0) throw new Error(await textOf(page, ".notice"));
  return { page, troubles };
}

/** Waits until the playback reflects every change. */
export const staged = (page: Page) => page.locator("main[aria-busy=false]").waitFor();
/** Waits until all metrics are final. */
export const refined = (page: Page) => page.locator("body:not(:has([aria-busy=true]))").waitFor();

export const button = (page: Page, name: string): Locator => page.getByRole("button", { name });
export const textOf = (page: Page, selector: string): Promise<string> => page.locator(selector).innerText();

/** Clicks a download button and returns the path of the downloaded file. */
export async function saved(page: Page, name: string): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, name).dispatchEvent("click")]);
  return download.path();
}

export interface Hands {
  press(target: Locator): Promise<void>;
  choose(list: Locator, option: string): Promise<void>;
  /** Moves a slider one step to the right. */
  raise(slider: Locator): Promise<void>;
}

const THUMB = 16;

export const clicks: Hands = {
  async press(target) {
    await target.click();
    await staged(target.page());
  },
  async choose(list, option) {
    await list.selectOption(option);
    await staged(list.page());
  },
  async raise(slider) {
    const share = await slider.evaluate(({ value, step, min, max }) => (+value + +step - min) / (max - min));
    const { width, height } = (await slider.boundingBox())!;
    await slider.click({ position: { x: THUMB / 2 + share * (width - THUMB), y: height / 2 } });
    await staged(slider.page());
  },
};

/** Moves the focus to an element with Tab or Shift+Tab, and presses a key there. */
async function keyOn(target: Locator, key: string): Promise<void> {
  const { keyboard } = target.page();
  const element = (await target.elementHandle())!;
  for (let tabs = 0; ; tabs++) {
    const way = await element.evaluate((one) => document.activeElement.compareDocumentPosition(one));
    if (way === 0) break;
    if (tabs > 80) throw new Error(`no key reaches ${target}`);
    await keyboard.press(way & PRECEDING ? "Shift+Tab" : "Tab");
  }
  await keyboard.press(key);
  await staged(target.page());
}

const PRECEDING = 2;

export const keys: Hands = {
  press: (target) => keyOn(target, "Enter"),
  async choose(list, option) {
    for (let steps = 0; steps < 20 && (await list.inputValue()) !== option; steps++) await keyOn(list, "ArrowDown");
  },
  raise: (slider) => keyOn(slider, "ArrowRight"),
};
