import { expect, it } from "vitest";
import { toPublicJson } from "../../src/results/json.js";
import { planResultSchema } from "../../src/results/planResultSchema.js";
import { stackPlanResultSchema } from "../../src/results/stackPlanResultSchema.js";
import { sampleCases } from "../sampling.js";
import { getStoredPlanPath, PLAN_SOURCES, readStoredPlan, type StoredPlanName } from "./storedPlans.js";

const toJson = (plan: object) => toPublicJson("candidates" in plan ? planResultSchema : stackPlanResultSchema, plan);

const NAMES = Object.keys(PLAN_SOURCES) as StoredPlanName[];

/** A plan takes seconds, so CI computes one and the soak the others. The flag `--update` rewrites them all. */
const SAMPLED = sampleCases(NAMES.length, NAMES);

it("a stored plan is what the planner computes", { tags: "deep", timeout: 900_000 }, async () => {
  const isUpdating = expect.getState().snapshotState.snapshotUpdateState === "all";
  for (const name of isUpdating ? NAMES : SAMPLED)
    await expect(`${JSON.stringify(toJson(PLAN_SOURCES[name]()))}\n`, name).toMatchFileSnapshot(
      getStoredPlanPath(name),
    );
});

it.each(NAMES)("the stored plan %s has exactly the keys of the schema", (name) =>
  expect(toJson(readStoredPlan(name))).toEqual(readStoredPlan(name)),
);
