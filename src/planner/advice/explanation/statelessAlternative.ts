import { flagAside, say, toTypedText } from "../../../input/format/messages/message.js";
import { getPlatform, type PlatformName } from "../../../platforms/registry.js";
import type { InfeasibilityReport } from "../../../results/planResultSchema.js";
import { describeCandidate } from "../../designs/candidateNames.js";
import { listNamedPlatforms } from "../../designs/choices/platforms.js";
import type { CandidateEvaluator } from "../../evaluation/candidateEvaluator.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";
import { extractPlanRequirements } from "../../request/planRequirements.js";
import { isTrainingJob } from "../../request/survivedPlace.js";
import { createDesignSpace, findCheapestFeasible } from "../../search/choose.js";
import { resolvePlanRequest } from "../../search/planProblem.js";

/** The keys, of a scenario or of its needs, that only a service with data has a use for. */
const DATA_KEYS = [
  "backup",
  "corruption",
  "data",
  "dataLossCost",
  "dataSize",
  "dataValue",
  "ransomware",
  "replication",
  "silentCorruption",
  "storage",
  "volume",
] as const;

function holdsData(name: PlatformName): boolean {
  const { replicatesData, writtenEverywhere, runs } = getPlatform(name);
  return Boolean(replicatesData || writtenEverywhere) || runs.includes("majorityDecides");
}

/** Whether the service is stateful only by default: the request neither says so nor mentions any data. */
function isStateOnlyAssumed(context: ParsedPlanRequest): boolean {
  const { base, document } = context;
  const stated = { ...document, ...document.needs };
  return (
    base.state === "stateful" &&
    base.assumptions.some(({ what }) => what === "state") &&
    base.objectives.rpo === undefined &&
    DATA_KEYS.every((key) => stated[key] === undefined) &&
    !listNamedPlatforms(context).some(holdsData) &&
    !isTrainingJob(context)
  );
}

/** Finds the design that would meet the requirements if the service, which is assumed to be stateful, were stateless. */
export function findStatelessAlternative(
  context: ParsedPlanRequest,
  evaluator: CandidateEvaluator,
): Pick<InfeasibilityReport, "ifStateless"> {
  if (!isStateOnlyAssumed(context)) return {};
  const { request } = context;
  const stateless = resolvePlanRequest({ ...request, overrides: { ...request.overrides, state: "stateless" } });
  if ("problems" in stateless) return {};
  const found = findCheapestFeasible(createDesignSpace(stateless, evaluator), extractPlanRequirements(stateless));
  if (!found) return {};
  const text = say`The plan assumes that the service is stateful. If it is stateless${flagAside("--state", "stateless")}, choose ${describeCandidate(found.candidate)}.`;
  return { ifStateless: { to: found.candidate.id, ...toTypedText(text) } };
}
