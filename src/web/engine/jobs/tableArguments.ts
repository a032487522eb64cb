import type { TableKind } from "../../../api/recognizeTables.js";
import type { PurchaseOptions } from "../../../jobs/requests/purchaseOptions.js";
import type { TableAccount } from "../../../jobs/requests/tableAccount.js";
import { type Field, type Form, listEntered, splitModels } from "../../forms/field.js";
import type { ReadTables } from "./readTables.js";

/** The names of the files in use, by what they hold. */
export type TableNames = Readonly<Partial<Record<TableKind, readonly string[] | undefined>>>;

/** Lists the arguments that give a command these files, and the roles of their columns. */
export const listFileArguments = (
  { subject = [], quotes, restores }: TableNames,
  { columns, sheets = [] }: ReadTables,
): string[] => [
  ...subject,
  ...(quotes?.[0] ? ["--quotes", quotes[0]] : []),
  ...(restores?.[0] ? ["--restores", restores[0]] : []),
  ...(columns ? ["--columns", columns] : []),
  ...sheets.flatMap((sheet) => ["--sheet", sheet]),
];

/** Says how the tables of these kinds were read, in this order. */
export const toTableAccount = (
  { columnUses, skippedQuoteRows }: ReadTables,
  kinds: readonly TableKind[],
): TableAccount => ({
  columns: kinds.flatMap((kind) => columnUses?.[kind] ?? []),
  skippedQuoteRows,
});

/** Converts the fields that set no scenario field to the library's options: `max-utilization` becomes `maxUtilization`. */
export const toOptions = (fields: readonly Field[], form: Form): PurchaseOptions =>
  Object.fromEntries(
    listEntered(fields, form).flatMap(([{ name, path }, value]): [string, unknown][] => {
      if (name === "models") return [["host", splitModels(value)]];
      return path ? [] : [[name.replace(/-(.)/g, (_, letter) => letter.toUpperCase()), value]];
    }),
  );
