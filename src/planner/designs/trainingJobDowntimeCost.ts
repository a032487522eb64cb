import { ARCHITECTURES } from "../../architectures/registry.js";
import { runsSingleJob } from "../../cluster/architectureTraits.js";
import { chooseSpares } from "../../cluster/training/chooseSpares.js";
import { createJobSolver } from "../../cluster/training/jobClosedForm.js";
import type { InvalidInputResult } from "../../input/diagnostics/inputProblem.js";
import type { AssumedDefault } from "../../input/presets/assumedDefault.js";
import { formatForInput } from "../../input/units/parseNumber.js";
import { HOUR, YEAR } from "../../input/units/timeConstants.js";
import { MIN_USEFUL_SHARE } from "../../study/workload/gpuJob.js";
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
  // At the lowest price of useful time, the lowest total cost is that of the same design.
  const isOnGpus = base.gpus !== undefined;
  const spares = isOnGpus ? chooseSpares(base.spec) : 0;
  const useful = isOnGpus ? Math.max(MIN_USEFUL_SHARE, createJobSolver(base.spec)(spares).useful || 1) : 1;
  const prices = allowed
    .flatMap((architecture) => buildCandidatesWithNodeCount(context, architecture, countJobWorkers(base) + spares))
    .flatMap((built) => (isRefusal(built) ? [] : [built.infrastructure / useful]));
  const perHour = Number(((Math.min(...prices) * HOUR) / YEAR).toFixed(2));
  if (!(perHour > 0 && Number.isFinite(perHour))) return context;
  const value = `${formatForInput(perHour)} ${base.prices.currency}/h`;
  const reparsed = parsePlanRequest({ ...request, overrides: { ...request.overrides, downtimeCost: value } });
  const source = isOnGpus
    ? "what an hour of useful training costs, with the spares that pay"
    : "the price of the job's nodes, without spares, which sit idle during downtime";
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
