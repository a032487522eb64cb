import type { Preset, PresetEvidenceGrade, PresetKind } from "./catalog.js";

/** A default that was used because the scenario does not specify the field. */
export interface AssumedDefault {
  /** The field that the default fills, spelled as the ids of presets are: "takeover", "failures.os.life". */
  readonly what: string;
  /** The value, formatted for display. */
  readonly value: string;
  readonly low?: string | undefined;
  readonly high?: string | undefined;
  readonly kind: PresetKind;
  readonly grade: PresetEvidenceGrade;
  readonly derived?: true;
  readonly source: string;
  /** The id of the preset that it comes from, which `overridePreset` can change. */
  readonly preset: string;
}

/** Returns the assumption that a field has a preset's value. Returns undefined if the scenario gave that value. */
export const assumePreset = (
  { id, kind, grade, derived, source }: Pick<Preset, "id" | "kind" | "grade" | "derived" | "source">,
  shown: Pick<AssumedDefault, "value" | "low" | "high">,
): Omit<AssumedDefault, "what"> | undefined =>
  grade === "given" ? undefined : { ...shown, kind, grade, ...(derived && { derived }), source, preset: id };
