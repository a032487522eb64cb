import { attempt } from "../../kernel/attempt.js";
import { FORMATS, formatInForce, upgraded } from "../../results/formats.js";
import { jsonText } from "../../results/json.js";
import { type PlanResult, planSchema } from "../../results/plan.js";

/** Serializes a plan for saving: the `--json` output plus its format identifier. */
export const planToSave = (plan: PlanResult): string => jsonText({ ...plan, format: formatInForce("plan") });

/**
 * Parses a plan saved by this or an earlier version. Returns the format version if a later release wrote it, and
 * undefined if the text is not a plan.
 */
export function savedPlan(text: string): PlanResult | { readonly newer: string } | undefined {
  return attempt(() => {
    const known = upgraded(JSON.parse(text, unbounded) as Record<string, unknown>, FORMATS.plan);
    if ("newer" in known) return known;
    const plan = known.document;
    return planSchema.safeParse(JSON.parse(jsonText(plan))).success ? (plan as unknown as PlanResult) : undefined;
  });
}

/** JSON has no infinity, so an unbounded upper limit is stored as null. */
const unbounded = (key: string, value: unknown): unknown =>
  key === "high" && value === null ? Number.POSITIVE_INFINITY : value;
