import { findArchitecture } from "../../architectures/registry.js";
import { listOccupiedPlaces } from "../../cluster/failureDomains/separateSites.js";
import { listRtoRpoTargets } from "../../objectives/rtoRpoTargets.js";
import { listSiteLossTargets } from "../../objectives/siteLoss/siteLossTargets.js";
import { getDataRules } from "../../platforms/clusterRules/dataModes.js";
import type { PlanCandidate } from "../designs/planCandidate.js";
import type { PlanRequirements } from "../request/planRequirements.js";

/**
 * What a plan recommends only if its requirements call for it: automatic failover to an async replica in another site, and
 * synchronous writes over a long distance. A cheaper design that has such a risk is named instead.
 */
export const DESIGN_RISKS = ["async-failover", "sync-writes"] as const;
export type DesignRisk = (typeof DESIGN_RISKS)[number];

/** Lists the risks of a candidate. */
export const listDesignRisks = (candidate: PlanCandidate, requirements: PlanRequirements): DesignRisk[] =>
  DESIGN_RISKS.filter((risk) =>
    risk === "async-failover" ? failsOverToAsyncSite(candidate) : delaysWrites(candidate, requirements),
  );

/** Lists the risks that the requirements accept by themselves, whatever the designs. */
export const listAcceptedRisks = (requirements: PlanRequirements): DesignRisk[] =>
  DESIGN_RISKS.filter((risk) => (risk === "async-failover" ? rulesOutOperator : rulesOutLag)(requirements));

/** Whether each write waits longer than is usual. If the request has a limit, that is a target like any other. */
const delaysWrites = ({ roundTrip }: PlanCandidate, { usualRoundTrip, objectives }: PlanRequirements): boolean =>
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

/** Whether the RTO for a lost site is too short to wait for an operator. If the scenario has sites that fail, any RTO may be. */
function rulesOutOperator({ objectives, operatorFailoverTime, countsSiteLoss }: PlanRequirements): boolean {
  if (operatorFailoverTime === undefined || operatorFailoverTime === Number.POSITIVE_INFINITY) return true;
  const { rto, lostPlaces = [] } = objectives;
  const targets =
    lostPlaces.length > 0 || countsSiteLoss ? listSiteLossTargets(rto, objectives) : listRtoRpoTargets(rto);
  return targets.some(({ seconds }) => seconds < operatorFailoverTime);
}

/**
 * Whether a candidate has an async replica within its site, although the request does not state one and its platform could
 * keep every write.
 */
export function lagsByChoice(
  candidate: PlanCandidate,
  { hasStatedLag }: Pick<PlanRequirements, "hasStatedLag">,
): boolean {
  const { spec, platform } = candidate.scenario;
  const isAsync = candidate.features.some((one) => one.kind === "replication" && one.mode === "async");
  if (!isAsync || hasStatedLag || spec.recovery || spansSeveralSites(candidate)) return false;
  return !platform || getDataRules(platform.name).modes.some(({ kind }) => kind !== "async");
}
