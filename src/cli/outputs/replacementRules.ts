// Decides which existing files an output may replace, so that it never replaces a user's work.

import { closeSync, openSync, readSync } from "node:fs";
import { normalizeLineEnds } from "../../input/configFiles/configFileText.js";
import { decodeText } from "../../input/configFiles/decodeText.js";
import { createInputError } from "../../input/diagnostics/inputError.js";
import { undefinedIfThrows } from "../../kernel/undefinedIfThrows.js";
import { describeReadError, listReadFiles } from "../inputFiles.js";
import { detectEdits, isEditableFile, isSameText } from "./editChecksum.js";
import { findFileKind } from "./fileFormats.js";
import { isSameOutputFile, resolveOutputPath } from "./outputPathResolution.js";

/** What is known of an output: its content or, before it is computed, at most its format. */
export interface ExpectedOutput {
  readonly content?: string | Uint8Array;
  /** The name of its JSON format, or how its CSV header begins. */
  readonly format?: string | undefined;
}

/** This much of a file tells its format. */
const MAX_READ_BYTES = 64 * 1024 * 1024;

let isForced = false;

/** Records whether this invocation has `--force`. */
export function setForcedReplacement(force: boolean): void {
  isForced = force;
}

/**
 * Checks that an output may be written to a path. Without the content, it rejects only what no content could replace.
 * @throws InputError if the path holds something that must be kept.
 */
export function requireReplaceable(file: string, output: ExpectedOutput): void {
  // The flags have been checked for inputs, but not the files in a folder that one of them names.
  if (isForced && !hasBeenRead(file)) return;
  const existing = readExistingText(file);
  const objection = existing === undefined ? undefined : findObjection(file, existing, output);
  if (objection === undefined) return;
  if (hasBeenRead(file))
    throw createInputError(file, "is an input file, and is never overwritten; choose another name");
  throw createInputError(file, `already exists, and ${objection}; choose another name, or add --force to replace it`);
}

function findObjection(file: string, existing: string, { content, format }: ExpectedOutput): string | undefined {
  const text =
    content === undefined ? undefined : normalizeLineEnds(typeof content === "string" ? content : decodeText(content));
  if (isEditableFile(file)) {
    const state = detectEdits(existing);
    if (state === "edited") return "has been edited since hasim wrote it";
    if (state === "unedited" || text === undefined || isSameText(existing, text)) return undefined;
    return "has no checksum that shows it to be an unedited output of hasim";
  }
  const kind = findFileKind(file);
  if (!kind) return text === undefined ? undefined : "is of an unknown format";
  const found = kind.findFormat(existing);
  const isSame = text === undefined ? found?.startsWith(format ?? kind.format ?? "") : found === kind.findFormat(text);
  return found !== undefined && isSame ? undefined : `is not ${kind.noun}`;
}

function hasBeenRead(file: string): boolean {
  const isSame = (input: string): boolean => isSameOutputFile(resolveOutputPath(file), resolveOutputPath(input));
  return listReadFiles().some((input) => undefinedIfThrows(() => isSame(input)));
}

/**
 * Reads what writing to a path would destroy. Returns undefined if that is nothing: no file, a blank one, a pipe or a device.
 * @throws InputError if the file cannot be read.
 */
export function readExistingText(file: string): string | undefined {
  const target = undefinedIfThrows(() => resolveOutputPath(file));
  if (!target?.stats?.isFile() || target.fd !== undefined) return undefined;
  const bytes = Buffer.alloc(Math.min(Number(target.stats.size), MAX_READ_BYTES));
  try {
    const fd = openSync(target.path, "r");
    readSync(fd, bytes);
    closeSync(fd);
  } catch (error) {
    throw describeReadError(file, error);
  }
  const text = normalizeLineEnds(decodeText(bytes));
  return text.trim() === "" ? undefined : text;
}
