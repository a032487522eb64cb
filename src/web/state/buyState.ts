import { batch, computed, signal } from "@preact/signals";
import type { PurchaseQuestion } from "../engine/jobs/buy.js";
import type { JobAnswer } from "../engine/jobs/jobAnswer.js";
import { toKey } from "../exampleAnswers.js";
import { CLUSTER_EXAMPLE_FILES } from "../forms/exampleTables.js";
import { listEntered } from "../forms/field.js";
import { HOST_FIELDS, INVENTORY_EXAMPLE, LOAD_EXAMPLE } from "../forms/jobFields.js";
import type { BuyLink } from "../shareLink.js";
import { activeTab } from "./activeTab.js";
import { findBuiltAnswer } from "./builtAnswers.js";
import { LiveResult } from "./liveResult.js";
import { OpenTables } from "./openTables.js";
import { createTabForm } from "./sharedValues.js";

export const buySubject = signal<"inventory" | "load">("inventory");
const tabs = { inventory: createTabForm("inventory", INVENTORY_EXAMPLE), load: createTabForm("load", LOAD_EXAMPLE) };
export const buyForms = { inventory: tabs.inventory.form, load: tabs.load.form };
export const buyTables = new OpenTables(
  "buy",
  CLUSTER_EXAMPLE_FILES,
  ["inventory", "load", "quotes"],
  () => activeTab.value === "buy",
);
buyTables.onOwnSubject(({ kind }) => tabs[kind].example.clear());

export function showPurchaseExample(): void {
  batch(() => {
    buyTables.showExample();
    tabs.inventory.example.refill();
  });
}

/** The cluster to size, or "" for all. No link carries its name. */
export const chosenCluster = signal("");

/** The form's field for the model of host: "typed", the index of a quote, or blank for the usual one. */
export const MODEL = "host";

/** The model of host in effect. A load takes one model, and an inventory the cheapest quote unless a host is typed. */
export const hostModel = computed((): PurchaseQuestion["model"] => {
  const form = buyForms[buySubject.value].value;
  const quotes = buyTables.reading.result.value?.tables.quotes ?? [];
  const offered = buySubject.value === "load" && !buyTables.hasOwnFiles.value ? [] : quotes;
  if (/^\d+$/.test(form[MODEL] ?? "") && offered[Number(form[MODEL])]) return Number(form[MODEL]);
  const isTyped = form[MODEL] === "typed" || (form[MODEL] === undefined && listEntered(HOST_FIELDS, form).length > 0);
  return buySubject.value === "inventory" && offered[0] && !isTyped ? "cheapest" : "typed";
});

function askPurchase(subject: typeof buySubject.value) {
  const opened = buyTables.opened.value;
  if (activeTab.value !== "buy" || buySubject.value !== subject || !opened) return undefined;
  const { subject: read, ...others } = opened.tables;
  if (subject === "inventory" && read?.kind !== "inventory") return undefined;
  const form = buyForms[subject].value;
  const model = hostModel.value;
  const clusters = read?.kind === "inventory" ? read.clusters : [];
  const cluster = clusters.some(({ name }) => name === chosenCluster.value) ? chosenCluster.value : "";
  const question: PurchaseQuestion = {
    ...{ form: { ...form, "load-unit": buyTables.loadUnit.value }, cluster, model },
    ...{ tables: read?.kind === subject ? opened.tables : others, names: opened.names },
  };
  return { key: toKey(subject, form, opened.key, cluster, model), question };
}

const createPurchase = (subject: typeof buySubject.value, call: "answerInventoryPurchase" | "answerLoadPurchase") =>
  new LiveResult<JobAnswer>(
    () => {
      const asked = askPurchase(subject);
      return asked && { key: asked.key, run: (worker) => worker.call(call, asked.question) };
    },
    { restarts: true, files: buyTables, findBuilt: findBuiltAnswer },
  );

export const purchases = {
  inventory: createPurchase("inventory", "answerInventoryPurchase"),
  load: createPurchase("load", "answerLoadPurchase"),
};

/** Opens an inventory, a history of load or quotes. */
export async function openPurchaseFiles(files: readonly File[]): Promise<void> {
  activeTab.value = "buy";
  const hadQuotes = buyTables.files.value.some(({ kind }) => kind === "quotes");
  const { kinds, tables } = await buyTables.open(files);
  batch(() => {
    const subject = kinds.includes("subject") ? tables?.subject?.kind : undefined;
    if (subject) buySubject.value = subject;
    const form = buyForms[buySubject.value];
    // A quote that was chosen before any was open comes from a link.
    const keepsQuote = !hadQuotes && /^\d+$/.test(form.value[MODEL] ?? "");
    if (kinds.includes("quotes") && tables?.quotes && !keepsQuote)
      form.value = { ...form.value, [MODEL]: buySubject.value === "load" ? "0" : "" };
  });
}

export function captureBuy(): BuyLink {
  const shows = buySubject.value;
  const hadFiles = buyTables.hasOwnFiles.value || (shows === "inventory" && buyTables.files.value.length === 0);
  return { [shows]: buyForms[shows].value, shows, hadFiles };
}

export function restoreBuy({ inventory, load, shows, hadFiles }: BuyLink, isOwn = false): void {
  if (inventory) tabs.inventory.example.restore(inventory, hadFiles || isOwn);
  if (load) tabs.load.example.restore(load, hadFiles || isOwn);
  buySubject.value = shows ?? (load ? "load" : "inventory");
  if (hadFiles) buyTables.closeExample();
  else if (buyTables.files.value !== CLUSTER_EXAMPLE_FILES) buyTables.showExample();
}
