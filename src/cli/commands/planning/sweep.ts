import type { Argv } from "yargs";
import { runStepsCollectingProblemsAsync } from "../../../input/diagnostics/inputError.js";
import { resolveSweepPoints, sweepDesigns } from "../../../jobs/compare/sweep.js";
import type { Flags } from "../../../jobs/question/flagValues.js";
import { formatSweepCsv, formatSweepCsvHeaderStart } from "../../../report/comparison/sweepCsv.js";
import { formatSweepDetails, formatSweepText } from "../../../report/comparison/sweepText.js";
import { createJsonFormatter } from "../../../results/json.js";
import { getSweepResultSchema, type SweepAxis } from "../../../results/sweepResultSchema.js";
import type { ComparedScenario } from "../../../study/compare/comparedScenario.js";
import type { SweepPointDesignOrProblems } from "../../../study/compare/designOrProblems.js";
import { SWEEP_EVENT_BUDGETS } from "../../../study/method/solverRunOptions.js";
import { parseChartAndReportFlags, writeChartAndReportFiles } from "../../chartAndReportFiles.js";
import { parseEvaluationMethodFlags, withEvaluationMethodFlags } from "../../flags/evaluationMethodFlags.js";
import { stringFlag } from "../../flags/flagHelpers.js";
import { JSON_FLAG } from "../../flags/formatFlag.js";
import { withChartFlags, withDetailsFlag } from "../../flags/outputFlags.js";
import { createScenarioOverride, readScenarioOverrides, withScenarioFlags } from "../../flags/scenarioFlags.js";
import { withShardFlags } from "../../flags/shardFlags.js";
import { withSloFlags } from "../../flags/sloFlags.js";
import { parseSweepAxisFlags } from "../../flags/sweepAxisFlags.js";
import { writeOutputFile } from "../../outputs/outputFiles.js";
import { validateOutputPathFlag } from "../../outputs/outputPathValidation.js";
import { formatCommandOutput, writeFilesAndPrint } from "../../outputs/writeFilesAndPrint.js";
import { loadComparedScenario } from "../../scenarioLoading.js";
import { toExitCode } from "../../terminal/exitCodes.js";
import { clearProgressLine } from "../../terminal/progressLine.js";

export const command = "sweep [scenario]";
export const isLong = true;

const VARY_HELP =
  "A flag, scenario key or platform setting and its values, such as nodes=3..9, mttr=4h,8h or network.loss=0%,1%. In a stack, name the service first, such as database.nodes=2,3. Can be repeated.";
const CSV_HELP =
  "Write one row for each combination to this .csv file. It is UTF-8, so in Excel use Data > From Text/CSV.";

export const builder = (yargs: Argv): Argv =>
  withChartFlags(withShardFlags(withEvaluationMethodFlags(withSloFlags(withScenarioFlags(withDetailsFlag(yargs))))), [
    "sweep",
  ])
    .default("max-events", String(SWEEP_EVENT_BUDGETS.maxEvents))
    .options({
      vary: stringFlag("Input:", VARY_HELP),
      json: JSON_FLAG,
      csv: stringFlag("Output:", CSV_HELP),
    });

export const parseCommandInputs = (flags: Flags) =>
  runStepsCollectingProblemsAsync(
    () => {
      const vary = parseSweepAxisFlags(flags.vary);
      return { vary, questions: readPointQueries(vary, flags) };
    },
    () => parseEvaluationMethodFlags(flags),
    () => validateOutputPathFlag(flags, "csv", [".csv"]),
    () => parseChartAndReportFlags(flags),
  );

/** Evaluates every combination. The exit code is 1 if there are objectives and no combination meets them. */
export async function handler(flags: Flags): Promise<number> {
  const [{ vary, questions: queries }, options, , visuals] = await parseCommandInputs(flags);
  const csv = validateOutputPathFlag(flags, "csv", [".csv"], formatSweepCsvHeaderStart(vary));
  const outcome = sweepDesigns(vary, queries, { ...options, mttfEvents: SWEEP_EVENT_BUDGETS.mttfEvents });
  const sweep = outcome.result;
  clearProgressLine();
  const origin = { scenarios: [flags.scenario as string | undefined] };
  await writeFilesAndPrint(
    [
      csv && (() => writeOutputFile(csv, formatSweepCsv(sweep))),
      () => writeChartAndReportFiles(visuals, "sweep", sweep, origin),
    ],
    () =>
      formatCommandOutput(
        flags,
        sweep,
        createJsonFormatter(getSweepResultSchema(sweep)),
        flags.details ? formatSweepDetails : formatSweepText,
      ),
  );
  return toExitCode(outcome);
}

/**
 * Reads the query for each sweep point.
 * @throws InputError with the first point's problems if no point is valid.
 */
function readPointQueries(vary: readonly SweepAxis[], flags: Flags): SweepPointDesignOrProblems<ComparedScenario>[] {
  const overrides = readScenarioOverrides(flags);
  return resolveSweepPoints(vary, "--vary", (point) => {
    const varied = Object.entries(point).map(([name, text]) => createScenarioOverride(name, text));
    return loadComparedScenario(flags.scenario as string | undefined, Object.assign({ ...overrides }, ...varied));
  });
}
