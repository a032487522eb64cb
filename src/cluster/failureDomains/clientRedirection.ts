import type { ClusterMechanism } from "../clusterMechanism.js";
import { listTopLevelDomains, mapNodesToInnermostDomain } from "./failureDomainSpec.js";

/** Marks a lost site whose clients have all moved to another one. */
const REDIRECTED = -1;

/**
 * Redirects the clients of a lost site when several sites serve. Once the loss is detected, they move as their cached
 * DNS names expire. Until then their requests are lost.
 */
export const clientRedirectionMechanism: ClusterMechanism = {
  name: "redirection",
  build({ config: { sites = [] }, nodes }) {
    if (!sites.some(({ fails }) => fails?.redirect)) return undefined;
    const topSites = listTopLevelDomains(sites);
    const siteOf = mapNodesToInnermostDomain(topSites, nodes);
    return {
      groups: [
        { name: "clients", size: topSites.length, classes: topSites.map((_, i) => i), fields: { astray: "value" } },
      ],
      activities: { clientsFollow: { of: "clients", reaction: true } },
      bind({ view, activity, gates }) {
        const misrouted = view("clients", "astray");
        const follow = activity("clientsFollow");
        return {
          onSignal: {
            nodeDeclaredDown(node) {
              const site = siteOf[node]!;
              if (site < 0 || misrouted[site] === REDIRECTED || !gates.isDomainDown(sites.indexOf(topSites[site]!)))
                return;
              if (misrouted[site]!++ === 0) follow.start(site, topSites[site]!.fails!.redirect!);
            },
            domainStateChanged(domain, isDown) {
              const site = topSites.indexOf(sites[domain]!);
              if (isDown || site < 0) return;
              follow.cancel(site);
              misrouted[site] = 0;
            },
          },
          onComplete: {
            clientsFollow(site) {
              misrouted[site] = REDIRECTED;
            },
          },
          onGate: {
            countMisroutedSlots() {
              let slots = 0;
              for (const count of misrouted) if (count > 0) slots += count;
              return slots;
            },
          },
        };
      },
    };
  },
};
