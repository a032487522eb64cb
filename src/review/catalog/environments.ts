import { findClosestMatch } from "../../input/diagnostics/didYouMean.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { joinWithAnd } from "../../input/format/wordingHelpers.js";
import { groupBy, unique } from "../../kernel/collections.js";
import { getFileName, getFolder } from "../model/paths.js";

const PRODUCTION = "prod";

/** The name under which `--env` selects only the files that belong to no environment. */
export const DEFAULT_ENVIRONMENT = "default";

/** The usual names of environments, each with the spelling that stands for it. */
const ENVIRONMENT_WORDS: ReadonlyMap<string, string> = new Map(
  [
    "prod production prd",
    "staging stage stg",
    "dev development develop devel localdev",
    "test testing tst",
    "preprod preproduction",
    "nonprod nonproduction",
    "local localhost minikube",
    ..."qa uat sandbox preview demo k3d".split(" "),
  ].flatMap((line) => line.split(" ").map((word) => [word, line.split(" ")[0]!] as const)),
);

/** The names of clouds and of their Kubernetes services. */
export const CLOUD = /^(?:aws|azure|gcp|google|oci|digitalocean|hetzner|eks|aks|gke)$/i;

/** Folders whose subfolders are environments, whatever these are called. */
const ENVIRONMENTS_FOLDER = /^(environments?|envs?|overlays?|stages)$/i;
const SHARED_FOLDER =
  /^(_.*|\..*|bases?|common|shared|global|defaults?|all|modules|components|templates?|network(ing)?|bootstrap|hub|dns|iam)$/i;

/** Words in the name of a variant's file that say what kind of file it is. */
const FILE_KIND_WORD =
  /^(values|docker|compose|override|stack|terraform|tfvars|auto|vars|params|parameters|ya?ml|json|env|example|sample)$/;

const splitWords = (name: string): string[] =>
  name
    .toLowerCase()
    .replace(/\b(pre|non)[-_.]?(?=prod)/g, "$1")
    .split(/[-_.\s]+/)
    .filter(Boolean);

/** Normalizes the name of an environment, so that `Production` and `prod` are the same one. */
const normalizeName = (name: string): string =>
  splitWords(name)
    .map((word) => ENVIRONMENT_WORDS.get(word) ?? word)
    .join("-");

const findEnvironmentWord = (name: string): string | undefined =>
  splitWords(name)
    .map((word) => ENVIRONMENT_WORDS.get(word.replace(/(?<=^(?:dev|qa|uat|staging))\d$/, "")))
    .findLast(Boolean);

/** Whether an environment is for development or tests, and so has no users. */
export const isForDevelopers = (name: string): boolean =>
  /(?:^|-)(?:local|kind|k3d|dev|test|ci|e2e|qa|sandbox|preview|demo)(?:-|$)/.test(name);

/** Whether the folder at `index` of a path is named as one of several environments. */
const isEnvironmentFolder = (folders: readonly string[], index: number): boolean =>
  ENVIRONMENTS_FOLDER.test(folders[index - 1] ?? "") && !SHARED_FOLDER.test(folders[index]!);

/** Whether a folder is one of several environments by its place, as `overlays/eu` is. */
export const isEnvironmentPath = (folder: string): boolean => isEnvironmentFolder(folder.split("/").slice(-2), 1);

/**
 * Returns the folder whose production environment a path is in, as `shop` for `shop/overlays/prod/web.yaml`, unless that
 * folder is itself named like an environment.
 */
export function findEnvironmentsOwner(path: string): string | undefined {
  const parts = path.split("/");
  const i = parts.findIndex((name, j) => isEnvironmentFolder(parts, j) && normalizeName(name) === PRODUCTION);
  return i < 2 || ENVIRONMENT_WORDS.has(normalizeName(parts[i - 2]!)) ? undefined : parts.slice(0, i - 1).join("/");
}

/** Folders whose contents are not what the repository deploys. */
const SIDE_FOLDER =
  /^(\..+|_?(([\w-]*[-_])?(examples|samples)|(example|sample)([-_]manifests)?|docs?|([\w-]*[-_])?tests?|unittests?|__tests__|testdata|fixtures?|__fixtures__|([\w-]*[-_])?stubs?|cassettes|e2e|hack|extras|contrib|experimental|vendor|third[-_]party|archived?|deprecated|obsolete|unused|disabled|mock(s|[-_]?(api|server|service)[\w-]*)?|maintenance[-_]?(pages?|mode)|old|backups?|templates?|tutorials?))$/i;

/**
 * Returns the first folder of examples, tests, docs or a maintenance page among the folders from the repository's root down.
 * @param isDeployed exempts a folder whatever its name.
 */
export const findSideFolder = (
  folders: readonly string[],
  isDeployed?: (folder: string, index: number) => boolean,
): string | undefined =>
  folders.find(
    (folder, i) =>
      (SIDE_FOLDER.test(folder) ||
        (folder === "maintenance" && /^(?:tools|scripts|ops)$/.test(folders[i - 1] ?? ""))) &&
      !/^\.(k8s|kube\w*|helm|deploy\w*|infra\w*)$/.test(folder) &&
      !isEnvironmentFolder(folders, i) &&
      !isDeployed?.(folder, i),
  );

/**
 * Infers the environment to which a file or project belongs, or returns undefined if it belongs to all.
 * @param folders the folders from the repository's root down to it.
 * @param fileName its name, if it is a file.
 * @param variant the file or folder that makes it one of several variants.
 */
export function inferEnvironment(folders: readonly string[], fileName = "", variant = ""): string | undefined {
  const variantName = normalizeName(
    splitWords(getFileName(variant))
      .filter((word) => !FILE_KIND_WORD.test(word))
      .join("-"),
  );
  if (findEnvironmentWord(variantName)) return variantName;
  const variantFolder = variant.split("/").at(-2) ?? "";
  const outer = inferFromFolders(folders) ?? inferFromFolders(variant.split("/").slice(-3, -1));
  if (variantName && !SHARED_FOLDER.test(variantName))
    return outer && outer !== variantName ? `${outer}-${variantName}` : variantName;
  if (outer || !variant || variantName) return outer ?? findEnvironmentWord(fileName);
  return normalizeName(variantFolder) || undefined;
}

function inferFromFolders(folders: readonly string[]): string | undefined {
  const named = folders.filter((_, i) => isEnvironmentFolder(folders, i)).map(normalizeName);
  const whole = folders.map(normalizeName).findLast((name) => ENVIRONMENT_WORDS.has(name));
  return named.find(findEnvironmentWord) ?? whole ?? named.at(-1) ?? folders.map(findEnvironmentWord).findLast(Boolean);
}

/** Something that is deployed: a project or a file. */
export interface Deployable {
  readonly format: string;
  /** What it shares with its variants. */
  readonly origin: string;
  /** What stands for it in a list of files. */
  readonly file?: string;
  readonly environment: string | undefined;
  readonly isGitOps?: boolean | undefined;
  readonly isAddOn?: boolean | undefined;
}

/** The environment that a repository is read for. */
export interface SelectedEnvironment {
  readonly name: string;
  /** Why it was selected: "it is the only environment". */
  readonly why: string;
  readonly others: readonly string[];
}

/** Why no environment can be selected. */
export interface EnvironmentError {
  readonly message: string;
  readonly suggestion: string | undefined;
  /** The message without its advice, if that holds only for a repository without installations. */
  readonly fault?: string;
  /** The environments to choose from, if the suggestion is only the first of them. */
  readonly candidates?: readonly string[];
}

/**
 * Selects the requested environment or, by default, the production one. Returns undefined if the repository has none.
 * @param requested the name, and the flag or file that gives it.
 */
export function selectEnvironment(
  deployables: readonly Deployable[],
  requested?: { readonly name: string; readonly by: string },
): SelectedEnvironment | EnvironmentError | undefined {
  const names = unique(deployables.flatMap(({ environment }) => environment ?? [])).sort();
  const isReplaced = (other: string, name: string): boolean =>
    other !== name && !filterByEnvironment(deployables, name).some(({ environment }) => environment === other);
  const isAddOn = (name: string): boolean => deployables.every((item) => item.environment !== name || item.isAddOn);
  const select = (name: string, why: string): SelectedEnvironment => ({
    name,
    why,
    others: names.filter((other) => !isAddOn(other) && (!isPartOf(other, name) || isReplaced(other, name))),
  });
  const live = requested ? undefined : findGitOpsEnvironment(deployables);
  if (live) return select(live, "Argo CD or Flux deploys it");
  const wanted = normalizeName(requested?.name ?? PRODUCTION);
  const matches = names.filter((name) => isPartOf(wanted, name) && (name === wanted || listStages(name).length < 2));
  // A file for "prod" also applies to "prod-eu", so the most specific names are the candidates.
  const [match, ...rivals] =
    matches.includes(wanted) && !hasOwnVariants(deployables, wanted, matches)
      ? [wanted]
      : matches.filter((name) => name !== wanted);
  if (match !== undefined && rivals.length === 0)
    return select(match, requested ? `${requested.by} selects it` : "production is the default");
  const offer = (message: string, candidates: readonly string[]): EnvironmentError => ({
    message,
    suggestion: candidates[0],
    candidates,
  });
  if (match !== undefined)
    return offer(`has several ${wanted} environments (${joinWithAnd([match, ...rivals])}); select one`, [
      match,
      ...rivals,
    ]);
  if (requested && wanted === DEFAULT_ENVIRONMENT) return select(wanted, `${requested.by} selects it`);
  if (requested) {
    const fault = `has no environment named ${quoteValueForMessage(requested.name)}`;
    const isTwin = wanted === PRODUCTION && hasStagingTwin(deployables);
    const suggestion = isTwin ? DEFAULT_ENVIRONMENT : (findClosestMatch(wanted, names) ?? names[0]);
    return names.length > 0
      ? { message: `${fault}; it has ${joinWithAnd(names)}`, suggestion }
      : { message: `${fault}; it has only one, so remove ${requested.by}`, suggestion, fault };
  }
  if (names.length === 0) return undefined;
  if (names.includes("live")) return select("live", "production is the default");
  const [plain, other] = names.filter(
    (name) => !findEnvironmentWord(name) && names.some((one) => one.startsWith(`${name}-`) && findEnvironmentWord(one)),
  );
  if (plain && !other) return select(plain, "the others add a suffix such as -dev to its name");
  // Overlays exist to be applied, so their only name is the deployment unless it names a stage.
  const isOverlay = deployables.every(({ environment, format }) => !environment || /Kustomize|Kubernetes/.test(format));
  if (names.length === 1 && isOverlay && !findEnvironmentWord(names[0]!) && !isForDevelopers(names[0]!))
    return select(names[0]!, "it is the only environment");
  if (isMostlyShared(deployables) || hasStagingTwin(deployables))
    return select(DEFAULT_ENVIRONMENT, "none is named production");
  if (names.length === 1) return select(names[0]!, "it is the only environment");
  return offer(`has the environments ${joinWithAnd(names)}, and none is clearly production; select one`, names);
}

/**
 * Finds the overlay that Argo CD or Flux deploys instead of those beside it, even if one of those is called production.
 * An overlay that is named after another stage, such as `staging`, does not count.
 */
function findGitOpsEnvironment(deployables: readonly Deployable[]): string | undefined {
  const named = deployables.filter(({ environment }) => environment);
  const production = named.filter(({ environment }) => isPartOf(PRODUCTION, environment!));
  if (production.some(({ isGitOps }) => isGitOps)) return undefined;
  const parents = new Set(
    (production[0] ? production : named).flatMap(({ file = "", isGitOps }) => (isGitOps ? [] : getFolder(file))),
  );
  const names = named
    .filter(({ isGitOps, file = "" }) => isGitOps && isEnvironmentPath(file) && parents.has(getFolder(file)))
    .map(({ environment }) => environment!)
    .filter((name) => !findEnvironmentWord(name) && !isForDevelopers(name));
  return names.find((name) => names.every((other) => isPartOf(name, other)));
}

/** Lists the words `prod` and `staging` in a name. A name with both, such as `prod-to-staging`, belongs to neither. */
const listStages = (name: string): string[] => name.split("-").filter((word) => /^(?:prod|staging)$/.test(word));

/** Whether all words of one name are in another: `prod` is part of `prod-eu`. */
const isPartOf = (part: string, whole: string): boolean =>
  part.split("-").every((word) => whole.split("-").includes(word));

/** Whether more is deployed for the refinements of an environment (`prod-eu`) than for that environment itself. */
function hasOwnVariants(deployables: readonly Deployable[], name: string, matches: readonly string[]): boolean {
  const formatsOf = (isMatch: (environment: string) => boolean) =>
    new Set(deployables.flatMap(({ environment, format }) => (environment && isMatch(environment) ? format : [])));
  const own = formatsOf((environment) => environment === name);
  return [...formatsOf((other) => other !== name && matches.includes(other))].some((format) => !own.has(format));
}

/** Whether a Compose file without an environment has a variant for staging, and so is the one for production. */
const hasStagingTwin = (deployables: readonly Deployable[]): boolean =>
  [
    ...groupBy(
      deployables.filter(({ format }) => format === "Compose"),
      ({ origin }) => origin,
    ).values(),
  ].some((variants) =>
    [undefined, "staging"].every((name) => variants.some(({ environment }) => environment === name)),
  );

/** Whether the files without an environment describe the system, and the named environments only vary it. */
function isMostlyShared(deployables: readonly Deployable[]): boolean {
  const shared = deployables.filter(({ environment }) => environment === undefined);
  const origins = new Set(shared.map(({ origin }) => origin));
  const named = deployables.filter(({ environment, origin }) => environment !== undefined && !origins.has(origin));
  // A chart is a whole application, and the manifests for development beside it stand in for its databases.
  const isFixture = ({ environment, format }: Deployable): boolean =>
    environment === "local" ||
    (format === "Kubernetes" && isForDevelopers(environment!) && shared.some((item) => item.format === "Helm"));
  return (
    [...groupBy(named, ({ environment }) => environment).values()].every(
      (group) => group.length < shared.length || group.every(isFixture),
    ) && shared.length > 0
  );
}

/**
 * Returns what is deployed in an environment. Of the variants of one thing, that is only the most specific one that
 * applies.
 */
export function filterByEnvironment<T extends Deployable>(deployables: readonly T[], name: string | undefined): T[] {
  const applicable = deployables.filter(
    ({ environment }) =>
      !environment || environment === name || (isPartOf(environment, name ?? "") && listStages(name!).length < 2),
  );
  const rank = ({ environment }: T): number => environment?.split("-").length ?? 0;
  const groups = groupBy(applicable, ({ format, origin }) => `${format} ${origin}`);
  return applicable.filter((item) => {
    const variants = groups.get(`${item.format} ${item.origin}`)!;
    const best = variants.filter((one) => variants.every((other) => rank(other) <= rank(one)));
    // Each variant of a Compose project holds all its services, so a second one would repeat them.
    return item.format === "Compose" ? item === best[0] : best.includes(item);
  });
}

/**
 * Returns the other environment that a path is for, if it is in a folder of that name beside one for the selected
 * environment: `terraform/azure` beside `terraform/onprem`.
 */
export function findRivalEnvironment(
  path: string,
  { name, others }: SelectedEnvironment,
  paths: readonly string[],
): string | undefined {
  return path.split("/").find((folder, i, parts) => {
    if (!others.includes(folder)) return false;
    const sibling = [...parts.slice(0, i), name, ""].join("/");
    return name !== DEFAULT_ENVIRONMENT && paths.some((other) => other.startsWith(sibling));
  });
}

/** Removes the name of an environment from a file's name, so that `haproxy.prod.cfg` is a variant of `haproxy.cfg`. */
export const stripEnvironmentFromPath = (path: string): string =>
  path.replace(/[^/]+$/, (name) =>
    splitWords(name)
      .filter((word) => !ENVIRONMENT_WORDS.has(word))
      .join("."),
  );
