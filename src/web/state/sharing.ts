// The link and the files with which the user's work leaves the page.
import { download } from "../downloadFile.js";
import { isExampleScenario } from "../examples.js";
import { QUESTION_FILE } from "../forms/views.js";
import { encodeShareLink, type PlaybackScenarioAndFaults, type ShareLinkState } from "../shareLink.js";
import { activeTab, userNoticeMessage } from "./activeTab.js";
import { enqueueAction, quickCallEngineWorker as worker } from "./changeQueue.js";
import { configReview } from "./configFilesState.js";
import { captureSimulation, hasOwnDesign, preview } from "./playedDesign.js";
import { getWork, openFiles, question } from "./question.js";

/** Removes what hasim does not read from a scenario, unless hasim wrote it. */
async function reduceSetting(setting: PlaybackScenarioAndFaults | undefined): Promise<typeof setting> {
  if (!setting || isExampleScenario(setting.scenario) || Object(configReview.value).scenario === setting.scenario)
    return setting;
  return { ...setting, scenario: await worker.call("omitUnreadText", setting.scenario) };
}

/** The stack that `hasim explore` makes of an inventory names its VMs, so a preview is shared only from Simulate. */
async function captureForSharing(): Promise<ShareLinkState> {
  const tab = activeTab.value;
  const { setting, before, moment } = tab === "simulate" || preview.value === undefined ? captureSimulation() : {};
  return {
    tab,
    question: { text: await worker.call("reduceForSharing", question.value) },
    setting: await reduceSetting(setting),
    before: await reduceSetting(before),
    ...(moment !== undefined && { moment }),
  };
}

/** Whether the page has an address that others can open. A page opened from disk does not. */
const IS_HOSTED = /^https?:$/.test(location.protocol);

export const copyLink = (): Promise<void> =>
  enqueueAction(async () => {
    history.replaceState(history.state, "", await encodeShareLink(await captureForSharing()));
    const reach = IS_HOSTED
      ? "It opens your question in this tab."
      : "It opens this file on this computer. To send your work to someone, use Save page.";
    const tables = openFiles.value.length > 0 ? " It names your tables, but carries none." : "";
    userNoticeMessage.value = await (navigator.clipboard?.writeText(location.href) ?? Promise.reject()).then(
      () => `Link copied. ${reach}${tables}`,
      () => `Copy the link from the address bar. ${reach}${tables}`,
    );
  });

/** Downloads the page as a file that opens in its current state. */
export const savePage = (): Promise<void> =>
  enqueueAction(async () => {
    const files = openFiles.value.filter(({ cells, isFromFile }) => cells && !isFromFile);
    const state = { ...(await captureForSharing()), files };
    const copy = document.documentElement.cloneNode(true) as HTMLElement;
    copy.querySelector("#page")!.replaceChildren();
    copy.querySelector("#given")!.textContent = JSON.stringify(state).replaceAll("<", "\\u003c");
    download("hasim.html", `<!doctype html>\n${copy.outerHTML}`);
    const carried = files.length > 0 ? "the tables that you typed, but none" : "none";
    userNoticeMessage.value = `Send the downloaded file to anyone. It opens offline, and carries ${carried} of your files.`;
  });

/** Downloads the question, and the tables that exist only on the page. */
export const saveQuestion = (): Promise<void> =>
  enqueueAction(async () => {
    const files = await worker.call("writeQuestionFiles", getWork(), activeTab.value, preview.value);
    for (const { name, bytes } of files) download(name, bytes as BlobPart);
    const hasTables = files.length > 1 || openFiles.value.length > 0;
    const showsOther = activeTab.value === "simulate" && preview.value !== undefined && hasOwnDesign.value;
    userNoticeMessage.value = [
      `Every command reads ${QUESTION_FILE}.`,
      hasTables && "Keep it where its tables are.",
      showsOther && "It has your design, and not the one on display.",
    ]
      .filter(Boolean)
      .join(" ");
  });
