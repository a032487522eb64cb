// @module-tag deep
import { describe, expect, it } from "vitest";
import { deriveRngKeyFromSeed } from "../../../src/kernel/random/namedStreams.js";
import { SYSTEM_DOWN_REWARD_INDEX } from "../../../src/kernel/stochasticModel.js";
import { computeExactMetrics } from "../../../src/metrics/fromMarkovChain.js";
import {
  RareFaultAftermathSampler,
  totalRareFaultRate,
} from "../../../src/solvers/rareEvent/rareFaultAftermathSampler.js";
import { DEFAULT_RUN_OPTIONS } from "../../../src/study/method/solverRunOptions.js";
import { buildWholeStackModel } from "../../../src/study/stack/clusterDesignsAndDomains.js";
import { evaluateStackWithSharedSites } from "../../../src/study/stack/sharedSiteFailures.js";
import { computeStackWarmup } from "../../../src/study/stack/steadyState.js";
import { parseStackQuery } from "./parseStack.js";

const HOUR = 3600;
const zone = (name: string, life: string) =>
  `{name: ${name}, kind: zone, mtbf: {exponential: ${life}}, mttr: {exponential: 10h}, detection: immediate, restart: immediate}`;

/** Two services on servers with the given lifetime, in zones that take both down at once. */
const inZones = (zones: readonly string[], server: string, service: string, more = "") =>
  parseStackQuery(`
node: {failures: {hardware: {mtbf: {exponential: ${server}}, mttr: {exponential: 5h}}}}
crews: unlimited
detection: immediate
failover: {exponential: 6min}
coverage: 100%
horizon: 1y
stack:
  sites: [${zones.map((name) => zone(name, "4000h")).join(", ")}]
  services:
    all: {dependsOn: [x, y]}
    x: {${service}, nodes: ${zones.length}, in: [${zones}]}
    y: {${service}, nodes: ${zones.length}, in: [${zones}]}${more}`);

const mean = (values: readonly number[]) => values.reduce((sum, x) => sum + x, 0) / values.length;

describe("episodes after site failures", () => {
  it("give the tiny probability that two of three zones are down at once: 3q²(1 − q) + q³", () => {
    const query = inZones(["a", "b", "c"], "100000000h", "architecture: active-active, service: {need: 2}");
    const model = buildWholeStackModel(query);
    const clocks = model.sharedClocks.map(({ activity, subject }) => ({ activity, subject, meanLife: 4000 * HOUR }));
    const span = { settle: computeStackWarmup(query), outage: 10 * HOUR };
    const sampler = new RareFaultAftermathSampler(model, deriveRngKeyFromSeed("two zones"), clocks, span);
    const episodes = Array.from({ length: 4000 }, (_, number) => {
      const { seconds, levels } = sampler.sampleEpisode(number);
      return { seconds, down: levels[SYSTEM_DOWN_REWARD_INDEX]! };
    });
    const cycle = 1 / totalRareFaultRate(clocks) + mean(episodes.map(({ seconds }) => seconds));
    const down = episodes.map((episode) => episode.down);
    const error = Math.sqrt(mean(down.map((x) => (x - mean(down)) ** 2)) / down.length);
    const q = 10 / 4010;
    expect(error / mean(down)).toBeLessThan(0.12);
    expect(Math.abs(mean(down) - cycle * (3 * q * q * (1 - q) + q ** 3))).toBeLessThan(3.5 * error);
  });

  it("do not depend on which episodes were sampled before", () => {
    const query = inZones(["a", "b"], "1000h", "architecture: active-passive");
    const model = buildWholeStackModel(query);
    const clocks = model.sharedClocks.map(({ activity, subject }) => ({ activity, subject, meanLife: 4000 * HOUR }));
    const span = { settle: computeStackWarmup(query), outage: 10 * HOUR };
    const [one, other] = [0, 1].map(
      () => new RareFaultAftermathSampler(model, deriveRngKeyFromSeed("any order"), clocks, span),
    );
    const inOrder = Array.from({ length: 30 }, (_, number) => one.sampleEpisode(number));
    for (const number of [17, 29, 3, 3, 0, 4]) expect(other.sampleEpisode(number)).toEqual(inOrder[number]);
  });

  it("combined with the baseline agree with the chain of the whole stack", () => {
    const query = inZones(["a", "b"], "1000h", "architecture: active-passive");
    const exact = computeExactMetrics(buildWholeStackModel(query), 0, { insight: false });
    const { longRun: steady, alone } = evaluateStackWithSharedSites(query, {
      ...DEFAULT_RUN_OPTIONS,
      precision: 0.1,
      level: 0.999,
    })!;
    const covers = (found: { low: number; high: number; mean: number | null }, expected: number) => {
      expect(found.low).toBeLessThan(expected);
      expect(found.high).toBeGreaterThan(expected);
      expect((found.high - found.low) / expected).toBeLessThan(0.6);
    };
    covers(steady.unavailability, exact.unavailability.mean!);
    covers(steady.outagesPerYear, exact.outagesPerYear.mean!);
    covers(steady.figures["service:0"]!, exact.figures["service:0"]!.mean!);
    covers(alone[1]!.metrics.unavailability, exact.figures["own:1"]!.mean!);
  });

  it("leave an external service unchanged if it depends on nothing in these sites", () => {
    const query = inZones(
      ["a", "b"],
      "1000h",
      "architecture: active-passive, dependsOn: [{name: mail, hard: false}]",
      "\n    mail: {availability: 99.5%, outage: 2h}",
    );
    const { longRun: steady, alone } = evaluateStackWithSharedSites(query, { ...DEFAULT_RUN_OPTIONS, precision: 0.5 })!;
    const mail = query.stack.members.findIndex(({ name }) => name === "mail");
    expect(steady.figures[`service:${mail}`]!.mean).toBeCloseTo(0.005, 15);
    expect(alone[mail]!.metrics.outagesPerYear.mean).toBeCloseTo((0.005 * 8766) / 2, 9);
  });
});
