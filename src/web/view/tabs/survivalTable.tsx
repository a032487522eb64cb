import { shownComparison, survivalTable } from "../../state/compareState.js";
import { openInSimulate } from "../../state/scenarioAndFaultActions.js";
import { LiveCard } from "../parts/answerParts.js";

/** What each compared design survives. A cell plays its failure in Simulate. */
export function SurvivalTable() {
  const { clusters, grid } = survivalTable.result.value ?? {};
  if (!clusters || !grid || survivalTable.problems.value.length > 0) return null;
  const isBusy = survivalTable.isBusy.value || shownComparison.isBusy.value;
  return (
    <LiveCard
      label="What each design survives"
      class="survival"
      isBusy={isBusy}
      isOutdated={shownComparison.problems.value.length > 0}
    >
      <h2>{grid.finding}</h2>
      <div>
        <table>
          <thead>
            <tr>
              {["What fails", ...grid.names].map((name) => (
                <th key={name} scope="col">
                  {name}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {grid.rows.map(({ label, cells }) => (
              <tr key={label}>
                <th scope="row">{label}</th>
                {cells.map((cell, i) => (
                  <td key={grid.names[i]} data-label={grid.names[i]}>
                    {cell ? (
                      <button
                        type="button"
                        class={cell.tone}
                        title={cell.row.reason}
                        disabled={!cell.row.experiment}
                        onClick={() =>
                          openInSimulate({ scenario: clusters[i].scenario, faults: cell.row.experiment?.faults })
                        }
                      >
                        {cell.outcome} <small>{cell.figures}</small>
                      </button>
                    ) : (
                      "–"
                    )}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <p class="muted">
        {grid.note} {grid.footnote} Select a cell to play its failure.
      </p>
    </LiveCard>
  );
}
