import { counted } from "../../input/format/said.js";
import type { CandidateName } from "../../results/plan.js";
import { formatPractices } from "../environment/practices.js";

/** Describes a candidate, as in "5 × active-passive of 2 nodes, four-hour repair". */
export function nameOf(candidate: CandidateName): string {
  const { practices = [] } = candidate;
  const adopted = practices.length > MAX_NAMED ? `${practices.length} practices` : formatPractices(practices);
  return practices.length === 0 ? nameCluster(candidate) : `${nameCluster(candidate)}, plus ${adopted}`;
}

/** More practices than this are counted, not named. */
const MAX_NAMED = 2;

/** Describes a candidate as an alternative to another. If only their practices differ, it names just the difference. */
export function nameBeside(candidate: CandidateName, other: CandidateName): string {
  const [own = [], others = []] = [candidate.practices, other.practices];
  const added = own.filter((name) => !others.includes(name));
  const dropped = others.filter((name) => !own.includes(name));
  if (added.length + dropped.length === 0 || nameCluster(candidate) !== nameCluster(other)) return nameOf(candidate);
  if (added.length === 0) return `the same cluster without ${formatPractices(dropped)}`;
  return `the same cluster with ${formatPractices(added)}${dropped.length > 0 ? ` instead of ${formatPractices(dropped)}` : ""}`;
}

/** Describes a candidate without its practices. */
export function nameCluster({ architecture, nodes, copies, repairContract, settings }: CandidateName): string {
  const count = counted(nodes, "node");
  const what = copies > 1 ? `${copies} × ${architecture} of ${count}` : `${architecture} of ${count}`;
  const more = [settings, repairContract === null ? null : `${repairContract} repair`];
  return [what, ...more.filter((words) => words !== null)].join(", ");
}

/** Formats the progress message that names the best candidate so far. */
export const bestSoFar = (candidate: CandidateName): string => `best so far: ${nameOf(candidate)}`;

/** Turns a phrase into an id: "in 2 regions, synchronous copy" becomes `in-2-regions-synchronous-copy`. */
export const dashed = (words: string): string => words.replaceAll(/,? /g, "-");
