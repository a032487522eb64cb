// Reads the tables that a job takes, from the files that the page has open.
import type { NamedTable, TableRole } from "../../../api/namedTables.js";
import type { TableContents } from "../../../api/tableContents.js";
import { mergeQuotes } from "../../../importers/inventory/mergeQuotes.js";
import type { QuestionTables } from "../../../jobs/question/questionTables.js";
import { unique } from "../../../kernel/collections.js";
import type { Form } from "../../forms/field.js";
import { findFiles } from "../../forms/findFiles.js";
import type { TableFile } from "../../forms/tableFile.js";
import { accountForFile, type FileAccount } from "./fileAccount.js";
import { type Reading, readFiles } from "./readFiles.js";

export interface ReadTables {
  /** What could be read. */
  readonly tables: QuestionTables;
  readonly accounts: readonly FileAccount[];
  /** The paths for which no file is open. */
  readonly missing: readonly string[];
  /** False if a table in use is missing or has a problem. No answer may then be given. */
  readonly isComplete: boolean;
}

/** Reads the files of one key: the quotes of each vendor by themselves, and the files of one export together. */
async function readTable(role: TableRole, files: readonly TableFile[], choices: Form): Promise<Reading[]> {
  if (role === "quotes") return Promise.all(files.map((file) => readFiles(role, [file], choices)));
  const reading = await readFiles(role, files, choices);
  const held = "contents" in reading && reading.contents.kind === "subject" ? reading.contents.subject.kind : role;
  const message = `holds ${held === "load" ? "a history of load" : "VMs"}, but the question has it as its ${role}`;
  return files.map(({ name }) => (held === role ? reading : { problems: [{ file: name, path: "", message }] }));
}

/** @param choices the values of the fields `columns`, `sheet` and `load-unit`. */
export async function readTables(
  named: readonly (NamedTable & { readonly isUsed?: boolean })[],
  open: readonly TableFile[],
  choices: Form,
): Promise<ReadTables> {
  const accounts: FileAccount[] = [];
  const read: { file: string; reading: Reading }[] = [];
  for (const { role, paths } of named) {
    const files = unique(paths.flatMap((path) => findFiles(path, open)));
    const readings = files.length > 0 ? await readTable(role, files, choices) : [];
    for (const [i, file] of files.entries()) {
      const reading = readings[i]!;
      const isPart = i > 0 && (reading === readings[0] || (file.held && file.held === files[0]!.held));
      const account = await accountForFile(role, file, reading, choices);
      accounts.push(isPart ? { ...account, summary: `Read with ${files[0]!.name}.` } : account);
      if (!isPart) read.push({ file: file.name, reading });
    }
  }
  const missing = named.flatMap(({ paths }) => paths.filter((path) => findFiles(path, open).length === 0));
  const isComplete = named.every(
    ({ role, paths, isUsed }) =>
      isUsed === false ||
      (paths.every((path) => !missing.includes(path)) &&
        accounts.every((account) => account.role !== role || account.problems.length === 0)),
  );
  const usable = read.flatMap(({ file, reading }) => ("contents" in reading ? { file, ...reading } : []));
  const select = <Kind extends TableContents["kind"]>(kind: Kind) =>
    usable.flatMap(({ file, contents }) =>
      contents.kind === kind ? { file, ...(contents as Extract<TableContents, { kind: Kind }>) } : [],
    );
  const subject = select("subject")[0]?.subject;
  const lists = select("quotes");
  const quoted = lists.length > 1 ? mergeQuotes(lists) : lists[0];
  const tables: QuestionTables = {
    ...(subject?.kind === "load" ? { history: subject } : { inventory: subject }),
    quotes: quoted?.quotes,
    tiers: select("tiers")[0]?.table,
    restores: select("restores")[0]?.restores,
    account: { columns: usable.flatMap(({ uses }) => uses), skippedQuoteRows: quoted?.skipped },
    replacesScenario: subject !== undefined,
  };
  return { tables, accounts, missing, isComplete };
}
