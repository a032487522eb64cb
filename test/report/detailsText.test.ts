import { describe, expect, it, test } from "vitest";
import { formatRunResultDetails } from "../../src/report/run/detailsText.js";
import { formatRunResultSummary } from "../../src/report/run/summaryText.js";
import type { RunResult } from "../../src/results/runResult.js";
import { buildDesignFromScenario, evaluateDesign } from "../../src/study/evaluateDesign.js";
import { DEFAULT_RUN_OPTIONS } from "../../src/study/method/solverRunOptions.js";
import { parseValidScenario } from "../scenario/fixtures.js";
import {
  estimateAround,
  exactResult,
  missedObjectivesResult,
  noOutageResult,
  simulatedResult,
} from "./sampleResults.js";

const PLAIN = { color: false, width: 100 };
const format = (result: RunResult) => formatRunResultDetails(result, PLAIN);

/** Returns one section of a text, from its heading to the next blank line. */
function section(text: string, heading: string): string {
  const lines = text.slice(text.indexOf(`\n${heading}`) + 1).split("\n");
  return lines.slice(0, lines.indexOf("")).join("\n");
}

test("the detailed output begins with the modeled design and has its sections in reading order", () => {
  const text = format(missedObjectivesResult);
  const offsets = ["active-passive: 1 active + 1 standby, 2 nodes", "warning:", "Objectives", "Figures", "Durations"]
    .concat(["Causes of downtime", "Cost a year", "Assumed", "Not modelled", "Notes", "Made by"])
    .map((heading) => text.indexOf(heading));
  expect(offsets).not.toContain(-1);
  expect(offsets).toEqual([...offsets].sort((a, b) => a - b));
});

describe("objectives", () => {
  it("shows the verdict, target and result of each", () => {
    expect(section(format(missedObjectivesResult), "Objectives")).toBe(
      [
        "Objectives",
        "  met     availability  asked 99.9%                          got 99.966% to 99.97%",
        "  missed  rto           asked 60 s after 90% of disruptions  got 84.5% to 85.9%",
        "  outages longer than 1 min from the disruption  0.31/year (0.28–0.34)",
        "  outages within it, of any kind                 85.2 % (84.3–86.1)",
      ].join("\n"),
    );
  });
  it("names the recovery time one could promise if there is no RTO", () => {
    expect(format(simulatedResult)).toContain("95 % of outages end within 1.25 min, 99 % within 1.5 h");
  });
  it("promises no recovery time if no outage was observed", () => {
    expect(format(noOutageResult)).toContain("none from this run, in which no outage was seen");
    expect(format(exactResult)).toContain("the exact reading follows no single outages");
  });
});

describe("metrics", () => {
  it("are shown per service and combined, with confidence intervals", () => {
    expect(section(format(simulatedResult), "Figures").split("\n").slice(0, 7).join("\n")).toBe(
      [
        "Figures  with 95 % intervals",
        "                       each service                 all 5 up",
        "  availability         99.9900 % (99.9893–99.9907)  99.9510 % (99.9476–99.9544)",
        "  nines                4.00 (3.97–4.03)             3.31 (3.28–3.34)",
        "  down a year          52.6 min (48.9–56.3)         4.30 h (3.99–4.60)",
        "    a month            4.38 min (4.08–4.69)         21.5 min (20.0–23.0)",
        "  outages              0.420/year (0.391–0.449)     2.10/year (1.95–2.25)",
      ].join("\n"),
    );
  });
  it("state how many services must be up", () => {
    const text = `architecture: n+1\nnodes: 3\nservice: {need: 1}\n`;
    const resolved = buildDesignFromScenario(parseValidScenario(text));
    if ("validationErrors" in resolved) throw new Error(JSON.stringify(resolved.validationErrors));
    const result = evaluateDesign(resolved.scenario, resolved.design, { ...DEFAULT_RUN_OPTIONS, method: "exact" });
    expect(format(result)).toMatch(/each service +1 of 2 up/);
    expect(formatRunResultSummary(result, PLAIN)).toMatch(/each service +1 of 2 up/);
  });
  it("are shown once if there is one service", () => {
    expect(format(missedObjectivesResult)).not.toContain("each service");
  });
  it("have no confidence interval if they are exact", () => {
    expect(section(format(exactResult), "Figures")).not.toMatch(/–\d/);
  });
  it("say in their heading if distributions were approximated", () => {
    const note = (activity: string, by: string) =>
      `replaced: the lognormal law of ${activity} by ${by} with the same mean (--phases ${activity}=10 comes nearer)`;
    const head = (...notes: string[]) => section(format({ ...exactResult, notes }), "Figures").split("\n")[0];
    expect(head()).toBe("Figures  exact");
    expect(head(note("repair", "exponential"))).toBe("Figures  exact for exponential stand-ins of 1 law (Notes)");
    expect(head(note("repair", "exponential"), note("detect", "Erlang with 9 phases"))).toBe(
      "Figures  exact for stand-ins of 2 laws (Notes)",
    );
  });
  it("are shown as bounds if no event was observed", () => {
    const metrics = section(format(noOutageResult), "Figures");
    expect(metrics).toContain("availability         at least 99.99986 %");
    expect(metrics).toContain("none seen; at most 44 s");
  });
  it("are omitted if they are not modeled", () => {
    expect(format(simulatedResult)).not.toContain("not known");
    expect(format(simulatedResult)).not.toContain("two writers");
  });
  it("show the range of downtime that the presets allow", () => {
    expect(format(missedObjectivesResult)).toContain("anything from 57.9 min to 8.59 h a year");
    const alike = { ...missedObjectivesResult, inputUncertainty: { low: 1.5e-5, high: 1.5000001e-5 } };
    expect(format(alike)).not.toContain("anything from");
    expect(formatRunResultSummary(alike, PLAIN)).not.toContain("anything from");
  });
});

test('a yearly quantile of zero is shown as "no downtime", not as "none in this model"', () => {
  const zero = { mean: 0, low: 0, high: 0, level: 0.95 };
  const rare = { mean: 12, low: 0, high: 30, level: 0.95 };
  const yearlyDowntime = { without: estimateAround(0.9), within: [], quantiles: { p50: zero, p95: zero, p99: rare } };
  const years = section(format({ ...simulatedResult, yearlyDowntime }), "Single years");
  expect(years).toContain("95 % of years within  no downtime\n");
  expect(years).toContain("99 % of years within  12 s (0–30)");
});

test("durations that are all zero are shown as 0 s, not as absent", () => {
  const zero = { mean: 0, low: 0, high: 0, level: 0.95 };
  const timeToDetect = { mean: zero, p5: zero, p50: zero, p95: zero, p99: zero, max: 0, count: 22_426 };
  const durations = section(format({ ...simulatedResult, timeToDetect }), "Durations");
  expect(durations).not.toContain("none in this model");
  expect(durations).toMatch(/^ {2}mean +0 s /m);
});

describe("causes", () => {
  it("are sorted, with tiny ones merged", () => {
    expect(
      section(format(simulatedResult), "Causes")
        .split("\n")
        .slice(1, 5)
        .map((line) => line.slice(0, 48).trimEnd()),
    ).toEqual([
      "  while in  failover          45 %  █████████",
      "            manual recovery   37 %  ███████",
      "            detection         18 %  ████",
      "            2 others          <1 %",
    ]);
  });
  it("are omitted if there was no downtime", () => {
    expect(format(noOutageResult)).not.toContain("Causes");
  });
});

test("costs are totaled, and the cost of a bad year is shown", () => {
  const cost = section(format(missedObjectivesResult), "Cost");
  expect(cost).toContain("outages                    $52,600 (48,900–56,300)");
  expect(cost).toContain("1 year in 20 costs         $310,000 (280,000–340,000) or more");
  expect(format(simulatedResult)).toContain("not priced: say what they cost (--downtime-cost)");
});

test("a seed with spaces is quoted in the replay command", () => {
  expect(format(missedObjectivesResult)).toContain("--seed 'a seed with blanks' --replications 1840");
  expect(format(exactResult)).not.toContain("--seed");
});

describe("for every sample result", () => {
  const samples = Object.entries({
    simulated: simulatedResult,
    missed: missedObjectivesResult,
    exact: exactResult,
    nothingSeen: noOutageResult,
  });
  it.each(samples)("%s: never prints 100 %%, ± 0, NaN or infinity", (_, result) => {
    expect(format(result)).not.toMatch(/(^|[^\d.])100(\.0*)? %|± 0|NaN|Infinity|undefined|null/m);
  });
  it.each(samples)("%s: color adds escape codes and nothing else", (_, result) => {
    const colored = formatRunResultDetails(result, { ...PLAIN, color: true });
    expect(colored).not.toBe(format(result));
    expect(
      colored
        .split("\u001b[")
        .map((part, i) => (i === 0 ? part : part.replace(/^\d+m/, "")))
        .join(""),
    ).toBe(format(result));
  });
  it.each(samples)("%s: prose stays within the width", (_, result) => {
    const lines = formatRunResultDetails(result, { color: false, width: 60 }).split("\n");
    const prose = lines.slice(lines.indexOf("Assumed"), lines.indexOf("Made by"));
    for (const line of prose) expect(line.length, line).toBeLessThanOrEqual(60);
  });
});
