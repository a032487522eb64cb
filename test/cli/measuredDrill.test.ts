// @module-tag deep
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { createTempFolder, runHasim } from "./runCli.js";

/** The service is down from 20 s to 28 s, which is 8% of the experiment. */
const SCENARIO = `architecture: active-passive
nodes: 2
detection: 3s
failover: 5s
coverage: 100%
experiment:
  lasts: 100s
  faults: [{at: 20s, kind: shutdown, target: primary, for: 30s}]
  steadyState: [errorRate == 0]
  thresholds: [errorRate < 10%, ttr < 10s, availability > 90%]
`;

/** Writes a log of 10 requests a second, newest first, that fail from `down` until `up`. */
function createLog({ down = 20, up = 28, end = 100, header = "time,success,latency_ms", origin = 0, scale = 1 } = {}) {
  const times = Array.from({ length: 10 * end }, (_, i) => (10 * end - 1 - i) / 10);
  return [header, ...times.map((time) => `${origin + scale * time},${time < down || time >= up},50`)].join("\n");
}

const run = (log: string, flags: string[] = [], scenario = SCENARIO, folder = createTempFolder()) =>
  runHasim(["drill", "s.yaml", "--measured", "log.csv", ...flags], { "s.yaml": scenario, "log.csv": log }, folder);

async function drill(log: string, flags: string[] = [], scenario = SCENARIO) {
  const { code, stdout } = await run(log, [...flags, "--json"], scenario);
  const result = JSON.parse(stdout);
  return { code, ...result, codes: (result.warnings ?? []).map((warning: { code: string }) => warning.code) };
}

it.each([
  ["seconds", {}],
  ["milliseconds without a unit", { scale: 1000 }],
  ["Unix times", { origin: 1_798_593_888 }],
])("passes a log that matches the prediction, in %s", async (_, options) => {
  const { code, thresholds, measured, codes } = await drill(createLog(options));
  expect([code, codes]).toEqual([0, []]);
  const near = (value: number, digits: number) => ({ value: expect.closeTo(value, digits) });
  expect(thresholds).toMatchObject([near(0.08, 2), near(8, 0), near(0.92, 1)]);
  expect(measured.comparisons[0].predicted).toMatchObject({ median: expect.closeTo(0.08), containsMeasurement: true });
});

it("fails by the measurement although the simulation passes, in every output", async () => {
  const log = createLog({ up: 60 });
  const folder = createTempFolder();
  const outputs = ["--evidence", "e.json", "--history", "h.jsonl", "--chart", "c.vl.json", "--report", "r.html"];
  const { code, stdout } = await run(log, outputs, SCENARIO, folder);
  const read = (name: string) => readFileSync(join(folder, name), "utf8");
  expect(code).toBe(1);
  expect(stdout).toMatch(/40% of the measured requests failed, which is above the predicted range/);
  const sha256 = createHash("sha256").update(log).digest("hex");
  expect(JSON.parse(read("e.json"))).toMatchObject({ source: "measured", passed: false, log: { sha256 } });
  expect(JSON.parse(read("h.jsonl"))).toMatchObject({ source: "measured", errorRate: 0.4 });
  expect(read("c.vl.json")).toMatch(/"high"[\s\S]*"predicted[\s\S]*"measured"/);
  expect(read("r.html")).toContain("40% of the measured requests failed");
});

it("warns of errors that start elsewhere, and moves the log only when told", async () => {
  const log = createLog({ down: 50, up: 58, end: 130, origin: 1_798_593_840 });
  expect((await drill(log)).warnings).toMatchObject([{ text: expect.stringContaining("--fault-at 50s") }]);
  for (const time of ["50s", "01:24:50", "2026-12-30T02:24:50+01:00", "1798593890"])
    expect(await drill(log, ["--fault-at", time])).toMatchObject({ code: 0, codes: [] });
});

it("does not pass what the log does not show", async () => {
  const gap = createLog().replace(/^[67]\d\b.*\n/gm, "");
  expect(await drill(createLog(), ["--threshold", "ttd < 5s"])).toMatchObject({ code: 1, verdict: "inconclusive" });
  for (const log of [createLog({ end: 90 }), gap])
    expect(await drill(log, ["--threshold", "errorRate < 50%"])).toMatchObject({
      verdict: "inconclusive",
      codes: ["log-incomplete"],
    });
});

it("fails a collapse that no threshold catches", async () => {
  const scenario = `${SCENARIO}service: {demand: 10/s, capacityPerNode: 20/s}\n`;
  const { verdict, measured } = await drill(createLog({ up: 100 }), ["--threshold", "errorRate < 90%"], scenario);
  expect(verdict).toBe("missed");
  expect(measured.comparisons[1]).toMatchObject({ metric: "errorsStopAfter", measured: null });
});

it.each([
  [createLog({ end: 15 }), [], /does not cover the fault/],
  [createLog(), ["--fault-at", "2min"], /does not cover the fault/],
  [createLog(), ["--fault-at", "14:00"], /the log has none/],
  [createLog({ scale: 1e-3 }), [], /time column has no clear unit/],
  [createLog({ header: "time,success,latency" }), [], /latency column has no clear unit/],
  [createLog(), ["--history", "log.csv"], /is an input file/],
])("rejects a log that it cannot use (%#)", async (log, flags, message) => {
  expect(await run(log, flags)).toMatchObject({ code: 2, stderr: expect.stringMatching(message) });
});

it("points from fit to drill", async () => {
  const { stderr } = await runHasim(["fit", "log.csv"], { "log.csv": createLog({ origin: 1_798_593_840 }) });
  expect(stderr).toContain("--measured log.csv");
});

/** Writes a log of 10 requests a second for 100 s. */
const logFailing = (fails: (time: number) => boolean, header = "time_s,success,latency_ms") =>
  [header, ...Array.from({ length: 1000 }, (_, i) => `${i / 10},${!fails(i / 10)},50`)].join("\n");

it("does not take a lull between bursts of errors for a recovery", async () => {
  const scenario = SCENARIO.replace(/thresholds.*/, "thresholds: [ttr < 80s]");
  const swinging = await drill(
    logFailing((time) => time >= 20 && time < 92 && (time - 20) % 16 < 8),
    [],
    scenario,
  );
  const steady = await drill(
    logFailing((time) => time >= 20 && time < 92),
    [],
    scenario,
  );
  expect([swinging.verdict, steady.verdict]).toEqual(["missed", "met"]);
});

it("reads the columns that it is told to", async () => {
  const log = logFailing((time) => time >= 20 && time < 28, "Zeit,Erfolg,Dauer");
  const flags = ["--columns", "time=Zeit,success=Erfolg,latency=3", "--latency-unit", "ms"];
  expect((await drill(log, flags)).thresholds[0].value).toBeCloseTo(0.08);
  const unnamed = await run(log.replaceAll(/^/gm, "GET,"));
  expect(unnamed).toMatchObject({ code: 2, stderr: expect.stringContaining("--columns time=") });
});

it("takes errors that start when the queues are predicted to be full as aligned", async () => {
  const scenario = `architecture: active-active
nodes: 3
state: stateless
service: {demand: 10/s, capacityPerNode: 4.5/s, minimum: 50%}
experiment:
  lasts: 100s
  requests: {timeout: 3s}
  faults: [{at: 20s, kind: shutdown, target: one, for: 70s}]
`;
  const late = await drill(
    logFailing((time) => time >= 50),
    [],
    scenario,
  );
  const early = await drill(
    logFailing((time) => time >= 5),
    [],
    scenario,
  );
  expect([late.codes, early.codes]).toEqual([[], ["log-misaligned"]]);
  const { low, high } = late.measured.predictedTimeline.find(({ from }) => from >= 60).errorRate;
  expect(high - low).toBeGreaterThan(0.5);
});

it.each([
  ["its iterations", true, ""],
  ["the scenario's timeout", false, "  requests: {timeout: 7s}\n"],
])("dates the requests for which k6 got no connection by %s", async (_, hasIterations, requests) => {
  const rows = Array.from({ length: 1000 }, (_, i) => {
    const sent = 1_798_593_888 + i / 10;
    const fails = i >= 200 && i < 280;
    const [end, took] = fails ? [sent + 7, 7000] : [sent + 0.05, 50];
    const request = `http_req_duration,${end},${fails ? "0,1050,false,0" : "50,,true,200"}`;
    return hasIterations ? `${request}\niteration_duration,${end + 1},${took + 1000},,,` : request;
  });
  const log = ["metric_name,timestamp,metric_value,error_code,expected_response,status", ...rows].join("\n");
  const load = requests && "service: {demand: 10/s, capacityPerNode: 20/s}\n";
  const { thresholds, codes } = await drill(log, [], load + SCENARIO + requests);
  expect([thresholds[1].value, codes]).toEqual([expect.closeTo(8, 0), []]);
});
