import type { FailureDomainFields } from "../../../cluster/failureDomains/sitesSection.js";
import { flattenAndDropFalsy, formatCountWithNoun } from "../../../input/format/wordingHelpers.js";
import { formatCandidate } from "../../designs/candidateNames.js";
import { type DesignFeature, isPlacement } from "../../designs/choices/designFeature.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import { describeFeature, formatFeature } from "../../designs/settingLabels.js";
import type { ServiceAlone } from "./serviceAlone.js";
import { isEqual } from "./serviceOption.js";
import { getDomainKind, listOccupiedDomains } from "./servicePlacement.js";

/** Lists what distinguishes a design from today's, in phrases: ["add a third node", "spread over 3 zones"]. */
export function describeDesign(service: ServiceAlone, candidate: PlanCandidate): string[] {
  const { today, document } = service;
  const before = listOccupiedDomains(document);
  const after = listOccupiedDomains(candidate.changes);
  const kind = getDomainKind(after.at(-1) ?? { name: "" });
  const wider = after.length > Math.max(1, before.length) && formatCountWithNoun(after.length, kind);
  const details = listNamedFeatures(service, candidate);
  if (isNewDesign(service, candidate)) {
    const hasNothingToRestore = candidate.design.recoveryPoint === "backup" && candidate.scenario.state === "stateless";
    const name = hasNothingToRestore ? "rebuild instead of repair" : formatCandidate({ ...candidate, features: [] });
    return [wider ? `${name} in ${wider}` : name, ...details.map(formatFeature)];
  }
  const added = candidate.nodes - today.nodes;
  const isRebalanced = added === 0 && after.length > 0 && !isEqual(sortCounts(before), sortCounts(after));
  return flattenAndDropFalsy(
    added > 0 && describeAddition(added, candidate.nodes, "node"),
    added < 0 && `reduce to ${candidate.nodes} nodes`,
    wider ? `spread over ${wider}` : isRebalanced && `spread evenly over its ${kind}s`,
    details.map((detail) =>
      SAFEGUARDS.includes(detail.kind) ? `add ${describeFeature(detail)}` : formatFeature(detail),
    ),
  );
}

/** Whether a design replaces today's. Designs that share spares among services differ only in how many they have. */
export const isNewDesign = ({ today }: ServiceAlone, candidate: PlanCandidate): boolean =>
  candidate.architecture !== today.architecture && today.design.model.services.count === 1;

/** Lists the features of a design that its label names. Today's design or the rest of the label implies the others. */
export function listNamedFeatures(service: ServiceAlone, candidate: PlanCandidate): DesignFeature[] {
  const { today, document } = service;
  const isNew = isNewDesign(service, candidate);
  const isImplied = (feature: DesignFeature): boolean =>
    isPlacement(feature) ||
    (feature.kind === "spares" && feature.count > 1) ||
    (feature.kind === "platform" && today.scenario.platform !== undefined) ||
    (feature.kind === "replication" && (document.replication !== undefined || (isNew && feature.mode === "sync")));
  return candidate.features.filter((feature) => !isImplied(feature));
}

const SAFEGUARDS: readonly DesignFeature["kind"][] = ["witness", "thirdSiteWitness", "fencing"];

const sortCounts = (domains: readonly FailureDomainFields[]): number[] =>
  domains.map(({ nodes = 0 }) => nodes).sort((a, b) => a - b);

const ORDINALS = ["second", "third", "fourth", "fifth", "sixth"];

/** Words an addition: "add a third node", "add 2 nodes (5 in total)". */
export function describeAddition(added: number, total: number, noun: string): string {
  const ordinal = added === 1 ? ORDINALS[total - 2] : undefined;
  return ordinal ? `add a ${ordinal} ${noun}` : `add ${formatCountWithNoun(added, noun)} (${total} in total)`;
}
