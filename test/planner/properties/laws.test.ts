import fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { Terms } from "../../../src/planner/evaluation/judge.js";
import type { Judged, PlanResult } from "../../../src/results/plan.js";
import { freshPlanOf } from "../ask.js";
import {
  type Asked,
  advised,
  dearerDowntime,
  easierTerms,
  marketOf,
  nothingBetter,
  variation,
  varied,
} from "./laws.js";
import { question, textOf } from "./smallQuestions.js";

const chosen = ({ candidates, recommendation }: PlanResult): Judged | undefined =>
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
  const holds = (law: (asked: Asked, terms: Terms) => void) =>
    fc.assert(
      fc.property(models, variation, (model, how) => {
        const asked = marketOf(textOf({ ...model, perHour: 0, nines: 3 }));
        law(asked, varied(asked, how));
      }),
      { seed: 7, numRuns: 300 },
    );

  test("a higher downtime cost never raises the recommended downtime", () => holds(dearerDowntime));
  test("looser requirements never raise the cost", () => holds(easierTerms));
  test("a dominated candidate is never recommended", () => holds(nothingBetter));

  test("a full plan recommends the candidate that these properties test", () =>
    fc.assert(
      fc.property(question, (asked) => {
        const text = textOf(asked);
        const { market, terms } = marketOf(text);
        const own = chosen(freshPlanOf(text));
        expect(own?.id ?? null).toBe(advised(market, terms).id);
      }),
      { seed: 7, numRuns: 3 },
    ));
});

describe("the recommendation is invariant under", () => {
  const RACKS = (names: readonly string[]) => `
sites:
${names.map((name, i) => `  - {name: ${name}, kind: rack, nodes: ${i === 0 ? 1 : 0}, life: {exponential: ${name.length}y}, repair: {exponential: 5h}}`).join("\n")}`;
  const asked = { life: 300, repair: 8, coverage: 98, perHour: 500, nines: 3 };
  const costOf = (text: string) => {
    const { market, terms } = marketOf(text);
    const { id, total, down } = advised(market, terms);
    return [id?.split("/").slice(0, 2), total.toFixed(9), down.toFixed(12)];
  };

  test("the names and order of failure domains", () => {
    const plain = costOf(textOf(asked, RACKS(["aa", "bbb", "cccc"])));
    expect(costOf(textOf(asked, RACKS(["xx", "yyy", "zzzz"])))).toEqual(plain);
    expect(costOf(textOf(asked, RACKS(["cccc", "aa", "bbb"])))).toEqual(plain);
  });

  test("the currency label", () => {
    const euros = `${textOf(asked)}prices: {like: own-hardware, exchange: €1}`.replace("$500", "€500");
    expect(costOf(euros)).toEqual(costOf(textOf(asked)));
  });

  test("adding a dominated candidate", () => {
    const more = textOf(asked).replace("[single, active-passive]", "[single, active-passive, quorum]");
    expect(costOf(more)).toEqual(costOf(textOf(asked)));
  });
});
