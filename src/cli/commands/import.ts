import type { Argv } from "yargs";
import { convertInventory } from "../../api/convertInventory.js";
import { readMachineFiles } from "../../api/readQuestionTables.js";
import { escapeControlCharsDeep } from "../../input/diagnostics/escapeControlChars.js";
import { createInputError } from "../../input/diagnostics/inputError.js";
import type { Flags } from "../../jobs/question/flagValues.js";
import { quoteShellWord } from "../../report/format/assumptionsAndProvenance.js";
import { importResultSchema } from "../../results/configImportAndReviewSchemas.js";
import { createJsonFormatter } from "../../results/json.js";
import { formatImportSummary } from "../../review/report/importText.js";
import { inferHostingEnvironment } from "../../review/study/systemScope.js";
import { convertSystemToScenario } from "../../review/study/systemToScenario.js";
import { listImportedConfigFindings, readSystemForStack } from "../configImport.js";
import { stringFlag } from "../flags/flagHelpers.js";
import { JSON_FLAG } from "../flags/formatFlag.js";
import { withInputSelectionFlags } from "../flags/scenarioFlags.js";
import { readScopeFlags, SCOPE_FLAGS } from "../flags/scopeFlag.js";
import { readThirdPartyFile } from "../inputFiles.js";
import { writeOutputFile } from "../outputs/outputFiles.js";
import { validateOutputPathFlag } from "../outputs/outputPathValidation.js";
import { formatCommandOutput } from "../outputs/writeFilesAndPrint.js";
import { TABLE_FILES } from "../tableFiles.js";
import { ExitCode } from "../terminal/exitCodes.js";
import { isThirdPartyConfigFile } from "../thirdPartyConfigDetection.js";

export const command = "import <files..>";

export const builder = (yargs: Argv): Argv =>
  withInputSelectionFlags(yargs)
    .positional("files", {
      type: "string",
      array: true,
      describe: "A repository's folder, the config files, manifests or Terraform plans of one system, or an inventory.",
      demandOption: true,
    })
    .options(SCOPE_FLAGS)
    .option("out", stringFlag("Output:", "Write the scenario to this .yaml file instead of printing it."))
    .option("json", JSON_FLAG);

export async function handler(flags: Flags): Promise<number> {
  const out = validateOutputPathFlag(flags, "out", [".yaml", ".yml"]);
  const files = flags.files as string[];
  const inventory = await readMachineFiles(TABLE_FILES, files, flags);
  for (const file of inventory ? [] : files) {
    if (await isThirdPartyConfigFile(file)) continue;
    if (readThirdPartyFile(file).text.trim() === "") throw createInputError(file, "is empty");
    throw createInputError(
      file,
      "is already a scenario, or is too short to recognize as a config file",
      `hasim check ${quoteShellWord(file)}`,
    );
  }
  const system = inventory ? convertInventory(inventory, flags) : await readSystemForStack(files, flags);
  const given = readScopeFlags(flags);
  const imported = convertSystemToScenario(system, given);
  const { name, why } = inferHostingEnvironment(system, given.environment);
  const chosen = `${name} (${why})${given.environment ? "" : ". Change it with --environment."}`;
  if (out) writeOutputFile(out, imported.scenario);
  process.stdout.write(
    formatCommandOutput(flags, imported, createJsonFormatter(importResultSchema), (read, style) =>
      out
        ? formatImportSummary(
            read,
            escapeControlCharsDeep({ file: out, environment: chosen, findings: listImportedConfigFindings(system) }),
            style,
          )
        : read.scenario,
    ),
  );
  return ExitCode.DONE;
}
