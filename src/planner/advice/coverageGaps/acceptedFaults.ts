// The faults of the network that a recommendation does not ride out within its targets. A plan judges only what has a rate.

import { isClusterModel } from "../../../cluster/clusterModel.js";
import { omitUndefined, unique } from "../../../kernel/collections.js";
import { readTargetsByClass, type TargetFieldsByClass } from "../../../objectives/rtoRpoTargets.js";
import { listUnmetObjectives, type SurvivalRow } from "../../../results/survivalResult.js";
import type { Scenario } from "../../../scenario/resolvedScenarioTypes.js";
import type { ScenarioFields } from "../../../scenario/scenarioFields.js";
import { buildDesignFromScenario } from "../../../study/design/buildDesignFromScenario.js";
import { judgeSingleFault } from "../../../study/survival/applyVerdicts.js";
import { drillNetworkFaults } from "../../../study/survival/tabulateSurvival.js";

/** Lists the rows for the network in a scenario's table of faults that do not meet its RTO or its RPO. */
export function listUnmetNetworkFaults(scenario: Scenario): SurvivalRow[] {
  const { objectives, spec } = scenario;
  if (spec.nodes < 2 || (objectives.rto ?? objectives.rpo) === undefined) return [];
  const subject = buildDesignFromScenario(scenario);
  if (!("design" in subject) || !isClusterModel(subject.design.model)) return [];
  return drillNetworkFaults(subject)
    .map((fault) => judgeSingleFault(subject.scenario, fault).row)
    .filter((row) => listUnmetObjectives(row).length > 0);
}

/** Returns an RTO or RPO, as a scenario states it, that leaves out the network. Undefined if it then covers nothing. */
function exceptNetwork(objective: unknown): TargetFieldsByClass | undefined {
  const targets = typeof objective === "object" ? readTargetsByClass(objective) : { default: objective };
  const accepting: TargetFieldsByClass = { ...targets, network: "any" };
  return Object.values(accepting).some((target) => target !== "any") ? accepting : undefined;
}

/** Returns a scenario that accepts the risk of the network, in each target that one of these rows does not meet. */
export function acceptFaults(document: ScenarioFields, unmet: readonly SurvivalRow[]): ScenarioFields {
  if (unmet.length === 0) return document;
  const objectives = { ...document.objectives };
  for (const name of unique(unmet.flatMap(listUnmetObjectives))) objectives[name] = exceptNetwork(objectives[name]);
  return { ...document, objectives: omitUndefined(objectives) };
}
