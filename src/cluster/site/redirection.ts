import type { ClusterPart } from "../clusterPart.js";
import { innermost, outermost } from "./sitesSpec.js";

/** Marks a lost site whose clients have all moved to another one. */
const FOLLOWED = -1;

/**
 * Redirects the clients of a lost site when several sites serve. Once the loss is detected, they move as their cached
 * DNS names expire. Until then their requests are lost.
 */
export const redirection: ClusterPart = {
  name: "redirection",
  build({ plant: { sites = [] }, nodes }) {
    if (!sites.some(({ fails }) => fails?.redirect)) return undefined;
    const places = outermost(sites);
    const placeOf = innermost(places, nodes);
    return {
      groups: [{ name: "clients", size: places.length, classes: places.map((_, i) => i), fields: { astray: "value" } }],
      activities: { clientsFollow: { of: "clients", reaction: true } },
      bind({ view, activity, gates }) {
        const astray = view("clients", "astray");
        const follow = activity("clientsFollow");
        return {
          hears: {
            nodeGone(node) {
              const place = placeOf[node]!;
              if (place < 0 || astray[place] === FOLLOWED || !gates.isDark(sites.indexOf(places[place]!))) return;
              if (astray[place]!++ === 0) follow.start(place, places[place]!.fails!.redirect!);
            },
            domainTurned(domain, isDown) {
              const place = places.indexOf(sites[domain]!);
              if (isDown || place < 0) return;
              follow.cancel(place);
              astray[place] = 0;
            },
          },
          ends: {
            clientsFollow(place) {
              astray[place] = FOLLOWED;
            },
          },
          answers: {
            slotsAstray() {
              let slots = 0;
              for (const count of astray) if (count > 0) slots += count;
              return slots;
            },
          },
        };
      },
    };
  },
};
