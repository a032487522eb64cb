import type { LocatedConfigEntry } from "../../../input/configFiles/configFileText.js";
import type { ImportedValueWithOrigin } from "../../model/importedService.js";

/**
 * Reads how many standbys PostgreSQL's `synchronous_standby_names` makes a commit wait for: the number in `2 (a, b, c)`
 * or `ANY 2 (*)`, and 1 for a plain list. Undefined if it is empty or a placeholder.
 */
export function countSyncStandbys(entry: LocatedConfigEntry | undefined): ImportedValueWithOrigin<number> | undefined {
  const text = entry?.text?.replace(/['"]/g, "").trim() ?? "";
  if (!entry || !/^[\w*]/.test(text)) return undefined;
  const [, count = "1"] = /^(?:(?:first|any)\s+)?([1-9]\d?)\s*\(/i.exec(text) ?? [];
  return { value: Number(count), origin: entry.key, at: entry.at };
}
