// @module-tag deep
import fc from "fast-check";
import { expect, test } from "vitest";
import type { BreakEvenPoint } from "../../../src/results/planResultSchema.js";
import { chooseCandidate, freshPlan } from "../planHelpers.js";
import { formatSmallRequest, type SmallRequest, smallRequest } from "../properties/smallRequests.js";

/** A break-even point keeps the price of repairs, which would otherwise follow the repair time. */
const SAME_PRICE = "prices: {like: own-hardware, next-business-day: $0/y, four-hour: $0/y, spare-on-shelf: $0/y}";

/** Returns the recommendation with the repair time or MTBF at `factor` times the break-even value. */
function recommendAt(request: SmallRequest, { input, value }: BreakEvenPoint, factor: number): string | null {
  const length = `{exponential: ${(value! * factor).toFixed(3)}s}`;
  const text = formatSmallRequest(request, SAME_PRICE);
  const changed =
    input === "repairTime"
      ? text.replace(/^mttr: .*/m, `mttr: ${length}`)
      : text.replace(/mtbf: \{.*?\}/, `mtbf: ${length}`);
  return chooseCandidate(changed).recommendation?.candidate.id ?? null;
}

test("the recommendation differs 5% to either side of each break-even point", () => {
  const property = (request: SmallRequest) => {
    const { recommendation } = freshPlan(formatSmallRequest(request, SAME_PRICE));
    const points = recommendation?.wouldChangeIf ?? [];
    for (const flip of points.filter(({ input }) => input === "repairTime" || input === "nodeLife")) {
      const [inside, beyond] = flip.direction === "above" ? [0.95, 1.05] : [1.05, 0.95];
      const around = [inside, beyond].map((factor) => recommendAt(request, flip, factor));
      expect(around).toEqual([recommendation!.candidate.id, flip.to]);
    }
  };
  fc.assert(fc.property(smallRequest, property), { numRuns: 1 });
});
