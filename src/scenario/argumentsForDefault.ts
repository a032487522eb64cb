import { buildLifetimeDistribution } from "../input/distributions/buildFromNotation.js";
import { timeToFailureSchema } from "../input/distributions/notationSchema.js";
import type { AssumedDefault } from "../input/presets/assumedDefault.js";
import { formatPresetValue } from "../input/presets/catalog.js";
import { formatDuration } from "../input/units/duration.js";

/** The defaults that have a flag, by the field that they fill or by their preset. */
const FLAGS: ReadonlyMap<string, string> = new Map([
  ["failures.application.repair", "--restart-time"],
  ["repair", "--mttr"],
  ["detection", "--detection"],
  ["takeover", "--failover-time"],
  ["coverage", "--failover-success"],
  ["prices.server", "--server-price"],
  ["backup.restoreRate", "--restore-rate"],
  ["recovery.dailyChange", "--daily-change"],
  ["recovery.writePeak", "--write-peak"],
]);

/** Writes a value as briefly as a user would: a distribution by its mean. */
function writeValue(value: unknown): string {
  const notation = typeof value === "number" ? undefined : timeToFailureSchema.safeParse(value).data;
  if (notation === undefined) return formatPresetValue(value);
  return formatDuration(buildLifetimeDistribution(notation).mean).replace(" ", "");
}

/**
 * Returns the arguments of `run` or `plan` that replace a default.
 * @param value in the notation of presets.
 */
export function listArgumentsForDefault(
  { what, preset }: Pick<AssumedDefault, "what" | "preset">,
  value: unknown,
): string[] {
  const flag = FLAGS.get(what) ?? FLAGS.get(preset);
  // The id of such a preset is also the key for the time of the whole restore.
  const name = what.endsWith(".oneTerabyte") ? what : preset;
  return flag ? [flag, writeValue(value)] : ["--set", `${name}=${writeValue(value)}`];
}
