import type { Argv } from "yargs";
import { CLUSTER_PARTS } from "../../cluster/clusterPart.js";
import { escapeControlCharsDeep } from "../../input/diagnostics/escapeControlChars.js";
import { createInputError, runStepsCollectingProblemsAsync } from "../../input/diagnostics/inputError.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { drillJob } from "../../jobs/drill.js";
import { PLATFORM_DRILL_FIELDS } from "../../jobs/question/drillOverrides.js";
import type { DrillQuestion, DrillRequest } from "../../jobs/question/drillRequest.js";
import { createDrillRequest, parsePlatformDrill } from "../../jobs/question/drillRequest.js";
import type { Flags } from "../../jobs/question/flagValues.js";
import { MEASURED_FLAG_NAMES, prepareMeasuredDrill } from "../../jobs/question/measuredDrill.js";
import { resolveDrilledCluster } from "../../jobs/question/statedScenario.js";
import { drillsAllFaults, resolveSurvivalSubject } from "../../jobs/question/survivalSubject.js";
import { getPlatform, PLATFORM_REGISTRY, type PlatformName } from "../../platforms/registry.js";
import { formatDrillAnswer } from "../../report/answer/drillAnswer.js";
import {
  createDrillAuditRecord,
  createDrillHistoryEntry,
  type DrillHistoryEntry,
  formatJunitXml,
} from "../../report/drill/auditHistoryAndJunitRecords.js";
import { formatExperimentDetails } from "../../report/drill/chaosExperimentText.js";
import { buildOtherFaultsSection, formatPlatformDrillDetails } from "../../report/drill/platformDrillText.js";
import { formatDrillTrend } from "../../report/drill/trendText.js";
import { renderDocument, type TerminalStyle } from "../../report/format/renderDocument.js";
import { completeAnswer } from "../../report/shortAnswer/figures.js";
import { summarizeDrill } from "../../report/shortAnswer/summarizeDrill.js";
import { type ChaosExperimentResult, drillResultSchema, type PlatformDrillResult } from "../../results/drillResult.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { parseChartAndReportFlags, writeChartAndReportFiles } from "../chartAndReportFiles.js";
import { appendToDrillHistory, createDrillProvenance, validateDrillHistoryFile } from "../drillHistoryFile.js";
import { isFlagGiven } from "../flags/flagAliases.js";
import { setFlag, stringFlag } from "../flags/flagHelpers.js";
import { JSON_FLAG } from "../flags/formatFlag.js";
import { withChartFlags, withDetailsFlag } from "../flags/outputFlags.js";
import { listFlagsUnusedOnPlatform, readScenarioOverrides, withScenarioFlags } from "../flags/scenarioFlags.js";
import { withShardFlags } from "../flags/shardFlags.js";
import { warnOfUnusedFlags, warnOfUnusedSetKeys } from "../flags/unusedFlags.js";
import { TABLE_FILE } from "../inputFiles.js";
import { readLoadTestLogFile } from "../loadTestLogFile.js";
import { formatJobOutput, selectKeysOf } from "../outputs/jobOutput.js";
import { writeOutputFile } from "../outputs/outputFiles.js";
import { validateOutputPathFlag } from "../outputs/outputPathValidation.js";
import { writeFilesAndPrint } from "../outputs/writeFilesAndPrint.js";
import { getReproductionArgs } from "../parallel/reproductionArgs.js";
import type { SortedArguments } from "../question/commandInput.js";
import { openScenario } from "../scenarioLoading.js";
import { hideFolders, listAbsolutePaths } from "../sharedPaths.js";
import { printSurvival } from "../survivalDrill.js";
import { ExitCode } from "../terminal/exitCodes.js";
import { printDiagnostic } from "../terminal/printDiagnostic.js";
import { clearProgressLine, createProgressLine } from "../terminal/progressLine.js";

export const command = "drill [scenario]";
export const scope = "platform";
export const job = "drill";
export const isLong = true;

const platforms = Object.keys(PLATFORM_REGISTRY).join(", ");
const protocols = (Object.keys(PLATFORM_REGISTRY) as PlatformName[]).map(getPlatform);
const faults = [...new Set(protocols.flatMap(({ faults: own, passing = [] }) => [...own, ...passing]))].join(", ");
const MEMBER_FAULTS_HELP =
  "Repeat the flag to add faults on other members, as fault:member@start+duration, such as kill:member-2@10s+90s.";

const MEASURED_FLAGS = {
  measured: stringFlag(
    "Real drill:",
    "Judge an experiment by this request log, from k6, vegeta or a CSV file of time, success and latency.",
  ),
  "fault-at": stringFlag(
    "Real drill:",
    "When the first fault happened: 45s into the log, or at 14:03:20. Default: the log starts with the experiment.",
  ),
  "time-unit": stringFlag("Real drill:", "The unit of the log's times, if it does not say: s, ms, us or ns."),
  "latency-unit": stringFlag("Real drill:", "The unit of the log's latencies, if it does not say."),
};

export const builder = (yargs: Argv): Argv =>
  withChartFlags(withDetailsFlag(withShardFlags(withScenarioFlags(yargs))), ["timeline"])
    .positional("scenario", {
      type: "string",
      describe: "Your config files, or a scenario with a drill or experiment section. Flags override their values.",
    })
    .option(
      "platform",
      stringFlag(
        "Drill:",
        `Platform to test: ${platforms}. Without one, the drill fails an active node of the design.`,
      ),
    )
    .option(
      "fault",
      stringFlag(
        "Drill:",
        `Fault to inject, or all for a table of what the cluster survives. With an inventory, all takes --quotes and the other flags of hasim capacity. ${CLUSTER_PARTS.join(", ")} take down that part, and site, region or zone destroy that place, as --survive does. Each platform supports some of these: ${faults}. ${MEMBER_FAULTS_HELP}`,
      ),
    )
    .option(
      "for",
      stringFlag(
        "Drill:",
        "Duration of a temporary fault (partition, freeze, linkDown, dcsCut or a disk fault), such as 12s.",
      ),
    )
    .option("set", setFlag("Drill:"))
    .option("trials", stringFlag("Drill:", "Number of times to simulate the fault, such as 1000."))
    .option(
      "threshold",
      stringFlag(
        "Drill:",
        "Condition for passing, such as 'ttr p99 < 5s' (ttr is the time to recover). Can be repeated.",
      ),
    )
    .options(MEASURED_FLAGS)
    .option("json", JSON_FLAG)
    .option("junit", stringFlag("Output:", "Write the thresholds as JUnit test cases to this .xml file."))
    .option("evidence", stringFlag("Output:", "Write an audit record to this .json file."))
    .option(
      "history",
      stringFlag("Output:", "Append the result to this file, and show the trend of the drills in it."),
    );

/** The hosts that an inventory would buy are sized first, with the flags of a purchase. */
export function passOn(argv: readonly string[], sorted: SortedArguments): readonly string[] | undefined {
  if (!/(?:^| )--fault[ =]all(?: |$)/i.test(argv.join(" "))) return undefined;
  const hasInventory = sorted.subject.length > 0 || TABLE_FILE.test(sorted.argv[1] ?? "");
  const listsQuotes = hasInventory && sorted.unused.some(({ flag }) => flag === "quotes");
  return listsQuotes || ["--quotes", "--host"].some((flag) => isFlagGiven(flag, argv))
    ? ["capacity", ...argv.slice(1).filter((arg, i) => !arg.startsWith("--fault") && argv[i] !== "--fault")]
    : undefined;
}

const parseOutputFlags = (flags: Flags) =>
  runStepsCollectingProblemsAsync(
    () => {
      const history = validateOutputPathFlag(flags, "history");
      if (history !== undefined) validateDrillHistoryFile(history);
      return history;
    },
    () => validateOutputPathFlag(flags, "junit", [".xml"]),
    () => parseChartAndReportFlags(flags),
    () => validateOutputPathFlag(flags, "evidence", [".json"], "evidence"),
  );

export const parseCommandInputs = (flags: Flags) =>
  runStepsCollectingProblemsAsync(
    () => {
      const question = readDrillQuestion(flags);
      if (drillsAllFaults(flags)) return resolveSurvivalSubject(question);
      const request = createDrillRequest(question);
      return request.onCluster
        ? resolveDrilledCluster(request.scenario, request.overrides)
        : parsePlatformDrill(request);
    },
    () => parseOutputFlags(flags),
  );

const readDrillQuestion = (flags: Flags): DrillQuestion => ({
  scenario: openScenario(flags.scenario as string | undefined),
  flags,
  readOverrides: () => readScenarioOverrides(flags),
  note: printDiagnostic,
});

const ONLY_TIMES = "the drill of a platform judges only times, from its own settings; use hasim run";

/** A drill would pass without judging these. A scenario may state them for other jobs, but a command line asks for their verdict. */
function rejectYearlyTargets(): void {
  const given = ["--availability", "--degraded"].find((flag) => isFlagGiven(flag, getReproductionArgs()));
  if (given)
    throw createInputError(
      given,
      "is a target for all failures of a year, which the drill of a fault cannot judge; remove it, or use hasim run, which exits with 1 on a miss",
    );
}

/** Runs a drill. The exit code is 1 if a threshold fails. */
export async function handler(flags: Flags): Promise<number> {
  rejectYearlyTargets();
  if (drillsAllFaults(flags)) return printSurvival(readDrillQuestion(flags));
  const [history, junit, visuals, evidence] = await parseOutputFlags(flags);
  const request = createDrillRequest(readDrillQuestion(flags));
  const { onCluster, implied, overrides } = request;
  const { file } = request.scenario;
  if (!onCluster)
    warnOfUnusedFlags(
      listFlagsUnusedOnPlatform(flags).map((flag) => `--${flag}`),
      ONLY_TIMES,
    );
  const measured = await runAgainstLog(request, flags);
  const result =
    measured?.result ?? drillJob(request, { progress: createProgressLine("trials"), inspect: warnOfUnusedKeys }).result;
  const provenance = { ...createDrillProvenance(file, overrides), log: measured?.log };
  clearProgressLine();
  let drills: readonly DrillHistoryEntry[] = [];
  await writeFilesAndPrint(
    [
      junit && (() => writeOutputFile(junit, formatJunitXml(result))),
      evidence &&
        (() => {
          const answer = completeAnswer(summarizeDrill(result), result.passed);
          const record = hideFolders(
            createDrillAuditRecord({ answer, ...result }, provenance),
            listAbsolutePaths(flags),
          );
          writeOutputFile(evidence, `${JSON.stringify(record, null, 2)}\n`);
        }),
      history !== undefined &&
        (() => {
          drills = appendToDrillHistory(history, createDrillHistoryEntry(result, provenance));
        }),
      () => writeChartAndReportFiles(visuals, "drill", result, { scenarios: [file] }),
    ],
    () =>
      formatJobOutput(
        flags,
        { kind: "drill", result, areTargetsMet: result.passed },
        (escaped, style) =>
          flattenAndDropFalsy(
            (flags.details ? formatDetails : formatDrillAnswer)(escaped, style),
            flags.details === true &&
              "drill.fault" in implied &&
              "platform" in escaped &&
              renderDocument([buildOtherFaultsSection(escaped)], style),
            drills.length > 0 && formatDrillTrend(escapeControlCharsDeep(drills), style),
          ).join("\n"),
        selectKeysOf(drillResultSchema),
      ),
  );
  return result.passed ? ExitCode.DONE : ExitCode.MISSED;
}

type AnyDrillResult = ChaosExperimentResult | PlatformDrillResult;

const formatDetails = (result: AnyDrillResult, style: TerminalStyle): string =>
  "lanes" in result ? formatExperimentDetails(result, style) : formatPlatformDrillDetails(result, style);

/** Compares an experiment with the log that `--measured` names. Returns undefined without that flag. */
async function runAgainstLog(request: DrillRequest, flags: Flags) {
  const drill = prepareMeasuredDrill(request, flags);
  if (!drill) return undefined;
  const { logFile, columns } = drill;
  const { log, sha256 } = await readLoadTestLogFile(logFile, { columns });
  const result = drill.judge(log, createProgressLine("trials"));
  const given = MEASURED_FLAG_NAMES.filter((name) => flags[name] !== undefined);
  const recorded = [...given, ...(columns ? ["columns"] : [])].map((name) => [name, String(flags[name])]);
  return { result, log: { sha256, flags: Object.fromEntries(recorded) } };
}

const warnOfUnusedKeys = (scenario: Scenario): void =>
  warnOfUnusedSetKeys(
    scenario,
    (path) =>
      path.startsWith("drill.") ||
      path.startsWith("defaults.platforms") ||
      Object.values(PLATFORM_DRILL_FIELDS).includes(path),
    ONLY_TIMES,
  );
