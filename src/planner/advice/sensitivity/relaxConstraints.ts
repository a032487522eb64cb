import { listSitesWithNodes } from "../../../cluster/failureDomains/failureDomainSpec.js";
import type { PlanConstraintPath, RequirementRelaxation } from "../../../results/planResultSchema.js";
import { describeCandidate } from "../../designs/candidateNames.js";
import { FACILITY_DOMAIN_KINDS, listDomainKindsWithRtoRpo } from "../../designs/choices/nodePlacement.js";
import type { PlanCandidate } from "../../designs/generateCandidates.js";
import type { CandidateEvaluator } from "../../evaluation/candidateEvaluator.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";
import type { PlanRequirements } from "../../request/planRequirements.js";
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
    const sites = facilities.length;
    return [sites === 2 ? "a second site" : `${sites} sites`, sites];
  },
  "sites.third": () => ["a witness at a third site", 1],
  "constraints.maxNodes": ({ copies, nodes }) => [`${copies * nodes} nodes`, copies * nodes],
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
    const best = relaxed && findCheapestFeasible(createDesignSpace(relaxed, evaluator), requirements)?.candidate;
    if (!best) return [];
    const [text, value] = DESCRIBERS[constraint](best);
    const change =
      constraint === "sites.max" && limitAddsSites(context) ? describeRemovalOfLimit(context) : `Allow ${text}`;
    return [{ objective: constraint, value, to: best.id, text: `${change}, and choose ${describeCandidate(best)}.` }];
  });
}

/** Whether the limit on sites also decides which sites there are. Another number would then ask another question. */
const limitAddsSites = ({ document, base, needs }: ParsedPlanRequest): boolean =>
  !document.sites && !needs.sites?.distances && listDomainKindsWithRtoRpo(base.objectives).length === 0;

const describeRemovalOfLimit = ({ needs }: ParsedPlanRequest): string =>
  `Remove the limit on sites${needs.sites?.max === 1 ? "" : ", so that the targets no longer cover the loss of one"}`;

/** Returns the context without a constraint; null if that constraint is not in force. */
function withoutConstraint(context: ParsedPlanRequest, constraint: PlanConstraintPath): ParsedPlanRequest | null {
  const [section, field] = constraint.split(".") as ["sites" | "constraints", string];
  const stated = (context.needs[section] ?? {}) as Readonly<Record<string, unknown>>;
  if (stated[field] === undefined || stated[field] === true) return null;
  return { ...context, needs: { ...context.needs, [section]: { ...stated, [field]: undefined } } };
}
