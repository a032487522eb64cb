// Short paths in the overrides of a stack: `database.nodes` for `stack.services.database.nodes`.

import type { z } from "zod";
import type { Problem } from "../../input/diagnostics/inputProblem.js";
import { suggestNames } from "../../input/diagnostics/suggestNames.js";
import { checkNameIsDefined } from "../../input/diagnostics/undefinedNameCheck.js";
import { getAcceptedInputShapes } from "../../input/document/acceptedInputShapes.js";
import { foldCaseAndSeparators as fold } from "../../input/document/foldCaseAndSeparators.js";
import type { PresetCatalog } from "../../input/presets/catalog.js";
import { findPresetId } from "../../input/presets/statedPresets.js";
import { isObject, listEntries, sumBy } from "../../kernel/collections.js";
import { joinOverridePath, type ScenarioOverrides, withField } from "../commandLineOverrides.js";
import { getFlagOfOverride, SET_FLAG } from "../overrides/flaggedFields.js";
import { scenarioSchema } from "../schema.js";
import { STACK_SCENARIO_TOP_LEVEL_KEYS } from "./stackChecks.js";
import { type RawStackService, stackServiceSchema } from "./stackSchema.js";
import { serviceDefinesCluster } from "./stackSpec.js";

type Path = readonly string[];
type Block = Readonly<Record<string, unknown>>;

/** Overrides with full paths, and the document to which they apply. */
export interface ResolvedStackOverrides {
  readonly data: unknown;
  readonly overrides: ScenarioOverrides;
  /** For each full path into a service, pool or site, the path as the user wrote it. */
  readonly spellings: ReadonlyMap<string, string>;
  readonly problems: readonly Problem[];
  readonly warnings: readonly Problem[];
}

/** `--set` puts this before every name. A stack has no platform of its own, so there the name is a path. */
const SET_FLAG_PREFIX = /^platform\.settings\./;

/**
 * Expands the paths that begin with the name of a service, pool or site of a stack. The overrides of a single cluster
 * are returned unchanged.
 * @param document a scenario in the schema's spelling, not yet validated.
 */
export function resolveStackOverrides(
  document: unknown,
  given: ScenarioOverrides,
  catalog: PresetCatalog,
): ResolvedStackOverrides {
  const spellings = new Map<string, string>();
  const problems: Problem[] = [];
  const warnings: Problem[] = [];
  const stack = toBlock(document).stack;
  if (!isObject(stack) || Object.keys(given).length === 0)
    return { data: document, overrides: given, spellings, problems, warnings };
  const parts = listNamedParts(stack as Block);
  const paths = Object.keys(given).map((key) => key.replace(SET_FLAG_PREFIX, ""));
  const overrides: Record<string, string> = {};
  let data = document;
  for (const [i, [key, text]] of Object.entries(given).entries()) {
    const path = paths[i]!;
    const report = (list: Problem[], message: string, suggestion?: string, file = SET_FLAG) =>
      list.push({ file, path, message, suggestion });
    const match = isStackWide(path) ? undefined : findPart(parts, path);
    // A cluster's key that a stack does not have stands for its default in all services.
    const id = !match && !STACK_SCENARIO_TOP_LEVEL_KEYS.includes(path.split(".")[0]!) && findPresetId(catalog, path);
    if (id) {
      const full = joinOverridePath(["defaults", id]);
      spellings.set(full, path);
      overrides[full] = text;
      continue;
    }
    if (!match) {
      const mistake = explainUnmatchedPath(parts, path, paths);
      const flag = mistake?.isClusterKey ? getFlagOfOverride(key) : undefined;
      if (mistake) report(mistake.isAccepted ? warnings : problems, mistake.message, mistake.suggestion, flag);
      if (!mistake || mistake.isAccepted) overrides[path] = text;
      continue;
    }
    const { part, rest } = match;
    const field = part.noun === "service" ? resolveServiceField(part.block, rest) : rest;
    if ("message" in field) {
      report(problems, field.message, field.suggestion && `${part.name}.${field.suggestion}`);
      continue;
    }
    const full = joinOverridePath([...part.path, ...field]);
    if (spellings.has(full)) report(problems, `sets the same key as ${spellings.get(full)}; keep one of them`);
    spellings.set(full, path);
    overrides[full] = text;
    if (part.noun === "service") data = prepareService(data, part, field, text);
  }
  return { data, overrides, spellings, problems, warnings };
}

/** Checks whether a path leads into a document's stack, by the name of one of its parts or in full. */
export function namesPartOfStack(document: unknown, path: string): boolean {
  const { stack } = toBlock(document);
  if (!isObject(stack) || isStackWide(path)) return false;
  return /^stack\b/.test(path) || FULL_PATH.test(path) || findPart(listNamedParts(stack as Block), path) !== undefined;
}

/** A service, pool or site. */
interface NamedPart {
  readonly noun: "service" | "pool" | "site";
  readonly name: string;
  readonly path: Path;
  readonly block: Block;
}

const toBlock = (value: unknown): Block => (isObject(value) ? (value as Block) : {});

function listNamedParts({ services, pools, sites }: Block): NamedPart[] {
  const listBlock = (noun: NamedPart["noun"], blocks: unknown): NamedPart[] =>
    listEntries(blocks).map(([name, block]) => ({
      noun,
      name,
      path: ["stack", `${noun}s`, name],
      block: toBlock(block),
    }));
  const listSites = (domains: unknown, above: Path): NamedPart[] =>
    listEntries(domains).flatMap(([index, domain]) => {
      const block = toBlock(domain);
      const path = [...above, index];
      return [{ noun: "site", name: String(block.name), path, block }, ...listSites(block.inside, [...path, "inside"])];
    });
  return [...listBlock("service", services), ...listBlock("pool", pools), ...listSites(sites, ["stack", "sites"])];
}

/** Finds the schema's own key for a word, and the schema of its value. */
function findKey(schema: z.core.$ZodType, word: string): { key: string; schema: z.core.$ZodType } | undefined {
  const block = getAcceptedInputShapes(schema).blocks.find(({ keys }) => keys.has(fold(word)));
  const key = block?.keys.get(fold(word));
  return key === undefined ? undefined : { key, schema: block!.shape[key]! };
}

/** Checks whether a path is a key next to `stack:`. Such a key takes precedence over a service of the same name. */
function isStackWide(path: string): boolean {
  const [first = "", second] = path.split(".");
  const found = findKey(scenarioSchema, first);
  if (!found || found.key === "stack" || !STACK_SCENARIO_TOP_LEVEL_KEYS.includes(found.key)) return false;
  return second === undefined || found.key === "defaults" || findKey(found.schema, second) !== undefined;
}

const FULL_PATH = /^(?:stack\.)?(service|pool|site)s\.(.+)$/;

/** Finds the part that a path begins with. Names may contain dots, so the longest match wins. */
function findPart(parts: readonly NamedPart[], path: string): { part: NamedPart; rest: Path } | undefined {
  const [, noun, inner] = FULL_PATH.exec(path) ?? [];
  // In `stack.sites.0`, the number is an index.
  const isIndex = noun === "site" && /^\d+(\.|$)/.test(inner!);
  const segments = (inner ?? path).split(".");
  const candidates = parts.filter((part) => !isIndex && (noun === undefined || part.noun === noun));
  for (let length = segments.length; length > 0; length--) {
    const name = segments.slice(0, length).join(".");
    const part = candidates.find((one) => one.name === name) ?? candidates.find((one) => fold(one.name) === fold(name));
    if (part) return { part, rest: segments.slice(length) };
  }
  return undefined;
}

interface Mistake {
  readonly message: string;
  readonly suggestion?: string | undefined;
  /** True if the override is applied anyway. */
  readonly isAccepted?: boolean;
  /** True if the path is that of a single cluster, so that a flag of its own may have set it. */
  readonly isClusterKey?: boolean;
}

/** The keys of which a new service needs one. */
const DEFINING_KEY = /^(\.(architecture|arch|availability|dependsOn|managed|pool)(\.|$)|$)/i;

/** Explains a path that begins with no part's name, unless it is a valid key or the schema can explain it better. */
function explainUnmatchedPath(parts: readonly NamedPart[], path: string, all: readonly string[]): Mistake | undefined {
  const [, noun, inner = path] = FULL_PATH.exec(path) ?? [];
  const [first = "", ...rest] = inner.split(".");
  const key = noun === undefined ? findKey(scenarioSchema, first)?.key : undefined;
  if (key !== undefined) {
    const cluster = parts.find(({ noun, block }) => noun === "service" && block.architecture !== undefined);
    const isMisplaced = ![...STACK_SCENARIO_TOP_LEVEL_KEYS, "mtbf"].includes(key) && findKey(stackServiceSchema, key);
    if (!isMisplaced || !cluster || key === "sites") return undefined;
    const message = "applies to one service of a stack, so name the service in --set or --vary";
    return { message, suggestion: `${cluster.name}.${path}`, isClusterKey: true };
  }
  if (noun === undefined ? rest.length === 0 : noun !== "service") return undefined;
  const names = parts.filter((part) => noun === undefined || part.noun === noun).map(({ name }) => name);
  // A name with dots has lost its end to `rest`.
  const dotted = names.filter((name) => name.includes(".")).map((name) => name.split(".").length);
  const length = dotted.find((n) => suggestNames(inner.split(".", n).join("."), names).length > 0) ?? 1;
  const name = inner.split(".", length).join(".");
  const [closest] = suggestNames(name, names);
  const suggestion = closest && [closest, ...inner.split(".").slice(length)].join(".");
  const prefix = `stack.services.${first}`;
  if (
    all.some(
      (other) => path.startsWith(prefix) && other.startsWith(prefix) && DEFINING_KEY.test(other.slice(prefix.length)),
    )
  )
    return closest ? { message: `adds a new service, and does not change ${closest}`, isAccepted: true } : undefined;
  const [finding] = checkNameIsDefined("service", [], name, names);
  return finding && { message: finding.message, suggestion: finding.suggestion && suggestion };
}

/** The names of flags that stand for a key of a service. */
const SERVICE_SHORTCUTS: ReadonlyMap<string, Path> = new Map<string, Path>([
  ["failovertime", ["failover"]],
  ["failoversuccess", ["coverage"]],
  ["witness", ["quorum", "witness"]],
  ...["need", "spares", "demand", "capacityPerNode", "minimum", "maxUtilization"].map(
    (key) => [fold(key), ["service", key]] as const,
  ),
  ...["rto", "rpo"].map((key) => [key, ["objectives", key]] as const),
]);

/** What the failover keys of a cluster are called in a dependency. */
const DEPENDENCY_FAILOVER_KEYS: Readonly<Record<string, string>> = {
  failover: "failover",
  coverage: "failoverSuccess",
};

/** Resolves the part of a path that follows the name of a service. */
function resolveServiceField(service: Block, path: Path): Path | Mistake {
  const [first, ...rest] = path;
  if (first === undefined) return path;
  const known = findKey(stackServiceSchema, first)?.key;
  const isCluster = serviceDefinesCluster(service as RawStackService);
  const shortcut = SERVICE_SHORTCUTS.get(fold(first));
  const field = known === undefined || (isCluster && shortcut) ? shortcut : [known];
  if (!field) return service.platform === undefined ? path : ["platform", "settings", ...path];
  const dependencies = listEntries(service.dependsOn).map(([, entry]) =>
    typeof entry === "string" ? { name: entry } : toBlock(entry),
  );
  if (known === "dependsOn") return resolveDependency(dependencies, rest);
  const key = DEPENDENCY_FAILOVER_KEYS[field[0]!];
  const choices = dependencies.flatMap(({ anyOf }, i) => (anyOf ? [`${i}`] : []));
  // A service that is not a cluster has no failover of its own, so the one between its dependencies is meant.
  if (key === undefined || choices.length === 0 || isCluster) return [...field, ...rest];
  if (choices.length === 1) return ["dependsOn", choices[0]!, key, ...rest];
  const message = `is ambiguous, because the service has ${choices.length} dependencies with anyOf; give the number of one, counted from 0`;
  return { message, suggestion: `dependsOn.${choices[0]}.${key}` };
}

/** Resolves the path after `dependsOn`, which may name a dependency instead of giving its index. */
function resolveDependency(dependencies: readonly Block[], path: Path): Path | Mistake {
  if (path.length === 0 || /^\d+$/.test(path[0]!)) return ["dependsOn", ...path];
  const parts = dependencies.flatMap((block, i) =>
    [block.anyOf ?? block.name]
      .flat()
      .map((name): NamedPart => ({ noun: "service", name: String(name), path: ["dependsOn", `${i}`], block })),
  );
  const match = findPart(parts, path.join("."));
  if (match) return [...match.part.path, ...match.rest];
  const names = parts.map(({ name }) => name);
  const { message, suggestion } = checkNameIsDefined("dependency", [], path[0], names)[0]!;
  return { message, suggestion: suggestion && ["dependsOn", suggestion, ...path.slice(1)].join(".") };
}

/** Rewrites the short forms in a service that would keep an override of this field from taking effect. */
function prepareService(data: unknown, { path, block }: NamedPart, field: Path, text: string): unknown {
  const [key, index = ""] = field;
  const dependency = toBlock(block.dependsOn)[index];
  if (key === "dependsOn" && field.length > 2 && typeof dependency === "string")
    return withField(data, [...path, key, index], { name: dependency });
  const counts = Array.isArray(block.in) ? [] : listEntries(block.in);
  if (key !== "nodes" || counts.length === 0 || sumBy(counts, ([, count]) => Number(count)) === Number(text))
    return data;
  // A list of sites spreads any number of nodes evenly over them.
  return withField(
    data,
    [...path, "in"],
    counts.map(([site]) => site),
  );
}
