// @module-tag deep

import { describe, expect, it } from "vitest";
import { distinctClustersStack } from "../../../bench/stackInputs.js";
import { DEFAULT_RUN_OPTIONS, type SolverRunOptions } from "../../../src/study/method/solverRunOptions.js";
import { evaluateServicesInIsolation } from "../../../src/study/stack/evaluateServicesInIsolation.js";
import { evaluateStack } from "../../../src/study/stack/evaluateStack.js";
import { sampleCases } from "../../sampling.js";
import { computeAfresh } from "../../taskCache.js";
import { parseStackQuery } from "./parseStack.js";

const QUICK: SolverRunOptions = { ...DEFAULT_RUN_OPTIONS, precision: 0.5, maxEvents: 20_000, mttfEvents: 1 };
const SAMPLED: SolverRunOptions = { ...QUICK, method: "crude", replications: 5 };
const PAIR = "architecture: active-passive, nodes: 2";

const parseServices = (services: readonly string[], more = "") =>
  parseStackQuery(`stack:\n  services:\n${services.map((line) => `    ${line}\n`).join("")}${more}`);

describe("identical services", () => {
  it("are evaluated once, whatever the order of their keys", async () => {
    const query = parseServices([
      `a: {${PAIR}}`,
      "b: {architecture: single}",
      "c: {nodes: 2, architecture: active-passive, dependsOn: [b]}",
    ]);
    let evaluations = 0;
    const { alone } = await computeAfresh(() =>
      evaluateServicesInIsolation(query, { ...SAMPLED, progress: () => evaluations++ }),
    );
    expect(evaluations).toBe(2);
    expect(alone[2]).toBe(alone[0]);
  });

  it("keep their numbers under another name, position and price list, but not under another seed", () => {
    const estimateLast = (services: readonly string[], more?: string) =>
      evaluateServicesInIsolation(parseServices(services, more), SAMPLED).alone.at(-1)!.metrics.unavailability;
    const first = estimateLast([`a: {${PAIR}}`]);
    expect(
      estimateLast(["x: {architecture: single}", `y: {${PAIR}}`], "prices: {like: own-hardware, server: $1000}"),
    ).toEqual(first);
    expect(estimateLast([`a: {${PAIR}}`], "seed: 2").mean).not.toBe(first.mean);
  });

  it("have errors that add linearly: U = 1 − (1 − u)⁴ has 4 (1 − u)³ times the error of u", () => {
    const { alone, diagram } = evaluateServicesInIsolation(parseServices([`a: {${PAIR}, count: 4}`]), SAMPLED);
    const own = alone[0]!.metrics.unavailability;
    const whole = diagram.timeShare(diagram.whole.down);
    expect((whole.high - whole.mean!) / (own.high - own.mean!)).toBeCloseTo(4 * (1 - own.mean!) ** 3, 6);
  });

  it("are refined by their joint share of the downtime", () => {
    const query = parseServices([`a: {${PAIR}, count: 50}`]);
    const { alone } = evaluateServicesInIsolation(query, { ...DEFAULT_RUN_OPTIONS, precision: 0.1 });
    const { low, mean, high } = alone[0]!.metrics.unavailability;
    expect((high - low) / 2 / mean!).toBeLessThan(0.1);
  });

  it.each(
    sampleCases(
      2,
      [
        ["episodes after site failures", "{exponential: 1y}"],
        ["a simulation of the whole stack", "{weibull: {mean: 1y, shape: 2}}"],
      ],
      1,
    ),
  )("in shared sites get identical numbers from %s if they have the same role", (_, life) => {
    const placed = (needs: string) => `{${PAIR}, in: [a, b], dependsOn: [${needs}]}`;
    const query = parseServices(
      [`web1: ${placed("db1")}`, `web2: ${placed("db2")}`, `db1: ${placed("")}`, `db2: ${placed("")}`],
      `  sites: [{name: a, kind: zone, mtbf: ${life}}, {name: b, kind: zone, mtbf: ${life}}]`,
    );
    const { web1, web2, db1, db2 } = evaluateStack(query, QUICK).services;
    expect({ ...web2, dependsOn: [] }).toEqual({ ...web1, dependsOn: [] });
    expect(db2).toEqual(db1);
    expect(web1!.own).toEqual(db1!.own);
    expect(web1!.unavailability.mean).toBeGreaterThan(db1!.unavailability.mean!);
  });
});

describe("a stack that is out of time", () => {
  it("is not simulated as a whole if it is large, and warns that its result is rough", () => {
    const query = parseServices([`a: {${PAIR}, count: 400}`]);
    const { simulatedYears, notes, warnings } = evaluateStack(query, {
      ...DEFAULT_RUN_OPTIONS,
      left: () => 0,
      goOn: () => false,
    });
    expect(simulatedYears).toBe(0);
    expect(notes.join()).toContain("--max-time");
    expect(warnings.map(({ code }) => code)).toContain("time-limit");
  });

  it("is refused if even a first look at each cluster would take far too long", () => {
    let left = 1_000;
    const options = { ...QUICK, left: () => left, goOn: () => left > 0, progress: () => (left -= 1_500) };
    expect(() => evaluateStack(parseStackQuery(distinctClustersStack(10)), options)).toThrow(
      "after 3 of the 10 different clusters of this stack; raise --max-time",
    );
  });
});
