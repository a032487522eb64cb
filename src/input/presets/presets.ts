import { z } from "zod";
import { remembered } from "../../kernel/remembered.js";
import { findings } from "../diagnostics/findings.js";
import { type Finding, formatProblem } from "../diagnostics/problem.js";
import { block } from "../document/fields.js";
import { readYaml } from "../yaml/yamlText.js";
import { rangeProblem } from "./presetRange.js";

export type Grade = "measured" | "vendor" | "assumed";

/** A sourced value from `models/`. `value`, `low` and `high` use scenario notation ("8h", {lognormal: …}, 0.975). */
export interface Preset {
  /** The dotted path of the preset: "repair.four-hour.law". */
  readonly id: string;
  readonly value: unknown;
  /** `low` and `high` are the ends of the plausible range. They are absent for a value that is a choice. */
  readonly low?: unknown;
  readonly high?: unknown;
  /** "given" means that the scenario specifies the value, so nothing is assumed. */
  readonly grade: Grade | "given";
  readonly source: string;
  readonly note?: string | undefined;
  /** The unit that a price applies to. */
  readonly per?: PricedPer | undefined;
}

export type PricedPer = "node" | "cluster" | "terabyte" | "hour";

/** All presets by id, in file order. */
export interface Catalogue {
  readonly presets: ReadonlyMap<string, Preset>;
}

const leaf = block({
  value: z.unknown().refine((value) => value !== undefined, "is missing"),
  low: z.unknown().optional(),
  high: z.unknown().optional(),
  grade: z.enum(["measured", "vendor", "assumed"]),
  source: z.string().min(1),
  note: z.string().optional(),
  per: z.enum(["node", "cluster", "terabyte", "hour"]).optional(),
});

/**
 * Parses the preset files. Blocks nest, and a block with the key `value` is a preset.
 * @throws Error listing every problem with its source location, if a file is invalid.
 */
export function readCatalogue(files: readonly { readonly name: string; readonly text: string }[]): Catalogue {
  const presets = new Map<string, Preset>();
  const problems: string[] = [];
  for (const { name, text } of files) {
    const yaml = readYaml(text, name);
    problems.push(...yaml.problems.map(formatProblem));
    const say = (found: readonly Finding[]) =>
      problems.push(...found.map((finding) => formatProblem(yaml.locate(finding))));
    collect(yaml.data, [], presets, say);
  }
  if (problems.length > 0) throw new Error(`the presets cannot be used:\n${problems.join("\n")}`);
  return { presets };
}

function collect(
  node: unknown,
  path: readonly string[],
  presets: Map<string, Preset>,
  say: (found: readonly Finding[]) => void,
): void {
  if (typeof node !== "object" || node === null) return;
  if (!("value" in node)) {
    for (const [key, below] of Object.entries(node)) collect(below, [...path, key], presets, say);
    return;
  }
  const read = leaf.safeParse(node, { reportInput: true });
  if (!read.success) return say(findings(read.error.issues, path));
  presets.set(path.join("."), { id: path.join("."), ...read.data });
  const wrong = rangeProblem(read.data);
  if (wrong !== undefined) say([{ path: [...path, "value"], message: wrong }]);
}

/** Formats a preset's value in scenario notation. */
export function presetText(value: unknown): string {
  if (typeof value !== "object" || value === null) return String(value);
  if (Array.isArray(value)) return `[${value.map(presetText).join(", ")}]`;
  return `{${Object.entries(value)
    .map(([key, inner]) => `${key}: ${presetText(inner)}`)
    .join(", ")}}`;
}

/** Replaces preset ids in braces, such as `{repair.crews}`, with their values. */
export function quotingPresets(text: string, { presets }: Catalogue): string {
  return text.replace(/\{([\w+-]+(?:\.[\w+-]+)+)\}/g, (named, id) => {
    const preset = presets.get(id);
    return preset === undefined ? named : presetText(preset.value);
  });
}

/** Lists the names one level below `prefix`: `listPresetNames(catalog, "repair")` lists the repair contracts. */
export const namesUnder = (catalogue: Catalogue, prefix: string): string[] => [...namesIn(catalogue)(prefix)];

const namesIn = remembered(
  ({ presets }: Catalogue) =>
    remembered((prefix: string) => {
      const start = `${prefix}.`;
      const below = [...presets.keys()].filter((id) => id.startsWith(start));
      return new Set(below.map((id) => id.slice(start.length).split(".")[0]));
    }),
  new WeakMap(),
);

/**
 * Returns a copy of the catalog with one preset set to another value, for what-if analysis.
 * @throws Error for an unknown id.
 */
export function withPreset(catalogue: Catalogue, id: string, value: unknown): Catalogue {
  const preset = catalogue.presets.get(id);
  if (preset === undefined) throw new Error(`there is no preset "${id}"`);
  return { presets: new Map(catalogue.presets).set(id, { ...preset, value }) };
}
