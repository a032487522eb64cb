// The files with which an answer leaves the page.
import { download } from "../downloadFile.js";
import type { ExperimentPlayback } from "../engine/experimentPlayback.js";
import type { DisplayedOpening, KindedResult, Reproduction } from "../engine/jobs/jobAnswer.js";
import { EngineWorker } from "../engineWorker.js";
import { userNoticeMessage } from "./activeTab.js";

export const chartWorker = new EngineWorker("charts");

export type DownloadKind = "report" | "chart" | "table";

/** What a tab offers for download. */
export interface Takeaway {
  /** The name of the files, without an extension. */
  readonly name: string;
  /** The chart to save. Default: the main one. */
  readonly chart?: string;
  /** The playback on display. Its fault is the chart to save, and a part of the report. */
  readonly play?: ExperimentPlayback;
  /** Waits for the answer to the present inputs. It is undefined if there is none. */
  getAnswer(): Promise<(DisplayedOpening & Reproduction & { readonly source?: KindedResult }) | undefined>;
  /** Computes the result for the report and the chart, if the answer has no `source` or they show more. */
  getFullResult?(): Promise<KindedResult>;
}

export async function downloadAnswer(takeaway: Takeaway, kind: DownloadKind): Promise<void> {
  const { name, chart, play } = takeaway;
  try {
    const played = kind === "chart" && play && (await chartWorker.call("writePlayedChart", play));
    if (played) return download(`${name}.svg`, played);
    const answer = await takeaway.getAnswer();
    if (!answer) throw new Error("There is no answer to download. Correct the inputs first.");
    if (kind === "table") return download(`${name}.csv`, answer.csv);
    const source = (await takeaway.getFullResult?.()) ?? answer.source!;
    const { command, files } = answer;
    if (kind === "report")
      return download(`${name}.html`, await chartWorker.call("writeReport", source, { command, files }, play));
    const svg = await chartWorker.call("writeChart", source, chart);
    if (svg === null) throw new Error("This answer has no chart.");
    download(`${name}.svg`, svg);
  } catch (error) {
    userNoticeMessage.value = (error as Error).message;
  }
}
