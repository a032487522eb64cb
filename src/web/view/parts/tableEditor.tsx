import { useRef } from "preact/hooks";
import type { Cells } from "../../../api/tableContents.js";
import { isExampleFile } from "../../forms/exampleTables.js";
import { describeProblem, toFlag } from "../../forms/field.js";
import { findFiles } from "../../forms/findFiles.js";
import { getUsualHeader, nameCell, suggestTiers, type TypedRole, toRow, USUAL_HEADERS } from "../../forms/tierCells.js";
import { openFiles } from "../../state/question.js";
import { reading, readTables, typeCells, typedCells, usedTables } from "../../state/tables.js";
import { FieldProblem } from "./formFields.js";

const NOUNS = { tiers: "Tier", applications: "Application" };

function explain(role: TypedRole, cells: Cells, isSuggested: boolean): string {
  if (role === "applications") return "A row needs a name, and a cost of downtime or a target.";
  if (cells.length < 2) return "VMs with the same RTO and RPO in their list form a tier.";
  return isSuggested
    ? "No tier has a target yet. Enter an RTO, such as 4h, for those that must be back first."
    : "A VM joins the first tier that matches it, such as erp-* or Folder=/apps/*.";
}

/** Edits the question's table of tiers or applications, with the columns that it has. */
export function TableEditor({ table: role }: { table: TypedRole }) {
  const adder = useRef<HTMLButtonElement>(null);
  const [path] = usedTables.value!.named.find((table) => table.role === role)?.paths ?? [];
  const [file] = path === undefined ? [] : findFiles(path, openFiles.value);
  const read = reading.result.value;
  const account = read?.accounts.find(({ name }) => name === file?.name);
  const inventory = path === undefined ? read?.tables.inventory : undefined;
  const typed = typedCells.value?.role === role ? typedCells.value.cells : undefined;
  const cells = typed ?? file?.cells ?? account?.cells ?? (inventory && suggestTiers(inventory));
  if (!cells)
    return account?.problems.length === 0 ? (
      <p class="card aside">The layout of {account.name} cannot be edited here. Change the file, and open it again.</p>
    ) : null;
  const [header = [], ...rows] = cells;
  const noun = NOUNS[role].toLowerCase();
  const write = (changed: Cells) => typeCells(role, changed, file);
  const problems = readTables.value?.accounts.find(({ name }) => name === file?.name)?.problems ?? [];
  const findProblem = (row: number, column: number) =>
    problems.find((problem) => problem.file === toFlag({ name: nameCell(row, column) }));
  const lacking = Object.entries(USUAL_HEADERS[role]).filter(
    ([one, name]) => !header.includes(name) && !account?.columns.some((column) => column.role === one),
  );
  // The first rule that matches decides, so a new tier goes before one that takes all the rest.
  const add = () => {
    const at = role === "tiers" && rows.at(-1)?.includes("*") ? rows.length : cells.length;
    const row = toRow(header, `${NOUNS[role]} ${cells.length}`).map((cell, i) => (header[i] === "RTO" ? "24h" : cell));
    write(cells.toSpliced(at, 0, row));
  };
  const remove = (changed: Cells) => {
    write(changed);
    adder.current!.focus();
  };
  return (
    <section class="card table-editor" aria-label={`${NOUNS[role]}s`}>
      <div class="row">
        <h2>{NOUNS[role]}s</h2>
        <span class="aside">{explain(role, cells, path === undefined)}</span>
      </div>
      <div class="cells" style={{ "--columns": header.length }}>
        {rows.map((row, above) => {
          const i = above + 1;
          return (
            <div key={i} class="cell-row">
              {header.map((name, j) => (
                <label key={j}>
                  <span aria-hidden="true">{name}</span>
                  <input
                    aria-label={`${name} of ${noun} ${i}`}
                    aria-invalid={findProblem(i, j) !== undefined}
                    autocomplete="off"
                    spellcheck={false}
                    value={row[j]}
                    onInput={({ currentTarget }) => write(cells.with(i, row.with(j, currentTarget.value)))}
                  />
                </label>
              ))}
              <button type="button" aria-label={`Remove ${noun} ${i}`} onClick={() => remove(cells.toSpliced(i, 1))}>
                ×
              </button>
              {header.map((name, j) => {
                const problem = findProblem(i, j);
                return problem && <FieldProblem key={j} text={`${name}: ${describeProblem(problem, [])}`} />;
              })}
            </div>
          );
        })}
      </div>
      <div class="row">
        <button ref={adder} type="button" class="small" onClick={add}>
          Add {role === "tiers" ? "a" : "an"} {noun}
        </button>
        {lacking.length > 0 && rows.length > 0 && (
          <select
            aria-label="Add a column"
            value=""
            onChange={({ currentTarget }) => write(cells.map((row, i) => [...row, i === 0 ? currentTarget.value : ""]))}
          >
            <option value="">Add a column</option>
            {lacking.map(([, name]) => (
              <option key={name}>{name}</option>
            ))}
          </select>
        )}
        {isExampleFile(path ?? "") && (
          <button type="button" class="small last" onClick={() => remove([getUsualHeader(role)])}>
            Remove the example's rows
          </button>
        )}
      </div>
    </section>
  );
}
