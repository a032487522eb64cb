import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { ARCHITECTURES, findArchitecture } from "../../src/architectures/registry.js";
import { TIMED_ACTIVITY_NAMES } from "../../src/cluster/trace/parameterLabels.js";
import { formatInputError } from "../../src/input/diagnostics/inputProblem.js";
import { memoize } from "../../src/kernel/memoize.js";
import { filterRewardsShownAsMetrics, OPTIONAL_METRIC_DEFINITIONS } from "../../src/metrics/designSpecificMetrics.js";
import { parseScenario } from "../../src/scenario/parseScenario.js";
import type { Scenario } from "../../src/scenario/resolvedScenarioTypes.js";
import { buildWorkloadTrackers } from "../../src/study/workload/workloadTrackers.js";
import fixture from "../fixtures/exactCases.json" with { type: "json" };
import { shippedCatalog } from "./fixtures.js";

const root = new URL("../../scenarios/", import.meta.url);
const files = readdirSync(root, { recursive: true, encoding: "utf8" })
  .map((file) => file.replaceAll("\\", "/"))
  .filter((file) => file.endsWith(".yaml"))
  .sort();
const inFolder = (folder: string) => files.filter((file) => file.startsWith(`${folder}/`));
const everyday = files.filter((file) => !file.includes("/"));

const readText = (file: string) => readFileSync(new URL(file, root), "utf8");

/** Returns whether a scenario's header says to give it to `hasim plan`. Some decisions need only `hasim run`. */
const isPlanned = (file: string): boolean => readText(file).includes("hasim plan ");

const loadScenario = memoize((file: string): Scenario => {
  const read = parseScenario(readText(file), file, shippedCatalog);
  if ("problems" in read) throw new Error(read.problems.map(formatInputError).join("\n"));
  return read.scenario;
});

describe("every shipped scenario", () => {
  it.each(files)("%s parses without problems, and its architecture accepts it", (file) => {
    const { architecture, spec, needs } = loadScenario(file);
    if (file.startsWith("decisions/") && isPlanned(file)) expect(needs).toBeDefined();
    if (needs === undefined) expect(findArchitecture(architecture)?.complaints(spec)).toEqual([]);
  });

  it("has only activities and metrics with documented names", { tags: "deep" }, () => {
    const designs = files.flatMap((file) => {
      const scenario = loadScenario(file);
      return scenario.needs ? [] : { scenario, design: findArchitecture(scenario.architecture)!.design(scenario.spec) };
    });
    const activities = new Set(designs.flatMap(({ design }) => design.model.activities.map(({ name }) => name)));
    expect(
      [...activities].filter((name) => !TIMED_ACTIVITY_NAMES.includes(name)),
      "say in src/cluster/trace/parameterLabels.ts what each of these is called",
    ).toEqual([]);
    const metrics = designs.flatMap(({ scenario, design }) => [
      ...filterRewardsShownAsMetrics(design.model.levels),
      ...buildWorkloadTrackers(scenario, design).flatMap((account) => Object.keys(account.metrics)),
    ]);
    expect(
      [...new Set(metrics)].filter((name) => !(name in OPTIONAL_METRIC_DEFINITIONS)),
      "say in src/metrics/designSpecificMetrics.ts what each of these is",
    ).toEqual([]);
  });

  it("covers every architecture", () => {
    const shown = new Set(everyday.map((file) => loadScenario(file).architecture));
    const missing = ARCHITECTURES.map(({ name }) => name).filter((name) => !shown.has(name));
    expect(missing, "give each of these a scenario in scenarios/ that teaches what it is for").toEqual([]);
    expect(everyday.length).toBeGreaterThanOrEqual(9);
  });
});

describe("the reference scenarios", () => {
  const HOUR = 3600;
  const PER_YEAR = 8766;
  const NAMES: Readonly<Record<string, readonly [figure: string, unit: number]>> = {
    u: ["unavailability", 1],
    freq: ["outagesPerYear", PER_YEAR],
    nodes: ["figures.nodesUp", 1],
    served: ["served", 1],
    cap: ["figures.slotsServed", 1],
    u_deg: ["figures.belowFull", 1],
    mttf: ["mttf", HOUR],
    dt: ["mission.downtime", HOUR],
    no: ["mission.outages", 1],
    unrel: ["mission.unreliability", 1],
    u_planned: ["planned", PER_YEAR * HOUR],
    u_bothsites: ["figures.bothSitesDown", 1],
    on_dr: ["figures.onRecoverySite", 1],
    fofreq: ["figures.siteFailoversPerYear", PER_YEAR],
    nfo: ["figures.missionSiteFailovers", 1],
    p_fo: ["figures.missionSiteFailover", 1],
    mttdl: ["figures.timeToDataLoss", HOUR],
    ploss: ["figures.missionDataLoss", 1],
  };

  it.each(Object.entries(fixture.cases))(
    "%s expects every metric that is known exactly",
    (name, { parameters, exact }) => {
      const { expect: expected, horizon } = loadScenario(`reference/${name}.yaml`);
      expect(horizon).toBe(parameters.T * HOUR);
      expect(expected).toHaveLength(Object.keys(exact).length);
      for (const [symbol, value] of Object.entries(exact)) {
        const [figure, unit] = NAMES[symbol];
        const entry = expected.find((expectation) => expectation.figure === figure);
        expect(entry?.within, figure).toEqual({ relative: 1e-9 });
        expect(Math.abs((entry?.value ?? Number.NaN) / (value * unit) - 1), figure).toBeLessThan(1e-14);
      }
    },
  );

  it("include the closed forms, of which only the exponential ones constrain the exact solver", () => {
    const within = (name: string) =>
      loadScenario(`reference/${name}.yaml`).expect.map((expectation) => expectation.within?.relative);
    for (const standby of ["hot", "cold"]) {
      expect(within(`${standby}-exponential`)).toEqual([1e-9]);
      expect(within(`${standby}-deterministic`)).toEqual([undefined]);
    }
  });
});

describe("the decision scenarios", () => {
  it.each(inFolder("decisions").filter(isPlanned))("%s states the expected recommendation or obstacle", (file) => {
    const figures = loadScenario(file).expect.map(({ figure }) => figure);
    const advice = ["recommendation.choice", "recommendation.candidate.architecture"];
    const obstacle = ["obstacle.relaxations.0.objective"];
    if (loadScenario(file).stack) expect(figures).toContain("recommendation.changes.length");
    else expect(figures).toEqual(expect.arrayContaining(figures[0]?.startsWith("obstacle") ? obstacle : advice));
  });

  const loadDocument = (file: string): Record<string, unknown> => parse(readText(file));
  /** Each scenario that is a variant of another, paired with that other. */
  const TWINS = inFolder("decisions").flatMap((file) => {
    const [, other] = /^# Variant of ([\w-]+\.yaml) with one input changed/.exec(readText(file)) ?? [];
    return other ? [[file, `decisions/${other}`] as const] : [];
  });

  it.each(TWINS)("%s and %s differ in exactly one input, and in the result", (twin, question) => {
    const one = loadDocument(twin);
    const other = loadDocument(question);
    const inputs = (document: object) => ({ ...document, title: null, expect: null });
    expect(countDifferences(inputs(one), inputs(other))).toBe(1);
    expect(one.expect).not.toEqual(other.expect);
  });

  it("each have a variant with one input changed", () => {
    expect(inFolder("decisions")).toEqual([...new Set(TWINS.flat())].sort());
  });
});

/** Counts the differences between two documents. A part that only one has counts once. */
function countDifferences(one: unknown, other: unknown): number {
  const isBlock = (part: unknown) => typeof part === "object" && part !== null;
  if (!isBlock(one) || !isBlock(other)) return one === other ? 0 : 1;
  const these: Record<string, unknown> = one;
  const those: Record<string, unknown> = other;
  const names = new Set([...Object.keys(these!), ...Object.keys(those!)]);
  return [...names].reduce((sum, name) => sum + countDifferences(these![name], those![name]), 0);
}
