import { undefinedIfThrows } from "../../kernel/undefinedIfThrows.js";
import {
  FILE_FORMAT_VERSION_HISTORY,
  getVersionedFormatName,
  upgradeToCurrentFormat,
} from "../../results/formatVersions.js";
import { formatJson } from "../../results/json.js";
import { type PlanResult, planResultSchema } from "../../results/planResultSchema.js";

/** Serializes a plan for saving: the `--json` output plus its format identifier. */
export const serializePlan = (plan: PlanResult): string =>
  formatJson({ ...plan, format: getVersionedFormatName("plan") });

/**
 * Parses a plan saved by this or an earlier version. Returns the format version if a later release wrote it, and
 * undefined if the text is not a plan.
 */
export function parseSavedPlan(text: string): PlanResult | { readonly newer: string } | undefined {
  return undefinedIfThrows(() => {
    const upgrade = upgradeToCurrentFormat(
      JSON.parse(text, reviveInfinity) as Record<string, unknown>,
      FILE_FORMAT_VERSION_HISTORY.plan,
    );
    if ("newer" in upgrade) return upgrade;
    const plan = upgrade.document;
    return planResultSchema.safeParse(JSON.parse(formatJson(plan))).success
      ? (plan as unknown as PlanResult)
      : undefined;
  });
}

/** JSON has no infinity, so an unbounded upper limit is stored as null. */
const reviveInfinity = (key: string, value: unknown): unknown =>
  key === "high" && value === null ? Number.POSITIVE_INFINITY : value;
