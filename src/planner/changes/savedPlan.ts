import { attempt } from "../../kernel/attempt.js";
import { FORMATS, formatInForce, upgraded } from "../../results/formats.js";
import { jsonText } from "../../results/json.js";
import { type PlanResult, planSchema } from "../../results/plan.js";

/** A plan as it is kept in a file: as `--json` prints it, and what it is. */
export const planToSave = (plan: PlanResult): string => jsonText({ ...plan, format: formatInForce("plan") });

/**
 * The plan that a text holds, of this version or an earlier one; undefined
 * when it holds something else, its version where a later program wrote it.
 */
export function savedPlan(text: string): PlanResult | { readonly newer: string } | undefined {
  return attempt(() => {
    const known = upgraded(JSON.parse(text, unbounded) as Record<string, unknown>, FORMATS.plan);
    if ("newer" in known) return known;
    const plan = known.document;
    return planSchema.safeParse(JSON.parse(jsonText(plan))).success ? (plan as unknown as PlanResult) : undefined;
  });
}

/** JSON has no word for the bound that there is not. */
const unbounded = (key: string, value: unknown): unknown =>
  key === "high" && value === null ? Number.POSITIVE_INFINITY : value;
