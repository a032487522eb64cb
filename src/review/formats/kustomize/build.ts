import type { SourceLocation } from "../../../input/configFiles/configFileText.js";
import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { createYamlScalar } from "../../../input/configFiles/yamlTreeEdits.js";
import { BoundedCache, memoize } from "../../../kernel/memoize.js";
import { inferEnvironment, isEnvironmentPath } from "../../catalog/environments.js";
import { countSharedParts, getFolder, getRelativePath, isInFolder, joinPath } from "../../model/paths.js";
import { createHelmRelease } from "../helm/unmodeledRelease.js";
import type { BuildContext } from "./buildContext.js";
import { ROLLOUT_CONFIGURATION } from "./fieldSpecs.js";
import { type FolderIndex, looksLikeManifest } from "./folderIndex.js";
import { runGenerators } from "./generators.js";
import {
  type GitOpsSource,
  inlineValueFiles,
  isFluxKustomization,
  listGitOpsSources,
  substituteFluxVariables,
} from "./gitOpsSources.js";
import { getKind, getName, ObjectSet } from "./objectSet.js";
import { resolveReferences } from "./references.js";
import { BUILTIN_TRANSFORMERS, runTransformers, setNamespace } from "./transformers.js";

/** How deeply kustomizations and GitOps objects may include each other. */
const MAX_INCLUDE_DEPTH = 50;
/** What entering a folder costs, in steps of a build. */
const STEPS_PER_FOLDER = 500;

/** The point at which a build enters something that is named after an environment. */
export interface EnvironmentBranch {
  readonly environment: string;
  /** The folder with that name. Undefined if only a GitOps object has it. */
  readonly folder: string | undefined;
}

/** Lets the caller watch a build and leave parts out. */
export interface BuildFilter {
  /** Is called for each kustomization and each file of resources, and says whether to load a file's objects. */
  admitsFile(path: string): boolean;
  /** Is not called for what lies within a branch: production may well extend staging. */
  admitsBranch(branch: EnvironmentBranch): boolean;
}

/** The way from the root of a build to a folder. */
interface IncludePath {
  readonly folders: readonly string[];
  readonly isInBranch: boolean;
}

/**
 * Builds a kustomization's folder as `kustomize build` does, or loads a file. Objects with which Flux or Argo CD deploys
 * a folder of the repository are replaced by that folder's objects.
 * @throws UnparsableFileError if the build is too large.
 */
export function buildKustomization(
  root: string,
  context: BuildContext,
  index: FolderIndex,
  filter: BuildFilter,
): YamlConfigNode[] {
  const builder = new Builder(context, index, filter);
  const objects = new ObjectSet(context);
  const isFolder = index.kustomizations.has(root);
  const way = { folders: [isFolder ? root : getFolder(root)], isInBranch: false };
  if (isFolder) builder.addFolder(objects, way);
  else builder.addFile(objects, root);
  resolveReferences(objects);
  return builder.deploy(objects, way);
}

class Builder {
  constructor(
    private readonly context: BuildContext,
    private readonly index: FolderIndex,
    private readonly filter: BuildFilter,
  ) {}

  addFile(objects: ObjectSet, path: string): void {
    const add = (tree: YamlConfigNode): void => {
      if (tree.isList || getKind(tree).endsWith("List"))
        for (const item of [...tree.items, ...tree.get("items").items]) add(item);
      else if (getKind(tree)) objects.add(tree);
    };
    this.context.spend(1, { file: path, line: 1 });
    if (this.filter.admitsFile(path))
      for (const tree of this.context.readDocuments(path))
        add(inlineValueFiles(tree, this.context, this.filter.admitsFile));
  }

  /** Applies the kustomization of the last folder on the way to `objects`. Only a component finds any there. */
  addFolder(objects: ObjectSet, way: IncludePath): void {
    const file = this.index.kustomizations.get(way.folders.at(-1)!)!;
    this.filter.admitsFile(file);
    const [kustomization] = this.context.readDocuments(file);
    if (kustomization) this.apply(objects, kustomization, way);
    const isEmpty = kustomization
      ? kustomization.entries.every(
          ({ key, items }) =>
            /^(apiVersion|kind|metadata|namespace)$/.test(key) || (/^(resources|bases)$/.test(key) && !items[0]),
        )
      : this.context.sources.has(file);
    if (isEmpty)
      this.context.notes.omit(
        { file, line: 1 },
        "The folder of this kustomization, which lists no resources and so deploys nothing.",
      );
  }

  /** Follows the GitOps objects among `objects`, and returns all objects that end up in the cluster. */
  deploy(objects: ObjectSet, way: IncludePath): YamlConfigNode[] {
    const all = new ObjectSet(this.context);
    const followed = new Set<string>();
    const deployments = [{ objects, way, postBuild: undefined as YamlConfigNode | undefined }];
    for (const parent of deployments) {
      all.absorb(parent.objects);
      for (const object of parent.objects.all) {
        const { tree } = object;
        const sources = listGitOpsSources(tree, this.index);
        if (sources.length === 0 && isFluxKustomization(tree))
          this.context.notes.omit(
            tree.at,
            "What this Flux Kustomization deploys, because its path is not among the files.",
          );
        if (sources.length === 0) continue;
        // An Application may install a chart as well.
        if (!tree.get("spec", "sources").items.some((source) => source.get("chart").exists))
          all.update(object, undefined);
        for (const source of sources) {
          // A controller usually manages the folder that holds its own object.
          const id = `${tree.at.file}:${tree.at.line} ${getName(tree)} ${source.folder}`;
          if (followed.has(id) || (source.folder === way.folders[0] && this.index.kustomizations.has(source.folder)))
            continue;
          // An Application in a base names one of the overlays, which the others do not deploy.
          const root = way.folders[0]!;
          if (
            isEnvironmentPath(root) &&
            getFolder(root) === getFolder(source.folder) &&
            !isInFolder(tree.at.file, root)
          )
            continue;
          followed.add(id);
          const next = this.enter(parent.way, source.folder, tree.at, getName(tree));
          if (next)
            deployments.push({
              objects: this.buildSource(source, next),
              way: next,
              postBuild: tree.get("spec", "postBuild"),
            });
        }
      }
    }
    for (const { objects, postBuild } of deployments) if (postBuild) substituteFluxVariables(objects, postBuild, all);
    const isLocal = (tree: YamlConfigNode): boolean =>
      (tree.get("metadata", "annotations", "config.kubernetes.io/local-config").text ?? "false") !== "false";
    return [...all.all].map(({ tree }) => tree).filter((tree) => !isLocal(tree));
  }

  private buildSource(source: GitOpsSource, way: IncludePath): ObjectSet {
    const { folder, overlay, defaultNamespace } = source;
    const objects = new ObjectSet(this.context);
    if (this.index.kustomizations.has(folder)) this.addFolder(objects, way);
    else this.addPlainFolder(objects, way, source);
    this.apply(objects, overlay, way);
    resolveReferences(objects);
    setNamespace(objects, defaultNamespace, true);
    return objects;
  }

  /** Adds the manifests of a folder without a kustomization, as Flux and Argo CD do. */
  private addPlainFolder(objects: ObjectSet, way: IncludePath, source: GitOpsSource): void {
    const { isRecursive, admits, overlay } = source;
    const folder = way.folders.at(-1)!;
    for (const path of this.index.listYamlFiles(folder)) {
      if (admits && !admits(getRelativePath(source.folder, path))) continue;
      const text = this.context.readText(path) ?? "";
      this.context.spend(Math.ceil(text.length / 100), overlay.at);
      if (looksLikeManifest(text)) this.addFile(objects, path);
    }
    for (const subfolder of isRecursive ? this.index.listSubfolders(folder) : []) {
      const next = this.index.isChart(subfolder) ? undefined : this.enter(way, subfolder, overlay.at);
      if (next && !admits && this.index.kustomizations.has(subfolder)) this.addBase(objects, next);
      else if (next) this.addPlainFolder(objects, next, source);
    }
  }

  private addBase(objects: ObjectSet, way: IncludePath): void {
    const base = new ObjectSet(this.context);
    this.addFolder(base, way);
    objects.absorb(base);
  }

  private apply(objects: ObjectSet, kustomization: YamlConfigNode, way: IncludePath): void {
    const folder = way.folders.at(-1)!;
    const list = (...keys: string[]): YamlConfigNode[] => keys.flatMap((key) => kustomization.get(key).items);
    this.context.spend(kustomization, kustomization.at);
    for (const reference of list("resources", "bases")) this.include(objects, reference, way, false);
    for (const reference of list("configurations"))
      for (const config of /^https:.*\/rollout-transform\.yaml$/.test(reference.text ?? "")
        ? this.context.parseInlineDocuments(createYamlScalar(reference, ROLLOUT_CONFIGURATION))
        : this.context.readReferencedDocuments(reference, folder))
        for (const entry of config.get("nameReference").items) objects.nameReferences.push(entry);
    runGenerators(objects, kustomization, folder);
    for (const chart of list("helmCharts", "helmChartInflationGenerator")) {
      const file = chart.get("valuesFile").text;
      objects.add(describeChart(chart, file ? this.context.readDocuments(joinPath(folder, file)) : []));
    }
    for (const { at } of list("generators"))
      this.context.notes.omit(at, "This generator, because hasim runs no plugins.");
    for (const { at } of list("crds"))
      this.context.notes.omit(at, "The name references that this definition declares.");
    for (const reference of list("components")) this.include(objects, reference, way, true);
    runTransformers(objects, kustomization, folder);
    for (const reference of list("transformers")) this.runTransformerConfigs(objects, reference, folder);
    for (const definition of list("vars")) {
      const [source] = objects.select(definition.get("objref"));
      if (source) objects.variables.push({ definition, source });
    }
  }

  private include(objects: ObjectSet, reference: YamlConfigNode, way: IncludePath, isComponent: boolean): void {
    const folder = way.folders.at(-1)!;
    const target = joinPath(folder, reference.text ?? "");
    if (!this.index.kustomizations.has(target)) {
      if (this.index.has(target)) this.context.notes.omit(reference.at, `${target}, which has no kustomization.yaml.`);
      const file = this.index.has(target) ? undefined : this.context.findFile(reference, folder);
      if (file) this.addFile(objects, file);
    } else if (way.folders.includes(target)) {
      this.context.notes.omit(
        reference.at,
        `${target} for a second time: it includes itself, which Kustomize rejects.`,
      );
    } else {
      const next = this.enter(way, target, reference.at);
      if (next && isComponent) this.addFolder(objects, next);
      else if (next) this.addBase(objects, next);
    }
  }

  /** Extends the way by a folder. Returns undefined if it is left out. */
  private enter(way: IncludePath, folder: string, at: SourceLocation, objectName = ""): IncludePath | undefined {
    this.context.spend(STEPS_PER_FOLDER, at);
    if (way.folders.length > MAX_INCLUDE_DEPTH) {
      this.context.notes.omit(at, `${folder}, which is included more than ${MAX_INCLUDE_DEPTH} levels deep.`);
      return undefined;
    }
    const branch = way.isInBranch ? undefined : findBranch(way.folders.at(-1)!, folder, objectName);
    if (branch && !this.filter.admitsBranch(branch)) return undefined;
    return { folders: [...way.folders, folder], isInBranch: way.isInBranch || branch !== undefined };
  }

  private runTransformerConfigs(objects: ObjectSet, reference: YamlConfigNode, folder: string): void {
    const omit = (at: SourceLocation): void =>
      this.context.notes.omit(at, "This transformer, which hasim does not run.");
    if (this.index.has(joinPath(folder, reference.text ?? ""))) return omit(reference.at);
    const configs = reference.text?.includes("\n")
      ? this.context.parseInlineDocuments(reference)
      : this.context.readReferencedDocuments(reference, folder);
    for (const config of configs) {
      const transform = config.get("apiVersion").text === "builtin" && BUILTIN_TRANSFORMERS.get(getKind(config));
      this.context.spend(config, config.at);
      if (transform) transform(objects, config, folder);
      else omit(config.at);
    }
  }
}

const inferFromName = memoize((name: string) => inferEnvironment([name]), new BoundedCache(4096));

function findBranch(from: string, to: string, objectName: string): EnvironmentBranch | undefined {
  const parts = to.split("/");
  const shared = countSharedParts(to, from);
  const index = parts.findIndex((part, i) => i >= shared && inferFromName(part));
  const environment = inferFromName(parts[index] ?? objectName);
  return environment ? { environment, folder: index < 0 ? undefined : parts.slice(0, index + 1).join("/") } : undefined;
}

const describeChart = (entry: YamlConfigNode, valuesFromFile: readonly YamlConfigNode[]): YamlConfigNode =>
  createHelmRelease(entry.at, {
    chart: entry.get("name").text ?? entry.get("chartName").text ?? "chart",
    repository: entry.get("repo").text,
    hasUnreadValues:
      entry.get("additionalValuesFiles").exists || (entry.get("valuesFile").exists && !valuesFromFile[0]),
    name: entry.get("releaseName").text,
    release: entry.get("releaseName").text,
    namespace: entry.get("namespace").text,
    values: [entry.get("valuesInline"), ...valuesFromFile],
    installer: "Kustomize",
  });
