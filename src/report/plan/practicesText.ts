import { formatMoneyAmount } from "../../input/format/numbers.js";
import { joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatRoughDuration } from "../../input/units/duration.js";
import type { PlanResult } from "../../results/planResultSchema.js";

/** The most practices that a summary names. */
const MAX_PRACTICES = 2;

/** Says which practices would help in production, apart from the purchase; empty if a plan lists none. */
export function describePracticesForProduction({
  measures,
  currency,
}: Pick<PlanResult, "measures" | "currency">): string[] {
  const rows = measures?.rows.filter(({ scope }) => scope === "production") ?? [];
  const named = rows
    .slice(0, MAX_PRACTICES)
    .map(
      ({ label, downtimeSavedPerYear, costPerYear }) =>
        `${label} (${formatRoughDuration(downtimeSavedPerYear)} less for ${formatMoneyAmount(costPerYear, currency)})`,
    );
  return rows.length === 0 ? [] : [`Not bought, but would help in production each year: ${joinWithAnd(named)}.`];
}
