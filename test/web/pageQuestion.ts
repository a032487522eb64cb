// Saves and opens the page's question, and holds its tabs against the commands.
import { readFileSync } from "node:fs";
import type { Download, Page } from "playwright-core";
import { expect, vi } from "vitest";
import { runHasim } from "../cli/runCli.js";
import type { Files } from "./askPage.js";
import { findButton, waitForPlayback } from "./pageDriver.js";

export const field = (page: Page, label: string | RegExp) => page.getByLabel(label, { exact: true });

export async function showView(page: Page, tab: string, subject?: string): Promise<void> {
  await page.getByRole("tab", { name: tab }).click();
  if (subject) await page.locator(".segments").getByRole("button", { name: subject }).click();
  await waitForPlayback(page);
}

/** Returns the files of Save question, by their names. */
export async function saveQuestion(page: Page): Promise<Record<string, string>> {
  const downloads: Download[] = [];
  const collect = (download: Download) => downloads.push(download);
  page.on("download", collect);
  const count = await page.evaluate(async () => {
    const { click } = HTMLAnchorElement.prototype;
    let clicks = 0;
    HTMLAnchorElement.prototype.click = function () {
      clicks++;
      click.call(this);
    };
    [...document.querySelectorAll("header button")].find((button) => button.textContent === "Save question").click();
    do await new Promise((done) => setTimeout(done, 20));
    while (document.querySelector("main").ariaBusy === "true");
    HTMLAnchorElement.prototype.click = click;
    return clicks;
  });
  await expect.poll(() => downloads.length, { timeout: 60_000 }).toBe(count);
  page.off("download", collect);
  await findButton(page, "Close").click();
  const read = async (download: Download) => [
    download.suggestedFilename(),
    readFileSync(await download.path(), "utf8"),
  ];
  return Object.fromEntries(await Promise.all(downloads.map(read)));
}

export async function openFiles(page: Page, files: Files): Promise<void> {
  const chosen = Object.entries(files).map(([name, content]) => ({ name, mimeType: "", buffer: Buffer.from(content) }));
  await page.locator("header input[type=file]").setInputFiles(chosen);
  await waitForPlayback(page);
}

const squeeze = (text: string) => text.replace(/\s+/g, "");
/** Only the terminal names its exit code, and points to flags, as in "(see --site-loss-every)" or "(assumed: 72h; see --cloud)". */
const omitTerminalWords = (squeezed: string) =>
  squeezed.replace(/,sotheexitcodeis1|\((see)?--[a-z-]+\)|;see--[a-z-]+(?=\))/g, "");

const COMMANDS = { Simulate: "run", Compare: "compare", Decide: "plan", Buy: "capacity" };

/** Waits for the answer of the tab. Returns its sentences and the figures of its tables, or nothing if it refuses its input. */
async function readAnswer(page: Page): Promise<string[]> {
  await page.locator("main[aria-busy=false]:not(:has(:is(.lead, .figures)[aria-busy=true]))").waitFor();
  if ((await page.locator(".lead .problems, .lead h1.muted, #refused-title").count()) > 0) return [];
  const sentences =
    ":is(.lead:not(.answer, :has(~ * [aria-label=Reasons])) .conclusion > *, .answer .conclusion p, .figures > .conclusion)";
  const texts = await page.locator(`${sentences}, :is(.figures, .long-run) .tables td.number`).allInnerTexts();
  return texts.map((text) => squeeze(text).replace(/^(PASS|FAIL|INCONCLUSIVE)/, ""));
}

/**
 * Saves the question, and checks that the command of the tab prints the tab's answer for it, or refuses it as the tab does.
 * @param files the user's tables.
 * @returns what the command has printed.
 */
export async function expectSameAsCommand(page: Page, files: Files = {}): Promise<string> {
  const answer = await readAnswer(page);
  const tab = await page.getByRole("tab", { selected: true }).locator("b").innerText();
  const saved = await saveQuestion(page);
  // A narrow terminal wraps the cells of a table.
  vi.stubEnv("COLUMNS", "200");
  const { code, stdout, stderr } = await runHasim([COMMANDS[tab], "question.yaml"], { ...files, ...saved }).finally(
    () => vi.unstubAllEnvs(),
  );
  const context = `${saved["question.yaml"]}\n${stderr}`;
  expect(code === 2, context).toBe(answer.length === 0);
  // Where the page names a field, in quotes, the command names a flag.
  const clauses = answer.flatMap((text) => text.split(/;|\.(?=[A-Z])/)).filter((text) => !text.includes("“"));
  for (const text of clauses) expect(omitTerminalWords(squeeze(stdout)), context).toContain(text);
  return stdout;
}
