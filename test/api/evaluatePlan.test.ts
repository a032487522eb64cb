// @module-tag deep

import { describe, expect, it } from "vitest";
import { toPlanRequest, unwrapOrThrowScenarioError } from "../../src/api/argumentValidation.js";
import { evaluatePlan, type PlanChanges, plan, ScenarioError } from "../../src/index.js";
import { lazily } from "../../src/kernel/memoize.js";
import { type TaskPool, withTaskPool } from "../../src/kernel/tasks/taskPool.js";
import { serializeTask } from "../../src/parallel/serializedTask.js";
import { chooseRecommendation } from "../../src/planner/clusterPlan.js";
import { conservativeTotalCost } from "../../src/planner/judgment/assessCandidate.js";
import { sampleCases } from "../sampling.js";

const writeScenario = ({ rto = "2d", rpo, availability, prices, ...needs }: PlanChanges = {}): string =>
  JSON.stringify({
    prices,
    needs: {
      ...needs,
      objectives: { rto, rpo, availability },
      constraints: { architectures: ["backup-and-restore", "active-passive"] },
    },
  })
    .replaceAll('"', " ")
    .replaceAll(":", ": ");

const CHANGES: readonly PlanChanges[] = [
  { rto: "15m", downtimeCost: "$5000/h" },
  { rpo: "10m" },
  { availability: "99.99%" },
  { rto: "5m", budget: "$8k/y" },
  { dataLossCost: "$1000/min" },
  { downtimeCost: "{flat: $100/h, after: {1h: $90000/h}}" },
  { rto: "{region: 1h}" },
  { prices: "cloud" },
  { prices: "{like: own-hardware, server: $90000}" },
  {},
];

describe("evaluatePlan", () => {
  const getShop = lazily(() => evaluatePlan(writeScenario()));

  it.each(sampleCases(4, CHANGES))("judges %j as a fresh plan does", (changes) => {
    const { chosen, requirements } = unwrapOrThrowScenarioError(
      chooseRecommendation(toPlanRequest(writeScenario(changes), {})),
    );
    expect(getShop().judge(changes)).toEqual(
      chosen &&
        expect.objectContaining({ id: chosen.candidate.id, totalCost: conservativeTotalCost(chosen, requirements) }),
    );
  });

  it("solves nothing twice", async () => {
    const keys: string[] = [];
    const pool: TaskPool = {
      lookahead: () => 0,
      submit(task) {
        keys.push(serializeTask(task).key);
        return { result: task.run, drop() {} };
      },
    };
    await withTaskPool(pool, () => {
      const { judge } = evaluatePlan(writeScenario());
      for (const changes of CHANGES.slice(0, 4)) judge(changes);
      const count = keys.length;
      judge({ rto: "20m", downtimeCost: "$4000/h", prices: "{like: own-hardware, server: $9000}" });
      expect(keys).toHaveLength(count);
    });
    expect(keys.length).toBeGreaterThan(2);
    expect(new Set(keys).size).toBe(keys.length);
  });

  it("gives the result of plan, with a map", () => {
    const { map, ...rest } = getShop().plan({ rto: "4h" });
    expect(rest).toEqual(plan(writeScenario({ rto: "4h" })));
    expect(map!.designs[map!.cells[map!.own.row]![map!.own.column]!]).toMatchObject(rest.recommendation!.candidate);
  });

  it.each([
    [{ rto: 60 }, /rto.*such as "15m"/],
    [{ rto: "soon" }, /rto.*soon/],
    [{ downtimecost: "$5/h" }, /downtimeCost/],
    [{ downtimeCost: "€5/h" }, /EUR/],
    [null, /must be an object/],
  ])("rejects %j", (changes, message) => {
    const judge = () => getShop().judge(changes as PlanChanges);
    expect(judge).toThrow(ScenarioError);
    expect(judge).toThrow(message);
  });

  it("rejects a stack at once", () => {
    expect(() => evaluatePlan({ stack: { services: { db: { architecture: "single" } } } })).toThrow(/planStack/);
  });
});
