import { formatInterval, formatRoughDuration } from "../../../input/units/duration.js";
import { listDomainKindsWithRtoRpo } from "../../designs/choices/nodePlacement.js";
import type { PlanCandidate } from "../../designs/generateCandidates.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";

/**
 * Describes, in a sentence each, the hazards that the request does not list but that one of its targets or its limit on
 * sites adds to every option.
 */
export function listAddedHazards(
  { document, base, needs }: ParsedPlanRequest,
  candidates: readonly PlanCandidate[],
): string[] {
  if (document.sites) return [];
  const domains = candidates.flatMap(({ scenario }) => scenario.spec.sites ?? []);
  const describeLoss = (kind: string, cause: string): string[] => {
    const { life, repair } = domains.find((domain) => domain.kind === kind && domain.fails)?.fails ?? {};
    if (!life || !repair) return [];
    const often = `once every ${formatInterval(life.mean)}, for ${formatRoughDuration(repair.mean)} on average`;
    return [`${cause}, all targets and figures cover the loss of a ${kind}: ${often}.`];
  };
  const targeted = listDomainKindsWithRtoRpo(base.objectives);
  if (targeted.length > 0) return targeted.flatMap((kind) => describeLoss(kind, `Because a target names ${kind}s`));
  const { max = 1, distances } = needs.sites ?? {};
  return max > 1 || distances ? describeLoss("site", "Because you allow more than one site") : [];
}
