import type { z } from "zod";
import { zodIssuesToFindings } from "../../../input/diagnostics/zodIssues.js";
import { type AssumedDefault, assumePreset } from "../../../input/presets/assumedDefault.js";
import { formatPresetValue, type Preset, type PresetCatalog } from "../../../input/presets/catalog.js";
import { isObject } from "../../../kernel/collections.js";
import { getOrCompute } from "../../../kernel/memoize.js";
import { getPlatform, type PLATFORM_REGISTRY, type PlatformName } from "../../registry.js";
import { clientSettingsSchema, type WithClientSettings } from "../clients/clientSettings.js";
import { applySettingRules, type EffectivePlatformSettings, getSettingAt, withSettingAt } from "./applySettingRules.js";

type Tree = Readonly<Record<string, unknown>>;

/** All settings of a platform, including its client settings. */
export type PlatformSettings<Name extends PlatformName> = z.output<(typeof PLATFORM_REGISTRY)[Name]["settings"]> &
  WithClientSettings;

const cache = new WeakMap<PresetCatalog, Map<PlatformName, object>>();

/**
 * Returns the default settings of a platform, from its presets.
 * @throws Error listing the presets that are missing or invalid.
 */
export function getPlatformDefaults<Name extends PlatformName>(
  name: Name,
  catalog: PresetCatalog,
): PlatformSettings<Name> {
  const byName = getOrCompute(cache, catalog, () => new Map<PlatformName, object>());
  return getOrCompute(byName, name, () => parsePresetSettings(name, catalog)) as PlatformSettings<Name>;
}

function parsePresetSettings(name: PlatformName, catalog: PresetCatalog): object {
  const presets = listPresets(name, catalog);
  /** Builds the settings in the order of the presets, which is the order in which results print them. */
  const buildSettings = (value: (path: string, preset: Preset) => unknown) =>
    presets.reduce((all, [path, preset]) => withSettingAt(all, path.split("."), value(path, preset)), {});
  const schema = getPlatform(name).settings.extend({ clients: clientSettingsSchema.optional() });
  const { data, error } = schema.safeParse(buildSettings((_, { value }) => value));
  if (data) return buildSettings((path) => getSettingAt(data, path));
  const errors = zodIssuesToFindings(error.issues, ["platforms", name]).map(
    ({ path, message }) => `${path.join(".")} ${message}`,
  );
  throw new Error(`models/platforms/${name}.yaml: ${errors.join("; ")}`);
}

/**
 * The one preset that is not a setting. It names the release that the defaults come from and that the platform was
 * validated against.
 */
const RELEASE = "release";

/** Returns a platform's presets with the paths of their settings, in file order. */
function listPresets(name: PlatformName, { presets }: PresetCatalog): [path: string, preset: Preset][] {
  const prefix = `platforms.${name}.`;
  return [...presets.values()].flatMap((preset) =>
    preset.id.startsWith(prefix) && preset.id !== `${prefix}${RELEASE}`
      ? [[preset.id.slice(prefix.length), preset]]
      : [],
  );
}

/** Returns a platform's effective settings: the given ones merged with the defaults, after its rules are applied. */
export const resolvePlatformSettings = (
  name: PlatformName,
  given: object,
  catalog: PresetCatalog,
): EffectivePlatformSettings<object> =>
  applySettingRules(getPlatform(name).rules, mergeSettingDefaults<object>(getPlatformDefaults(name, catalog), given));

/** Deep-merges the given settings over the defaults. */
export function mergeSettingDefaults<S extends object>(defaults: S, given: object): S {
  const filled: Record<string, unknown> = { ...(defaults as Tree) };
  for (const [name, value] of Object.entries(given)) {
    const fallback = (defaults as Tree)[name];
    filled[name] = isObject(value) && isObject(fallback) ? mergeSettingDefaults(fallback, value) : value;
  }
  return filled as S;
}

/** Returns the dotted path of every setting that has a value, such as `ring.token`. */
export function listSettingPaths(settings: object, prefix = ""): string[] {
  return Object.entries(settings).flatMap(([name, value]) =>
    isObject(value) ? listSettingPaths(value, `${prefix}${name}.`) : [`${prefix}${name}`],
  );
}

/** Returns the settings that were left at their defaults, with their sources. */
export function listDefaultedPlatformSettings(
  name: PlatformName,
  given: object,
  catalog: PresetCatalog,
): AssumedDefault[] {
  const specified = new Set(listSettingPaths(given));
  return listPresets(name, catalog).flatMap(([path, preset]): AssumedDefault[] => {
    const assumption = assumePreset(preset, { value: formatPresetValue(preset.value) });
    return assumption && !specified.has(path) ? [{ what: path, ...assumption }] : [];
  });
}
