// @module-tag deep

import { describe, expect, test } from "vitest";
import { check } from "../../src/api/libraryCommands.js";
import { ARCHITECTURES } from "../../src/architectures/registry.js";
import { isMultiSiteArchitecture } from "../../src/cluster/architectureTraits.js";
import { sampleCases } from "../sampling.js";
import { evaluateLongRun } from "../scenario/evaluateScenario.js";

/** Values that change the figures of any design that can use them. */
const INPUTS = {
  standby: { standby: "cold" },
  coverage: { coverage: "20%" },
  crews: { crews: 9 },
  "service.minimum": { service: { minimum: "30%" } },
  "service.maxUtilization": { service: { maxUtilization: "10%" } },
  "service.spares": { service: { spares: 3 } },
  "objectives.rtoFrom": { objectives: { rtoFrom: "declaration" } },
  "objectives.compliance": { objectives: { compliance: "1%" } },
};

const CONTEXTS = {
  alone: {},
  "with a load and an RTO": { service: { demand: "900/s", capacityPerNode: "1000/s" }, objectives: { rto: "20s" } },
};

const SITES = [
  { name: "a", nodes: 2 },
  { name: "b", nodes: 2 },
];

const merge = (base, added) => ({
  ...base,
  ...Object.fromEntries(
    Object.entries(added).map(([key, value]) => [key, typeof value === "object" ? { ...base[key], ...value } : value]),
  ),
});

function evaluate(document) {
  const result = evaluateLongRun(JSON.stringify(document), { method: "crude", replications: 4 });
  const { unavailability, degraded, cost, rto, objectives, warnings } = result;
  const judged = objectives.filter(({ got }) => got !== "not checked");
  return { figures: JSON.stringify([unavailability, degraded, cost, rto, judged]), warnings };
}

describe.each(sampleCases(12, ARCHITECTURES, 2))("$name", (architecture) => {
  const design = {
    ...{ architecture: architecture.name, environment: "none", horizon: "1y", mtbf: "200h", mttr: "20h" },
    ...(isMultiSiteArchitecture(architecture) && { sites: SITES }),
  };

  test.each(Object.entries(CONTEXTS))("%s, an input that is said to have no effect changes no figure", (_, context) => {
    const base = merge(design, architecture.serves === false ? { ...context, service: {} } : context);
    const { figures, warnings } = evaluate(base);
    expect(warnings.filter(({ field }) => field)).toEqual([]);
    for (const [field, input] of Object.entries(INPUTS)) {
      const document = merge(base, input);
      if (check(document).length > 0) continue;
      const changed = evaluate(document);
      const isReported = changed.warnings.some((warning) => warning.field === field);
      // With a load, the minimum decides whether one node is enough, which it is here either way.
      if (field === "service.minimum" && document.service.demand) expect(isReported).toBe(false);
      else expect.soft({ field, isReported }).toEqual({ field, isReported: changed.figures === figures });
    }
  });
});
