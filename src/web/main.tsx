import { effect } from "@preact/signals";
import { render } from "preact";
import type { DisplayedReview } from "../api/reviewForPage.js";
import type { FirstScreen } from "./engine/firstScreen.js";
import { decodeShareLink, type ShareLinkState } from "./shareLink.js";
import { configReview } from "./state/configFilesState.js";
import { currentPlayback } from "./state/playbackState.js";
import {
  DEFAULT_PLAYBACK_SCENARIO,
  quickCallEngineWorker,
  restorePageState,
  showFirstScreen,
} from "./state/scenarioAndFaultActions.js";
import { FailoverExplorerPage } from "./view/failoverExplorerPage.js";

/** The build inserts this value. */
declare const FIRST_SCREEN: FirstScreen;

/** What `hasim explore` or "Save page" wrote into the page. Only the first includes a review. */
const givenState: (ShareLinkState & { readonly review?: DisplayedReview }) | null = JSON.parse(
  document.getElementById("given")!.textContent,
);
configReview.value = givenState?.review;
const initialState = givenState ?? { setting: DEFAULT_PLAYBACK_SCENARIO };
const openFromUrl = () =>
  restorePageState(async () => (location.hash ? decodeShareLink(location.hash) : initialState), initialState.setting);

const renderPage = () => render(<FailoverExplorerPage />, document.getElementById("page")!);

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
  document.title = currentPlayback.value?.title ? `${currentPlayback.value.title} · hasim` : "hasim";
});
