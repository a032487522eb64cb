import { type FieldPathSegment, formatFieldPath, type ValidationFinding } from "../input/diagnostics/inputProblem.js";
import { isObject, listEntries, sumBy } from "../kernel/collections.js";

type Path = readonly FieldPathSegment[];
type Block = Record<string, unknown>;

/** The field that a node's `mtbf` stands for. The preset `hardware` adds no repair time of its own, so `mttr` applies. */
export const NODE_MTBF_PATH = ["node", "failures", "hardware", "mtbf"] as const;

/** A document without the shorthand keys `mtbf`, `node.mtbf` and `node.mttr`. */
export interface ExpandedNodeShorthand {
  readonly data: unknown;
  /** Their paths refer to the document before the expansion. */
  readonly findings: readonly ValidationFinding[];
  /** Converts a path in `data` to the path before the expansion. */
  sourcePath(path: Path): Path;
}

interface Expansion {
  readonly findings: ValidationFinding[];
  readonly moves: { readonly from: Path; readonly to: Path }[];
}

const createSingleFailureMode = (mtbf: unknown) => ({ hardware: { mtbf, mttrIsOutage: true } });

const isBlock = (value: unknown): value is Block => isObject(value) && !Array.isArray(value);

/**
 * Expands `mtbf` (at the top level or under `node`) to a single failure mode, and moves `node.mttr` to the top level.
 * Does the same in each cluster and pool of a stack. The document's spelling must be normalized.
 */
export function expandNodeShorthand(data: unknown): ExpandedNodeShorthand {
  const expansion: Expansion = { findings: [], moves: [] };
  let expanded = expandCluster(data, [], expansion);
  for (const key of ["services", "pools"]) {
    if (!isBlock(expanded) || !isBlock(expanded.stack) || !isBlock(expanded.stack[key])) continue;
    const entries = Object.entries(expanded.stack[key]).map(([name, entry]) => [
      name,
      isBlock(entry) && "pool" in entry ? entry : expandCluster(entry, ["stack", key, name], expansion),
    ]);
    expanded = { ...expanded, stack: { ...expanded.stack, [key]: Object.fromEntries(entries) } };
  }
  const sourcePath = (path: Path): Path => {
    const move = expansion.moves.find(({ to }) => to.every((segment, i) => path[i] === segment));
    return move ? [...move.from, ...path.slice(move.to.length)] : path;
  };
  return { data: expanded, findings: expansion.findings, sourcePath };
}

function expandCluster(cluster: unknown, path: Path, { findings, moves }: Expansion): unknown {
  if (!isBlock(cluster)) return cluster;
  const { mtbf: outerMtbf, node = {}, ...others } = cluster;
  if (!isBlock(node)) return cluster;
  const { mtbf = outerMtbf, mttr, ...nodeFields } = node;
  if (mtbf === undefined && mttr === undefined) return cluster;
  const reject = (at: Path, message: string) => findings.push({ path: [...path, ...at], message, at: "key" });
  const move = (from: Path, to: Path) => moves.push({ from: [...path, ...from], to: [...path, ...to] });
  const repeatsOuter = (key: string) => reject(["node", key], `${key} is also set outside node; keep one of them`);
  if (mttr !== undefined && others.mttr !== undefined) repeatsOuter("mttr");
  else if (mttr !== undefined) {
    others.mttr = mttr;
    move(["node", "mttr"], ["mttr"]);
  }
  if (node.mtbf !== undefined && outerMtbf !== undefined) repeatsOuter("mtbf");
  const source = node.mtbf === undefined ? ["mtbf"] : ["node", "mtbf"];
  const conflict = others.nodeClasses !== undefined ? "nodeClasses" : nodeFields.failures && "node.failures";
  if (mtbf !== undefined && conflict)
    reject(source, `cannot be combined with ${conflict}; give each failure mode there its own mtbf`);
  else if (mtbf !== undefined) {
    nodeFields.failures = createSingleFailureMode(mtbf);
    move(source, NODE_MTBF_PATH);
  }
  return Object.keys(nodeFields).length > 0 ? { ...others, node: nodeFields } : others;
}

/** Returns a cluster whose nodes have one failure mode with this MTBF, in place of any that it had. */
export function replaceFailureModes(cluster: unknown, mtbf: unknown): Block {
  const { nodeClasses, ...others } = isBlock(cluster) ? cluster : ({} as Block);
  const nodes = sumBy(listEntries(nodeClasses), ([, nodeClass]) => Number(Object(nodeClass).count));
  return { ...(nodes > 0 && { nodes }), ...others, node: { failures: createSingleFailureMode(mtbf) } };
}

/** Lists the failure modes that `replaceFailureModes` would discard. A lone MTBF that it overrides does not count. */
export function listReplacedFailureModes(cluster: unknown): string[] {
  const { node, nodeClasses } = Object(cluster) as Block;
  const modes = [node, ...listEntries(nodeClasses).map(([, nodeClass]) => nodeClass)].flatMap((owner) =>
    listEntries(Object(owner).failures),
  );
  const fields = modes.flatMap(([name, mode]) => listEntries(mode).map(([key]) => formatFieldPath([name, key])));
  const isLoneMtbf = modes.length === 1 && fields.every((field) => /^hardware\.(mtbf|mttrIsOutage)$/.test(field));
  return isLoneMtbf ? [] : [...new Set(modes.map(([name]) => name))];
}
