import { catchUnparsable } from "../../../input/configFiles/configFileText.js";
import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { groupBy } from "../../../kernel/collections.js";
import { memoize } from "../../../kernel/memoize.js";
import { findSideFolder, inferEnvironment, isEnvironmentPath } from "../../catalog/environments.js";
import { countSharedParts, getFileName, getFolder, isInFolder, joinPath } from "../../model/paths.js";
import type { SkippedFile } from "../../model/project.js";
import { buildKustomization, type EnvironmentBranch } from "./build.js";
import type { BuildContext } from "./buildContext.js";
import { type FolderIndex, looksLikeManifest } from "./folderIndex.js";
import { splitAssignment } from "./generators.js";
import { findValueFiles, listAllGitOpsSources, listGitOpsSources, mayHaveGitOpsSources } from "./gitOpsSources.js";
import { getKind } from "./objectSet.js";

/** A kustomization's folder, or a file of GitOps objects, that nothing else includes. */
export interface BuildRoot {
  readonly path: string;
  /** The folders from the top of the repository down to it. */
  readonly parts: readonly string[];
  /** The kustomizations and resource files that it deploys. */
  readonly files: ReadonlySet<string>;
  readonly branches: readonly EnvironmentBranch[];
  /** Its kustomizations' folders that an Argo CD Application or a Flux Kustomization names. */
  readonly gitOpsFolders: readonly string[];
  /** Whether it gives its objects other names. */
  readonly renames: boolean;
}

export interface KustomizeLayout {
  readonly roots: readonly BuildRoot[];
  readonly claimed: readonly string[];
  readonly unused: readonly SkippedFile[];
}

/** Finds out what is deployed, parsing only kustomizations, patches and GitOps objects. */
export function findBuildRoots(context: BuildContext, index: FolderIndex): KustomizeLayout {
  const { paths } = context.files;
  const first = getFolder(paths[0] ?? "");
  const top = first === "." ? 0 : countSharedParts(first, getFolder(paths.at(-1) ?? ""));
  const split = (path: string): string[] => path.split("/").slice(top);
  const isExample = (folder: string): boolean => findSideFolder(split(folder)) !== undefined;
  const hasSources = memoize((path: string) => mayHaveGitOpsSources(context.readText(path) ?? ""));
  const kustomizations = readKustomizations(context, index);
  const claimed = new Set(kustomizations.flatMap(({ file, references }) => [file, ...references]));
  const included = new Set(
    kustomizations.flatMap(({ folder, bases }) =>
      bases.filter((base) => (isExample(base) || !isExample(folder)) && !areEnvironmentsOfOneApplication(folder, base)),
    ),
  );
  const extended = new Set(kustomizations.flatMap(({ bases }) => bases).filter((base) => !included.has(base)));
  const unlisted = listUnlistedManifests(kustomizations, claimed, context, index);
  const gitOpsFiles = paths.filter(
    (path) =>
      /\.ya?ml$/.test(path) &&
      !claimed.has(path) &&
      !unlisted.has(path) &&
      hasSources(path) &&
      context
        .readDocuments(path)
        .some(
          (tree) =>
            listGitOpsSources(tree, index).length > 0 ||
            tree.get("spec", "sources").items.some((source) => findValueFiles(source, context).some(Boolean)),
        ),
  );
  const manifests = paths.filter((path) => /\.ya?ml$/.test(path) && !isExample(getFolder(path)));
  const objects = manifests.filter(hasSources).flatMap((path) => context.readDocuments(path));
  // Beside an ApplicationSet that cannot be expanded, any folder may be deployed.
  const targets = objects.some((tree) => getKind(tree) === "ApplicationSet" && !index.expandApplicationSet(tree)[0])
    ? []
    : objects.flatMap((tree) => listAllGitOpsSources(tree, index).map(({ folder }) => folder));
  const survey = (path: string, renames: boolean): BuildRoot => {
    const files = new Set<string>();
    const branches: EnvironmentBranch[] = [];
    const admitsFile = (file: string): boolean => files.add(file) && hasSources(file);
    const admitsBranch = (branch: EnvironmentBranch): boolean => branches.push(branch) > 0;
    // An error is reported when the root is built in full.
    catchUnparsable(() => buildKustomization(path, context, index, { admitsFile, admitsBranch }));
    const gitOpsFolders = targets.filter((folder) => files.has(index.kustomizations.get(folder) ?? ""));
    return { path, parts: split(path), files, branches, gitOpsFolders, renames };
  };
  const candidates = [
    ...kustomizations
      .filter(({ folder, isComponent }) => !isComponent && !included.has(folder))
      .map(({ folder, renames }) => survey(folder, renames)),
    ...gitOpsFiles.map((file) => survey(file, false)),
  ];
  // Flux's objects form cycles, so the root is whichever reaches most.
  const deployed = new Set<string>();
  const reached = new Set<string>();
  const tops = candidates
    .toSorted((a, b) => b.files.size - a.files.size)
    .filter(({ path, files }) => {
      if (deployed.has(index.kustomizations.get(path) ?? path) && !extended.has(path)) return false;
      for (const file of files) for (const set of isExample(path) ? [reached] : [reached, deployed]) set.add(file);
      return true;
    });
  const usedBaseFolders = new Set(
    tops.flatMap(({ path, files }) => (isExample(path) || findBaseFolder(path) ? [] : [...files].map(findBaseFolder))),
  );
  const unused = new Set(tops.filter(({ path }) => findBaseFolder(path) && usedBaseFolders.has(findBaseFolder(path))));
  const skipped = [
    ...[...unused].map(({ path }) => ({ file: index.kustomizations.get(path) ?? path, reason: REASONS.base })),
    ...kustomizations
      .filter(({ file }) => !reached.has(file))
      .map(({ file, isComponent }) => ({ file, reason: isComponent ? REASONS.component : REASONS.unreached })),
    ...[...unlisted]
      .filter((file) => !reached.has(file))
      .map(
        (file): SkippedFile =>
          /^kind: *["']?Ingress\b/m.test(context.readText(file) ?? "")
            ? { file, reason: UNLISTED_INGRESS, kind: "unlistedIngress" }
            : { file, reason: REASONS.unlisted },
      ),
  ];
  return {
    roots: tops.filter((root) => !unused.has(root)).sort((a, b) => (a.path < b.path ? -1 : 1)),
    claimed: [...new Set([...claimed, ...reached, ...unlisted])].sort(),
    unused: skipped,
  };
}

const UNLISTED_INGRESS =
  "an Ingress that the kustomization beside it does not list; if it is deployed, add it to `resources`";

const REASONS = {
  base: "a Kustomize base that no overlay includes",
  component: "a Kustomize component that no overlay includes",
  unreached: "included only by an unused component, or by itself through a cycle",
  unlisted: "not listed in the kustomization beside it, so Kustomize does not deploy it",
} as const;

/** Returns the folder named `base` or `bases` that a path is in. */
const findBaseFolder = (path: string): string | undefined => /^(.*\/)?bases?(?=\/|$)/.exec(path)?.[0];

/** Returns the folder that a folder is named as another stage of: `shop` for `shop-dev` or `preview-shop`. */
export function findMainFolder(stage: string): string | undefined {
  const main = stage.replace(/-(?:dev|stg|stage|staging)$|(?<=^|\/)preview-(?=[^/]+$)/, "");
  return main === stage || /(?:^|\/)(?:bases?|common)$/.test(main) ? undefined : main;
}

/** Whether one overlay extends another, as `prod` may extend `staging`, or `aws` may extend `prod`. Both are then deployed. */
function areEnvironmentsOfOneApplication(a: string, b: string): boolean {
  const [first, second] = [a, b].map((folder) => inferEnvironment([getFileName(folder)]));
  const isEnvironment = first !== undefined || (second === "prod" && isEnvironmentPath(a));
  if (findMainFolder(a) === b) return true;
  return getFolder(a) === getFolder(b) && isEnvironment && second !== undefined && first !== second;
}

interface Kustomization {
  readonly folder: string;
  readonly file: string;
  readonly isComponent: boolean;
  readonly renames: boolean;
  /** The folders of the kustomizations that it includes. */
  readonly bases: readonly string[];
  /** The files that it names. */
  readonly references: readonly string[];
}

/** The keys whose values may be paths. */
const PATH_KEY =
  /^(resources|bases|components|crds|configurations|generators|transformers|validators|patchesStrategicMerge|paths?|envs?|files|valuesFile|additionalValuesFiles)$/;

function readKustomizations(context: BuildContext, index: FolderIndex): Kustomization[] {
  return [...index.kustomizations].flatMap(([folder, file]) => {
    const [tree] = context.readDocuments(file);
    // A Flux Kustomization is often saved under this name too.
    if (tree?.get("spec").exists) {
      index.kustomizations.delete(folder);
      return [];
    }
    const listPaths = (node: YamlConfigNode, key: string): string[] =>
      node.text === undefined
        ? [...node.items, ...node.entries].flatMap((child) => listPaths(child, child.key || key))
        : PATH_KEY.test(key)
          ? [joinPath(folder, key === "files" ? splitAssignment(node.text)[1] : node.text)]
          : [];
    const configs = ["transformers", "generators"]
      .flatMap((key) => (tree ? listPaths(tree.get(key), key) : []))
      .flatMap((path) => context.readDocuments(path));
    const paths = (tree ? [tree, ...configs] : []).flatMap((node) => listPaths(node, ""));
    return {
      folder,
      file,
      isComponent: tree?.get("kind").text === "Component",
      renames: ["namePrefix", "nameSuffix"].some((key) => tree?.get(key).text),
      bases: paths.filter((path) => path !== folder && index.kustomizations.has(path)),
      references: paths.filter((path) => context.files.has(path)),
    };
  });
}

/** Objects that nobody deploys but that describe the system: a dump of the nodes, an SLO. */
const DESCRIPTIVE_OBJECT = /^kind: *(Node|NodeList|List)\b|^apiVersion: *(openslo|sloth\.|pyrra\.)/m;

/**
 * Lists the manifests that a kustomization does not name, but that are in its folder or beside its patches, or that it
 * has commented out.
 */
function listUnlistedManifests(
  kustomizations: readonly Kustomization[],
  claimed: ReadonlySet<string>,
  context: BuildContext,
  index: FolderIndex,
): Set<string> {
  const folders = groupBy(
    kustomizations.flatMap(({ file, references }) => [file, ...references.filter((path) => /\.ya?ml$/.test(path))]),
    getFolder,
  );
  const commentedOut = kustomizations.flatMap(({ file, folder }) =>
    [...(context.readText(file) ?? "").matchAll(/^ *# *- +([\w./-]+)/gm)]
      .map(([, path]) => joinPath(folder, path!))
      .filter((path) => isInFolder(path, folder) && !index.kustomizations.has(path) && !index.isChart(path))
      .flatMap((path) => (context.files.has(path) ? path : index.listYamlFiles(path))),
  );
  // Within an overlay, a subfolder without a kustomization holds what is applied by hand, such as a restore.
  const overlays = new Set(kustomizations.flatMap(({ folder }) => (/(?:^|\/)overlays\//.test(folder) ? folder : [])));
  const nested = context.files.paths.filter(
    (path) => /\.ya?ml$/.test(path) && overlays.has(getFolder(getFolder(path))),
  );
  const others = [
    ...[...folders.keys()].flatMap((folder) => index.listYamlFiles(folder)),
    ...commentedOut,
    ...nested,
  ].filter((path) => !claimed.has(path));
  return new Set(
    others.filter((path) => {
      const text = context.readText(path) ?? "";
      // The object that makes Argo CD deploy a folder is often kept in it.
      return looksLikeManifest(text) && !DESCRIPTIVE_OBJECT.test(text) && !mayHaveGitOpsSources(text);
    }),
  );
}
