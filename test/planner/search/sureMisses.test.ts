// @module-tag deep

import { expect, test } from "vitest";
import { unique } from "../../../src/kernel/collections.js";
import { assessCandidate } from "../../../src/planner/judgment/assessCandidate.js";
import { isNoticedTooLate, missesByDataThreats, surelyMisses } from "../../../src/planner/judgment/sureMisses.js";
import { createPlanProblem } from "../../../src/planner/search/planProblem.js";
import { applyAllTunableSettings } from "../../../src/planner/search/tuneSettings.js";
import { sampleCases } from "../../sampling.js";
import { shippedCatalog } from "../../scenario/fixtures.js";

const DAY = 86_400;
const toRequest = (needs, more = "") => ({
  text: `{needs: {${needs}}, ${more}}`,
  fileName: "x.yaml",
  catalog: shippedCatalog,
});

test.each(
  sampleCases(3, [
    "ransomware: {}",
    "ransomware: {}, silentCorruption: {}",
    "ransomware: {}, corruption: {every: 30d}",
  ]),
)("with %s, what the closed form rules out also misses when it is solved", (threats) => {
  const { context, space, requirements } = createPlanProblem(
    toRequest("objectives: {rto: 1h}, constraints: {maxNodes: 2, repairContracts: [four-hour]}", threats),
  );
  const seen = new Set();
  for (const name of ["rto", "rpo"])
    for (const days of [0.1, 3, 9, 10, 30, 80, 85, 700])
      for (const compliance of [0.5, 0.9]) {
        const asked = {
          ...requirements,
          objectives: { ...requirements.objectives, rto: undefined, [name]: days * DAY, compliance },
        };
        for (const cluster of space.candidates)
          for (const candidate of [cluster, applyAllTunableSettings(context, cluster, asked) ?? cluster]) {
            const { feasible, misses } = assessCandidate(space.evaluator, candidate, asked);
            const clear = unique(misses.filter(({ unclear }) => !unclear).map(({ objective }) => objective));
            const isRuledOut = missesByDataThreats(candidate, asked) || isNoticedTooLate(cluster, asked);
            const label = `${candidate.id}, ${name} ${days}d in ${compliance}`;
            expect(isRuledOut && feasible, label).toBe(false);
            expect(surelyMisses(candidate, asked, clear.length + 1), label).toBe(false);
            seen.add(isRuledOut);
          }
      }
  expect([seen.has(true), seen.has(false)]).toEqual([true, true]);
});

test("the closed form of ransomware lies within the range of the episodes", () => {
  const { context, space, requirements } = createPlanProblem(
    toRequest(
      "objectives: {rto: 12d}, survive: [site, ransomware], constraints: {maxNodes: 2, repairContracts: [next-business-day]}",
    ),
  );
  for (const cluster of space.candidates) {
    const candidate = applyAllTunableSettings(context, cluster, requirements);
    for (const days of [3, 9.5, 20]) {
      const time = { of: "corruption", seconds: days * DAY };
      const { low, high } = space.evaluator.rtoCompliance(candidate, time, 0.9, "first");
      const exact = space.evaluator.rtoCompliance(candidate, time, 0.9, "fine");
      expect(exact.high).toBe(exact.low);
      expect(exact.mean, candidate.id).toBeGreaterThanOrEqual(low);
      expect(exact.mean, candidate.id).toBeLessThanOrEqual(high);
    }
  }
});
