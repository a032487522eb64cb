import { catchUnparsable, UnparsableFileError } from "../../../input/configFiles/configFileText.js";
import { getOrCompute } from "../../../kernel/memoize.js";
import { getFileName, getFolder, joinPath } from "../../repository/paths.js";
import type { Project, RepositoryFiles } from "../../repository/project.js";
import type { ImportDiagnostics } from "../../shared/configValueReader.js";
import type { EvaluatedTerraformFile } from "../parseResources.js";
import { formatResourceReference } from "../valueMarkers.js";
import { evaluateMember } from "./blocks.js";
import { toEntries, toKnownText } from "./conversions.js";
import { evaluateOrUnknown } from "./evaluateExpression.js";
import { evaluateRootModule } from "./evaluateRootModule.js";
import { failCall } from "./functions/collections.js";
import { TERRAFORM_FUNCTIONS } from "./functions/registry.js";
import { EvaluationBudget } from "./limits.js";
import {
  describeSourceAssumption,
  findModuleFolder,
  findTopFolder,
  getRelativePath,
  listAncestors,
} from "./moduleSource.js";
import type { FunctionTable, Scope } from "./scope.js";
import type { SourceLoader } from "./sourceLoader.js";
import type { Block } from "./syntax/ast.js";
import { addAssumption, createUnknown, createValue, isMap, LazyObject, type Value } from "./values.js";

export const isTerragruntFile = (path: string): boolean => /^terragrunt(\.stack)?\.hcl$/.test(getFileName(path));

/** Terragrunt's functions return absolute paths. This prefix stands for the folder that the repository's paths start in. */
const BASE = "/base/";

const PLAN_COMMAND = "terragrunt plan -out tfplan && terragrunt show -json tfplan > tfplan.json";
const REMOTE_SOURCE_ADVICE = `a Terragrunt unit whose module is not in this repository; check the result of \`${PLAN_COMMAND}\``;
const STACK_ADVICE = `a Terragrunt stack, which is not expanded; in each of its units, check the result of \`${PLAN_COMMAND}\``;

/** One `terragrunt.hcl` with the files that it includes, all evaluated for the unit's folder. */
class TerragruntUnit {
  readonly budget = new EvaluationBudget();
  readonly folder: string;
  private readonly configs = new Map<string, LazyObject>();

  constructor(
    private readonly loader: SourceLoader,
    private readonly file: string,
  ) {
    this.folder = getFolder(file);
  }

  /** Lists the included files, and last the unit's own. */
  listFiles(): string[] {
    return [...this.listBlocks(this.file, "include").flatMap((block) => this.resolveInclude(block) ?? []), this.file];
  }

  /** Finds the folder of the module that the unit applies. */
  findModule(): { folder: string; assumptions: string[] } | undefined {
    const { folders } = this.loader;
    const sources = this.listFiles().flatMap((file) =>
      this.listBlocks(file, "terraform").flatMap(
        (block) => evaluateMember(block, "source", this.createScope(file)) ?? [],
      ),
    );
    if (sources.length === 0) return folders.has(this.folder) ? { folder: this.folder, assumptions: [] } : undefined;
    const source = String(sources.at(-1)!.data);
    const local = this.resolvePath(source);
    if (folders.has(local)) return { folder: local, assumptions: [] };
    const folder = findModuleFolder(folders, this.folder, source);
    return folder === undefined ? undefined : { folder, assumptions: describeSourceAssumption(source, folder) };
  }

  readInputs(): Map<string, Value> {
    const maps = this.listFiles().flatMap((file) => this.readConfig(file).get("inputs") ?? []);
    return new Map(maps.filter(({ data }) => isMap(data)).flatMap(toEntries));
  }

  private resolvePath(path: string): string {
    return path.startsWith(BASE) ? joinPath(".", path.slice(BASE.length)) : joinPath(this.folder, path);
  }

  private listBlocks(file: string, type: string): Block[] {
    return this.loader.parseFile(file)?.blocks.filter((block) => block.type === type) ?? [];
  }

  private resolveInclude(block: Block): string | undefined {
    const path = evaluateMember(block, "path", this.createScope(this.file, false))?.data;
    return typeof path === "string" && this.loader.files.has(this.resolvePath(path))
      ? this.resolvePath(path)
      : undefined;
  }

  /** Returns a file as `read_terragrunt_config` does. */
  private readConfig(file: string): LazyObject {
    const evaluateMemberOfFile = (name: string): Value | undefined => {
      const scope = this.createScope(file);
      if (name !== "locals")
        return evaluateMember(this.loader.parseFile(file) ?? { attributes: new Map(), blocks: [] }, name, scope);
      const locals = new Map(this.listBlocks(file, "locals").flatMap(({ attributes }) => [...attributes]));
      const read = (local: string): Value | undefined =>
        locals.get(local) && evaluateOrUnknown(locals.get(local)!, scope);
      return createValue(new LazyObject(() => locals.keys(), read));
    };
    return getOrCompute(this.configs, file, () => new LazyObject(() => ["locals"], evaluateMemberOfFile));
  }

  private lookup(file: string, name: string): Value | undefined {
    const createNamespace = (read: (key: string) => Value | undefined): Value =>
      createValue(new LazyObject(() => [], read));
    if (name === "local") return this.readConfig(file).get("locals");
    if (name === "dependency")
      return createNamespace((label) =>
        createNamespace((key) => createValue(formatResourceReference(`data.terraform_remote_state.${label}`, key))),
      );
    if (name !== "include") return undefined;
    return createNamespace((label) => {
      const includes = this.listBlocks(file, "include");
      const block = includes.find(({ labels }) => (labels[0] ?? label) === label);
      const included = block && this.resolveInclude(block);
      if (!included) return undefined;
      return block.labels.length > 0 ? createValue(this.readConfig(included)) : this.readConfig(included).get(label);
    });
  }

  /** @param canUseIncludes false for the path of an `include`, which would otherwise depend on itself. */
  private createScope(file: string, canUseIncludes = true): Scope {
    const { loader, folder } = this;
    const getParent = (): string => getFolder(file === this.file && canUseIncludes ? this.listFiles()[0]! : file);
    const functions: FunctionTable = {
      find_in_parent_folders: ([name, fallback]) => {
        const paths = listAncestors(folder)
          .slice(1)
          .map((above) => joinPath(above, name ? toKnownText(name) : "terragrunt.hcl"));
        const found = paths.find((path) => loader.files.has(path));
        return found ? BASE + found : (fallback ?? failCall("find_in_parent_folders"));
      },
      get_env: ([name, fallback]) => {
        const variable = `the environment variable ${toKnownText(name)}`;
        return fallback
          ? addAssumption(fallback, `The default is assumed for ${variable}`)
          : createUnknown(`it comes from ${variable}`);
      },
      get_original_terragrunt_dir: () => BASE + folder,
      get_parent_terragrunt_dir: () => BASE + getParent(),
      get_path_to_repo_root: () => getRelativePath(folder, findTopFolder(loader.files.paths)),
      get_repo_root: () => BASE + findTopFolder(loader.files.paths),
      get_terragrunt_dir: () => BASE + folder,
      path_relative_from_include: () => getRelativePath(folder, getParent()),
      path_relative_to_include: () => getRelativePath(getParent(), folder),
      read_terragrunt_config: ([path, fallback]) => {
        const target = this.resolvePath(toKnownText(path));
        return loader.files.has(target) ? this.readConfig(target) : (fallback ?? failCall("read_terragrunt_config"));
      },
    };
    return {
      budget: this.budget,
      parser: loader.parser,
      functions: new Map([...TERRAFORM_FUNCTIONS, ...Object.entries(functions)]),
      lookup: (name) => this.lookup(file, name),
      readFile: (path) => loader.readText(this.resolvePath(path)),
    };
  }
}

/** The Terragrunt units of a repository, and the folders of the modules that they apply. */
interface TerragruntUnits {
  readonly projects: Project[];
  readonly modules: string[];
  readonly skipped: { file: string; reason: string }[];
}

export function findTerragruntUnits(
  loader: SourceLoader,
  createLoader: (files: RepositoryFiles, notes: ImportDiagnostics) => SourceLoader,
): TerragruntUnits {
  const found: TerragruntUnits = { projects: [], modules: [], skipped: [] };
  const files = loader.files.paths.filter(isTerragruntFile);
  const parents = new Set(files.flatMap((file) => listAncestors(getFolder(file)).slice(1)));
  for (const file of files.filter((path) => !parents.has(getFolder(path)))) {
    const isStack = file.endsWith(".stack.hcl");
    const module = isStack ? undefined : catchUnparsable(() => new TerragruntUnit(loader, file).findModule());
    if (!module && (isStack || loader.parseFile(file))) {
      found.skipped.push({ file, reason: isStack ? STACK_ADVICE : REMOTE_SOURCE_ADVICE });
      continue;
    }
    if (module && !(module instanceof UnparsableFileError)) found.modules.push(module.folder);
    const render: Project["render"] = (source, notes) => renderUnit(createLoader(source, notes), file);
    found.projects.push({ path: getFolder(file), render });
  }
  return found;
}

function renderUnit(loader: SourceLoader, file: string): EvaluatedTerraformFile[] {
  const unit = new TerragruntUnit(loader, file);
  const module = unit.findModule();
  return module ? evaluateRootModule(loader, unit.budget, { ...module, variables: unit.readInputs(), file }) : [];
}
