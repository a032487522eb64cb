// The page's one state: the saved question, and the files that it names.
import { batch, computed, effect, signal, untracked } from "@preact/signals";
import type { ShownQuestion } from "../engine/question/showQuestion.js";
import type { Work } from "../engine/tables/changeTables.js";
import { toKey } from "../exampleAnswers.js";
import type { TableFile } from "../forms/tableFile.js";
import { type Tab, VIEWS, type View } from "../forms/views.js";
import { activeTab, watchTabChoice } from "./activeTab.js";
import { findBuiltAnswer } from "./builtAnswers.js";
import { enqueue, enqueueAction, quickCallEngineWorker as worker } from "./changeQueue.js";

export const question = signal("");
export const openFiles = signal<readonly TableFile[]>([]);

export const getWork = (): Work => ({ question: question.value, files: openFiles.value });

const lastShown = signal<{ readonly question: string; readonly shown: ShownQuestion }>();

/** What the tab on display shows of the question. Undefined in Simulate, and for a moment after a change of tab. */
export const shownQuestion = computed((): ShownQuestion | undefined => {
  const tab = activeTab.value;
  if (tab === "simulate") return undefined;
  const last = lastShown.value;
  const isCurrent = last?.question === question.value && VIEWS[last.shown.view].tab === tab;
  return isCurrent ? last.shown : findBuiltAnswer(toKey("shown", question.value, tab));
});

/** Returns the question that a view answers, if that view is on display. */
export const findShown = (view: View): ShownQuestion | undefined =>
  shownQuestion.value?.view === view ? shownQuestion.value : undefined;

/**
 * Makes this the question. Only a queued change may call it.
 * @param tab the tab to show it in. Default: the one on display.
 * @throws EngineError if that tab cannot show it.
 */
export async function commit(work: Pick<Work, "question"> & Partial<Work>, tab?: Tab): Promise<void> {
  const { question: text, files = openFiles.value } = work;
  const hasChosenTab = watchTabChoice();
  const target = tab ?? activeTab.value;
  const shown = target === "simulate" ? undefined : await worker.call("showQuestion", text, target);
  // The files that come back from a worker are copies.
  const kept = files.map((file) => openFiles.value.find(({ id }) => id === file.id) ?? file);
  const isSame = kept.length === openFiles.value.length && kept.every((file, i) => file === openFiles.value[i]);
  batch(() => {
    question.value = text;
    if (!isSame) openFiles.value = kept;
    lastShown.value = shown && { question: text, shown };
    if (tab && !hasChosenTab()) activeTab.value = tab;
  });
}

effect(() => {
  const isLacking = (): boolean => activeTab.value !== "simulate" && !shownQuestion.value;
  if (isLacking()) untracked(() => enqueue(async () => (isLacking() ? commit(getWork()) : undefined)));
});

export const showView = (view: View): Promise<void> =>
  enqueueAction(async () => commit({ question: await worker.call("chooseView", question.value, view) }));

/**
 * Replaces the text of the question.
 * @throws EngineError
 */
export async function commitText(text: string): Promise<void> {
  await worker.call("checkQuestion", text);
  await commit({ question: text });
}
