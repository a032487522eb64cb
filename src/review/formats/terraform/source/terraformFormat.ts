import { groupBy } from "../../../../kernel/collections.js";
import { inferEnvironment } from "../../../catalog/environments.js";
import type { ImportDiagnostics } from "../../../model/configValueReader.js";
import { ignoreUnparsable } from "../../../model/ignoreUnparsable.js";
import { findTopFolder, getFileName, getFolder, getRelativePath, listAncestors } from "../../../model/paths.js";
import {
  type FoundProjects,
  GIT_CRYPT_HEADER,
  GIT_CRYPT_REASON,
  type Project,
  type ProjectFormat,
  type RepositoryFiles,
} from "../../../model/project.js";
import { findComparedEnvironments } from "./comparedEnvironments.js";
import { evaluateOrUnknown } from "./evaluateExpression.js";
import { ENVIRONMENT_VARIABLE, evaluateRootModule } from "./evaluateRootModule.js";
import { TERRAFORM_FUNCTIONS } from "./functions/registry.js";
import { EvaluationBudget } from "./limits.js";
import { findModuleFolder, indexModuleFolders, isModuleFile, type ModuleFolders } from "./moduleSource.js";
import type { Scope } from "./scope.js";
import { type ParseCache, SourceLoader } from "./sourceLoader.js";
import type { HclParser } from "./syntax/ast.js";
import { findTerragruntUnits, isTerragruntFile } from "./terragrunt.js";
import { addAssumption, type Value } from "./values.js";
import {
  assignVariableFiles,
  getVariableFileStem,
  isExampleFile,
  isLoadedAutomatically,
  isVariableFile,
  listVariableSets,
  type VariableSet,
} from "./variableFiles.js";

// Projects are found by these patterns, because parsing is slow and only the selected environment needs it.
const SOURCE_ARGUMENT = /(?:^|[{,])[ \t]*"?source"?[ \t]*[=:][ \t]*"([^"\n]*)"/gm;
const VARIABLE_BLOCK = /^[ \t]*variable[ \t]+"?([\w-]+)/gm;
const CREATING_BLOCK = /^[ \t]*(resource|module)[ \t]+["\w]|"(resource|module)"[ \t]*:/m;
const PROVIDER_BLOCK = /^[ \t]*provider[ \t]+"|"provider"[ \t]*:/m;
const BACKEND_BLOCK = /(^|\{)[ \t]*(backend[ \t]+"|cloud[ \t]*\{)/m;

/** Marks a file that is binary or cannot be read. Its folder is rendered, so that the file is reported. */
const UNREADABLE = "\0";

const SOURCE_TEMPLATE = /\.tf\.(?:template|tmpl|tpl|example|sample|dist|j2)$/;
const RESULT_FILE = /\.tfstate$|(^|[/._-])(tf)?(plan|state)([._-][\w-]{1,40})?\.json$/;
const LIBRARY_FOLDER = /(^|\/)_?(\w{1,20}[-_])?(modules?|add-?ons)(\/|$)/;
/** A module that only its examples and tests call is what the repository deploys. */
const EXAMPLE_FOLDER = /(^|\/)(examples?|tests?|fixtures|wrappers)(\/|$)/;

/** Whether a repository with this file needs the Terraform format, and so the HCL parser. */
export const isTerraformSourceFile = (path: string): boolean => isModuleFile(path) || isTerragruntFile(path);

/** Creates the format of Terraform and OpenTofu source code. A project is a root module with one set of variable files. */
export function createTerraformFormat(parser: HclParser): ProjectFormat {
  const cache: ParseCache = new Map();
  return { name: "Terraform", find: (files) => findProjects(parser, cache, files) };
}

function findProjects(parser: HclParser, cache: ParseCache, files: RepositoryFiles): FoundProjects {
  const isEncrypted = (path: string): boolean =>
    ignoreUnparsable(() => files.read(path))?.startsWith(GIT_CRYPT_HEADER) === true;
  const encrypted = new Set(
    files.paths.filter((path) => (isModuleFile(path) || isVariableFile(path)) && isEncrypted(path)),
  );
  const plain = files.paths.filter((path) => !encrypted.has(path));
  const folders = indexModuleFolders(plain);
  const createLoader = (source: RepositoryFiles, notes?: ImportDiagnostics): SourceLoader =>
    new SourceLoader(parser, folders, source, cache, notes);
  const loader = createLoader(files);
  const readText = (path: string): string => loader.readText(path)?.text ?? UNREADABLE;
  const texts = new Map([...folders].map(([folder, paths]) => [folder, paths.map(readText).join("\n")]));
  const top = findTopFolder(files.paths);
  const terragrunt = findTerragruntUnits(loader, createLoader);
  const variableFiles = plain.filter(isVariableFile);
  const { roots, unused } = findRootModules(
    top,
    folders,
    texts,
    terragrunt.modules,
    new Set(variableFiles.map(getFolder)),
  );
  const listVariables = (root: string): Set<string> =>
    new Set([...texts.get(root)!.matchAll(VARIABLE_BLOCK)].map(([, name]) => name!));
  const rootSet = new Set(roots);
  const templates = files.paths.filter((path) => SOURCE_TEMPLATE.test(path));
  const scaffolds = new Set(templates.map(getFolder));
  const filesByRoot = assignVariableFiles(
    variableFiles.filter((file) => {
      // A file in or below the folder of another module, or of a template for new ones, is for that.
      const owner = listAncestors(getFolder(file)).find(
        (folder) => scaffolds.has(folder) || CREATING_BLOCK.test(texts.get(folder) ?? ""),
      );
      return owner === undefined || rootSet.has(owner) || (owner === top && getFolder(file) !== top);
    }),
    new Map(roots.map((root) => [root, listVariables(root)])),
    readText,
  );
  const sets = roots.flatMap((root) =>
    listVariableSets(root, filesByRoot.get(root) ?? [], readText).map((set) => ({ root, set })),
  );
  // The checked folder may be one environment's, but a repository's name, such as load-test-tool, is none.
  const listFolders = (root: string): string[] => [
    ...getRelativePath(top, root).split("/"),
    getFileName(top).replace(/.*[-_].*/, ""),
  ];
  const hasEnvironments =
    terragrunt.projects.length > 0 || sets.some(({ root, set }) => set.variant || inferEnvironment(listFolders(root)));
  const code = hasEnvironments ? "" : [...texts.values()].join("\n");
  const projects = sets.flatMap(({ root, set }) => {
    const createProject = (environment?: string, value?: string): Project => ({
      path: root,
      variant: set.variant,
      environment,
      render: (source, notes) => renderProject(createLoader(source, notes), root, set, value),
    });
    const assignments = set.files.filter((file) => !isExampleFile(file)).map(readText);
    const compared = findComparedEnvironments(texts.get(root)!, code, assignments.join("\n"));
    return compared.size > 0 ? [...compared].map(([name, value]) => createProject(name, value)) : [createProject()];
  });
  const reason = "a Terraform module that no root module calls; pass its folder to check it with its defaults";
  const results = files.paths.filter(
    (path) => RESULT_FILE.test(path) && rootSet.has(getFolder(path.replace(/terraform\.tfstate\.d\/[^/]+\//, ""))),
  );
  return {
    projects: [...projects, ...terragrunt.projects],
    claimed: [
      ...files.paths.filter(isTerraformSourceFile),
      ...(folders.size > 0 ? variableFiles : []),
      ...results,
      ...templates,
      ...encrypted,
    ],
    skipped: terragrunt.skipped,
    unused: [
      ...unused.map((file) => ({ file, reason })),
      ...[...encrypted].map((file) => ({ file, reason: GIT_CRYPT_REASON })),
      ...templates.map((file) => ({ file, reason: "a template for Terraform code, which Terraform does not read" })),
      ...results.map((file) => ({ file, reason: "a state or plan beside its source code; pass the file to check it" })),
    ],
  };
}

/** Finds the folders that no other calls as a module. Those in a library of modules count only if there are no others. */
function findRootModules(
  top: string,
  folders: ModuleFolders,
  texts: ReadonlyMap<string, string>,
  calledByTerragrunt: readonly string[],
  withVariables: ReadonlySet<string>,
): { roots: string[]; unused: string[] } {
  const isExample = (folder: string): boolean => EXAMPLE_FOLDER.test(getRelativePath(top, folder));
  const isInLibrary = (folder: string): boolean => LIBRARY_FOLDER.test(getRelativePath(top, folder));
  const called = new Set(calledByTerragrunt);
  for (const [caller, text] of texts)
    for (const [, source] of text.matchAll(SOURCE_ARGUMENT)) {
      const folder = findModuleFolder(folders, caller, source!);
      if (folder && (!isExample(caller) || isExample(folder) || isInLibrary(folder))) called.add(folder);
    }
  const creating = [...texts]
    .filter(([, text]) => CREATING_BLOCK.test(text) || text.includes(UNREADABLE))
    .map(([folder]) => folder);
  const uncalled = creating.filter((folder) => !called.has(folder));
  // A folder among the modules of a root is a leftover module, unless it configures a provider or has variable files.
  const libraryFolders = new Set([...called].map(getFolder).filter((folder) => uncalled.includes(folder)));
  const isLeftover = (folder: string): boolean =>
    !libraryFolders.has(folder) &&
    libraryFolders.has(getFolder(folder)) &&
    !PROVIDER_BLOCK.test(texts.get(folder)!) &&
    !withVariables.has(folder);
  const groups = groupBy(
    uncalled,
    (folder) => (isInLibrary(folder) || isLeftover(folder)) && !BACKEND_BLOCK.test(texts.get(folder)!),
  );
  const roots = groups.get(false) ?? [];
  const libraries = groups.get(true) ?? [];
  return roots.length > 0 || calledByTerragrunt.length > 0
    ? { roots, unused: libraries }
    : { roots: libraries, unused: [] };
}

function renderProject(
  loader: SourceLoader,
  folder: string,
  { variant, files }: VariableSet,
  environment = variant && getVariableFileStem(variant),
): ReturnType<Project["render"]> {
  const budget = new EvaluationBudget();
  const scope: Scope = {
    budget,
    parser: loader.parser,
    functions: TERRAFORM_FUNCTIONS,
    lookup: () => undefined,
    readFile: () => undefined,
  };
  const variables = new Map<string, Value>();
  for (const file of files)
    for (const [name, expression] of loader.parseFile(file)?.attributes ?? []) {
      // An example file is copied for each environment, so ignore the environment that it names.
      if (environment && !variant && isExampleFile(file) && ENVIRONMENT_VARIABLE.test(name)) continue;
      const value = evaluateOrUnknown(expression, scope);
      const assumption = isExampleFile(file)
        ? `Variables are assumed to be as in ${getFileName(file)}`
        : `Terraform is assumed to run with -var-file=${getRelativePath(folder, file)}`;
      variables.set(name, isLoadedAutomatically(file, folder) ? value : addAssumption(value, assumption));
    }
  return evaluateRootModule(loader, budget, {
    folder,
    variables,
    environment,
  });
}
