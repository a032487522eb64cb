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

/** Every setting of a platform, those of its clients among them. */
export type SettingsOf<Name extends Platform> = z.output<(typeof PLATFORMS)[Name]["settings"]> & HasClients;

const read = new WeakMap<Catalogue, Map<Platform, object>>();

/** The settings of a platform when nobody says: its presets. @throws Error naming those that are missing or mean nothing. */
export function defaultsOf<Name extends Platform>(name: Name, catalogue: Catalogue): SettingsOf<Name> {
  const known = getOrCompute(read, catalogue, () => new Map<Platform, object>());
  return getOrCompute(known, name, () => presetSettings(name, catalogue)) as SettingsOf<Name>;
}

function presetSettings(name: Platform, catalogue: Catalogue): object {
  const presets = presetsOf(name, catalogue);
  /** The settings in the order of the presets, as answers print them. */
  const settingsWith = (value: (path: string, preset: Preset) => unknown) =>
    presets.reduce((all, [path, preset]) => withValue(all, path.split("."), value(path, preset)), {});
  const known = platformNamed(name).settings.extend({ clients: clientsSettings.optional() });
  const { data, error } = known.safeParse(settingsWith((_, { value }) => value));
  if (data) return settingsWith((path) => valueAt(data, path));
  const wrong = findings(error.issues, ["platforms", name]).map(({ path, message }) => `${path.join(".")} ${message}`);
  throw new Error(`models/platforms/${name}.yaml: ${wrong.join("; ")}`);
}

/** Beside the settings: which release they are the defaults of, and what the platform was checked against. */
const RELEASE = "release";

/** The presets of a platform by the paths of its settings, in the order of their file. */
function presetsOf(name: Platform, { presets }: Catalogue): [path: string, preset: Preset][] {
  const above = `platforms.${name}.`;
  return [...presets.values()].flatMap((preset) =>
    preset.id.startsWith(above) && preset.id !== `${above}${RELEASE}` ? [[preset.id.slice(above.length), preset]] : [],
  );
}

/** What a platform works with when these settings are given and its defaults stand for all others. */
export const settingsOf = (name: Platform, given: object, catalogue: Catalogue): SettingsInForce<object> =>
  settingsInForce(platformNamed(name).rules, withDefaults<object>(defaultsOf(name, catalogue), given));

/** The settings in force: those given, blocks within blocks, and the defaults of what is left out. */
export function withDefaults<S extends object>(defaults: S, given: object): S {
  const filled: Record<string, unknown> = { ...(defaults as Tree) };
  for (const [name, value] of Object.entries(given)) {
    const below = (defaults as Tree)[name];
    filled[name] = isObject(value) && isObject(below) ? withDefaults(below, value) : value;
  }
  return filled as S;
}

/** Every setting that has a value, by its dotted path: `ring.token`. */
export function settingPaths(of: object, above = ""): string[] {
  return Object.entries(of).flatMap(([name, value]) =>
    isObject(value) ? settingPaths(value, `${above}${name}.`) : [`${above}${name}`],
  );
}

/** The settings that nobody gave, with their sources. */
export function settingAssumptions(name: Platform, given: object, catalogue: Catalogue): Assumption[] {
  const said = new Set(settingPaths(given));
  return presetsOf(name, catalogue).flatMap(([path, { value, grade, source, id }]): Assumption[] =>
    said.has(path) || grade === "given" ? [] : [{ what: path, value: presetText(value), grade, source, preset: id }],
  );
}
