import { undefinedIfThrows } from "../../kernel/undefinedIfThrows.js";
import { findUnreadableVersion, getVersionedFormatName } from "../../results/formatVersions.js";
import { formatJson } from "../../results/json.js";
import { type PlanResult, planResultSchema } from "../../results/planResultSchema.js";
import type { Answered } from "../../results/shortAnswerSchema.js";
import { type StackPlanResult, stackPlanResultSchema } from "../../results/stackPlanResultSchema.js";
import { migrateResult } from "../migration/migrateResult.js";

/** The result of `plan`, for a single cluster or for a stack. */
export type AnyPlanResult = PlanResult | StackPlanResult;

const SCHEMAS = { plan: planResultSchema, "stack-plan": stackPlanResultSchema };

export const isStackPlan = (plan: object): plan is StackPlanResult => "minimizes" in plan;

const getFormat = (plan: object): keyof typeof SCHEMAS => (isStackPlan(plan) ? "stack-plan" : "plan");

/** Serializes a plan for saving: the `--json` output plus its format identifier. */
export const serializePlan = (plan: Answered<AnyPlanResult>): string =>
  formatJson({ ...plan, format: getVersionedFormatName(getFormat(plan)) });

/**
 * Parses a saved plan, and migrates it to the current format. Returns the format version if a later release wrote it, and
 * undefined if the text is not a plan.
 */
export function parseSavedPlan(text: string): AnyPlanResult | { readonly newer: string } | undefined {
  return undefinedIfThrows(() => {
    const stored = JSON.parse(text, reviveInfinity) as Record<string, unknown>;
    const format = getFormat(stored);
    const newer = findUnreadableVersion(format, stored);
    if (newer) return { newer };
    const plan = migrateResult(format === "plan" ? "plan" : "stackPlan", stored);
    return SCHEMAS[format].safeParse(JSON.parse(formatJson(plan))).success
      ? (plan as unknown as AnyPlanResult)
      : undefined;
  });
}

/** JSON has no infinity, so an unbounded upper limit is stored as null. */
const reviveInfinity = (key: string, value: unknown): unknown =>
  key === "high" && value === null ? Number.POSITIVE_INFINITY : value;
