import { formatSourceLocation, type SourceLocation } from "../../input/configFiles/configFileText.js";
import { flattenAndDropFalsy, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { groupBy, unique } from "../../kernel/collections.js";
import { getOrCompute } from "../../kernel/memoize.js";
import {
  heading,
  list,
  muted,
  paragraph,
  preformatted,
  type Section,
  titledSection,
} from "../../report/format/document.js";
import { measureLine, wrapInline } from "../../report/format/wrapInline.js";
import type { ConfigReview } from "../../results/configImportAndReviewSchemas.js";
import type { EndToEndReview } from "../../results/systemReviewSchemas.js";
import { formatDistinctNames, joinDistinctNames } from "../model/listHelpers.js";
import { getFolder } from "../model/paths.js";
import { formatDowntime, formatSeconds } from "./findingText.js";
import { formatNames } from "./nameLists.js";

type Edge = EndToEndReview["dependencies"][number];

/** An entry point or an edge, at its place in the dependency tree. */
interface TreeNode {
  readonly name: string;
  readonly link: EndToEndReview["entryPoints"][number] | Edge;
  readonly isOptional: boolean;
  /** What the downtime column shows. */
  figure: string;
  /** The earlier node of the same service, which shows its figure and its dependencies. */
  readonly first: TreeNode | undefined;
  /** The number of later edges to the same service. */
  repeats: number;
  readonly children: TreeNode[];
}

/** Whether an entry point is probably not for the public, and so is drawn after the others. */
const isInternal = ({ name, basis }: EndToEndReview["entryPoints"][number]): boolean =>
  basis === "nodePort" || basis === "uncalled" || /\b(?:internal|private|admin)\b/.test(name);

/**
 * Arranges the graph as requests travel: a proxy stands in front of the entry points that need it, and the host of all
 * containers stands once, at the end.
 */
function arrangeForReading({ entryPoints, dependencies }: EndToEndReview) {
  const outgoing = groupBy(dependencies, ({ from }) => from);
  const routes = new Set<Edge>();
  const reversed: Edge[] = [];
  const fronts = entryPoints
    .toSorted((a, b) => Number(isInternal(a)) - Number(isInternal(b)))
    .map((entry) => {
      const route = outgoing.get(entry.name)?.find(({ kind, hard }) => hard && kind === "proxy");
      if (!route) return entry;
      routes.add(route);
      reversed.push({ ...route, from: route.to, to: route.from, fallbacks: [], evidence: entry.evidence });
      return { ...entry, name: route.to, evidence: "receives users' requests" };
    });
  const edges = [...reversed, ...dependencies.filter((edge) => !routes.has(edge) && edge.kind !== "host")];
  return {
    fronts: [...groupBy(fronts, ({ name }) => name).values()].map(([first]) => first),
    edges: groupBy(edges, ({ from }) => from),
    toHost: dependencies.filter(({ kind }) => kind === "host"),
  };
}

/** Builds the tree below each entry point, and counts the nodes. */
function buildTrees(
  endToEnd: EndToEndReview,
  formatFigure: (name: string) => string,
): { roots: TreeNode[]; size: number } {
  const { fronts, edges, toHost } = arrangeForReading(endToEnd);
  const seen = new Map<string, TreeNode>();
  let size = 0;
  const visit = (name: string, link: TreeNode["link"]): TreeNode => {
    const edge = "hard" in link ? link : undefined;
    const isOptional = edge?.hard === false;
    const key = JSON.stringify([name, isOptional, edge?.fallbacks ?? []]);
    const first = seen.get(key);
    const figure = isOptional ? "optional" : first ? "see above" : formatFigure(name);
    const node: TreeNode = { name, link, isOptional, figure, first, repeats: 0, children: [] };
    size++;
    if (edge && first) first.repeats++;
    if (first) return node;
    seen.set(key, node);
    const alternatives = isOptional ? [] : [name, ...(edge?.fallbacks ?? [])];
    const needed = alternatives.flatMap((from) => edges.get(from) ?? []);
    // A service and its fallbacks often have the same figure and needs. Otherwise, each has its own branch.
    const distinct = [...groupBy(needed, ({ to, hard, fallbacks }) => JSON.stringify([to, hard, fallbacks])).values()];
    const isSplit =
      distinct.some(({ length }) => length < alternatives.length) ||
      alternatives.some((one) => formatFigure(one) !== figure);
    if (isSplit) node.figure = "see below";
    else if (alternatives.length > 1 && figure !== "unknown") node.figure = `${figure} each`;
    node.children.push(
      ...(isSplit
        ? alternatives.map((one) => visit(one, { ...edge!, fallbacks: [], evidence: "one of these is enough" }))
        : distinct.map(([child]) => visit(child.to, child))),
    );
    return node;
  };
  const roots = fronts.map((entry) => visit(entry.name, entry));
  const needed = new Set(endToEnd.services.flatMap(({ name, isNeeded }) => (isNeeded ? name : [])));
  const host = toHost.find(({ from }) => needed.has(from));
  if (host) roots.push(visit(host.to, { ...host, evidence: "every container runs on it" }));
  return { roots, size };
}

/** A line of the dependency tree. */
interface TreeRow {
  /** The branch characters before the name, and those that continue them on further lines. */
  readonly branch: string;
  readonly continuation: string;
  readonly name: string;
  /** The services that it stands for. */
  readonly names: readonly string[];
  readonly figure: string;
  readonly at: SourceLocation;
  readonly evidence: string;
  /** Whether the row would mislead without its evidence: it is assumed, or stands for more than it shows. */
  readonly isEssential: boolean;
}

/** Deeper levels are not indented further. */
const MAX_INDENT_LEVELS = 10;
/** Without `--details`, the services that are repeated this often share a row. In a long tree, all repeated ones do. */
const MIN_FOLDED_REPEATS = 3;
const LONG_TREE_ROWS = 10;
/** A tree that is still long is replaced by this many services with the most impact. */
const MAX_RANKED_ROWS = 5;
/** A service that repeats this many dependencies of an earlier one, and has no others, refers to that one instead. */
const MIN_SUMMARIZED_NEEDS = 5;

/** Maps each service that only repeats the dependencies of an earlier one to that one. */
function findSameNeeds(roots: readonly TreeNode[], isFolded: (node: TreeNode) => boolean): Map<TreeNode, TreeNode> {
  const byNeeds = new Map<string, TreeNode>();
  const sameNeeds = new Map<TreeNode, TreeNode>();
  const visit = (node: TreeNode): void => {
    const needs = node.children.map((child) => `${formatAlternatives(child)} ${child.isOptional}`).sort();
    const first = getOrCompute(byNeeds, needs.join(), () => node);
    if (first !== node && needs.length >= MIN_SUMMARIZED_NEEDS && node.children.every(isFolded))
      sameNeeds.set(node, first);
    node.children.forEach(visit);
  };
  roots.forEach(visit);
  return sameNeeds;
}

/** @param minFolded the number of repeats from which a service shares one row with the others that its caller repeats. */
function listTreeRows(roots: readonly TreeNode[], minFolded: number): TreeRow[] {
  const isFolded = ({ first }: TreeNode): boolean => first !== undefined && first.repeats >= minFolded;
  const sameNeeds = findSameNeeds(roots, isFolded);
  const listRows = (nodes: readonly TreeNode[], branch: string, inner: string): TreeRow[] => {
    const [{ link, figure, children }, other] = nodes as [TreeNode, TreeNode?];
    const earlier = sameNeeds.get(nodes[0]!);
    const shown = earlier ? [] : children;
    const groups = [
      ...groupBy(
        shown.filter((child) => !isFolded(child)),
        (child) => (sameNeeds.has(child) ? `${sameNeeds.get(child)!.name} ${child.figure}` : child),
      ).values(),
      ...groupBy(shown.filter(isFolded), (child) => child.isOptional).values(),
    ];
    const row: TreeRow = {
      branch,
      continuation: inner + (groups.length > 0 ? "│" : ""),
      name: formatDistinctNames(nodes.map(formatAlternatives)),
      names: nodes.map((node) => node.name),
      figure,
      at: link,
      evidence: `(${link.evidence}${other ? `, and ${nodes.length - 1} more` : ""})${earlier ? `; same dependencies as ${earlier.name}` : ""}`,
      isEssential: Boolean(other ?? earlier) || ("isAssumed" in link && link.isAssumed),
    };
    const base = inner.slice(0, 3 * (MAX_INDENT_LEVELS - 1));
    return [
      row,
      ...groups.flatMap((group, i) =>
        i < groups.length - 1
          ? listRows(group, `${base}├─ `, `${base}│  `)
          : listRows(group, `${base}└─ `, `${base}   `),
      ),
    ];
  };
  return roots.flatMap((root) => listRows([root], "", ""));
}

const formatAlternatives = ({ name, link }: TreeNode): string =>
  joinWithAnd([name, ...("fallbacks" in link ? link.fallbacks : [])], "or");

const measure = (text: string): number => measureLine([{ text }]);
const padEnd = (text: string, width: number): string => text + " ".repeat(Math.max(0, width - measure(text)));
const wrapPlain = (text: string, width: number): string[] =>
  wrapInline(text, width).map((line) => line.map((span) => span.text).join(""));

/** Returns the deepest folder that holds all these files, with a final slash, or else an empty string. */
function findCommonFolder(files: readonly string[]): string {
  for (let folder = getFolder(files[0]!); !/^(?:[./]?|\/dev)$/.test(folder); folder = getFolder(folder))
    if (files.every((file) => file.startsWith(`${folder}/`))) return `${folder}/`;
  return "";
}

const MAX_REPEATED_FOLDER_WIDTH = 24;

/**
 * Draws the rows with the evidence in a third column or, if that does not fit, on lines of its own. If whole paths do
 * not fit, or their common folder is long, the header names that folder.
 * @param column the header of the figures.
 * @param isDetailed whether to keep evidence that needs a second line.
 */
function drawTree(body: readonly TreeRow[], column: string, width: number, isDetailed: boolean): string[] {
  const widest = (title: string, getText: (row: TreeRow) => string): number =>
    body.reduce((max, row) => Math.max(max, measure(getText(row))), measure(title));
  const figureWidth = widest(column, ({ figure }) => figure);
  const nameWidth = Math.min(
    widest("Service", ({ branch, name, names }) => branch + (names[1] ? "" : name)),
    width - figureWidth - 4,
  );
  const margin = nameWidth + figureWidth + 4;
  const excess = margin + widest("Found at", ({ at }) => formatSourceLocation(at)) - (width - 2);
  const common = findCommonFolder(body.map(({ at }) => at.file));
  const folder = excess > 0 || measure(common) > MAX_REPEATED_FOLDER_WIDTH ? common : "";
  const isBeside = excess <= measure(folder);
  const drawRow = (
    { branch, continuation, name, figure }: Omit<TreeRow, "at" | "evidence" | "names" | "isEssential">,
    evidence: string,
  ) => {
    const [first = "", ...more] = wrapPlain(name, nameWidth - branch.length);
    const head = `${padEnd(branch + first, nameWidth)}  ${figure.padStart(figureWidth)}  `;
    const indent = isBeside ? margin : Math.max(continuation.length, branch.length) + 2;
    const lines = evidence ? wrapPlain(evidence, width - 2 - indent) : [];
    const names = [head, ...more.map((text) => padEnd(continuation, branch.length) + text)];
    return [
      ...names.map((text) => (isBeside ? padEnd(text, margin) + (lines.shift() ?? "") : text)),
      ...lines.map((text) => padEnd(continuation, indent) + text),
    ];
  };
  return [
    ...(folder ? wrapPlain(`Files are in ${folder}`, width - 2) : []),
    ...drawRow({ branch: "", continuation: "", name: "Service", figure: column }, isBeside ? "Found at" : ""),
    ...body.flatMap((row) => {
      const place = formatSourceLocation(row.at).slice(folder.length);
      const lines = drawRow(row, `${place} ${row.evidence}`);
      return isDetailed || lines.length === 1 || row.isEssential ? lines : drawRow(row, place);
    }),
  ].map((line) => `  ${line}`.trimEnd());
}

/** Lists in a sentence what the downtime leaves out, if anything, with the services grouped by the reason. */
function describeUncounted(endToEnd: EndToEndReview, isDetailed: boolean): string | undefined {
  const { services, dependencies, backgroundWork, otherUses, questions, unmodeled } = endToEnd;
  const needed = new Set([...services.filter(({ isNeeded }) => isNeeded), ...unmodeled].map(({ name }) => name));
  const optional = new Set(dependencies.flatMap(({ from, to, hard }) => (needed.has(from) && !hard ? to : [])));
  const workers = new Set(backgroundWork.map(({ name }) => name));
  const callers = groupBy(dependencies, ({ to }) => to);
  const explain = ({ name, role, status }: EndToEndReview["services"][number]): string => {
    if (status === "unconfirmed") return workers.has(name) ? "background work, unconfirmed" : "unconfirmed";
    if (workers.has(name)) return "background work";
    if (role || optional.has(name) || !callers.has(name)) return role ?? "optional";
    return `used only by ${formatNames(
      callers.get(name)!.map(({ from }) => from),
      isDetailed,
    )}`;
  };
  const uncounted = services.filter(({ name, isNeeded }) => !isNeeded && !(isDetailed && workers.has(name)));
  const isUnasked = ({ file, line }: SourceLocation): boolean =>
    !questions.some((one) => one.isOutside && one.file === file && one.line === line);
  const others = isDetailed ? 0 : unique(otherUses.filter(isUnasked).map(({ evidence }) => evidence)).length;
  const parts = flattenAndDropFalsy<string>(
    [...groupBy(uncounted, explain)].map(([reason, group]) => {
      const names = group.map(({ name }) => name);
      return `${formatNames(names, isDetailed)} (${reason})`;
    }),
    others > 0 && `${others} possible ${others > 1 ? "dependencies" : "dependency"} in settings and permissions`,
  );
  return parts[0] && `Not counted: ${parts.join("; ")}.`;
}

/** Says, in place of the tree, which services the single figures count, those with the most impact first. */
export function buildCountedSection(endToEnd: EndToEndReview): Section {
  const counted = endToEnd.services
    .filter(({ isNeeded }) => isNeeded)
    .sort((a, b) => Math.round(b.impactPerYear ?? 0) - Math.round(a.impactPerYear ?? 0))
    .map(({ name }) => name);
  const sentences = flattenAndDropFalsy(
    `Counted: ${formatDistinctNames(counted)}.`,
    describeUncounted(endToEnd, false),
  );
  return [paragraph(sentences.join(" "), { indent: 2 })];
}

/** Lists the workers and event-driven functions, with one line for those that use the same services. */
function buildBackgroundSection({ backgroundWork }: EndToEndReview): Section {
  if (backgroundWork.length === 0) return [];
  const folder = findCommonFolder(backgroundWork.map(({ file }) => file));
  const groups = [...groupBy(backgroundWork, ({ uses }) => uses.toSorted().join()).values()];
  const lines = groups.map((group) => {
    const [first, other] = group;
    const where = other ? "" : ` (${formatSourceLocation(first).slice(folder.length)})`;
    const uses = first.uses.length > 0 ? joinDistinctNames(first.uses) : "nothing that the files show";
    return `${joinDistinctNames(group.map(({ name }) => name))}${where} ${other ? "use" : "uses"} ${uses}`;
  });
  return titledSection(
    "Background work, which does not count toward the downtime",
    ...(folder && groups.some((group) => group.length === 1)
      ? [paragraph(`Files are in ${folder}`, { indent: 2 })]
      : []),
    list(lines),
  );
}

/** Lists what the needed services use besides each other, with one line for the services that use the same. */
function buildOtherUsesSection({ otherUses }: EndToEndReview): Section {
  if (otherUses.length === 0) return [];
  const folder = findCommonFolder(otherUses.map(({ file }) => file));
  const describe = (uses: EndToEndReview["otherUses"]): string => {
    const distinct = [...groupBy(uses, ({ evidence }) => evidence).values()].map(([first]) => first);
    const byFile = [...groupBy(distinct, ({ file }) => file)].map(([file, same]) =>
      [
        ...groupBy(
          same.toSorted((a, b) => a.line - b.line),
          ({ line }) => line,
        ),
      ]
        .map(
          ([line, group], i) =>
            `${group.map(({ evidence }) => evidence).join(", ")} (${i === 0 ? file.slice(folder.length) : ""}:${line})`,
        )
        .join(", "),
    );
    return `${joinDistinctNames(uses.map(({ from }) => from))}: ${byFile.join("; ")}`;
  };
  const alike = groupBy([...groupBy(otherUses, ({ from }) => from).values()], (uses) =>
    uses.map(({ evidence }) => evidence).join(),
  );
  const groups = [...alike.values()].map((same) => same.flat());
  return titledSection(
    "Possible dependencies in settings and permissions, which are not counted",
    ...(folder ? [paragraph(`Files are in ${folder}`, { indent: 2 })] : []),
    list(groups.map(describe)),
  );
}

/**
 * Builds the tree of what the entry points need, and the list of the services that they do not need.
 * @param isDetailed whether every edge has its own row.
 */
export function buildDependencySections(
  endToEnd: EndToEndReview,
  services: ConfigReview["services"],
  isDetailed: boolean,
): Section[] {
  const impacts = new Map(endToEnd.services.map(({ name, impactPerYear }) => [name, impactPerYear]));
  const alone = new Map(services.map(({ name, downtimePerYear }) => [name, downtimePerYear]));
  const guessed = new Set(
    endToEnd.services.flatMap(({ name, role, status }) => (role || status !== "optional" ? name : [])),
  );
  const hasImpacts = endToEnd.downtimePerYear !== null;
  const { roots, size } = buildTrees(endToEnd, (name) => {
    const impact = impacts.get(name);
    const downtime = alone.get(name);
    return impact !== undefined
      ? formatSeconds(impact)
      : downtime && !hasImpacts
        ? formatDowntime(downtime)
        : "unknown";
  });
  const minFolded = isDetailed ? Number.POSITIVE_INFINITY : size > 2 * LONG_TREE_ROWS ? 1 : MIN_FOLDED_REPEATS;
  const rows = listTreeRows(roots, minFolded);
  const isRanked = !isDetailed && rows.length > LONG_TREE_ROWS;
  const getImpact = ({ names }: TreeRow): number => impacts.get(names[0]!) ?? 0;
  const needed = isRanked ? rows.filter(({ figure }) => !/^(?:optional|see )/.test(figure)) : rows;
  const shown = isRanked
    ? needed
        .toSorted((a, b) => Math.round(getImpact(b)) - Math.round(getImpact(a)))
        .slice(0, MAX_RANKED_ROWS)
        .map((row) => ({ ...row, branch: "", continuation: "" }))
    : rows;
  const optional = new Set(rows.flatMap(({ names, figure }) => (figure === "optional" ? names : [])));
  const uncounted = describeUncounted(endToEnd, isDetailed);
  const legend = flattenAndDropFalsy<string>(
    hasImpacts
      ? "Impact is the end-to-end downtime avoided if the service never failed."
      : "Each figure is for that service alone, without its dependencies.",
    isRanked && "--details draws the whole tree.",
    services.some(({ values }) => /^azure-/.test(String(values.managed))) &&
      "Azure's multi-tenant services are estimated from their SLAs, which gives more downtime than the outage records used for AWS and Google Cloud.",
    isDetailed && [
      ...(optional.size === 0
        ? []
        : endToEnd.dependencies.every(({ hard, basis, to }) => hard || basis === "settings" || !guessed.has(to))
          ? ["Optional means that requests succeed without it."]
          : [
              "Optional means that hasim assumes that requests succeed without it, judging by the kind of service and how it is used.",
            ]),
      "To add or remove a dependency, write a hasim.yaml (see hasim help check).",
    ],
  );
  const title = endToEnd.hasOnlyStores ? "Data stores" : "What users depend on";
  return [
    flattenAndDropFalsy(
      rows.length > 0 && [
        heading(isRanked ? `${title}: the worst ${shown.length} of ${needed.length}` : title),
        preformatted((width) => drawTree(shown, hasImpacts ? "Impact/yr" : "Down/year", width, isDetailed)),
        paragraph(muted(legend.join(" ")), { indent: 2 }),
      ],
      uncounted !== undefined && paragraph(uncounted, { indent: 2 }),
    ),
    ...(isDetailed ? [buildBackgroundSection(endToEnd), buildOtherUsesSection(endToEnd)] : []),
  ];
}
