import type { ParsedPlanRequest } from "../../request/planRequest.js";

/** Says in a sentence that the targets cover the loss of a place, if the request only implies that. */
export function listAddedHazards({ document, base }: ParsedPlanRequest): string[] {
  const [place] = base.objectives.lostPlaces ?? [];
  if (!place || document.needs?.survive !== undefined) return [];
  const { rto, rpo } = base.objectives;
  const isTargeted = [rto, rpo].some(
    (target) => typeof target === "object" && (target.zone ?? target.region) !== undefined,
  );
  return [
    isTargeted
      ? `The target for a ${place} must hold when it is gone for good, with its data.`
      : `Because you allow more than one site, the targets also cover the loss of a ${place}.`,
  ];
}
