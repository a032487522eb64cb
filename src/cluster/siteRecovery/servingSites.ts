import { HOUR } from "../../input/units/timeConstants.js";
import { failureCauseIndex } from "../disruption/failureCause.js";
import type { DowntimeOriginId, NodeId } from "../ids.js";
import { NodeRole } from "../nodeRolesAndEventKinds.js";
import { servedSlotsMeetDemand } from "../service/serviceLevel.js";
import type { SiteRecoveryContext } from "./recoveryContext.js";

const { LOST, LATENT } = NodeRole;

const SERVER_CAUSES = (["application", "node", "storage", "network"] as const).map(failureCauseIndex);

/** A repair that needs no technician, and takes less than this on average, is a restart or a reboot. */
export const LONGEST_REBOOT = HOUR;

/** Returns whether downtime of this origin comes from a server or its software, and not from its surroundings. */
export const isServerFailure = ({ cluster }: SiteRecoveryContext, origin: DowntimeOriginId): boolean =>
  SERVER_CAUSES.includes(cluster.originCause[origin]!);

/** Returns whether a site can serve with one node less. */
export const hasSpare = ({ cluster, work, sites }: SiteRecoveryContext, site: number): boolean =>
  servedSlotsMeetDemand(cluster, work, sites[site]!.end - sites[site]!.first - 1);

/** Returns whether a site has enough nodes that work, appear to work, or are known to return soon. */
export function couldServe(self: SiteRecoveryContext, site: number): boolean {
  const { cluster, nodes, work, sites, gates, spec, charge } = self;
  if (spec.isPlaceOutsideCluster && site !== charge[0]) return true;
  const { first, end } = sites[site]!;
  let working = 0;
  for (let node = first; node < end; node++) {
    const role = nodes.role[node]!;
    if (role < LOST || role === LATENT || gates.isAttended(node) || isWaitedFor(self, node)) working++;
  }
  return servedSlotsMeetDemand(cluster, work, working);
}

/**
 * Returns whether a failed node is no reason to move. Nobody moves for a reboot. If the place of recovery is outside the
 * cluster, the outages of failure domains already include the move.
 */
function isWaitedFor(self: SiteRecoveryContext, node: NodeId): boolean {
  const { cluster, nodes, gates, spec } = self;
  const fault = nodes.fault[node]!;
  if (gates.isInFailedDomain(node) || !isServerFailure(self, cluster.faultOrigin[fault]!))
    return spec.isPlaceOutsideCluster === true;
  const { needsCrew, replaces, repair } = cluster.faults[fault]!;
  return !needsCrew && !replaces && repair.mean < LONGEST_REBOOT;
}
