import type { Argv } from "yargs";
import { loadPresetCatalog } from "../../api/presetCatalog.js";
import { runStepsCollectingProblemsAsync } from "../../input/diagnostics/inputError.js";
import type { CompareRequest } from "../../jobs/compare.js";
import { compareJob } from "../../jobs/compare.js";
import { createCompareRequest } from "../../jobs/question/compareRequest.js";
import { type Flags, listRepeatedFlagValues } from "../../jobs/question/flagValues.js";
import { openSectionDesigns } from "../../jobs/question/sectionDesigns.js";
import { addSurvival } from "../../jobs/survive.js";
import { formatComparisonAnswer } from "../../report/answer/comparisonAnswer.js";
import { formatComparisonCsv } from "../../report/comparison/comparisonCsv.js";
import { formatComparisonDetails } from "../../report/comparison/detailsText.js";
import { RESULTS_CSV_HEADER } from "../../report/csv.js";
import { stackComparisonResultSchema } from "../../results/comparisonResultSchema.js";
import type { ComparisonExtent } from "../../study/compare/comparisonExtent.js";
import { parseChartAndReportFlags, writeChartAndReportFiles } from "../chartAndReportFiles.js";
import { parseEvaluationMethodFlags, withEvaluationMethodFlags } from "../flags/evaluationMethodFlags.js";
import { stringFlag } from "../flags/flagHelpers.js";
import { readOverridesWithHost, withMachineFlags } from "../flags/hostFlag.js";
import { choosePlatform } from "../flags/interpretFlags.js";
import { EXPLAIN_FLAG, withOutputFlags } from "../flags/outputFlags.js";
import { withScenarioFlags } from "../flags/scenarioFlags.js";
import { withSloFlags } from "../flags/sloFlags.js";
import { warnOfUnusedMethodFlags } from "../flags/unusedFlags.js";
import { formatJobOutput, isWholeJsonWanted, selectKeysOf } from "../outputs/jobOutput.js";
import { writeOutputFile } from "../outputs/outputFiles.js";
import { validateOutputPathFlag } from "../outputs/outputPathValidation.js";
import { printExplanation, writeFilesAndPrint } from "../outputs/writeFilesAndPrint.js";
import { openScenario } from "../scenarioLoading.js";
import { toExitCode } from "../terminal/exitCodes.js";
import { clearProgressLine } from "../terminal/progressLine.js";

export const command = "compare [scenario] [others..]";
export const job = "compare";
export const isLong = true;
export const listFlags = ["arch", "platform", "nodes", "spares", "zones", "sites", "regions"];

const SERVICES_HELP =
  "Number of services that every design must run. Default: 5 if you name no design; otherwise 1, or one fewer than --nodes if n+1 or n+m is listed.";

export const builder = (yargs: Argv): Argv =>
  withOutputFlags(withEvaluationMethodFlags(withSloFlags(withMachineFlags(withScenarioFlags(yargs)))), [
    "overview",
    "downtime",
    "cost",
    "forecast",
    "failures",
    "useful",
    "checkpoints",
  ])
    .option("explain", EXPLAIN_FLAG)
    .option("services", stringFlag("Load:", SERVICES_HELP))
    .option("peak", stringFlag("Load:", "Load in the busiest hour of the day, as a multiple of --demand, such as 2."))
    .positional("others", { type: "string", array: true, describe: "More scenarios to compare it with." });

export const parseCommandInputs = (flags: Flags) =>
  runStepsCollectingProblemsAsync(
    () => readCompareRequest(flags),
    () => parseEvaluationMethodFlags(flags),
    () => validateOutputPathFlag(flags, "csv", [".csv"], RESULTS_CSV_HEADER),
    () => parseChartAndReportFlags(flags),
  );

/** Compares the designs and reports which differences are statistically significant. */
export async function handler(flags: Flags): Promise<number> {
  const [request, options, csv, visuals] = await parseCommandInputs(flags);
  const outcome = compareJob(request, options, chooseExtent(flags));
  const showsFailures = visuals.report !== undefined || visuals.chart?.name === "failures";
  const comparison = showsFailures ? addSurvival(outcome.result, request) : outcome.result;
  clearProgressLine();
  warnOfUnusedMethodFlags(flags, comparison.results);
  const origin = { scenarios: listScenarioFiles(flags) };
  await writeFilesAndPrint(
    [
      csv && (() => writeOutputFile(csv, formatComparisonCsv(comparison))),
      () => writeChartAndReportFiles(visuals, "comparison", comparison, origin),
    ],
    () =>
      formatJobOutput(
        flags,
        { ...outcome, result: comparison },
        flags.details ? formatComparisonDetails : formatComparisonAnswer,
        selectKeysOf(stackComparisonResultSchema),
      ),
  );
  await printExplanation(flags, outcome);
  return toExitCode(outcome);
}

/** Finds how much of the comparison the requested outputs show. */
function chooseExtent(flags: Flags): ComparisonExtent {
  if (isWholeJsonWanted(flags) || flags.details || flags.csv || flags.report) return "all";
  return flags.chart ? "charts" : "answer";
}

/** Lists the scenario files on the command line. */
const listScenarioFiles = (flags: Flags): string[] => [
  ...listRepeatedFlagValues(flags.scenario),
  ...listRepeatedFlagValues(flags.others),
];

/**
 * Reads the designs to compare and their common workload.
 * @throws InputError
 */
function readCompareRequest(flags: Flags): CompareRequest {
  const [first, ...others] = listScenarioFiles(flags);
  const sections = listRepeatedFlagValues(flags.sections);
  return createCompareRequest({
    scenarios:
      sections.length > 0
        ? openSectionDesigns(sections, first!, loadPresetCatalog())
        : [openScenario(first), ...others.map(openScenario)],
    overrides: readOverridesWithHost(flags),
    services: flags.services,
    peak: flags.peak,
    extent: chooseExtent(flags),
    choosePlatform,
  });
}
