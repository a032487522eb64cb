// @module-tag deep
import { describe, expect, it } from "vitest";
import { computeExactMetrics } from "../../../src/metrics/fromMarkovChain.js";
import type { ModelMetrics } from "../../../src/metrics/solverMetricsResult.js";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { evaluateDesign } from "../../../src/study/evaluateDesign.js";
import { DEFAULT_RUN_OPTIONS } from "../../../src/study/method/solverRunOptions.js";
import { listScenarioProblems, parseValidScenario } from "../../scenario/fixtures.js";

const HOUR = 3600;

function resolve(storage: string) {
  const found = buildDesignFromScenario(
    parseValidScenario(`architecture: single
node: {failures: {hardware: {mtbf: {exponential: 1000000000y}, mttr: {exponential: 1h}}}}
detection: immediate
failover: immediate
storage: {kind: ceph, unreadable: 0%, ${storage}}`),
  );
  if ("validationErrors" in found) throw new Error(JSON.stringify(found.validationErrors));
  return found;
}

const solve = (storage: string): ModelMetrics =>
  computeExactMetrics(resolve(storage).design.model, 8766 * HOUR, { insight: false });

/** Mean times in hours. */
interface Times {
  readonly life: number;
  readonly rebuild: number;
  readonly restore: number;
  readonly every: number;
  readonly lasts: number;
  readonly out: number;
}

const storageYaml = (units: number, survives: number, minimum: number, t: Times): string => {
  const distribution = (hours: number) => `{exponential: ${hours}h}`;
  return `units: ${units}, survives: ${survives}, minimum: ${minimum}, mtbf: ${distribution(t.life)}, rebuild: ${distribution(t.rebuild)}, restore: ${distribution(t.restore)}, down: {every: ${distribution(t.every)}, lasts: ${distribution(t.lasts)}, out: ${distribution(t.out)}}`;
};

/** The number of units that are healthy, lost, down, and down and marked out. */
type State = readonly [number, number, number, number];

/**
 * Solves the chain of identical units by hand, following the scenario's definitions, with Gauss-Seidel sweeps. Returns
 * the fraction of time in which the data is lost, and in which it is intact but too few units are reachable.
 */
function byHand(units: number, survives: number, minimum: number, t: Times): { lost: number; short: number } {
  const lost = "lost";
  const rates = new Map<string, Map<string, number>>();
  const add = (from: string, to: State | "lost", rate: number) => {
    if (rate <= 0) return;
    const out = rates.get(from) ?? new Map<string, number>();
    rates.set(from, out.set(String(to), (out.get(String(to)) ?? 0) + rate));
  };
  const states: State[] = [];
  for (let gone = 0; gone <= survives; gone++)
    for (let down = 0; down + gone <= units; down++)
      for (let out = 0; out + down + gone <= units; out++) states.push([units - gone - down - out, gone, down, out]);
  for (const [whole, gone, down, out] of states) {
    const from = String([whole, gone, down, out]);
    const copies = whole >= units - survives ? 1 / t.rebuild : 0;
    add(from, gone === survives ? lost : [whole - 1, gone + 1, down, out], whole / t.life);
    add(from, [whole - 1, gone, down + 1, out], whole / t.every);
    add(from, [whole + 1, gone, down - 1, out], down / t.lasts);
    add(from, [whole, gone, down - 1, out + 1], down / t.out);
    add(from, [whole + 1, gone, down, out - 1], out * (1 / t.lasts + copies));
    add(from, [whole + 1, gone - 1, down, out], gone * copies);
  }
  add(lost, [units, 0, 0, 0], 1 / t.restore);
  const share = new Map([...rates.keys()].map((state) => [state, 1 / rates.size]));
  const leaves = new Map([...rates].map(([state, out]) => [state, [...out.values()].reduce((a, b) => a + b, 0)]));
  for (let moved = 1; moved > 1e-14; ) {
    moved = 0;
    for (const state of rates.keys()) {
      let comes = 0;
      for (const [from, out] of rates) comes += share.get(from)! * (out.get(state) ?? 0);
      const is = comes / leaves.get(state)!;
      moved = Math.max(moved, Math.abs(is / share.get(state)! - 1));
      share.set(state, is);
    }
    const sum = [...share.values()].reduce((a, b) => a + b, 0);
    for (const [state, is] of share) share.set(state, is / sum);
  }
  const short = states.filter(([whole]) => whole < minimum).map((state) => share.get(String(state))!);
  return { lost: share.get(lost)!, short: short.reduce((a, b) => a + b, 0) };
}

const QUICK: Times = { life: 300, rebuild: 20, restore: 50, every: 100, lasts: 5, out: 10 };

describe("a storage unit that is only temporarily down", () => {
  it.each([
    [3, 2, 2],
    [2, 1, 2],
    [4, 1, 3],
  ])("matches a hand-written chain for %i units that survive %i losses, with %i needed", (units, survives, minimum) => {
    const known = byHand(units, survives, minimum, QUICK);
    const { figures, unavailability, downtimeByPhase } = solve(storageYaml(units, survives, minimum, QUICK));
    expect(figures.dataLost!.mean! / known.lost).toBeCloseTo(1, 9);
    expect(figures.dataShort!.mean! / known.short).toBeCloseTo(1, 9);
    expect(unavailability.mean! / (known.lost + known.short)).toBeCloseTo(1, 6);
    expect(downtimeByPhase.storage!.mean! / (8766 * HOUR) / unavailability.mean!).toBeCloseTo(1, 6);
  });

  it("reduces redundancy without a rebuild, so availability is binomial k of n if no unit is lost", () => {
    const calm = { ...QUICK, life: 1e15, out: 1e15 };
    const up = 100 / 105;
    const down = 5 / 105;
    const { unavailability, figures } = solve(storageYaml(3, 2, 2, calm));
    expect(unavailability.mean! / (3 * up * down ** 2 + down ** 3)).toBeCloseTo(1, 6);
    expect(figures.dataLost!.mean!).toBeLessThan(1e-12);
  });

  it("gives the same result in simulation", () => {
    const text = storageYaml(3, 2, 2, QUICK);
    const { scenario, design } = resolve(text);
    const exact = solve(text);
    const crude = evaluateDesign(scenario, design, {
      ...DEFAULT_RUN_OPTIONS,
      method: "crude",
      level: 0.999,
      maxEvents: 60_000,
    });
    for (const key of ["unavailability", "outagesPerYear"] as const) {
      expect(exact[key].mean!).toBeGreaterThan(crude[key].low);
      expect(exact[key].mean!).toBeLessThan(crude[key].high);
    }
  });

  it("rejects impossible settings, and has defaults for each kind of storage", () => {
    const of = (storage: string) => listScenarioProblems(`architecture: single\nstorage: {${storage}}`).join("\n");
    expect(of("kind: ceph, minimum: 4")).toContain("must be at most the number of units (3)");
    expect(of("kind: raid, minimum: 5")).toContain("must be at least 6, the number of units needed to read the data");
    expect(of("kind: ceph, down: {lasts: -1s}")).toContain("storage.down.lasts");
    expect(of("kind: ceph, down: {every: 0s}")).toContain("must be greater than zero");
    const spec = (storage: string) => parseValidScenario(`architecture: single\nstorage: {${storage}}`).spec.storage!;
    expect(spec("kind: ceph")).toMatchObject({ down: undefined, minimum: undefined });
    expect(spec("kind: ceph, down: {}")).toMatchObject({ minimum: 2, down: { out: { mean: 600 } } });
    expect(spec("kind: ceph, units: 2, down: {}").minimum).toBe(1);
    expect(spec("kind: raid, down: {}")).toMatchObject({ minimum: 6, down: { out: { mean: 0 } } });
    expect(spec("kind: glusterfs, down: {}").down!.out).toBeUndefined();
  });
});
