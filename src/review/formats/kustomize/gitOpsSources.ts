/** The objects with which Flux and Argo CD deploy a folder: a Flux `Kustomization`, an Argo CD `Application`. */

import { firstExistingConfigNode, type YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import {
  createYamlList,
  createYamlTree,
  setYamlPath,
  withYamlEntries,
} from "../../../input/configFiles/yamlTreeEdits.js";
import { groupBy, unique } from "../../../kernel/collections.js";
import { inferEnvironment } from "../../catalog/environments.js";
import { countSharedParts, isInFolder, joinPath } from "../../model/paths.js";
import { listFoldersAbove } from "../helm/charts.js";
import { mergeValues, readInlineValues } from "../helm/inlineValues.js";
import type { BuildContext } from "./buildContext.js";
import type { FolderIndex } from "./folderIndex.js";
import { splitAssignment } from "./generators.js";
import { getApiGroup, getKind, type ObjectSet } from "./objectSet.js";
import { substituteVariables } from "./references.js";
import { compileTargetPattern } from "./targetPattern.js";
import { parseImage } from "./transformers.js";

/** A folder of this repository that Flux or Argo CD deploys. */
export interface GitOpsSource {
  readonly folder: string;
  /** Whether the subfolders count too, if the folder has no kustomization. */
  readonly isRecursive: boolean;
  /** Selects files by their path in the folder, if Argo CD is given patterns. */
  readonly admits?: ((path: string) => boolean) | undefined;
  /** What the controller changes, in the keys of a kustomization. */
  readonly overlay: YamlConfigNode;
  /** The namespace of the objects that name none. */
  readonly defaultNamespace: YamlConfigNode;
}

export const mayHaveGitOpsSources = (text: string): boolean =>
  /^apiVersion: *["']?(kustomize\.toolkit\.fluxcd|argoproj)\.io\//m.test(text) &&
  /^kind: *["']?(Kustomization|Application(Set)?)\b/m.test(text);

export const isFluxKustomization = (tree: YamlConfigNode): boolean =>
  getKind(tree) === "Kustomization" && getApiGroup(tree) === "kustomize.toolkit.fluxcd.io";

/**
 * Lists the folders of this repository that an object deploys together. An ApplicationSet for several environments has
 * none, so that each of its overlays is built on its own.
 */
export function listGitOpsSources(tree: YamlConfigNode, index: FolderIndex): GitOpsSource[] {
  const sources = listAllGitOpsSources(tree, index);
  if (getKind(tree) !== "ApplicationSet") return sources;
  const environments = sources.map(({ folder }) =>
    inferEnvironment(folder.split("/").slice(countSharedParts(folder, tree.at.file))),
  );
  // One folder that is deployed to several clusters is read once.
  return unique(environments).length > 1
    ? []
    : [...groupBy(sources, ({ folder }) => folder).values()].map(([one]) => one);
}

/** Lists the folders of this repository that an object deploys, in any environment. */
export function listAllGitOpsSources(tree: YamlConfigNode, index: FolderIndex): GitOpsSource[] {
  const spec = tree.get("spec");
  if (isFluxKustomization(tree)) {
    // An ArtifactGenerator usually names an artifact after the folder that it packs.
    const isArtifact = spec.get("sourceRef", "kind").text === "ExternalArtifact";
    const folder = findFolder(spec.get("path"), index, isArtifact ? spec.get("sourceRef", "name").text : undefined);
    const overlay = withYamlEntries(spec, [spec.get("targetNamespace").withKey("namespace")]);
    return folder ? [{ folder, isRecursive: true, overlay, defaultNamespace: spec.get("targetNamespace") }] : [];
  }
  if (getApiGroup(tree) !== "argoproj.io") return [];
  if (getKind(tree) === "ApplicationSet")
    return index.expandApplicationSet(tree).flatMap((application) => listArgoSources(application.get("spec"), index));
  return getKind(tree) === "Application" ? listArgoSources(spec, index) : [];
}

function listArgoSources(spec: YamlConfigNode, index: FolderIndex): GitOpsSource[] {
  return [spec.get("source"), ...spec.get("sources").items].flatMap((source) => {
    const folder = source.get("helm").exists ? undefined : findFolder(source.get("path"), index);
    const images = source.get("kustomize", "images");
    const overlay = withYamlEntries(source.get("kustomize"), [createYamlList(images, images.items.map(toImageEntry))]);
    const isRecursive = source.get("directory", "recurse").text === "true";
    const [include, exclude] = ["include", "exclude"].map((key) => parseGlob(source.get("directory", key).text));
    const admits = (include || exclude) && ((path: string) => (include?.(path) ?? true) && !exclude?.(path));
    return folder
      ? [{ folder, isRecursive, admits, overlay, defaultNamespace: spec.get("destination", "namespace") }]
      : [];
  });
}

const GLOB_TO_PATTERN: Readonly<Record<string, string>> = { "*": ".*", "?": ".", "{": "(", ",": "|", "}": ")" };

/** Compiles a pattern such as `{apps/*.yaml,base.yaml}`. In Argo CD, `*` matches slashes too. */
const parseGlob = (glob: string | undefined): ((path: string) => boolean) | undefined =>
  glob ? compileTargetPattern(glob.replace(/[^\w/[\]-]/g, (char) => GLOB_TO_PATTERN[char] ?? `\\${char}`)) : undefined;

/** Finds the values files of this repository that an Application gives a chart from elsewhere: `$values/web.yaml`. */
export function findValueFiles(source: YamlConfigNode, { files }: BuildContext): (string | undefined)[] {
  const find = (path: string) =>
    listFoldersAbove(source.at.file)
      .map((top) => joinPath(top, path))
      .find((one) => files.has(one));
  const { items } = source.get("helm", "valueFiles");
  if (!items[0] || (!source.get("chart").exists && find(`${source.get("path").text}/Chart.yaml`))) return [];
  return items.map(({ text = "" }) => (text.startsWith("$") ? find(text.replace(/^[^/]*\//, "")) : undefined));
}

/** Moves the content of those files into the Application. */
export function inlineValueFiles(
  tree: YamlConfigNode,
  context: BuildContext,
  onRead: (path: string) => void,
): YamlConfigNode {
  const sources = tree.get("spec", "sources");
  if (getKind(tree) !== "Application" || !sources.isList) return tree;
  const inline = (source: YamlConfigNode): YamlConfigNode => {
    const helm = source.get("helm");
    const paths = findValueFiles(source, context);
    if (!paths.some(Boolean)) return source;
    const layers = paths.flatMap((path) => {
      if (!path) return [];
      onRead(path);
      return context.readDocuments(path).slice(0, 1);
    });
    for (const layer of layers) context.spend(layer, source.at);
    const values = [...layers, readInlineValues(helm)].reduce(mergeValues).withKey("valuesObject");
    const unread = helm.get("valueFiles").items.filter((_, i) => !paths[i]);
    // A chart in another git repository is named by its path.
    const chart = firstExistingConfigNode(source.get("chart"), source.get("path")).withKey("chart");
    return withYamlEntries(source, [
      chart,
      withYamlEntries(helm, [values, createYamlList(helm.get("valueFiles"), unread)]),
    ]);
  };
  return setYamlPath(tree, ["spec", "sources"], createYamlList(sources, sources.items.map(inline)));
}

/** Converts Argo CD's `old=new:tag` to an entry of `images`. */
function toImageEntry(item: YamlConfigNode): YamlConfigNode {
  const [old, image] = splitAssignment(item.text ?? "");
  const { name, tag, digest } = parseImage(image);
  return createYamlTree({ name: parseImage(old ?? name).name, newName: name, newTag: tag, digest }, item.at);
}

/**
 * Finds the folder that a path names. It is relative to the top of a git repository, which may be any folder above the
 * file. The top itself is not accepted: the path then usually belongs to another repository.
 */
function findFolder({ text = "", at }: YamlConfigNode, index: FolderIndex, artifact?: string): string | undefined {
  const path = joinPath(artifact ?? ".", text.replace(/^\/+/, ""));
  const tops = listFoldersAbove(at.file);
  const folder = tops
    .map((top) => joinPath(top, path))
    .find((candidate, i) => candidate !== tops[i] && isInFolder(candidate, tops[i]!) && index.has(candidate));
  return folder && (index.kustomizations.has(folder) || !index.isChart(folder)) ? folder : undefined;
}

/** Matches `${NAME}`, `${NAME:=default}` and `${NAME:-default}`. */
const FLUX_VARIABLE = /(?<!\$)\$\{(\w{1,100})(?::?[=-]([^{}]{0,200}))?\}/g;

/** Fills in the variables of a Flux Kustomization's `postBuild`, from its own values and the ConfigMaps in `all`. */
export function substituteFluxVariables(deployed: ObjectSet, postBuild: YamlConfigNode, all: ObjectSet): void {
  if (!postBuild.exists) return;
  const maps = postBuild.get("substituteFrom").items.flatMap((reference) =>
    all
      .listByName(reference.get("name").text ?? "", reference.at)
      .filter(({ tree }) => getKind(tree) === "ConfigMap" && reference.get("kind").text === "ConfigMap")
      .flatMap(({ tree }) => tree.get("data").entries),
  );
  const values = new Map([...maps, ...postBuild.get("substitute").entries].map((entry) => [entry.key, entry]));
  all.context.spend(maps.length, postBuild.at);
  deployed.updateAll((tree) => {
    all.context.spend(tree, tree.at);
    return substituteVariables(tree, FLUX_VARIABLE, (name) => values.get(name), all.context);
  });
}
