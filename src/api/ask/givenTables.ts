import type { LoadTestLog } from "../../importers/loadTests/logReader.js";
import { LoadTestLogReader } from "../../importers/loadTests/logReader.js";
import type { InputFile } from "../../importers/tables/sheets.js";
import { catchUnparsable, UnparsableFileError } from "../../input/configFiles/configFileText.js";
import { createChunkDecoder } from "../../input/configFiles/decodeText.js";
import { createInputError, InputError } from "../../input/diagnostics/inputError.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { joinWithAnd } from "../../input/format/wordingHelpers.js";
import { undefinedIfThrows } from "../../kernel/undefinedIfThrows.js";
import { createArgumentError } from "../argumentValidation.js";
import type { TableStore } from "../readQuestionTables.js";

/** The contents of the tables of a question, by the paths that it names. A folder is given as the files in it. */
export type TableContents = Readonly<Record<string, string | Uint8Array>>;

/** `./export\vms.csv` and `export/vms.csv` are the same path. */
const normalizePath = (path: string): string =>
  path
    .split(/[\\/]/)
    .filter((part, i) => part !== "." && (part !== "" || i === 0))
    .join("/");

/**
 * Makes the tables that a caller has given readable by their paths.
 * @throws ScenarioError if the argument has the wrong type.
 */
export function storeGivenTables(tables: TableContents): TableStore {
  const example = '{ "vms.csv": readFileSync("vms.csv") }';
  if (Object.prototype.toString.call(tables) !== "[object Object]")
    throw createArgumentError("tables", "must be an object that maps paths to their contents", example);
  const files = new Map<string, Uint8Array>();
  for (const [path, contents] of Object.entries(tables)) {
    if (typeof contents !== "string" && !(contents instanceof Uint8Array))
      throw createArgumentError(
        "tables",
        `${quoteValueForMessage(path)} must be a string or a Uint8Array, not ${quoteValueForMessage(contents ?? null)}`,
        example,
      );
    files.set(normalizePath(path), typeof contents === "string" ? new TextEncoder().encode(contents) : contents);
  }
  return {
    readFile(name) {
      const bytes = files.get(normalizePath(name));
      if (bytes) return { name, bytes };
      const given = files.size > 0 ? `, which has only ${joinWithAnd(Object.keys(tables))}` : "";
      const fix = `{ ${JSON.stringify(name)}: contents }`;
      throw createInputError(
        name,
        `${name} is not in the argument tables${given}; the library opens no files, so pass ${fix}`,
      );
    },
    listFolder(path) {
      const folder = normalizePath(path);
      const prefix = folder === "" ? "" : `${folder}/`;
      const inside = [...files.keys()].filter((file) => file.startsWith(prefix) && !file.includes("/", prefix.length));
      return inside.length > 0 ? inside.sort() : undefined;
    },
  };
}

/**
 * Reads the request log of a real drill. A name that ends in .gz is decompressed.
 * @throws InputError
 */
export async function readGivenLog({ name, bytes }: InputFile, columns: string): Promise<LoadTestLog> {
  const { gunzipSync } = await import("fflate");
  const plain = name.endsWith(".gz") ? undefinedIfThrows(() => gunzipSync(bytes)) : bytes;
  if (!plain)
    throw createInputError(name, "cannot be decompressed; pass the bytes of a gzip file, or remove .gz from the name");
  const log = catchUnparsable(() => {
    const reader = new LoadTestLogReader(name, columns);
    const decode = createChunkDecoder();
    for (let start = 0; start < plain.length; start += CHUNK_BYTES)
      reader.push(decode(plain.subarray(start, start + CHUNK_BYTES)));
    return reader.finish();
  });
  if (log instanceof UnparsableFileError) throw new InputError([log.problem]);
  return log;
}

/** A log may be longer than any string. */
const CHUNK_BYTES = 65_536;
