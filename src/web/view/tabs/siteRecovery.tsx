import type { ComponentChildren } from "preact";
import type { ShownQuestion } from "../../engine/question/showQuestion.js";
import type { Field } from "../../forms/field.js";
import { FIELDS_OF_VIEWS } from "../../forms/jobFields.js";
import { tableJobs } from "../../state/tableJobs.js";
import { reading } from "../../state/tables.js";
import { listClusterField } from "../parts/clusterField.js";
import { JobLayout } from "../parts/jobLayout.js";
import { ReadFiles } from "../parts/readFiles.js";
import { TableEditor } from "../parts/tableEditor.js";
import { TableFiles } from "../parts/tableFiles.js";

/** With quotes or with hosts that are already there, the plan keeps a second site even if a cloud is cheaper, unless a budget forbids it. */
const keepSecondSite = (field: Field): Field => ({
  ...field,
  options: field.options!.map(([value, label]) => [value, value === "" ? "A second site, for your hosts" : label]),
});

/** Plans the recovery of all VMs after the loss of their site, or after ransomware. */
export function SiteRecovery({ shown, chooser }: { shown: ShownQuestion; chooser: ComponentChildren }) {
  const { inventory, quotes, restores } = reading.result.value?.tables ?? {};
  const { form } = shown;
  const hasHosts = Boolean(quotes ?? form.owned ?? form.models) && !form.budget;
  const fields = FIELDS_OF_VIEWS.site
    .filter(({ name }) => name !== "restore-rate" || !restores || form[name])
    .map((field) => (hasHosts && field.name === "recovery-place" ? keepSecondSite(field) : field));
  return (
    <JobLayout
      name="recovery"
      shown={shown}
      job={tableJobs.site}
      fields={[...listClusterField(inventory), ...fields]}
      waiting="Simulating the recovery…"
      inputs={
        <>
          {chooser}
          <TableFiles hint="Open or drop RVTools or a CSV of VMs, with tiers, quotes or timed restores." />
        </>
      }
      above={<TableEditor table="tiers" />}
      below={<ReadFiles />}
    />
  );
}
