import {
  flattenFailureDomains,
  listFailureDomainNames,
  type RawFailureDomain,
} from "../../cluster/failureDomains/sitesSection.js";
import {
  type FieldPathSegment,
  quoteValueForMessage,
  type ValidationFinding,
} from "../../input/diagnostics/inputProblem.js";
import { checkNameIsDefined } from "../../input/diagnostics/undefinedNameCheck.js";
import { type RawServiceStack, type RawStackService, SERVICE_ROLE_KEYS } from "./stackSchema.js";
import { listPlacesOfVotesAndStorage, serviceDefinesCluster } from "./stackSpec.js";

type Placement = NonNullable<RawStackService["in"]>;

const listPlacedSites = (placement: Placement = []): string[] =>
  Array.isArray(placement) ? placement : Object.keys(placement);

/** The keys of a service that has nothing of its own that could be in a site. */
const DEPENDENCY_GROUP_KEYS: readonly string[] = [...SERVICE_ROLE_KEYS, "price", "in"];

/** Checks a service's `in`: the sites must exist, and the service must be able to have any. */
export function checkPlacement(
  path: readonly FieldPathSegment[],
  service: RawStackService,
  sites: readonly RawFailureDomain[],
): ValidationFinding[] {
  const { in: placement, nodes } = service;
  if (placement === undefined) return [];
  const at = [...path, "in"];
  if (Object.keys(service).every((key) => DEPENDENCY_GROUP_KEYS.includes(key))) {
    const message =
      "needs something to place; give the service an architecture or an availability (100% if it fails only with its sites)";
    const dependsOn = ["availability", "architecture"].map((key) => [...path, key].join("."));
    return [{ path: at, message, at: "key", dependsOn }];
  }
  if (service.sites)
    return [{ path: at, message: "cannot be combined with the service's own sites; keep one of them", at: "key" }];
  const hasNodes = serviceDefinesCluster(service);
  const findings = checkPlacedSites(at, placement, sites, hasNodes);
  if (findings.length > 0 || !hasNodes || nodes !== undefined || !Array.isArray(placement)) return findings;
  return [
    {
      path: [...path, "nodes"],
      message: "is missing; give the number of nodes to spread over the sites",
      suggestion: `${placement.length}`,
    },
  ];
}

/**
 * Checks the sites that an `in` names.
 * @param hasNodes true if nodes are placed, which must go in innermost domains. Anything else can name a region.
 */
export function checkPlacedSites(
  path: readonly FieldPathSegment[],
  placement: Placement,
  sites: readonly RawFailureDomain[],
  hasNodes: boolean,
): ValidationFinding[] {
  const names = listPlacedSites(placement);
  const domains = flattenFailureDomains(sites).map(({ domain }) => domain);
  const known = domains.map(({ name }) => name);
  const unknown = names.flatMap((name, i) =>
    checkNameIsDefined("site", [...path, Array.isArray(placement) ? i : name], name, known, "stack.sites is not set"),
  );
  if (unknown.length > 0) return unknown.map((finding) => ({ ...finding, dependsOn: ["stack.sites"] }));
  if (!hasNodes && !Array.isArray(placement)) {
    const message = "gives node counts, but the service has no nodes of its own; list its sites instead";
    return [{ path, message, suggestion: `[${names.join(", ")}]` }];
  }
  for (const { name, inside } of domains) {
    if (!inside || !names.includes(name)) continue;
    const outer = quoteValueForMessage(name);
    const inner = listFailureDomainNames(inside);
    if (hasNodes)
      return [{ path, message: `${outer} contains other failure domains; choose among those (${inner.join(", ")})` }];
    const nested = inner.find((other) => names.includes(other));
    if (nested !== undefined)
      return [{ path, message: `lists ${outer} and ${quoteValueForMessage(nested)}, which is inside it; keep one` }];
  }
  return names.some((name, i) => names.indexOf(name) < i) ? [{ path, message: "lists a site twice" }] : [];
}

/** Checks the stack's sites, whose nodes come only from the services placed in them. */
export function checkSites({ sites = [], services, pools = {} }: RawServiceStack): ValidationFinding[] {
  const placed = Object.values(services).filter((service) => service.in);
  const named = new Set([...placed, ...Object.values(pools)].flatMap((entry) => listPlacedSites(entry.in)));
  for (const name of placed.flatMap(listPlacesOfVotesAndStorage)) named.add(name);
  const withNodes = new Set(placed.filter(serviceDefinesCluster).flatMap((service) => listPlacedSites(service.in)));
  const domains = flattenFailureDomains(sites, ["stack", "sites"]);
  const used = new Set(
    domains.flatMap(({ domain }) => (named.has(domain.name) ? listFailureDomainNames([domain]) : [])),
  );
  return domains.flatMap(({ domain, path }, i): ValidationFinding[] => {
    const { name, inside } = domain;
    const stray = (["nodes", "crews"] as const).filter((key) => domain[key] !== undefined);
    const message = "is not allowed in stack.sites; each service sets its own node count and crews";
    const twice = domains.findIndex((other) => other.domain.name === name) < i;
    const at = [...path, "name"];
    const hasNodes = listFailureDomainNames([domain]).some((inner) => withNodes.has(inner));
    return [
      ...stray.map((key): ValidationFinding => ({ path: [...path, key], message, at: "key" })),
      ...(inside || used.has(name)
        ? []
        : [{ path: at, message: `no service is placed in ${quoteValueForMessage(name)}` }]),
      ...(twice ? [{ path: at, message: `${quoteValueForMessage(name)} is the name of two sites` }] : []),
      ...(hasNodes ? [] : checkSiteWithoutCluster(path, domain)),
    ];
  });
}

/** Checks a site that no cluster is in. A cluster checks its own sites. */
function checkSiteWithoutCluster(path: readonly FieldPathSegment[], domain: RawFailureDomain): ValidationFinding[] {
  const message = "has no effect on a domain that never fails (fails: false)";
  return (["mtbf", "mttr"] as const)
    .filter((key) => domain.fails === false && domain[key] !== undefined)
    .map((key) => ({ path: [...path, key], message, at: "key" }));
}
