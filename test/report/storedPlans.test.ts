import { describe, expect, it } from "vitest";
import { toPublicJson } from "../../src/results/json.js";
import { planResultSchema } from "../../src/results/planResultSchema.js";
import { stackPlanResultSchema } from "../../src/results/stackPlanResultSchema.js";
import { getStoredPlanPath, PLAN_SOURCES, readStoredPlan, type StoredPlanName } from "./storedPlans.js";

const toJson = (plan: object) => toPublicJson("candidates" in plan ? planResultSchema : stackPlanResultSchema, plan);

describe.each(Object.keys(PLAN_SOURCES) as StoredPlanName[])("the stored plan %s", (name) => {
  it("is what the planner computes", { tags: ["deep", "release"] }, () =>
    expect(`${JSON.stringify(toJson(PLAN_SOURCES[name]()))}\n`).toMatchFileSnapshot(getStoredPlanPath(name)),
  );
  it("has exactly the keys of the schema", () => expect(toJson(readStoredPlan(name))).toEqual(readStoredPlan(name)));
});
