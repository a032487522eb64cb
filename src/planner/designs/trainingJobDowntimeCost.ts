import { ARCHITECTURES } from "../../architectures/registry.js";
import { runsSingleJob } from "../../cluster/architectureTraits.js";
import type { InvalidInputResult } from "../../input/diagnostics/inputProblem.js";
import type { AssumedDefault } from "../../input/presets/assumedDefault.js";
import { HOUR, YEAR } from "../../input/units/timeConstants.js";
import { type ParsedPlanRequest, parsePlanRequest } from "../request/planRequest.js";
import { explainArchitectureExclusion } from "./designExclusionRules.js";
import { buildCandidatesWithNodeCount } from "./generateCandidates.js";
import { countJobWorkers } from "./initialNodeCounts.js";
import { isRefusal } from "./refusal.js";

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
