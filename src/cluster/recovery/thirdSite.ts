import type { Finding } from "../../input/diagnostics/problem.js";
import { domainNamed, domainNames, nodesIn, type WrittenDomain } from "../site/sitesSection.js";

/** The scenario fields that determine who declares a site failover. */
interface Document {
  readonly recovery?:
    | {
        readonly declare?: unknown;
        readonly thirdSite?: boolean | string | undefined;
        readonly declareByHand?: unknown;
      }
    | undefined;
  readonly sites?: readonly WrittenDomain[] | undefined;
}

/**
 * Returns the index of the failure domain that holds the third vote: the named one, or the only site without nodes.
 * Undefined means that it is in no domain and always available.
 */
export function thirdDomain({ recovery, sites = [] }: Document): number | undefined {
  const asked = recovery?.thirdSite;
  const name = typeof asked === "string" ? asked : asked ? emptyPlaces(sites)[0]?.name : undefined;
  return name === undefined ? undefined : domainNames(sites).indexOf(name);
}

/**
 * Checks the settings for the third vote. With only two sites, a lost site and a cut link look the same, so automatic
 * failover needs a vote elsewhere.
 */
export function voteFindings(document: Document): Finding[] {
  const { recovery, sites = [] } = document;
  const { declare, thirdSite, declareByHand } = recovery ?? {};
  const isAutomatic = declare === "automatic";
  const at = (key: string, message: string, suggestion?: string): Finding[] => [
    { path: ["recovery", key], message, suggestion },
  ];
  if (isAutomatic && !thirdSite)
    return at(
      "declare",
      "automatic needs a third site with a vote: of two sites each sees the other one gone when the line between them is cut, and both would serve",
      "thirdSite: true",
    );
  if (thirdSite && !isAutomatic) return at("thirdSite", "means nothing where a person decides", "declare: automatic");
  if (declareByHand !== undefined && thirdDomain(document) === undefined)
    return at("declareByHand", "is for a third site that may be down itself", "thirdSite: the name of a domain");
  if (thirdSite === true && emptyPlaces(sites).length > 1)
    return at("thirdSite", "is one of several places without nodes: say which", emptyPlaces(sites)[0]!.name);
  if (typeof thirdSite !== "string") return [];
  const unknown = domainNamed(["recovery", "thirdSite"], thirdSite, sites);
  if (unknown.length > 0) return unknown;
  const around = sites.find((site) => domainNames([site]).includes(thirdSite))!;
  if (nodesIn(around) === 0) return [];
  return at("thirdSite", `stands in ${around.name}, one of the two sites: it would be lost together with it`);
}

const emptyPlaces = (sites: readonly WrittenDomain[]) => sites.filter((site) => nodesIn(site) === 0);
