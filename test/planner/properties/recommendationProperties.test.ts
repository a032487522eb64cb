// @module-tag deep
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { PlanRequirements } from "../../../src/planner/request/planRequirements.js";
import type { CandidateResult, PlanResult } from "../../../src/results/planResultSchema.js";
import { freshPlan } from "../planHelpers.js";
import {
  applyVariation,
  expectLooserIsCheaper,
  expectMonotoneInDowntimeCost,
  expectNotDominated,
  getSelectionProblem,
  recommendFrom,
  requirementsVariation,
  type SelectionProblem,
} from "./recommendationProperties.js";
import { formatSmallRequest, smallRequest } from "./smallRequests.js";

const chosen = ({ candidates, recommendation }: PlanResult): CandidateResult | undefined =>
  candidates.find(({ id }) => id === recommendation?.candidate.id);

/** Servers from very unreliable to unrealistically good, with low and high failover success rates. */
const models = fc.constantFrom(
  ...[
    { life: 20, repair: 100, coverage: 50 },
    { life: 20, repair: 1, coverage: 100 },
    { life: 200, repair: 100, coverage: 95 },
    { life: 200, repair: 10, coverage: 50 },
    { life: 2000, repair: 100, coverage: 100 },
    { life: 2000, repair: 1, coverage: 95 },
  ],
);

describe("for any requirements", () => {
  const holds = (property: (input: SelectionProblem, requirements: PlanRequirements) => void) =>
    fc.assert(
      fc.property(models, requirementsVariation, (model, change) => {
        const input = getSelectionProblem(formatSmallRequest({ ...model, perHour: 0, nines: 3 }));
        property(input, applyVariation(input, change));
      }),
      { numRuns: 300 },
    );

  test("a higher downtime cost never raises the recommended downtime", () => holds(expectMonotoneInDowntimeCost));
  test("looser requirements never raise the cost", () => holds(expectLooserIsCheaper));
  test("a dominated candidate is never recommended", () => holds(expectNotDominated));

  test("a full plan recommends the candidate that these properties test", () =>
    fc.assert(
      fc.property(smallRequest, (input) => {
        const text = formatSmallRequest(input);
        const { candidateSet, requirements } = getSelectionProblem(text);
        const own = chosen(freshPlan(text));
        expect(own?.id ?? null).toBe(recommendFrom(candidateSet, requirements).id);
      }),
      { numRuns: 1 },
    ));
});

describe("the recommendation is invariant under", () => {
  const RACKS = (names: readonly string[]) => `
sites:
${names.map((name, i) => `  - {name: ${name}, kind: rack, nodes: ${i === 0 ? 1 : 0}, mtbf: {exponential: ${name.length}y}, mttr: {exponential: 5h}}`).join("\n")}`;
  const input = { life: 300, repair: 8, coverage: 98, perHour: 500, nines: 3 };
  const summarize = (text: string) => {
    const { candidateSet, requirements } = getSelectionProblem(text);
    const { id, total, down } = recommendFrom(candidateSet, requirements);
    return [id?.split("/").slice(0, 2), total.toFixed(9), down.toFixed(12)];
  };

  test("the names and order of failure domains", () => {
    const plain = summarize(formatSmallRequest(input, RACKS(["aa", "bbb", "cccc"])));
    expect(summarize(formatSmallRequest(input, RACKS(["xx", "yyy", "zzzz"])))).toEqual(plain);
    expect(summarize(formatSmallRequest(input, RACKS(["cccc", "aa", "bbb"])))).toEqual(plain);
  });

  test("the currency label", () => {
    const euros = `${formatSmallRequest(input)}prices: {like: own-hardware, exchange: €1}`.replace("$500", "€500");
    expect(summarize(euros)).toEqual(summarize(formatSmallRequest(input)));
  });

  test("adding a dominated candidate", () => {
    const more = formatSmallRequest(input).replace("[single, active-passive]", "[single, active-passive, quorum]");
    expect(summarize(more)).toEqual(summarize(formatSmallRequest(input)));
  });
});
