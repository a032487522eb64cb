import type { ClusterDesign } from "../../architectures/architecture.js";
import type { LoadTestLog } from "../../importers/loadTests/logReader.js";
import { formatNumber } from "../../input/format/numbers.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import type { ChaosExperimentResult } from "../../results/drillResult.js";
import type { MeasuredComparison } from "../../results/measuredDrillSchema.js";
import type { ChaosExperimentSpec } from "../../scenario/drill/experimentSpec.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { resolveDrillRequestPolicy } from "../drill/drillRequestPolicy.js";
import { findExperimentScope } from "../drill/experimentFailures.js";
import { checkNoCollapse, combineChecks } from "../drill/experimentThresholds.js";
import { listDrillTargets } from "../drill/judgeDrill.js";
import { runChaosExperiment } from "../drill/simulateExperiment.js";
import type { ProgressCallback } from "../method/solverRunOptions.js";
import { findTimeUntilErrorsStop, getFinalErrorRate } from "../requests/collapse.js";
import { countRequests } from "../requests/requestBins.js";
import { type AlignedLog, alignLoadTestLog, type LoadTestLogOptions } from "./alignLog.js";
import { checkThresholdAgainstLog, listMissingRequests, measureLog } from "./judgeLog.js";
import { binRequests, createFailureLookup, findStartOfErrors, measureLatency } from "./measureRequests.js";
import { findBand, summarizePredictedBins, warnOfMisalignment } from "./predictedBand.js";

/** A further trial lies between the extremes of 39 with a probability of 95%. */
const MIN_TRIALS = 39;
const TIMELINE_INTERVALS = 150;

/**
 * Judges an experiment by the log of a real drill, and compares the log with the simulation.
 * @throws UnparsableFileError if the log cannot be aligned with the experiment.
 */
export function compareDrillWithLog(
  scenario: Scenario,
  design: ClusterDesign,
  experiment: ChaosExperimentSpec,
  raw: LoadTestLog,
  options: LoadTestLogOptions,
  progress?: ProgressCallback,
): ChaosExperimentResult {
  const { load } = scenario.spec;
  const policy = resolveDrillRequestPolicy(scenario, experiment);
  const log = alignLoadTestLog(
    raw,
    experiment,
    load && policy.concurrency / load.capacityPerNode,
    options,
    policy.proxy?.clientTimeout ?? policy.timeout,
  );
  const slack = Math.max(1, 0.02 * experiment.lasts);
  const from = log.from < slack ? 0 : log.from;
  const to = log.to > experiment.lasts - slack ? experiment.lasts : log.to;
  const simulated = { ...experiment, lasts: to, trials: Math.max(MIN_TRIALS, experiment.trials) };
  const requests = countRequests(binRequests(log, from, to, to - from));
  const rate = requests / (to - from);
  const binWidth = Math.ceil(Math.max(to / TIMELINE_INTERVALS, 20 / rate));
  const input = { scenario, design, experiment: simulated, binWidth };
  const { result, runs, faultsEndAt } = runChaosExperiment(input, undefined, progress);
  const predicted = runs.map(({ bins }) => bins!);

  const measure = (part: AlignedLog, end: number, faults = result.faults) =>
    measureLog(part, [from, Math.max(from, end)], faults, load?.minimum ?? 1, policy.timeout);
  const metrics = measure(log, to);
  const failures = createFailureLookup(metrics.bins);
  const errorsStopAfter =
    load && faultsEndAt !== undefined && runs[0]!.errorsStopAfter !== undefined
      ? findTimeUntilErrorsStop(failures, { ...load, policy }, faultsEndAt, to)
      : undefined;
  const missing = listMissingRequests(log, metrics, experiment.lasts, raw.dropped);
  const steadyState = experiment.steadyState.map((threshold) =>
    checkThresholdAgainstLog(threshold, measure(selectSteadyState(log), log.faultAt, []), true),
  );
  const targets = listDrillTargets(scenario, findExperimentScope(scenario, experiment)).filter(
    ({ name }) => name === "rto" || scenario.state === "stateful",
  );
  const stated = [...targets.map(({ threshold }) => threshold), ...experiment.thresholds].map((threshold) =>
    checkThresholdAgainstLog(threshold, metrics, missing.length === 0),
  );
  const ending = { ...runs[0]!, finalErrorRate: getFinalErrorRate(failures, to) };
  const thresholds = [...stated, ...checkNoCollapse([...steadyState, ...stated], [ending])];
  const verdict = combineChecks([...steadyState, ...thresholds]);

  const isOtherLoad = load !== undefined && Math.abs(rate / load.demand - 1) > 0.1 + 3 / Math.sqrt(requests);
  // The simulated trials have the sampling error of the log only if they have as many requests.
  const noise = load && !isOtherLoad ? 0 : (2 * Math.sqrt(1 + metrics.errorRate * requests)) / requests;
  const errorRates = runs.map(({ errorRate }) => Math.min(1, (errorRate * to) / (to - from)));
  const latency = measureLatency(log, from, to);
  const comparisons = flattenAndDropFalsy(
    compare("errorRate", metrics.errorRate, errorRates, noise),
    errorsStopAfter !== undefined &&
      compare(
        "errorsStopAfter",
        errorsStopAfter,
        runs.flatMap((run) => run.errorsStopAfter ?? []),
      ),
    latency &&
      compare(
        "latencyMean",
        latency.mean,
        runs.flatMap((run) => run.latency?.mean ?? []),
      ),
    latency &&
      compare(
        "latencyP99",
        latency.p99,
        runs.flatMap((run) => run.latency?.p99 ?? []),
      ),
  );
  const warnings = flattenAndDropFalsy(
    result.warnings,
    warnOfMisalignment(log, findStartOfErrors(metrics.bins), predicted, simulated, rate),
    missing.map((text) => ({ code: "log-incomplete", text: `${text} Until then, no threshold can pass.` })),
    isOtherLoad && {
      code: "log-other-load",
      text: `The log has ${formatNumber(rate)} requests a second, but the scenario's demand is ${formatNumber(load.demand)}/s. It should have one line for each request, however often that was tried.`,
    },
  );
  const timeline = binRequests(log, from, to, binWidth)
    .filter((bin) => bin.requests > 0)
    .map((bin) => ({
      from: bin.from,
      to: bin.to,
      errorRate: bin.failed / bin.requests,
      latencyMean: bin.latency / (bin.requests - bin.failed) || null,
    }));
  return {
    ...result,
    passed: verdict === "met",
    verdict,
    steadyState,
    thresholds,
    // The rows are those of the prediction, which the log has overruled.
    failureTable: result.failureTable!.map(({ rto: _rto, rpo: _rpo, ...row }) => ({ ...row, verdict: null })),
    ...(warnings.length > 0 && { warnings }),
    measured: {
      file: raw.file,
      format: raw.format,
      requests,
      alignment: { by: options.faultAt === undefined ? "start" : "fault", faultOffset: log.faultOffset },
      predictedVerdict: result.verdict!,
      comparisons,
      timeline,
      predictedTimeline: summarizePredictedBins(predicted),
      notes: log.notes,
    },
  };
}

/** Keeps the requests that the fault cannot have hit: those that ended a second before it, since times may be rounded. */
const selectSteadyState = (log: AlignedLog): AlignedLog => ({
  ...log,
  forEach: (visit) =>
    log.forEach((time, latency, succeeded) => {
      if (time + (latency || 0) < log.faultAt - 1) visit(time, latency, succeeded);
    }),
});

function compare(
  metric: MeasuredComparison["metric"],
  measured: number,
  trials: number[],
  margin = 0,
): MeasuredComparison {
  if (trials.length === 0) return { metric, measured, predicted: null };
  const band = findBand(trials);
  const low = Math.max(0, band.low - margin);
  const high = band.high + margin;
  const containsMeasurement = measured >= low && measured <= high;
  return { metric, measured, predicted: { low, median: band.median, high, containsMeasurement } };
}
