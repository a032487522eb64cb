import { clusterModel } from "../cluster/model.js";
import { sitesWithNodes } from "../cluster/site/sitesSpec.js";
import type { ClusterSpec } from "../cluster/spec.js";
import type { Traits } from "../cluster/traits.js";
import type { Architecture, Complaint } from "./architecture.js";
import { atLeastNodes, decidesBySite } from "./demands.js";
import { common, needAsked } from "./hostedSlots.js";

interface Kind {
  readonly name: string;
  readonly summary: string;
  /** What runs at the second site while the first serves. */
  readonly secondSite: NonNullable<Traits["secondSite"]>;
  /** The assumed staff hours per year to maintain the second site and test the recovery. */
  readonly staffHours: number;
}

/** The assumed number of servers that run at a scaled-down second site before it is needed. */
const SMALL = 1;

const WAITS = { off: "off", small: "running small", full: "running in full" };

function betweenSites({ name, summary, secondSite, staffHours }: Kind): Architecture {
  return {
    name,
    summary,
    strategy: "ha+dr",
    defaultNodes: 4,
    secondSite,
    complaints: (spec) => [...atLeastNodes(spec, 2, "each site has a node at least"), ...unfit(spec, name)],
    design: (spec) => {
      const [main, other] = sizes(spec);
      return {
        model: clusterModel({
          ...common(spec),
          standby: { ...spec.standby, factor: secondSite === "off" ? 0 : 1 },
          slots: main,
          need: needed(spec),
          hosting: "shared",
          load: spec.load,
          recovery: spec.recovery,
        }),
        understood: `${main} active at one site, ${needed(spec)} needed; ${other} ${WAITS[secondSite]} at another`,
        recoveryPoint: spec.replication && !spec.replication.lag ? "replicas" : "copy",
        buys: {
          clusteredNodes: spec.nodes,
          servingNodes: main,
          runningNodes: main + { off: 0, small: Math.min(SMALL, other), full: other }[secondSite],
          loadBalancers: 2,
          dataCopies: 2,
          backup: false,
          staffHours,
        },
      };
    },
  };
}

/** Returns the node counts of the primary site and of the recovery site. */
function sizes({ sites = [] }: ClusterSpec): [number, number] {
  const [main, other] = sitesWithNodes(sites).map(({ first, end }) => end - first);
  return [main ?? 0, other ?? 0];
}

/** Returns k for the active site: the specified need, or else one fewer than the smaller site has. */
const needed = (spec: ClusterSpec): number => needAsked(spec) ?? Math.max(1, Math.min(...sizes(spec)) - 1);

function unfit(spec: ClusterSpec, name: string): Complaint[] {
  const sites = sitesWithNodes(spec.sites ?? []);
  if (sites.length !== 2 && spec.nodes > 1) {
    const message = `${name} is for two sites, one that serves and one that takes over, not ${sites.length}`;
    return [{ path: "sites", message }];
  }
  const least = Math.min(...sizes(spec));
  const found: Complaint[] = [];
  if (spec.nodes > 1 && needed(spec) > least) {
    const message = `${needed(spec)} must serve, and a site has only ${least}: it could never take over`;
    found.push({ path: spec.need === undefined ? "nodes" : "service.need", message });
  }
  return [...found, ...decidesBySite(spec, name)];
}

/** The second site has the data, and its servers are off. */
export const pilotLight = betweenSites({
  name: "pilot-light",
  summary: "a second site with the data, its servers off until they are needed",
  secondSite: "off",
  staffHours: 60,
});

/** The second site runs a smaller copy, which scales up when it takes over. */
export const warmStandby = betweenSites({
  name: "warm-standby",
  summary: "a second site that runs small and is scaled up to take over",
  secondSite: "small",
  staffHours: 80,
});

/** The second site runs at full size and waits. */
export const hotStandby = betweenSites({
  name: "hot-standby",
  summary: "a second site that runs in full and takes over when told",
  secondSite: "full",
  staffHours: 80,
});
