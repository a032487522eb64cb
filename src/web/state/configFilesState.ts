import { batch, signal } from "@preact/signals";
import type { FixedScenarios } from "../../api/fixableScenario.js";
import type { DisplayedReview } from "../../api/reviewForPage.js";
import type { ConfigFilesImport, OpenedFile } from "../engine/configFiles.js";
import { EngineWorker } from "../engineWorker.js";
import { userNoticeMessage } from "./activeTab.js";
import { pendingChangeCount } from "./changeQueue.js";
import { currentPlayback } from "./playbackState.js";
import { givenScenario } from "./playedDesign.js";
import { adoptScenario, applyScenarioText } from "./scenarioAndFaultActions.js";

/** The open files. They stay in memory: links and saved pages carry only the scenario derived from them. */
export const openedFiles = signal<readonly OpenedFile[]>([]);
/** The files that could not be loaded at all, each with the reason. */
export const unloadedFileProblems = signal<readonly string[]>([]);
export const configImport = signal<ConfigFilesImport>();
/** The review of the open files or of those that `hasim explore` was given, or a message that says why there is none. */
export const configReview = signal<DisplayedReview | string>();
export const isCheckingFiles = signal(false);
export const rtoText = signal("");
/** The indexes of the applied fixes in order, and the scenarios that show them. */
export const appliedFixes = signal<FixedScenarios & { readonly fixes: readonly number[] }>();

/** The line that `head` and `tail` print before each of several files. */
const FILE_HEADER = /^==> (.+) <==\r?\n/m;
/** Fewer new lines in the scenario editor are an edit, even if their keys are those of a config file. */
const MIN_INSERTED_LINES = 5;

const thread = new EngineWorker();
const editorThread = new EngineWorker();
/** Counts the checks, so that one that was overtaken stops. */
let latestCheck = 0;

const listReadFiles = (): OpenedFile[] =>
  openedFiles.value.filter(({ name }) => configImport.value?.read.includes(name));

/** Imports the files, plays their scenario, and then reviews them, which takes longer. */
async function checkFiles(files: readonly OpenedFile[], unloaded: readonly string[] = []): Promise<void> {
  const check = ++latestCheck;
  thread.cancel();
  batch(() => {
    openedFiles.value = files;
    unloadedFileProblems.value = unloaded;
    configImport.value = configReview.value = appliedFixes.value = undefined;
    isCheckingFiles.value = files.length > 0;
  });
  if (files.length === 0) return;
  try {
    const imported = await thread.call("importConfigFiles", files);
    configImport.value = imported;
    const played = imported.scenario === undefined || adoptScenario(imported.scenario);
    if (imported.read.length > 0)
      configReview.value = await thread.call("reviewConfigFiles", listReadFiles(), rtoText.value);
    await played;
  } catch (error) {
    configReview.value = (error as Error).message;
  }
  if (check === latestCheck) isCheckingFiles.value = false;
}

/** Adds files to the open ones. They replace those of the same name, and a scenario file. */
export function addConfigFiles(added: readonly OpenedFile[], unloaded?: readonly string[]): Promise<void> {
  const names = added.map(({ name }) => name);
  const named = added.map((file, i) =>
    names.indexOf(file.name) < i ? { ...file, name: `${i + 1}/${file.name}` } : file,
  );
  const kept = configImport.value?.isScenarioFile ? [] : openedFiles.value.filter(({ name }) => !names.includes(name));
  return checkFiles([...kept, ...named], unloaded);
}

/** Opens a text as one file or, if it is the output of `tail -n +1 FILES`, as those files. */
export function openPastedText(text: string): Promise<void> {
  let count = 1;
  while (openedFiles.value.some(({ name }) => name === `pasted-${count}`)) count++;
  const parts = [`pasted-${count}`, ...text.split(FILE_HEADER)];
  return addConfigFiles(
    parts.flatMap((part, i) =>
      i % 2 === 1 && part.trim() !== "" ? { name: parts[i - 1]!, bytes: new TextEncoder().encode(part) } : [],
    ),
  );
}

/** Returns the lines that an edit inserted, if there are enough of them to be a file. */
function findInsertedFile(original: string, edited: string): string[] {
  const old = original.split("\n");
  const lines = edited.split("\n");
  const start = lines.findIndex((line, i) => line !== old[i]);
  const end = lines.findLastIndex((line, i) => line !== old[i + old.length - lines.length]);
  return start >= 0 && end - start >= MIN_INSERTED_LINES ? [lines.slice(start, end + 1).join("\n")] : [];
}

/**
 * Applies the text of the scenario editor. A config file that was pasted over or into the scenario is opened instead.
 * @returns false if the text was rejected.
 */
export async function applyEditorText(text: string): Promise<boolean> {
  const original = currentPlayback.value!.setting.scenario;
  await applyScenarioText(text);
  const rejection = userNoticeMessage.value;
  if (currentPlayback.value!.setting.scenario !== original || rejection === "") return rejection === "";
  userNoticeMessage.value = "";
  pendingChangeCount.value++;
  const config = await editorThread
    .call("findConfigText", [text, ...findInsertedFile(original, text)])
    .catch(() => undefined);
  if (config === undefined) userNoticeMessage.value = rejection;
  else openPastedText(config);
  pendingChangeCount.value--;
  return config !== undefined;
}

export const closeFiles = (names: readonly string[]): Promise<void> =>
  checkFiles(openedFiles.value.filter(({ name }) => !names.includes(name)));

export function setRto(text: string): Promise<void> {
  rtoText.value = text;
  return checkFiles(openedFiles.value);
}

/** Applies a fix and plays the result next to the scenario without it, or takes the fix back. */
export async function toggleFix({ fixable }: DisplayedReview, fix: number): Promise<void> {
  if (isCheckingFiles.value) return;
  isCheckingFiles.value = true;
  const check = latestCheck;
  const applied = appliedFixes.value?.fixes ?? [];
  const isUndo = applied.includes(fix);
  const fixes = isUndo ? applied.filter((other) => other !== fix) : [...applied, fix];
  try {
    const scenarios = await thread.call("applyFixes", fixable, fixes);
    const [first, last] = isUndo ? [scenarios.system, scenarios.system] : [scenarios.before, scenarios.after];
    if (givenScenario.value !== first) await adoptScenario(first);
    if (!isUndo) await adoptScenario(last, true);
    // A scenario that was rejected leaves a notice that says why.
    if (check === latestCheck && givenScenario.value === last) appliedFixes.value = { ...scenarios, fixes };
  } catch (error) {
    userNoticeMessage.value = (error as Error).message;
  }
  if (check === latestCheck) isCheckingFiles.value = false;
}
