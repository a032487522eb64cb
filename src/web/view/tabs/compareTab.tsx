import type { SharedFault } from "../../engine/jobs/failClusters.js";
import { FIELDS_OF_VIEWS } from "../../forms/jobFields.js";
import { compareInFull, removeFromCompare, sharedFault, shownComparison } from "../../state/compareState.js";
import { shownForm } from "../../state/formEdits.js";
import { shownQuestion } from "../../state/question.js";
import { openInSimulate } from "../../state/scenarioAndFaultActions.js";
import { ViewSwitch } from "../parts/formFields.js";
import { JobLayout, Loading } from "../parts/jobLayout.js";
import { withSiteHints } from "../parts/siteHints.js";
import { faultPlayCount, SideBySide } from "./sideBySide.js";
import { SurvivalTable } from "./survivalTable.js";

const FAULT_LABELS: Readonly<Record<SharedFault, string>> = { server: "Fail a server in all", site: "Fail the site" };

export function CompareTab() {
  const shown = shownQuestion.value;
  if (!shown) return <Loading />;
  const view = shown.view === "designs" ? "designs" : "architectures";
  const clusters = shownComparison.result.value?.clusters ?? [];
  return (
    <JobLayout
      name="comparison"
      shown={shown}
      job={shownComparison}
      fields={withSiteHints(FIELDS_OF_VIEWS[view], shownForm.value)}
      waiting="Evaluating each design…"
      getFullResult={() => compareInFull(shownQuestion.value?.text ?? shown.text, view)}
      inputs={
        <>
          {shown.designs.length > 0 && (
            <ViewSwitch labels={{ architectures: "Architectures", designs: "Your designs" }} />
          )}
          {view === "designs" && <OwnDesigns scenarios={shown.designs} />}
        </>
      }
      actions={
        clusters.length > 0 &&
        (Object.keys(FAULT_LABELS) as SharedFault[]).map((fault) => (
          <button
            key={fault}
            type="button"
            class={fault === (sharedFault.value ?? "server") ? "main" : ""}
            onClick={() => {
              sharedFault.value = fault;
              faultPlayCount.value++;
            }}
          >
            {FAULT_LABELS[fault]}
          </button>
        ))
      }
      below={clusters.length > 1 && <SurvivalTable />}
      above={clusters.length > 0 && sharedFault.value && <SideBySide fault={sharedFault.value} />}
    />
  );
}

/** Lists the designs by the lines in which they differ. */
function OwnDesigns({ scenarios }: { scenarios: readonly string[] }) {
  const lines = scenarios.map((scenario) => scenario.trimEnd().split("\n"));
  return (
    <fieldset class="ticks">
      <legend>Your designs</legend>
      {scenarios.map((scenario, i) => (
        <div key={scenario} class="kept">
          <code>
            {lines[i]
              .filter((line) => scenarios.length === 1 || !lines.every((other) => other.includes(line)))
              .slice(0, 4)
              .join("\n") || "what all have in common"}
          </code>
          <span class="row">
            <button type="button" class="small" onClick={() => openInSimulate({ scenario })}>
              Simulate
            </button>
            <button type="button" class="small" onClick={() => removeFromCompare(i)}>
              Remove
            </button>
          </span>
        </div>
      ))}
    </fieldset>
  );
}
