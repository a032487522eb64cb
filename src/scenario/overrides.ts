import { type PathPart, type Problem, quote } from "../input/diagnostics/problem.js";
import { alike } from "../input/document/keys.js";
import { readYaml } from "../input/yaml/yamlText.js";
import { isObject, listEntries } from "../kernel/collections.js";

/**
 * Fields set on the command line, in the file's notation: `{ "objectives.rto": "60s", nodes: "6" }`. List items are
 * indexed from 0: `needs.services.0.growth`.
 */
export type Overrides = Readonly<Record<string, string>>;

const FLAGS: Readonly<Record<string, string>> = {
  architecture: "--arch",
  "slo.target": "--slo",
  "drill.thresholds": "--threshold",
  "platform.name": "--platform",
  "experiment.thresholds": "--threshold",
  "needs.prices": "--price-lists",
  "needs.data.size": "--data-size",
  "needs.sites.max": "--max-sites",
  "needs.sites.third": "--third-site",
  "needs.backup.every": "--backup-every",
  "needs.backup.takes": "--backup-takes",
};

/**
 * Returns the flag that sets a field, usually its last key in kebab case: `downtimeCost` → `--downtime-cost`.
 * Exceptions include `--arch` for the architecture and `--set` for platform settings.
 */
export function flagOf(path: string): string {
  if (/^(drill|platform)\.settings(\.|$)/.test(path)) return "--set";
  const word = path.split(".").pop() ?? path;
  return FLAGS[path] ?? `--${word.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
}

/** The paths of the fields that can appear in a suggestion and also have a flag. */
const INSTEAD: Readonly<Record<string, string>> = {
  architecture: "architecture",
  horizon: "horizon",
  nodes: "nodes",
  max: "needs.sites.max",
};

/** Rewrites a suggestion for a file as a flag: `horizon: 3y` becomes `--horizon 3y`. */
export function inFlags(suggestion: string): string {
  const [, field = "", value] = /^(\w+): (.+)$/.exec(suggestion) ?? [];
  return Object.hasOwn(INSTEAD, field) ? `${flagOf(INSTEAD[field]!)} ${value}` : suggestion;
}

const OF_MONEY = /^(needs\.)?(downtimeCost|budget|dataLossCost)(\.|$)/;

/**
 * Returns a hint about quoting if an amount looks like what remains of "$5000/min" after a shell has expanded `$5` to
 * nothing; otherwise "".
 */
export function eatenByShell(path: string, text: string): string {
  if (!OF_MONEY.test(path) || !/^[\d.,]+\s*[kKmM]?\s*(\/|$)/.test(text.trim())) return "";
  return `; in double quotes a shell takes "$5" for a word of its own: write ${flagOf(path)} '$5000/min' in single quotes`;
}

/**
 * Applies the overrides to a document. Also returns the problems in the flags' own text, each attributed to its flag.
 */
export function overlaid(
  document: unknown,
  overrides: Overrides,
): { readonly data: unknown; readonly problems: readonly Problem[] } {
  let data = document;
  const orphans = settingsOfNothing(document, overrides);
  const problems = orphans.map((path): Problem => {
    const message = `${quote(path.replace(/^\w+\.settings\./, ""))} is a setting of a platform, and none is named`;
    return { file: flagOf(path), path: "", message, suggestion: "--platform etcd" };
  });
  for (const [path, text] of Object.entries(overrides)) {
    if (orphans.includes(path)) continue;
    if (path.startsWith("slo.")) data = expandSloShorthand(data);
    const read = readYaml(text, flagOf(path));
    const shell = eatenByShell(path, text);
    const said = shell === "" ? read.problems : read.problems.slice(0, 1);
    problems.push(
      ...said.map(({ file, message, suggestion }) => ({ file, path: "", message: message + shell, suggestion })),
    );
    if (read.problems.length === 0) data = withField(data, path.split("."), text.trim() === "" ? "" : read.data);
  }
  return { data, problems };
}

/** Rewrites `slo: 99.9%` as `slo: {target: 99.9%}`, so that a flag for another of its keys leaves the target in place. */
function expandSloShorthand(document: unknown): unknown {
  const slo = fieldOf(document, "slo");
  return typeof slo === "string" || typeof slo === "number" ? withField(document, ["slo", "target"], slo) : document;
}

/** Returns the paths of platform settings that flags set although no platform is named. */
function settingsOfNothing(document: unknown, overrides: Overrides): string[] {
  return (
    [
      ["platform", "name"],
      ["drill", "platform"],
    ] as const
  ).flatMap(([block, name]) => {
    const isNamed = `${block}.${name}` in overrides || fieldOf(fieldOf(document, block), name) !== undefined;
    return isNamed ? [] : Object.keys(overrides).filter((path) => path.startsWith(`${block}.settings.`));
  });
}

function fieldOf(block: unknown, name: string): unknown {
  return isObject(block) ? (block as Record<string, unknown>)[name] : undefined;
}

/** Finds the override at, above or below a path. Problems at that path are attributed to its flag. */
export function overrideOf(path: readonly PathPart[], overrides: Overrides): string | undefined {
  const text = alike(path.join("."));
  const given = Object.keys(overrides);
  const above = given.find((key) => text === alike(key) || text.startsWith(`${alike(key)}.`));
  return above ?? given.find((key) => alike(key).startsWith(`${text}.`));
}

/** Checks whether a path has a value, ignoring how its keys are spelled. */
const isThere = (data: unknown, path: readonly string[]): boolean =>
  path.reduce((block: unknown, part) => {
    const entries = listEntries(block);
    return entries.find(([key]) => alike(key) === alike(part))?.[1];
  }, data) !== undefined;

/**
 * Expands dotted top-level keys such as `objectives.rto: 30s`, the form that messages and overrides use, into nested
 * blocks.
 */
export function unfolded(data: unknown): unknown {
  const entries = listEntries(data);
  const paths = entries.filter(([key]) => /^\w+(\.\w+)+$/.test(key));
  if (paths.length === 0) return data;
  const others = Object.fromEntries(entries.filter((entry) => !paths.includes(entry)));
  return paths.reduce((whole: unknown, [key, value]) => {
    const path = key.split(".");
    return withField(whole, isThere(whole, path) ? [key] : path, value);
  }, others);
}

function withField(data: unknown, [part, ...rest]: readonly string[], value: unknown): unknown {
  if (part === undefined) return value;
  if (/^\d+$/.test(part)) {
    const list: unknown[] = Array.isArray(data) ? data : [];
    return list.toSpliced(Number(part), 1, withField(list[Number(part)], rest, value));
  }
  const block: Record<string, unknown> = isObject(data) && !Array.isArray(data) ? { ...data } : {};
  // Keep the spelling of an existing key.
  const name = Object.hasOwn(block, part)
    ? part
    : (Object.keys(block).find((key) => alike(key) === alike(part)) ?? part);
  return { ...block, [name]: withField(block[name], rest, value) };
}
