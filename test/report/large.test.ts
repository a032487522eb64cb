import { describe, expect, it } from "vitest";
import { stack } from "../../src/index.js";
import { type Charts, chartsOfStack, chartsOfSweep } from "../../src/report/charts/chartsOf.js";
import { chartSvg } from "../../src/report/charts/style/svg.js";
import { inBrief, MOST_LINES } from "../../src/report/format/tenSeconds.js";
import { briefStack, stackReport } from "../../src/report/stack.js";
import { sweepCsv, sweepReport, sweepText } from "../../src/report/sweep.js";
import type { StackResult } from "../../src/results/stack.js";
import type { Sweep } from "../../src/results/sweep.js";
import { placesOf } from "../../src/study/compare/sweep.js";
import { about, missed, simulated } from "./samples.js";

const STYLE = { colour: false, width: 100 };
const warnings = [{ code: "no-copy", text: "the data has no copy" }];
const upTo = (count: number) => Array.from({ length: count }, (_, i) => String(i + 1));

/** Renders the first chart and checks that it fits on a page. */
async function drawn(charts: Charts): Promise<string> {
  const svg = await chartSvg([...charts.values()][0]!);
  for (const side of / width="(\d+)" height="(\d+)"/.exec(svg)!.slice(1)) expect(Number(side)).toBeLessThan(720);
  return svg;
}

describe("a sweep of 10,000 points", () => {
  function grid(nodes: number, crews: number): Sweep {
    const vary = Object.entries({ nodes, crews }).map(([name, count]) => ({ name, values: upTo(count) }));
    const points = placesOf(vary).map((at) => {
      // Downtime is lowest with 7 crews and highest with 6.
      const downtimePerYear = about(Number(at.nodes) + ((Number(at.crews) + 93) % 100));
      return { at, why: null, result: { ...simulated, perService: { ...simulated.perService, downtimePerYear } } };
    });
    return { vary, points };
  }

  it("is charted along one axis up to its last value", async () => {
    expect(await drawn(chartsOfSweep(grid(10_000, 1)))).toContain(">10000<");
  });

  it("draws one line per color, including the best and the worst, and says that others are omitted", async () => {
    const svg = await drawn(chartsOfSweep(grid(100, 100)));
    expect(svg.match(/>crews \d+</g)).toHaveLength(10);
    for (const text of [">crews 6<", ">crews 7<", "100 lines are too many"]) expect(svg).toContain(text);
  });

  it("has a row for every point, and abridged facts", { tags: "deep" }, () => {
    const sweep = grid(100, 100);
    expect(sweepText(sweep, STYLE).match(/^ {2}\d+ +\d+ /gm)).toHaveLength(10_000);
    expect(sweepCsv(sweep).match(/^\d+,\d+,/gm)).toHaveLength(10_000);
    expect(sweepReport(sweep).facts[0]).toEqual(["nodes", "1, 2, 3, …, 100 (100 in all)"]);
  });
});

describe("a stack of 1,000 services", () => {
  function many(): StackResult {
    const one = stack("stack: {services: {s1: {availability: 99.9%, outage: 2h}}}");
    const services = Object.fromEntries(
      upTo(1000).map((i) => [`s${i}`, { ...one.services.s1!, wouldSave: Number(i) }]),
    );
    const singlePoints = Object.keys(services).map((service) => ({ service, faults: [] }));
    return { ...one, services, singlePoints, warnings, objectives: missed.objectives, notModelled: ["earthquakes"] };
  }

  it("is charted by the services that affect users most, and says why", async () => {
    const svg = await drawn(chartsOfStack(many()));
    for (const text of [">1. s1000<", ">20. s981<", "1000 services are too many"]) expect(svg).toContain(text);
  });

  it("counts the services that its summary does not list", () => {
    const text = briefStack(many(), STYLE);
    expect(text.match(/^ {2}s\d+ /gm)!.length + Number(/and (\d+) more/.exec(text)![1])).toBe(1000);
    expect(text).toMatch(/\[no-copy\].*single points.*…\n.*\n--details for/s);
  });

  it("reports what is not modeled", () => {
    expect(stackReport(many()).sections.trust).toContainEqual({ list: ["earthquakes"] });
  });
});

it("an overlong summary still mentions its warnings and points to --details", () => {
  const tell = inBrief<string[]>((body) => ({ head: ["title"], warnings: [...warnings, ...warnings], body }), "more");
  const last = "--details for more; --json for all of it";
  expect(tell(upTo(40), STYLE).split("\n")).toEqual([
    "title",
    "2 warnings: --details",
    ...upTo(MOST_LINES - 3),
    last,
    "",
  ]);
});
