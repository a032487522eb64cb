// The tables of the view on display: reading, opening, typing and removing them.

import { computed, signal } from "@preact/signals";
import type { TableRole } from "../../api/namedTables.js";
import type { Cells } from "../../api/tableContents.js";
import type { InputFile } from "../../importers/tables/sheets.js";
import { joinWithAnd } from "../../input/format/wordingHelpers.js";
import type { Work } from "../engine/tables/changeTables.js";
import type { OfferedFile, RefusedFile } from "../engine/tables/openTables.js";
import type { ReadTables } from "../engine/tables/readTables.js";
import { EngineWorker } from "../engineWorker.js";
import { isExampleFile } from "../forms/exampleTables.js";
import type { TableFile } from "../forms/tableFile.js";
import type { TypedRole } from "../forms/tierCells.js";
import { findUsedTables } from "../forms/usedTables.js";
import { type Tab, VIEWS, type View } from "../forms/views.js";
import { activeTab, offerUndo, watchTabChoice } from "./activeTab.js";
import { findBuiltAnswer } from "./builtAnswers.js";
import { enqueueAction, quickCallEngineWorker } from "./changeQueue.js";
import { LiveResult } from "./liveResult.js";
import { commit, getWork, openFiles, shownQuestion } from "./question.js";

/** It keeps what it has read. */
const tableWorker = new EngineWorker();

/** The files that cannot be read. They are no part of the question. */
export const refusedFiles = signal<readonly RefusedFile[]>([]);
/** The files that could not be loaded at all, each with the reason. */
export const unloadedTables = signal<readonly string[]>([]);

export const usedTables = computed(() => shownQuestion.value && findUsedTables(shownQuestion.value, openFiles.value));

export const reading = new LiveResult<ReadTables>(
  () => {
    const used = usedTables.value;
    if (!used) return undefined;
    const { choices } = shownQuestion.peek()!;
    const { key, named, files } = used;
    // Without tables, that worker need not be started.
    return {
      key,
      run: (worker) => (named.length > 0 ? worker : quickCallEngineWorker).call("readTables", named, files, choices),
    };
  },
  { worker: tableWorker, findBuilt: findBuiltAnswer },
);

/** What was read, once it is current. */
export const readTables = computed(() => reading.findCurrent(usedTables.value?.key));

let lastId = 0;

/** Returns the id for new contents. */
export const createFileId = (): string => `${++lastId}`;

export const toOffers = (files: readonly InputFile[]): OfferedFile[] =>
  files.map((file) => ({ file: { ...file, id: createFileId() } }));

/**
 * Opens files for a question, and commits both. Only a queued change may call it.
 * @param tab the tab to show. Default: the one that takes the new tables.
 */
export async function commitTables(work: Work, offered: readonly OfferedFile[], tab?: Tab): Promise<void> {
  const hasChosenTab = watchTabChoice();
  const opened = await tableWorker.call("openTables", work, offered, tab ? undefined : shownQuestion.value?.view);
  // Only Decide and Buy say why a file is refused.
  const fallback = opened.refused.length > 0 && activeTab.value !== "decide" ? "buy" : undefined;
  await commit(opened, hasChosenTab() ? undefined : (tab ?? (opened.view ? VIEWS[opened.view].tab : fallback)));
  const others = refusedFiles.value.filter(({ file }) => offered.every((one) => one.file.name !== file.name));
  refusedFiles.value = [...others, ...opened.refused];
}

/** Makes a change, and offers to undo it if it closes a table of the user's. */
export async function changeTables(change: () => Promise<void>): Promise<void> {
  const before = getWork();
  await change();
  const closed = before.files.filter((file) => !openFiles.value.includes(file));
  const names = closed.map(({ name }) =>
    openFiles.value.some((file) => file.name === name) ? `the earlier ${name}` : name,
  );
  if (closed.length > 0) offerUndo(`The question no longer has ${joinWithAnd(names)}.`, () => commit(before));
}

/** Tries a refused file again, with what the user says about it. */
export const retryFile = (offer: OfferedFile): Promise<void> =>
  enqueueAction(() => changeTables(() => commitTables(getWork(), [offer])));

async function removeFrom(view: View, name: string): Promise<Work> {
  const work = getWork();
  const question = await quickCallEngineWorker.call("takeOverView", work.question, view);
  return tableWorker.call("removeTable", { ...work, question }, name);
}

export function removeTable(name: string): Promise<void> {
  const { view } = shownQuestion.value!;
  return enqueueAction(() => changeTables(async () => commit(await removeFrom(view, name))));
}

/** Takes a file that is in use for another kind of table. */
export function changeRole(file: TableFile, role: TableRole): Promise<void> {
  const { view } = shownQuestion.value!;
  return enqueueAction(() =>
    changeTables(async () => commitTables(await removeFrom(view, file.name), [{ file, role }])),
  );
}

/** The cells that the editor shows until they are in the question's table. */
export const typedCells = signal<{ readonly role: TypedRole; readonly cells: Cells }>();

/** An edited file gets another name, so that saving it leaves the original alone. */
function toTypedFile(role: TypedRole, cells: Cells, old: TableFile | undefined): TableFile {
  const id = createFileId();
  if (!old || isExampleFile(old.name)) return { id, name: `${role}.csv`, cells };
  if (old.cells) return { ...old, id, cells };
  return { id, name: `${old.name.replace(/(-edited)?\.\w+$/, "")}-edited.csv`, cells, isFromFile: true };
}

export function typeCells(role: TypedRole, cells: Cells, old: TableFile | undefined): Promise<void> {
  const typed = { role, cells };
  typedCells.value = typed;
  return enqueueAction(async () => {
    if (typedCells.value !== typed) return;
    try {
      const view = role === "tiers" ? "site" : role;
      await commit(await tableWorker.call("typeTable", getWork(), view, role, toTypedFile(role, cells, old)));
    } finally {
      if (typedCells.value === typed) typedCells.value = undefined;
    }
  });
}
