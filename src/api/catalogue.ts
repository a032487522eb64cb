import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { Catalogue, Preset } from "../input/presets/presets.js";

/** The root folder of the package, which contains `models/`. */
export const packageFolder = fileURLToPath(new URL("../../", import.meta.url));

/**
 * The path of the JSON file with all presets, validated at build time. Parsing the YAML in `models/` takes longer than
 * most commands do.
 */
export const COMPILED = join(packageFolder, "dist/presets.json");

let catalogue: Catalogue | undefined;

/** Loads the presets that were compiled from `models/` at build time. The catalog is cached. */
export function loadCatalogue(): Catalogue {
  catalogue ??= { presets: new Map((JSON.parse(readFileSync(COMPILED, "utf8")) as Preset[]).map((p) => [p.id, p])) };
  return catalogue;
}
