// @module-tag deep
// @module-tag release
import { expect, test } from "vitest";
import { groupBy, unique } from "../../../src/kernel/collections.js";
import { chooseRecommendation } from "../../../src/planner/clusterPlan.js";
import { assessCandidate } from "../../../src/planner/judgment/assessCandidate.js";
import { listSiteLossMisses } from "../../../src/planner/judgment/siteLossJudgment.js";
import { isNoticedTooLate, missesByDataThreats, surelyMisses } from "../../../src/planner/judgment/sureMisses.js";
import { createPlanProblem } from "../../../src/planner/search/planProblem.js";
import { applyAllTunableSettings } from "../../../src/planner/search/tuneSettings.js";
import { summarizePlan } from "../../../src/planner/summarizePlan.js";
import { shippedCatalog } from "../../scenario/fixtures.js";

const DAY = 86_400;
const toRequest = (needs, more = "") => ({
  text: `{needs: {${needs}}, ${more}}`,
  fileName: "x.yaml",
  catalog: shippedCatalog,
});

test.each(["ransomware: {}", "ransomware: {}, silentCorruption: {}", "ransomware: {}, corruption: {every: 30d}"])(
  "with %s, what the closed form rules out also misses when it is solved",
  (threats) => {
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
  },
);

test("no repair contract changes what a tuned design misses after a lost site", () => {
  const { context, space, requirements } = createPlanProblem(
    toRequest("objectives: {rto: 1s, rpo: 5min}, survive: site, constraints: {maxNodes: 2}"),
  );
  const tuned = space.candidates.map((one) => applyAllTunableSettings(context, one, requirements) ?? one);
  const designs = [
    ...groupBy(tuned, ({ changes }) => JSON.stringify({ ...changes, repairContract: undefined })).values(),
  ];
  expect(designs.length).toBeLessThan(tuned.length / 2);
  for (const [first, ...others] of designs)
    for (const other of others)
      expect(listSiteLossMisses(other, requirements), other.id).toEqual(listSiteLossMisses(first, requirements));
});

test.each(["", "downtimeCost: $200/h"])(
  "a summary leaves out only options that miss, and shows the best of each strategy (%s)",
  (price) => {
    const { summary, ranking } = summarizePlan(
      chooseRecommendation(
        toRequest(
          `objectives: {rto: {node: 1min, site: 4h}, rpo: 5min}, constraints: {maxNodes: 2, settings: false}, ${price}`,
        ),
      ),
    );
    const all = ranking.list();
    const omitted = all.filter(({ candidate }) => summary.candidates.every(({ id }) => id !== candidate.id));
    expect(omitted.length).toBeGreaterThan(10);
    expect(omitted.filter(({ verdict }) => verdict !== "missed")).toEqual([]);
    const countMissed = ({ misses }) => unique(misses.map(({ objective }) => objective)).length;
    const best = ["none", "dr", "ha", "ha+dr"].map(
      (strategy) =>
        all
          .filter(({ candidate }) => candidate.strategy === strategy)
          .sort((a, b) => countMissed(a) - countMissed(b))[0],
    );
    const shown = summary.comparison.rows
      .filter((row) => row.isBestOfStrategy)
      .map(({ id }) => all.find(({ candidate }) => candidate.id === id));
    // Without a price, a sync and an async replica tie.
    const describe = (one) => [
      one.candidate.strategy,
      countMissed(one),
      one.candidate.infrastructure,
      price && one.candidate.id,
    ];
    expect(shown.map(describe)).toEqual(best.map(describe));
  },
);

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
