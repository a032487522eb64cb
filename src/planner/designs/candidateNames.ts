import { findArchitecture } from "../../architectures/registry.js";
import { runsSingleJob } from "../../cluster/architectureTraits.js";
import { formatInteger } from "../../input/format/numbers.js";
import { joinWithAnd } from "../../input/format/wordingHelpers.js";
import type { CandidateIdentity } from "../../results/planResultSchema.js";
import { formatOperatingPractices } from "../request/environment/operatingPractices.js";
import { type DesignFeature, isBackupProtection, isPlacement, isRecovery } from "./choices/designFeature.js";
import {
  describeFeature,
  describeRepairContract,
  formatFeature,
  formatRepairContract,
  formatSettingsLabel,
  getFeatures,
  subtractFeatures,
} from "./settingLabels.js";

/** A candidate, or its identity in a result. If it has `features`, they are named instead of `settings`. */
type Design = Omit<CandidateIdentity, "id"> & { readonly features?: readonly DesignFeature[] };

/**
 * Names a candidate for a table or a title: "2-node active-passive, in 2 racks, 4-hour hardware support".
 * @param reference if given, the repair contract and the practices are named only where they differ from its own.
 */
export const formatCandidate = (candidate: Design, reference?: Design): string =>
  [formatDesignName(candidate), ...listDetails(candidate, reference)].join(", ");

/** Names the architecture and size of a candidate: "2-node active-passive", "5 × single server". */
function formatDesignName(candidate: Design): string {
  const { name } = describeDesign(candidate);
  return candidate.copies > 1 ? `${formatInteger(candidate.copies)} × ${name}` : name;
}

/**
 * Names a candidate within a sentence: "a 2-node active-passive cluster (in 2 racks, 4-hour hardware support) and a pilot light".
 * @param reference if given, the repair contract and the practices are named only where they differ from its own.
 */
export function describeCandidate(candidate: Design, reference?: Design): string {
  const { one, many } = describeDesign(candidate);
  const recovery = getFeatures(candidate).filter(isRecovery);
  const details = listDetails(
    { ...candidate, features: subtractFeatures(getFeatures(candidate), recovery) },
    reference,
  );
  const noun = candidate.copies > 1 ? `${formatInteger(candidate.copies)} ${many}` : one;
  return joinWithAnd([
    details.length === 0 ? noun : `${noun} (${details.join(", ")})`,
    ...recovery.map(describeFeature),
  ]);
}

/**
 * Names an alternative to the recommendation within a sentence. If it has the same architecture and size, only the
 * differences are named: "the same design with 4-hour hardware support".
 */
export function describeAlternative(candidate: Design, recommended: Design): string {
  if (!haveSameShape(candidate, recommended)) return describeCandidate(candidate, recommended);
  const own = getFeatures(candidate);
  const others = getFeatures(recommended);
  const added = subtractFeatures(own, others);
  const dropped = subtractFeatures(others, own);
  // A cluster that is spread out instead of having a place of recovery is another design, as is one that recovers otherwise.
  if (added.some(isPlacement) && dropped.some(({ kind }) => kind === "recovery")) return describeCandidate(candidate);
  if (added.some(isRecovery) && dropped.some((one) => isRecovery(one) || isPlacement(one)))
    return describeCandidate(candidate, recommended);
  // A cluster that the plan has not spread out has no placement among its features.
  const placement = added.find(isPlacement) ?? dropped.filter(isPlacement).map(toColocated)[0];
  const [gains, losses] = [added, dropped].map((all) => all.filter((one) => !isPlacement(one)).map(describeFeature));
  const features = [...gains!, ...listDifferingContract(candidate, recommended).map(describeRepairContract)];
  const changes = [
    ...(placement ? [formatFeature(placement)] : []),
    ...(features.length > 0 ? [`with ${joinWithAnd(features)}`] : []),
    ...(gains!.length === 0 && losses!.length > 0 ? [`without ${joinWithAnd(losses!)}`] : []),
    ...listPracticeDetails(candidate, recommended),
  ];
  return changes.length === 0 ? describeCandidate(candidate) : `the same design ${joinWithAnd(changes)}`;
}

const haveSameShape = (a: Design, b: Design): boolean =>
  a.architecture === b.architecture && a.nodes === b.nodes && a.copies === b.copies;

const toColocated = (placement: DesignFeature): DesignFeature =>
  placement.kind === "spread" && placement.count > 1 ? { kind: "colocated", domain: placement.domain } : placement;

/** Returns the name of a design, and the noun phrases for one and for several of it. */
function describeDesign(design: Design): { name: string; one: string; many: string } {
  const { architecture, nodes } = design;
  const traits = findArchitecture(architecture);
  if (traits?.strategy === "none" && traits.defaultNodes === 1 && getFeatures(design).some(isRecovery))
    return { name: "one server", one: "one server", many: "servers" };
  if (traits?.defaultNodes === 1)
    return traits.strategy === "dr"
      ? {
          name: "backup and restore",
          one: "backup and restore on one server",
          many: "servers with backup and restore",
        }
      : { name: "single server", one: "a single server", many: "single servers" };
  if (traits?.secondSite && nodes === 2) {
    const standby = architecture.replace("-", " ");
    return {
      name: `server and ${standby}`,
      one: `one server and a ${standby}`,
      many: `servers with a ${standby} each`,
    };
  }
  const count = formatInteger(nodes);
  const isJob = traits !== undefined && runsSingleJob(traits);
  const name = `${count}-node ${architecture}${isJob ? " job" : ""}`;
  const noun = isJob ? name : `${name} cluster`;
  // Eight, eleven and eighteen begin with a vowel.
  const article = /^(8|1[18](,|$))/.test(count) ? "an" : "a";
  return { name, one: `${article} ${noun}`, many: `separate ${noun}s` };
}

const listDetails = (candidate: Design, reference: Design | undefined): string[] => [
  ...listSettingDetails(candidate, reference),
  ...listDifferingContract(candidate, reference).map(formatRepairContract),
  ...listPracticeDetails(candidate, reference),
];

/** Lists a candidate's settings. Most options have the same backup protection, so it is named only where it differs. */
function listSettingDetails(candidate: Design, reference: Design | undefined): string[] {
  const own = getFeatures(candidate);
  const protection = own.filter(isBackupProtection);
  const expected = reference ? getFeatures(reference).filter(isBackupProtection) : [];
  if (expected.length > 0 && protection.length === 0) return [...own.map(formatFeature), "backups unchanged"];
  const isAsExpected = formatSettingsLabel(protection) === formatSettingsLabel(expected);
  return (isAsExpected ? subtractFeatures(own, expected) : own).map(formatFeature);
}

const listDifferingContract = ({ repairContract }: Design, reference: Design | undefined): string[] =>
  repairContract === null || repairContract === reference?.repairContract ? [] : [repairContract];

/** More practices than this are counted, not named. */
const MAX_NAMED_PRACTICES = 2;

function listPracticeDetails({ practices: own = [] }: Design, reference: Design | undefined): string[] {
  const others = reference?.practices ?? [];
  const added = subtract(own, others);
  const dropped = subtract(others, own);
  const name = (names: readonly string[], adjective: string): string =>
    names.length > MAX_NAMED_PRACTICES ? `${names.length} ${adjective} practices` : formatOperatingPractices(names);
  if (own.length === 0 && dropped.length > 1) return ["without new practices"];
  if (own.length === 1 && added.length === 0 && dropped.length > 1)
    return [`with only ${formatOperatingPractices(own)}`];
  if (added.length === 0) return dropped.length === 0 ? [] : [`without ${name(dropped, "of the new")}`];
  const instead = dropped.length === 0 ? "" : ` instead of ${name(dropped, "of the new")}`;
  return [`with ${name(added, others.length > 0 ? "more" : "new")}${instead}`];
}

const subtract = (names: readonly string[], others: readonly string[]): string[] =>
  names.filter((name) => !others.includes(name));

/** Formats the progress message that names the best candidate so far. */
export const formatBestCandidateProgress = (candidate: Design): string => `best so far: ${formatCandidate(candidate)}`;

/** Turns a phrase into an id: "in 2 regions, synchronous copy" becomes `in-2-regions-synchronous-copy`. */
export const slugifyPhrase = (text: string): string => text.replaceAll(/,? /g, "-");

/** Returns the identity of the candidate with these features: its id, and its `settings`. */
export function identifyCandidate(
  { architecture, nodes, copies, repairContract }: Omit<CandidateIdentity, "id" | "settings">,
  features: readonly DesignFeature[],
): Omit<CandidateIdentity, "practices"> {
  const settings = formatSettingsLabel(features);
  const labels = [repairContract, settings].filter((text) => text !== null);
  const id = slugifyPhrase([copies > 1 ? `${copies}x-${architecture}` : architecture, nodes, ...labels].join("/"));
  return { id, architecture, nodes, copies, repairContract, settings };
}
