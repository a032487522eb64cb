// The one question of all tabs: it fills them from a scenario, keeps them in step, and writes it again.
import { batch, effect, untracked } from "@preact/signals";
import type { TableKind } from "../../api/recognizeTables.js";
import { download } from "../downloadFile.js";
import type { FilledTabs } from "../engine/jobs/readQuestion.js";
import type { TableFile } from "../engine/jobs/readTables.js";
import type { EnteredForm } from "../engine/jobs/writeQuestion.js";
import type { Form } from "../forms/field.js";
import { HOST_FIELDS } from "../forms/jobFields.js";
import { type FormName, nameShared } from "../forms/sharedFields.js";
import type { ShareLinkState } from "../shareLink.js";
import { activeTab, userNoticeMessage } from "./activeTab.js";
import { buySubject, buyTables, chosenCluster, hostModel, restoreBuy } from "./buyState.js";
import { restoreCompare } from "./compareState.js";
import { decideSubject, needsText, restoreDecide, siteRecovery, siteTables, tierRows } from "./decideState.js";
import { currentPlayback, previousPlayback } from "./playbackState.js";
import { rewriteScenario, quickCallEngineWorker as worker } from "./scenarioAndFaultActions.js";
import { shareValues, tabForms, valuesForSimulate } from "./sharedValues.js";

const QUESTION_FILE = "question.yaml";

/** The scenario that the tabs were filled from, and what it gave them. */
let opened: { readonly text: string; readonly tabs: FilledTabs; readonly design: string | undefined } | undefined;

buyTables.shareWith(siteTables);

/**
 * Fills Compare, Decide and Buy from a scenario.
 * @param design the scenario for Simulate, if it is not the one that `text` gives.
 * @returns the tab to show, and what Simulate plays.
 */
export async function fillTabs(text: string, files: readonly TableFile[], design?: string): Promise<ShareLinkState> {
  const tabs = await worker.call("readQuestion", text, files);
  const { forms, needs, shared, tables, unused } = tabs;
  const scenario = design ?? tabs.scenario;
  opened = { text, tabs, design: scenario };
  const select = (...kinds: TableKind[]) => tabs.files.filter(({ kind }) => kinds.includes(kind));
  const subjects = select("subject");
  const hasLoad = "tables.load" in tables;
  const isLoad = ({ name }: TableFile) => tables["tables.load"]?.some((path) => path.endsWith(name));
  batch(() => {
    shareValues(shared, "simulate");
    if (forms.compare) restoreCompare({ form: forms.compare }, true);
    if (forms.service) restoreDecide({ service: forms.service, needs }, true);
    if (forms.site) restoreDecide({ site: forms.site, tiers: [], hadFiles: true });
    if (forms.inventory ?? forms.load)
      restoreBuy(
        { ...forms, shows: forms.inventory && !hasLoad ? "inventory" : "load", hadFiles: "inventory" in forms },
        true,
      );
    siteTables.add([...subjects.filter((file) => !isLoad(file)), ...select("quotes", "tiers", "restores")]);
    buyTables.add([...subjects.filter((file) => !hasLoad || isLoad(file)), ...select("quotes")]);
    chosenCluster.value = tabs.cluster;
    buyTables.loadUnit.value = tabs.loadUnit;
    const missing = files.length === 0 ? Object.values(tables).flat() : [];
    userNoticeMessage.value = [
      missing[0] && `The page reads no file by its path. Open these tables yourself: ${missing.join(", ")}.`,
      unused[0] && `The page does not use these keys, so a command can answer differently: ${unused.join(", ")}.`,
    ]
      .filter(Boolean)
      .join(" ");
  });
  const isPurchase =
    (forms.inventory ?? forms.load) !== undefined && !("tables.tiers" in tables) && !/\bsurvive\b/.test(text);
  const tab = tabs.scenario === undefined ? (isPurchase ? "buy" : "decide") : "simulate";
  return { tab, ...(scenario !== undefined && { setting: { scenario } }) };
}

// Simulate takes the shared values once it is shown, since it plays every change.
effect(() => {
  const shared = valuesForSimulate.value;
  if (activeTab.value !== "simulate" || Object.keys(shared).length === 0) return;
  valuesForSimulate.value = {};
  untracked(() =>
    rewriteScenario(async () => {
      const { scenario } = currentPlayback.value!.setting;
      const others = tabForms.get("service")!.example.omitUntouched();
      writtenScenario = await worker.call("writeSharedValues", scenario, shared, others);
      return writtenScenario;
    }),
  );
});

let writtenScenario: string | undefined;
let shownScenario: string | undefined;

// A scenario that is played beside the one before is an edit of it.
effect(() => {
  const before = shownScenario;
  const now = currentPlayback.value?.setting.scenario;
  shownScenario = now;
  if (!before || !now || now === before || now === writtenScenario) return;
  if (previousPlayback.peek()?.setting.scenario !== before) return;
  worker.call("findSharedChanges", before, now).then(
    (shared) => shareValues(shared, "simulate"),
    () => {},
  );
});

const getShownForm = (): FormName | undefined =>
  ({ simulate: undefined, compare: "compare" as const, decide: decideSubject.value, buy: buySubject.value })[
    activeTab.value
  ];

/** Adds what a tab implies without a field: that a site is lost, and the model of host that is typed in parts. */
function completeForm(name: FormName, form: Form, isShown: boolean): Form {
  if (name === "site") return isShown ? { ...form, survive: form.survive || "site" } : form;
  const parts = HOST_FIELDS.flatMap(({ name: part }) => {
    const text = form[part]?.trim();
    return text ? `${part}=${part === "price" ? text.replace(/^[\d.,]+[km]?$/i, "$$$&") : text}` : [];
  });
  const isTyped = parts.length > 0 && (name !== buySubject.value || hostModel.value === "typed");
  return isTyped ? { ...form, models: parts.join() } : form;
}

/** Lists what was entered. The tab on display counts whole, with the values of its example, and comes last. */
function listEnteredForms(): EnteredForm[] {
  const shown = getShownForm();
  // Buy has no targets for a lost site, and must not drop those of Decide.
  const rank = (name: FormName): number => (name === "site" && shown === "inventory" ? 2 : Number(name === shown));
  return [...tabForms]
    .toSorted(([a], [b]) => rank(a) - rank(b))
    .map(([name, { form: signal, example }]) => {
      const filled = opened?.tabs.forms[name];
      const isWhole = name === shown && (!opened || filled !== undefined);
      const form = completeForm(name, isWhole ? signal.value : example.omitUntouched(), isWhole && !filled);
      const before = filled ?? (opened ? nameShared(opened.tabs.shared, name) : {});
      const changed = Object.keys({ ...before, ...form }).filter(
        (one) => (form[one] ?? "").trim() !== (before[one] ?? ""),
      );
      return { name, form, changed };
    });
}

/** Names the open tables. One that the scenario names keeps its path. */
function nameTables(): { keys: Record<string, unknown>; examples: TableFile[] } {
  const shown = getShownForm();
  const usesExample = !opened && (shown === "site" ? siteTables : shown === "inventory" ? buyTables : undefined);
  const [ofSite, ofBuy] = [siteTables, buyTables].map((tables) =>
    tables.files.value.filter((file) => tables === usesExample || !tables.isExample(file)),
  );
  const isLoad = (file: TableFile) =>
    ofBuy.includes(file) && buyTables.reading.result.value?.tables.subject?.kind === "load";
  const files = [...new Set([...ofSite, ...ofBuy])];
  const keys: Record<string, unknown> = {};
  for (const key of ["inventory", "load", "quotes", "tiers", "restores"]) {
    const path = `tables.${key}`;
    const stated = opened?.tabs.tables[path] ?? [];
    const wasLoad = (file: TableFile) => opened?.tabs.tables["tables.load"]?.some((one) => one.endsWith(file.name));
    const own = files.filter(
      (file) => (file.kind === "subject" ? (isLoad(file) || wasLoad(file) ? "load" : "inventory") : file.kind) === key,
    );
    const isSame =
      own.every((file) => opened?.tabs.files.some(({ bytes }) => bytes === file.bytes)) ||
      own.every(({ name }) => stated.some((one) => one.endsWith(name)));
    if (!isSame) keys[path] = own.length === 1 ? own[0].name : own.map(({ name }) => name);
    else if (own.length === 0 && stated[0] && opened!.tabs.files.length > 0) keys[path] = undefined;
  }
  const columns = (shown === "site" ? siteTables : buyTables).opened.value?.tables.columns;
  if (columns && files.some((file) => !opened?.tabs.files.includes(file))) keys["tables.columns"] = columns;
  if (chosenCluster.value !== (opened?.tabs.cluster ?? "")) keys["tables.cluster"] = chosenCluster.value || undefined;
  return { keys, examples: usesExample ? files.filter(usesExample.isExample) : [] };
}

/** Downloads the question of all tabs, and the tables that exist only on the page. */
export async function saveQuestion(): Promise<void> {
  try {
    const { keys, examples } = nameTables();
    const [tiers] =
      getShownForm() === "site" && areTiersEdited() ? ((await siteRecovery.whenCurrent())?.files ?? []) : [];
    const now = currentPlayback.value?.setting.scenario;
    const isDesign = now !== undefined && now !== opened?.design && activeTab.value === "simulate";
    const isPlan = !opened && getShownForm() === "service";
    const text = await worker.call("writePageQuestion", {
      text: opened?.text ?? (isPlan ? needsText.value : undefined),
      design: isDesign ? { now, before: opened?.design } : undefined,
      forms: listEnteredForms(),
      keys: { ...keys, ...(tiers && { "tables.tiers": tiers.name }) },
    });
    download(QUESTION_FILE, text);
    for (const { name, bytes } of examples) download(name, bytes as BlobPart);
    if (tiers) download(tiers.name, tiers.text);
    userNoticeMessage.value = `Every command reads ${QUESTION_FILE}.${/^tables:/m.test(text) ? " Keep it where its tables are." : ""}`;
  } catch (error) {
    userNoticeMessage.value = (error as Error).message;
  }
}

const areTiersEdited = (): boolean =>
  tierRows.value.length > 0 && JSON.stringify(tierRows.value) !== JSON.stringify(siteTables.opened.value?.tables.tiers);
