// The link and the files with which the user's work leaves the page.
import { download } from "../downloadFile.js";
import { encodeShareLink } from "../shareLink.js";
import { userNoticeMessage } from "./activeTab.js";
import { capturePage, captureTab } from "./pageState.js";

/** Whether the page has an address that others can open. A page opened from disk does not. */
const IS_HOSTED = /^https?:$/.test(location.protocol);

export async function copyLink(): Promise<void> {
  history.replaceState(null, "", await encodeShareLink(await captureTab()));
  const reach = IS_HOSTED
    ? "It opens this tab as you see it, and carries none of your files."
    : "It opens this file on this computer. To send your work to someone, use Save page.";
  userNoticeMessage.value = await (navigator.clipboard?.writeText(location.href) ?? Promise.reject()).then(
    () => `Link copied. ${reach}`,
    () => `Copy the link from the address bar. ${reach}`,
  );
}

/** Downloads the page as a file that opens in its current state. */
export async function savePage(): Promise<void> {
  const state = await capturePage();
  const copy = document.documentElement.cloneNode(true) as HTMLElement;
  copy.querySelector("#page")!.replaceChildren();
  copy.querySelector("#given")!.textContent = JSON.stringify(state).replaceAll("<", "\\u003c");
  download("hasim.html", `<!doctype html>\n${copy.outerHTML}`);
  userNoticeMessage.value = "Send the downloaded file to anyone. It opens offline, and carries none of your files.";
}
