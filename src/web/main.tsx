import { effect } from "@preact/signals";
import { render } from "preact";
import { decodeShareLink, type ShareLinkState } from "./shareLink.js";
import { currentPlayback } from "./state/playbackState.js";
import { DEFAULT_PLAYBACK_SCENARIO, restorePageState } from "./state/scenarioAndFaultActions.js";
import { FailoverExplorerPage } from "./view/failoverExplorerPage.js";

const initialState: ShareLinkState = JSON.parse(document.getElementById("given")!.textContent) ?? {
  setting: DEFAULT_PLAYBACK_SCENARIO,
};
const openFromUrl = () =>
  restorePageState(async () => (location.hash ? decodeShareLink(location.hash) : initialState), initialState.setting);

openFromUrl();
addEventListener("hashchange", openFromUrl);
effect(() => {
  document.title = currentPlayback.value?.title ? `${currentPlayback.value.title} · hasim` : "hasim";
});
render(<FailoverExplorerPage />, document.getElementById("page")!);
