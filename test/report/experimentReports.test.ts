import { Ajv2020 } from "ajv/dist/2020.js";
import { describe, expect, it } from "vitest";
import { timelineChart } from "../../src/report/charts/drill/timelineChart.js";
import { chartSvg } from "../../src/report/charts/style/svg.js";
import { experimentText } from "../../src/report/drill/clusterText.js";
import { evidenceOf, historyOf, readHistory } from "../../src/report/drill/evidence.js";
import { trendText } from "../../src/report/drill/trendText.js";
import type { ExperimentResult } from "../../src/results/drill.js";
import { drillSchema } from "../../src/results/drill.js";
import { jsonSchema, published } from "../../src/results/json.js";
import { designOf } from "../../src/study/answer.js";
import { playDrill } from "../../src/study/drill/drill.js";
import { playExperiment } from "../../src/study/drill/experiment.js";
import { scenario } from "../scenario/catalogue.js";

const TEXT = `title: Two <servers> & a fault
architecture: active-passive
coverage: 100%
takeover: 5s
detection: 3s
service: {demand: 30/s, capacityPerNode: 50/s}
experiment:
  faults: [{at: 1min, kind: shutdown, target: primary, for: 2min}]
  thresholds: [ttr < 7s, p99 latency < 1s]
  lasts: 10min
`;

function played(text: string) {
  const asked = scenario(text);
  const fitted = designOf(asked);
  if (!("design" in fitted)) throw new Error("no design");
  return playExperiment(fitted.scenario, fitted.design, asked.experiment!);
}

const once = played(TEXT);
const often = played(TEXT.replace("lasts", "trials: 20\n  lasts"));
const silent = played(
  TEXT.replace("service: {demand: 30/s, capacityPerNode: 50/s}\n", "").replace(", p99 latency < 1s", ""),
);
function struck(text: string) {
  const asked = scenario(text);
  return playDrill(asked, asked.drill!);
}

const platform = struck("drill: {platform: etcd, fault: kill, trials: 50, thresholds: [ttr p99 < 1ms]}");
const never = struck("drill: {platform: haproxy, fault: freeze, trials: 20}");
const circumstances = {
  version: "1.2.3",
  scenarioHash: "ab".repeat(32),
  overrides: { seed: "1" },
  scenarioText: TEXT,
  playedAt: "2026-01-02T03:04:05.678Z",
};

describe("the JSON of a drill", () => {
  const validate = new Ajv2020({ strict: true, allowUnionTypes: true }).compile(jsonSchema("drill", drillSchema));

  it.each(Object.entries({ once, often, silent, platform, never }))(
    "%s matches the published schema and keeps every key",
    (_, result) => {
      const parsed = published(drillSchema, result);
      expect(validate(parsed), JSON.stringify(validate.errors)).toBe(true);
      const plain = JSON.parse(JSON.stringify(result));
      for (const { preset: _preset, low: _low, high: _high, ...kept } of plain.assumptions) {
        expect(parsed.assumptions).toContainEqual(kept);
      }
      expect(Object.keys(parsed).sort()).toEqual(Object.keys(plain).sort());
    },
  );
});

describe("the text output of an experiment", () => {
  const lines = experimentText(once, { colour: false, width: 100 }).split("\n");

  it("shows the failed thresholds, the events and the effect on requests", () => {
    expect(lines.find((line) => line.includes("ttr < 7s"))).toMatch(/✗ +ttr < 7s +got 8 s/);
    expect(lines.find((line) => line.includes("latency p99 <"))).toMatch(/✓ .*got 230 ms/);
    expect(lines).toContain("  1 min  shutdown  node-1  3 s             8 s");
    expect(lines.find((line) => line.includes("until recovered"))).toMatch(/60\.0 to 68\.0 s +100 %/);
    expect(lines.join("\n")).not.toContain("Over all playings");
  });

  it("shows distributions if there are several trials", () => {
    const text = experimentText(often, { colour: false, width: 100 });
    expect(text).toContain("played 20 times");
    expect(text).toContain("Over all playings, from the fault");
    expect(text).toContain("--trials 20");
  });
});

describe("drill evidence", () => {
  it("contains the scenario, its hash, the version, the seed, the thresholds and the full result", () => {
    expect(evidenceOf(once, circumstances)).toMatchObject({
      hasim: "1.2.3",
      scenario: { sha256: "ab".repeat(32), text: TEXT, overrides: { seed: "1" } },
      seed: "1",
      trials: 1,
      passed: false,
      thresholds: [{ expression: "ttr < 7s", passed: false }, { passed: true }],
      result: { faults: [{ detectedAfter: 3 }] },
    });
  });
});

describe("a drill history", () => {
  const line = historyOf(once, circumstances);

  it("parses back as written, and reports the first invalid line", () => {
    expect(line).toMatchObject({ ttd: 3, ttr: 8, passed: false });
    const text = `${JSON.stringify(line)}\n\n${JSON.stringify(line)}\n`;
    expect(readHistory(text)).toEqual({ lines: [line, line] });
    expect(readHistory(`${text}{"playedAt": 3}\n`)).toEqual({ lines: [line, line], wrong: { line: 4 } });
    expect(readHistory("nonsense")).toEqual({ lines: [], wrong: { line: 1 } });
  });

  it("shows how the latest drill differs from the previous one", () => {
    const style = { colour: false, width: 100 };
    const better = { ...line, ttr: 5, passed: true, sha256: "cd".repeat(32) };
    expect(trendText([line], style)).toContain("1 drill kept");
    expect(trendText([line, line], style)).toContain("as the time before");
    expect(trendText([line, better], style)).toContain(
      "since the time before: it passes again; recovery takes 3 s less; the scenario has changed",
    );
    expect(trendText(new Array(30).fill(line), style)).toContain("30 drills kept, the last 12");
  });
});

describe("a drill on a platform", () => {
  it("produces the same kind of evidence as an experiment", () => {
    expect(evidenceOf(platform, { ...circumstances, scenarioText: "{}" })).toMatchObject({
      trials: 50,
      passed: false,
      thresholds: [{ expression: "ttr p99 < 1ms", passed: false }],
      result: { platform: "etcd", faults: [{ at: 0, kind: "kill" }], trials: { count: 50 } },
    });
  });

  it("is recorded in a history, and shown without request metrics", () => {
    const line = historyOf(platform, circumstances);
    expect(line).toMatchObject({ ttr: platform.timeToRecover.max, errorRate: null, latencyP99: null });
    expect(historyOf(never, circumstances)).toMatchObject({ ttd: null, ttr: null });
    expect(readHistory(JSON.stringify(line))).toEqual({ lines: [line] });
    const other = { ...line, overrides: { seed: "2" } };
    const text = trendText([line, other], { colour: false, width: 100 });
    expect(text).toMatch(/^ +played +ttd +ttr +scenario$/m);
    expect(text).toContain("since the time before: other flags were given");
  });
});

describe("the timeline chart of a drill", () => {
  const texts = async (result: ExperimentResult) =>
    [...(await chartSvg(timelineChart(result))).matchAll(/<text[^>]*>([^<]+)<\/text>/g)].map((match) => match[1]);

  it("has a lane for the fault and for each node, and panels for requests", async () => {
    const drawn = await texts(once);
    expect(drawn).toEqual(expect.arrayContaining(["shutdown node-1", "node-1", "node-2", "failed", "takes over"]));
    expect(drawn).toEqual(expect.arrayContaining(["share of requests", "latency, seconds", "minutes from the start"]));
    expect(await texts(silent)).not.toContain("latency, seconds");
  });

  it("labels split brain in its largest font", async () => {
    const split = played(TEXT.replace("kind: shutdown", "kind: partition"));
    expect(split.splitBrainSeconds).toBe(115);
    const svg = await chartSvg(timelineChart(split));
    const sizes = [...svg.matchAll(/<text[^>]*font-size="(\d+)px"[^>]*>([^<]+)/g)];
    const loudest = Math.max(...sizes.map(([, size]) => Number(size)));
    expect(sizes.find(([, , text]) => text === "TWO WRITERS AT ONCE, 1.92 min")?.[1]).toBe(String(loudest));
    expect(await texts(once)).not.toContain("one of two writers");
  });
});
