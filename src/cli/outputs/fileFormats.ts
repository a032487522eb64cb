// Tells the format of a file from its contents, so that an output replaces only a file of its own kind.

import { isObject } from "../../kernel/collections.js";
import { undefinedIfThrows } from "../../kernel/undefinedIfThrows.js";

/** A kind of file that hasim writes, and that users do not edit. */
export interface FileKind {
  /** Completes "the file is not". */
  readonly noun: string;
  /** Returns the name of the format of a text whose lines end in LF, or undefined if it has none. */
  readonly findFormat: (text: string) => string | undefined;
  /** The format of every such output. JSON and CSV have several. */
  readonly format?: string;
}

/** An editor may put comments and declarations of this length before the first element. */
const MAX_PROLOG_LENGTH = 65_536;

const withSignature = (noun: string, signature: RegExp): FileKind => ({
  noun,
  findFormat: (text) => (signature.test(text.slice(0, MAX_PROLOG_LENGTH)) ? noun : undefined),
  format: noun,
});

/** Matches XML or HTML whose first element has this name. */
const withRootElement = (noun: string, name: string): FileKind =>
  withSignature(
    noun,
    new RegExp(String.raw`^\s*(?:<(?:!--(?:(?!-->).)*--|\?[^>]*|!doctype[^>]*)>\s*)*<(?:${name})[\s/>]`, "is"),
  );

/** The JSON files that state no `format`, by keys that they have had in every release. */
const KEYS_BY_FORMAT: Readonly<Record<string, readonly string[]>> = {
  sarif: ["version", "runs"],
  check: ["formatVersion", "problems"],
  scenario: ["formatVersion", "units", "understood"],
  // These state it, except in the first release and in the output of --json.
  evidence: ["formatVersion", "record", "playedAt"],
  "stack-plan": ["formatVersion", "asked", "minimizes"],
  plan: ["formatVersion", "asked", "recommendation", "options"],
};

function findJsonFormat(text: string): string | undefined {
  // A shard file must be replaceable even if it is cut off, and may be too long to parse.
  if (/^\s*\{\s*"format"\s*:\s*"part \d/.test(text)) return "part";
  const document: unknown = undefinedIfThrows(() => JSON.parse(text));
  if (!isObject(document)) return undefined;
  const { format, $schema } = document as Record<string, unknown>;
  if (typeof format === "string") return /^([a-z-]+) \d+\.\d+$/.exec(format)?.[1];
  if (typeof $schema === "string" && $schema.includes("/vega-lite/")) return "vega-lite";
  return Object.keys(KEYS_BY_FORMAT).find((name) => KEYS_BY_FORMAT[name]!.every((key) => key in document));
}

const KINDS_BY_EXTENSION: Readonly<Record<string, FileKind>> = {
  ".csv": { noun: "a table with the same header", findFormat: (text) => text.split("\n", 1)[0] },
  ".json": { noun: "JSON of the same format", findFormat: findJsonFormat },
  ".sarif": { noun: "SARIF", findFormat: findJsonFormat },
  ".png": withSignature("a PNG image", /^.PNG\n/),
  ".svg": withRootElement("an SVG image", "svg"),
  ".html": withRootElement("an HTML page", "html|!doctype html"),
  ".xml": withRootElement("a JUnit report", "testsuites?"),
  ".tra": withSignature("a list of PRISM transitions", /^\d+ \d+\n/),
  ".sta": withSignature("a list of PRISM states", /^\(s\)\n/),
  ".lab": withSignature("a list of PRISM labels", /^0="init" /),
  ".srew": withSignature("a list of PRISM rewards", /^# Reward structure /),
};

/** Returns the kind of output that has the extension of this file. */
export const findFileKind = (file: string): FileKind | undefined => KINDS_BY_EXTENSION[/\.\w+$/.exec(file)?.[0] ?? ""];
