// @module-tag deep
import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { availability, duration, rate, sum } from "../../../src/input/format/numbers.js";
import { SECTIONS } from "../../../src/report/html/report.js";
import type { Result } from "../../../src/results/result.js";
import { barriers, browser, isWithoutBrowser, opened } from "../../report/charts/browser.js";
import { hasim } from "../hasim.js";

const file = (name: string) => fileURLToPath(new URL(`../../../scenarios/${name}.yaml`, import.meta.url));
const two = ["--availability", "99.9%", "--zones", "2"];
const few = ["--method", "crude", "--replications", "50"];

/** A command for each kind of result, and the values from `--json` that its report must contain. */
// biome-ignore lint/suspicious/noExplicitAny: what JSON.parse gives.
const REPORTS: [string, string[], (json: any) => string[]][] = [
  [
    "run",
    ["run", file("postgres-two-node"), ...few],
    ({ perService, outageDuration, objectives, cost, assumptions }) => [
      availability(perService.unavailability),
      duration(perService.downtimePerYear),
      rate(perService.outagesPerYear),
      duration(outageDuration.p95),
      objectives[0].got,
      sum(cost.infrastructure, cost.currency),
      ...assumptions.map(({ source }: { source: string }) => source),
    ],
  ],
  [
    "run of a stack",
    ["run", file("stack/web-and-database-tiers"), ...few],
    ({ unavailability, outagesPerYear }) => [availability(unavailability), rate(outagesPerYear)],
  ],
  [
    "compare",
    ["compare", "--arch", "active-passive,n+1", ...few],
    ({ results }) => results.map(({ perService }: Result) => duration(perService.downtimePerYear, "/year")),
  ],
  [
    "plan",
    ["plan", file("decisions/rebuild-script")],
    ({ recommendation, candidates }) => [...recommendation.reasons, ...candidates.map(({ id }: { id: string }) => id)],
  ],
  [
    "sweep",
    ["sweep", "--arch", "active-active", "--vary", "nodes=2,3", "--vary", "repair=4h,8h", "--availability", "99.9%"],
    ({ points }) => points.map(({ result }: { result: Result }) => duration(result.perService.downtimePerYear)),
  ],
  [
    "capacity",
    [..."capacity --demand 9/s --capacity-per-node 5/s --growth 50% --horizon 2y".split(" "), ...two],
    ({ steps, unavailability, assumptions }) => [
      availability(unavailability),
      `${steps.at(-1).nodes}, ${steps.at(-1).need} of which must serve`,
      ...assumptions.map(({ source }: { source: string }) => source),
    ],
  ],
  [
    "drill",
    ["drill", file("drills/two-node-split-brain")],
    ({ thresholds }) => [
      `${thresholds[0].expression} (got 1.92 min)`,
      "two nodes write at the same time: a split-brain",
    ],
  ],
];

/** Collapses whitespace, so that line breaks do not matter. */
const read = (text: string) => text.replaceAll(/\s+/g, " ");

describe.skipIf(isWithoutBrowser)("--report, opened in a browser", () => {
  const folder = mkdtempSync(join(tmpdir(), "hasim-reports-"));
  let inside: Browser;
  beforeAll(async () => {
    inside = await browser();
  });
  afterAll(() => inside?.close());

  it.each(REPORTS)("%s: is readable on screen and in print, and agrees with --json", async (name, words, figures) => {
    const written = join(folder, `${name}.html`);
    const { stdout, stderr } = await hasim([...words, "--json", "--report", written]);
    expect(stderr).toBe("");
    const { page, troubles } = await opened(inside, written);
    const text = read((await page.evaluate("document.body.innerText")) as string);
    for (const told of figures(JSON.parse(stdout))) expect(text).toContain(read(told));
    expect(text).toContain(SECTIONS.architecture);
    expect(text).toContain("How to get the same figures again");
    expect(await barriers(page)).toEqual([]);
    // At the width of A4 minus its margins, nothing overflows and no row is split across pages.
    await page.emulateMedia({ media: "print" });
    await page.setViewportSize({ width: 680, height: 900 });
    const cut = `[...document.querySelectorAll("table, svg, pre")].filter((part) => part.getBoundingClientRect().right > 681).length
      + [...document.querySelectorAll("tr")].filter((row) => getComputedStyle(row).breakInside !== "avoid").length`;
    expect(await page.evaluate(cut)).toBe(0);
    expect((await page.pdf({ preferCSSPageSize: true })).length).toBeGreaterThan(10_000);
    expect(troubles).toEqual([]);
  });
});
