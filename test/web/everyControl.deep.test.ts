// @module-tag deep
// Changes each control that the page has, and checks that saving, opening and reloading keep it. For a sample, and for all
// controls before a release, the answer must also stay the same, and be that of the command.
import type { Browser, Locator, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { includeVariedDefaults } from "../cli/runCli.js";
import { createWorkbook } from "../importers/inventory/workbook.js";
import { launchBrowser } from "../report/charts/browserHelpers.js";
import { sampleCases } from "../sampling.js";
import { DEFAULT_PAGE_URL, findButton, openPage, waitForPlayback } from "./pageDriver.js";
import { expectSameAsCommand, openFiles, readAnswer, saveQuestion, showView } from "./pageQuestion.js";

includeVariedDefaults();

const listVms = (count: number) => [
  ["Name", "Count", "vCPUs", "Memory (GB)", "Disk (GB)", "Cluster"],
  ["web", count, 4, 8, 60, "north"],
  ["db", 2, 8, 64, 900, "south"],
];
const DAYS = Array.from({ length: 28 }, (_, i) => `2026-01-${`${i + 1}`.padStart(2, "0")}T12:00:00Z,${1000 + 3 * i}`);

const TABLES = {
  "vms.xlsx": createWorkbook({ Now: listVms(6), Later: { rows: listVms(60), state: "hidden" } }),
  "dell.csv": "Name,Cores,Memory (GB),Price\nR660,24,384,$13500\n",
  "hpe.csv": "Name,Cores,Memory (GB),Price\nDL380,48,768,$24000\n",
  "tiers.csv": "Tier,Match,RTO,RPO\nCore,db,12h,26h\nOther,*,4d,26h\n",
  "bia.csv": "Application,Cost per hour,RTO,Data size\nERP,$3000,8h,1 TB\nWiki,$20,14d,50 GB\n",
  "load.csv": `time,requests per second\n${DAYS.join("\n")}\n`,
};

const QUESTION = `needs: {downtimeCost: $900/h}
run: {architecture: active-passive, mtbf: 30d, detection: {heartbeat: {every: 1s, misses: 3}}}
compare:
  designs: [{architecture: single, mtbf: 30d}, {architecture: active-passive, mtbf: 30d}]
  architectures: [single, active-passive]
capacity: {capacityPerNode: 500/s}
tables: {inventory: vms.xlsx, quotes: [dell.csv, hpe.csv], tiers: tiers.csv, applications: bia.csv, load: load.csv}
`;

/** The controls that choose what to play or to add, and state nothing. */
const DISPLAY_ONLY = /^(Playback time|Fault to inject|Fault duration|Add a column)$/;

/** What to type where a field has no example. A new field needs an entry here, or a hint that begins with "such as". */
const VALUES: readonly (readonly [label: RegExp, text: string])[] = [
  [/^(Tier|Application) of/, "Renamed"],
  [/^Match of/, "web"],
  [/RTO|back within/, "9h"],
  [/RPO|Data lost/, "27h"],
  [/Downtime cost|Cost per hour/, "$700/h"],
  [/Data size/, "300GB"],
  [/Budget/, "$20k/y"],
  [/Services to run|People|Hosts already|Spare hosts|vCPUs per core|Random seed/, "3"],
  [/Growth/, "7%"],
  [/Certainty|success rate/, "95%"],
  [/Restore rate/, "300MB/s"],
  [/Plan ahead/, "2y"],
  [/Load that one host/, "400/s"],
  [/MTBF/, "20d"],
  [/Failover time|Restart time|repair|MTTR/i, "9min"],
];
const EXACT_VALUES: Readonly<Record<string, string>> = {
  "Repair contract": "four-hour",
  "Hosts that you keep": "2",
};

interface Control {
  readonly label: string;
  /** Which of the controls with that label it is. */
  readonly nth: number;
  readonly kind: string;
  readonly value: string;
  readonly hint: string;
  readonly options: readonly string[];
}

const CONTROLS = "main :is(input, select):not([hidden], :disabled)";

/** Unfolds everything, and lists the controls of the tab in their order. */
const listControls = (page: Page): Promise<Control[]> =>
  page.evaluate((selector) => {
    // A locator would find them in an earlier task, after which the page may have replaced one.
    const elements = [...document.querySelectorAll(selector)];
    for (const fold of document.querySelectorAll("details")) fold.open = true;
    const labels = elements.map((element) => {
      const label = element.labels[0]?.cloneNode(true);
      for (const inner of label?.querySelectorAll("select, input, small, .slider b, td") ?? []) inner.remove();
      return (element.ariaLabel ?? label.textContent).trim();
    });
    return elements.map((element, i) => ({
      label: labels[i],
      nth: labels.slice(0, i).filter((label) => label === labels[i]).length,
      kind: element.type,
      value: /checkbox|radio/.test(element.type) ? `${element.checked}` : element.value,
      hint: element.placeholder ?? "",
      options: [...(element.options ?? [])].map(({ value }) => value),
    }));
  }, CONTROLS);

async function find(page: Page, { label, nth }: Control): Promise<{ locator: Locator; now: Control | undefined }> {
  await page.locator("main[aria-busy=false]:not(:has(.read-files[aria-busy=true]))").waitFor();
  const all = await listControls(page);
  const index = all.findIndex((one) => one.label === label && one.nth === nth);
  return { locator: page.locator(CONTROLS).nth(index), now: all[index] };
}

async function change(locator: Locator, { label, kind, value, hint, options }: Control): Promise<void> {
  if (kind === "checkbox" || kind === "radio") return locator.click();
  if (kind === "range")
    return locator.press(value === (await locator.getAttribute("max")) ? "ArrowLeft" : "ArrowRight");
  if (kind === "select-one") {
    const others = options.filter((option) => option !== value);
    return void (await locator.selectOption(others.includes("ignore") ? "ignore" : others.at(-1)));
  }
  const text = EXACT_VALUES[label] ?? /^such as (.*)/.exec(hint)?.[1] ?? VALUES.find(([one]) => one.test(label))?.[1];
  expect(text, `a value for ${label}`).toBeDefined();
  await locator.fill(text);
  await locator.blur();
}

/** Runs in the page. While its flag is set, no job starts, since each would take a core for seconds. */
function allowSkippingJobs(): void {
  const { postMessage } = Worker.prototype;
  Worker.prototype.postMessage = function (call) {
    const isJob = /^(answer|judge|findService|tabulate)/.test(call[0]) && sessionStorage.skipsJobs;
    if (call[0] === "computeRefinedMetrics" && sessionStorage.skipsJobs) this.terminate();
    else postMessage.call(this, isJob || call[0] === "extendMap" ? ["ping", []] : call);
  };
}

describe("every control of the page, in Chromium", { tags: "chromium", timeout: 7_200_000 }, () => {
  let chromium: Browser;
  beforeAll(async () => {
    chromium = await launchBrowser();
  }, 120_000);
  afterAll(() => chromium.close(), 120_000);

  it.each([
    ["Simulate", undefined],
    ["Compare", "Architectures"],
    ["Compare", "Your designs"],
    ["Decide", "One service"],
    ["Decide", "Applications"],
    ["Decide", "A whole site"],
    ["Buy", "For VMs"],
    ["Buy", "For a load"],
  ])("in %s, %s", async (tab, subject) => {
    const page = await openPage(chromium, DEFAULT_PAGE_URL, { refinesMetrics: true });
    await page.addInitScript(allowSkippingJobs);
    const reload = async (skipsJobs: boolean) => {
      await page.evaluate((flag) => sessionStorage.setItem("skipsJobs", flag), skipsJobs ? "yes" : "");
      await page.reload();
      await waitForPlayback(page);
    };
    await reload(false);
    await openFiles(page, { ...TABLES, "question.yaml": QUESTION });
    await showView(page, tab, subject);
    expect(await readAnswer(page)).not.toEqual([]);
    const start = { ...TABLES, ...(await saveQuestion(page)) };
    // Only an answer offers these fields.
    const own = await page.locator(".own-values label").allInnerTexts();
    // The rows of a table are alike, and so are its columns.
    const controls = (await listControls(page)).filter(
      ({ label, kind, value, options }, i, all) =>
        !DISPLAY_ONLY.test(label) &&
        !/ of (tier|application) 2$/.test(label) &&
        !(kind === "radio" && value === "true") &&
        !(options.includes("ignore") && all[i + 1]?.options.includes("ignore")),
    );
    expect(controls.length).toBeGreaterThan(9);

    /** Returns the files that are saved after the change, and the value that the control then has. */
    async function changeAndSave(control: Control) {
      await openFiles(page, start);
      await change((await find(page, control)).locator, control);
      const { now } = await find(page, control);
      const saved = { ...TABLES, ...(await saveQuestion(page)) };
      return { saved, value: now?.value };
    }
    async function reopen(saved: typeof start) {
      await findButton(page, "Start over").click();
      // The page would add a table that the question no longer names.
      const named = Object.entries(saved).filter(
        ([name]) => name === "question.yaml" || saved["question.yaml"].includes(name),
      );
      await openFiles(page, Object.fromEntries(named));
    }

    for (const control of sampleCases(controls.length, controls)) {
      await openFiles(page, start);
      await readAnswer(page);
      const { saved } = await changeAndSave(control);
      const answer = await readAnswer(page);
      // If a change takes away the user's table, the tab shows an example, which is not saved.
      if ((await page.locator(".example-mark", { hasText: "example-" }).count()) > 0) continue;
      await expectSameAsCommand(page, TABLES);
      await reload(false);
      expect(await readAnswer(page), `${control.label} after a reload`).toEqual(answer);
      await reopen(saved);
      expect(await readAnswer(page), `${control.label} after opening`).toEqual(answer);
    }

    await reload(true);
    await openFiles(page, start);
    for (const control of controls) {
      if (!(await find(page, control)).now && (own.includes(control.label) || control.kind !== "text")) continue;
      const { saved, value } = await changeAndSave(control);
      expect.soft(saved, `${control.label} is saved`).not.toEqual(start);
      await reopen(saved);
      // These two do not keep showing what was entered.
      if (!/^(The file holds|Any key)/.test(control.label)) {
        expect.soft(value, `${control.label} changes`).not.toBe(control.value);
        expect.soft((await find(page, control)).now?.value, `${control.label} after opening`).toBe(value);
      }
      await openFiles(page, start);
    }
  });
});
