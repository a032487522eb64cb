import { relative, sep } from "node:path";
import { loadHclParser } from "../api/hclParser.js";
import { type ImportedTextFile, normalizeLineEnds, UnparsableFileError } from "../input/configFiles/configFileText.js";
import { decodeText } from "../input/configFiles/decodeText.js";
import { createInputError, InputError } from "../input/diagnostics/inputError.js";
import { joinWithAnd } from "../input/format/wordingHelpers.js";
import { groupBy } from "../kernel/collections.js";
import { isModuleFile } from "../review/formats/terraform/source/moduleSource.js";
import { createTerraformFormat } from "../review/formats/terraform/source/terraformFormat.js";
import { isVariableFile } from "../review/formats/terraform/source/variableFiles.js";
import { ImportDiagnostics } from "../review/model/configValueReader.js";
import { joinPath } from "../review/model/paths.js";
import type { RepositoryFiles } from "../review/model/project.js";
import { readInputBytes, readThirdPartyFile } from "./inputFiles.js";

const isTerraform = (path: string): boolean => isModuleFile(path) || isVariableFile(path);

/**
 * Reads the files that a command line names beside folders. Terraform source files in those are read with their folder.
 * @throws InputError
 */
export async function readFilesBesideFolders(
  paths: readonly string[],
  folders: readonly string[],
): Promise<ImportedTextFile[]> {
  const [variables] = paths.filter(isVariableFile);
  const isInside = (path: string): boolean => folders.some((folder) => relative(folder, path).split(sep)[0] !== "..");
  const outside = paths.filter((path) => !isModuleFile(path) || !isInside(path));
  if (variables && !outside.some(isModuleFile))
    throw createInputError(
      variables,
      "is not applied to a folder; hasim finds the variable files in the folder, and --env selects among them",
    );
  const notes = new ImportDiagnostics();
  const files = await readNamedFiles(outside, notes);
  if (notes.problems.length > 0) throw new InputError(notes.problems);
  return files;
}

/**
 * Reads the files on a command line. Terraform source files among them are evaluated together, and no others are read
 * for them.
 * @throws InputError
 */
export async function readNamedFiles(paths: readonly string[], notes: ImportDiagnostics): Promise<ImportedTextFile[]> {
  const others = paths.filter((path) => !isTerraform(path)).map(readThirdPartyFile);
  const named = paths.filter(isTerraform);
  if (named.length === 0) return others;
  const bytes = new Map(named.map((path) => [joinPath(".", path.replaceAll("\\", "/")), readInputBytes(path)]));
  const files: RepositoryFiles = {
    paths: [...bytes.keys()].sort(),
    has: (path) => bytes.has(path),
    read: (path) => (bytes.has(path) ? normalizeLineEnds(decodeText(bytes.get(path)!)) : undefined),
    readBytes: (path) => bytes.get(path),
  };
  const { projects } = createTerraformFormat(await loadHclParser()).find(files);
  if (projects.length === 0 && others.length === 0)
    throw createInputError(
      named.join(", "),
      "declares no Terraform resource or module; pass the folder of the root module",
    );
  const selected = [...groupBy(projects, ({ path }) => path).values()].map((group) => {
    const variants = group.flatMap(({ variant }) => variant ?? []);
    if (variants.length > 1)
      throw createInputError(joinWithAnd(variants), "are for different environments; pass only one");
    return group.at(-1)!;
  });
  try {
    return [...selected.flatMap((project) => project.render(files, notes)), ...others];
  } catch (error) {
    throw error instanceof UnparsableFileError ? new InputError([error.problem]) : error;
  }
}
