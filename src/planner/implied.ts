import type { Overrides } from "../scenario/overrides.js";
import type { Needs } from "../scenario/prices/needsSchema.js";
import type { Scenario } from "../scenario/scenario.js";
import { block, type Document } from "./document.js";

const list = (value: unknown): readonly Document[] => (Array.isArray(value) ? value.map(block) : []);

/** Infers the fields that a scenario requires but a plan request may omit. */
export const implied = (document: Document): Overrides => ({ ...nodesImplied(document), ...lossesImplied(document) });

/** An RTO or RPO for corruption implies that corruption is modeled. */
function lossesImplied({ objectives, needs, corruption }: Document): Overrides {
  const asked = [objectives, block(needs).objectives].map(block).flatMap(({ rto, rpo }) => [rto, rpo]);
  return corruption === undefined && asked.some((times) => "corruption" in block(times)) ? { corruption: "{}" } : {};
}

/**
 * Returns placeholders for the node counts, which the planner chooses itself: the total (at least two if there is a
 * network) and the count per site (by default all at the first). Empty if the document names an architecture, node
 * classes or a stack.
 */
function nodesImplied(document: Document): Overrides {
  const { sites, nodes, nodeClasses, architecture, stack } = document;
  if ([architecture, nodeClasses, stack].some((said) => said !== undefined)) return {};
  const places = list(sites);
  const counts = places
    .flatMap((place) => (place.inside === undefined ? (place.nodes ?? []) : [Number.NaN]))
    .map(Number);
  const least = BETWEEN_NODES.some((section) => document[section] !== undefined) ? 2 : 1;
  const all = Number(nodes ?? (counts.length > 0 ? counts.reduce((sum, count) => sum + count) : least));
  const known: Overrides = nodes === undefined && all > 0 ? { nodes: `${all}` } : {};
  if (counts.length > 0) return known;
  return { ...known, ...Object.fromEntries(places.map((_, i) => [`sites.${i}.nodes`, i === 0 ? `${all}` : "0"])) };
}

/** Sections that require more than one node. */
const BETWEEN_NODES = ["network", "quorum", "fencing"];

/** Returns the restore time in seconds: data size divided by restore rate. Undefined if either is missing. */
export const restoreSeconds = ({ data }: Needs): number | undefined =>
  data?.size !== undefined && data.restoreRate ? data.size / data.restoreRate : undefined;

/**
 * Applies the restore time computed from the data size to corruption and to storage loss, unless they specify their
 * own.
 */
export function restoresImplied({ needs = {}, assumptions }: Scenario): Overrides {
  const seconds = restoreSeconds(needs);
  const assumed = assumptions.filter(({ what }) => what === "corruption.restore" || what === "storage.restore");
  return seconds === undefined ? {} : Object.fromEntries(assumed.map(({ what }) => [what, `${seconds}s`]));
}
