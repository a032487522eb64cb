import { createArchitectureTraitsLookup } from "../../architectures/registry.js";
import { isMultiSiteArchitecture, runsSingleJob } from "../../cluster/architectureTraits.js";
import { assumesDataIsSafe } from "../../cluster/storage/unknownData.js";
import { formatRoughDuration } from "../../input/units/duration.js";
import { HOUR } from "../../input/units/timeConstants.js";
import { memoize } from "../../kernel/memoize.js";
import { explainNoStandbyReplica } from "../../objectives/dataLoss/lossModes.js";
import { type Effort, type FailureRow, measureFixedTime } from "../../objectives/failures/failureRow.js";
import type { SurvivalRow, TableFault } from "../../results/survivalResult.js";
import type { ChaosExperimentSpec } from "../../scenario/drill/experimentSpec.js";
import { createShareThreshold } from "../../scenario/drill/passThresholds.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { findServerDataLoss } from "../dataLoss/serverDataLoss.js";
import type { ScenarioWithDesign } from "../design/scenarioWithDesign.js";
import { findPartRepair } from "../drill/clusterParts.js";
import { listDoubts } from "../drill/doubtsOfPass.js";
import { identifyFault } from "../drill/experimentFailures.js";
import { treatsPartitionAsNodeLoss } from "../drill/injectedFaults.js";
import { measureTrials, TRIALS_BY_EFFORT } from "../drill/judgeDrill.js";
import { prepareChaosExperiment } from "../drill/prepareExperiment.js";
import { createPlainExperiment } from "../drill/prepareSingleFault.js";
import { measureTrialRecovery, type TrialRecovery } from "../drill/trialMetrics.js";
import { isMetricModeled, listUnmodeledReactions } from "../drill/unmodeledReactions.js";
import { findExperimentLength, writeExperiment } from "../drill/writeExperiment.js";
import { SYNC_STANDBY_WARNING_CODE } from "../platform/lostSyncStandbys.js";
import { explainUnknownRestart } from "../platform/platformFullStop.js";
import { getRecoveryShare } from "../siteLoss/assessSiteLoss.js";
import { type FaultCase, findBootTime } from "./listFaults.js";
import { type ObservedOutcome, observeBriefCut, observeOutcome } from "./observeOutcome.js";
import type { ClusterInLayout } from "./otherLayouts.js";
import { allowForLostSyncStandbys } from "./syncStandbyRows.js";

/**
 * With 1,000 trials, the share behind a 90th percentile has a standard error of 0.9%. Repair times vary widely, so the
 * time of a stop has a sampling error of about 15% with 1,000 trials, and 30% with 200.
 */
const TRIALS = { usual: 1000, few: 200, fewest: 20 };
/** A larger cluster gets few trials for all faults but a failed server. */
const MAX_SMALL_CLUSTER = 10;
/** So does a fault whose trials take more events than this on average, as when servers fence each other for hours. */
const MAX_EVENTS_OF_SHORT_TRIAL = 50;
/** Sampling stops early at this many events times nodes, as when hundreds of servers boot, but not before `TRIALS.fewest`. */
const MAX_WORK = 4e6;

/** A row, with the trials behind its figures. */
export interface DrilledFault {
  readonly row: SurvivalRow;
  readonly measures?: Pick<FailureRow, "recoveryTime" | "dataLoss">;
  /** The same fault in each other common layout that changes its outcome. */
  readonly inOtherLayouts?: readonly { readonly cluster: ClusterInLayout; readonly fault: DrilledFault }[];
}

/** Finds the outcome of a fault, and times it with the scenario's repairs. */
export function drillFault(subject: ScenarioWithDesign, faultCase: FaultCase): DrilledFault {
  const { scenario } = subject;
  const { fault, name, faults } = faultCase;
  const experiment = createPlainExperiment(scenario, faults, findExperimentLength(faults));
  const { cause, class: of } = identifyFault(scenario, experiment.faults.at(-1)!);
  const share = getRecoveryShare(scenario);
  const blank = {
    fault,
    name,
    cause,
    class: of,
    perYear: null,
    share,
    recoveryTime: null,
    dataLoss: null,
    verdict: null,
  };
  const gaps = findGaps(scenario, fault, experiment);
  const leaveOut = (reason: string): DrilledFault => ({
    row: { ...blank, unknown: ["recoveryTime", "dataLoss"], outcome: "not-modeled", outcomeShare: 1, reason },
  });
  if (gaps.ofTime) return leaveOut(gaps.ofTime);

  const observed = fault === "power" ? describeRestart(scenario) : observeOutcome(subject, faultCase);
  if (observed.outcome === "split-brain" && gaps.ofData)
    return leaveOut("the platform leaves it to its clients which side of a partition writes");
  if (fault === "storage" && !findPartRepair(scenario, fault))
    return {
      row: {
        ...blank,
        ...observed,
        unknown: ["recoveryTime", "dataLoss"],
        experiment: writeExperiment(scenario, [{ ...faults[0]!, lasts: HOUR }]),
      },
    };

  const isSmall = scenario.spec.nodes <= MAX_SMALL_CLUSTER || fault === "server";
  const sample = sampleFault(subject, experiment, isSmall && observed.outcome !== "stays-up");
  const { times, losses } = sample("first");
  const read = (sorted: Float64Array): number | null => {
    const value = sorted[Math.max(0, Math.ceil(share * sorted.length) - 1)]!;
    return Number.isFinite(value) ? value : null;
  };
  // As in a run, a server with the only live copy of its data may come back with an empty disk.
  const mayLoseDisk = fault === "server" && explainNoStandbyReplica(subject) !== undefined;
  const row: SurvivalRow = {
    ...blank,
    ...(observeBriefCut(subject, faultCase, observed) ?? observed),
    recoveryTime: read(times),
    dataLoss: mayLoseDisk ? findServerDataLoss(subject) : read(losses),
    ...(gaps.ofData && { dataLoss: null, unknown: ["dataLoss"] }),
    experiment: writeExperiment(scenario, faults),
  };
  // Servers that come back without any data have not recovered.
  if (fault === "domain" && row.dataLoss === null && !gaps.ofData)
    return {
      row: { ...row, outcome: "lost", reason: "no copy is elsewhere", recoveryTime: null },
      measures: { recoveryTime: measureFixedTime(null), dataLoss: measureFixedTime(null) },
    };
  const recoveryTime = measureTrials((effort) => sample(effort).times);
  const dataLoss = mayLoseDisk ? measureFixedTime(row.dataLoss) : measureTrials((effort) => sample(effort).losses);
  return allowForLostSyncStandbys(scenario, experiment, { row, measures: { recoveryTime, dataLoss } });
}

/** The sorted figures of a fault's trials. */
interface TimedTrials {
  readonly times: Float64Array;
  readonly losses: Float64Array;
}

/** Returns the trials of a fault at each effort. The first has the usual number if that is wanted and the trials are short. */
function sampleFault(
  subject: ScenarioWithDesign,
  experiment: ChaosExperimentSpec,
  wantsUsual: boolean,
): (effort: Effort) => TimedTrials {
  const { solver, model } = prepareChaosExperiment(subject.scenario, subject.design, experiment, {
    withoutRequests: true,
  });
  const trials: TrialRecovery[] = [];
  let events = 0;
  const take = (count: number): TrialRecovery[] => {
    while (trials.length < count) {
      trials.push(measureTrialRecovery(subject, solver.runTrial(trials.length), model));
      events += solver.simulation.events;
    }
    return trials.slice(0, count);
  };
  take(TRIALS.fewest);
  while (trials.length < TRIALS.few && events * subject.scenario.spec.nodes < MAX_WORK) take(trials.length + 1);
  const isShort = trials.length === TRIALS.few && events <= TRIALS.few * MAX_EVENTS_OF_SHORT_TRIAL;
  const first = wantsUsual && isShort ? TRIALS.usual : trials.length;
  return memoize((effort: Effort) => {
    const taken = take(Math.max(first, TRIALS_BY_EFFORT[effort]));
    return {
      times: Float64Array.from(
        taken,
        ({ recoveries }) => recoveries.at(-1)?.seconds ?? Number.POSITIVE_INFINITY,
      ).sort(),
      losses: Float64Array.from(taken, ({ dataLoss }) => dataLoss).sort(),
    };
  });
}

/** Says why the model cannot time a fault, and whether it cannot tell the data that is lost. */
function findGaps(
  scenario: Scenario,
  fault: TableFault,
  experiment: ChaosExperimentSpec,
): { ofTime: string | undefined; ofData: boolean } {
  const unmodeled = listUnmodeledReactions(scenario, experiment);
  const doubts = listDoubts(scenario, experiment, fault === "power").filter(
    ({ code }) => code !== SYNC_STANDBY_WARNING_CODE,
  );
  const findDoubt = (metric: "ttr" | "dataLoss") =>
    doubts.find(({ concerns }) => concerns(createShareThreshold(metric, 0, 1)));
  const { design } = createArchitectureTraitsLookup(scenario.architecture);
  // Sites, schedulers and jobs have no groups of nodes that decide for themselves.
  const lacksGroups =
    (isMultiSiteArchitecture(design) || design.placesPods || runsSingleJob(design)) &&
    (fault === "heartbeat" || (fault === "network" && !treatsPartitionAsNodeLoss(scenario)));
  return {
    ofTime: lacksGroups
      ? `${scenario.architecture} has no model of the sides of a partition`
      : (unmodeled.find(({ coverage }) => coverage === "none")?.warning ??
        (fault === "power" && explainUnknownRestart(scenario)
          ? "it is not known whether the platform starts again without an operator"
          : findDoubt("ttr")?.text)),
    ofData:
      scenario.state === "stateful" &&
      (assumesDataIsSafe(scenario) || !isMetricModeled("dataLoss", unmodeled) || findDoubt("dataLoss") !== undefined),
  };
}

function describeRestart(scenario: Scenario): ObservedOutcome {
  const boot = findBootTime(scenario);
  if (scenario.spec.fullStop?.afterPowerCut === "operator")
    return { outcome: "stops", outcomeShare: 1, reason: "an operator must start it" };
  return {
    outcome: "restarts",
    outcomeShare: 1,
    reason: boot > 0 ? `after a boot of ${formatRoughDuration(boot)}` : "not counting the boot",
  };
}
