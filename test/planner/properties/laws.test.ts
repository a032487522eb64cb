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

/** From servers that are hardly ever up to such as nobody has, taken over badly or well. */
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

describe("whatever is asked", () => {
  const holds = (law: (asked: Asked, terms: Terms) => void) =>
    fc.assert(
      fc.property(models, variation, (model, how) => {
        const asked = marketOf(textOf({ ...model, perHour: 0, nines: 3 }));
        law(asked, varied(asked, how));
      }),
      { seed: 7, numRuns: 300 },
    );

  test("dearer downtime never gets advice that is down longer", () => holds(dearerDowntime));
  test("who asks for less never pays more", () => holds(easierTerms));
  test("what is dearer, down longer and no better at anything is not the advice", () => holds(nothingBetter));

  test("a plan advises what these laws are about", () =>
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

describe("what makes no difference", () => {
  const RACKS = (names: readonly string[]) => `
sites:
${names.map((name, i) => `  - {name: ${name}, kind: rack, nodes: ${i === 0 ? 1 : 0}, life: {exponential: ${name.length}y}, repair: {exponential: 5h}}`).join("\n")}`;
  const asked = { life: 300, repair: 8, coverage: 98, perHour: 500, nines: 3 };
  const costOf = (text: string) => {
    const { market, terms } = marketOf(text);
    const { id, total, down } = advised(market, terms);
    return [id?.split("/").slice(0, 2), total.toFixed(9), down.toFixed(12)];
  };

  test("the names of places and their order", () => {
    const plain = costOf(textOf(asked, RACKS(["aa", "bbb", "cccc"])));
    expect(costOf(textOf(asked, RACKS(["xx", "yyy", "zzzz"])))).toEqual(plain);
    expect(costOf(textOf(asked, RACKS(["cccc", "aa", "bbb"])))).toEqual(plain);
  });

  test("the label of the currency", () => {
    const euros = `${textOf(asked)}prices: {like: own-hardware, exchange: €1}`.replace("$500", "€500");
    expect(costOf(euros)).toEqual(costOf(textOf(asked)));
  });

  test("a candidate that is dearer and worse", () => {
    const more = textOf(asked).replace("[single, active-passive]", "[single, active-passive, quorum]");
    expect(costOf(more)).toEqual(costOf(textOf(asked)));
  });
});
