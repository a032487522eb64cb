import type { PresetCatalog } from "../../input/presets/catalog.js";
import { isObject } from "../../kernel/collections.js";
import { filterOverrides, getValueAtPath, joinOverridePath, type ScenarioOverrides } from "../commandLineOverrides.js";
import { peekGpusPerServer } from "../gpuJob/gpuServers.js";
import { listDefaultFailureModes } from "../semanticChecks.js";

/** For each block that can be written as one value, the key that this value stands for. */
const SHORTHAND_KEYS: ReadonlyMap<string, string> = new Map([
  ["platform", "name"],
  ["storage", "kind"],
  ["volume", "kind"],
  ["backup.logs", "every"],
  ["network.loss", "share"],
  ["quorum", "policy"],
  ["quorum.device", "algorithm"],
  ["quorum.witness", "kind"],
  ["replication.line", "kind"],
  ["downtimeCost", "flat"],
  ["needs.downtimeCost", "flat"],
]);

/**
 * Adds the overrides that keep everything around a key as it is when that key is set: a block that is written as one value,
 * the mode of a replica whose lag is a default, and the default failure modes, which naming one mode would drop.
 * @param document the scenario with these overrides applied.
 */
export function keepSurroundings(
  overrides: ScenarioOverrides,
  document: unknown,
  path: readonly string[],
  catalog: PresetCatalog,
): ScenarioOverrides {
  if (path.length > 3 && joinOverridePath(path.slice(0, 2)) === "node.failures") {
    if (getValueAtPath(document, path.slice(0, 2)) !== undefined) return overrides;
    const modes = listDefaultFailureModes(catalog, peekGpusPerServer(document));
    return { ...overrides, "node.failures": `{${modes.map((mode) => `${mode}: {}`).join(", ")}}` };
  }
  if (
    joinOverridePath(path.slice(0, 2)) === "replication.lag" &&
    getValueAtPath(document, ["replication"]) === undefined
  )
    return { ...overrides, replication: "{mode: async}" };
  for (let length = 1; length < path.length; length++) {
    const block = joinOverridePath(path.slice(0, length));
    const value = getValueAtPath(document, path.slice(0, length));
    const key = SHORTHAND_KEYS.get(block);
    if (key !== undefined && value !== undefined && !isObject(value))
      return { ...filterOverrides(overrides, (other) => other !== block), [`${block}.${key}`]: String(value) };
  }
  return overrides;
}
