import { effect } from "@preact/signals";
import { parse } from "devalue";
import { render } from "preact";
import type { HeldTable, PageQuestion } from "../api/tableContents.js";
import type { FirstScreen } from "./engine/firstScreen.js";
import { decodeShareLink } from "./shareLink.js";
import { activeTab } from "./state/activeTab.js";
import { keepInBrowserTab, readStoredState } from "./state/browserTab.js";
import { enqueue, enqueueAction, quickCallEngineWorker } from "./state/changeQueue.js";
import { type PageState, replacePage } from "./state/pageState.js";
import { currentPlayback } from "./state/playbackState.js";
import { showFirstScreen } from "./state/playedDesign.js";
import { openFiles } from "./state/question.js";
import { createFileId } from "./state/tables.js";
import { Page, TAB_NAMES } from "./view/page.js";
import { whenParsed } from "./whenParsed.js";

/** The build inserts this value. */
declare const FIRST_SCREEN: FirstScreen;

/** What `hasim explore` or "Save page" wrote into the page. */
interface GivenState extends PageState {
  readonly question?: Pick<PageQuestion, "text"> & Partial<PageQuestion>;
}

function readGivenState(): PageState | undefined {
  const given: GivenState | null = JSON.parse(document.getElementById("given")!.textContent);
  if (!given) return undefined;
  const { text = "", files = [], tables } = given.question ?? {};
  const held: readonly HeldTable[] = tables === undefined ? [] : parse(tables);
  const all = [...(given.files ?? []), ...files.map(({ name, table }) => ({ name, held: held[table] }))];
  return {
    ...(given.setting && !given.question && { tab: "simulate" }),
    ...given,
    question: { text },
    files: all.map((file) => ({ ...file, id: createFileId() })),
  };
}

const given = readGivenState();
const stored = readStoredState();

/** Opens the link in the address. It takes the open files that its question names. */
async function openLink(): Promise<void> {
  const link = await decodeShareLink(location.hash);
  const files = [...openFiles.value, ...(given?.files ?? [])];
  await replacePage({ tab: "simulate", ...link, files, review: given?.review });
}

async function openFirstState(): Promise<void> {
  await whenParsed;
  const first: PageState = stored?.state ?? given ?? { question: { text: "" }, tab: "simulate" };
  const hasLink = location.hash !== "" && !stored?.isCurrent;
  // Work from before is opened first, so that a link over it can be undone.
  if (stored || !hasLink) await replacePage(first);
  if (!hasLink) return;
  await openLink().catch(async (error) => {
    if (!stored) await replacePage(first);
    throw error;
  });
}

const renderPage = () => render(<Page />, document.getElementById("page")!);

if (given || stored || location.hash) {
  // A worker cannot start while this thread lays out the page, and there is nothing to show without it.
  quickCallEngineWorker.call("ping").then(renderPage, renderPage);
  enqueue(() => openFirstState().finally(keepInBrowserTab));
} else {
  showFirstScreen(FIRST_SCREEN);
  renderPage();
  keepInBrowserTab();
}
addEventListener("hashchange", () => {
  // An entry of the history that has a state was made by the page.
  if (location.hash && history.state === null) enqueueAction(openLink);
});
effect(() => {
  const title = activeTab.value === "simulate" ? currentPlayback.value?.title : TAB_NAMES[activeTab.value][0];
  document.title = title ? `${title} · hasim` : "hasim";
});
