import { signal } from "@preact/signals";
import type { Tab } from "../forms/views.js";

/** The tab on display. The others compute nothing. */
export const activeTab = signal<Tab>("simulate");

/** The message shown to the user: why something was not done, or what else was done. */
export const userNoticeMessage = signal("");
