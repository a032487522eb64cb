import { formatCountWithNoun } from "../format/wordingHelpers.js";
import type { Preset, PresetEvidenceGrade } from "./catalog.js";

/** A default that was used because the scenario does not specify the field. */
export interface AssumedDefault {
  /** The scenario field that the default fills: "takeover", "failures.os.life". */
  readonly what: string;
  /** The value, formatted for display. */
  readonly value: string;
  readonly low?: string | undefined;
  readonly high?: string | undefined;
  readonly grade: PresetEvidenceGrade;
  readonly derived?: true;
  readonly source: string;
  /** The id of the preset that it comes from, which `overridePreset` can change. */
  readonly preset: string;
}

/** Returns the assumption that a field has a preset's value. Returns undefined if the scenario gave that value. */
export const assumePreset = (
  { id, grade, derived, source }: Preset,
  shown: Pick<AssumedDefault, "value" | "low" | "high">,
): Omit<AssumedDefault, "what"> | undefined =>
  grade === "given" ? undefined : { ...shown, grade, ...(derived && { derived }), source, preset: id };

/**
 * Describes how many of the distinct defaults used are neither measured nor published. Returns null if there are none.
 */
export function describeUnsourcedDefaultCount(
  assumptions: readonly Pick<AssumedDefault, "what" | "grade">[],
): string | null {
  const graded = new Map(assumptions.map(({ what, grade }) => [what, grade]));
  const assumed = [...graded.values()].filter((grade) => grade === "assumed").length;
  if (assumed === 0) return null;
  return `${assumed} of ${formatCountWithNoun(graded.size, "default")} ${assumed === 1 ? "is an estimate" : "are estimates"}`;
}
