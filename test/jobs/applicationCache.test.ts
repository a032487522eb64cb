// @module-tag deep
// Plans for a table of applications that share a cache.

import { describe, expect, it } from "vitest";
import { CapacityFileReader } from "../../src/api/capacityInputs.js";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { readApplicationTable } from "../../src/importers/recovery/tierTable.js";
import { InputError } from "../../src/input/diagnostics/inputError.js";
import { createDesignCache, type DesignCache } from "../../src/jobs/plan/planJudge.js";
import { planJob } from "../../src/jobs/plan.js";
import { sumBy } from "../../src/kernel/collections.js";
import { sampleCases } from "../sampling.js";

/** With more than five applications, a search ends after an amount of work, which must not depend on earlier plans. */
const TABLE = `Application,Cost per hour,RTO,RPO,Data size,Depends on
Directory,$0,,,500 GB,
ERP,$30000,15m,5m,2 TB,Directory
Shop,$8000,4h,1h,500 GB,Directory; ERP
Mail,$2500,8h,1h,2 TB,Directory
Payroll,$400,3d,24h,500 GB,Directory
Wiki,$20,14d,48h,500 GB,Directory
`;
const SMALL_TABLE = TABLE.split("\n").slice(0, 3).join("\n");

async function plan(table: string, overrides: Record<string, string>, cache?: DesignCache) {
  const file = { name: "bia.csv", bytes: new TextEncoder().encode(table) };
  const tiers = await new CapacityFileReader({}).readTable(file, readApplicationTable);
  const scenario = { text: "{}", fileName: file.name, catalog: loadPresetCatalog(), overrides };
  return planJob({ kind: "recoveryPlan", scenario, recovery: { tiers } }, cache && { cache });
}

const limitTo = (budget?: string): Record<string, string> => (budget ? { "needs.budget": budget } : {});

describe("a cache of applications", () => {
  it("gives each budget the plan that it has without a cache, in any order", async () => {
    const budgets = ["$30000/y", undefined];
    const expected = new Map();
    for (const budget of budgets) expected.set(budget, await plan(TABLE, limitTo(budget)));
    for (const order of sampleCases(2, [budgets, [undefined, ...budgets.toReversed()]])) {
      const cache = createDesignCache();
      for (const budget of order) expect(await plan(TABLE, limitTo(budget), cache)).toEqual(expected.get(budget));
      expect(cache.applications.size).toBe(1);
    }
    const { portfolio: best } = expected.get(undefined).result.disasterRecovery;
    for (const { result } of expected.values())
      expect(sumBy(result.disasterRecovery.portfolio.steps, (step) => step.costPerYear)).toBeCloseTo(
        best.costPerYear,
        2,
      );
  });

  it("plans anew for another table or another price, and keeps only the latest", async () => {
    const cache = createDesignCache();
    const budget = limitTo("$30000/y");
    const first = await plan(SMALL_TABLE, budget, cache);
    const changes = [
      [SMALL_TABLE.replace("2 TB", "9 TB"), budget],
      [SMALL_TABLE.replace("$30000", "$300"), budget],
      [SMALL_TABLE, { ...budget, "prices.server": "$20000" }],
      [SMALL_TABLE, { ...budget, "needs.siteLossEvery": "10y" }],
    ] as const;
    for (const [table, overrides] of sampleCases(4, changes)) {
      const changed = await plan(table, overrides, cache);
      expect(changed).toEqual(await plan(table, overrides));
      expect(changed).not.toEqual(first);
    }
    expect(cache.applications.size).toBeLessThanOrEqual(changes.length);
    expect(await plan(SMALL_TABLE, budget, cache)).toEqual(first);
  });

  it("rejects an invalid budget for a table that it knows", async () => {
    const cache = createDesignCache();
    await plan(SMALL_TABLE, {}, cache);
    for (const budget of ["$0/y", "€30000/y"])
      await expect(plan(SMALL_TABLE, limitTo(budget), cache)).rejects.toThrow(InputError);
  });
});
