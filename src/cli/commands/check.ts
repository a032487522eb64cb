import type { Argv } from "yargs";
import { loadPresetCatalog } from "../../api/presetCatalog.js";
import { createInputError, extractInputProblems, InputError } from "../../input/diagnostics/inputError.js";
import type { Problem } from "../../input/diagnostics/inputProblem.js";
import { migrateResult } from "../../jobs/migration/migrateResult.js";
import { checkStackPlanRequest } from "../../jobs/plan/checkStackPlanRequest.js";
import { type Flags, parseSetFlagOverrides } from "../../jobs/question/flagValues.js";
import { openSectionDesigns } from "../../jobs/question/sectionDesigns.js";
import { parseStatedDesign } from "../../jobs/question/statedScenario.js";
import {
  resolveClusterOrStackOrThrow,
  resolveStackDesignsOrThrow,
} from "../../jobs/requests/resolveScenarioDesigns.js";
import { undefinedIfThrows } from "../../kernel/undefinedIfThrows.js";
import { sha256Hex } from "../../parallel/serializedTask.js";
import { formatPlatformName } from "../../platforms/productNames.js";
import { renderDocument } from "../../report/format/renderDocument.js";
import { checkCommandResultSchema, formatProblemsJson } from "../../results/checkResultSchema.js";
import { formatJson } from "../../results/json.js";
import { type Baseline, diffConfigReviews } from "../../review/report/baselineDiff.js";
import { buildComparisonSections } from "../../review/report/comparisonText.js";
import { buildConfigReviewSections } from "../../review/report/reviewText.js";
import { formatSarif } from "../../review/report/sarif.js";
import {
  buildInputErrorSection,
  buildValidFileSections,
  type ValidFile,
} from "../../review/report/scenarioCheckText.js";
import type { ScenarioOverrides } from "../../scenario/commandLineOverrides.js";
import { applyQuestion } from "../../scenario/question/applyQuestion.js";
import { splitQuestion } from "../../scenario/question/splitQuestion.js";
import { formatStackSizeSummary } from "../../study/stack/notesAndWarnings.js";
import { listInputNotices } from "../../study/warnings/inputWarnings.js";
import { listPreEvaluationWarnings } from "../../study/warnings/resultWarnings.js";
import { isGateFailed, parseFailOnFlag, warnOfMissingTarget } from "../checkGate.js";
import { BACKEND_LOAD_FLAGS } from "../flags/backendLoadFlags.js";
import { booleanFlag, setFlag, stringFlag } from "../flags/flagHelpers.js";
import { JSON_FLAG } from "../flags/formatFlag.js";
import { withInputSelectionFlags } from "../flags/scenarioFlags.js";
import { SCOPE_FLAGS } from "../flags/scopeFlag.js";
import { readFileLines, readInputText, selectPartOfScenario } from "../inputFiles.js";
import { writeOutputFile } from "../outputs/outputFiles.js";
import { validateOutputPathFlag } from "../outputs/outputPathValidation.js";
import { formatCommandOutput, writeFilesAndPrint } from "../outputs/writeFilesAndPrint.js";
import { findNamedTables, isServingMcp } from "../question/tablePaths.js";
import { toRepositoryPath } from "../repository/repositoryRoot.js";
import { reviewConfigFiles, type SystemReview } from "../reviewConfigFiles.js";
import { loadScenarioAndClusterDesign, readScenarioWithFlags } from "../scenarioLoading.js";
import { formatCheckOutputForSloFile } from "../sloDefinitionFiles.js";
import { ExitCode } from "../terminal/exitCodes.js";
import { printInputWarnings } from "../terminal/inputWarnings.js";
import { printDiagnostic } from "../terminal/printDiagnostic.js";
import { isThirdPartyConfigFile } from "../thirdPartyConfigDetection.js";
import { RULES_PAGE_URI, readPackageVersion } from "../version.js";

export const command = "check <scenarios..>";

export const builder = (yargs: Argv): Argv =>
  withInputSelectionFlags(yargs)
    .positional("scenarios", {
      type: "string",
      array: true,
      describe:
        "A repository's folder, scenario files, or the config files, manifests or Terraform plans of one system.",
      demandOption: true,
    })
    .options(SCOPE_FLAGS)
    .option("rto", stringFlag("Findings:", "Report a failover that takes longer than this, such as 30s."))
    .option("nodes", stringFlag("Input:", "The number of nodes, if the config files do not say."))
    .option("set", setFlag("Input:"))
    .options(BACKEND_LOAD_FLAGS)
    .option("base", stringFlag("Findings:", "Print what has changed since this git revision, such as main."))
    .option(
      "fail-on",
      stringFlag(
        "Findings:",
        "When to exit with code 1, as a comma-separated list. A severity includes the higher ones. With --base, only what is new counts. Default: warning,missed-target, or never with --base.",
      ),
    )
    .option("save", stringFlag("Findings:", "Save the findings to this .json file, as a baseline for --diff."))
    .option("diff", stringFlag("Findings:", "Print what has changed since the baseline in this file."))
    .option("details", booleanFlag("Output:", "List every finding, service, assumption and file."))
    .option("json", JSON_FLAG)
    .option("sarif", stringFlag("Output:", "Write the findings to this .sarif file, for code scanning tools."));

/** Checks all files before reporting any problem. */
export async function handler(flags: Flags): Promise<number> {
  const save = validateOutputPathFlag(flags, "save", [".json"], "check");
  const sarifFile = validateOutputPathFlag(flags, "sarif", [".sarif", ".json"], "sarif");
  const gate = parseFailOnFlag(flags);
  if (flags.base !== undefined && flags.diff !== undefined)
    throw createInputError(
      "--diff",
      "compares with a saved baseline, and --base with a git revision; remove one of them",
    );
  const before = flags.diff === undefined ? undefined : readSavedReview(String(flags.diff));
  const { valid, problems, review, comparison, scenarioCount } = await checkFiles(flags);
  const changes = before && review && diffConfigReviews(before, JSON.parse(formatJson(review)));
  const findings = review?.findings ?? [];
  await writeFilesAndPrint(
    [
      save && problems.length === 0 && (() => writeOutputFile(save, formatProblemsJson([], review))),
      sarifFile &&
        (() =>
          writeOutputFile(
            sarifFile,
            formatSarif(problems, findings, {
              version: readPackageVersion(),
              rulesUri: RULES_PAGE_URI,
              readLines: readFileLines,
              locate: toRepositoryPath,
              hash: sha256Hex,
            }),
          )),
    ],
    () =>
      formatCommandOutput(
        flags,
        { valid, problems, review, changes, comparison },
        () => formatProblemsJson(problems, review, changes, comparison),
        (output, style) =>
          renderDocument(
            [
              style.markdown ? buildInputErrorSection(output.problems) : [],
              ...(output.review && output.comparison
                ? buildComparisonSections(output.review, output.comparison, style)
                : []),
              ...(output.review && (!output.comparison || flags.details)
                ? buildConfigReviewSections(output.review, output.changes, style, flags.details === true)
                : []),
              ...buildValidFileSections(output.valid, scenarioCount),
            ],
            style,
          ),
      ),
  );
  if (problems.length > 0 && !flags.json) throw new InputError(problems);
  if (problems.length > 0) return ExitCode.INVALID_INPUT;
  const asksForTarget = flags["fail-on"] !== undefined && gate.includes("missed-target");
  const warning = asksForTarget && review && warnOfMissingTarget(review, comparison);
  if (warning) printDiagnostic(warning);
  return isGateFailed(gate, review, comparison) ? ExitCode.MISSED : ExitCode.DONE;
}

interface CheckedFiles extends Partial<SystemReview> {
  readonly valid: readonly ValidFile[];
  readonly problems: readonly Problem[];
  /** The number of files that were checked on their own. */
  readonly scenarioCount: number;
}

/** Checks each scenario separately, and all folders and config files together. */
async function checkFiles(flags: Flags, files = flags.scenarios as readonly string[]): Promise<CheckedFiles> {
  const valid: ValidFile[] = [];
  const configs: string[] = [];
  const problems: Problem[] = [];
  const sloFiles: string[] = [];
  const scenarios: string[] = [];
  for (const file of files) {
    try {
      const slo = await formatCheckOutputForSloFile(file);
      if (slo !== undefined) {
        valid.push({ file, description: slo, warnings: [] });
        sloFiles.push(file);
      } else if (await isThirdPartyConfigFile(file)) configs.push(file);
      else scenarios.push(file);
    } catch (error) {
      problems.push(...extractInputProblems(error));
    }
  }
  for (const file of scenarios) {
    try {
      // Beside config files, `--set` corrects those.
      const overrides = configs.length > 0 ? {} : parseSetFlagOverrides(flags.set);
      checkQuestion(file, (flags.scenarios as readonly string[]).includes(file));
      valid.push(describeScenario(file, overrides, flags.json === true));
    } catch (error) {
      problems.push(...extractInputProblems(error));
    }
  }
  valid.sort((a, b) => files.indexOf(a.file) - files.indexOf(b.file));
  problems.sort((a, b) => files.indexOf(a.file) - files.indexOf(b.file));
  if (configs.length === 0)
    return { valid, problems: problems.length > 0 ? problems : findUnusedFlags(flags), scenarioCount: files.length };
  try {
    const result = await reviewConfigFiles([...configs, ...sloFiles], flags);
    if (!("scenarios" in result)) return { valid, problems, ...result, scenarioCount: files.length - configs.length };
    return await checkFiles(flags, [...files.filter((file) => !configs.includes(file)), ...result.scenarios]);
  } catch (error) {
    return { valid, problems: [...problems, ...extractInputProblems(error)], scenarioCount: files.length };
  }
}

const findUnusedFlags = (flags: Flags): Problem[] =>
  ["service", "scope", "environment", "rto", "save", "diff", "nodes", "env", "render", "base"]
    .concat(Object.keys(BACKEND_LOAD_FLAGS))
    .filter((flag) => flags[flag] !== undefined)
    .map((flag) => ({
      file: `--${flag}`,
      path: "",
      message: "applies only to config files, not to scenarios; remove the flag",
    }));

/**
 * Reads a review that `--save` or `--json` wrote.
 * @throws InputError
 */
function readSavedReview(file: string): Baseline {
  const text = readInputText(file);
  const saved = undefinedIfThrows(() => {
    const { release, review } = JSON.parse(text);
    const migrated = { ...(release !== undefined && { release }), review: migrateResult("review", review) };
    return checkCommandResultSchema.pick({ release: true, review: true }).parse(migrated);
  });
  if (saved?.review) return { ...saved.review, release: saved.release };
  throw createInputError(file, "is not a baseline; create one with hasim check --save");
}

/**
 * Validates the keys of a scenario that are no part of its model, and sets them aside.
 * @param isNamed false for a file that was found in a folder, whose paths are not followed.
 */
function checkQuestion(file: string, isNamed: boolean): void {
  const text = readInputText(file);
  const split = splitQuestion(text, file, { job: "check", flags: {} });
  if (isNamed && !isServingMcp()) findNamedTables(file, split.keys, split);
  for (const design of split.sections.length > 0 ? openSectionDesigns(split.sections, file, loadPresetCatalog()) : [])
    resolveClusterOrStackOrThrow(parseStatedDesign(design, {}));
  selectPartOfScenario(file, applyQuestion(text, file, "check"));
}

const PLAN_DESCRIPTION = "requirements for hasim plan";

/** Describes a valid scenario, with the warnings that need no simulation. */
function describeScenario(file: string, overrides: ScenarioOverrides, isJson: boolean): ValidFile {
  const parsed = readScenarioWithFlags(file, file, overrides);
  if (isJson) printInputWarnings(parsed.scenario.inputWarnings);
  const stack = resolveStackDesignsOrThrow(parsed);
  const request = { text: readInputText(file), fileName: file, catalog: loadPresetCatalog(), overrides };
  const problems = stack && parsed.scenario.needs ? checkStackPlanRequest(request) : [];
  if (problems.length > 0) throw new InputError(problems);
  const describeAs = (text: string, warnings = listInputNotices(parsed.scenario)): ValidFile => ({
    file,
    description: `${file}: ${text}`,
    warnings,
  });
  if (stack) return describeAs(formatStackSizeSummary(stack));
  const { drill, needs } = parsed.scenario;
  const drillText = drill && `a failover drill of ${formatPlatformName(drill.platform)} (fault: ${drill.fault})`;
  if (drillText && drill.alone) return describeAs(drillText);
  if (parsed.isForPlan) return describeAs(PLAN_DESCRIPTION);
  const { scenario, design } = loadScenarioAndClusterDesign(file, overrides);
  const subject = needs ? PLAN_DESCRIPTION : `${scenario.architecture}, ${design.understood}`;
  const warnings = needs ? undefined : listPreEvaluationWarnings(scenario, design);
  return describeAs(drillText ? `${subject}, and ${drillText}` : subject, warnings);
}
