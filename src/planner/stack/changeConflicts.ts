import { unique } from "../../kernel/collections.js";
import { memoize } from "../../kernel/memoize.js";
import { getValueAtPath } from "../../scenario/commandLineOverrides.js";
import type { ScenarioFields, ServiceFields } from "../../scenario/scenarioFields.js";
import { getServiceFields, getSiteFields, isMergeableSection } from "./applyStackPatches.js";
import { replaceDesign } from "./replaceDesign.js";
import type { StackChange, StackPatch } from "./stackChange.js";

type Path = readonly string[];

/** Whether two changes exclude each other. */
export type ConflictTest = (a: StackChange, b: StackChange) => boolean;

/** Creates the test for changes to this document: they conflict if one writes a key that the other writes too. */
export function createConflictTest(document: ScenarioFields): ConflictTest {
  const getWrites = memoize(({ patch }: StackChange) => listWrittenPaths(document, patch));
  const overlap = (a: Path, b: Path) => a.every((key, i) => i >= b.length || b[i] === key);
  const getTest = memoize((a: StackChange) =>
    memoize((b: StackChange) => getWrites(a).some((path) => getWrites(b).some((other) => overlap(path, other)))),
  );
  return (a, b) => getTest(a)(b);
}

/** Stands for a service's design as a whole, so that two new designs conflict even if they differ in other keys. */
const DESIGN = "(design)";

function listWrittenPaths(document: ScenarioFields, patch: StackPatch): Path[] {
  const { add = {}, remove = [], replace = {}, change = {}, pools = {}, scenario = {}, fallback } = patch;
  const services = getServiceFields(document);
  const listReplacedKeys = (old: ServiceFields, design: ServiceFields): string[] => {
    const replaced = replaceDesign(old, design, getSiteFields(document));
    const keys = unique([...Object.keys(old), ...Object.keys(replaced)]);
    return keys.filter(
      (key) => JSON.stringify(getValueAtPath(old, [key])) !== JSON.stringify(getValueAtPath(replaced, [key])),
    );
  };
  return [
    ...[...Object.keys(add), ...remove].map((name) => ["services", name]),
    ...Object.entries(replace).flatMap(([name, design]) =>
      [DESIGN, ...listReplacedKeys(services[name] ?? {}, design)].map((key) => ["services", name, key]),
    ),
    ...Object.entries(change).flatMap(([name, fields]) => listLeafPaths(fields, ["services", name])),
    ...Object.entries(pools).flatMap(([name, fields]) => listLeafPaths(fields, ["pools", name])),
    ...listLeafPaths(scenario, ["scenario"]),
    ...(fallback ? [["services", fallback.for, "(fallback)", fallback.to]] : []),
  ];
}

function listLeafPaths(fields: object, path: Path): Path[] {
  return Object.entries(fields).flatMap(([key, value]): Path[] => {
    if (key === "practices") return [value].flat().map((practice) => [...path, key, String(practice)]);
    // Only the `mtbf` of a node is shorthand for its failure modes.
    if (key === "mtbf" && (path.length <= 2 || path.at(-1) === "node")) return [[...path, "node", "failures"]];
    // A platform's name has to be repeated in order to change one of its settings.
    if (key === "name" && path.at(-1) === "platform" && "settings" in fields) return [];
    return isMergeableSection(key, value) ? listLeafPaths(value, [...path, key]) : [[...path, key]];
  });
}

/** Lists the services whose own entry a patch edits. */
export const listEditedServices = ({ add = {}, replace = {}, change = {} }: StackPatch): string[] =>
  unique([add, replace, change].flatMap((services) => Object.keys(services)));
