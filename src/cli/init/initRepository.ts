import { readdirSync } from "node:fs";
import { join } from "node:path";
import { explainEmptyRepository, isEmptyRepository } from "../../api/importFileTrees.js";
import { loadPresetCatalog } from "../../api/presetCatalog.js";
import { formatSourceLocation } from "../../input/configFiles/configFileText.js";
import { escapeControlChars } from "../../input/diagnostics/escapeControlChars.js";
import { createInputError, InputError } from "../../input/diagnostics/inputError.js";
import type { Flags } from "../../jobs/question/flagValues.js";
import type { OpenQuestion } from "../../results/systemReviewSchemas.js";
import { restoreSecondaryServices } from "../../review/inference/secondaryServices.js";
import { formatQuestion, formatStake } from "../../review/report/questionText.js";
import { formatSettingsFile } from "../../review/report/settingsFileText.js";
import { isSettingsFile } from "../../review/repository/findDeployables.js";
import { classifyServices, withAnswers, withOutsideServices } from "../../review/study/classifyServices.js";
import { estimateRange } from "../../review/study/estimateRange.js";
import { createSystemEstimator, type EstimatedSystem } from "../../review/study/systemEstimator.js";
import { withDefaultScope } from "../../review/study/systemScope.js";
import { readRepository } from "../repository/readRepository.js";
import type { Prompter } from "./scenarioWizard.js";

/**
 * Returns the path of a folder's hasim.yaml.
 * @throws InputError if it has one.
 */
export function requireNoSettingsFile(folder: string): string {
  const existing = readdirSync(folder).find(isSettingsFile);
  if (existing === undefined) return join(folder, "hasim.yaml");
  throw createInputError(
    join(folder, existing),
    "already exists, and init does not overwrite files; hasim check --details lists the open questions, which you answer in that file, as in services: {ads: {optional: true}}",
  );
}

/**
 * Drafts a repository's hasim.yaml, and counts the questions that stay open.
 * @param prompter asks the questions, if there is a user.
 * @throws InputError
 */
export async function draftSettingsFile(
  folder: string,
  flags: Flags,
  prompter?: Prompter,
): Promise<{ readonly text: string; readonly open: number }> {
  const imported = await readRepository([folder], flags);
  if (isEmptyRepository(imported)) throw new InputError(explainEmptyRepository(imported));
  const system = restoreSecondaryServices(withDefaultScope(imported));
  const catalog = loadPresetCatalog();
  const estimate = estimateRange(system, createSystemEstimator(catalog), catalog);
  const answers = new Map<string, boolean>();
  const listOpen = (): OpenQuestion[] => keepOpen(estimate.questions, system, answers);
  for (const question of prompter ? estimate.questions : []) {
    // An answer settles what only that service uses.
    if (!listOpen().includes(question)) continue;
    const answer = await ask(prompter!, question);
    if (answer === "stop") break;
    if (answer !== "unknown") answers.set(question.service, answer === "optional");
  }
  const environment = flags.env === undefined ? undefined : String(flags.env);
  return { text: formatSettingsFile(estimate, answers, environment), open: listOpen().length };
}

function keepOpen(questions: readonly OpenQuestion[], system: EstimatedSystem, answers: ReadonlyMap<string, boolean>) {
  const needs = classifyServices(withAnswers(withOutsideServices(system), answers));
  return questions.filter(({ service }) => needs.get(service)!.isOpen);
}

function ask(prompter: Prompter, question: OpenQuestion): Promise<string> {
  const [needed, optional] = question.caller === null ? ["Yes", "No"] : ["No", "Yes"];
  const evidence = `${formatSourceLocation(question)} (${question.evidence})`;
  return prompter.choose(escapeControlChars(`${formatQuestion(question)} ${formatStake(question)}; ${evidence}`), [
    { value: "unknown", label: "Don't know" },
    { value: "needed", label: `${needed}: requests fail while it is down` },
    { value: "optional", label: `${optional}: it is optional` },
    { value: "stop", label: "Stop here, and write the file" },
  ]);
}
