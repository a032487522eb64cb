import type { Argv } from "yargs";
import { createInputError, InputError, runStepsCollectingProblemsAsync } from "../../input/diagnostics/inputError.js";
import { currentTaskPool } from "../../kernel/tasks/taskPool.js";
import { formatRunAnswer } from "../../report/answer/runAnswer.js";
import { formatStackAnswer } from "../../report/answer/stackAnswer.js";
import { formatResultsCsv } from "../../report/csv.js";
import { listReproductionFlags } from "../../report/format/assumptionsAndProvenance.js";
import { formatRunResultDetails } from "../../report/run/detailsText.js";
import { formatServiceStackDetails } from "../../report/serviceStackOutput.js";
import { addClusterKeys, stackWithClusterSchema } from "../../results/addClusterKeys.js";
import { meetsTargets } from "../../results/assessmentSchema.js";
import { createJsonFormatter } from "../../results/json.js";
import { type RunResult, runResultSchema } from "../../results/runResult.js";
import { stackResultSchema } from "../../results/serviceStackResult.js";
import { TooManyStatesError } from "../../solvers/markov/stateSpace/generateChain.js";
import { evaluateDesign } from "../../study/evaluateDesign.js";
import { type SolverRunOptions, withShareOfRemainingTime } from "../../study/method/solverRunOptions.js";
import { analyzeInputUncertainty, type PresetRangeVariants } from "../../study/presetUncertaintyAnalysis.js";
import { addSloAssessment, addStackSloAssessment } from "../../study/slo/addSloMetricsToResult.js";
import { evaluateStack } from "../../study/stack/evaluateStack.js";
import { parseChartAndReportFlags, writeChartAndReportFiles } from "../chartAndReportFiles.js";
import { parseEvaluationMethodFlags, withEvaluationMethodFlags } from "../flags/evaluationMethodFlags.js";
import { type Flags, listRepeatedFlagValues } from "../flags/flagHelpers.js";
import { readOutageHistoryFileFlag, withModelVsHistoryFlags } from "../flags/outageHistoryFlags.js";
import { withOutputFlags } from "../flags/outputFlags.js";
import { readScenarioOverrides, withScenarioFlags } from "../flags/scenarioFlags.js";
import { withShardFlags } from "../flags/shardFlags.js";
import { withSloFlags } from "../flags/sloFlags.js";
import { warnOfUnusedMethodFlags } from "../flags/unusedFlags.js";
import { isFolder, isSubstituted, readInputText, substituteScenarioForFile } from "../inputFiles.js";
import { writeFileAtomically } from "../outputs/atomicWrite.js";
import { validateOutputPathFlag } from "../outputs/outputPathValidation.js";
import { formatCommandOutput, writeFilesAndPrint } from "../outputs/writeFilesAndPrint.js";
import { loadStackOrClusterScenario } from "../scenarioLoading.js";
import { ExitCode } from "../terminal/exitCodes.js";
import { clearProgressLine } from "../terminal/progressLine.js";

export const command = "run [scenario]";
export const scope = "stack";
export const isLong = true;

/** The names of the charts of `run`. A stack has "services" and some of the others. */
export const RUN_CHART_NAMES = [
  "causes",
  "outages",
  "years",
  "levers",
  "layout",
  "failover",
  "checkpoints",
  "services",
  "forecast",
];

export const builder = (yargs: Argv): Argv => withShardFlags(withRunCommandFlags(yargs));

export const withRunCommandFlags = (yargs: Argv): Argv =>
  withOutputFlags(
    withModelVsHistoryFlags(withEvaluationMethodFlags(withSloFlags(withScenarioFlags(yargs)))),
    RUN_CHART_NAMES,
  );

/**
 * The share of a time limit spent on the main result. The rest goes to analyzing input uncertainty or finding single
 * points of failure.
 */
const MAIN_TIME_SHARE = 0.75;

const SHARD_NEEDS_COUNT = "shards cannot see together when it is precise enough; say how many --replications";
const SHARD_REJECTS_STACK = "what a stack simulates depends on what it has found so far; use --queue instead";

export function parseCommandInputs(flags: Record<string, unknown>) {
  // `drill` writes its `--history` file, but here it is one of the inputs.
  const named = { ...flags, history: undefined, others: flags.history };
  return runStepsCollectingProblemsAsync(
    () => loadStackOrClusterScenario(flags.scenario as string | undefined, readScenarioOverrides(flags)),
    () => parseEvaluationMethodFlags(flags),
    () => validateOutputPathFlag(named, "csv", [".csv"]),
    () => parseChartAndReportFlags(named),
    async () => {
      const history = readOutageHistoryFileFlag(flags);
      return history === undefined
        ? undefined
        : (await import("../outageHistoryLoading.js")).prepareModelVsHistoryComparison(history, flags);
    },
  );
}

/** Evaluates a cluster or a stack. The exit code says whether its objectives are met. */
export async function handler(flags: Record<string, unknown>): Promise<number> {
  const [request, options, csv, visuals, withHistory] = await parseCommandInputs(flags);
  const file = flags.scenario as string | undefined;
  const isCluster = "baseline" in request;
  if (flags.shard !== undefined && (!isCluster || options.replications === "auto"))
    throw createInputError("--shard", isCluster ? SHARD_NEEDS_COUNT : SHARD_REJECTS_STACK);
  const evaluated = isCluster
    ? evaluateCluster(request, options)
    : addStackSloAssessment(
        evaluateStack(request, withShareOfRemainingTime(options, MAIN_TIME_SHARE)),
        request,
        options,
      );
  const result = withHistory?.(evaluated, isCluster ? request.baseline.scenario : request.scenario) ?? evaluated;
  const cluster = !isCluster && (flags.json || csv) ? await evaluateMainCluster(flags, options) : undefined;
  clearProgressLine();
  warnOfUnusedMethodFlags(flags, [result]);
  const complete = cluster && "services" in result ? addClusterKeys(result, cluster) : result;
  const write = csv && (() => writeFileAtomically(csv, formatResultsCsv([complete])));
  if ("services" in result)
    await writeFilesAndPrint(
      [write, () => writeChartAndReportFiles(visuals, "stack", result, { scenarios: [file] })],
      () =>
        formatCommandOutput(
          flags,
          result,
          () => createJsonFormatter(cluster ? stackWithClusterSchema : stackResultSchema)(complete),
          flags.details ? formatServiceStackDetails : formatStackAnswer,
        ),
    );
  else {
    const origin = { scenarios: [file], replay: listReproductionFlags(result) };
    await writeFilesAndPrint([write, () => writeChartAndReportFiles(visuals, "result", result, origin)], () =>
      formatCommandOutput(
        flags,
        result,
        createJsonFormatter(runResultSchema),
        flags.details ? formatRunResultDetails : formatRunAnswer,
      ),
    );
  }
  return getObjectivesExitCode(result);
}

/** Evaluates one cluster, including the uncertainty due to its presets. */
function evaluateCluster(variations: PresetRangeVariants, options: SolverRunOptions): RunResult {
  const request = variations.baseline;
  const evaluated = evaluateDesign(
    request.scenario,
    request.design,
    withShareOfRemainingTime(options, MAIN_TIME_SHARE),
  );
  // A shard gets this far only if there was too little work for a block.
  currentTaskPool.runShard?.([]);
  return {
    ...addSloAssessment(evaluated, request, withShareOfRemainingTime(options, MAIN_TIME_SHARE)),
    ...analyzeInputUncertainty(variations, evaluated, options),
  };
}

/** Evaluates the main cluster of named config files that read as a stack. Returns undefined for any other input. */
async function evaluateMainCluster(flags: Flags, options: SolverRunOptions): Promise<RunResult | undefined> {
  const files = [flags.scenario, flags.files].flatMap(listRepeatedFlagValues);
  const [file] = files;
  if (file === undefined || !isSubstituted(file) || files.some(isFolder)) return undefined;
  const stack = readInputText(file);
  try {
    await (await import("../configImport.js")).importAsScenario(files, flags, "cluster");
    const request = loadStackOrClusterScenario(file, readScenarioOverrides(flags));
    return "baseline" in request ? evaluateCluster(request, options) : undefined;
  } catch (error) {
    if (error instanceof InputError || error instanceof TooManyStatesError) return undefined;
    throw error;
  } finally {
    substituteScenarioForFile(file, stack);
  }
}

/** Returns exit code 1 if an objective is missed or inconclusive, otherwise 0. */
export const getObjectivesExitCode = (result: Pick<RunResult, "assessment">): number =>
  meetsTargets(result.assessment) ? ExitCode.DONE : ExitCode.MISSED;
