import { groupBy } from "../../../kernel/collections.js";
import { getOrCompute } from "../../../kernel/memoize.js";
import { anyWord, toWords } from "../../catalog/words.js";
import type { ImportDiagnostics } from "../../model/configValueReader.js";
import { getFileName, getFolder } from "../../model/paths.js";
import type { Stack } from "./stack.js";

/** Words in the name of a file that `sam package` wrote, or that somebody kept as a copy. */
const COPY = anyWord("packaged? out(?:put)? copy old bak backup orig(?:inal)?");
/** Words in the name of a template that is deployed along with its twin. */
const SITE = anyWord("primary secondary dr standby replica east west north south central");

/** A root stack with those that it nests. */
interface StackTree {
  readonly stacks: readonly Stack[];
  readonly file: string;
  /** The logical ID and type of each resource. */
  readonly resources: ReadonlySet<string>;
  readonly hasNetwork: boolean;
  readonly isCopy: boolean;
}

const getStem = (file: string): string => getFileName(file).replace(/\.\w+$/, "");

function describeTree(stacks: readonly Stack[]): StackTree {
  const { file } = stacks[0]!.template;
  const resources = stacks
    .flatMap(({ template }) => template.root.get("Resources").entries)
    .map((resource) => `${resource.key} ${resource.get("Type").text}`);
  const words = toWords(getStem(file));
  const hasNetwork = !SITE.test(words) && resources.some((resource) => resource.endsWith(" AWS::EC2::VPC"));
  return { stacks, file, resources: new Set(resources), hasNetwork, isCopy: COPY.test(words) };
}

/** The templates of several services often have the same logical IDs too, but they share one network. */
const mayBeAlternatives = (a: StackTree, b: StackTree): boolean =>
  (a.hasNetwork && b.hasNetwork) ||
  a.isCopy ||
  getStem(a.file) === getStem(b.file) ||
  extendsName(a, b) ||
  extendsName(b, a);

/** Whether a root is named after another, and both nest stacks, as `shop-existing-vpc.yaml` and `shop.yaml` may. */
const extendsName = (a: StackTree, b: StackTree): boolean =>
  a.stacks.length > 1 &&
  b.stacks.length > 1 &&
  !SITE.test(toWords(getStem(a.file))) &&
  getStem(a.file).startsWith(`${getStem(b.file)}-`);

/** Of several alternatives, the one to read is no copy, has a parameter file, and has the most resources. */
const compareTrees = (a: StackTree, b: StackTree): number =>
  Number(a.isCopy) - Number(b.isCopy) ||
  Number(!a.stacks[0]!.template.parameters) - Number(!b.stacks[0]!.template.parameters) ||
  b.resources.size - a.resources.size ||
  a.file.length - b.file.length;

/**
 * Keeps one of the root templates in a folder that are versions of the same system, which is when most of their
 * resources have the same logical ID and type.
 * @param trees each root stack, followed by those that it nests.
 */
export function dropAlternativeStacks(trees: readonly (readonly Stack[])[], notes: ImportDiagnostics): Stack[] {
  const described = trees.map(describeTree);
  const dropped = new Set<StackTree>();
  for (const siblings of groupBy(described, ({ file }) => getFolder(file)).values()) {
    const kept = new Map<string, StackTree[]>();
    const stems = groupBy(siblings, ({ file }) => getStem(file));
    for (const tree of siblings.toSorted(compareTrees)) {
      const isCandidate =
        tree.hasNetwork || tree.isCopy || tree.stacks.length > 1 || stems.get(getStem(tree.file))!.length > 1;
      const shared = isCandidate ? [...tree.resources].flatMap((resource) => kept.get(resource) ?? []) : [];
      const [twin] =
        [...groupBy(shared, (other) => other)].find(
          ([other, { length }]) =>
            2 * length > (tree.isCopy ? tree.resources.size : Math.max(tree.resources.size, other.resources.size)) &&
            mayBeAlternatives(tree, other),
        ) ?? [];
      if (twin) {
        dropped.add(tree);
        const text =
          twin.file === tree.file
            ? "Further stacks of this template, which have other parameters. Only one is counted."
            : `This template, which looks like another version of ${twin.file}. To check it, pass it without that one.`;
        notes.omit({ file: tree.file, line: 1 }, text);
      } else for (const resource of tree.resources) getOrCompute(kept, resource, () => []).push(tree);
    }
  }
  return described.flatMap((tree) => (dropped.has(tree) ? [] : tree.stacks));
}
