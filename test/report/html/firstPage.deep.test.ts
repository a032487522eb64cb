// @module-tag deep
import { readFileSync } from "node:fs";
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { report } from "../../../src/api/htmlReport.js";
import type { PlanResult } from "../../../src/results/planResultSchema.js";
import { sampleCases } from "../../sampling.js";
import { launchBrowser } from "../charts/browserHelpers.js";
import { buildExampleMap } from "../charts/exampleMap.js";
import { readStoredPlan } from "../storedPlans.js";

/** Makes every list of a plan longer than the first page can hold, and its title several lines long. */
function lengthen(result: PlanResult): PlanResult {
  const repeat = <T>(items: readonly T[]): T[] => Array.from({ length: 8 }, () => items).flat();
  const recommendation = result.recommendation!;
  const wouldChangeIf = repeat(recommendation.wouldChangeIf).map((point, i) => ({
    ...point,
    text: `${i}. ${point.text}`,
  }));
  return {
    ...result,
    scenario: "What should the order and billing systems of all our European subsidiaries run on? ".repeat(3),
    notCovered: repeat(result.notCovered!),
    options: repeat(result.options),
    hazards: [
      "Because you allow more than one site, all targets and figures cover the loss of a site: once every 50 years, for 30d on average.",
    ],
    recommendation: {
      ...recommendation,
      wouldChangeIf,
      takesForGranted: repeat(wouldChangeIf.map(({ text }) => text)),
    },
  };
}

const PLANS: Readonly<Record<string, () => PlanResult>> = {
  "two regions and no downtime cost": () => readStoredPlan("region-outage-rto-1h"),
  "36 nodes": () => readStoredPlan("fleet-spares-repair-40h"),
  "a current setup and a downtime cost": () => readStoredPlan("upgrade"),
  "a lost site, a current setup and a faster option": () => lengthen(readStoredPlan("lost-site")),
  "too small a budget": () => readStoredPlan("over-budget"),
  "no feasible option": () => readStoredPlan("out-of-reach"),
  "five targets, many risks and a long title": () => lengthen(readStoredPlan("five-targets")),
};

const MAP = buildExampleMap("5432111111111", ...Array<string>(13).fill("1111111110000"));

/** The widest font that a report falls back to. */
const WIDE_FONT_CSS = ["", "-Bold"]
  .map((kind) => {
    const data = readFileSync(`fonts/DejaVuSans${kind}.ttf`).toString("base64");
    return `@font-face { font-family: Wide; font-weight: ${kind ? "bold" : "normal"}; src: url(data:font/ttf;base64,${data}); }`;
  })
  .join("\n");

/** A4 is 210 mm wide, and each margin 11 mm. */
const A4_TEXT_WIDTH_PX = Math.floor((188 * 96) / 25.4);

/** Runs in the page, and lists the visible texts that are under 9 pt, or 12 px, after a chart's scaling. */
function listSmallTexts(): string[] {
  return [...document.querySelectorAll("main *")]
    .filter((one) => one.checkVisibility() && [...one.childNodes].some(({ nodeValue }) => nodeValue?.trim()))
    .filter((one) => {
      const { a = 1, b = 0 } = one.getScreenCTM?.() ?? {};
      return Number.parseFloat(getComputedStyle(one).fontSize) * Math.hypot(a, b) < 11.99;
    })
    .map(({ textContent }) => textContent);
}

describe("a plan's report, printed", { tags: "chromium" }, () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await launchBrowser();
  });
  afterAll(() => browser?.close());

  it.each(sampleCases(7, Object.entries(PLANS)))(
    "has at most four pages with its map, and no type under 9 pt, on A4 and Letter, with %s",
    async (_, create) => {
      const page = await browser.newPage({ viewport: { width: 375, height: 700 } });
      await page.setContent(await report({ ...create(), map: MAP }));
      expect(await page.evaluate("document.documentElement.scrollWidth"), "on a phone").toBe(375);
      const countPages = async (format: string) =>
        (await page.pdf({ format })).toString("latin1").match(/\/Type \/Page\b/g)!.length;
      await page.addStyleTag({ content: `${WIDE_FONT_CSS} body { font-family: Wide; }` });
      await page.evaluate("document.fonts.ready");
      for (const format of ["A4", "Letter"]) expect(await countPages(format), format).toBeLessThanOrEqual(4);
      await page.emulateMedia({ media: "print" });
      await page.setViewportSize({ width: A4_TEXT_WIDTH_PX, height: 1000 });
      // A browser shrinks a page that is wider than the paper.
      expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(A4_TEXT_WIDTH_PX);
      expect(await page.evaluate(listSmallTexts)).toEqual([]);
    },
  );
});
