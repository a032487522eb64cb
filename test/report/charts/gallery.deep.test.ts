// @module-tag deep
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { IS_SOAK, sampleCases } from "../../sampling.js";
import { INSIDER_WORDS } from "../html/reportHelpers.js";
import { launchFullBrowser, openInBrowser } from "./browserHelpers.js";

/** The width of A4 minus its margins, in CSS pixels. Anything wider is scaled down in print. */
const PRINT_WIDTH = 700;
const MIN_FONT_SIZE = 11;

/** The axis titles, including units, that each chart must show. */
const AXES: Readonly<Record<string, readonly string[]>> = {
  overview: ["Cost/yr", "Downtime/yr", "A server fails", "The site is lost"],
  forecast: [expect.stringMatching(/^Downtime \(hours\/year\)/)],
  causes: [expect.stringMatching(/^Downtime \((seconds|minutes)\/year\)$/), "By phase", "By cause"],
  levers: ["Change in downtime (%)"],
  outages: ["1m", "1h"],
  years: ["Share of years"],
  layout: ["1", "2", "3"],
  failover: ["Time since the site was lost (hours)", "Failovers past this step"],
  checkpoints: ["Checkpoint interval (log scale)", "Useful time (goodput)"],
  services: ["Users"],
  downtime: ["Downtime/year", "Downtime by phase"],
  cost: ["Annual cost (USD)"],
  front: ["Infrastructure cost (USD/year)", "Downtime/year per service (log scale)", "Inconclusive", "Misses a target"],
  map: ["Recovery time objective (RTO)", "Cost of an hour of downtime", "Cost a year, without losses"],
  changes: ["Extra cost (USD/year)", "Downtime (hours/year)", "Budget $25,000", "Recommended", "Today"],
  after: ["Users", "failover 5m", "single point of failure"],
  sweep: ["coverage", "Downtime/year per service"],
  months: ["Downtime (share of the month)"],
  growth: ["Years from now", "Nodes"],
  demand: ["Years from now", "vCPUs", "Demand", "Usable capacity"],
  clusters: ["Limiting resource in use (%)"],
  timeline: [expect.stringMatching(/^Requests( per second)?$/), "Time since the drill began (minutes)"],
  recovery: ["Time from the fault until service is restored (seconds)", "Trials"],
  losses: ["1 in 100 years", "With the plan"],
  "recovery of a site": ["Time since the loss of the site", "VMs that are back (%)", "Today", "Core: 1h"],
};

/** The charts that take longest to compute, each with a pattern for its command. Only the soak draws them. */
const OMITTED = IS_SOAK
  ? {}
  : {
      map: "--draw map",
      growth: "^capacity --demand",
      checkpoints: "--draw checkpoints",
      "recovery of a site": "^plan scenarios/recovery",
      "twenty designs": "twenty designs",
    };
const DRAWN = Object.keys(AXES).filter((name) => !(name in OMITTED));

/** A finding has a verb or a figure, which the name of a topic, such as "Cost against downtime", has not. */
const FINDING = /\d|\b(is|are|has|can|cannot|wins|meets?|accept|collapses)\b/;

interface RenderedChartInfo {
  readonly name: string;
  readonly texts: readonly string[];
  readonly marks: number;
  readonly symbols: number;
  readonly width: number;
  readonly smallest: number;
  readonly overlapping: readonly string[];
  readonly cut: readonly string[];
}

/** Measures every chart on a page as the browser renders it. */
function measureCharts(page: Page): Promise<RenderedChartInfo[]> {
  return page.evaluate(() => {
    const root = globalThis as unknown as { document: { querySelectorAll(selector: string): Iterable<Shape> } };
    interface Box {
      left: number;
      right: number;
      top: number;
      bottom: number;
      width: number;
    }
    interface Shape {
      id: string;
      textContent: string;
      querySelectorAll(selector: string): Iterable<Shape>;
      closest(selector: string): Shape | null;
      getBoundingClientRect(): Box;
      getAttribute(name: string): string | null;
    }
    const overlap = (a: Box, b: Box) =>
      Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
      Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 3;
    return [...root.document.querySelectorAll("figure svg")]
      .filter((svg) => svg.getBoundingClientRect().width > 0)
      .map((svg) => {
        const frame = svg.getBoundingClientRect();
        const texts = [...svg.querySelectorAll("text")].map((text) => ({
          content: text.textContent,
          box: text.getBoundingClientRect(),
          // Axis labels that do not fit are present but hidden.
          isShown: text.getAttribute("opacity") !== "0",
          size: Number.parseFloat(text.getAttribute("font-size") ?? "0"),
        }));
        const visible = texts.filter(({ content: text, isShown }) => isShown && text.trim() !== "");
        return {
          name: svg.closest("figure")!.id,
          texts: visible.map(({ content: text }) => text),
          marks: [...svg.querySelectorAll(".role-mark path, .role-mark line")].length,
          symbols: [...svg.querySelectorAll(".mark-symbol.role-mark path")].length,
          width: frame.width,
          smallest: Math.min(...visible.map(({ size }) => size)),
          overlapping: visible.flatMap((a, i) =>
            visible.slice(i + 1).flatMap((b) => (overlap(a.box, b.box) ? [`${a.content} | ${b.content}`] : [])),
          ),
          cut: visible
            .filter(
              ({ box }) =>
                box.left < frame.left || box.right > frame.right || box.top < frame.top || box.bottom > frame.bottom,
            )
            .map(({ content: text }) => text),
        };
      });
  });
}

describe("the gallery, in a browser", { tags: "chromium" }, () => {
  const folder = mkdtempSync(join(tmpdir(), "hasim-gallery-"));
  const file = join(folder, "gallery.html");
  let browser: Browser;

  beforeAll(async () => {
    execFileSync(process.execPath, [
      "gallery/gallery.mjs",
      file,
      ...(IS_SOAK ? [] : [Object.values(OMITTED).join("|")]),
    ]);
    browser = await launchFullBrowser();
  }, 120_000);
  afterAll(async () => {
    await browser?.close();
    rmSync(folder, { recursive: true });
  });

  async function openWithFonts(theme: "light" | "dark") {
    const { page, troubles } = await openInBrowser(browser, file, theme);
    // Load the fonts that charts are measured with, regardless of what is installed.
    const fonts = ["", "-Bold"].map((kind) => {
      const data = readFileSync(`fonts/DejaVuSans${kind}.ttf`).toString("base64");
      const weight = kind === "" ? "normal" : "bold";
      return `@font-face { font-family: "DejaVu Sans"; font-weight: ${weight}; src: url(data:font/ttf;base64,${data}); }`;
    });
    await page.addStyleTag({ content: fonts.join("\n") });
    await page.evaluate("document.fonts.ready");
    return { page, troubles };
  }

  it.each(sampleCases(2, ["light", "dark"] as const))(
    "has no clipped, tiny or overlapping text on a %s page",
    async (theme) => {
      const { page, troubles } = await openWithFonts(theme);
      // A plan and a drill each have a chart named recovery.
      const drawn = (await measureCharts(page)).map((chart) =>
        chart.name === "recovery" && chart.texts.includes("Recommended")
          ? { ...chart, name: "recovery of a site" }
          : chart,
      );
      expect(drawn.map(({ name }) => name)).toEqual(expect.arrayContaining(DRAWN));
      const points = drawn.filter(({ name }) => name === "downtime").map(({ symbols }) => symbols);
      expect(points).toEqual(IS_SOAK ? [3, 20] : [3]);
      for (const { name, texts, overlapping, cut, smallest, width, marks } of drawn) {
        expect({ name, overlapping, cut }).toEqual({ name, overlapping: [], cut: [] });
        expect(smallest * Math.min(1, PRINT_WIDTH / width), name).toBeGreaterThanOrEqual(MIN_FONT_SIZE);
        expect(texts.length, name).toBeGreaterThan(3);
        expect(marks, name).toBeGreaterThan(1);
        expect(texts, name).toEqual(expect.arrayContaining([...AXES[name]!]));
      }
      expect(troubles).toEqual([]);
    },
  );

  it("gives every chart a title that states a finding, and a subtitle of one whole line", async () => {
    const { page } = await openInBrowser(browser, file);
    // A chart's own title is drawn after those of its panels. Each line of a longer text is a tspan.
    const headings = (await page.evaluate(`[...document.querySelectorAll(".light > svg")].map((svg) => {
      const group = [...svg.querySelectorAll(".role-title")].at(-1);
      const read = (role) => [...group.querySelectorAll(role + " text:not(:has(tspan)), " + role + " tspan")].map((line) => line.textContent);
      return { title: read(".role-title-text").join(" "), subtitle: read(".role-title-subtitle") };
    })`)) as { title: string; subtitle: string[] }[];
    expect(headings.length).toBeGreaterThanOrEqual(DRAWN.length);
    for (const { title, subtitle } of headings) {
      expect(title).toMatch(FINDING);
      expect(title).not.toMatch(/^(How|What|Which)\b|\?$/);
      expect(subtitle, title).toEqual([expect.stringMatching(/[^…][.?]$/)]);
      expect(`${title} ${subtitle}`).not.toMatch(INSIDER_WORDS);
    }
  });
});
