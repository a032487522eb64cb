import { buildDistribution } from "../../input/distributions/buildFromNotation.js";
import { distributionSchema } from "../../input/distributions/notationSchema.js";
import { durationSchema } from "../../input/document/quantityFieldSchemas.js";
import type { PresetCatalog } from "../../input/presets/catalog.js";
import { findPresetId } from "../../input/presets/statedPresets.js";
import { scaleDurations } from "../../input/units/scaleDurations.js";
import { toPresetName } from "./defaultNames.js";

/** After the id of a default time, this sets its mean and keeps its spread. A plain duration is a constant. */
export const MEAN_SUFFIX = ".mean";

/** Rewrites `ID.mean=2h` as `ID=` the default's distribution, scaled to that mean. Returns anything else unchanged. */
export function expandStatedMean(name: string, text: string, catalog: PresetCatalog): [name: string, text: string] {
  if (!name.endsWith(MEAN_SUFFIX)) return [name, text];
  const stem = name.slice(0, -MEAN_SUFFIX.length);
  const bare = toPresetName(stem.replace(/^defaults\./, ""));
  const id = findPresetId(catalog, bare) ?? findPresetId(catalog, `operations.${bare}`);
  const usual = id && catalog.presets.get(id)!.value;
  const notation = distributionSchema.safeParse(usual).data;
  const mean = durationSchema.safeParse(text).data;
  if (notation === undefined) return [name, text];
  const factor = (mean ?? 0) / buildDistribution(notation).mean;
  const scaled = JSON.stringify(scaleDurations(usual, factor));
  // The key's own validation reports a value that is no duration. A failure rate has no duration to scale.
  return [stem, factor > 0 && Number.isFinite(factor) && scaled !== JSON.stringify(usual) ? scaled : text];
}
