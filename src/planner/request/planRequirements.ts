import type { Objectives } from "../../objectives/objectivesSchema.js";
import type { ObjectiveName, TargetsFromOtherSections } from "../../objectives/registry.js";
import { OBJECTIVE_NAMES, readTargetsFromOtherSections } from "../../objectives/registry.js";
import { findFirstNonzeroCostRate } from "../../scenario/prices/escalatingDowntimeCost.js";
import type { ParsedPlanRequest } from "./planRequest.js";
import { findUsualRoundTrip, type NamedConsent, readNamedConsent } from "./riskLimits.js";

/** The objectives that a candidate must meet, and the prices of its outages. */
export interface PlanRequirements {
  readonly objectives: Objectives & TargetsFromOtherSections;
  /** Cost per second with all services down, at the first nonzero rate; 0 if unspecified. */
  readonly downtimeCost: number;
  /** Whether the SLA credits in the candidates' scenarios count toward the cost. */
  readonly slaCredit: boolean;
  /** The stated cost per second of lost writes. Without it, they follow `downtimeCost`: see `findDataPrices`. */
  readonly dataLossCost?: number | undefined;
  /** True if the total counts the loss of the site, whether or not the targets cover it. */
  readonly countsSiteLoss?: boolean | undefined;
  /** A factor on the assumed rate at which sites are lost. It changes costs, and no verdict. Default: 1. */
  readonly siteLossFactor?: number;
  /** True to accept an inconclusive availability or RTO whose precise estimate meets the target. It is the last resort. */
  readonly acceptsCloseCall?: boolean;
  /** The seconds that a write may wait for another site without that being a risk, unless an objective limits them. */
  readonly usualRoundTrip?: number;
  /** What the request names that accepts a failover which can lose writes. An RPO can accept one too. */
  readonly consent?: NamedConsent;
}

/** Lists the objectives that the requirements state. */
export const listStatedObjectives = ({ objectives }: PlanRequirements): ObjectiveName[] =>
  OBJECTIVE_NAMES.filter((name) => objectives[name] !== undefined);

/** Returns the requirements with a new value for one objective; undefined removes it. */
export const withObjective = (
  requirements: PlanRequirements,
  name: ObjectiveName,
  value: unknown,
): PlanRequirements => ({
  ...requirements,
  objectives: { ...requirements.objectives, [name]: value },
});

/** Returns the requirements without one objective. */
export const withoutObjective = (requirements: PlanRequirements, name: ObjectiveName): PlanRequirements =>
  withObjective(requirements, name, undefined);

/** Returns the requirements with all objectives but one removed. */
export const withOnlyObjective = (requirements: PlanRequirements, name: ObjectiveName): PlanRequirements =>
  listStatedObjectives(requirements)
    .filter((other) => other !== name)
    .reduce(withoutObjective, requirements);

/** Extracts the objectives and prices against which candidates are assessed. */
export function extractPlanRequirements(context: ParsedPlanRequest): PlanRequirements {
  const { base, needs } = context;
  return {
    objectives: { ...base.objectives, ...readTargetsFromOtherSections({ needs, spec: base.spec }) },
    downtimeCost: base.downtimeCost ? findFirstNonzeroCostRate(base.downtimeCost) : 0,
    slaCredit: base.slaCredit !== undefined,
    // The total of a stack counts lost writes only at a stated price.
    dataLossCost: needs.dataLossCost?.perSecond ?? base.dataLossCost ?? (context.isInStack ? 0 : undefined),
    countsSiteLoss: needs.countSiteLoss,
    usualRoundTrip: findUsualRoundTrip(context),
    consent: readNamedConsent(context),
  };
}
