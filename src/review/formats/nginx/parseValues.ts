import type { LocatedConfigEntry } from "../../../input/configFiles/configFileText.js";
import type { ConfigFileDirective } from "../../../input/configFiles/directive.js";
import { sumBy } from "../../../kernel/collections.js";
import { createDurationWithUnit, type ImportDiagnostics } from "../../model/configValueReader.js";
import type { ImportedValueWithOrigin } from "../../model/importedService.js";

const SECONDS = new Map(Object.entries({ ms: 0.001, s: 1, m: 60, h: 3600, d: 86_400, w: 604_800 }));

/** Parses a time such as 90, 500ms or 1m30s. */
export function parseTime(
  entry: LocatedConfigEntry | undefined,
  notes: ImportDiagnostics,
): ImportedValueWithOrigin<number> | undefined {
  if (entry?.text === undefined) return undefined;
  if (!/^(?=\d)(\d{1,9}(ms|[smhdw]) ?){0,6}\d{0,9}$/.test(entry.text))
    return notes.reject(entry, "a time such as 10s or 500ms");
  const parts = [...entry.text.matchAll(/(\d+)([a-z]*)/g)];
  const seconds = sumBy(parts, ([, count, unit]) => Number(count) * SECONDS.get(unit || "s")!);
  return { ...createDurationWithUnit(entry.key, seconds), at: entry.at };
}

export function findParameter({ args, at }: ConfigFileDirective, key: string): LocatedConfigEntry | undefined {
  const word = args.findLast((arg) => arg.startsWith(`${key}=`));
  return word === undefined ? undefined : { key, at, text: word.slice(key.length + 1) };
}
