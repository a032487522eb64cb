import { describe, expect, it } from "vitest";
import { YEAR } from "../../src/input/units/timeConstants.js";
import {
  complementEstimate,
  scaleEstimate,
  subtractIndependentEstimates,
} from "../../src/kernel/statistics/estimateArithmetic.js";
import type { ObjectiveVerdict } from "../../src/objectives/objectiveResultSchemas.js";
import { buildComparisonAnswer } from "../../src/report/answer/comparisonAnswer.js";
import { describeSweepConclusion } from "../../src/report/comparison/sweepText.js";
import type { Estimate, RunResult } from "../../src/results/runResult.js";
import { mapScopes } from "../../src/scenario/environment/scope.js";
import { evaluateIdenticalClusters } from "../../src/study/compare/clusterCountForWorkload.js";
import { withRecommendation } from "../../src/study/compare/recommendDesign.js";
import { estimateAround, missedObjectivesResult, simulatedResult } from "./sampleResults.js";

interface Extras {
  readonly verdict?: ObjectiveVerdict;
  readonly currency?: string;
  readonly downtimeCost?: number;
}

/** Creates a result with this downtime per year, by default known to ±2%, and this infrastructure cost. */
function design(name: string, downtime: number | Estimate, infrastructure: number, extras: Extras = {}): RunResult {
  const { verdict, currency = "USD", downtimeCost } = extras;
  const downtimePerYear = typeof downtime === "number" ? estimateAround(downtime, 0.02) : downtime;
  const total = downtimeCost === undefined ? null : estimateAround(infrastructure + downtimeCost, 0.001);
  return {
    ...simulatedResult,
    architecture: name,
    perService: { ...simulatedResult.perService, downtimePerYear },
    served: complementEstimate(scaleEstimate(downtimePerYear, 1 / YEAR)),
    assessment: {
      ...simulatedResult.assessment,
      downtimePerYear: mapScopes(() => downtimePerYear.mean ?? 0),
      intervals: mapScopes(() => downtimePerYear),
    },
    cost: { ...simulatedResult.cost, infrastructure, total, currency },
    objectives: verdict ? [{ ...missedObjectivesResult.objectives[0]!, verdict }] : [],
  };
}

function conclude(results: RunResult[], { services = 1, paired }: { services?: number; paired?: Estimate } = {}) {
  const [first, ...others] = results as [RunResult, ...RunResult[]];
  return buildComparisonAnswer(
    withRecommendation({
      results,
      unit: { services, because: "" },
      purchases: results.map((_, design) =>
        evaluateIdenticalClusters({ design, copies: 1, servicesPerCopy: services, alternative: false }, results),
      ),
      differences: others.map(({ architecture, perService }) => ({
        architecture,
        against: first.architecture,
        downtimePerYear:
          paired ?? subtractIndependentEstimates(perService.downtimePerYear, first.perService.downtimePerYear),
        outagesPerYear: estimateAround(0),
      })),
    }),
  ).conclusion.join(" ");
}

const rough = (mean: number): Estimate => estimateAround(mean, 0.3);
const noneObserved = (high: number): Estimate => ({ mean: null, low: 0, high, level: 0.95 });

describe("the conclusion of a comparison on downtime and cost", () => {
  it("says that the cheaper design matches if the difference is known to be small", () => {
    const designs = [design("a", 1000, 30_800), design("b", 89, 43_160), design("c", 88, 78_600)];
    expect(conclude(designs, { services: 5 })).toBe("b matches c on downtime and costs 45% less for 5 services.");
  });

  it.each([
    [
      [design("a", rough(90), 1000), design("b", rough(80), 2000)],
      "a shows no significant difference in downtime from b and costs 50% less.",
    ],
    [
      [design("a", noneObserved(40), 1000), design("b", noneObserved(40), 1000)],
      "a shows no significant difference in downtime from b and costs the same.",
    ],
    [
      [design("a", 1020, 1000), design("b", 90, 2600)],
      "b has less downtime than a (1m 30s vs 17m a year) and costs 2.6 times as much.",
    ],
    [
      [design("a", noneObserved(40), 1200), design("b", 90, 1000)],
      "a has less downtime than b (<40s vs 1m 30s a year) and costs 20% more.",
    ],
    [
      [design("a", 30, 1000), design("b", 90, 2000, { currency: "EUR" })],
      "a has less downtime than b (30s vs 1m 30s a year).",
    ],
    [
      [
        design("a", 1020, 1000, { downtimeCost: 500 }),
        design("b", 90, 1950, { downtimeCost: 50 }),
        design("c", 30, 2990, { downtimeCost: 10 }),
      ],
      "Take a: it has the lowest total cost, with downtime. c cuts downtime from 17m to 30s a year, but costs 2 times as much.",
    ],
  ])("states the outcome: %#", (designs, sentence) => expect(conclude(designs)).toBe(sentence));

  it("opens with the cheapest design that fails over, in any order", () => {
    const designs = [
      design("active-active", 1, 108_900),
      design("active-passive", 87, 73_600),
      design("n+1", 88, 46_160),
      design("single", 1020, 30_800),
    ];
    for (const listed of [designs, designs.toReversed(), designs.slice(0, 3)])
      expect(conclude(listed)).toMatch(
        /^Take n\+1: it is the cheapest design that fails over\. active-active cuts downtime from 1m 28s to 1s/,
      );
    // It also comes first where it has the second lowest downtime.
    expect(conclude(designs.with(2, design("n+1", 80, 46_160)))).toMatch(
      /^Take n\+1: it is the cheapest design that fails over\. active-active cuts downtime from 1m 20s to 1s/,
    );
  });

  it.each([
    [{ mean: -20, low: -25, high: -15 }, 70, /^b has less downtime than a/],
    [{ mean: 20, low: 15, high: 25 }, 110, /^a has less downtime than b/],
  ])("relies on the paired difference %j, although the intervals overlap", (difference, mean, sentence) => {
    const designs = [design("a", rough(90), 1000), design("b", rough(mean), 1000)];
    expect(conclude(designs, { paired: { ...difference, level: 0.95 } })).toMatch(sentence);
  });
});

describe("the conclusion of a comparison on targets", () => {
  it.each<[ObjectiveVerdict[], string]>([
    [["missed", "met", "met"], "Take b: it is the cheapest design that meets the target. c cuts"],
    [["missed", "missed", "met"], "Take c: it is the only design that meets the target."],
    [["missed", "missed", "missed"], "No design meets the target. c has"],
    [
      ["missed", "inconclusive", "missed"],
      "No design clearly meets the target: the result is inconclusive for b. c has",
    ],
    [
      ["inconclusive", "met", "inconclusive"],
      "Take b: it is the cheapest design that meets the target. a may be enough, but the result is inconclusive.",
    ],
  ])("comes first: %j", (verdicts, opening) => {
    const designs = verdicts.map((verdict, i) => design("abc"[i]!, 900 - 400 * i, 1000 * (i + 1), { verdict }));
    expect(conclude(designs).slice(0, opening.length)).toBe(opening);
  });

  it("names all the cheapest designs", () => {
    const designs = ["a", "b"].map((name) => design(name, 90, 1000, { verdict: "met" }));
    expect(conclude(designs)).toMatch(/^Take a: it is the cheapest design that meets the target\. b costs the same,/);
  });
});

it.each<[RunResult[], string]>([
  [
    [design("", 90, 1000), design("", 30, 2000)],
    "Downtime is lowest with nodes=3 (30s a year) and highest with nodes=2 (1m 30s a year).",
  ],
  [
    [design("", rough(32), 1000), design("", rough(30), 2000)],
    "The 2 combinations show no significant difference in downtime. The lowest is 30s a year.",
  ],
  [
    [design("", 90, 1000, { verdict: "missed" }), design("", 30, 2000, { verdict: "met" })],
    "Only nodes=3 meets the targets. It costs $2,000/year.",
  ],
  [
    [design("", 90, 1000, { verdict: "met" }), design("", 30, 2000, { verdict: "met" })],
    "The cheapest of the 2 combinations that meet the targets is nodes=2, at $1,000/year.",
  ],
  [[design("", 90, 1000, { verdict: "missed" })], "No combination meets the targets."],
  [
    [design("", 90, 1000, { verdict: "missed" }), design("", 30, 2000, { verdict: "inconclusive" })],
    "No combination clearly meets the targets: the result is inconclusive for 1 of 2.",
  ],
])("a sweep opens with its conclusion: %#", (results, sentence) => {
  const points = results.map((result, i) => ({ at: { nodes: String(i + 2) }, result, why: null }));
  const vary = [{ name: "nodes", values: points.map(({ at }) => at.nodes) }];
  expect(describeSweepConclusion({ vary, points })[0]).toBe(sentence);
});
