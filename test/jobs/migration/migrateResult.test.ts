import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { charts, draw, report, solve, stack } from "../../../src/index.js";
import { migrateResult } from "../../../src/jobs/migration/migrateResult.js";
import { sumBy } from "../../../src/kernel/collections.js";
import { parseDrillHistory } from "../../../src/report/drill/auditHistoryAndJunitRecords.js";
import { assessmentSchema } from "../../../src/results/assessmentSchema.js";
import { capacityPlanResultSchema } from "../../../src/results/capacityResultSchema.js";
import { stackComparisonResultSchema } from "../../../src/results/comparisonResultSchema.js";
import { configReviewSchema } from "../../../src/results/configImportAndReviewSchemas.js";
import { drillResultSchema } from "../../../src/results/drillResult.js";
import { inventoryCapacityResultSchema } from "../../../src/results/inventoryCapacityResultSchema.js";
import { renameOlderVerdicts } from "../../../src/results/olderVerdicts.js";
import { planResultSchema } from "../../../src/results/planResultSchema.js";
import { poolCapacityResultSchema } from "../../../src/results/poolCapacityResultSchema.js";
import { recoveryPlanResultSchema } from "../../../src/results/recoveryPlanResultSchema.js";
import { type RunResult, runResultSchema } from "../../../src/results/runResult.js";
import { stackResultSchema } from "../../../src/results/serviceStackResult.js";
import { stackPlanResultSchema } from "../../../src/results/stackPlanResultSchema.js";
import { stackSweepResultSchema, sweepResultSchema } from "../../../src/results/sweepResultSchema.js";
import { readFiles } from "../../released/releaseFolders.mjs";
import { PLAN_SOURCES, readStoredPlan } from "../../report/storedPlans.js";
import { sampleCases } from "../../sampling.js";
import { withCurrentKeys } from "./currentKeys.js";
import { readStored, STORED_RESULTS } from "./storedResults.js";

const SCHEMAS = {
  result: runResultSchema,
  stack: stackResultSchema,
  comparison: stackComparisonResultSchema,
  sweep: sweepResultSchema.or(stackSweepResultSchema),
  plan: planResultSchema,
  stackPlan: stackPlanResultSchema,
  recoveryPlan: recoveryPlanResultSchema,
  capacity: capacityPlanResultSchema,
  poolCapacity: poolCapacityResultSchema,
  inventoryCapacity: inventoryCapacityResultSchema,
  drill: drillResultSchema,
  review: configReviewSchema,
};

it("the stored results cover every kind", () => {
  expect(new Set(STORED_RESULTS.map(({ kind }) => kind))).toEqual(new Set(Object.keys(SCHEMAS)));
});

/** Drawing is slow, so it takes the oldest result of each kind, and a sample of the others. */
const DRAWN = new Set(
  [
    ...STORED_RESULTS.filter((one) => one === STORED_RESULTS.find(({ kind }) => kind === one.kind)),
    ...sampleCases(8, STORED_RESULTS),
  ].map(({ stored }) => stored),
);

describe.each(STORED_RESULTS)("what $release stored from $source", ({ kind, stored }) => {
  it("migrates to the current schema with all its content, and a second time changes nothing", () => {
    const given = structuredClone(stored);
    const migrated = migrateResult(kind, given);
    expect(given).toStrictEqual(stored);
    expect(SCHEMAS[kind].safeParse(migrated).error).toBeUndefined();
    expect(migrated).toMatchObject(withCurrentKeys(stored));
    expect(migrateResult(kind, migrated)).toStrictEqual(migrated);
  });

  if (kind !== "review" && DRAWN.has(stored))
    it("opens as a report and as a chart", { tags: "deep" }, async () => {
      const [main] = Object.values(charts(stored));
      expect(main).toBeDefined();
      const page = await report(stored);
      // Every report but that of a pool draws its charts.
      expect("pools" in stored ? (await draw(main)).svg : page).toContain("<svg");
      expect(page).not.toMatch(/\b(undefined|NaN)\b/);
    });
});

it("the sizes of a pool open without a purchase and an assessment, as 0.3.0 stored them", {
  tags: "deep",
}, async () => {
  const { purchase: _, assessment: __, ...stored } = readStored("0.4.0", "capacity pool.yaml");
  for (const pool of stored.pools) {
    delete pool.purchase;
    for (const size of pool.sizes) delete size.maintenanceDowntimePerYear;
  }
  expect(poolCapacityResultSchema.safeParse(migrateResult("poolCapacity", stored)).error).toBeUndefined();
  const page = await report(stored);
  expect(page).toContain(`${stored.pools[0].recommendation.hosts} hosts`);
  expect(page).not.toMatch(/\b(undefined|NaN)\b/);
});

describe("a result in the current format stays as it is", () => {
  it("a cluster and a stack", { tags: "deep" }, () => {
    const cluster = solve({ architecture: "single" });
    expect(migrateResult("result", cluster)).toEqual(cluster);
    const services = stack({ stack: { services: { db: { architecture: "single" } } } }, {}, { method: "exact" });
    expect(migrateResult("stack", services)).toEqual(services);
  });

  it.each(Object.keys(PLAN_SOURCES))("the plan %s", (name) => {
    const plan = readStoredPlan(name);
    expect(migrateResult("pareto" in plan ? "plan" : "stackPlan", plan)).toStrictEqual(plan);
  });
});

describe("what 0.8.0 stored", () => {
  const listOf = (wanted: string) =>
    STORED_RESULTS.filter(({ release, kind }) => release === "0.8.0" && kind === wanted).map(({ stored }) =>
      migrateResult(wanted, stored),
    );

  it("has bills in the current shape, with the same sums", () => {
    const bills = [
      ...listOf("result").map(({ cost }) => [cost.lines, cost.infrastructure]),
      ...listOf("plan").map((plan) => [plan.recommendation.purchases, plan.assessment.infrastructureCost]),
      ...listOf("recoveryPlan").map(({ disasterRecovery: plan }) => [plan.purchases, plan.costPerYear]),
    ];
    expect(bills.length).toBeGreaterThanOrEqual(3);
    for (const [lines, total] of bills) expect(sumBy(lines, (line) => line.costPerYear)).toBeCloseTo(total, 6);
    const server = listOf("result")[0].cost.lines.find(({ item }) => item === "server");
    expect(server.quantity * server.unitPrice).toBeCloseTo(server.perYear, 6);
  });

  it("keeps its sentence on rarer losses of the site", () => {
    const stored = readStored("0.8.0", "plan.json");
    const { siteLossTurn: _, disasterRecovery, ...rest } = stored.recommendation;
    const recommendation = { ...rest, disasterRecovery: { ...disasterRecovery, ifRarer: { text: "If it is rarer…" } } };
    expect(migrateResult("plan", { ...stored, recommendation }).recommendation.reasons).toContain("If it is rarer…");
  });

  it('says "inconclusive" for a verdict, and leaves that word alone in a name', () => {
    const older = { scenario: "undecided", rto: "undecided", rows: [{ verdicts: { budget: "undecided" } }] };
    expect(renameOlderVerdicts(older)).toEqual({
      scenario: "undecided",
      rto: "inconclusive",
      rows: [{ verdicts: { budget: "inconclusive" } }],
    });
    const [line] = readFiles(join(import.meta.dirname, "../../released/0.8.0"))["history.jsonl"].split("\n");
    const { entries } = parseDrillHistory(JSON.stringify({ ...JSON.parse(line), verdict: "undecided" }));
    expect(entries).toMatchObject([{ verdict: "inconclusive" }]);
  });
});

it("a saved check gets the current keys, in the paths of its values and within them", () => {
  const { stored } = STORED_RESULTS.findLast(({ kind }) => kind === "review");
  const values = { takeover: "5s", "node.failures.os.life": "1y", "node.failures.repair": { repair: "1h" } };
  const { services } = migrateResult("review", { ...stored, services: [{ ...stored.services[0], values }] });
  expect(services[0].values).toEqual({
    failover: "5s",
    "node.failures.os.mtbf": "1y",
    "node.failures.repair": { mttr: { deterministic: "1h" } },
  });
});

describe("a migration invents no pass", () => {
  // Since 0.9.0, a plan stores its verdicts instead of `feasible`.
  it.each(
    STORED_RESULTS.filter(({ kind, stored }) => kind === "plan" && JSON.stringify(stored).includes('"feasible":')),
  )("in $source of $release", ({ stored }) => {
    const { candidates, options, comparison } = migrateResult("plan", stored);
    for (const { verdict, feasible } of [...candidates, ...options]) if (verdict === "met") expect(feasible).toBe(true);
    for (const { verdict, verdicts } of comparison?.rows ?? [])
      if (verdict === "met") expect(Object.values(verdicts).filter((one) => one !== "met")).toEqual([]);
  });

  it("for a current setup that was judged only with added safeguards", () => {
    const stored = readStored("0.7.0", "plan.json");
    const migrateToday = (included: object[], feasible: boolean) => {
      const today = { ...stored.options[0], is: ["today"], feasible, safeguards: { included } };
      return migrateResult("plan", { ...stored, options: [today] }).currentSetup;
    };
    const added = [{ added: true, text: "fencing" }];
    expect(migrateToday([], true)).toMatchObject({ verdict: "met", assumedSafeguards: [] });
    expect(migrateToday(added, true)).toMatchObject({ verdict: "inconclusive", assumedSafeguards: ["fencing"] });
    expect(migrateToday([], false)).toMatchObject({ verdict: "missed" });
  });

  it("for the data that a failed server loses", () => {
    const stored = readStored("0.4.0", "compare --arch single,active-passive");
    stored.purchases[0].recovery.dataLoss = null;
    stored.purchases[1].recovery.dataLoss = 30;
    const { purchases } = migrateResult("comparison", stored);
    expect(purchases.map(({ recovery }) => recovery.serverDataLoss)).toEqual([null, 30]);
  });
});

describe.each(["0.1.0", "0.2.0", "0.3.0"])("the results that %s stored", (release) => {
  it("get an assessment with their own downtime, cost and verdicts", () => {
    const results = STORED_RESULTS.filter((one) => one.release === release)
      .filter(({ kind }) => ["result", "stack", "comparison", "sweep"].includes(kind))
      .map(({ kind, stored }) => migrateResult(kind, stored))
      .flatMap((one) => one.results ?? one.points?.map((point: { result: RunResult }) => point.result) ?? one);
    expect(results.length).toBeGreaterThanOrEqual(5);
    for (const { assessment, perService, downtimePerYear, cost, objectives, forecast } of results as RunResult[]) {
      expect(assessmentSchema.safeParse(assessment).error).toBeUndefined();
      const { scope, downtimePerYear: down, annualCost, targets } = assessment;
      expect(scope).toBe(forecast?.isModeled ? "production" : "cluster");
      expect(down[scope]).toBe((perService?.downtimePerYear ?? downtimePerYear).mean);
      expect(down.cluster).toBeLessThanOrEqual(down.infrastructure);
      expect(down.infrastructure).toBeLessThanOrEqual(down.production);
      expect(down.production / (forecast?.perService.downtimePerYear.mean ?? down.cluster)).toBeCloseTo(1, 2);
      expect(annualCost).toBeCloseTo(cost.total?.mean ?? cost.infrastructure, 6);
      expect(targets.map(({ verdict }) => verdict)).toEqual(objectives.map(({ verdict }) => verdict));
      for (const { name } of forecast?.atRisk ?? [])
        expect(targets.find((target) => target.name === name)!.verdicts).toMatchObject({
          cluster: "met",
          production: "missed",
        });
    }
  });
});
