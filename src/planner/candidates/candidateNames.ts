import { formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import type { CandidateIdentity } from "../../results/planResultSchema.js";
import { formatOperatingPractices } from "../environment/operatingPractices.js";

/** Describes a candidate, as in "5 × active-passive of 2 nodes, four-hour repair". */
export function formatCandidate(candidate: CandidateIdentity): string {
  const { practices = [] } = candidate;
  const adopted =
    practices.length > MAX_NAMED_PRACTICES ? `${practices.length} practices` : formatOperatingPractices(practices);
  return practices.length === 0
    ? formatCandidateWithoutPractices(candidate)
    : `${formatCandidateWithoutPractices(candidate)}, plus ${adopted}`;
}

/** More practices than this are counted, not named. */
const MAX_NAMED_PRACTICES = 2;

/** Describes a candidate as an alternative to another. If only their practices differ, it names just the difference. */
export function formatAlternativeCandidate(candidate: CandidateIdentity, other: CandidateIdentity): string {
  const [own = [], others = []] = [candidate.practices, other.practices];
  const added = own.filter((name) => !others.includes(name));
  const dropped = others.filter((name) => !own.includes(name));
  if (
    added.length + dropped.length === 0 ||
    formatCandidateWithoutPractices(candidate) !== formatCandidateWithoutPractices(other)
  )
    return formatCandidate(candidate);
  if (added.length === 0) return `the same cluster without ${formatOperatingPractices(dropped)}`;
  return `the same cluster with ${formatOperatingPractices(added)}${dropped.length > 0 ? ` instead of ${formatOperatingPractices(dropped)}` : ""}`;
}

/** Describes a candidate without its practices. */
export function formatCandidateWithoutPractices({
  architecture,
  nodes,
  copies,
  repairContract,
  settings,
}: CandidateIdentity): string {
  const count = formatCountWithNoun(nodes, "node");
  const what = copies > 1 ? `${copies} × ${architecture} of ${count}` : `${architecture} of ${count}`;
  const more = [settings, repairContract === null ? null : `${repairContract} repair`];
  return [what, ...more.filter((text) => text !== null)].join(", ");
}

/** Formats the progress message that names the best candidate so far. */
export const formatBestCandidateProgress = (candidate: CandidateIdentity): string =>
  `best so far: ${formatCandidate(candidate)}`;

/** Turns a phrase into an id: "in 2 regions, synchronous copy" becomes `in-2-regions-synchronous-copy`. */
export const slugifyPhrase = (text: string): string => text.replaceAll(/,? /g, "-");
