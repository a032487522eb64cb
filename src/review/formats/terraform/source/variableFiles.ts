import { groupBy, unique } from "../../../../kernel/collections.js";
import { getOrCompute } from "../../../../kernel/memoize.js";
import { inferEnvironment } from "../../../catalog/environments.js";
import { getFileName, getFolder, listAncestors } from "../../../model/paths.js";
import { compareTexts } from "./conversions.js";

/** One way to apply a root module. */
export interface VariableSet {
  /** The file or folder that names it, if the root module has alternatives. */
  readonly variant?: string | undefined;
  /** Its variable files. A later one overrides an earlier one. */
  readonly files: readonly string[];
}

const VARIABLE_FILE = /\.tfvars(\.json)?([.-](example|sample|template|tmpl|tpl|dist))?$/;
const AUTOMATIC_FILE = /(^terraform|\.auto)\.tfvars(\.json)?$/;
/** The usual name of a file for `-backend-config`, which sets no variables. */
const BACKEND_FILE = /(^|[._-])backend[._-]/;
const EXAMPLE_WORD = /(^|[._-])(example|sample|template|tmpl|tpl|dist)(?=[._-]|$)/g;
/** The names, without `.tfvars`, of files that apply to all environments in their folder. */
const SHARED_NAME =
  /^(terraform|common|globals?|shared|defaults?|base|secrets?|variables?|vars|main|inputs?|values|config|tags|)$/;

export const isVariableFile = (path: string): boolean => VARIABLE_FILE.test(path);

/** Whether Terraform loads a file without `-var-file` when it runs in this folder, whatever else its name suggests. */
export const isLoadedAutomatically = (path: string, root = getFolder(path)): boolean =>
  getFolder(path) === root && AUTOMATIC_FILE.test(getFileName(path));

/** Terraform loads terraform.tfvars, and then the *.auto.tfvars in the order of their names. Both override a guess. */
export function compareLoadOrder(a: string, b: string): number {
  const rank = (file: string): number => (!isLoadedAutomatically(file) ? 0 : /\.auto\.[^/]*$/.test(file) ? 2 : 1);
  return rank(a) - rank(b) || compareTexts(getFileName(a), getFileName(b));
}

export const isExampleFile = (path: string): boolean =>
  !isLoadedAutomatically(path) && getFileName(path).search(EXAMPLE_WORD) >= 0;

/** Returns the name of a variable file without its endings: `prod` for `prod.auto.tfvars.example`. */
export const getVariableFileStem = (path: string): string =>
  getFileName(path)
    .replace(VARIABLE_FILE, "")
    .replace(EXAMPLE_WORD, "")
    .replace(/\.auto$|^[._-]/g, "");

const listVariableNames = (text: string): string[] =>
  unique([...text.matchAll(/^(?:([\w-]+) *=| {0,4}"([\w-]+)" *:)/gm)].map((match) => match[1] ?? match[2]!));

/**
 * Finds the root modules that each variable file is for: the one in or above its folder or, failing that, the nearest
 * ones that declare most of its variables.
 */
export function assignVariableFiles(
  files: readonly string[],
  variablesByRoot: ReadonlyMap<string, ReadonlySet<string>>,
  readText: (path: string) => string,
): Map<string, string[]> {
  const rootsByVariable = new Map<string, string[]>();
  for (const [root, variables] of variablesByRoot)
    for (const folder of listAncestors(root))
      for (const name of variables) getOrCompute(rootsByVariable, `${name} ${folder}`, () => []).push(root);
  function findRoots(file: string): readonly string[] {
    if (variablesByRoot.has(getFolder(file))) return [getFolder(file)];
    const names = listVariableNames(readText(file));
    for (const folder of listAncestors(getFolder(file))) {
      const hits = groupBy(
        names.flatMap((name) => rootsByVariable.get(`${name} ${folder}`) ?? []),
        (root) => root,
      );
      const isFitting = (root: string): boolean =>
        2 * (hits.get(root)?.length ?? 0) >= Math.min(names.length, variablesByRoot.get(root)!.size);
      if (variablesByRoot.has(folder) && hits.has(folder) && isFitting(folder)) return [folder];
      const fitting = [...hits.keys()].filter(isFitting);
      const named = fitting.filter((root) =>
        [getVariableFileStem(file), getFileName(getFolder(file))].includes(getFileName(root)),
      );
      if (fitting.length > 0) return named.length > 0 ? named : fitting;
    }
    return [];
  }
  function configuresBackend(file: string, root: string): boolean {
    if (!BACKEND_FILE.test(getFileName(file)) || isLoadedAutomatically(file, root)) return false;
    const names = listVariableNames(readText(file));
    return 2 * names.filter((name) => variablesByRoot.get(root)!.has(name)).length <= names.length;
  }
  const filesByRoot = new Map<string, string[]>();
  for (const file of files)
    for (const root of findRoots(file))
      if (!configuresBackend(file, root)) getOrCompute(filesByRoot, root, () => []).push(file);
  return filesByRoot;
}

/** Finds the files that apply together with the others in their folder, and are no alternative to them. */
function findSharedFiles(root: string, files: readonly string[], readText: (path: string) => string): Set<string> {
  const isShared = (file: string): boolean => {
    const stem = getVariableFileStem(file);
    if (isEnvironmentName(stem)) return isLoadedAutomatically(file, root);
    return isLoadedAutomatically(file) || SHARED_NAME.test(stem) || stem === getFileName(root);
  };
  // In the folder of one environment, files that set different variables are its parts: vpc.tfvars and rds.tfvars.
  const areParts = (siblings: readonly string[]): boolean => {
    const names = siblings.flatMap((file) => listVariableNames(readText(file)));
    return isEnvironmentName(getFileName(getFolder(siblings[0]!))) && unique(names).length === names.length;
  };
  const others = files.filter((file) => !isShared(file) && !isEnvironmentName(getVariableFileStem(file)));
  return new Set([...files.filter(isShared), ...[...groupBy(others, getFolder).values()].filter(areParts).flat()]);
}

/**
 * Sorts the variable files of a root module into its environments. An example counts if there is nothing else, or if it
 * is for an environment that has no real file while another has one: production's is often the only one not committed.
 */
export function listVariableSets(
  root: string,
  assigned: readonly string[],
  readText: (path: string) => string,
): VariableSet[] {
  const real = assigned.filter((file) => !isExampleFile(file));
  const findEnvironment = (file: string) => inferEnvironment([getFileName(getFolder(file))], getVariableFileStem(file));
  const covered = new Set([undefined, ...real.map(findEnvironment)]);
  const fillsGap = (file: string): boolean => real.some(findEnvironment) && !covered.has(findEnvironment(file));
  const files = assigned.filter((file) => !isExampleFile(file) || !real[0] || fillsGap(file));
  const shared = findSharedFiles(root, files, readText);
  const sharedByFolder = groupBy([...shared].sort(compareLoadOrder), getFolder);
  const base: readonly string[] = sharedByFolder.get(root) ?? [];
  const listShared = (folder: string): string[] =>
    unique([
      ...base,
      ...listAncestors(folder)
        .reverse()
        .flatMap((ancestor) => sharedByFolder.get(ancestor) ?? []),
    ]);
  const named = files.filter((file) => !shared.has(file));
  const parents = new Set(
    [...named.map(getFolder), ...[...sharedByFolder.keys()].filter((folder) => folder !== root).map(getFolder)].flatMap(
      listAncestors,
    ),
  );
  const sets: VariableSet[] = [
    ...named.map((file) => ({ variant: file, files: [...listShared(getFolder(file)), file] })),
    ...[...sharedByFolder.keys()]
      .filter((folder) => folder !== root && !parents.has(folder))
      .map((folder) => ({
        variant: getFileName(folder) === getFileName(root) ? getFolder(folder) : folder,
        files: listShared(folder),
      })),
  ];
  if (sets.length === 0) return [{ files: listShared(root) }];
  // A single file with an arbitrary name is not an environment.
  const [first] = sets;
  if (sets.length === 1 && base.length === 0 && !first!.variant!.split("/").slice(-2).some(isEnvironmentName))
    return [{ files: first!.files }];
  return base.length > 0 ? [{ files: base }, ...sets] : sets;
}

const isEnvironmentName = (name: string): boolean => inferEnvironment([], name) !== undefined;
