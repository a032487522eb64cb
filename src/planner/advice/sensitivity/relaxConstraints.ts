import { FACILITY_DOMAIN_KINDS, listSitesWithNodes } from "../../../cluster/failureDomains/failureDomainSpec.js";
import { isPlacePrepared, isStandby } from "../../../cluster/siteRecovery/recoveryStrategy.js";
import type { PlanConstraintPath, RequirementRelaxation } from "../../../results/planResultSchema.js";
import { describeCandidate } from "../../designs/candidateNames.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import type { CandidateEvaluator } from "../../evaluation/candidateEvaluator.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";
import type { PlanRequirements } from "../../request/planRequirements.js";
import { readNamedConsent } from "../../request/riskLimits.js";
import { createDesignSpace, findCheapestFeasible } from "../../search/choose.js";

/**
 * For each constraint, describes what the newly feasible candidate needs to be allowed, and how many sites or nodes
 * that is.
 */
const DESCRIBERS: Readonly<
  Record<PlanConstraintPath, (best: PlanCandidate) => readonly [words: string, value: number]>
> = {
  "sites.max": ({ scenario }) => {
    const facilities = listSitesWithNodes(scenario.spec.sites ?? []).filter(({ kind }) =>
      FACILITY_DOMAIN_KINDS.includes(kind),
    );
    const sites = Math.max(1, facilities.length) + Number(isPlacePrepared(scenario.siteLoss.recovery));
    return [sites === 2 ? "a second site" : `${sites} sites`, sites];
  },
  "sites.third": () => ["a witness at a third site", 1],
  "constraints.maxNodes": ({ copies, nodes, features }) => {
    const hasStandby = features.some((one) => one.kind === "recovery" && isStandby(one.strategy));
    const count = copies * (nodes + Number(hasStandby));
    return [`${count} nodes`, count];
  },
  "constraints.repairContracts": () => ["another repair contract", 1],
  "constraints.architectures": () => ["another architecture", 1],
  "constraints.platforms": () => ["another platform", 1],
  "constraints.cloud": () => ["cloud services", 1],
  "constraints.settings": () => ["changes to settings", 1],
  "constraints.automaticSiteFailover": () => ["automatic failover between sites", 1],
};

/** Finds each constraint whose removal alone makes a candidate feasible. */
export function findConstraintRelaxations(
  context: ParsedPlanRequest,
  evaluator: CandidateEvaluator,
  requirements: PlanRequirements,
): RequirementRelaxation[] {
  return (Object.keys(DESCRIBERS) as PlanConstraintPath[]).flatMap((constraint): RequirementRelaxation[] => {
    const relaxed = withoutConstraint(context, constraint);
    if (!relaxed) return [];
    const consenting = { ...requirements, consent: readNamedConsent(relaxed) };
    const best = findCheapestFeasible(createDesignSpace(relaxed, evaluator), consenting)?.candidate;
    if (!best) return [];
    const [text, value] = DESCRIBERS[constraint](best);
    return [
      { objective: constraint, value, to: best.id, text: `Allow ${text}, and choose ${describeCandidate(best)}.` },
    ];
  });
}

/** Returns the context without a constraint; null if that constraint is not in force. */
function withoutConstraint(context: ParsedPlanRequest, constraint: PlanConstraintPath): ParsedPlanRequest | null {
  const [section, field] = constraint.split(".") as ["sites" | "constraints", string];
  const stated = (context.needs[section] ?? {}) as Readonly<Record<string, unknown>>;
  // A failover between sites that can lose writes is ruled out until it is allowed.
  const needsConsent = field === "automaticSiteFailover" && context.base.state === "stateful";
  if (stated[field] === true || (stated[field] === undefined && !needsConsent)) return null;
  return { ...context, needs: { ...context.needs, [section]: { ...stated, [field]: needsConsent || undefined } } };
}
