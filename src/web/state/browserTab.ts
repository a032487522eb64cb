// Keeps the page's state for a reload, and its tabs in the history. The storage ends with the browser tab.
import { effect } from "@preact/signals";
import { parse, stringify } from "devalue";
import { TABS } from "../forms/views.js";
import { activeTab, userNoticeMessage } from "./activeTab.js";
import { capturePage, listRefusedOffers, type PageState } from "./pageState.js";
import { openFiles, question } from "./question.js";
import { createFileId } from "./tables.js";

/** Pages on disk share one storage, and `hasim explore` may have rewritten this one. */
function nameStorage(): string {
  const given = document.getElementById("given")!.textContent;
  let hash = 0;
  for (let i = 0; i < given.length; i++) hash = (Math.imul(hash, 31) + given.charCodeAt(i)) | 0;
  return `hasim ${location.pathname} ${hash}`;
}

const STATE_KEY = nameStorage();
const FILES_KEY = `${STATE_KEY} files`;

/** The state from before a reload, and the link that was in the address then. */
interface StoredState extends PageState {
  readonly link: string;
}

/** Returns undefined if nothing is stored, or the browser allows no storage. */
function read<Value>(key: string): Value | undefined {
  try {
    return parse(sessionStorage.getItem(key)!);
  } catch {
    return undefined;
  }
}

/** Returns the state from before a reload. `isCurrent` is false if the address has another link since. */
export function readStoredState(): { state: PageState; isCurrent: boolean } | undefined {
  const stored = read<StoredState>(STATE_KEY);
  if (!stored) return undefined;
  const { files = [], offered = [] } = read<PageState>(FILES_KEY) ?? {};
  const state = {
    ...stored,
    files: files.map((file) => ({ ...file, id: createFileId() })),
    offered: offered.map((offer) => ({ ...offer, file: { ...offer.file, id: createFileId() } })),
  };
  return { state, isCurrent: location.hash === "" || location.hash === stored.link };
}

/** Returns false if the browser has no room for a value, or allows no storage. */
function store(key: string, value: unknown): boolean {
  try {
    sessionStorage.removeItem(key);
    sessionStorage.setItem(key, stringify(value));
    return true;
  } catch {
    return false;
  }
}

function storeState(): void {
  const { files, offered, ...state } = capturePage();
  store(STATE_KEY, { ...state, link: location.hash });
}

function followFiles(): void {
  let wereStored = true;
  effect(() => {
    const files = openFiles.value;
    const areStored = store(FILES_KEY, { files, offered: listRefusedOffers() }) || store(FILES_KEY, { files });
    // What was typed exists nowhere else.
    if (!areStored) store(FILES_KEY, { files: files.filter(({ cells }) => cells) });
    if (!areStored && wereStored && files.length > 0)
      userNoticeMessage.value = "The browser has no room for these files. After a reload, open them again.";
    wereStored = areStored || files.length === 0;
  });
}

function followQuestionAndTab(): void {
  let before = question.peek();
  history.replaceState({ tab: activeTab.peek() }, "");
  effect(() => {
    const tab = activeTab.value;
    const last = history.state?.tab ?? tab;
    // A link in the address would bring back older values.
    const address = location.href.replace(/#.*/, "");
    const isOutdated = tab !== last || question.value !== before;
    if (!history.state) history.replaceState({ tab }, "");
    else if (isOutdated && location.hash) history.replaceState({ tab: last }, "", address);
    if (tab !== last) history.pushState({ tab }, "", address);
    before = question.value;
    queueMicrotask(storeState);
  });
}

/** Starts to follow the state, once the page has its first one. */
export function keepInBrowserTab(): void {
  followQuestionAndTab();
  followFiles();
  addEventListener("pagehide", storeState);
  addEventListener("popstate", ({ state }) => {
    if (TABS.includes(state?.tab)) activeTab.value = state.tab;
  });
}
