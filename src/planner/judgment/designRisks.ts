import { activePassiveArchitecture } from "../../architectures/activePassive.js";
import { findArchitecture } from "../../architectures/registry.js";
import { listOccupiedPlaces } from "../../cluster/failureDomains/separateSites.js";
import { getRecoveryTargetForDisruption } from "../../objectives/rtoRpoTargets.js";
import { listSiteLossTargets, withoutSiteLoss } from "../../objectives/siteLoss/siteLossTargets.js";
import { chooseStandbyData } from "../../scenario/safeguards/standbyData.js";
import type { PlanCandidate } from "../designs/planCandidate.js";
import type { PlanRequirements } from "../request/planRequirements.js";

/**
 * What a plan recommends only if the request accepts it: an automatic failover that can lose acknowledged writes, and
 * synchronous writes over a long distance. A cheaper design that has such a risk is named instead.
 */
export const DESIGN_RISKS = ["async-failover", "sync-writes"] as const;
export type DesignRisk = (typeof DESIGN_RISKS)[number];

/** Lists the risks of a candidate that the requirements do not accept. */
export const listUnacceptedRisks = (candidate: PlanCandidate, requirements: PlanRequirements): DesignRisk[] =>
  DESIGN_RISKS.filter((risk) =>
    risk === "async-failover"
      ? lacksConsent(candidate, requirements)
      : delaysWrites(candidate, requirements) && !rulesOutLag(requirements),
  );

/** Whether each write waits longer than is usual. If the request has a limit, that is a target like any other. */
export const delaysWrites = ({ roundTrip }: PlanCandidate, { usualRoundTrip, objectives }: PlanRequirements): boolean =>
  objectives.latency === undefined && roundTrip > (usualRoundTrip ?? Number.POSITIVE_INFINITY);

/** Whether the loss of a site or region may lose no data. */
const rulesOutLag = ({ objectives }: PlanRequirements): boolean =>
  listSiteLossTargets(objectives.rpo, objectives).some(({ place, seconds }) => place !== "zone" && seconds === 0);

/** Outside a cloud, each zone is a building of its own. */
const spansSeveralSites = ({ scenario: { spec, prices } }: PlanCandidate): boolean =>
  listOccupiedPlaces(spec, prices.name === "cloud" ? "site" : "zone").length > 0;

/** Whether a candidate promotes an async replica in another site without an operator, which loses the last writes. */
export function failsOverToAsyncSite(candidate: PlanCandidate): boolean {
  const { spec, state, siteLoss } = candidate.scenario;
  if (state === "stateless") return false;
  const hasLag = spec.replication?.lag !== undefined;
  if (spec.recovery) return spec.recovery.automatic && hasLag;
  return (
    (siteLoss.recovery.isStated && siteLoss.recovery.automatic) ||
    (spansSeveralSites(candidate) && hasLag && findArchitecture(candidate.architecture)!.standbysFollow === true)
  );
}

/** An automatic failover that can lose acknowledged writes. */
interface LossyFailover {
  readonly mode: "async" | "semi-sync";
  readonly isBetweenSites: boolean;
}

/** Whether the members of a quorum lag, although their platform would let standbys confirm each write. */
function electsLaggingMember({ architecture, nodes, scenario: { platform, spec } }: PlanCandidate): boolean {
  if (!platform || !findArchitecture(architecture)!.majorityDecides || spec.replication?.lag === undefined)
    return false;
  return chooseStandbyData({ name: platform.name }, activePassiveArchitecture, nodes) === "sync";
}

/** Lists those that the planner has chosen. Within a site, any other mode is the request's own or that of its platform. */
function listLossyFailovers(candidate: PlanCandidate): LossyFailover[] {
  const { scenario, features, architecture } = candidate;
  const mode = features.find((feature) => feature.kind === "replication")?.mode ?? "sync";
  const promotesStandby = !scenario.spec.recovery && findArchitecture(architecture)!.standbysFollow === true;
  const failovers: LossyFailover[] = [];
  if (mode !== "sync" && promotesStandby) failovers.push({ mode, isBetweenSites: spansSeveralSites(candidate) });
  if (electsLaggingMember(candidate)) failovers.push({ mode: "async", isBetweenSites: spansSeveralSites(candidate) });
  if (failsOverToAsyncSite(candidate)) failovers.push({ mode: "async", isBetweenSites: true });
  return failovers;
}

/** Whether a candidate can lose acknowledged writes in an automatic failover to another site. */
export const losesWritesBetweenSites = (candidate: PlanCandidate): boolean =>
  listLossyFailovers(candidate).some(({ isBetweenSites }) => isBetweenSites);

/** Whether a candidate has an automatic failover that can lose acknowledged writes, and that the request does not accept. */
export const lacksConsent = (
  candidate: PlanCandidate,
  requirements: Pick<PlanRequirements, "objectives" | "consent">,
): boolean => listLossyFailovers(candidate).some((failover) => !hasConsent(failover, candidate, requirements));

function hasConsent(
  { mode, isBetweenSites }: LossyFailover,
  { architecture, nodes, scenario: { platform, siteLoss } }: PlanCandidate,
  { objectives, consent }: Pick<PlanRequirements, "objectives" | "consent">,
): boolean {
  // Whether the loss stays within the RPO is for the verdict to say.
  if (findRpoOfFailover(objectives, isBetweenSites) > 0) return true;
  // The request describes a replica that loses as much.
  if (consent?.mode === "async" || consent?.mode === mode) return true;
  // The request asks for this failover, or for a design that is made for it.
  if (isBetweenSites && (consent?.isSiteFailoverAutomatic || consent?.architectures.includes(architecture)))
    return true;
  // The request names a platform whose own standbys lag. That says nothing about a place of recovery.
  if (!platform || (isBetweenSites && siteLoss.recovery.automatic)) return false;
  return chooseStandbyData({ name: platform.name }, findArchitecture(architecture)!, nodes) === "async";
}

/** Returns the seconds of writes that the stated RPO lets a failover lose; 0 if none is stated. */
function findRpoOfFailover(objectives: PlanRequirements["objectives"], isBetweenSites: boolean): number {
  const ofSites = isBetweenSites ? listSiteLossTargets(objectives.rpo, objectives) : [];
  if (ofSites.length > 0) return Math.max(...ofSites.map(({ seconds }) => seconds));
  return getRecoveryTargetForDisruption(withoutSiteLoss(objectives).rpo, "node") ?? 0;
}
