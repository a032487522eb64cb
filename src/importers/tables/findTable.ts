// Finds the header of a table among the first rows of a sheet.

import { maxBy, unique } from "../../kernel/collections.js";
import type { Candidate, RoleRules } from "./assignRoles.js";
import { assignRoles } from "./assignRoles.js";
import type { ColumnChoices } from "./columnChoices.js";
import { isNumericCell, readHeader } from "./columns.js";
import type { Sheet, SheetRow } from "./sheets.js";
import { Table } from "./table.js";

const MAX_TITLE_ROWS = 30;
const UNIT = /^[([]?(?:[kmgt]i?b|[mg]hz|%|#|-|count|cores|h|hours|min|minutes|days|[$€£]|usd|eur)[)\]]?$/i;

/** Whether two rows are one header, as when "RTO" is merged above "Current" and "Target", or the lower one has the units. */
function isStacked(upper: SheetRow | undefined, lower: SheetRow | undefined): boolean {
  if (!upper || !lower || lower.cells.some(isNumericCell)) return false;
  const filled = lower.cells.filter((cell) => cell !== "");
  if (lower.cells[0] === "" && filled[0] && filled.every((cell) => UNIT.test(String(cell)))) return true;
  const isTitle =
    unique(upper.cells.filter((cell) => cell !== "")).length < 2 && upper.cells[lower.cells.indexOf(filled[0]!)] !== "";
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
  // A group's name joins the header below it where that tells the role better, or tells two columns apart.
  const join = (upper: SheetRow, { line, cells: own }: SheetRow, at: number): SheetRow => {
    const both = upper.cells.map((cell, i) =>
      unique([cell, own[i] ?? ""])
        .join(" ")
        .trim(),
    );
    const [ofBoth, ofOwn] = [both, own].map((cells) => {
      const found = Object.values<readonly Candidate[]>(assign({ line, cells }, at).candidates).flat();
      return new Map(found.map(({ column, match }) => [column.index, match === "similar" ? 1 : 2]));
    });
    const standsAlone = (i: number): boolean =>
      Boolean(own[i]) &&
      own.indexOf(own[i]!) === own.lastIndexOf(own[i]!) &&
      !UNIT.test(String(own[i])) &&
      (!ofBoth!.has(i) || ofOwn!.get(i)! > ofBoth!.get(i)!);
    return { line, cells: both.map((cell, i) => (standsAlone(i) ? own[i]! : cell)) };
  };
  const headers = top.map((row, i) => {
    const header = isStacked(top[i - 1], row) ? join(top[i - 1]!, row, i) : row;
    return { header, roles: Object.keys(assign(header, i).columns).length, isJoined: header !== row };
  });
  const best = headers[0] && maxBy(headers, ({ roles, isJoined }) => 2 * roles + Number(isJoined));
  return best && best.roles > 1 ? new Table(sheet, best.header, rules, choices) : undefined;
}
