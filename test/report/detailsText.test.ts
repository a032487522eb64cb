// @module-tag deep
import { describe, expect, it, test } from "vitest";
import { formatRunAnswer } from "../../src/report/answer/runAnswer.js";
import { formatRunResultDetails } from "../../src/report/run/detailsText.js";
import type { RunResult } from "../../src/results/runResult.js";
import { buildDesignFromScenario } from "../../src/study/design/buildDesignFromScenario.js";
import { evaluateDesign } from "../../src/study/evaluateDesign.js";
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

/** Returns a section with each run of spaces and line breaks as one space. */
const words = (text: string, heading: string): string => section(text, heading).replace(/\s+/g, " ");

test("the detailed output begins with the modeled design and has its sections in reading order", () => {
  const text = format(missedObjectivesResult);
  const offsets = [
    "2-node active-passive (1 active + 1 standby)",
    "2-node active-passive cluster",
    "Targets",
    "Warning:",
    "Metrics",
  ]
    .concat(["Outage durations", "Downtime by cause", "Annual cost", "Defaults used", "Not modeled", "Notes", "Method"])
    .map((heading) => text.indexOf(`\n${heading}`));
  expect(offsets).not.toContain(-1);
  expect(offsets).toEqual([...offsets].sort((a, b) => a - b));
});

describe("objectives", () => {
  it("shows the verdict, target and result of each", () => {
    const text = format(missedObjectivesResult);
    expect(text).toMatch(/The cluster misses its RTO target\..*FAIL: 1 of 2 targets missed \(cluster scope\)\n/s);
    expect(section(text, "Targets").split("\n")).toEqual([
      "Targets",
      "  ✓ Availability  99.966% to 99.97%  target 99.9%",
      "  ✗ RTO           84.5% to 85.9%     target 60 s after 90% of disruptions",
    ]);
    expect(words(text, "RTO")).toBe(
      "RTO Measured from the failure Outages over 1m 0.31/year (0.28–0.34) Outages of any cause within the RTO 85.2% (84.3–86.1)",
    );
  });
  it("names the achievable RTO if none is set", () => {
    expect(format(simulatedResult)).toContain("95% of outages end within 1m 15s, and 99% within 1h 30m");
  });
  it("names no achievable RTO if no outage was observed", () => {
    expect(format(noOutageResult)).toContain("Unknown, because no outage was observed");
    expect(format(exactResult)).toContain("the exact solver does not compute percentiles");
  });
});

describe("metrics", () => {
  it("are shown per service and combined, with confidence intervals", () => {
    const lines = section(format(simulatedResult), "Metrics").split("\n");
    expect(lines.slice(1, 7).map((line) => line.trim().split(/ {2,}/))).toEqual([
      ["Per service", "Whole cluster"],
      ["Availability", "99.9900% (99.9893–99.9907)", "99.9510% (99.9476–99.9544)"],
      ["Nines", "4.00 (3.97–4.03)", "3.31 (3.28–3.34)"],
      ["Downtime/year", "52m 36s (48m 55s–56m 17s)", "4h 18m (4h–4h 36m)"],
      ["Downtime/month", "4m 23s (4m 5s–4m 41s)", "21m 29s (19m 58s–22m 59s)"],
      ["Outages", "0.420/year (0.391–0.449)", "2.10/year (1.95–2.25)"],
    ]);
    expect(words(format(simulatedResult), "Metrics")).toMatch(/95% confidence intervals.*when any service is down/);
  });
  it("state how many services must be up", () => {
    const text = `architecture: n+1\nnodes: 3\nservice: {need: 1}\n`;
    const resolved = buildDesignFromScenario(parseValidScenario(text));
    if ("validationErrors" in resolved) throw new Error(JSON.stringify(resolved.validationErrors));
    const result = evaluateDesign(resolved.scenario, resolved.design, { ...DEFAULT_RUN_OPTIONS, method: "exact" });
    expect(words(format(result), "Metrics")).toContain("counts as down when all services are down");
    expect(format(result)).toMatch(/All services down +\S+/);
  });
  it("are shown once if there is one service", () => {
    expect(format(missedObjectivesResult)).not.toContain("Per service");
  });
  it("have no confidence interval if they are exact", () => {
    expect(section(format(exactResult), "Metrics")).not.toMatch(/–\d/);
  });
  it("say if distributions were approximated", () => {
    const metrics = (approximation?: object) => words(format({ ...exactResult, approximation }), "Metrics");
    expect(metrics()).toContain("These values are exact.");
    expect(metrics({ distributions: 1, areExponential: true })).toContain(
      "exact, with 1 distribution approximated as exponential",
    );
    expect(metrics({ distributions: 2, areExponential: false })).toContain(
      "exact, with 2 distributions approximated (see Notes)",
    );
  });
  it("are shown as bounds if no event was observed", () => {
    const metrics = words(format(noOutageResult), "Metrics");
    expect(metrics).toContain("Availability at least 99.99986%");
    expect(metrics).toContain("none observed; at most 44s");
  });
  it("are omitted if they are not modeled", () => {
    expect(section(format(simulatedResult), "Metrics")).not.toContain("unknown");
    expect(format(simulatedResult)).not.toContain("Time in split brain");
  });
  it("show the range of downtime that the presets allow", () => {
    expect(words(format(missedObjectivesResult), "Sensitivity to")).toContain("ranges from 58m to 8h 40m per year");
    const alike = { ...missedObjectivesResult, inputUncertainty: { low: 1.5e-5, high: 1.5000001e-5 } };
    expect(format(alike)).not.toContain("plausible values");
    expect(formatRunAnswer(alike, PLAIN)).not.toContain("plausible values");
  });
});

test('a yearly quantile of zero is shown as "no downtime", not as "none in this model"', () => {
  const zero = { mean: 0, low: 0, high: 0, level: 0.95 };
  const rare = { mean: 12, low: 0, high: 30, level: 0.95 };
  const yearlyDowntime = { without: estimateAround(0.9), within: [], quantiles: { p50: zero, p95: zero, p99: rare } };
  const years = words(format({ ...simulatedResult, yearlyDowntime }), "Year-to-year");
  expect(years).toContain("p95 downtime in a year no downtime");
  expect(years).toContain("p99 downtime in a year 12s (0s–30s)");
});

test("durations that are all zero are shown as 0s, not as absent", () => {
  const zero = { mean: 0, low: 0, high: 0, level: 0.95 };
  const timeToDetect = { mean: zero, p5: zero, p50: zero, p95: zero, p99: zero, max: 0, count: 22_426 };
  const durations = section(format({ ...simulatedResult, timeToDetect }), "Outage durations");
  expect(durations).not.toContain("none in this model");
  expect(durations).toMatch(/^ {2}mean +0s /m);
});

describe("causes", () => {
  it("are sorted, with tiny ones merged", () => {
    const rows = section(format(simulatedResult), "Downtime by phase").split("\n").slice(2);
    expect(rows.map((line) => line.trim().split(/ {2,}/).slice(0, 3))).toEqual([
      ["failover", "45%", "████"],
      ["manual recovery", "37%", "████"],
      ["detection", "18%", "██"],
      ["2 others", "<1%"],
    ]);
  });
  it("are omitted if there was no downtime", () => {
    expect(format(noOutageResult)).not.toContain("Downtime by");
  });
});

test("costs are totaled, and the cost of a bad year is shown", () => {
  const cost = words(format(missedObjectivesResult), "Annual cost");
  expect(cost).toContain("Downtime cost $52,600 (48,900–56,300)");
  expect(cost).toContain("in a bad year (p95) $310,000 (280,000–340,000)");
  expect(format(simulatedResult)).toContain("not included; set it with --downtime-cost");
});

test("a seed with spaces is quoted in the replay command", () => {
  expect(format(missedObjectivesResult)).toContain("--seed 'a seed with blanks' --runs 1840");
  expect(format(exactResult)).not.toContain("--seed");
});

describe("for every sample result", () => {
  const samples = Object.entries({
    simulated: simulatedResult,
    missed: missedObjectivesResult,
    exact: exactResult,
    nothingSeen: noOutageResult,
  });
  it.each(samples)("%s: never prints 100%% outside a breakdown, ± 0, NaN or infinity", (_, result) => {
    expect(format(result).replace(/^ {2}By (cause|phase) .*$/gm, "")).not.toMatch(
      /(^|[^\d.])100(\.0*)?%(?! +█)|± 0|NaN|Infinity|undefined|null/m,
    );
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
});
