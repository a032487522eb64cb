import type { z } from "zod";
import { findings } from "../../../input/diagnostics/findings.js";
import type { Assumption } from "../../../input/presets/assumption.js";
import { type Catalogue, type Preset, presetText } from "../../../input/presets/presets.js";
import { isObject } from "../../../kernel/collections.js";
import { getOrCompute } from "../../../kernel/remembered.js";
import { type PLATFORMS, type Platform, platformNamed } from "../../registry.js";
import { clientsSettings, type HasClients } from "../clients/clientsSettings.js";
import { type SettingsInForce, settingsInForce, valueAt, withValue } from "./settingsInForce.js";

type Tree = Readonly<Record<string, unknown>>;

/** All settings of a platform, including its client settings. */
export type SettingsOf<Name extends Platform> = z.output<(typeof PLATFORMS)[Name]["settings"]> & HasClients;

const read = new WeakMap<Catalogue, Map<Platform, object>>();

/**
 * Returns the default settings of a platform, from its presets.
 * @throws Error listing the presets that are missing or invalid.
 */
export function defaultsOf<Name extends Platform>(name: Name, catalogue: Catalogue): SettingsOf<Name> {
  const known = getOrCompute(read, catalogue, () => new Map<Platform, object>());
  return getOrCompute(known, name, () => presetSettings(name, catalogue)) as SettingsOf<Name>;
}

function presetSettings(name: Platform, catalogue: Catalogue): object {
  const presets = presetsOf(name, catalogue);
  /** Builds the settings in the order of the presets, which is the order in which results print them. */
  const settingsWith = (value: (path: string, preset: Preset) => unknown) =>
    presets.reduce((all, [path, preset]) => withValue(all, path.split("."), value(path, preset)), {});
  const known = platformNamed(name).settings.extend({ clients: clientsSettings.optional() });
  const { data, error } = known.safeParse(settingsWith((_, { value }) => value));
  if (data) return settingsWith((path) => valueAt(data, path));
  const wrong = findings(error.issues, ["platforms", name]).map(({ path, message }) => `${path.join(".")} ${message}`);
  throw new Error(`models/platforms/${name}.yaml: ${wrong.join("; ")}`);
}

/**
 * The one preset that is not a setting. It names the release that the defaults come from and that the platform was
 * validated against.
 */
const RELEASE = "release";

/** Returns a platform's presets with the paths of their settings, in file order. */
function presetsOf(name: Platform, { presets }: Catalogue): [path: string, preset: Preset][] {
  const above = `platforms.${name}.`;
  return [...presets.values()].flatMap((preset) =>
    preset.id.startsWith(above) && preset.id !== `${above}${RELEASE}` ? [[preset.id.slice(above.length), preset]] : [],
  );
}

/** Returns a platform's effective settings: the given ones merged with the defaults, after its rules are applied. */
export const settingsOf = (name: Platform, given: object, catalogue: Catalogue): SettingsInForce<object> =>
  settingsInForce(platformNamed(name).rules, withDefaults<object>(defaultsOf(name, catalogue), given));

/** Deep-merges the given settings over the defaults. */
export function withDefaults<S extends object>(defaults: S, given: object): S {
  const filled: Record<string, unknown> = { ...(defaults as Tree) };
  for (const [name, value] of Object.entries(given)) {
    const below = (defaults as Tree)[name];
    filled[name] = isObject(value) && isObject(below) ? withDefaults(below, value) : value;
  }
  return filled as S;
}

/** Returns the dotted path of every setting that has a value, such as `ring.token`. */
export function settingPaths(of: object, above = ""): string[] {
  return Object.entries(of).flatMap(([name, value]) =>
    isObject(value) ? settingPaths(value, `${above}${name}.`) : [`${above}${name}`],
  );
}

/** Returns the settings that were left at their defaults, with their sources. */
export function settingAssumptions(name: Platform, given: object, catalogue: Catalogue): Assumption[] {
  const said = new Set(settingPaths(given));
  return presetsOf(name, catalogue).flatMap(([path, { value, grade, source, id }]): Assumption[] =>
    said.has(path) || grade === "given" ? [] : [{ what: path, value: presetText(value), grade, source, preset: id }],
  );
}
