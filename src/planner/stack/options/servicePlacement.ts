import { FACILITY_DOMAIN_KINDS } from "../../../cluster/failureDomains/failureDomainSpec.js";
import {
  countNodesInDomain,
  type FailureDomainFields,
  flattenFailureDomains,
} from "../../../cluster/failureDomains/sitesSection.js";
import type { ScenarioFields, ServiceFields } from "../../../scenario/scenarioFields.js";
import type { ServiceAlone } from "./serviceAlone.js";

/** Lists the innermost failure domains that hold nodes in a scenario, or in a candidate's changes to one. */
export const listOccupiedDomains = ({ sites = [] }: ScenarioFields): FailureDomainFields[] =>
  flattenFailureDomains(sites)
    .map(({ domain }) => domain)
    .filter((domain) => !domain.inside && countNodesInDomain(domain) > 0);

/**
 * Lists the shared failure domains that a service may use: those that it is in, then the others of the same kind under
 * the same parent. Returns undefined if the service is not placed with `in`.
 */
export function listDomainsWithinReach({ stack, entry, document }: ServiceAlone): FailureDomainFields[] | undefined {
  if (entry.in === undefined) return undefined;
  const occupied = listOccupiedDomains(document);
  const isOccupied = ({ name }: FailureDomainFields): boolean => occupied.some((domain) => domain.name === name);
  const listSiblings = (domains: readonly FailureDomainFields[]): FailureDomainFields[] => {
    const kinds = domains.filter(isOccupied).map(getDomainKind);
    return domains.flatMap((domain) => {
      if (domain.inside) return listSiblings(domain.inside);
      return !isOccupied(domain) && kinds.includes(getDomainKind(domain)) ? [{ ...domain, nodes: 0 }] : [];
    });
  };
  return [...occupied, ...listSiblings(stack.document.stack?.sites ?? [])];
}

export const getDomainKind = ({ kind = "site" }: FailureDomainFields): NonNullable<FailureDomainFields["kind"]> => kind;

/** Whether these domains are too far apart to share storage. */
export const areSeparateFacilities = (domains: readonly FailureDomainFields[]): boolean =>
  domains.length > 1 && domains.some((domain) => FACILITY_DOMAIN_KINDS.includes(getDomainKind(domain)));

/** Returns the value of `in` for nodes that are spread evenly over these domains, in the notation that it has today. */
export function formatPlacement(
  today: ServiceFields["in"],
  domains: readonly FailureDomainFields[],
): ServiceFields["in"] {
  const counts = domains.map((domain) => [domain.name, countNodesInDomain(domain)] as const);
  // In a list, the first domains get the remainder.
  return Array.isArray(today)
    ? counts.toSorted((a, b) => b[1] - a[1]).map(([name]) => name)
    : Object.fromEntries(counts);
}
