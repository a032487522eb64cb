// @module-tag deep
import { readdirSync, readFileSync } from "node:fs";
import fc from "fast-check";
import { expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { InputError } from "../../src/input/diagnostics/inputError.js";
import type { FieldPathSegment, Problem } from "../../src/input/diagnostics/inputProblem.js";
import { resolveDesignOrThrow, resolveStackDesignsOrThrow } from "../../src/jobs/requests/resolveScenarioDesigns.js";
import { parseScenario } from "../../src/scenario/parseScenario.js";

type Path = readonly FieldPathSegment[];
type Block = Record<FieldPathSegment, unknown>;

const CATALOGUE = loadPresetCatalog();
const LARGEST = 1800;
const DOCUMENTS = readdirSync("scenarios", { recursive: true, encoding: "utf8" })
  .filter((name) => name.endsWith(".yaml"))
  .sort()
  .map((name) => readFileSync(`scenarios/${name}`, "utf8"))
  .filter((text) => text.length < LARGEST)
  .map((text) => parse(text) as Block);

/** Returns all problems of a scenario, including those that its architecture reports. */
function listProblems(data: unknown): readonly Problem[] {
  const read = parseScenario(stringify(data), "x.yaml", CATALOGUE);
  if ("problems" in read) return read.problems;
  if (read.isForPlan || read.scenario.drill?.alone) return [];
  try {
    resolveStackDesignsOrThrow(read) ?? resolveDesignOrThrow(read);
    return [];
  } catch (error) {
    if (error instanceof InputError) return error.problems;
    throw error;
  }
}

const isBlock = (value: unknown): value is Block => typeof value === "object" && value !== null;
const valueAt = (data: unknown, path: Path): unknown =>
  path.reduce((block: unknown, part) => (isBlock(block) ? block[part] : undefined), data);

/** Returns a copy with a new value or key at a path, or with the path removed if the value is undefined. */
function replaceAt(data: unknown, path: Path, value: unknown, name = path.at(-1)!): unknown {
  if (path.length === 0) return value;
  const copy = structuredClone(data);
  const block = valueAt(copy, path.slice(0, -1));
  if (!isBlock(block)) return copy;
  if (value === undefined || name !== path.at(-1)) delete block[path.at(-1)!];
  if (value !== undefined) block[name] = value;
  return Array.isArray(block)
    ? replaceAt(
        copy,
        path.slice(0, -1),
        block.filter(() => true),
      )
    : copy;
}

function listPaths(data: unknown, above: Path = []): Path[] {
  if (!isBlock(data)) return [above];
  const below = Object.entries(data).flatMap(([key, value]) =>
    listPaths(value, [...above, Array.isArray(data) ? Number(key) : key]),
  );
  return above.length === 0 ? below : [above, ...below];
}

/** Plausible wrong values. */
const VALUES = [
  0,
  1,
  -1,
  7,
  1e9,
  "0s",
  "10y",
  "5",
  "yes",
  "100%",
  "0%",
  "all",
  "node-9",
  "$5/min",
  "200ms",
  "4/s",
  true,
];

/** Corrupts a scenario with a typo in a key, a wrong value, a missing block or a block from another scenario. */
function corrupt(data: Block, draw: fc.GeneratorValue): unknown {
  const pick = <T>(list: readonly T[]): T => draw(fc.constantFrom<T[]>, ...list);
  const path = pick(listPaths(data));
  const key = path.at(-1)!;
  const other = pick(DOCUMENTS);
  const block = pick(Object.keys(other));
  return pick([
    () =>
      replaceAt(
        data,
        path,
        valueAt(data, path),
        typeof key === "string" ? key.slice(0, -1) + key.slice(-1).repeat(2) : key,
      ),
    () => replaceAt(data, path, pick(VALUES)),
    () => replaceAt(data, path, undefined),
    () => ({ ...data, [block]: other[block] }),
  ])();
}

/** Yields the scenario with a suggestion applied: as the value, as the key, or as fields of any enclosing block. */
function* applySuggestion(
  data: unknown,
  { path: field, suggestion }: Problem,
): Generator<readonly [data: unknown, at: string]> {
  const path = [...field.matchAll(/\[(\d+)\]|([^.[\]]+)/g)].map(([, index, key]) => (index ? Number(index) : key!));
  const suggested: unknown = parse(suggestion!);
  yield [replaceAt(data, path, suggested), field];
  if (typeof suggested === "string") {
    const parent = field.slice(0, field.length - String(path.at(-1)).length);
    yield [replaceAt(data, path, valueAt(data, path), suggested), parent + suggested];
  }
  for (let depth = path.length; isBlock(suggested) && depth >= 0; depth--) {
    const block = valueAt(data, path.slice(0, depth));
    if (isBlock(block) && !Array.isArray(block))
      yield [replaceAt(data, path.slice(0, depth), { ...block, ...suggested }), field];
  }
}

test("applying a suggestion removes the error that offered it", () => {
  let tried = 0;
  const holds = fc.property(fc.constantFrom(...DOCUMENTS), fc.gen(), (document, draw) => {
    const data = corrupt(document, draw);
    for (const problem of listProblems(data)) {
      if (problem.suggestion === undefined) continue;
      tried++;
      const isAccepted = [...applySuggestion(data, problem)].some(([fixed, at]) =>
        listProblems(fixed).every(
          ({ path, message }) => path !== at && (path !== problem.path || message !== problem.message),
        ),
      );
      expect(isAccepted, `${problem.path}: ${problem.message}; try "${problem.suggestion}"`).toBe(true);
    }
  });
  fc.assert(holds, { numRuns: 100, endOnFailure: true });
  expect(tried).toBeGreaterThan(5);
});
