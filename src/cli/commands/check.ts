import type { Argv } from "yargs";
import { createInputError, extractInputProblems, InputError } from "../../api/inputError.js";
import { loadPresetCatalog } from "../../api/presetCatalog.js";
import { resolveStackDesignsOrThrow } from "../../api/resolveScenarioDesigns.js";
import type { Problem } from "../../input/diagnostics/inputProblem.js";
import { parseDuration } from "../../input/units/duration.js";
import { undefinedIfThrows } from "../../kernel/undefinedIfThrows.js";
import { sha256Hex } from "../../parallel/serializedTask.js";
import { checkStackPlanRequest } from "../../planner/stack/createStackPlan.js";
import { formatPlatformName } from "../../platforms/productNames.js";
import { diffConfigReviews } from "../../report/configReview/baselineDiff.js";
import { buildConfigReviewSections } from "../../report/configReview/reviewText.js";
import { formatSarif } from "../../report/configReview/sarif.js";
import {
  buildInputErrorSection,
  buildValidFileSections,
  type ValidFile,
} from "../../report/configReview/scenarioCheckText.js";
import { renderDocument } from "../../report/format/renderDocument.js";
import { formatProblemsJson } from "../../results/checkResultSchema.js";
import {
  type ConfigReview,
  configReviewSchema,
  FINDING_SEVERITIES,
} from "../../results/configImportAndReviewSchemas.js";
import { formatJson } from "../../results/json.js";
import { listAmbiguousInputWarnings } from "../../study/ambiguousInputWarnings.js";
import { reviewImportedSystem } from "../../study/configReview/reviewSystem.js";
import { listPreEvaluationWarnings } from "../../study/resultWarnings.js";
import { formatStackSizeSummary } from "../../study/stack/notesAndWarnings.js";
import { readSystemFromConfigFiles } from "../configImport.js";
import { choiceFlag, type Flags, stringFlag } from "../flags/flagHelpers.js";
import { JSON_FLAG } from "../flags/formatFlag.js";
import { withServiceFilterFlag } from "../flags/scenarioFlags.js";
import { readFileLines, readInputText } from "../inputFiles.js";
import { writeFileAtomically } from "../outputs/atomicWrite.js";
import { validateOutputPathFlag } from "../outputs/outputPathValidation.js";
import { formatCommandOutput, writeFilesAndPrint } from "../outputs/writeFilesAndPrint.js";
import { loadScenarioAndClusterDesign, readScenarioWithFlags } from "../scenarioLoading.js";
import { formatCheckOutputForSloFile } from "../sloDefinitionFiles.js";
import { ExitCode } from "../terminal/exitCodes.js";
import { printInputWarnings } from "../terminal/inputWarnings.js";
import { clearProgressLine, createProgressLine } from "../terminal/progressLine.js";
import { isThirdPartyConfigFile } from "../thirdPartyConfigDetection.js";
import { readPackageVersion } from "../version.js";

export const command = "check <scenarios..>";

export const builder = (yargs: Argv): Argv =>
  withServiceFilterFlag(yargs)
    .positional("scenarios", {
      type: "string",
      array: true,
      describe: "Scenario files, or the config files, manifests or Terraform plans of one system.",
      demandOption: true,
    })
    .option("rto", stringFlag("Findings:", "Report a failover that takes longer than this, such as 30s."))
    .option("fail-on", {
      ...stringFlag("Findings:", "Exit with code 1 if a finding has this severity or a higher one. Default: warning."),
      ...choiceFlag([...FINDING_SEVERITIES, "never"]),
    })
    .option("save", stringFlag("Findings:", "Save the findings to this .json file, as a baseline for --diff."))
    .option("diff", stringFlag("Findings:", "Print what has changed since the baseline in this file."))
    .option("json", JSON_FLAG)
    .option("sarif", stringFlag("Output:", "Write the findings to this .sarif file, for code scanning tools."));

/** Checks all files before reporting any problem. */
export async function handler(flags: Flags): Promise<number> {
  const save = validateOutputPathFlag(flags, "save", [".json"]);
  const sarifFile = validateOutputPathFlag(flags, "sarif", [".sarif", ".json"]);
  const before = flags.diff === undefined ? undefined : readSavedReview(String(flags.diff));
  const { valid, problems, review } = await checkFiles(flags);
  const changes = before && review && diffConfigReviews(before, JSON.parse(formatJson(review)));
  const findings = review?.findings ?? [];
  await writeFilesAndPrint(
    [
      save && problems.length === 0 && (() => writeFileAtomically(save, formatProblemsJson([], review))),
      sarifFile &&
        (() =>
          writeFileAtomically(
            sarifFile,
            formatSarif(problems, findings, {
              version: readPackageVersion(),
              readLines: readFileLines,
              hash: sha256Hex,
            }),
          )),
    ],
    () =>
      formatCommandOutput(
        flags,
        { valid, problems, review, changes },
        () => formatProblemsJson(problems, review, changes),
        (output, style) =>
          renderDocument(
            [
              style.markdown ? buildInputErrorSection(output.problems) : [],
              ...(output.review ? buildConfigReviewSections(output.review, output.changes, style) : []),
              ...buildValidFileSections(
                output.valid,
                (flags.scenarios as string[]).length - (review?.files.length ?? 0),
              ),
            ],
            style,
          ),
      ),
  );
  if (problems.length > 0 && !flags.json) throw new InputError(problems);
  if (problems.length > 0) return ExitCode.INVALID_INPUT;
  const threshold = (FINDING_SEVERITIES as readonly unknown[]).indexOf(flags["fail-on"] ?? "warning");
  return findings.some(({ severity }) => FINDING_SEVERITIES.indexOf(severity) <= threshold)
    ? ExitCode.MISSED
    : ExitCode.DONE;
}

/** Checks each scenario separately, and all config files together. */
async function checkFiles(flags: Flags): Promise<{ valid: ValidFile[]; problems: Problem[]; review?: ConfigReview }> {
  const [valid, configs, problems]: [ValidFile[], string[], Problem[]] = [[], [], []];
  for (const file of flags.scenarios as string[]) {
    try {
      const slo = await formatCheckOutputForSloFile(file);
      if (slo !== undefined) valid.push({ file, description: slo, warnings: [] });
      else if (await isThirdPartyConfigFile(file)) configs.push(file);
      else valid.push(describeScenario(file, flags.json === true));
    } catch (error) {
      problems.push(...extractInputProblems(error));
    }
  }
  if (configs.length === 0) return { valid, problems: problems.length > 0 ? problems : findUnusedFlags(flags) };
  try {
    const review = reviewImportedSystem(
      readSystemFromConfigFiles(configs, flags.service),
      loadPresetCatalog(),
      parseRtoFlag(flags),
      createProgressLine("services"),
    );
    clearProgressLine();
    return { valid, problems, review };
  } catch (error) {
    return { valid, problems: [...problems, ...extractInputProblems(error)] };
  }
}

const findUnusedFlags = (flags: Flags): Problem[] =>
  ["service", "rto", "save", "diff"]
    .filter((flag) => flags[flag] !== undefined)
    .map((flag) => ({
      file: `--${flag}`,
      path: "",
      message: "applies only to config files, not to scenarios; remove the flag",
    }));

function parseRtoFlag({ rto }: Flags): number | undefined {
  if (rto === undefined) return undefined;
  const parsed = parseDuration(String(rto));
  if ("value" in parsed) return parsed.value;
  throw createInputError("--rto", parsed.message, parsed.suggestion);
}

/**
 * Reads a review that `--save` or `--json` wrote.
 * @throws InputError
 */
function readSavedReview(file: string): ConfigReview {
  const text = readInputText(file);
  const saved = undefinedIfThrows(() => configReviewSchema.parse(JSON.parse(text).review));
  if (saved) return saved;
  throw createInputError(file, "is not a baseline; create one with hasim check --save");
}

const PLAN_DESCRIPTION = "requirements for hasim plan";

/** Describes a valid scenario, with the warnings that need no simulation. */
function describeScenario(file: string, isJson: boolean): ValidFile {
  const parsed = readScenarioWithFlags(file, file);
  if (isJson) printInputWarnings(parsed.scenario.inputWarnings);
  const stack = resolveStackDesignsOrThrow(parsed);
  const request = { text: readInputText(file), fileName: file, catalog: loadPresetCatalog() };
  const problems = stack && parsed.scenario.needs ? checkStackPlanRequest(request) : [];
  if (problems.length > 0) throw new InputError(problems);
  const describeAs = (text: string, warnings = listAmbiguousInputWarnings(parsed.scenario)): ValidFile => ({
    file,
    description: `${file}: ${text}`,
    warnings,
  });
  if (stack) return describeAs(formatStackSizeSummary(stack));
  const { drill, needs } = parsed.scenario;
  const drillText = drill && `a failover drill of ${formatPlatformName(drill.platform)} (fault: ${drill.fault})`;
  if (drillText && drill.alone) return describeAs(drillText);
  if (parsed.isForPlan) return describeAs(PLAN_DESCRIPTION);
  const { scenario, design } = loadScenarioAndClusterDesign(file, {});
  const subject = needs ? PLAN_DESCRIPTION : `${scenario.architecture}, ${design.understood}`;
  const warnings = needs ? undefined : listPreEvaluationWarnings(scenario, design);
  return describeAs(drillText ? `${subject}, and ${drillText}` : subject, warnings);
}
