// @module-tag deep

import { describe, expect, test } from "vitest";
import { overridePreset } from "../../../src/input/presets/catalog.js";
import { getPreset } from "../../../src/input/presets/defaultsTracker.js";
import { listCandidateDefaults } from "../../../src/planner/advice/sensitivity/assumptions/candidateDefaults.js";
import {
  listPresetHalfRanges,
  writePresetValue,
} from "../../../src/planner/advice/sensitivity/assumptions/presetRange.js";
import { chooseRecommendation, explainPlan } from "../../../src/planner/clusterPlan.js";
import type { DecisiveAssumption } from "../../../src/results/planRobustnessSchema.js";
import { sampleCases } from "../../sampling.js";
import { shippedCatalog } from "../../scenario/fixtures.js";

function choose(request: object, catalog = shippedCatalog) {
  const outcome = chooseRecommendation({ text: JSON.stringify(request), fileName: "x.yaml", catalog });
  if ("problems" in outcome) throw new Error(outcome.problems[0]!.message);
  return outcome;
}

function assess(request: object) {
  const { recommendation } = explainPlan(choose(request));
  return { id: recommendation.candidate.id, ...recommendation.robustness };
}

/** Plans again from the start with the assumption at another value, and returns the id of the recommendation. */
function replanAt(request: object, { preset, unit }: DecisiveAssumption, value: number): string | undefined {
  if (unit === "factor") return choose({ ...request, calibration: { outageRate: value } }).chosen?.candidate.id;
  const written = unit.startsWith("money")
    ? `$${value.toFixed(2)}${unit === "money/year" ? "/y" : ""}`
    : writePresetValue(listPresetHalfRanges(getPreset(shippedCatalog, preset))[0]!, value);
  return choose(request, overridePreset(shippedCatalog, preset, written)).chosen?.candidate.id;
}

const only = (architectures: string[], repairContracts = ["next-business-day"]) => ({
  architectures,
  repairContracts,
  maxNodes: 2,
  settings: false,
});
const pair = { needs: { objectives: { rto: "60s" }, constraints: only(["active-passive"]) } };
const priced = { downtimeCost: "$30/min", constraints: only(["single"], ["next-business-day", "four-hour"]) };

// The margin is a share of the break-even value: small for closed forms, and larger for simulations.
describe.each(
  sampleCases(4, [
    { kind: "a step of the recovery", request: pair, preset: "safeguards.promotion", margin: 0.3 },
    {
      kind: "the failover success rate",
      request: { environment: "none", needs: { ...pair.needs, objectives: { rto: "4min" } } },
      preset: "operations.coverage",
      margin: 0.03,
    },
    {
      kind: "a repair time that matters only if failures overlap",
      request: { needs: { ...pair.needs, objectives: { rto: "4h", compliance: "99.3%" } } },
      preset: "witness.cloud.repair",
      margin: 0.3,
    },
    {
      kind: "a failure rate, against an availability target",
      request: {
        environment: "none",
        needs: { objectives: { availability: "99.98%" }, constraints: only(["single"]) },
      },
      preset: "failures.hardware.life",
      margin: 0.1,
    },
    {
      kind: "a repair time, against a rival",
      request: { environment: "none", needs: { ...priced, downtimeCost: "$10/min" } },
      preset: "repair.next-business-day.law",
      margin: 0.1,
    },
    {
      kind: "a price",
      request: { environment: "none", needs: { ...priced, downtimeCost: "$8/min" } },
      preset: "repair.four-hour.price",
      margin: 0.03,
    },
    {
      kind: "the environment's outage rate",
      request: { environment: "datacenter", needs: { downtimeCost: "$200/min", constraints: only(["single"]) } },
      preset: "environment.rangeFactor",
      margin: 0.03,
    },
  ]),
)("the break-even value of $kind", ({ request, preset, margin }) => {
  test("separates the plans that keep the recommendation from those that do not", () => {
    const { id, decisive } = assess(request);
    expect(decisive.map((assumption) => assumption.preset)).toContain(preset);
    const point = decisive.find((assumption) => assumption.preset === preset)!;
    const step = point.direction === "above" ? margin : -margin;
    expect(replanAt(request, point, point.value * (1 - step))).toBe(id);
    const beyond = replanAt(request, point, point.value * (1 + step));
    expect(beyond).not.toBe(id);
    if (point.to) expect(beyond).toBe(point.to);
  });
});

test("a recommendation with a wide margin depends on no default", () => {
  const needs = { objectives: { availability: "99%" }, constraints: only(["single"]) };
  expect(assess({ environment: "none", needs })).toMatchObject({ decisive: [] });
});

test("the promotion time of a replica is an assumption unless the scenario gives a failover time", () => {
  const listPresets = (request: object) => {
    const { context, chosen } = choose({ ...request, needs: { constraints: pair.needs.constraints } });
    return listCandidateDefaults(context, chosen!.candidate).map(({ preset }) => preset);
  };
  expect(listPresets({})).toContain("safeguards.promotion");
  expect(listPresets({ failover: { lognormal: { mean: "15s", sigma: 0.5 } } })).not.toContain("safeguards.promotion");
});
