import { sitesWithNodes } from "../cluster/site/sitesSpec.js";
import type { ClusterSpec } from "../cluster/spec.js";
import type { Architecture, Complaint } from "./architecture.js";
import { atLeastNodes, decidesBySite } from "./demands.js";
import { needAsked, sharedByAll } from "./hostedSlots.js";

const NAME = "multi-site";

/**
 * All sites serve at once. When one is lost, the others carry the demand, and any writes that it had not yet replicated
 * are gone.
 */
export const multiSite: Architecture = {
  name: NAME,
  summary: "two sites or more that all serve; the others carry the demand when one is lost",
  strategy: "ha+dr",
  defaultNodes: 4,
  complaints: (spec) => [
    ...atLeastNodes(spec, 2, "each site has a node at least"),
    ...unfit(spec),
    ...decidesBySite(spec, NAME),
  ],
  design: (spec) => ({
    model: sharedByAll(spec, needed(spec)),
    understood: `${spec.nodes} active at ${sitesOf(spec).length} sites, ${needed(spec)} needed`,
    recoveryPoint: spec.replication?.lag ? "copy" : "replicas",
    buys: {
      clusteredNodes: 0,
      loadBalancers: sitesOf(spec).length,
      dataCopies: sitesOf(spec).length,
      backup: false,
      staffHours: 60 + 10 * spec.nodes,
    },
  }),
};

const sitesOf = ({ sites = [] }: ClusterSpec) => sitesWithNodes(sites);

/** Returns the number of nodes that remain when the largest site is lost. */
const left = (spec: ClusterSpec): number =>
  spec.nodes - Math.max(0, ...sitesOf(spec).map(({ first, end }) => end - first));

/** Returns k: the specified need, or else the nodes that remain when the largest site is lost. */
const needed = (spec: ClusterSpec): number => needAsked(spec) ?? Math.max(1, left(spec));

function unfit(spec: ClusterSpec): Complaint[] {
  if (spec.nodes < 2) return [];
  const serving = sitesOf(spec).length;
  if (serving < 2) return [{ path: "sites", message: `${NAME} is for two sites or more that serve, not ${serving}` }];
  if (needed(spec) <= left(spec)) return [];
  const message = `${needed(spec)} must serve, and without the largest site there are ${left(spec)}: it would not survive that`;
  return [{ path: spec.need === undefined ? "nodes" : "service.need", message }];
}
