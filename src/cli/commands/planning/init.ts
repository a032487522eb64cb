import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import type { Argv } from "yargs";
import { createInputError, runStepsCollectingProblems } from "../../../input/diagnostics/inputError.js";
import { formatCountWithNoun } from "../../../input/format/wordingHelpers.js";
import type { Flags } from "../../../jobs/question/flagValues.js";
import { quoteShellWord } from "../../../report/format/assumptionsAndProvenance.js";
import { FORCE_FLAG } from "../../flags/outputFlags.js";
import { FOLDER_FLAGS, rejectFolderFlags } from "../../flags/scenarioFlags.js";
import { isFolder } from "../../inputFiles.js";
import { writeFilesAtomically } from "../../outputs/atomicWrite.js";
import { describeFileWriteError } from "../../outputs/outputPathResolution.js";
import { validateOutputPathFlag } from "../../outputs/outputPathValidation.js";
import { readExistingText } from "../../outputs/replacementRules.js";
import { ExitCode } from "../../terminal/exitCodes.js";
import { printDiagnostic } from "../../terminal/printDiagnostic.js";

export const command = "init [scenario]";
export const scope: null = null;

export const builder = (yargs: Argv): Argv =>
  yargs
    .positional("scenario", {
      type: "string",
      describe: "The scenario file to create, or a repository's folder, which gets a hasim.yaml.",
      default: "hasim.yaml",
    })
    .options({ ...FOLDER_FLAGS, force: FORCE_FLAG });

/**
 * Interviews the user, writes the scenario, then runs the matching command on it and returns that command's exit code.
 */
export async function handler(flags: Record<string, unknown>): Promise<number> {
  if (isFolder(String(flags.scenario))) return initRepository(String(flags.scenario), flags);
  rejectFolderFlags(flags);
  const named = String(flags.scenario);
  const isNewFolder = /[/\\]$/.test(named) && !existsSync(named.slice(0, -1));
  if (isNewFolder && hasTerminal()) createFolder(named);
  else if (isNewFolder)
    throw createInputError(
      named,
      "there is no such folder; name a repository's folder, or run hasim init in a terminal to create a scenario there",
    );
  const [file] = runStepsCollectingProblems(
    () => requireNewFile(isNewFolder ? { scenario: join(named, "hasim.yaml") } : flags),
    requireTerminal,
  );
  const { terminalPrompter } = await import("../../init/terminalPrompter.js");
  const { runScenarioWizard } = await import("../../init/scenarioWizard.js");
  const { aim: goal, text } = await runScenarioWizard(terminalPrompter);
  saveScenario(file, text);
  process.stderr.write(`\nWrote ${file}. Now running:\n\n  hasim ${goal} ${quoteShellWord(file)}\n\n`);
  const { status } = spawnSync(process.execPath, [process.argv[1]!, goal, file], { stdio: "inherit" });
  return status ?? ExitCode.INTERRUPTED;
}

/** Writes a folder's hasim.yaml. On a terminal, it first asks which services users need. */
async function initRepository(folder: string, flags: Flags): Promise<number> {
  const { draftSettingsFile, requireNoSettingsFile } = await import("../../init/initRepository.js");
  validateOutputPathFlag({ scenario: requireNoSettingsFile(folder) }, "scenario");
  const prompter = hasTerminal() ? (await import("../../init/terminalPrompter.js")).terminalPrompter : undefined;
  const { text, open } = await draftSettingsFile(folder, flags, prompter);
  // Answering may take long enough for the file to appear.
  const file = requireNoSettingsFile(folder);
  saveScenario(file, text);
  const rest =
    open > 0 ? ` with ${formatCountWithNoun(open, "open question")}; replace each "unknown" with true or false` : "";
  printDiagnostic(
    `Wrote ${file}${rest}. Then run: hasim check ${quoteShellWord(folder)}${flags.render ? " --render" : ""}`,
  );
  return ExitCode.DONE;
}

function createFolder(folder: string): void {
  try {
    mkdirSync(folder, { recursive: true });
  } catch (error) {
    throw createInputError(folder, `cannot be created ${describeFileWriteError(error)}; choose another folder`);
  }
  printDiagnostic(`Created the folder ${folder}`);
}

const hasTerminal = (): boolean => process.stdin.isTTY && process.stdout.isTTY;

/**
 * Writes the scenario. The answers are the user's work, so it gets no checksum that would let an output replace it. If writing
 * fails, as on a full disk, it is printed.
 */
function saveScenario(file: string, text: string): void {
  try {
    writeFilesAtomically([{ file, content: text }]);
  } catch (error) {
    process.stdout.write(text);
    throw error;
  }
}

/**
 * Returns the file to write.
 * @throws InputError if it already holds something.
 */
function requireNewFile(flags: Record<string, unknown>): string {
  const file = validateOutputPathFlag(flags, "scenario", [".yaml", ".yml"])!;
  if (!flags.force && readExistingText(file) !== undefined)
    throw createInputError(
      file,
      "already exists, and init does not overwrite files without --force",
      "hasim init another.yaml",
    );
  return file;
}

/**
 * Checks that a user can answer questions.
 * @throws InputError if there is no terminal.
 */
function requireTerminal(): void {
  if (hasTerminal()) return;
  throw createInputError(
    "hasim init",
    "needs an interactive terminal; in a script, use flags or write a scenario file (see hasim schema)",
    "hasim plan --rto 15min --downtime-cost '$500/h'",
  );
}
