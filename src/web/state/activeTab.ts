import { signal } from "@preact/signals";
import type { Tab } from "../forms/views.js";

/** The tab on display. The others compute nothing. */
export const activeTab = signal<Tab>("simulate");

/** The message shown to the user: why something was not done, or what else was done. */
export const userNoticeMessage = signal("");

let tabChoices = 0;

/** Shows the tab that the user has chosen. */
export function chooseTab(tab: Tab): void {
  tabChoices++;
  activeTab.value = tab;
  userNoticeMessage.value = "";
}

/** Returns a function that tells whether the user has chosen a tab since. A slow change must not take them away from it. */
export function watchTabChoice(): () => boolean {
  const before = tabChoices;
  return () => tabChoices !== before;
}

/** What brings back work that was replaced, and the notice that offers that. */
export const undoable = signal<{ readonly notice: string; undo(): Promise<void> }>();

export function offerUndo(notice: string, undo: () => Promise<void>): void {
  undoable.value = { notice, undo };
  userNoticeMessage.value = notice;
}
