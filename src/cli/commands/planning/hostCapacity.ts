// The part of `hasim capacity` that sizes hosts: those of an inventory, or the pools of a stack.

import { createInputError } from "../../../input/diagnostics/inputError.js";
import type { Flags } from "../../../jobs/question/flagValues.js";
import { rejectFlagsOfOneFault } from "../../../jobs/question/survivalSubject.js";
import type { SizeRequest } from "../../../jobs/size.js";
import { sizeJob } from "../../../jobs/size.js";
import { survivePurchase } from "../../../jobs/surviveOnHosts.js";
import {
  BILL_CSV_HEADER,
  formatBillOfMaterialsCsv,
  formatPoolBillsCsv,
} from "../../../report/capacity/billOfMaterialsCsv.js";
import { type ChartAndReportRequest, writeChartAndReportFiles } from "../../chartAndReportFiles.js";
import { writeOutputFile } from "../../outputs/outputFiles.js";
import { validateOutputPathFlag } from "../../outputs/outputPathValidation.js";
import { printExplanation, writeFilesAndPrint } from "../../outputs/writeFilesAndPrint.js";
import { printFaultTable } from "../../survivalDrill.js";
import { toExitCode } from "../../terminal/exitCodes.js";
import { formatCapacityOutput } from "./capacityOutput.js";
import { rejectOversizedStack, writeSizedScenario } from "./sizedScenario.js";

/** Checks whether each cluster of an inventory is N+1, and plans what to buy. */
export async function printInventoryCapacity(
  flags: Flags,
  request: Extract<SizeRequest, { kind: "inventoryCapacity" }>,
  visuals: ChartAndReportRequest,
): Promise<number> {
  const out = validateOutputPathFlag(flags, "out", [".yaml", ".yml"]);
  const csv = validateOutputPathFlag(flags, "csv", [".csv"], BILL_CSV_HEADER);
  const outcome = sizeJob(request);
  const { kind, result, document } = outcome;
  if (out && !document) throw createInputError("--out", "writes the scenario of one cluster; choose it with --cluster");
  if (csv && !result.purchase)
    throw createInputError(
      "--csv",
      "writes the bill of a purchase, which takes running workloads and either one --cluster or a quote",
    );
  if (out) rejectOversizedStack(document!);
  await writeFilesAndPrint(
    [
      out &&
        (() =>
          writeSizedScenario(out, document!, "inventory", {
            flags,
            purchases: [result.purchase!],
            budget: result.budget,
          })),
      csv && (() => writeOutputFile(csv, formatBillOfMaterialsCsv(result.purchase!))),
      () => writeChartAndReportFiles(visuals, kind, result, { scenarios: [] }),
    ],
    () => formatCapacityOutput(flags, outcome),
  );
  await printExplanation(flags, outcome);
  return toExitCode(outcome);
}

/** Prints what the purchase for an inventory survives. */
export function printPurchaseFaults(
  flags: Flags,
  request: Extract<SizeRequest, { kind: "inventoryCapacity" }>,
): Promise<number> {
  rejectFlagsOfOneFault(flags);
  const stray = ["out", "csv", "save", "buy", "explain"].find((flag) => flags[flag] !== undefined);
  if (stray)
    throw createInputError(`--${stray}`, "applies to the purchase, and not to its drill; use it with hasim capacity");
  return printFaultTable(flags, () => survivePurchase(sizeJob(request).result));
}

/** Compares N+0, N+1, N+2… for each pool of a stack, and plans what to buy. */
export async function printPoolCapacity(
  flags: Flags,
  request: Extract<SizeRequest, { kind: "poolCapacity" }>,
  visuals: ChartAndReportRequest,
): Promise<number> {
  const out = validateOutputPathFlag(flags, "out", [".yaml", ".yml"]);
  const csv = validateOutputPathFlag(flags, "csv", [".csv"], BILL_CSV_HEADER);
  const outcome = sizeJob(request);
  const { kind, result, document } = outcome;
  const purchases = result.pools.map(({ purchase }) => purchase);
  const origin = { scenarios: [flags.scenario as string | undefined] };
  await writeFilesAndPrint(
    [
      out && (() => writeSizedScenario(out, document!, "pools", { flags, purchases, budget: result.budget })),
      csv && (() => writeOutputFile(csv, formatPoolBillsCsv(result.pools))),
      () => writeChartAndReportFiles(visuals, kind, result, origin),
    ],
    () => formatCapacityOutput(flags, outcome),
  );
  await printExplanation(flags, outcome);
  return toExitCode(outcome);
}
