import { expect, test } from "vitest";
import { loadPresetCatalog } from "../../../src/api/presetCatalog.js";
import { resolveDesignOrThrow } from "../../../src/jobs/requests/resolveScenarioDesigns.js";
import { parseScenario } from "../../../src/scenario/parseScenario.js";
import { buildMeasurementSpec } from "../../../src/study/method/buildMeasurementSpec.js";
import { ImportanceSamplingRun } from "../../../src/study/method/rareEventRun.js";

const THREE_OF_FOUR = `
architecture: active-active
nodes: 4
node: {failures: {hardware: {mtbf: 2000h, mttr: {exponential: 4h}}}}
service: {need: 3}
crews: unlimited`;

function toQuery(text: string) {
  const read = parseScenario(text, "scenario", loadPresetCatalog());
  if ("problems" in read) throw new Error(JSON.stringify(read.problems));
  return resolveDesignOrThrow(read);
}

const { scenario, design } = toQuery(THREE_OF_FOUR);
const observation = buildMeasurementSpec(scenario);
const TARGET = { replications: "auto", maxEvents: 1e6, level: 0.95 } as const;

/** Summarizes a run's sample, including its sums. */
function summarize(sample: ReturnType<ImportanceSamplingRun["runUntil"]>) {
  if ("refused" in sample) throw new Error(sample.refused);
  const { replications, events, isTruncated, diagnostics, failed, terms, column, durations } = sample;
  const { outage } = durations;
  return {
    replications,
    events,
    cut: isTruncated,
    doubts: diagnostics,
    failed,
    terms: { ...terms },
    sums: [0, 1, 2, 3, 4, 5].map(column),
    outage,
  };
}
const fromScratch = (precision: number, replications: number | "auto" = "auto") =>
  summarize(new ImportanceSamplingRun(design.model, observation, "s").runUntil({ ...TARGET, precision, replications }));

test("a resumed run gives the same sample as a fresh one", { tags: "deep" }, () => {
  const run = new ImportanceSamplingRun(design.model, observation, "s");
  const steps = [
    [0.1, 8],
    [0.1, 30],
    [0.2, "auto"],
    // A run cannot go back, so these start over.
    [0.3, "auto"],
    [0.1, 30],
  ] as const;
  for (const [precision, replications] of steps) {
    expect(summarize(run.runUntil({ ...TARGET, precision, replications }))).toEqual(
      fromScratch(precision, replications),
    );
  }
});

test("a fully healthy state is not a renewal point if repaired components may fail again soon", () => {
  const renews = (text: string) => {
    const { design, scenario } = toQuery(text);
    const sample = new ImportanceSamplingRun(design.model, buildMeasurementSpec(scenario), "s").runUntil({
      ...TARGET,
      precision: 0.1,
      replications: 2,
    });
    return "renews" in sample && sample.renews;
  };
  expect(renews(THREE_OF_FOUR)).toBe(true);
  expect(renews(THREE_OF_FOUR.replace("}}}", "}, repeats: {probability: 30%, after: {exponential: 50h}}}}"))).toBe(
    false,
  );
});
