import { buildLifetimeDistribution } from "../distributions/buildFromNotation.js";
import { timeToFailureSchema } from "../distributions/notationSchema.js";
import { formatDuration, formatInterval } from "../units/duration.js";
import type { Preset } from "./catalog.js";

/**
 * Summarizes a preset that is a duration or a distribution by its mean ("10s"), or by its range if it is uniform ("0s to
 * 2s"). Returns undefined for any other preset.
 */
export function summarizePresetValue(preset: Pick<Preset, "value"> | undefined): string | undefined {
  if (!preset || typeof preset.value === "number") return undefined;
  const { data: notation } = timeToFailureSchema.safeParse(preset.value);
  if (notation === undefined) return undefined;
  if (typeof notation === "object" && notation.uniform) return notation.uniform.map(formatDuration).join(" to ");
  return formatInterval(buildLifetimeDistribution(notation).mean);
}
