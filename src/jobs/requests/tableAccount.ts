import type { Inventory } from "../../importers/inventory/inventoryTypes.js";
import type { ColumnUse } from "../../importers/tables/columns.js";

/** How the tables of a question were read. The library is given tables that are parsed already, and so has no account. */
export interface TableAccount {
  readonly columns?: readonly ColumnUse[] | undefined;
  /** The rows of the table of quotes that hold none. */
  readonly skippedQuoteRows?: Inventory["skippedRows"] | undefined;
}

/** Adds to a result which column was used for what. */
export const addColumnUses = <Result extends object>(result: Result, { columns = [] }: TableAccount = {}): Result =>
  columns.length > 0 ? { ...result, columns } : result;
