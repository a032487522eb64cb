import { type FailureDomainList, listEnclosingDomains } from "../../cluster/failureDomains/failureDomainSpec.js";
import { flattenFailureDomains, type RawFailureDomain } from "../../cluster/failureDomains/sitesSection.js";
import type { Scenario, ServiceStackSpec, StackServiceSpec } from "../resolvedScenarioTypes.js";
import type { RawScenario } from "../schema.js";

/**
 * Returns a scenario with one node in each innermost domain of a stack, so that the stack's domains are resolved like
 * those of a cluster. Kinds of domain without a default repair time take the stack's.
 */
export function extractSitesScenario(raw: RawScenario, sites: readonly RawFailureDomain[]): RawScenario {
  const { mttr, repairContract, environment } = raw;
  const isRented = environment === "cloud" && repairContract === undefined;
  const prices = raw.prices ?? (isRented ? "cloud" : undefined);
  return { environment: "none", sites: sites.map(withOneNode), mttr, repairContract, prices };
}

const withOneNode = (domain: RawFailureDomain): RawFailureDomain =>
  domain.inside ? { ...domain, inside: domain.inside.map(withOneNode) } : { ...domain, nodes: 1 };

/**
 * Lists the defaults of the sites that host external services, once for each such service. A cluster lists its own.
 * @param resolved the result of resolving `extractSitesScenario`.
 */
export function listSiteAssumptions(
  raw: readonly RawFailureDomain[],
  resolved: Scenario,
  members: readonly StackServiceSpec[],
): ServiceStackSpec["assumptions"] {
  const sites: FailureDomainList = resolved.spec.sites!;
  const given = flattenFailureDomains(raw);
  const find = (what: string) => resolved.assumptions.find((item) => item.what === what);
  return [...new Set(members)].flatMap(({ name: service, own }) => {
    if (own?.kind !== "external" || !own.sites) return [];
    const used = own.sites
      .flatMap((site) => listEnclosingDomains(sites, site))
      .flatMap((site) => {
        const { mtbf, mttr } = given[sites.indexOf(site)]!.domain;
        if (!site.fails) return [];
        return [
          mtbf === undefined ? find(`site.${site.kind}.life`) : undefined,
          mttr === undefined ? (find(`site.${site.kind}.repair`) ?? find("repair")) : undefined,
        ];
      });
    return [...new Set(used)].flatMap((item) => (item ? [{ ...item, service }] : []));
  });
}
