// The part of `hasim plan` that plans for the loss of a whole site: that of an inventory, or of a stack.

import { createRecoveryPlan } from "../../../api/recoveryPlan.js";
import { createInputError } from "../../../input/diagnostics/inputError.js";
import { RECOVERY_HOST_OPTIONS, toFlagName } from "../../../jobs/requests/purchaseOptions.js";
import { addColumnUses } from "../../../jobs/requests/tableAccount.js";
import type { PlanRequest } from "../../../planner/request/planRequest.js";
import { formatRecoveryAnswer } from "../../../report/answer/recoveryAnswer.js";
import { formatRecoveryPlanDetails, formatRecoveryPurchases } from "../../../report/recoveryPlan/recoveryPlanText.js";
import { formatRunbookCsv } from "../../../report/recoveryPlan/runbookCsv.js";
import { formatJson } from "../../../results/json.js";
import type { RecoveryPlanResult, SiteRecovery } from "../../../results/recoveryPlanResultSchema.js";
import { filterOverrides } from "../../../scenario/commandLineOverrides.js";
import type { CommandTables } from "../../capacityFiles.js";
import type { ChartAndReportRequest } from "../../chartAndReportFiles.js";
import { writeChartAndReportFiles } from "../../chartAndReportFiles.js";
import type { Flags } from "../../flags/flagHelpers.js";
import { SITE_RECOVERY_FLAGS } from "../../flags/recoveryFlags.js";
import { warnOfUnusedFlags } from "../../flags/unusedFlags.js";
import { writeFileAtomically } from "../../outputs/atomicWrite.js";
import { validateOutputPathFlag } from "../../outputs/outputPathValidation.js";
import { formatCommandOutput, writeFilesAndPrint } from "../../outputs/writeFilesAndPrint.js";
import { ExitCode } from "../../terminal/exitCodes.js";
import { withColumns } from "./columnDetails.js";

/** The fields whose flags are options of the hosts here. */
const HOST_FIELDS = ["service.spares", "service.maxUtilization", "license"];

/**
 * Plans the recovery of the inventory among some files, or else of the stack in a request.
 * @throws InputError
 */
export function planRecoveryFromFlags(
  flags: Flags,
  { inventory, tiers, restores, quotes, account }: CommandTables,
  request: PlanRequest,
): RecoveryPlanResult {
  const { overrides = {}, catalog } = request;
  const ofHosts = RECOVERY_HOST_OPTIONS.map((name) => [name, flags[toFlagName(name)]]).filter(
    ([name]) => inventory ?? SITE_RECOVERY_FLAGS.includes(toFlagName(String(name))),
  );
  const options = { ...Object.fromEntries(ofHosts), tiers, restores, quotes, link: flags.link, cluster: flags.cluster };
  const rest = inventory ? filterOverrides(overrides, (path) => !HOST_FIELDS.includes(path)) : overrides;
  return addColumnUses(createRecoveryPlan(inventory ?? request, options, { catalog, overrides: rest }), account);
}

/** Returns the writer of the runbook, if `--csv` asks for one. */
export function prepareRunbook(flags: Flags): (plan: SiteRecovery | undefined) => (() => void) | undefined {
  const csv = validateOutputPathFlag(flags, "csv", [".csv"]);
  return (plan) => (csv && plan ? () => writeFileAtomically(csv, formatRunbookCsv(plan)) : undefined);
}

/** Prints when each tier is back and how to protect it. The exit code says whether that meets all targets. */
export async function runRecoveryPlan(
  flags: Flags,
  files: CommandTables,
  request: PlanRequest,
  visuals: ChartAndReportRequest,
): Promise<number> {
  for (const [flag, instead] of Object.entries({
    out: "--csv runbook.csv",
    save: "--json",
    diff: "--json",
    from: "--buy",
  }))
    if (flags[flag] !== undefined)
      throw createInputError(`--${flag}`, "does not apply to the plan for the loss of a whole site", instead);
  if (visuals.chart?.name && visuals.chart.name !== "recovery")
    throw createInputError("--draw", "the plan for the loss of a whole site has one chart", "--draw recovery");
  if (files.inventory) {
    if (flags.service !== undefined)
      throw createInputError("--service", "does not apply to an inventory; choose a cluster with --cluster");
    warnOfUnusedFlags(["--env", "--render"], "it applies to the folder of a repository");
  }
  const writeRunbook = prepareRunbook(flags);
  const result = planRecoveryFromFlags(flags, files, request);
  const origin = { scenarios: files.inventory ? [] : [request.fileName] };
  const format = flags.buy
    ? formatRecoveryPurchases
    : withColumns(flags, flags.details ? formatRecoveryPlanDetails : formatRecoveryAnswer);
  await writeFilesAndPrint(
    [writeRunbook(result.disasterRecovery), () => writeChartAndReportFiles(visuals, "recoveryPlan", result, origin)],
    () => formatCommandOutput(flags, result, formatJson, format),
  );
  return result.disasterRecovery.verdict === "met" ? ExitCode.DONE : ExitCode.MISSED;
}
