import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { Preset, PresetCatalog } from "../input/presets/catalog.js";

/** The root folder of the package, which contains `models/`. */
export const packageRootDir = fileURLToPath(new URL("../../", import.meta.url));

/**
 * The path of the JSON file with all presets, validated at build time. Parsing the YAML in `models/` takes longer than
 * most commands do.
 */
export const COMPILED_PRESETS_PATH = join(packageRootDir, "dist/presets.json");

let catalog: PresetCatalog | undefined;

/** Loads the presets that were compiled from `models/` at build time. The catalog is cached. */
export function loadPresetCatalog(): PresetCatalog {
  catalog ??= {
    presets: new Map((JSON.parse(readFileSync(COMPILED_PRESETS_PATH, "utf8")) as Preset[]).map((p) => [p.id, p])),
  };
  return catalog;
}
