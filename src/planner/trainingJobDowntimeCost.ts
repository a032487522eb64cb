import { ARCHITECTURES } from "../architectures/registry.js";
import { runsSingleJob } from "../cluster/architectureTraits.js";
import type { InvalidInputResult } from "../input/diagnostics/inputProblem.js";
import type { AssumedDefault } from "../input/presets/assumedDefault.js";
import { HOUR, YEAR } from "../input/units/timeConstants.js";
import { explainArchitectureExclusion } from "./candidates/designExclusionRules.js";
import { buildCandidatesWithNodeCount } from "./candidates/generateCandidates.js";
import { countJobWorkers } from "./candidates/initialNodeCounts.js";
import { isRefusal } from "./candidates/refusal.js";
import { type ParsedPlanRequest, parsePlanRequest } from "./planRequest.js";

/**
 * Gives a training job that has no downtime cost a default one: the price of its nodes, which sit idle while it makes
 * no progress. Any other request is returned unchanged.
 */
export function defaultDowntimeCostToNodePrice(context: ParsedPlanRequest): ParsedPlanRequest | InvalidInputResult {
  const { base, request } = context;
  const allowed = ARCHITECTURES.filter(
    (architecture) => explainArchitectureExclusion(context, architecture) === undefined,
  );
  if (base.downtimeCost || !allowed.every(runsSingleJob)) return context;
  const withoutSpares = allowed
    .flatMap((architecture) => buildCandidatesWithNodeCount(context, architecture, countJobWorkers(base)))
    .flatMap((built) => (isRefusal(built) ? [] : [built.infrastructure]));
  const perHour = Number(((Math.min(...withoutSpares) * HOUR) / YEAR).toFixed(2));
  if (!(perHour > 0 && Number.isFinite(perHour))) return context;
  const value = `${perHour} ${base.prices.currency}/h`;
  const reparsed = parsePlanRequest({ ...request, overrides: { ...request.overrides, downtimeCost: value } });
  const source = "the price of the job's nodes, without spares, which sit idle during downtime";
  const idlePrice: AssumedDefault = {
    what: "downtimeCost",
    value,
    kind: "quantity",
    grade: "assumed",
    source,
    preset: "",
  };
  return "problems" in reparsed ? reparsed : { ...reparsed, idlePrice };
}
