import { effect } from "@preact/signals";
import { render } from "preact";
import type { FirstScreen } from "./engine/firstScreen.js";
import { decodeShareLink, type ShareLinkState } from "./shareLink.js";
import { currentPlayback } from "./state/playbackState.js";
import { DEFAULT_PLAYBACK_SCENARIO, restorePageState, showFirstScreen } from "./state/scenarioAndFaultActions.js";
import { FailoverExplorerPage } from "./view/failoverExplorerPage.js";

/** The build inserts this value. */
declare const FIRST_SCREEN: FirstScreen;

const givenState: ShareLinkState | null = JSON.parse(document.getElementById("given")!.textContent);
const initialState = givenState ?? { setting: DEFAULT_PLAYBACK_SCENARIO };
const openFromUrl = () =>
  restorePageState(async () => (location.hash ? decodeShareLink(location.hash) : initialState), initialState.setting);

if (givenState || location.hash) openFromUrl();
else showFirstScreen(FIRST_SCREEN);
addEventListener("hashchange", openFromUrl);
effect(() => {
  document.title = currentPlayback.value?.title ? `${currentPlayback.value.title} · hasim` : "hasim";
});
render(<FailoverExplorerPage />, document.getElementById("page")!);
