// @module-tag deep
import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import {
  formatAvailabilityEstimate,
  formatDurationEstimate,
  formatYearlyRateEstimate,
} from "../../../src/input/format/estimates.js";
import { formatMoneyAmount } from "../../../src/input/format/numbers.js";
import { formatAvailability } from "../../../src/input/units/fraction.js";
import { formatCandidate } from "../../../src/planner/designs/candidateNames.js";
import { capitalize } from "../../../src/report/format/labels.js";
import type { CandidateResult } from "../../../src/results/planResultSchema.js";
import type { RunResult } from "../../../src/results/runResult.js";
import { findAccessibilityViolations, launchBrowser, openInBrowser } from "../../report/charts/browserHelpers.js";
import { INSIDER_WORDS } from "../../report/html/reportHelpers.js";
import { sampleCases } from "../../sampling.js";
import { includeVariedDefaults, runHasim } from "../runCli.js";

includeVariedDefaults();

const file = (name: string) => fileURLToPath(new URL(`../../../scenarios/${name}.yaml`, import.meta.url));
const two = ["--availability", "99.9%", "--zones", "2"];
const few = ["--method", "monte-carlo", "--runs", "50"];

/** A command for each kind of result, and the values from `--json` that its report must contain. */
// biome-ignore lint/suspicious/noExplicitAny: what JSON.parse gives.
const REPORTS: [string, string[], (json: any) => string[]][] = [
  [
    "run",
    ["run", file("postgres-two-node"), ...few],
    ({ perService, outageDuration, objectives, cost, assumptions }) => [
      formatAvailabilityEstimate(perService.unavailability),
      formatDurationEstimate(perService.downtimePerYear),
      formatYearlyRateEstimate(perService.outagesPerYear),
      formatDurationEstimate(outageDuration.p95),
      objectives[0].got,
      formatMoneyAmount(cost.infrastructure, cost.currency),
      ...assumptions.map(({ source }: { source: string }) => source),
    ],
  ],
  [
    "run of a stack",
    ["run", file("stack/web-and-database-tiers"), ...few],
    ({ unavailability, outagesPerYear }) => [
      formatAvailabilityEstimate(unavailability),
      formatYearlyRateEstimate(outagesPerYear),
    ],
  ],
  [
    "compare",
    ["compare", "--arch", "active-passive,n+1", ...few],
    ({ results }) => results.map(({ perService }: RunResult) => formatDurationEstimate(perService.downtimePerYear)),
  ],
  [
    "plan",
    ["plan", file("decisions/rebuild-script")],
    ({ recommendation, candidates }) => [
      ...recommendation.reasons,
      ...candidates.map((candidate: CandidateResult) => capitalize(formatCandidate(candidate))),
    ],
  ],
  [
    "sweep",
    ["sweep", "--arch", "active-active", "--vary", "nodes=2,3", "--vary", "repair=4h,8h", "--availability", "99.9%"],
    ({ points }) =>
      points.map(({ result }: { result: RunResult }) => formatDurationEstimate(result.perService.downtimePerYear)),
  ],
  [
    "capacity",
    [..."capacity --demand 9/s --capacity-per-node 5/s --growth 50% --horizon 2y".split(" "), ...two],
    ({ steps, unavailability, assumptions }) => [
      `With the final ${steps.at(-1).nodes} nodes`,
      formatAvailability(1 - unavailability.mean),
      ...assumptions.map(({ source }: { source: string }) => source),
    ],
  ],
  [
    "drill",
    ["drill", file("drills/two-node-split-brain")],
    ({ thresholds }) => [
      `${thresholds[0].expression} time in split brain 1m 55s`,
      "Two nodes accepted writes at the same time for 1m 55s (split brain)",
    ],
  ],
];

/** The height of Letter minus its margins, in CSS pixels. A4 is taller. */
const LETTER_HEIGHT = 950;

/** Collapses whitespace, so that line breaks do not matter. */
const normalizeSpaces = (text: string) => text.replaceAll(/\s+/g, " ");

describe("--report, opened in a browser", { tags: "chromium" }, () => {
  const folder = mkdtempSync(join(tmpdir(), "hasim-reports-"));
  let browser: Browser;
  beforeAll(async () => {
    browser = await launchBrowser();
  });
  afterAll(() => browser?.close());

  it.each(sampleCases(7, REPORTS))(
    "%s: is readable on screen and in print, and agrees with --json",
    async (name, args, expected) => {
      const path = join(folder, `${name}.html`);
      const { stdout, stderr } = await runHasim([...args, "--json", "--report", path]);
      expect(stderr).toBe("");
      const { page, troubles } = await openInBrowser(browser, path);
      expect(await page.evaluate("document.body.innerText"), "what is not folded away").not.toMatch(INSIDER_WORDS);
      await page.evaluate(`for (const part of document.querySelectorAll("details")) part.open = true`);
      const text = normalizeSpaces((await page.evaluate("document.body.innerText")) as string);
      for (const value of expected(JSON.parse(stdout))) expect(text).toContain(normalizeSpaces(value));
      expect(text).toMatch(/(Limits|What could make this wrong) .* Appendix A\. .* How to reproduce this report/);
      expect(await findAccessibilityViolations(page)).toEqual([]);
      // At the width of A4 minus its margins, nothing overflows and no row is split across pages.
      await page.emulateMedia({ media: "print" });
      await page.setViewportSize({ width: 680, height: 900 });
      const cut = `[...document.querySelectorAll("table, svg, pre")].filter((part) => part.getBoundingClientRect().right > 681).length
      + [...document.querySelectorAll("tr")].filter((row) => getComputedStyle(row).breakInside !== "avoid").length`;
      expect(await page.evaluate(cut)).toBe(0);
      const summary = (await page.locator("#summary").boundingBox())!;
      // A decision paper keeps its type size, so the reasons that follow its choices can continue on the second page.
      const end = name === "plan" ? (await page.locator("#summary .table").last().boundingBox())! : summary;
      expect(end.y + end.height - summary.y, "the first page").toBeLessThanOrEqual(LETTER_HEIGHT);
      expect((await page.pdf({ preferCSSPageSize: true })).length).toBeGreaterThan(10_000);
      expect(troubles).toEqual([]);
    },
  );

  it("the plan of a stack prints on two pages, without what is folded away", async () => {
    const path = join(folder, "stack-plan.html");
    await runHasim(["plan", file("decisions/application-budget-25k"), "--report", path]);
    const { page } = await openInBrowser(browser, path);
    const appendix = page.getByText(/^Appendix .\. All changes$/);
    await appendix.click();
    const changes = page.getByText("Each change by itself");
    expect(await changes.isVisible()).toBe(true);
    await appendix.click();
    await page.emulateMedia({ media: "print" });
    expect(await appendix.isVisible()).toBe(false);
    const pdf = (await page.pdf({ format: "Letter" })).toString("latin1");
    expect(pdf.match(/\/Type \/Page\b/g)!.length).toBe(2);
  });
});
