// @module-tag deep
import { expect, it } from "vitest";
import { cachedPlan } from "../planHelpers.js";

it("keeps the kind of a refusal and the features of a design out of a plan's JSON", () => {
  const plan = cachedPlan("needs: {constraints: {maxNodes: 1}, today: {architecture: single}}");
  expect(new Set(plan.unfit.map((entry) => Object.keys(entry).join()))).toEqual(new Set(["architecture,why"]));
  expect(JSON.stringify(plan)).not.toContain('"features"');
});
