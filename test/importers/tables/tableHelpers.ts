import { parseCapacityFile, parseTiersFile, planSiteRecovery } from "../../../src/index.js";
import { selectCaveats } from "../../../src/report/answer/answer.js";
import { buildRecoveryAnswer } from "../../../src/report/answer/recoveryAnswer.js";
import { toFile } from "../inventory/readerHelpers.js";

export const HOUR = 3600;

export const listWarnings = ({ warnings = [], rowWarnings = [] }) => [...warnings, ...rowWarnings].join("\n");

/** Plans a recovery. Returns it with its default answer, and with the tier of each VM. */
export async function planTables(vms, tiers?, options = {}) {
  const result = planSiteRecovery(
    await parseCapacityFile(toFile(vms), options),
    { "needs.data.restoreRate": "1GB/s", "recovery.strategy": "pilot-light" },
    { varyDefaults: false, ...(tiers && { tiers: await parseTiersFile(toFile(tiers)) }) },
  );
  const { conclusion, caveats } = buildRecoveryAnswer(result);
  const plan = result.disasterRecovery;
  return {
    ...plan,
    warnings: result.warnings,
    answer: [...conclusion, ...selectCaveats(caveats).map(({ text }) => text)].join("\n"),
    tierOf: Object.fromEntries(plan.runbook.map((vm) => [vm.name, plan.tiers.find(({ name }) => name === vm.tier)])),
  };
}
