import type { LocatedConfigEntry } from "../../../../input/configFiles/configFileText.js";
import { PLATFORM_SETTING_SCHEMAS } from "../../../../platforms/shared/settings/schemasByPlatform.js";
import { createImportedDuration, ImportDiagnostics } from "../../../model/configValueReader.js";
import type {
  ImportedScenarioFields,
  ImportedService,
  ImportedValueWithOrigin,
} from "../../../model/importedService.js";
import { importedValueToScenarioNotation } from "../../../scenario/toScenario.js";
import type { ClusterType } from "./clusterTypes.js";
import { findSetting, type StoreConfig } from "./storeConfig.js";

/**
 * Runs a parser on values that a script or a Secret may fill in. One that it rejects is listed as not modeled, and is
 * never quoted.
 */
export function parseLeniently<T>(notes: ImportDiagnostics, parse: (scratch: ImportDiagnostics) => T): T {
  const scratch = new ImportDiagnostics();
  const result = parse(scratch);
  notes.omissions.push(...scratch.omissions);
  for (const { file = "", line = 1, path } of scratch.problems)
    notes.omit({ file, line }, `${path}, whose value cannot be read from the files. The model uses its default.`);
  return result;
}

/**
 * Reads the platform's settings from the configuration.
 * @param imported the service that the product's own importer read from an embedded file. Its values take precedence.
 */
export function readClusterSettings(
  { platform, settings = {}, fixed = {} }: ClusterType,
  config: StoreConfig,
  imported: ImportedService | undefined,
  notes: ImportDiagnostics,
): ImportedScenarioFields {
  const isAccepted = (name: string, value: ImportedValueWithOrigin) =>
    PLATFORM_SETTING_SCHEMAS[platform].safeParse({ [name]: importedValueToScenarioNotation(value) }).success;
  const fromFile = new Map(
    Object.entries(imported?.fields ?? {}).flatMap(([path, value]) => {
      const [, name] = path.split("platform.settings.");
      return name && value?.at && value.formatTime && isAccepted(name, value) ? [[name, value] as const] : [];
    }),
  );
  const read = Object.entries(settings).map(([name, [key, unit, fallback]]) => {
    const entry = fromFile.has(name) ? undefined : findSetting(config, key);
    const stated = parseLeniently(notes, (scratch) => {
      const value = unit === "count" ? scratch.parseCount(entry) : scratch.parseTime(entry, unit);
      return value && !isAccepted(name, value) ? scratch.reject(entry!, "in range") : value;
    });
    return [name, stated ?? (fallback && unit !== "count" ? createImportedDuration(key, fallback, unit) : undefined)];
  });
  const constants = Object.entries(fixed).map(([name, value]) => [name, { value, origin: "" }]);
  return Object.fromEntries([...constants, ...read, ...fromFile]);
}

/** Collects settings under the names that they have in the product's config file. */
export const collectSettings = (config: StoreConfig, keys: readonly string[]): Map<string, LocatedConfigEntry> =>
  new Map(
    keys.flatMap((key) => {
      const entry = findSetting(config, key);
      return entry ? [[key, { ...entry, key }] as const] : [];
    }),
  );

/** Reads a setting that is on or off, and returns its entry if it is on. */
export function findEnabledSetting(config: StoreConfig, key: string): LocatedConfigEntry | undefined {
  const entry = findSetting(config, key);
  return /^(true|yes|on|quorum)$/i.test(entry?.text ?? "") ? entry : undefined;
}
