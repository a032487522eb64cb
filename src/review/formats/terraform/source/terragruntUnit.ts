import { groupBy } from "../../../../kernel/collections.js";
import { getOrCompute, memoize } from "../../../../kernel/memoize.js";
import { inferEnvironment, isForDevelopers } from "../../../catalog/environments.js";
import {
  findTopFolder,
  getFileName,
  getFolder,
  getRelativePath,
  joinPath,
  listAncestors,
} from "../../../model/paths.js";
import { formatResourceReference } from "../valueMarkers.js";
import { evaluateMember } from "./blocks.js";
import { toEntries, toKnownText } from "./conversions.js";
import { evaluateOrUnknown } from "./evaluateExpression.js";
import { ENVIRONMENT_VARIABLE, findEnvironmentFolder } from "./evaluateRootModule.js";
import { failCall } from "./functions/collections.js";
import { TERRAFORM_FUNCTIONS } from "./functions/registry.js";
import { EvaluationBudget } from "./limits.js";
import { describeSourceAssumption, findModuleFolder } from "./moduleSource.js";
import type { FunctionTable, Scope } from "./scope.js";
import type { SourceLoader } from "./sourceLoader.js";
import type { Block } from "./syntax/ast.js";
import {
  addAssumption,
  createUnknown,
  createValue,
  isMap,
  LazyObject,
  listNestedValues,
  nameValue,
  type Value,
} from "./values.js";
import { compareLoadOrder, isLoadedAutomatically } from "./variableFiles.js";

/** Terragrunt's functions return absolute paths. This prefix stands for the folder that the repository's paths start in. */
const BASE = "/base/";

const GENERATED_REGION = /^provider "\w{1,20}" \{[^{}]{0,500}?\bregion {0,40}= {0,40}"([\w-]{1,40})"/m;

const listAutomaticFiles = memoize(
  ({ paths }: SourceLoader["files"]) =>
    groupBy(
      paths.filter((path) => isLoadedAutomatically(path)),
      getFolder,
    ),
  new WeakMap(),
);

/** One `terragrunt.hcl` with the files that it includes, all evaluated for the unit's folder. */
export class TerragruntUnit {
  readonly folder: string;
  private readonly configs = new Map<string, LazyObject>();

  /** @param readOutputs returns the outputs of the unit in a folder, if that is evaluated too. */
  constructor(
    private readonly loader: SourceLoader,
    readonly file: string,
    private readonly budget = new EvaluationBudget(),
    private readonly readOutputs: (folder: string) => Value | undefined = () => undefined,
  ) {
    this.folder = getFolder(file);
  }

  /** Lists the included files, and last the unit's own. */
  listFiles(): string[] {
    return [...this.listBlocks(this.file, "include").flatMap((block) => this.resolveInclude(block) ?? []), this.file];
  }

  /** Returns the address of the module that the unit applies. Without one, it applies its own folder. */
  readSource(): string {
    return String(this.readArguments("terraform", "source").at(-1)?.data ?? ".");
  }

  /** Finds the folder of that module, if it is in the repository. */
  findModule(): { folder: string; assumptions: string[] } | undefined {
    const { folders } = this.loader;
    const source = this.readSource();
    const local = this.resolvePath(source);
    if (folders.has(local)) return { folder: local, assumptions: [] };
    const folder = findModuleFolder(folders, this.folder, source);
    return folder === undefined ? undefined : { folder, assumptions: describeSourceAssumption(source) };
  }

  /** Reads the `inputs`, and the variable files that override them. */
  readInputs(): Map<string, Value> {
    const maps = this.listFiles().flatMap((file) => this.readConfig(file).get("inputs") ?? []);
    const named = listNestedValues(this.readArguments("terraform", "extra_arguments"))
      .map(({ data }) => (typeof data === "string" ? data.replace(/^-var-file=/, "") : ""))
      .filter((path) => path.endsWith(".tfvars"));
    // Terragrunt copies the unit's files over those of its module, and runs Terraform there.
    const folders = [this.findModule()?.folder, this.folder];
    const loaded = folders.flatMap((folder) => (folder && listAutomaticFiles(this.loader.files).get(folder)) || []);
    const automatic = [...new Map(loaded.map((path) => [getFileName(path), path])).values()].sort(compareLoadOrder);
    const variables = [...automatic.map((path) => BASE + path), ...named].flatMap(
      (path) => this.readVariableFile(path) ?? [],
    );
    return new Map([...maps.filter(({ data }) => isMap(data)).flatMap(toEntries), ...variables]);
  }

  private readVariableFile(path: string): (readonly [string, Value])[] | undefined {
    const { attributes } = this.loader.parseFile(this.resolvePath(path)) ?? {};
    const scope = this.createScope(this.file);
    return (
      attributes && [...attributes].map(([name, value]) => [name, nameValue(evaluateOrUnknown(value, scope), name)])
    );
  }

  /** Returns the region of the provider that a `generate` block writes. */
  readRegion(): Value | undefined {
    const regions = this.readArguments("generate", "contents").flatMap(
      ({ data }) => GENERATED_REGION.exec(String(data))?.[1] ?? [],
    );
    return regions[0] ? createValue(regions[0]) : undefined;
  }

  /** Evaluates an argument of all blocks of a type, in the included files and then in the unit's own. */
  private readArguments(type: string, name: string, label?: string): Value[] {
    return this.listFiles().flatMap((file) =>
      this.listBlocks(file, type)
        .filter(({ labels }) => label === undefined || labels[0] === label)
        .flatMap((block) => evaluateMember(block, name, this.createScope(file)) ?? []),
    );
  }

  private readDependency(label: string, key: string): Value {
    const path = this.readArguments("dependency", "config_path", label).at(-1)?.data;
    const outputs = key === "outputs" && typeof path === "string" && this.readOutputs(this.resolvePath(path));
    return outputs || createValue(formatResourceReference(`data.terraform_remote_state.${label}`, key));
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
      return createNamespace((label) => createNamespace((key) => this.readDependency(label, key)));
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
  createScope(file: string, canUseIncludes = true): Scope {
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
        const namesEnvironment = ENVIRONMENT_VARIABLE.test(toKnownText(name).replace(/^(?:APP|TF_VAR|TG|DEPLOY)_/, ""));
        const ofFolder = namesEnvironment && findEnvironmentFolder(loader, this.file);
        // A default for developers is not what a pipeline deploys with.
        const byDefault = namesEnvironment && typeof fallback?.data === "string" ? fallback.data : "";
        const isDevelopmentDefault = isForDevelopers(inferEnvironment([byDefault]) ?? "");
        if (fallback && !isDevelopmentDefault) return addAssumption(fallback, `The default is assumed for ${variable}`);
        const production = byDefault === "development" ? "production" : "prod";
        const environment = isDevelopmentDefault && !inferEnvironment([ofFolder || ""]) ? production : ofFolder;
        return environment
          ? addAssumption(createValue(environment), `${variable} is assumed to be "${environment}"`)
          : createUnknown(`it comes from ${variable}`);
      },
      get_original_terragrunt_dir: () => BASE + folder,
      get_parent_terragrunt_dir: () => BASE + getParent(),
      get_path_to_repo_root: () => getRelativePath(folder, findTopFolder(loader.files.paths)),
      get_repo_root: () => BASE + findTopFolder(loader.files.paths),
      get_terraform_commands_that_need_vars: () => [],
      get_terragrunt_dir: () => BASE + folder,
      // `read_tfvars_file` skips the JSON in between, in which values would lose their lines.
      jsondecode: (args, scope) =>
        isMap(args[0]?.data) ? args[0]! : TERRAFORM_FUNCTIONS.get("jsondecode")!(args, scope),
      path_relative_from_include: () => getRelativePath(folder, getParent()),
      path_relative_to_include: () => getRelativePath(getParent(), folder),
      read_tfvars_file: ([path]) => new Map(this.readVariableFile(toKnownText(path)) ?? failCall("read_tfvars_file")),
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
