import { type PathPart, type Problem, quote } from "../input/diagnostics/problem.js";
import { alike } from "../input/document/keys.js";
import { readYaml } from "../input/yaml/yamlText.js";
import { isObject, listEntries } from "../kernel/collections.js";

/**
 * Fields given on the command line, in the notation of the file: `{ "objectives.rto": "60s", nodes: "6" }`; an item of a list by its
 * number, from 0: `needs.services.0.growth`.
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
 * The flag that gives a field: its last word with dashes, `downtimeCost` → `--downtime-cost`; architecture is `--arch`,
 * and a platform's settings are given with `--set`.
 */
export function flagOf(path: string): string {
  if (/^(drill|platform)\.settings(\.|$)/.test(path)) return "--set";
  const word = path.split(".").pop() ?? path;
  return FLAGS[path] ?? `--${word.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
}

/** Fields that a suggestion for a file may name, and that have a flag. */
const INSTEAD: Readonly<Record<string, string>> = {
  architecture: "architecture",
  horizon: "horizon",
  nodes: "nodes",
  max: "needs.sites.max",
};

/** What to write instead, where a flag gave what is wrong: `horizon: 3y` is `--horizon 3y`. */
export function inFlags(suggestion: string): string {
  const [, field = "", value] = /^(\w+): (.+)$/.exec(suggestion) ?? [];
  return Object.hasOwn(INSTEAD, field) ? `${flagOf(INSTEAD[field]!)} ${value}` : suggestion;
}

const OF_MONEY = /^(needs\.)?(downtimeCost|budget|dataLossCost)(\.|$)/;

/** Said of what is left of "$5000/min" once a shell has put its fifth word, which is not there, in the place of $5. */
export function eatenByShell(path: string, text: string): string {
  if (!OF_MONEY.test(path) || !/^[\d.,]+\s*[kKmM]?\s*(\/|$)/.test(text.trim())) return "";
  return `; in double quotes a shell takes "$5" for a word of its own: write ${flagOf(path)} '$5000/min' in single quotes`;
}

/** The document with the overrides laid over it; problems are those of the texts themselves, each under its flag. */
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

/** Paths of settings that flags give while nothing says of what platform. */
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

/** The override that a path lies in, or one that lies in it: its problems belong to the flag. */
export function overrideOf(path: readonly PathPart[], overrides: Overrides): string | undefined {
  const text = alike(path.join("."));
  const given = Object.keys(overrides);
  const above = given.find((key) => text === alike(key) || text.startsWith(`${alike(key)}.`));
  return above ?? given.find((key) => alike(key).startsWith(`${text}.`));
}

/** What stands at a path, however its keys are written. */
const isThere = (data: unknown, path: readonly string[]): boolean =>
  path.reduce((block: unknown, part) => {
    const entries = listEntries(block);
    return entries.find(([key]) => alike(key) === alike(part))?.[1];
  }, data) !== undefined;

/** A document in which `objectives.rto: 30s` stands at the top for a block in a block, as paths are told and flags lay them over. */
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
  // What is there already goes by the name it has there.
  const name = Object.hasOwn(block, part)
    ? part
    : (Object.keys(block).find((key) => alike(key) === alike(part)) ?? part);
  return { ...block, [name]: withField(block[name], rest, value) };
}
