import { formatForInput } from "../../../input/units/parseNumber.js";
import { listRtoRpoTargets } from "../../../objectives/rtoRpoTargets.js";
import type { ScenarioFields } from "../../../scenario/scenarioFields.js";
import { buildDesignFromScenario } from "../../../study/design/buildDesignFromScenario.js";
import { resolveJobCheckpointsForModel } from "../../../study/workload/checkpoints/lostWork.js";
import { deriveCandidateScenario, type ParsedPlanRequest } from "../../request/planRequest.js";
import { formatDurationForLabel } from "../settingLabels.js";
import type { DesignChoice } from "./designChoice.js";

/**
 * Lists a job's checkpoint intervals to consider: the scenario's, and either the optimal one or a shorter one that the
 * RPO requires.
 */
export function listCheckpointIntervalChoices(
  context: ParsedPlanRequest,
  job: ScenarioFields,
): readonly DesignChoice[] {
  const raw = context.document.checkpoints ?? {};
  const { every = "optimal" } = raw;
  const own: DesignChoice = {
    features: [every === "never" ? { kind: "noCheckpoints" } : { kind: "checkpoints", every: String(every) }],
    changes: {},
  };
  const best: DesignChoice = { features: [], changes: { checkpoints: { ...raw, every: "optimal" } } };
  const within = findMaxIntervalForRpo(context, { ...job, ...best.changes });
  const short: DesignChoice | false = within !== undefined && {
    features: [{ kind: "checkpoints", every: formatDurationForLabel(within) }],
    changes: { checkpoints: { ...raw, every: `${formatForInput(within)}s` } },
  };
  // A job described by its GPUs keeps a stated interval, as in `run`, unless it has an RPO to meet.
  if (context.base.gpus !== undefined && every !== "optimal" && context.base.objectives.rpo === undefined) return [own];
  return [...(every === "optimal" ? [] : [own]), short || best];
}

/**
 * Returns the longest interval, in whole seconds, at which no interruption loses more work than the RPO allows.
 * Undefined if the optimal interval is shorter still, or if none is short enough.
 */
function findMaxIntervalForRpo(context: ParsedPlanRequest, best: ScenarioFields): number | undefined {
  const targets = listRtoRpoTargets(context.base.objectives.rpo).filter(({ of }) => of !== "corruption");
  const rpo = Math.min(...targets.map(({ seconds }) => seconds));
  const derived = rpo < Number.POSITIVE_INFINITY ? deriveCandidateScenario(context, best) : null;
  if (!derived || "problems" in derived) return undefined;
  const resolved = buildDesignFromScenario(derived);
  if ("validationErrors" in resolved) return undefined;
  const { every, stall, lag } = resolveJobCheckpointsForModel(
    resolved.scenario.spec.checkpoints!,
    resolved.design.model,
  );
  const longest = Math.floor(rpo - stall - lag);
  return longest < every && longest > 0 && longest >= lag ? longest : undefined;
}
