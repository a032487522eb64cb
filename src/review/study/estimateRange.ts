import type { PresetCatalog } from "../../input/presets/catalog.js";
import { parseFraction } from "../../input/units/fraction.js";
import { YEAR } from "../../input/units/timeConstants.js";
import type { DowntimeRange, OpenQuestion } from "../../results/systemReviewSchemas.js";
import { isWorker, listTargets } from "../catalog/serviceTraits.js";
import { listNeededServices } from "../inference/entryPoints.js";
import { isStore } from "../repository/unknownApplications.js";
import { classifyServices, type ServiceNeed, withAnswers } from "./classifyServices.js";
import type { EstimatedSystem, SystemEstimate, SystemEstimator } from "./systemEstimator.js";

/** What the unconfirmed services of a system leave open. */
export interface RangeEstimate {
  readonly needs: ReadonlyMap<string, ServiceNeed>;
  /** The system in which users need all unconfirmed services, and its figures if they can be estimated. */
  readonly worst: { readonly system: EstimatedSystem; readonly estimate: SystemEstimate | undefined };
  readonly range: DowntimeRange | undefined;
  /** Those with the most downtime at stake come first. */
  readonly questions: readonly OpenQuestion[];
}

/**
 * Estimates a system's downtime if none and if all of its unconfirmed services are needed, and what each answer may add to
 * the first. All come from one fault tree, in which a service that is not needed never fails.
 */
export function estimateRange(
  system: EstimatedSystem,
  estimateSystem: SystemEstimator,
  catalog: PresetCatalog,
): RangeEstimate {
  const needs = classifyServices(system);
  const open = [...needs.values()].filter(({ isOpen }) => isOpen);
  const evaluate = (version: EstimatedSystem): SystemEstimate | undefined => {
    const estimate = estimateSystem(version);
    return "failure" in estimate || estimate.downtime === null ? undefined : estimate;
  };
  // The system as it stands comes first, because the first estimate sets the accuracy of all.
  const counted = evaluate(system)?.downtime ?? undefined;
  const worst = withAnswers(system, new Map(open.map(({ service }) => [service.name, false])));
  const unavailable = worst.services.filter(({ whyDown }) => whyDown);
  const estimate =
    counted === undefined
      ? undefined
      : evaluate({
          ...worst,
          services: worst.services.filter(({ whyDown }) => !whyDown),
          unmodeled: [...worst.unmodeled, ...unavailable],
        });
  const needed = [...needs].flatMap(([name, { status }]) => (status === "needed" ? name : []));
  const low = estimate && open.length > 0 ? estimate.getDowntimeCausedBy(new Set(needed)) : counted;
  const all = [...system.services, ...system.unmodeled];
  const groups = all.flatMap(({ dependsOn = [] }) =>
    dependsOn.filter(({ fallbacks }) => fallbacks?.[0]).map(listTargets),
  );
  const assumed = readAssumedAvailability(catalog);
  function ask({ service, link, callers, isCounted, isOutside }: ServiceNeed): OpenQuestion {
    const { name, stub, whyDown } = service;
    const implied = listNeededServices(all, [name, ...groups.filter((group) => group.includes(name)).flat()]);
    const added = estimate && Math.max(0, estimate.getDowntimeCausedBy(new Set([...needed, ...implied])) - low!);
    const isUnknown = stub?.isUnmodeled || whyDown !== undefined;
    const stake = isUnknown ? (added ?? 0) + (1 - assumed) * YEAR : added;
    const isOnlyCaller = callers.length === 1 && needs.get(callers[0]!)!.status === "needed";
    return {
      service: name,
      caller: isOnlyCaller ? callers[0]! : null,
      downtimePerYear: stake === undefined ? null : Math.round(stake),
      assumedAvailability: isUnknown ? assumed : null,
      isOutside,
      isCounted,
      ...(link?.evidence ?? service).at,
      evidence: link ? link.evidence.origin : "no caller found",
    };
  }
  const questions = open
    .map((need) => ({ question: ask(need), rank: rankLikelihoodOfError(need) }))
    .sort((a, b) => (b.question.downtimePerYear ?? 0) - (a.question.downtimePerYear ?? 0) || a.rank - b.rank)
    .map(({ question }) => question);
  const range = estimate && { low: Math.min(low!, counted!), high: Math.max(estimate.downtime!, counted!) };
  return { needs, worst: { system: worst, estimate }, range, questions };
}

/** Orders equal stakes. An uncounted server is usually needed, a counted one too, and a worker usually is not. */
const rankLikelihoodOfError = ({ service, isCounted }: ServiceNeed): number =>
  isCounted ? 1 : isWorker(service) && !isStore(service) ? 2 : 0;

function readAssumedAvailability({ presets }: PresetCatalog): number {
  const parsed = parseFraction(String(presets.get("external.availability")!.value));
  return "value" in parsed ? parsed.value : 1;
}
