// @module-tag deep
import fc from "fast-check";
import { expect, test } from "vitest";
import type { Flip } from "../../../src/results/plan.js";
import { chooseCandidate, freshPlanOf } from "../ask.js";
import { type Question, question, textOf } from "../properties/smallQuestions.js";

/** Returns the recommendation with the repair time or MTBF at `factor` times the break-even value. */
function advisedAt(asked: Question, { input, value }: Flip, factor: number): string | null {
  const length = `{exponential: ${(value! * factor).toFixed(3)}s}`;
  const text = textOf(asked);
  const changed =
    input === "repairTime"
      ? text.replace(/^repair: .*/m, `repair: ${length}`)
      : text.replace(/life: \{.*?\}/, `life: ${length}`);
  return chooseCandidate(changed).recommendation?.candidate.id ?? null;
}

test("the recommendation differs 5% to either side of each break-even point", () => {
  const law = (asked: Question) => {
    const { recommendation } = freshPlanOf(textOf(asked));
    const flips = recommendation?.wouldChangeIf ?? [];
    for (const flip of flips.filter(({ input }) => input === "repairTime" || input === "nodeLife")) {
      const [inside, beyond] = flip.direction === "above" ? [0.95, 1.05] : [1.05, 0.95];
      const around = [inside, beyond].map((factor) => advisedAt(asked, flip, factor));
      expect(around).toEqual([recommendation!.candidate.id, flip.to]);
    }
  };
  fc.assert(fc.property(question, law), { seed: 7, numRuns: 8 });
});
