import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { haveEqualYamlContent, measureYamlTree, withoutYamlKeys } from "../../../input/configFiles/yamlTreeEdits.js";
import { groupBy, maxBy } from "../../../kernel/collections.js";
import { memoize } from "../../../kernel/memoize.js";
import { inferEnvironment } from "../../catalog/environments.js";
import type { ImportDiagnostics } from "../../model/configValueReader.js";
import { countSharedParts, getFileName, getFolder } from "../../model/paths.js";
import { applyStrategicMergePatch } from "./strategicMerge.js";

/** One of the places that define a Kubernetes object. */
interface Definition {
  readonly kind: string;
  readonly name: string;
  readonly namespace: string | undefined;
  readonly tree: YamlConfigNode;
}

/** Which version of these is used changes no result. */
const IRRELEVANT_KIND =
  /^((Cluster)?Role(Binding)?|ServiceAccount|Namespace|NetworkPolicy|(Cluster)?Issuer|Certificate|ExampleSecret|(Cron)?Job)$/;

const MAX_PATCHES_PER_OBJECT = 20;
/** How many values are compared or merged in all. Beyond that, duplicates are only chosen from. */
const MAX_COMPARED_VALUES = 2_000_000;

/**
 * Makes one object of the definitions that have the same kind, name and namespace. Patches are merged into the complete
 * definition. Of alternatives, one is kept and the others are noted: the one for production or, failing that, the last
 * by path.
 * @param renderedFiles the files whose objects a tool has built, which are preferred to loose manifests.
 * @returns each kept definition with its final content.
 */
export function resolveDuplicateObjects<Item extends Definition>(
  definitions: readonly Item[],
  renderedFiles: ReadonlySet<string>,
  notes: ImportDiagnostics,
): { readonly definition: Item; readonly tree: YamlConfigNode }[] {
  const groups = [...groupBy(definitions, getIdentity).values()].flatMap((group) =>
    splitByNamespace(group, renderedFiles),
  );
  const rankFile = createFileRanking(
    groups.flatMap((group) => (group.length > 1 ? group.map(getFile) : [])),
    renderedFiles,
  );
  const leftOut: { readonly other: Item; readonly kept: Item }[] = [];
  let remaining = MAX_COMPARED_VALUES;
  const isAffordable = ({ tree }: Item): boolean => {
    remaining -= measureYamlTree(tree, remaining);
    return remaining >= 0;
  };
  const resolved = groups.map((group) => {
    if (group.length === 1) return { definition: group[0]!, tree: group[0]!.tree };
    // The preferred one comes first. Within one file, that is the last, as for `kubectl apply`.
    const ranked = group
      .toReversed()
      .sort((a, b) => rankFile(getFile(b)) - rankFile(getFile(a)) || compareTexts(getFile(b), getFile(a)));
    const base = maxBy(ranked, measureCompleteness);
    const isBaseAffordable = isAffordable(base);
    const patches: Item[] = [];
    for (const other of ranked.filter((one) => one !== base)) {
      const rank = rankFile(getFile(other));
      const isComparable = isBaseAffordable && isAffordable(other);
      const isPatch =
        isComparable &&
        rank >= 0 &&
        !renderedFiles.has(getFile(other)) &&
        !renderedFiles.has(getFile(base)) &&
        measureCompleteness(other) < measureCompleteness(base) &&
        patches.length < MAX_PATCHES_PER_OBJECT;
      const rival =
        isPatch && patches.find((patch) => rankFile(getFile(patch)) === rank && areAlternatives(patch, other));
      if (isPatch && !rival) patches.push(other);
      else if (!isComparable || !haveSameSettings(base.tree, other.tree))
        leftOut.push({ other, kept: rival || patches[0] || base });
    }
    const tree = patches.reduceRight(
      (merged, patch) => applyStrategicMergePatch(merged, patch.tree) ?? merged,
      base.tree,
    );
    return { definition: base, tree };
  });
  noteAlternatives(
    leftOut.filter(({ other }) => !IRRELEVANT_KIND.test(other.kind)),
    notes,
  );
  return resolved;
}

const getFile = ({ tree }: Definition): string => tree.at.file;
const compareTexts = (a: string, b: string): number => Number(a > b) - Number(a < b);

/** Custom resources of different groups may have the same kind. A built-in kind may have moved between groups. */
function getIdentity({ kind, name, tree }: Definition): string {
  const group = (tree.get("apiVersion").text ?? "").split("/")[0]!;
  // Two charts with an Ingress of the same name are installed in different namespaces.
  const chart = kind === "Ingress" ? (/^.*\/templates\//.exec(tree.at.file)?.[0] ?? "") : "";
  return `${chart}${kind} ${name} ${group.includes(".") && !group.endsWith(".k8s.io") ? group : ""}`;
}

/**
 * A patch often leaves out the namespace, or is the only one to name it. So does a loose copy of what Kustomize or Helm
 * builds.
 */
function splitByNamespace<Item extends Definition>(
  group: readonly Item[],
  renderedFiles: ReadonlySet<string>,
): Item[][] {
  const byNamespace = [...groupBy(group, ({ namespace }) => namespace).values()];
  const best = measureCompleteness(maxBy(group, measureCompleteness));
  const complete = byNamespace.filter((items) => items.some((item) => measureCompleteness(item) === best));
  const isLooseCopy =
    byNamespace.length === 2 &&
    byNamespace.every(
      (items) => items.some((item) => renderedFiles.has(getFile(item))) === (items[0].namespace !== undefined),
    );
  const isOneObject =
    isLooseCopy || (complete.length === 1 && (byNamespace.length === 2 || complete[0]![0].namespace === undefined));
  return isOneObject && byNamespace.some(([first]) => first.namespace === undefined) ? [[...group]] : byNamespace;
}

/** The fields that a complete workload, Service, budget or autoscaler has, and that a patch usually lacks. */
const REQUIRED_FIELDS = ["selector", "template.metadata.labels", "ports", "scaleTargetRef", "maxReplicas"].map(
  (path) => ["spec", ...path.split(".")],
);

/** Returns a number that is lower for a patch than for the object that it changes. */
function measureCompleteness({ tree }: Definition): number {
  const containers = tree.get("spec", "template", "spec", "containers").items;
  const hasImages = containers.length > 0 && containers.every((container) => container.get("image").exists);
  const isNamedPatch = /(^|[^a-z])patch/i.test(tree.at.file.split("/").slice(-2).join("/"));
  return (
    (hasImages ? 10 : 0) + REQUIRED_FIELDS.filter((path) => tree.get(...path).exists).length - (isNamedPatch ? 0.5 : 0)
  );
}

/** Ranks files: the chosen environment's above those of none, and those of other environments below zero. */
function createFileRanking(files: readonly string[], renderedFiles: ReadonlySet<string>): (file: string) => number {
  const sorted = files.toSorted();
  const shared = sorted[0] ? countSharedParts(getFolder(sorted[0]), getFolder(sorted.at(-1)!)) : 0;
  const getEnvironment = memoize((file: string) =>
    inferEnvironment(file.split("/").slice(shared, -1), getFileName(file)),
  );
  const environments = sorted.flatMap((file) => (renderedFiles.has(file) ? [] : (getEnvironment(file) ?? []))).sort();
  const chosen = environments.find((name) => name.split("-").includes("prod")) ?? environments.at(-1);
  return (file) => {
    if (renderedFiles.has(file)) return getEnvironment(file) === undefined ? 2 : 3;
    if (getEnvironment(file) === undefined) return 0;
    return getEnvironment(file) === chosen ? 1 : -1;
  };
}

/** Whether two patches exclude each other: they have the same file name in two folders, or they disagree on a value. */
const areAlternatives = (a: Definition, b: Definition): boolean =>
  (getFile(a) !== getFile(b) && getFileName(getFile(a)) === getFileName(getFile(b))) || disagree(a.tree, b.tree);

function disagree(a: YamlConfigNode, b: YamlConfigNode): boolean {
  if (!a.exists || !b.exists) return false;
  const others = new Map(b.items.map((item) => [item.get("name").text, item]));
  return (
    a.text !== b.text ||
    a.entries.some((entry) => disagree(entry, b.get(entry.key))) ||
    a.items.some((item) => item.get("name").exists && disagree(item, others.get(item.get("name").text) ?? b.get("")))
  );
}

function haveSameSettings(a: YamlConfigNode, b: YamlConfigNode): boolean {
  const [first, second] = [a, b].map((tree) => withoutYamlKeys(tree, "apiVersion", "metadata", "status"));
  return haveEqualYamlContent(first!, second!);
}

function noteAlternatives(leftOut: readonly { other: Definition; kept: Definition }[], notes: ImportDiagnostics): void {
  const sorted = leftOut.toSorted((a, b) => compareTexts(getFile(a.other), getFile(b.other)));
  for (const group of groupBy(
    sorted,
    ({ other, kept }) => `${getFolder(getFile(other))} ${getFolder(getFile(kept))}`,
  ).values()) {
    const { other, kept } = group[0];
    const isOneFile = group.every((pair) => getFile(pair.kept) === getFile(kept));
    const source = isOneFile ? getFile(kept) : `${getFolder(getFile(kept))}/`;
    notes.omit(
      other.tree.at,
      (listNames) =>
        `Another version of ${listNames(group.map((pair) => pair.other.name))}. The one in ${source} is used. To check this version instead, list the other under \`ignore\` in hasim.yaml, or pass only these files.`,
    );
  }
}
