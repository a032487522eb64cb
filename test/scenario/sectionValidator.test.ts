import { describe, expect, it } from "vitest";
import { scenarioSchema } from "../../src/scenario/schema.js";
import { createSectionValidator } from "../../src/scenario/sectionValidator.js";

describe("validating a scenario section by section", () => {
  it("misses nothing, because the schema has no default, required key or check at its top level", () => {
    expect(scenarioSchema.parse({})).toStrictEqual({});
    expect(scenarioSchema.def.checks ?? []).toEqual([]);
  });

  it("agrees with the whole schema, also in the order of keys", () => {
    const validate = createSectionValidator();
    const pair = { failover: "30s", nodes: 2, architecture: "active-passive", backup: { every: "6h" } };
    const changes = [{}, { backup: { every: "1h" } }, { title: "30s" }, { nodes: "many" }, { constructor: 1 }, {}];
    for (const document of [...changes.map((change) => ({ ...pair, ...change })), null, [], "text"])
      expect(JSON.stringify(validate(document))).toBe(JSON.stringify(scenarioSchema.safeParse(document).data));
  });
});
