import type { ComponentChildren } from "preact";
import type { ShownQuestion } from "../../engine/question/showQuestion.js";
import { withBudgetStops } from "../../forms/budgetStops.js";
import { FIELDS_OF_VIEWS } from "../../forms/jobFields.js";
import { tableJobs } from "../../state/tableJobs.js";
import { JobLayout } from "../parts/jobLayout.js";
import { ReadFiles } from "../parts/readFiles.js";
import { TableEditor } from "../parts/tableEditor.js";
import { TableFiles } from "../parts/tableFiles.js";

/** Plans the protection of several applications from one budget. */
export function ApplicationsPlan({ shown, chooser }: { shown: ShownQuestion; chooser: ComponentChildren }) {
  const job = tableJobs.applications;
  const fullCost = job.result.value?.fullCost;
  return (
    <JobLayout
      name="applications"
      shown={shown}
      job={job}
      fields={FIELDS_OF_VIEWS.applications.map((field) =>
        field.name === "budget" && fullCost ? withBudgetStops(field, fullCost) : field,
      )}
      waiting="Weighing the options of each application…"
      charts={["spending", "losses"]}
      inputs={
        <>
          {chooser}
          <TableFiles hint="Open or drop a table of your applications, or type it." />
        </>
      }
      above={<TableEditor table="applications" />}
      below={<ReadFiles />}
    />
  );
}
