// The whole state of the page: capturing it, restoring it, and replacing it in a way that can be undone.
import { batch } from "@preact/signals";
import type { DisplayedReview } from "../../api/reviewForPage.js";
import type { OfferedFile } from "../engine/tables/openTables.js";
import { EngineError } from "../engineWorker.js";
import type { Form } from "../forms/field.js";
import type { TableFile } from "../forms/tableFile.js";
import type { ShareLinkState } from "../shareLink.js";
import { activeTab, offerUndo, userNoticeMessage, watchTabChoice } from "./activeTab.js";
import { enqueueAction, quickCallEngineWorker as worker } from "./changeQueue.js";
import { closeFiles, configReview, openedFiles } from "./configFilesState.js";
import { type Draft, drafts, enterValues, parkedSiteTargets } from "./formEdits.js";
import { currentPlayback } from "./playbackState.js";
import { captureSimulation, restoreSimulation } from "./playedDesign.js";
import { commit, openFiles, question } from "./question.js";
import { refusedText } from "./refusedText.js";
import { commitTables, refusedFiles, unloadedTables } from "./tables.js";

/** What a link has, and what only this browser has. */
export interface PageState extends ShareLinkState {
  readonly files?: readonly TableFile[];
  /** Files that have yet to be read, or were refused. */
  readonly offered?: readonly OfferedFile[];
  readonly review?: DisplayedReview | undefined;
  /** What was entered, but is not in the question. */
  readonly drafts?: readonly Draft[];
  readonly parkedSiteTargets?: Form;
}

export const listRefusedOffers = (): OfferedFile[] => refusedFiles.value.map(({ account, ...offer }) => offer);

export const capturePage = (): PageState => ({
  ...captureSimulation(),
  tab: activeTab.value,
  question: { text: question.value },
  files: openFiles.value,
  offered: listRefusedOffers(),
  review: typeof configReview.value === "object" ? configReview.value : undefined,
  drafts: drafts.value.filter(({ isWritten }) => !isWritten),
  parkedSiteTargets: parkedSiteTargets.value,
});

/** Lets the user correct the text of a state that cannot be opened. */
function refuse(state: PageState, { message }: EngineError): void {
  const { question: stated, decide, setting } = state;
  const withText = (text: string): PageState => {
    if (stated) return { ...state, question: { text } };
    return decide
      ? { ...state, decide: { ...decide, needs: text } }
      : { ...state, setting: { ...setting, scenario: text } };
  };
  const text = stated?.text ?? (decide ? decide.needs : setting?.scenario);
  if (text === undefined) userNoticeMessage.value = message;
  else refusedText.value = { text, message, isOfDesign: false, retry: (corrected) => replacePage(withText(corrected)) };
}

/** @throws EngineError if the question has an error, in which case nothing has changed. */
async function restore(state: PageState): Promise<void> {
  const hasChosenTab = watchTabChoice();
  const { files = [], offered = [], ...link } = state;
  const older = link.question ? undefined : await worker.call("convertOlderLink", link);
  const read = await worker.call("readQuestionFile", link.question?.text ?? older!.question);
  const work = { question: read.question, files: [...(older?.files ?? []), ...files] };
  if (openedFiles.value.length > 0) await closeFiles(openedFiles.value.map(({ name }) => name));
  batch(() => {
    refusedText.value = undefined;
    refusedFiles.value = [];
    unloadedTables.value = [];
    drafts.value = [];
    configReview.value = state.review;
    parkedSiteTargets.value = state.parkedSiteTargets ?? {};
  });
  const named = { ...work, files: await worker.call("listNamedFiles", work) };
  const tab = hasChosenTab() ? activeTab.value : (state.tab ?? read.tab);
  await (offered.length > 0 ? commitTables(named, offered, tab) : commit(named, tab));
  await restoreSimulation(state);
  for (const { view, values } of older?.refused ?? state.drafts ?? []) void enterValues(view, values);
}

/**
 * Replaces the state of the page, or offers its question for correction. Only a queued change may call it.
 * @param notice says that work of the user's was replaced.
 */
export async function replacePage(
  state: PageState,
  notice = "This has replaced the question that was open.",
): Promise<void> {
  const before = capturePage();
  try {
    await restore(state);
  } catch (error) {
    if (!(error instanceof EngineError)) throw error;
    if (!currentPlayback.value) await restoreSimulation({});
    return refuse(state, error);
  }
  if (before.question!.text === "" || before.question!.text === question.value) return;
  offerUndo(notice, () => restore(before));
}

export const startOver = (): Promise<void> =>
  enqueueAction(() =>
    replacePage({ question: { text: "" }, tab: activeTab.value }, "The page shows its examples again."),
  );
