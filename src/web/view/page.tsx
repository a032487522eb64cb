import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { TABS, type Tab } from "../forms/views.js";
import { activeTab, chooseTab, undoable, userNoticeMessage } from "../state/activeTab.js";
import { enqueueAction, isChanging } from "../state/changeQueue.js";
import { openPastedText } from "../state/configFilesState.js";
import { openAnyFiles } from "../state/openAnyFiles.js";
import { startOver } from "../state/pageState.js";
import { copyLink, savePage, saveQuestion } from "../state/sharing.js";
import { whenParsed } from "../whenParsed.js";
import { RefusedScenario } from "./refusedScenario.js";
import { BuyTab } from "./tabs/buyTab.js";
import { CompareTab } from "./tabs/compareTab.js";
import { DecideTab } from "./tabs/decideTab.js";
import { SimulateTab } from "./tabs/simulateTab.js";

export const TAB_NAMES: Readonly<Record<Tab, readonly [name: string, subject: string]>> = {
  simulate: ["Simulate", "a failure"],
  compare: ["Compare", "architectures"],
  decide: ["Decide", "on HA or DR"],
  buy: ["Buy", "hardware"],
};
const PANELS = { simulate: SimulateTab, compare: CompareTab, decide: DecideTab, buy: BuyTab };

/** Opens the files that are dropped anywhere on the page, and what is pasted in Simulate outside a text field. */
function listenForFiles(showDragging: (isDragging: boolean) => void): () => void {
  const listeners = new AbortController();
  const options = { signal: listeners.signal };
  const onDrag = (event: DragEvent) => {
    if (!event.dataTransfer?.types.includes("Files")) return;
    event.preventDefault();
    showDragging(event.type === "dragover");
    if (event.type === "drop") openAnyFiles([...event.dataTransfer.files]);
  };
  const onPaste = (event: ClipboardEvent) => {
    const files = [...(event.clipboardData?.files ?? [])];
    const text = event.clipboardData?.getData("text") ?? "";
    const isInField = event.target instanceof Element && event.target.matches("textarea, input:not([type=range])");
    // A spreadsheet puts a picture of the copied cells beside their text.
    if (files.length > 0 && !(isInField && text !== "")) {
      event.preventDefault();
      openAnyFiles(files);
    } else if (!isInField && text.trim() !== "" && activeTab.value === "simulate") openPastedText(text);
  };
  for (const type of ["dragover", "dragleave", "drop"] as const) addEventListener(type, onDrag, options);
  addEventListener("paste", onPaste, options);
  return () => listeners.abort();
}

export function Page() {
  const isDragging = useSignal(false);
  useEffect(() => listenForFiles((value) => (isDragging.value = value)), []);
  const Panel = PANELS[activeTab.value];
  return (
    <>
      <header>
        <span class="brand">hasim</span>
        <TabList />
        <QuestionButtons />
      </header>
      <main aria-busy={isChanging} class={isDragging.value ? "dragging" : ""}>
        <RefusedScenario />
        <div id="panel" role="tabpanel" aria-labelledby={`tab-${activeTab.value}`}>
          <Panel />
        </div>
        <Notice />
      </main>
    </>
  );
}

const ACTIONS = {
  "Save question": saveQuestion,
  "Copy link": copyLink,
  "Save page": savePage,
  "Start over": startOver,
};

function QuestionButtons() {
  const picker = useRef<HTMLInputElement>(null);
  return (
    <div class="row sharing">
      <button type="button" onClick={() => picker.current!.click()}>
        Open files
      </button>
      <input
        ref={picker}
        type="file"
        multiple
        hidden
        onChange={({ currentTarget }) => {
          openAnyFiles([...currentTarget.files!]);
          currentTarget.value = "";
        }}
      />
      {Object.entries(ACTIONS).map(([label, act]) => (
        <button key={label} type="button" onClick={act}>
          {label}
        </button>
      ))}
    </div>
  );
}

async function showTab(tab: Tab): Promise<void> {
  await whenParsed;
  chooseTab(tab);
  document.getElementById(`tab-${tab}`)!.focus();
}

function TabList() {
  const onKeyDown = (event: KeyboardEvent) => {
    const at = TABS.indexOf(activeTab.value);
    const to = { ArrowLeft: at - 1, ArrowRight: (at + 1) % TABS.length, Home: 0, End: -1 }[event.key];
    if (to === undefined || event.altKey) return;
    event.preventDefault();
    showTab(TABS.at(to)!);
  };
  return (
    <div role="tablist" aria-label="Jobs" onKeyDown={onKeyDown}>
      {TABS.map((tab) => (
        <button
          key={tab}
          id={`tab-${tab}`}
          type="button"
          role="tab"
          aria-controls="panel"
          aria-selected={tab === activeTab.value}
          tabIndex={tab === activeTab.value ? 0 : -1}
          onClick={() => showTab(tab)}
        >
          <b>{TAB_NAMES[tab][0]}</b> <span>{TAB_NAMES[tab][1]}</span>
        </button>
      ))}
    </div>
  );
}

function Notice() {
  return (
    <div role="alert" class="notice">
      {userNoticeMessage.value !== "" && (
        <>
          <p>{userNoticeMessage.value}</p>
          {undoable.value?.notice === userNoticeMessage.value && (
            <button type="button" onClick={() => enqueueAction(undoable.value!.undo)}>
              Undo
            </button>
          )}
          <button type="button" onClick={() => (userNoticeMessage.value = "")}>
            Close
          </button>
        </>
      )}
    </div>
  );
}
