import { findClosestMatch } from "../input/diagnostics/didYouMean.js";
import {
  type FieldPathSegment,
  quoteValueForMessage,
  type ValidationFinding,
} from "../input/diagnostics/inputProblem.js";
import { foldCaseAndSeparators } from "../input/document/foldCaseAndSeparators.js";
import { listPresetNames, type PresetCatalog } from "../input/presets/catalog.js";
import { listEntries } from "../kernel/collections.js";
import { GPU_RESTART_MODE } from "./gpuJob/gpuFailures.js";

interface NamedModes {
  readonly path: readonly FieldPathSegment[];
  readonly modes: Readonly<Record<string, unknown>>;
}

/**
 * Keys that lead to a `failures` block: directly (`CONTAINERS`), or through named or numbered entries (`COLLECTIONS`).
 */
const CONTAINERS = new Set(["node", "stack"]);
const COLLECTIONS = new Set(["nodeclasses", "services"]);

/** Finds the `failures` blocks of a scenario that is not validated yet, regardless of how its keys are spelled. */
function findModeBlocks(data: unknown, path: readonly FieldPathSegment[] = []): NamedModes[] {
  return listEntries(data).flatMap(([key, value]) => {
    const here = [...path, key];
    const word = foldCaseAndSeparators(key);
    if (word === "failures") return [{ path: here, modes: Object.fromEntries(listEntries(value)) }];
    if (CONTAINERS.has(word)) return findModeBlocks(value, here);
    if (!COLLECTIONS.has(word)) return [];
    return listEntries(value).flatMap(([name, item]) =>
      findModeBlocks(item, [...here, Array.isArray(value) ? Number(name) : name]),
    );
  });
}

/**
 * Lists failure mode names that differ from another in the same block only in spelling, such as `OS` next to `os`. Each
 * is then a separate mode, whereas `OS` alone means the preset `os`.
 */
export const listFailureModesSpelledAlike = (data: unknown): string[] =>
  findModeBlocks(data).flatMap(({ modes }) => {
    const counts = new Map<string, number>();
    for (const word of Object.keys(modes).map(foldCaseAndSeparators)) counts.set(word, (counts.get(word) ?? 0) + 1);
    return Object.keys(modes).filter((name) => counts.get(foldCaseAndSeparators(name))! > 1);
  });

/**
 * Lists the failure modes whose name always means the preset. `gpu` is not one: with a life of its own it is a custom
 * mode.
 */
export const listReservedFailureModes = (catalog: PresetCatalog): string[] =>
  listPresetNames(catalog, "failures").filter((name) => !catalog.presets.has(`failures.${name}.customIfLifeGiven`));

/** Returns the preset failure mode that a name resembles, if any. */
export const findSimilarFailureMode = (name: string, presets: readonly string[]): string | undefined =>
  foldCaseAndSeparators(name) === "operatingsystem"
    ? "os"
    : findClosestMatch(
        name,
        presets.filter((preset) => preset !== GPU_RESTART_MODE),
      );

/**
 * Finds the custom failure modes that are named like a preset and have no repair time. A misspelled `aplication` would wait
 * for a technician instead of restarting.
 */
export const findMisspelledFailureModes = (data: unknown, presets: readonly string[]): ValidationFinding[] =>
  findModeBlocks(data).flatMap(({ path, modes }) =>
    Object.entries(modes).flatMap(([name, mode]): ValidationFinding[] => {
      const preset = presets.includes(name) ? undefined : findSimilarFailureMode(name, presets);
      if (preset === undefined || Object(mode).mtbf === undefined || Object(mode).mttr !== undefined) return [];
      // A longer name that contains a preset's name, such as `wornHardware`, is deliberate.
      if (name.toLowerCase().includes(preset) && name.length > preset.length + 1) return [];
      const message = `${quoteValueForMessage(name)} can mean the preset ${quoteValueForMessage(preset)} or a custom failure mode; write ${preset}, or give it an mttr`;
      return [{ path: [...path, name], message, at: "key" }];
    }),
  );
