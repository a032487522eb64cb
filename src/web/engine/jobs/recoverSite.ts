import { loadPresetCatalog } from "../../../api/presetCatalog.js";
import type { Inventory } from "../../../importers/inventory/inventoryTypes.js";
import { planJob } from "../../../jobs/plan.js";
import { formatRunbookCsv } from "../../../report/recoveryPlan/runbookCsv.js";
import { type Form, toArguments, toOverrides } from "../../forms/field.js";
import { SITE_FIELDS } from "../../forms/jobFields.js";
import type { TierRow } from "../../forms/tierRows.js";
import { displayAnswer, type JobAnswer } from "./jobAnswer.js";
import type { ReadTables } from "./readTables.js";
import { listFileArguments, type TableNames, toOptions, toTableAccount } from "./tableArguments.js";
import { parseTierRows } from "./tierTable.js";

/**
 * Plans the recovery of an inventory after the loss of its site, as `hasim plan --survive site` does.
 * @throws InputError
 */
export async function answerSiteRecovery(
  form: Form,
  rows: readonly TierRow[],
  tables: ReadTables,
  names: TableNames,
): Promise<JobAnswer> {
  const { subject, quotes, restores } = tables;
  const fields = SITE_FIELDS.filter(({ name }) => !restores || name !== "restore-rate");
  const { tiers, csv, columns } = await parseTierRows(rows);
  const edited = { ...tables, columnUses: { ...tables.columnUses, tiers: columns } };
  const outcome = planJob({
    kind: "recoveryPlan",
    scenario: { text: "{}", fileName: "plan", catalog: loadPresetCatalog(), overrides: toOverrides(fields, form) },
    inventory: subject as Inventory,
    recovery: { ...toOptions(fields, form), tiers, restores, quotes },
    account: toTableAccount(edited, ["tiers", "restores", "quotes", "subject"]),
  });
  return {
    ...displayAnswer(outcome, fields),
    csv: formatRunbookCsv(outcome.result.disasterRecovery),
    command: [
      ...["plan", ...listFileArguments(names, tables), "--survive", "site", "--tiers", tiers.file],
      ...toArguments(fields, form),
    ],
    files: [{ name: tiers.file, text: csv }],
  };
}
