import {
  IncidentEffectKind,
  incidentKindIndex,
  MEASURED_IMPACTS,
  NETWORK_OVERLAP_KIND,
} from "../cluster/disruption/incidentEffectKind.js";
import { sumBy } from "../kernel/collections.js";
import type { Estimate } from "../kernel/statistics/estimateArithmetic.js";
import { NEGLIGIBLE_KIND_SHARE } from "../solvers/episodes/episodeExpansion.js";
import { FAILURE_CAUSE_COUNT } from "../solvers/simulation/observers/measurementSpec.js";

/** The share of incidents of one impact after which the service was back within the RTO. */
export interface OnTimeRecoveryShare {
  readonly share: Estimate;
  /** The observed share. `share.mean` is null when all incidents or none were on time; this never is. */
  readonly observed: number;
}

/** Returns the number or the rate of the incidents of a kind. */
type IncidentCounter = (incidentKind: number) => number;

/**
 * Whether incidents of a kind are common enough within their cause to test a target. The faults of a network are mostly
 * harmless, and do not make its outages rare.
 */
export function isKindCommon(count: IncidentCounter, kind: number): boolean {
  const kinds = MEASURED_IMPACTS.map((impact) => incidentKindIndex(impact, kind % FAILURE_CAUSE_COUNT));
  return count(kind) > NEGLIGIBLE_KIND_SHARE * sumBy(kinds, (one) => (one === NETWORK_OVERLAP_KIND ? 0 : count(one)));
}

/**
 * Estimates RTO compliance from the incidents that test the RTO: outages or, where there are none, lost members of a
 * service that goes on without them. Incidents of another impact never raise the result. They lower it when they exceed
 * the RTO significantly more often, as a write stall without a timeout does.
 * @param causes numbers of the failure causes to pool.
 * @param estimateShare returns the share for the given incident kinds, or null if there was no such incident.
 * @returns null if no incident tested the RTO.
 */
export function estimateRtoCompliance(
  causes: readonly number[],
  count: IncidentCounter,
  estimateShare: (incidentKinds: readonly number[]) => OnTimeRecoveryShare | null,
): Estimate | null {
  const byImpact = MEASURED_IMPACTS.map((impact) => {
    const kinds = causes.map((index) => incidentKindIndex(impact, index)).filter((kind) => isKindCommon(count, kind));
    return kinds.length > 0 ? estimateShare(kinds) : null;
  });
  let worst = byImpact[IncidentEffectKind.OUTAGE] ?? byImpact[IncidentEffectKind.MEMBER_LOST] ?? null;
  for (const other of byImpact) {
    if (other && other.observed < 1 && (worst === null || other.share.high < worst.observed)) worst = other;
  }
  return worst?.share ?? null;
}

/**
 * Returns the rate of the incidents that test an objective in one failure cause: that of outages or, where there are
 * none, that of lost members.
 */
export function getRtoRelevantIncidentRate(cause: number, rate: (incidentKind: number) => Estimate): Estimate {
  const outages = rate(incidentKindIndex(IncidentEffectKind.OUTAGE, cause));
  return outages.mean ? outages : rate(incidentKindIndex(IncidentEffectKind.MEMBER_LOST, cause));
}
