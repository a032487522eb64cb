import { expect, it } from "vitest";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { summarizeDataSafeguards } from "../../../src/study/design/summarizeSafeguards.js";
import { parseValidScenario } from "../../scenario/fixtures.js";

it.each([
  ["sync", "a sync replica"],
  ["semi-sync", "a semi-sync replica"],
  ["async", "an async replica"],
])("the safeguards name a replica in %s mode", (mode, text) => {
  const scenario = parseValidScenario(`architecture: active-passive\nreplication: {mode: ${mode}}`);
  const built = buildDesignFromScenario(scenario);
  if ("validationErrors" in built) throw new Error("the scenario is invalid");
  expect(summarizeDataSafeguards(scenario, built.design, []).included).toContainEqual(
    expect.objectContaining({ text }),
  );
});
