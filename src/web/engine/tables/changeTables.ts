// Names tables in a question, and removes them from it, with the choices that were made for them.
import { listNamedTables, type TableRole } from "../../../api/namedTables.js";
import { splitColumnChoices } from "../../forms/columnChoices.js";
import { isExampleFile } from "../../forms/exampleTables.js";
import { findFiles } from "../../forms/findFiles.js";
import type { TableFile } from "../../forms/tableFile.js";
import { omitExampleTiers } from "../../forms/tierCells.js";
import { getValues, listKeys, readChoices, setKeys, writeChoices } from "../question/keys.js";
import { type ReadTables, readTables } from "./readTables.js";

/** A question, and the files that the page has open for it. */
export interface Work {
  readonly question: string;
  readonly files: readonly TableFile[];
}

const readAll = ({ question, files }: Work): Promise<ReadTables> =>
  readTables(listNamedTables(listKeys(question)), files, readChoices(question));

/** Selects the files that a question names. */
export function listNamedFiles({ question, files }: Work): TableFile[] {
  const named = listNamedTables(listKeys(question)).flatMap(({ paths }) =>
    paths.flatMap((path) => findFiles(path, files)),
  );
  return files.filter((file) => named.includes(file));
}

/** Closes the files that a question no longer names, and removes the keys that only they gave a meaning. */
async function settle(before: Work, changed: Work): Promise<Work> {
  const keys = listKeys(changed.question);
  const old = await readAll(before);
  const now = await readAll(changed);
  const isGone = (has: (read: ReadTables) => boolean): boolean => has(old) && !has(now);
  const choices = readChoices(changed.question);
  const headers = old.accounts.flatMap((account) => account.columns.map(({ header }) => header));
  const columns = splitColumnChoices(choices.columns, headers).filter(
    ({ header }) =>
      !isGone(({ accounts }) => accounts.some((one) => one.columns.some((column) => column.header === header))),
  );
  const sheets = getValues(keys, "tables.sheet").filter(
    (sheet) => !isGone(({ accounts }) => accounts.some(({ sheets: all }) => all.includes(sheet))),
  );
  const [cluster] = getValues(keys, "tables.cluster");
  const [model] = getValues(keys, "tables.model");
  const removed = Object.entries({
    "tables.loadUnit": getValues(keys, "tables.load").length === 0,
    "tables.cluster": isGone(({ tables }) => tables.inventory?.clusters.some(({ name }) => name === cluster) === true),
    "tables.model": isGone(({ tables }) => tables.quotes?.some(({ name }) => name === model) === true),
  }).flatMap(([path, isRemoved]) => (isRemoved ? [[path, undefined]] : []));
  const kept = { ...choices, columns: columns.map(({ text }) => text).join(), sheet: sheets.join("\n") };
  const isSame = kept.columns === choices.columns && kept.sheet === choices.sheet;
  const question = isSame ? changed.question : writeChoices(changed.question, kept);
  return { question: setKeys(question, Object.fromEntries(removed)), files: listNamedFiles(changed) };
}

/** Removes a file from a question. Without an inventory, the tiers of its VMs would be taken for applications, and go too. */
export function removeTable(work: Work, name: string): Promise<Work> {
  const named = listNamedTables(listKeys(work.question));
  const isRemoved = (path: string): boolean =>
    path === name || findFiles(path, work.files).some((file) => file.name === name);
  const table = named.find(({ paths }) => paths.some(isRemoved));
  if (!table) return Promise.resolve(work);
  const { held } = findFiles(name, work.files)[0] ?? {};
  const paths = table.paths.filter(
    (path) => !isRemoved(path) && !(held && findFiles(path, work.files)[0]?.held === held),
  );
  const lacksVms = table.role === "inventory" && paths.length === 0;
  const question = setKeys(work.question, { [table.key]: paths, ...(lacksVms && { "tables.tiers": undefined }) });
  return settle(work, { ...work, question });
}

/** Names files in a question, in place of those of their role. Quotes join those that it has, unless these are the example's. */
export function addTables(work: Work, role: TableRole, added: readonly TableFile[]): Promise<Work> {
  const files = [...work.files.filter(({ name }) => added.every((file) => file.name !== name)), ...added];
  const named = listNamedTables(listKeys(work.question));
  const table = named.find((one) => one.role === role);
  const stated = table?.paths ?? [];
  const unnamed = added.filter((file) => stated.every((path) => !findFiles(path, files).includes(file)));
  if (unnamed.length === 0) return settle(work, { question: work.question, files });
  const names = (role === "quotes" ? unnamed : added).map(({ name }) => name);
  const paths = role === "quotes" ? [...stated.filter((path) => !isExampleFile(path)), ...names] : names;
  const changed = { question: setKeys(work.question, { [table?.key ?? `tables.${role}`]: paths }), files };
  if (role !== "inventory") return settle(work, changed);
  const applications = named.find(({ role: other, key }) => other === "applications" && key === "tables.tiers");
  const moved = applications && { "tables.tiers": undefined, "tables.applications": applications.paths };
  const beside = { ...changed, question: setKeys(changed.question, moved ?? {}) };
  return settle(work, stated.some(isExampleFile) && !names.some(isExampleFile) ? omitExample(beside) : beside);
}

/** Removes the quotes and the tiers that were written for the example's VMs. */
function omitExample({ question, files }: Work): Work {
  const keys = listKeys(question);
  const [path = ""] = getValues(keys, "tables.tiers");
  const [tiers] = findFiles(path, files);
  const cells = tiers?.cells && !tiers.isFromFile ? omitExampleTiers(tiers.cells) : undefined;
  return {
    question: setKeys(question, {
      "tables.quotes": getValues(keys, "tables.quotes").filter((one) => !isExampleFile(one)),
      ...(cells?.length === 1 && { "tables.tiers": undefined }),
    }),
    files: files.map((file) => (file === tiers && cells ? { ...file, id: `own rows of ${file.id}`, cells } : file)),
  };
}
