import { groupBy, maxBy, unique } from "../../../kernel/collections.js";
import { getOrCompute, memoize } from "../../../kernel/memoize.js";
import { findSideFolder, inferEnvironment, isEnvironmentPath } from "../../catalog/environments.js";
import { countSharedParts, getFileName, getFolder } from "../../model/paths.js";
import type { Project } from "../../model/project.js";
import type { EnvironmentBranch } from "./build.js";
import type { BuildContext } from "./buildContext.js";
import { type BuildRoot, findMainFolder } from "./findRoots.js";
import type { FolderIndex } from "./folderIndex.js";

/** A root, built for one environment. */
export interface RootVariant extends Pick<Project, "path" | "variant" | "environment" | "isGitOps"> {
  readonly root: string;
  /** The environments whose branches are left out. */
  readonly excluded: readonly string[];
}

const WORKLOAD = /^kind: *["']?(Deployment|DeploymentConfig|StatefulSet|Rollout|HelmRelease|Cluster)\b/m;

/** Decides which roots exclude each other, and splits a root that includes several environments. */
export function listRootVariants(
  roots: readonly BuildRoot[],
  context: BuildContext,
  index: FolderIndex,
): RootVariant[] {
  const hasWorkloads = memoize((file: string) => WORKLOAD.test(context.readText(file) ?? ""));
  const getNamespace = ({ path }: BuildRoot): string | undefined =>
    context.readDocuments(index.kustomizations.get(path) ?? path)[0]?.get("namespace").text;
  const countEnvironments = memoize(
    (parent: string) =>
      new Set(index.listSubfolders(parent).flatMap((one) => inferEnvironment([getFileName(one)]) ?? [])).size,
  );
  // Beside `dev` or `prod`, a folder named `test` is an environment.
  const isExample = ({ path, parts }: BuildRoot): boolean =>
    findSideFolder(
      parts,
      (_, i) => i === parts.length - 1 && parts[i] === "test" && countEnvironments(getFolder(path)) > 1,
    ) !== undefined;
  const rivals = findRivals(
    roots.filter((root) => !isExample(root)),
    hasWorkloads,
  );
  const complements = findComplements(roots, (root) =>
    [...root.files]
      .filter(hasWorkloads)
      .flatMap((file) => context.readDocuments(file))
      .flatMap((tree) => (WORKLOAD.test(`kind: ${tree.get("kind").text}`) && tree.get("metadata", "name").text) || []),
  );
  const rootParents = new Set(roots.map(({ path }) => getFolder(path)));
  // If several applications each have a folder with a suffix such as `-dev`, the plain ones are production.
  const paths = new Set(roots.map(({ path }) => path));
  const staged = new Set(roots.flatMap(({ path }) => findMainFolder(path) ?? []).filter((main) => paths.has(main)));
  return roots.flatMap((root): RootVariant[] => {
    const whole = { root: root.path, path: root.path, excluded: [], isGitOps: root.gitOpsFolders.length > 0 };
    const alternatives = listAlternativeBranches(root.branches);
    const environments = alternatives.map(({ environment }) => environment);
    if (alternatives.length > 0)
      return [
        ...(isMostlyUnnamed(root, alternatives) ? [{ ...whole, excluded: environments }] : []),
        ...alternatives.map((branch) => ({
          ...whole,
          ...nameBranch(branch),
          excluded: environments.filter((environment) => environment !== branch.environment),
        })),
      ];
    if (staged.size > 1 && staged.has(root.path) && !inferEnvironment(root.parts))
      return [{ ...whole, environment: "prod" }];
    if (complements.has(root)) return [{ ...whole, environment: complements.get(root) }];
    const isNamed = inferEnvironment(root.parts) !== undefined;
    const chosen = root.branches.find(
      ({ folder }) => rivals.has(root) || (folder && (isOverlay(folder) || countEnvironments(getFolder(folder)) > 1)),
    );
    if (chosen && !isNamed) return [{ ...whole, ...nameBranch(chosen) }];
    // Applications that deploy `overlays/eu` instead of the overlays beside it are the environment `eu`.
    const overlays = root.gitOpsFolders.filter(
      (folder) => isEnvironmentPath(folder) && rootParents.has(getFolder(folder)),
    );
    if (!isNamed && unique(overlays.map(getFileName)).length === 1)
      return [{ ...whole, variant: overlays[0], environment: inferEnvironment(overlays[0]!.split("/").slice(-2)) }];
    const others = rivals.get(root);
    // The overlay `eu-large` replaces `eu`, although the other files of `eu` apply to it.
    const general = isEnvironmentPath(root.path) && others?.find(({ path }) => root.path.startsWith(`${path}-`));
    if (general && getFolder(general.path) === getFolder(root.path))
      return [
        { ...whole, path: general.path, variant: root.path, environment: inferEnvironment(root.parts, "", root.path) },
      ];
    // `prod/blog` and `prod/shop` install one base twice, if each has a namespace of its own.
    const isInstance = (other: BuildRoot): boolean =>
      getFolder(other.path) === getFolder(root.path) && getNamespace(other) !== getNamespace(root);
    if (
      isNamed &&
      inferEnvironment(root.parts.slice(0, -1)) === inferEnvironment(root.parts) &&
      others?.every(isInstance)
    )
      return [whole];
    return [others && (isNamed || !root.renames) ? { ...whole, ...nameOverlay(root, others) } : whole];
  });
}

/**
 * Finds the roots such as `production-monitoring` that share no workload with another root of their environment.
 * Maps each to that environment.
 */
function findComplements(
  roots: readonly BuildRoot[],
  listWorkloads: (root: BuildRoot) => readonly string[],
): Map<BuildRoot, string> {
  const complements = new Map<BuildRoot, string>();
  for (const [environment, group] of groupBy(roots, ({ parts }) => inferEnvironment([], inferEnvironment(parts)))) {
    const refined = group.filter(({ parts }) => inferEnvironment(parts) !== environment);
    if (!environment || refined.length === 0 || group.length === 1) continue;
    const workloads = new Map(group.map((root) => [root, unique(listWorkloads(root))]));
    const users = groupBy([...workloads.values()].flat(), (name) => name);
    for (const root of refined) {
      const own = workloads.get(root)!;
      if (own.length > 0 && own.every((name) => users.get(name)!.length === 1)) complements.set(root, environment);
    }
  }
  return complements;
}

const isOverlay = (folder: string): boolean => getFileName(getFolder(folder)) === "overlays";

/** Lists one branch for each of the environments that lie side by side. */
function listAlternativeBranches(branches: readonly EnvironmentBranch[]): EnvironmentBranch[] {
  const siblings = [...groupBy(branches, ({ folder }) => folder && getFolder(folder)).values()];
  const alternatives = siblings.filter((group) =>
    group.some(({ environment }) => environment !== group[0].environment),
  );
  return [...groupBy(alternatives.flat(), ({ environment }) => environment).values()].map(([first]) => first);
}

/** Whether `apps/staging` and `apps/sandbox` lie among more folders that name no environment, which are production. */
function isMostlyUnnamed({ files }: BuildRoot, branches: readonly EnvironmentBranch[]): boolean {
  const parent = `${getFolder(branches[0]!.folder ?? "")}/`.replace(/^\.\//, "");
  const siblings = [...files].flatMap(
    (file) => (file.startsWith(parent) && /^([^/]+)\//.exec(file.slice(parent.length))?.[1]) || [],
  );
  return (
    branches.every(({ folder, environment }) => folder && environment !== "prod") &&
    unique(siblings).length > 2 * branches.length
  );
}

const nameBranch = ({ environment, folder }: EnvironmentBranch): Pick<Project, "variant" | "environment"> => ({
  variant: folder,
  environment,
});

/**
 * Finds the roots that take most of their workloads from files that other roots deploy too, each with the nearest of
 * those. Applications that merely share a cache or a policy do not exclude each other.
 */
function findRivals(roots: readonly BuildRoot[], hasWorkloads: (file: string) => boolean): Map<BuildRoot, BuildRoot[]> {
  const users = new Map<string, BuildRoot[]>();
  for (const root of roots)
    for (const file of root.files) if (hasWorkloads(file)) getOrCompute(users, file, () => []).push(root);
  const found = new Map<BuildRoot, { balance: number; readonly others: Set<BuildRoot> }>();
  for (const group of users.values())
    for (const [i, root] of group.entries()) {
      const entry = getOrCompute(found, root, () => ({ balance: 0, others: new Set<BuildRoot>() }));
      entry.balance += group.length > 1 ? 1 : -1;
      // Roots are sorted by path, so the most similar path is a neighbor's, and the outermost comes first.
      for (const other of [group[0], group[i - 1], group[i + 1]]) if (other && other !== root) entry.others.add(other);
    }
  return new Map([...found].flatMap(([root, { balance, others }]) => (balance > 0 ? [[root, [...others]]] : [])));
}

/** Names an overlay by its path, up to the first folder that tells it from its rivals. */
function nameOverlay({ path, parts }: BuildRoot, rivals: readonly BuildRoot[]): Pick<Project, "path" | "variant"> {
  const isDefaultFor = (outer: string, inner: string): boolean =>
    outer === "." || inner.startsWith(`${outer}/`) || getFileName(outer) === "default";
  if (rivals.some((rival) => isDefaultFor(path, rival.path))) return { path };
  const shared = countSharedParts(path, maxBy(rivals, (rival) => countSharedParts(path, rival.path)).path);
  const variant = path.split("/", shared + 1).join("/");
  // Variants of one path replace it.
  const replaced = rivals.find((rival) => isDefaultFor(rival.path, path));
  if (replaced) return { path: replaced.path, variant: path };
  // `web-prod` beside `web-dev` is deployed together with `api-prod`, whereas `prod-eu` beside `prod-us` is not.
  const environment = inferEnvironment(parts);
  const isClear = environment !== undefined && rivals.every((rival) => inferEnvironment(rival.parts) !== environment);
  return isClear && inferEnvironment(parts, "", variant) !== environment ? { path } : { path, variant };
}
