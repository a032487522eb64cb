// @module-tag deep
// A change of any control must reach the saved question, and a page that opens that question must show it. The controls are
// those that the page renders, so a new one needs no entry here.
import { isDeepStrictEqual } from "node:util";
import { beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { parse } from "yaml";
import { chooseView } from "../../src/web/engine/question/showQuestion.js";
import { VIEWS } from "../../src/web/forms/views.js";
import { createWorkbook } from "../importers/inventory/workbook.js";
import { launchBrowser } from "../report/charts/browserHelpers.js";
import type { Files } from "./askPage.js";
import { findButton, openPage, waitForPlayback } from "./pageDriver.js";
import { field, openFiles, saveQuestion, showView } from "./pageQuestion.js";
import {
  openWithoutBrowser,
  type PageWithoutBrowser,
  type Reply,
  type Respond,
  startEngine,
} from "./pageWithoutBrowser.js";

const listVms = (count: number) => [
  ["Name", "Count", "vCPUs", "Memory (GB)", "Cluster", "Disk (GB)"],
  ["web", count, 4, 8, "north", 60],
  ["db", 2, 8, 64, "south", 900],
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

const QUESTION = `needs: {downtimeCost: $900/h, constraints: {architectures: [single, active-passive], repairContracts: [four-hour]}}
run: {architecture: active-passive, mtbf: 30d, detection: {heartbeat: {every: 1s, misses: 3}}}
compare:
  designs: [{architecture: single, mtbf: 30d}, {architecture: active-passive, mtbf: 30d}]
  architectures: [single, active-passive]
capacity: {capacityPerNode: 500/s}
tables: {inventory: vms.xlsx, quotes: [dell.csv, hpe.csv], tiers: tiers.csv, applications: bia.csv, load: load.csv}
`;

/** A load, a platform and the usual safeguards each add controls to Simulate. */
const POOL = `run:
  architecture: active-active
  platform: {name: haproxy}
  safeguards: true
  service: {demand: 3/s, capacityPerNode: 5/s}
  requests: {timeout: 2s, retries: 1}
  mtbf: 30d
`;

const QUESTIONS = {
  "a pair in Simulate": QUESTION,
  "a pool in Simulate": POOL,
  ...Object.fromEntries(
    Object.entries(VIEWS).map(([view, { tab }]) => [
      `${view} in ${tab}`,
      `${chooseView(QUESTION, view)}x-tab: ${tab}\n`,
    ]),
  ),
};

/** The controls that choose what to play or to add, and state nothing. */
const DISPLAY_ONLY = /^(Playback time|Fault to inject|Fault duration|Add a column)$/;
/** The controls that do not keep showing what was entered. */
const ONE_WAY = /^(The file holds|Any key)/;

/** What to type where a field has no hint that begins with "such as". */
const VALUES: readonly (readonly [label: RegExp, text: string])[] = [
  [/^(Tier|Application) of/, "Renamed"],
  [/^Match of/, "web"],
  [/RTO|back within/, "9h"],
  [/RPO|Data lost/, "27h"],
  [/Downtime cost|Cost per hour/, "$700/h"],
  [/Data size/, "300GB"],
  [/Budget/, "$20k/y"],
  [/Growth/, "7%"],
  [/Certainty|success rate/, "95%"],
  [/Restore rate/, "300MB/s"],
  [/Plan ahead/, "2y"],
  [/Load that one host/, "400/s"],
  [/Demand/, "4/s"],
  [/inter$|timeout[A-Z]/, "3s"],
  [/asks$/, "answer"],
  [/: check$/, "false"],
  [/MTBF/, "20d"],
  [/Repair contract/, "four-hour"],
  [/Failover time|Restart time|Client timeout|MTTR/, "9min"],
];

/** The calls of the engine that take seconds, and those of them whose results offer no control. */
const JOB = /^(answer|judge|findService|compute)/;
const PICTURE = /^(drawChart|extendMap|tabulate)/;

/** Opens a question with the tables that it names. The page would add any other to the question. */
const addTables = (saved: Files): Files => ({
  ...Object.fromEntries(Object.entries(TABLES).filter(([name]) => saved["question.yaml"].includes(name))),
  ...saved,
});

/** One control of each kind, with what to enter in the browser. */
const ONE_OF_EACH_KIND = [
  { tab: "Simulate", kind: "select-one", label: /^Fencing/, value: "on" },
  { tab: "Simulate", kind: "range", label: /^Nodes/, value: "3" },
  { tab: "Simulate", kind: "text", label: "Restart time", value: "77s" },
  { tab: "Simulate", kind: "radio", label: /^production/, value: "true" },
  { tab: "Decide", kind: "text", label: "RTO of tier 1", value: "9h" },
  { tab: "Buy", kind: "checkbox", label: "Proxmox VE", value: "true" },
  { tab: "Buy", kind: "text", label: "Growth a year", value: "7%" },
  { tab: "Buy", kind: "select-one", label: /^Disk \(GB\)/, value: "ignore" },
];

const isTicked = (kind: string): boolean => kind === "checkbox" || kind === "radio";

describe("without a browser", () => {
  let engine: ReturnType<typeof startEngine>;
  beforeAll(() => {
    engine = startEngine();
    return engine.stop;
  });

  /** Returns the first text of a control's label. What follows it may be the value. */
  function readLabel(element): string {
    const label = element.closest("label") ?? element.previousElementSibling;
    return [...label.childNodes].map(({ textContent }) => textContent.trim()).find(Boolean);
  }

  /** Lists the controls of the tab on display. An `id` tells apart those that have the same label. */
  function listControls({ document }: PageWithoutBrowser) {
    const seen: string[] = [];
    return [...document.querySelectorAll("main input, main select, main textarea")]
      .filter(({ hidden, disabled }) => !hidden && !disabled)
      .map((element) => {
        const label = element.getAttribute("aria-label") ?? readLabel(element);
        seen.push(label);
        return {
          element,
          label,
          id: `${label} ${seen.filter((other) => other === label).length}`,
          kind: element.type,
          value: isTicked(element.type) ? `${element.checked}` : element.value,
          options: [...(element.options ?? [])].map(({ value }) => value),
        };
      });
  }

  type Control = ReturnType<typeof listControls>[number];

  const find = (page: PageWithoutBrowser, { id }: Control) => listControls(page).find((one) => one.id === id);

  function chooseValue({ element, label, kind, value, options }: Control): string {
    if (kind === "textarea") return `${value}seed: 77\n`;
    if (kind === "range") return `${Number(value) + (value === element.max ? -1 : 1) * Number(element.step || 1)}`;
    if (kind === "select-one") return options.includes("ignore") ? "ignore" : options.findLast((one) => one !== value);
    return /^such as ([^,]*)/.exec(element.placeholder)?.[1] ?? VALUES.find(([one]) => one.test(label))?.[1] ?? "3";
  }

  async function change(page: PageWithoutBrowser, control: Control): Promise<void> {
    const { element, kind } = control;
    if (isTicked(kind)) element.checked = !element.checked;
    else element.value = chooseValue(control);
    await page.fire(element, "input", "change");
    if (kind === "textarea") await page.press("Apply changes");
  }

  it.each(Object.entries(QUESTIONS))("every control of %s is saved, and shown after opening", async (_, question) => {
    // Answers offer controls too. Each job is computed once, and its result stands in for those of the changed questions.
    const replies = new Map<string, Promise<Reply>>();
    // The pool needs no answer, since only the controls that the pair lacks are checked there.
    let startsJobs = question !== POOL;
    const respond: Respond = async (call) => {
      const [name] = call;
      const isJob = JOB.test(name);
      if (PICTURE.test(name) || (isJob && !startsJobs && !replies.has(name))) return { problem: "skipped" };
      const key = isJob ? name : JSON.stringify(call);
      if (!replies.has(key)) replies.set(key, engine.respond(call));
      return replies.get(key);
    };

    const editor = await openWithoutBrowser(respond, addTables({ "question.yaml": question }));
    startsJobs = false;
    const start = await editor.saveQuestion();
    const reader = await openWithoutBrowser(
      respond,
      addTables(question === POOL ? { "question.yaml": QUESTION } : start),
    );
    const ofPair = question === POOL ? listControls(reader).map(({ id }) => id) : [];
    const lead = editor.document.querySelector(".lead");
    expect(lead.querySelector(".conclusion"), lead.textContent).not.toBeNull();
    // The rows of a table are alike, and so are the columns and the roles of the files.
    const all = listControls(editor);
    const columns = all.filter(({ options }) => options.includes("ignore"));
    const controls = all.filter(
      (control) =>
        !ofPair.includes(control.id) &&
        !DISPLAY_ONLY.test(control.label) &&
        !/ of (tier|application) 2 |^The file holds [2-9]/.test(control.id) &&
        !(control.kind === "radio" && control.value === "true") &&
        !columns.slice(0, -1).includes(control),
    );
    expect(controls.length).toBeGreaterThan(9);

    // Open tables stay, so they are opened again only around a change to them.
    let hadOtherTables = false;
    for (const control of controls) {
      const { label, kind } = control;
      expect.soft(["textarea", ...ONE_OF_EACH_KIND.map((one) => one.kind)], `the kind of ${label}`).toContain(kind);
      await editor.openFiles(hadOtherTables ? addTables(start) : start);
      const fresh = find(editor, control);
      expect(fresh, label).toBeDefined();
      // In Simulate, a value for a default becomes a part of the scenario.
      const isAbsorbed = fresh.element.closest(".own-values") && editor.document.querySelector(".theatre");
      await change(editor, fresh);
      const value = find(editor, control)?.value;
      const saved = await editor.saveQuestion();
      expect.soft(saved, `${label} is saved`).not.toEqual(start);

      const hasOtherTables = !isDeepStrictEqual(parse(saved["question.yaml"]).tables, parse(question).tables);
      await reader.openFiles(hadOtherTables || hasOtherTables ? addTables(saved) : saved);
      hadOtherTables = hasOtherTables;
      if (ONE_WAY.test(label) || isAbsorbed || kind === "textarea") {
        expect
          .soft((await reader.saveQuestion())["question.yaml"], `${label} is saved again`)
          .toBe(saved["question.yaml"]);
        continue;
      }
      expect.soft([undefined, control.value], `${label} changes`).not.toContain(value);
      expect.soft(find(reader, control)?.value, `${label} after opening`).toBe(value);
    }
  });

  const respondWithoutJobs: Respond = async (call) =>
    JOB.test(call[0]) ? { problem: "skipped" } : engine.respond(call);

  it("Undo brings back a removed table, and all that Start over has removed", async () => {
    const page = await openWithoutBrowser(
      respondWithoutJobs,
      addTables({ "question.yaml": QUESTIONS["inventory in buy"] }),
    );
    const start = await page.saveQuestion();
    for (const label of ["dell.csv ×", "Start over"]) {
      const files = page.document.querySelector(".read-files").textContent;
      await page.press(label);
      expect(page.document.querySelector(".read-files")?.textContent).not.toBe(files);
      await page.press("Undo");
      expect(page.document.querySelector(".read-files").textContent).toBe(files);
      expect(await page.saveQuestion()).toEqual(start);
    }
  });

  it("Open files reads a question in Windows-1252", async () => {
    const bytes = Buffer.from("# B\xfcro \x96 5 \x80\nneeds: {objectives: {rto: 4h}}\n", "latin1");
    const page = await openWithoutBrowser(respondWithoutJobs, { "q.yaml": bytes });
    expect((await page.saveQuestion())["question.yaml"]).toContain("# Büro – 5 €");
  });
});

/** Runs in the page, and keeps it from starting any job but the first estimate of Simulate. */
function skipJobs(): void {
  const { postMessage } = Worker.prototype;
  Worker.prototype.postMessage = function (call) {
    postMessage.call(this, /^(answer|judge|findService|extendMap)/.test(call[0]) ? ["ping", []] : call);
  };
}

it("in Chromium, a control of each kind survives a reload, and saving and opening", { tags: "chromium" }, async () => {
  const chromium = await launchBrowser();
  onTestFinished(() => chromium.close());
  const page = await openPage(chromium);
  await page.addInitScript(skipJobs);
  await page.evaluate(skipJobs);
  await openFiles(page, addTables({ "question.yaml": chooseView(chooseView(QUESTION, "site"), "inventory") }));

  async function visitControls(visit: (locator, control: (typeof ONE_OF_EACH_KIND)[number]) => Promise<void>) {
    for (const [i, control] of ONE_OF_EACH_KIND.entries()) {
      if (control.tab !== ONE_OF_EACH_KIND[i - 1]?.tab) await showView(page, control.tab);
      const locator = field(page, control.label).first();
      await locator.evaluate((element) => element.closest("details")?.setAttribute("open", ""));
      await visit(locator, control);
      await waitForPlayback(page);
    }
  }
  const expectValues = () =>
    visitControls(async (locator, { kind, label, value }) =>
      expect(`${await (isTicked(kind) ? locator.isChecked() : locator.inputValue())}`, `${label}`).toBe(value),
    );

  await visitControls(async (locator, { kind, value }) => {
    if (isTicked(kind)) await locator.click();
    else if (kind === "select-one") await locator.selectOption(value);
    else await locator.fill(value);
    await locator.blur();
  });
  const saved = await saveQuestion(page);
  await page.reload();
  await expectValues();
  await findButton(page, "Start over").click();
  await openFiles(page, addTables(saved));
  await expectValues();
});
