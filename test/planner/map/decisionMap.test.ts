// @module-tag deep
import { describe, expect, it } from "vitest";
import { toPlanRequest, unwrapOrThrowScenarioError } from "../../../src/api/argumentValidation.js";
import { mapDecisions } from "../../../src/planner/advice/map/decisionMap.js";
import { chooseRecommendation } from "../../../src/planner/clusterPlan.js";
import type { ScenarioOverrides } from "../../../src/scenario/commandLineOverrides.js";
import { sampleCases } from "../../sampling.js";

const search = (overrides: ScenarioOverrides) =>
  unwrapOrThrowScenarioError(chooseRecommendation(toPlanRequest("needs: {}", overrides)));

const toFlags = (rto: number | null, cost: number): ScenarioOverrides => ({
  ...(rto !== null && { "objectives.rto": `${rto}s` }),
  ...(cost > 0 && { downtimeCost: `$${cost}/h` }),
});

const QUESTIONS: readonly (readonly [name: string, rto: number | null, cost: number, ask: typeof toFlags])[] = [
  ["the defaults", 5400, 12_000, toFlags],
  [
    "a pool without targets, whose sizes depend on the cell",
    null,
    0,
    (rto, cost) => ({
      ...toFlags(rto, cost),
      "needs.services.0.count": "6",
      "needs.constraints.architectures": "[single, n+m]",
      scope: "cluster",
      mtbf: "1y",
      mttr: "3d",
    }),
  ],
  [
    "an RTO for regions and a rising cost",
    3600,
    30,
    (rto, cost) => ({
      "objectives.rto": `{region: ${rto}s}`,
      downtimeCost: `{flat: $${cost}/h, after: {1h: $${5 * cost}/h}}`,
      prices: "cloud",
      // With data to lose, the rows would be RPOs.
      state: "stateless",
    }),
  ],
];

describe("the decision map", () => {
  it.each(sampleCases(3, QUESTIONS))("has in each cell what a fresh plan recommends, for %s", (_, rto, cost, ask) => {
    const result = mapDecisions(search(ask(rto, cost)));
    if (!("map" in result)) throw new Error(result.mapOmitted);
    const { rtos, downtimeCostsPerHour: costs, designs, cells, own } = result.map;
    expect([rtos[own.column], costs[own.row]]).toEqual([rto, cost]);
    expect(designs.length).toBeGreaterThan(1);
    const all = costs.flatMap((_, row) => rtos.map((_, column) => ({ row, column })));
    const oneOfEach = new Map(all.map((cell) => [cells[cell.row]![cell.column], cell])).values();
    for (const { row, column } of new Set([own, ...oneOfEach, ...sampleCases(47, all)])) {
      const flags = ask(rtos[column] ?? null, costs[row]!);
      expect(designs[cells[row]![column] ?? -1]?.id, JSON.stringify(flags)).toBe(search(flags).chosen?.candidate.id);
    }
  });
});
