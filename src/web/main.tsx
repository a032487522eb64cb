import { effect } from "@preact/signals";
import { parse } from "devalue";
import { render } from "preact";
import type { DisplayedReview } from "../api/reviewForPage.js";
import type { HeldTable, PageQuestion } from "../api/tableContents.js";
import type { FirstScreen } from "./engine/firstScreen.js";
import type { TableFile } from "./engine/jobs/readTables.js";
import { decodeShareLink, type ShareLinkState } from "./shareLink.js";
import { activeTab } from "./state/activeTab.js";
import { configReview } from "./state/configFilesState.js";
import { restorePage } from "./state/pageState.js";
import { currentPlayback } from "./state/playbackState.js";
import { fillTabs } from "./state/questionState.js";
import { DEFAULT_PLAYBACK_SCENARIO, quickCallEngineWorker, showFirstScreen } from "./state/scenarioAndFaultActions.js";
import { Page, TAB_NAMES } from "./view/page.js";
import { whenParsed } from "./whenParsed.js";

/** The build inserts this value. */
declare const FIRST_SCREEN: FirstScreen;

/** What `hasim explore` or "Save page" wrote into the page. Only the first includes a review and a question. */
interface GivenState extends ShareLinkState {
  readonly review?: DisplayedReview;
  readonly question?: PageQuestion;
}

const givenState: GivenState | null = JSON.parse(document.getElementById("given")!.textContent);
configReview.value = givenState?.review;
const initialState: ShareLinkState = givenState ?? { setting: DEFAULT_PLAYBACK_SCENARIO };
let isFilled = false;

/** Fills the tabs from the given question once. A link then replaces one of them. */
async function loadState(): Promise<ShareLinkState> {
  const question = isFilled ? undefined : givenState?.question;
  isFilled = true;
  const held: readonly HeldTable[] = question?.tables === undefined ? [] : parse(question.tables);
  const files = (question?.files ?? []).map(({ name, table }): TableFile => {
    return { name, kind: held[table].contents.kind, bytes: new Uint8Array(), held: held[table] };
  });
  const filled =
    question && (await whenParsed.then(() => fillTabs(question.text, files, givenState!.setting?.scenario)));
  return location.hash ? decodeShareLink(location.hash) : (filled ?? initialState);
}

const openFromUrl = () => restorePage(loadState, initialState.setting ?? DEFAULT_PLAYBACK_SCENARIO);

const renderPage = () => render(<Page />, document.getElementById("page")!);

if (givenState || location.hash) {
  // A worker cannot start while this thread lays out the page, and there is nothing to show without it.
  quickCallEngineWorker.call("ping").then(renderPage, renderPage);
  openFromUrl();
} else {
  showFirstScreen(FIRST_SCREEN);
  renderPage();
}
addEventListener("hashchange", openFromUrl);
effect(() => {
  const title = activeTab.value === "simulate" ? currentPlayback.value?.title : TAB_NAMES[activeTab.value][0];
  document.title = title ? `${title} · hasim` : "hasim";
});
