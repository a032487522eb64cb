import { buildMapKey, findKeyEntry } from "../../../report/charts/map/mapKey.js";
import type { MapCell } from "../../engine/jobs/decide.js";
import { RTO } from "../../forms/jobFields.js";
import { decisionGrid, isMapping } from "../../state/decideState.js";
import { shownForm } from "../../state/formEdits.js";
import { shownQuestion } from "../../state/question.js";
import { LiveCard } from "../parts/answerParts.js";
import { findNearestStop } from "../parts/formFields.js";

const ARROW_STEPS: Readonly<Record<string, readonly [rows: number, columns: number]>> = {
  ArrowUp: [1, 0],
  ArrowDown: [-1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
};

/** Shows which design wins at each pair of targets. A click or an arrow key sets them. */
export function DecisionMap({ isOutdated }: { isOutdated: boolean }) {
  const grid = decisionGrid.value;
  const isBusy = isMapping.value;
  if (!grid)
    return isBusy ? (
      <LiveCard label="Decision map" class="map waiting" isBusy>
        <h2>What wins where</h2>
      </LiveCard>
    ) : null;
  const { rowField, cells } = grid;
  const rows = rowField.stops!;
  const columns = RTO.stops!;
  const own = [rowField, RTO].map((field) => findNearestStop(field, shownForm.value[field.name]));
  const found = cells.flat().filter((cell) => cell !== null && cell !== undefined);
  const entries = found[0] ? buildMapKey(found, found[0].currency) : [];
  const getNumber = (cell: MapCell): string | undefined => findKeyEntry(entries, cell)?.number;
  const choose = (row: number, column: number) => {
    // A cell holds only with the values that the map was drawn for, even those of the example.
    const { examples, form } = shownQuestion.value!;
    const drawnFor = Object.fromEntries(examples.map((name) => [name, form[name]]));
    shownForm.edit({ ...drawnFor, [rowField.name]: rows[row], [RTO.name]: columns[column] });
  };
  const move = (event: KeyboardEvent, row: number, column: number) => {
    const [down, across] = ARROW_STEPS[event.key] ?? [];
    if (down === undefined || event.altKey) return;
    event.preventDefault();
    const target = document.getElementById(`cell-${row + down}-${column + across!}`);
    target?.focus();
    target?.click();
  };
  const known = cells.flat().filter((cell) => cell !== undefined).length;
  return (
    <LiveCard label="Decision map" class="map" isBusy={isBusy && known < 2} isOutdated={isOutdated}>
      <div class="row">
        <h2>What wins where</h2>
        <span class="aside">Click a cell to set your targets.</span>
        {isBusy && (
          <progress class="last" aria-label="Mapping" aria-busy max={rows.length * columns.length} value={known} />
        )}
      </div>
      <div class="map-and-key">
        <div class="grid">
          <span class="row-title">{rowField.label}</span>
          {rows
            .map((rowStop, row) => [
              <span key={rowStop} class={row === own[0] ? "row-label own" : "row-label"}>
                {rowStop}
              </span>,
              ...cells[row].map((cell, column) => (
                <button
                  key={`${row} ${column}`}
                  id={`cell-${row}-${column}`}
                  type="button"
                  class={cell ? "cell" : `cell ${cell === null ? "infeasible" : "unknown"}`}
                  style={{ "--hue": findKeyEntry(entries, cell)?.color }}
                  title={cell?.name}
                  aria-label={`${RTO.label} ${columns[column]}, ${rowField.label} ${rowStop}: ${cell ? `${getNumber(cell)}, ${findKeyEntry(entries, cell)?.choice}: ${cell.name}` : cell === null ? "no design" : "not known yet"}`}
                  aria-current={row === own[0] && column === own[1]}
                  tabIndex={row === (own[0] ?? 0) && column === (own[1] ?? 0) ? 0 : -1}
                  onClick={() => choose(row, column)}
                  onKeyDown={(event) => move(event, row, column)}
                >
                  {getNumber(cell)}
                </button>
              )),
            ])
            .reverse()}
          <span />
          {columns.map((stop, column) => (
            <span key={stop} class={column === own[1] ? "column-label own" : "column-label"}>
              {stop}
            </span>
          ))}
          <span class="column-title">{RTO.label}</span>
        </div>
        <div class="key-list">
          <ul>
            {entries.map(({ number, color, choice, outline, variant, cost, caution }) => (
              <li key={number}>
                <i class="cell" style={{ "--hue": color }}>
                  {number}
                </i>
                <div>
                  {choice}: <span>{outline}</span>
                  {variant}
                  {caution && <p class="aside">{caution}</p>}
                </div>
                <b>{cost}</b>
              </li>
            ))}
            {cells.flat().includes(null) && (
              <li>
                <i class="cell infeasible" />
                <span>No design</span>
              </li>
            )}
          </ul>
          <p class="aside">The cost a year of each, without losses.</p>
        </div>
      </div>
    </LiveCard>
  );
}
