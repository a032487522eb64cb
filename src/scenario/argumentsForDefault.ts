import { buildLifetimeDistribution } from "../input/distributions/buildFromNotation.js";
import { timeToFailureSchema } from "../input/distributions/notationSchema.js";
import type { AssumedDefault } from "../input/presets/assumedDefault.js";
import { formatPresetValue } from "../input/presets/catalog.js";
import { formatDuration } from "../input/units/duration.js";
import { isObject } from "../kernel/collections.js";
import { MEAN_SUFFIX } from "./overrides/statedMean.js";

/** The defaults that have a flag, by the field that they fill or by their preset. */
const FLAGS: ReadonlyMap<string, string> = new Map([
  ["failures.application.repair", "--restart-time"],
  ["failures.os.repair", "--reboot-time"],
  ["repair", "--mttr"],
  ["detection", "--detection"],
  ["takeover", "--failover-time"],
  ["coverage", "--failover-success"],
  ["prices.server", "--server-price"],
  ["backup.restoreRate", "--restore-rate"],
  ["recovery.dailyChange", "--daily-change"],
  ["recovery.people", "--people"],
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
 * @param keepsSpread true where a percentile counts, which a constant time would lower.
 */
export function listArgumentsForDefault(
  { what, preset }: Pick<AssumedDefault, "what" | "preset">,
  value: unknown,
  keepsSpread = false,
): string[] {
  const flag = FLAGS.get(what) ?? FLAGS.get(preset);
  // The id of such a preset is also the key for the time of the whole restore.
  const name = what.endsWith(".oneTerabyte") ? what : preset;
  // A plain time between failures is exponential already.
  if (keepsSpread && isObject(value) && !/\.(life|every)$/.test(preset))
    return ["--set", `${what === "takeover" ? "failover" : name}${MEAN_SUFFIX}=${writeValue(value)}`];
  return flag ? [flag, writeValue(value)] : ["--set", `${name}=${writeValue(value)}`];
}
