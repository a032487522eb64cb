// The files and the link with which an answer leaves the page.
import { download } from "../downloadFile.js";
import type { DisplayedOpening, KindedResult, Reproduction } from "../engine/jobs/jobAnswer.js";
import { EngineWorker } from "../engineWorker.js";
import { encodeShareLink } from "../shareLink.js";
import { userNoticeMessage } from "./activeTab.js";
import { capturePage, captureTab } from "./pageState.js";

export const chartWorker = new EngineWorker("charts");

export type DownloadKind = "report" | "chart" | "table";

/** What a tab offers for download. */
export interface Takeaway {
  /** The name of the files, without an extension. */
  readonly name: string;
  /** The chart to save. Default: the main one. */
  readonly chart?: string;
  /** Waits for the answer to the present inputs. It is undefined if there is none. */
  getAnswer(): Promise<(DisplayedOpening & Reproduction & { readonly source?: KindedResult }) | undefined>;
  /** Computes the result for the report and the chart, if the answer has no `source` or they show more. */
  getFullResult?(): Promise<KindedResult>;
}

export async function downloadAnswer(takeaway: Takeaway, kind: DownloadKind): Promise<void> {
  const { name, chart } = takeaway;
  try {
    const answer = await takeaway.getAnswer();
    if (!answer) throw new Error("There is no answer to download. Correct the inputs first.");
    if (kind === "table") return download(`${name}.csv`, answer.csv);
    const source = (await takeaway.getFullResult?.()) ?? answer.source!;
    const { command, files } = answer;
    if (kind === "report")
      return download(`${name}.html`, await chartWorker.call("writeReport", source, { command, files }));
    const svg = await chartWorker.call("writeChart", source, chart);
    if (svg === null) throw new Error("This answer has no chart.");
    download(`${name}.svg`, svg);
  } catch (error) {
    userNoticeMessage.value = (error as Error).message;
  }
}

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
