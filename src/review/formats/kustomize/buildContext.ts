import {
  catchUnparsable,
  createImportedTextFile,
  type ImportedTextFile,
  type SourceLocation,
  UnparsableFileError,
} from "../../../input/configFiles/configFileText.js";
import { parseYamlConfigDocuments, type YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { measureYamlTree, relocateYamlTree } from "../../../input/configFiles/yamlTreeEdits.js";
import { getOrCompute } from "../../../kernel/memoize.js";
import { classifyAuxiliaryRole } from "../../catalog/auxiliaryRoles.js";
import type { ImportDiagnostics } from "../../model/configValueReader.js";
import { getFileName, getFolder, joinPath } from "../../model/paths.js";
import type { RepositoryFiles } from "../../model/project.js";
import { normalizeFieldNames } from "./fieldNames.js";
import { KUSTOMIZATION_NAMES } from "./folderIndex.js";

/**
 * The work that builds may do is proportional to the files that they read, because bases that include each other twice
 * multiply it. A step is one value that is read, patched or copied.
 */
const STEPS_PER_FILE = 30_000;
const STEPS_PER_CHARACTER = 20;
/** How many nodes aliases may add to a document, beyond one for each character of its file. */
const MAX_ALIASED_NODES = 10_000;

/** Matches the path of a YAML file or a folder. */
const MANIFEST_PATH = /^(?:[\w.-]{1,60}\/){0,12}(?:[\w.-]{1,60}\.ya?ml|[\w-]{1,60}\/?)$/;
const REMOTE = /^(git::|git@|\w{2,10}:\/\/|(github|gitlab)\.com[/:]|bitbucket\.org\/)/;

/** A parsed file, or why it cannot be parsed. */
type ParsedFile = { readonly source: ImportedTextFile; readonly documents: YamlConfigNode[] } | UnparsableFileError;

/** What the builds of one repository share. */
interface SharedBuildState {
  /** Parsed files by path, so that none is parsed twice. */
  readonly parsed: Map<string, ParsedFile>;
  /** The files that have added to the remaining steps. */
  readonly counted: Set<string>;
  remainingSteps: number;
}

export const createSharedBuildState = (parsed: SharedBuildState["parsed"] = new Map()): SharedBuildState => ({
  parsed,
  counted: new Set(),
  remainingSteps: STEPS_PER_FILE,
});

/** Gives a build its files, takes its notes and limits its work. */
export class BuildContext {
  /** The YAML files that were read, by path. */
  readonly sources = new Map<string, ImportedTextFile>();

  constructor(
    readonly files: RepositoryFiles,
    readonly notes: ImportDiagnostics,
    private readonly shared: SharedBuildState,
  ) {}

  /**
   * Accounts for work: a number of steps, or a walk over a tree.
   * @throws UnparsableFileError if the build is too large.
   */
  spend(work: number | YamlConfigNode, at: SourceLocation): void {
    const { shared } = this;
    shared.remainingSteps -= typeof work === "number" ? work : measureYamlTree(work, shared.remainingSteps);
    if (shared.remainingSteps < 0)
      throw new UnparsableFileError(
        at,
        "repeats bases or patches so often that the Kustomize build exceeds the limit for files of this size",
        "kustomize build FOLDER | hasim check -",
      );
  }

  /** Returns the text of a file. One that cannot be read becomes a problem. */
  readText(path: string): string | undefined {
    const text = catchUnparsable(() => this.files.read(path));
    if (text instanceof UnparsableFileError) {
      this.notes.problems.push(text.problem);
      return undefined;
    }
    if (text !== undefined && !this.shared.counted.has(path)) {
      this.shared.counted.add(path);
      // After one build has failed, the next can still use what its own files add.
      const added = STEPS_PER_FILE + STEPS_PER_CHARACTER * text.length;
      this.shared.remainingSteps = Math.max(this.shared.remainingSteps, 0) + added;
    }
    return text;
  }

  /** Returns the documents of a file. One that cannot be parsed becomes a problem. */
  readDocuments(path: string): readonly YamlConfigNode[] {
    const text = this.readText(path);
    if (text === undefined) return [];
    const parsed = getOrCompute(this.shared.parsed, path, () =>
      catchUnparsable(() => {
        const source = createImportedTextFile(path, blankDefinitions(text));
        const documents = parseBounded(source);
        const isKustomization = KUSTOMIZATION_NAMES.includes(getFileName(path));
        return { source, documents: isKustomization ? documents.map(normalizeFieldNames) : documents };
      }),
    );
    if (parsed instanceof UnparsableFileError) {
      this.notes.problems.push(parsed.problem);
      return [];
    }
    this.sources.set(path, parsed.source);
    return parsed.documents;
  }

  /** Returns the path of the file that a value names. One that is missing is noted. */
  findFile(reference: YamlConfigNode, folder = getFolder(reference.at.file)): string | undefined {
    const path = joinPath(folder, reference.text ?? "");
    if (this.files.has(path)) return path;
    const text = reference.text ?? "";
    // Secrets and the inputs of generators are often created by hand or by a pipeline, and users do not need tools.
    const isNeeded = !/secret/i.test(text) && !classifyAuxiliaryRole({ name: getFileName(folder) });
    if (isNeeded && MANIFEST_PATH.test(text) && !REMOTE.test(text) && this.files.isMissing?.(path))
      this.notes.problems.push({
        ...reference.at,
        path: "",
        message: `lists ${text}, which does not exist, so Kustomize cannot build this folder`,
        kind: "buildFailure",
      });
    // Keys and certificates are rightly kept out of git, and change no result.
    if (!/\.(?:pem|crt|key)$/.test(path)) this.notes.omit(reference.at, describeMissingReference(text));
    return undefined;
  }

  /** Returns the documents of the file that a value names. */
  readReferencedDocuments(reference: YamlConfigNode, folder: string): readonly YamlConfigNode[] {
    const path = this.findFile(reference, folder);
    return path === undefined ? [] : this.readDocuments(path);
  }

  /** Parses YAML that is written inside a string. The lines are those of the enclosing file. */
  parseInlineDocuments({ text = "", at }: YamlConfigNode): readonly YamlConfigNode[] {
    this.spend(text.length, at);
    const documents = catchUnparsable(() => parseBounded({ file: at.file, text }));
    if (documents instanceof UnparsableFileError) {
      this.notes.omit(at, "This inline patch, which is not valid YAML.");
      return [];
    }
    const isBlock = text.includes("\n");
    return documents.map((tree) =>
      relocateYamlTree(tree, ({ line }) => (isBlock ? { ...at, line: at.line + line } : at)),
    );
  }
}

function parseBounded(source: ImportedTextFile): YamlConfigNode[] {
  const documents = parseYamlConfigDocuments(source);
  let remaining = source.text.length + MAX_ALIASED_NODES;
  for (const tree of documents) {
    remaining -= measureYamlTree(tree, remaining);
    if (remaining < 0) throw new UnparsableFileError(tree.at, "has YAML aliases that expand to too many values");
  }
  return documents;
}

/** Replaces CustomResourceDefinitions by empty lines. They are often most of a repository's YAML, and run nothing. */
const blankDefinitions = (text: string): string =>
  text
    .split(/^(?=---)/m)
    .map((part) => (/^kind: CustomResourceDefinition\b/m.test(part) ? part.replace(/.+/g, "") : part))
    .join("");

const MAX_QUOTED_PATH_LENGTH = 120;

/** Says why a reference is not followed. Of an address, the user, the password and the query are left out. */
function describeMissingReference(reference: string): string {
  const word = reference.trim().split(/\s/)[0]!;
  const isRemote = REMOTE.test(word);
  const address = word.split(/[?#]/)[0]!.replace(/^(git::)?(\w+:\/\/)?(.*@)?/, "");
  const path = isRemote ? address : word;
  const half = MAX_QUOTED_PATH_LENGTH / 2;
  const name = path.length > MAX_QUOTED_PATH_LENGTH ? `${path.slice(0, half)}…${path.slice(-half)}` : path;
  return isRemote
    ? `The remote resource ${name}, because hasim fetches nothing.`
    : `${name}, which is missing, ignored by git or outside this folder (if it is outside, run hasim on a parent folder that includes it).`;
}
