import { expect, test } from "vitest";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { evaluateDesign } from "../../../src/study/evaluateDesign.js";
import { DEFAULT_RUN_OPTIONS } from "../../../src/study/method/solverRunOptions.js";
import { parseValidScenario } from "../../scenario/fixtures.js";

test("if neither outage nor degradation was observed, the bound on time below full service is at most the sum of their bounds", () => {
  const quiet = [
    "architecture: active-active",
    "nodes: 4",
    "service: {need: 1}",
    "horizon: 1y",
    "node: {failures: {hardware: {mtbf: 9000y, mttr: 6h, detection: 3s}}}",
  ].join("\n");
  const resolved = buildDesignFromScenario(parseValidScenario(quiet));
  if ("validationErrors" in resolved) throw new Error("does not fit");
  const options = { ...DEFAULT_RUN_OPTIONS, method: "crude", replications: 20 } as const;
  const { unavailability, degraded, figures } = evaluateDesign(resolved.scenario, resolved.design, options);
  expect([unavailability.mean, degraded.mean, figures.belowFull!.mean]).toEqual([null, null, null]);
  expect(figures.belowFull!.high).toBeGreaterThan(0);
  expect(figures.belowFull!.high).toBeLessThanOrEqual(unavailability.high + degraded.high);
});
