import type { ComponentChildren } from "preact";
import { useRef } from "preact/hooks";
import { describeProblem, type Field, isProblemOf } from "../../forms/field.js";
import { SITE_FIELDS } from "../../forms/jobFields.js";
import {
  listTierColumns,
  nameTierCell,
  RANSOMWARE_COLUMNS,
  TIER_COLUMN_NAMES,
  TIER_HEADERS,
  type TierColumn,
  type TierRow,
  toTierRow,
} from "../../forms/tierRows.js";
import {
  openSiteFiles,
  showSiteExample,
  siteForm,
  siteRecovery,
  siteTables,
  tierRows,
} from "../../state/decideState.js";
import { FieldProblem, FormFields } from "../parts/formFields.js";
import { JobLayout } from "../parts/jobLayout.js";
import { FilePicker, ReadFiles } from "../parts/tableFiles.js";

const toCellField = (row: number, column: TierColumn): Field => ({
  name: nameTierCell(row, column),
  label: `${TIER_HEADERS[column]} of tier ${row + 1}`,
});

/** With quotes or with hosts that are already there, the plan keeps a second site even if a cloud is cheaper. */
const keepSecondSite = (field: Field): Field => ({
  ...field,
  options: field.options!.map(([value, label]) => [value, value === "" ? "A second site, for your hosts" : label]),
});

/** Plans the recovery of all VMs after the loss of their site, or after ransomware. */
export function SiteRecovery({ chooser }: { chooser: ComponentChildren }) {
  const read = siteTables.reading.result.value?.tables;
  const hasHosts = Boolean(read?.quotes ?? (siteForm.value.owned?.trim() || siteForm.value.models?.trim()));
  const fields = SITE_FIELDS.filter(({ name }) => !read?.restores || name !== "restore-rate").map((field) =>
    hasHosts && field.name === "recovery-place" ? keepSecondSite(field) : field,
  );
  const cells = tierRows.value.flatMap((_, row) => TIER_COLUMN_NAMES.map((column) => toCellField(row, column)));
  return (
    <JobLayout
      name="recovery"
      job={siteRecovery}
      fields={[...SITE_FIELDS, ...cells]}
      form={siteForm}
      waiting="Simulating the recovery…"
      tables={siteTables}
      lacks={!siteTables.isBusy.value && !read?.subject && "Drop an inventory here to see when each tier is back."}
      inputs={
        <>
          {chooser}
          <FilePicker
            tables={siteTables}
            hint="Or drop RVTools or a CSV of VMs, with tiers, quotes or timed restores."
            onOpen={openSiteFiles}
            onExample={showSiteExample}
          />
          <FormFields fields={fields} form={siteForm} problems={siteRecovery.problems.value} />
        </>
      }
      above={<TierEditor />}
      below={
        <ReadFiles
          tables={siteTables}
          kinds={{ subject: "VMs and hosts", tiers: "tiers", quotes: "quotes", restores: "timed restores" }}
        />
      }
    />
  );
}

function explainTiers(rows: readonly TierRow[]): string {
  if (rows.length === 0) return "VMs with the same RTO and RPO in their list form a tier.";
  return rows.some((row) => row.rto || row.rpo || row.downtimeCost || row.ransomwareRto || row.ransomwareRpo)
    ? "A VM joins the first tier that matches it, such as erp-* or Folder=/apps/*."
    : "No tier has a target yet. Enter an RTO, such as 4h, for those that must be back first.";
}

function TierEditor() {
  const rows = tierRows.value;
  const adder = useRef<HTMLButtonElement>(null);
  const findProblem = (field: Field) => siteRecovery.problems.value.find((one) => isProblemOf(field, one));
  // A cell with a problem stays in view, so that it can be corrected.
  const showsRansomware =
    siteForm.value.survive?.includes("ransomware") ||
    rows.some((_, i) => RANSOMWARE_COLUMNS.some((column) => findProblem(toCellField(i, column))));
  const columns = listTierColumns(showsRansomware);
  const remove = (index: number) => {
    tierRows.value = rows.toSpliced(index, 1);
    adder.current!.focus();
  };
  // The first rule that matches decides, so a new tier goes before one that takes all the rest.
  const add = () => {
    const at = rows.at(-1)?.match.trim() === "*" ? rows.length - 1 : rows.length;
    tierRows.value = rows.toSpliced(at, 0, toTierRow(`Tier ${rows.length + 1}`, "", "4h"));
  };
  return (
    <section class="card tiers" aria-label="Tiers">
      <div class="row">
        <h2>Tiers</h2>
        <span class="aside">{explainTiers(rows)}</span>
        <button ref={adder} type="button" class="small last" onClick={add}>
          Add a tier
        </button>
      </div>
      {rows.map((row, i) => (
        <div key={i} class={showsRansomware ? "tier with-ransomware" : "tier"}>
          {columns.map((column) => (
            <label key={column}>
              <span aria-hidden="true">{TIER_HEADERS[column]}</span>
              <input
                aria-label={toCellField(i, column).label}
                aria-invalid={findProblem(toCellField(i, column)) !== undefined}
                autocomplete="off"
                spellcheck={false}
                value={row[column]}
                onInput={({ currentTarget }) =>
                  (tierRows.value = rows.with(i, { ...row, [column]: currentTarget.value }))
                }
              />
            </label>
          ))}
          <button type="button" aria-label={`Remove tier ${i + 1}`} onClick={() => remove(i)}>
            ×
          </button>
          {columns.map((column) => {
            const problem = findProblem(toCellField(i, column));
            return (
              problem && <FieldProblem key={column} text={`${TIER_HEADERS[column]}: ${describeProblem(problem, [])}`} />
            );
          })}
        </div>
      ))}
    </section>
  );
}
