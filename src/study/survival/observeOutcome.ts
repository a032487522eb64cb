import { SERVED_LOAD_REWARD_NAME } from "../../cluster/faultInjection/servedLoadRewards.js";
import { serviceToleratesWorkSlotLoss } from "../../cluster/service/workSlotStates.js";
import { DAY } from "../../input/units/timeConstants.js";
import { range, unique } from "../../kernel/collections.js";
import { SYSTEM_DOWN_REWARD_INDEX } from "../../kernel/stochasticModel.js";
import { FAULT_OUTCOMES, type FaultOutcome, isSurvived, type SurvivalRow } from "../../results/survivalResult.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import type { ScenarioWithDesign } from "../design/scenarioWithDesign.js";
import { type PreparedChaosExperiment, prepareChaosExperiment } from "../drill/prepareExperiment.js";
import { createPlainExperiment } from "../drill/prepareSingleFault.js";
import { findExperimentLength } from "../drill/writeExperiment.js";
import { getRecoveryShare } from "../siteLoss/assessSiteLoss.js";
import { explainOutcome, explainOverload } from "./explainOutcome.js";
import { type FaultCase, USUAL_LENGTH } from "./listFaults.js";
import { listServingNodes } from "./servingNodes.js";
import { findUsualDesign } from "./usualInstallation.js";

// What a fault does to a cluster if nobody repairs it.

/** Every failover and every rebuild ends within this time, apart from a few that wait for an operator. */
const OBSERVED_TIME = 90 * DAY;
/** A service that goes down more often than this keeps doing so until the repair. */
const MAX_OUTAGES = 5;
/** If this many trials for each node end alike, no node is likely to be special. */
const TRIALS_PER_NODE = 10;
const TRIALS = { fewest: 60, mostAlike: 200, ifMixed: 2000 };

/** The worst outcome of a fault, and how often it occurs. */
export type ObservedOutcome = Pick<SurvivalRow, "outcome" | "outcomeShare" | "reason">;

/** Injects faults that are never repaired, and reads the outcome from the state in which the cluster ends. */
export function observeOutcome({ scenario, design }: ScenarioWithDesign, faultCase: FaultCase): ObservedOutcome {
  const experiment = createPlainExperiment(scenario, faultCase.faults, OBSERVED_TIME);
  const prepared = prepareChaosExperiment(scenario, design, experiment, {
    withoutRequests: true,
    withoutRepairs: true,
  });
  const { solver, model } = prepared;
  const count = Math.min(TRIALS.mostAlike, Math.max(TRIALS.fewest, TRIALS_PER_NODE * scenario.spec.nodes));
  const run = (trial: number): FaultOutcome => runTrial(prepared, trial, mindsTwoWriters(scenario));
  const outcomes = range(count).map(run);
  if (unique(outcomes.map(isSurvived)).length > 1 && count < TRIALS.mostAlike)
    outcomes.push(...range(TRIALS.ifMixed - count, count).map(run));
  const outcome = FAULT_OUTCOMES.findLast((worst) => outcomes.includes(worst))!;
  const { coverage } = model.cluster.config.takeover;
  // A failed failover ends with an operator. It decides the outcome if the percentile of the table includes it.
  if (outcome === "fails-over" && coverage < getRecoveryShare(scenario) && !serviceToleratesWorkSlotLoss(model.cluster))
    return { outcome: "stops", outcomeShare: 1 - coverage, reason: "the failover needs an operator" };
  const { world } = solver.simulation;
  let isFenced = false;
  const { trajectory } = solver.runTrial(outcomes.indexOf(outcome), {}, () => {
    isFenced ||= world.bound.gates.countBeingFenced() > 0;
  });
  const served = trajectory.rows.at(-1)![model.levels.indexOf(SERVED_LOAD_REWARD_NAME)]!;
  const state = { scenario, cluster: model.cluster, world, fault: faultCase.fault, outcome, isFenced, served };
  const ofTrials = outcomes.filter((one) => one === outcome).length / outcomes.length;
  const overloaded = outcome === "stops" ? explainOverload(state) : undefined;
  return {
    outcome: overloaded ? "degrades" : outcome,
    outcomeShare: isSurvived(outcome) ? ofTrials : ofTrials * (faultCase.share ?? 1),
    reason: overloaded ?? explainOutcome(state),
  };
}

/**
 * Returns the outcome of a cut that always ends before the cluster reacts to it; undefined for any other fault.
 * @param lasting its outcome if nobody repairs it.
 */
export function observeBriefCut(
  { scenario, design }: ScenarioWithDesign,
  { faults }: FaultCase,
  lasting: ObservedOutcome,
): ObservedOutcome | undefined {
  const [{ kind, lasts = USUAL_LENGTH }] = faults;
  if (kind !== "partition" || lasts >= USUAL_LENGTH || !["fails-over", "split-brain"].includes(lasting.outcome))
    return undefined;
  const experiment = createPlainExperiment(scenario, faults, findExperimentLength(faults));
  const prepared = prepareChaosExperiment(scenario, design, experiment, { withoutRequests: true });
  const outcomes = range(TRIALS.mostAlike).map((trial) => runTrial(prepared, trial, mindsTwoWriters(scenario)));
  const outcome = FAULT_OUTCOMES.findLast((worst) => outcomes.includes(worst))!;
  return outcome === "stays-up" || outcome === "pauses"
    ? { outcome, outcomeShare: 1, reason: "it ends before a failover" }
    : undefined;
}

/** Whether it does harm if two nodes serve at once. */
const mindsTwoWriters = (scenario: Scenario): boolean =>
  scenario.state === "stateful" || findUsualDesign(scenario)?.contests !== undefined;

function runTrial({ solver, model }: PreparedChaosExperiment, trial: number, mindsRivals: boolean): FaultOutcome {
  const { simulation } = solver;
  let served: boolean[] = [];
  let struckAt: number = -1;
  const { faults, trajectory } = solver.runTrial(trial, {
    before(activity, _, world) {
      if (activity === model.INJECT && simulation.now > struckAt)
        [served, struckAt] = [listServingNodes(world), simulation.now];
    },
  });
  const { rows, times } = trajectory;
  const read = (name: string, row = rows.at(-1)!): number => row[model.levels.indexOf(name)] ?? 0;
  const { at, recovered, hit, downed } = faults.at(-1)!;
  if (mindsRivals && rows.some((row) => read("twoWriters", row) > 0)) return "split-brain";
  const isDown = rows.map((row) => row[SYSTEM_DOWN_REWARD_INDEX]! > 0);
  if (isDown.at(-1) || isDown.filter((down, i) => down && !isDown[i - 1]).length > MAX_OUTAGES) return "stops";
  if (!Number.isFinite(recovered)) return "degrades";
  if (recovered === at) return "stays-up";
  const whenBack = rows[times.findLastIndex((time) => time <= recovered)];
  if (downed > 0 && read("nodesUp", whenBack) >= model.cluster.nodes) return "rebuilt";
  const serves = listServingNodes(simulation.world);
  return served.some((did, node) => did && (!serves[node] || (downed > 0 && hit.includes(node))))
    ? "fails-over"
    : "pauses";
}
