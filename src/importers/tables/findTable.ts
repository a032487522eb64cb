// Finds the header of a table among the first rows of a sheet.

import { maxBy, unique } from "../../kernel/collections.js";
import type { RoleRules } from "./assignRoles.js";
import { assignRoles } from "./assignRoles.js";
import type { ColumnChoices } from "./columnChoices.js";
import { isNumericCell, readHeader } from "./columns.js";
import type { Sheet, SheetRow } from "./sheets.js";
import { Table } from "./table.js";

const MAX_TITLE_ROWS = 30;

/** Whether two rows are one header, as when "RTO" is merged above "Current" and "Target". */
function isStacked(upper: SheetRow | undefined, lower: SheetRow | undefined): boolean {
  if (!upper || !lower || lower.cells.some(isNumericCell)) return false;
  const isTitle = unique(upper.cells.filter((cell) => cell !== "")).length < 2 && upper.cells[0] !== "";
  const splitsGroup = [...(upper.merged?.keys() ?? [])].some((i) => lower.cells[i] && !lower.merged?.has(i));
  return !isTitle && (splitsGroup || [...(lower.merged?.values() ?? [])].includes("above"));
}

/** Finds the table whose header, among the first rows, names the most of these roles, and at least two. */
export function findTable<Role extends string>(
  sheet: Sheet,
  rules: RoleRules<Role>,
  choices: ColumnChoices,
): Table<Role> | undefined {
  const top = sheet.rows.slice(0, MAX_TITLE_ROWS);
  const assign = (row: SheetRow, at: number) => {
    const header = readHeader(sheet, row, sheet.rows.slice(at + 1, at + 4));
    return assignRoles(header, rules, choices.find(header, rules));
  };
  // A group's name joins the header below it, unless only one of the two names a role.
  const join = (upper: SheetRow, lower: SheetRow, at: number): SheetRow => {
    const both = lower.cells.map((cell, i) =>
      unique([upper.cells[i] ?? "", cell])
        .join(" ")
        .trim(),
    );
    const forms = [both, lower.cells].map((cells) => {
      const { candidates } = assign({ line: lower.line, cells }, at);
      const known = Object.values<(typeof candidates)[Role]>(candidates).flat();
      return { cells, known: known.filter(({ match }) => match !== "similar").map(({ column }) => column.index) };
    });
    const cells = both.map((cell, i) => forms.find(({ known }) => known.includes(i))?.cells[i] ?? cell);
    return { line: lower.line, cells };
  };
  const headers = top.map((row, i) => {
    const header = isStacked(top[i - 1], row) ? join(top[i - 1]!, row, i) : row;
    return { header, roles: Object.keys(assign(header, i).columns).length, isJoined: header !== row };
  });
  const best = headers[0] && maxBy(headers, ({ roles, isJoined }) => 2 * roles + Number(isJoined));
  return best && best.roles > 1 ? new Table(sheet, best.header, rules, choices) : undefined;
}
