import { loadPresetCatalog } from "../../../api/presetCatalog.js";
import type { Inventory } from "../../../importers/inventory/inventoryTypes.js";
import { restoreMessages, storeMessages } from "../../../input/format/messages/storedMessages.js";
import { planJob } from "../../../jobs/plan.js";
import { formatRunbookCsv } from "../../../report/recoveryPlan/runbookCsv.js";
import { withStatedDefaults } from "../../forms/defaultFields.js";
import { type Form, toArguments } from "../../forms/field.js";
import { SITE_FIELDS, TABLE_FIELDS } from "../../forms/jobFields.js";
import type { TierRow } from "../../forms/tierRows.js";
import { blameSetKeys } from "./blameSetKeys.js";
import { displayAnswer, type JobAnswer } from "./jobAnswer.js";
import { readOverrides } from "./readOverrides.js";
import type { ReadTables } from "./readTables.js";
import { listFileArguments, type TableNames, toOptions, toTableAccount } from "./tableArguments.js";
import { parseTierRows } from "./tierTable.js";

/**
 * Plans the recovery of an inventory after the loss of its site or ransomware, as `hasim plan --survive` does.
 * @param rows may be empty, for VMs that state their own targets.
 * @throws InputError
 */
export async function answerSiteRecovery(
  entered: Form,
  rows: readonly TierRow[],
  tables: ReadTables,
  names: TableNames,
): Promise<JobAnswer> {
  const form = { ...entered, survive: entered.survive || "site" };
  const { subject, quotes, restores, tierDoubts } = tables;
  const fields = withStatedDefaults(SITE_FIELDS, form).filter(({ name }) => !restores || name !== "restore-rate");
  const parsed = rows[0] && (await parseTierRows(rows));
  const tiers = parsed && {
    ...parsed.tiers,
    ...tierDoubts,
    ...storeMessages({ warnings: [tierDoubts, parsed.tiers].flatMap((one) => restoreMessages(one, one?.warnings)) }),
  };
  const edited = { ...tables, columnUses: { ...tables.columnUses, tiers: parsed?.columns ?? [] } };
  const scenario = {
    text: "{}",
    fileName: "plan",
    catalog: loadPresetCatalog(),
    overrides: readOverrides(fields, form),
  };
  const outcome = blameSetKeys(scenario, () =>
    planJob({
      kind: "recoveryPlan",
      scenario,
      inventory: subject as Inventory,
      recovery: { ...toOptions(fields, form), tiers, restores, quotes },
      account: toTableAccount(edited, ["tiers", "restores", "quotes", "subject"]),
    }),
  );
  return {
    ...displayAnswer(outcome, [...fields, ...TABLE_FIELDS]),
    csv: formatRunbookCsv(outcome.result.disasterRecovery),
    command: [
      "plan",
      ...listFileArguments(names, tables),
      ...(tiers ? ["--tiers", tiers.file] : []),
      ...toArguments(fields, form),
    ],
    files: parsed ? [{ name: parsed.tiers.file, text: parsed.csv }] : [],
  };
}
