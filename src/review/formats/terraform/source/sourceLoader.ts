import {
  catchUnparsable,
  type ImportedTextFile,
  UnparsableFileError,
} from "../../../../input/configFiles/configFileText.js";
import { getOrCompute } from "../../../../kernel/memoize.js";
import type { ImportDiagnostics } from "../../../model/configValueReader.js";
import { getFileName } from "../../../model/paths.js";
import type { RepositoryFiles } from "../../../model/project.js";
import type { ModuleFolders } from "./moduleSource.js";
import type { Block, Body, Expression, HclParser } from "./syntax/ast.js";
import { parseJsonSyntax } from "./syntax/jsonSyntax.js";

/** The declarations in one folder, after its override files are applied. */
export interface ModuleDefinition {
  readonly folder: string;
  /** The files that could be parsed. */
  readonly files: readonly string[];
  readonly locals: ReadonlyMap<string, Expression>;
  /** The other blocks, by type and labels: `variable.size`, `resource.aws_instance.web`, `provider.aws.west`. */
  readonly blocks: ReadonlyMap<string, Block>;
}

/** Parsed files by path. The text shows whether an entry still holds, as another revision may differ. */
export type ParseCache = Map<string, { readonly text: string; readonly result: Body | UnparsableFileError }>;

const OVERRIDE_FILE = /(^|_)override\.(tf|tofu)(\.json)?$/;

/** Reads and parses the files of a repository. One that cannot be parsed is reported once, and counts as missing. */
export class SourceLoader {
  private readonly modules = new Map<string, ModuleDefinition>();

  constructor(
    readonly parser: HclParser,
    readonly folders: ModuleFolders,
    readonly files: RepositoryFiles,
    private readonly cache: ParseCache,
    readonly notes?: ImportDiagnostics,
  ) {}

  /** Reads a file that an expression names. One that cannot be read only makes that expression unknown. */
  readText(file: string): ImportedTextFile | undefined {
    const text = catchUnparsable(() => this.files.read(file, "verbatim"));
    return typeof text === "string" ? { file, text } : undefined;
  }

  parseFile(file: string): Body | undefined {
    const text = catchUnparsable(() => this.files.read(file, "verbatim"));
    const result = typeof text === "string" ? this.parseText(file, text) : text;
    if (!(result instanceof UnparsableFileError)) return result;
    if (this.notes && !this.notes.problems.includes(result.problem)) this.notes.problems.push(result.problem);
    return undefined;
  }

  private parseText(file: string, text: string): Body | UnparsableFileError {
    const cached = this.cache.get(file);
    if (cached?.text === text) return cached.result;
    const clean = text.replace(/^\ufeff/, "");
    const result = catchUnparsable(() =>
      /\.json(\.\w+)?$/.test(file) ? parseJsonSyntax(this.parser, file, clean) : this.parser.parseFile(file, clean),
    );
    this.cache.set(file, { text, result });
    return result;
  }

  loadModule(folder: string): ModuleDefinition {
    return getOrCompute(this.modules, folder, () => {
      const isOverride = (file: string): boolean => OVERRIDE_FILE.test(getFileName(file));
      const ordered = (this.folders.get(folder) ?? []).toSorted(
        (a, b) => Number(isOverride(a)) - Number(isOverride(b)),
      );
      const module = {
        folder,
        files: [] as string[],
        locals: new Map<string, Expression>(),
        blocks: new Map<string, Block>(),
      };
      for (const file of ordered) {
        const body = this.parseFile(file);
        if (body) module.files.push(file);
        for (const block of body?.blocks ?? []) {
          const key = getBlockKey(block);
          const base = isOverride(file) && module.blocks.get(key);
          if (block.type !== "locals") module.blocks.set(key, base ? overrideBlock(base, block) : block);
          else for (const [name, expression] of block.attributes) module.locals.set(name, expression);
        }
      }
      return module;
    });
  }
}

function getBlockKey({ type, labels, attributes }: Block): string {
  const alias = type === "provider" ? attributes.get("alias") : undefined;
  return [type, ...labels, ...(alias?.kind === "literal" ? [alias.value] : [])].join(".");
}

/** The name under which a nested block appears, whether it is static or `dynamic`. */
export const getNestedBlockName = ({ type, labels }: Block): string => (type === "dynamic" && labels[0]) || type;

/** An override replaces arguments one by one, and all nested blocks of a type together. */
function overrideBlock(base: Block, override: Block): Block {
  const replaced = new Set(override.blocks.map(getNestedBlockName));
  return {
    ...base,
    attributes: new Map([...base.attributes, ...override.attributes]),
    blocks: [...base.blocks.filter((block) => !replaced.has(getNestedBlockName(block))), ...override.blocks],
  };
}
