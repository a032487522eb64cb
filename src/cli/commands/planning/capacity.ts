import type { Argv } from "yargs";
import { loadPresetCatalog } from "../../../api/presetCatalog.js";
import { readCapacityTables } from "../../../api/readQuestionTables.js";
import {
  catchInputProblems,
  createInputError,
  runStepsCollectingProblemsAsync,
  unwrapOrThrowInputError,
} from "../../../input/diagnostics/inputError.js";
import { withClusterStorage } from "../../../jobs/question/clusterStorage.js";
import { type Flags, parseIntegerFlag } from "../../../jobs/question/flagValues.js";
import type { QuestionTables } from "../../../jobs/question/questionTables.js";
import {
  createSizeRequest,
  findJobForTraining,
  rejectSeveralRegions,
  requireLoad,
} from "../../../jobs/question/sizeRequest.js";
import { sizeJob } from "../../../jobs/size.js";
import { isStackPlanRequest, type PlanRequest, parsePlanRequest } from "../../../planner/request/planRequest.js";
import { BILL_CSV_HEADER, formatBillOfMaterialsCsv } from "../../../report/capacity/billOfMaterialsCsv.js";
import { omitSpreadOverrides } from "../../../scenario/spreadOverFailureDomains.js";
import { parseChartAndReportFlags, writeChartAndReportFiles } from "../../chartAndReportFiles.js";
import { booleanFlag, stringFlag } from "../../flags/flagHelpers.js";
import { JSON_FLAG } from "../../flags/formatFlag.js";
import { EXPLAIN_FLAG, withChartFlags } from "../../flags/outputFlags.js";
import {
  LOAD_NEED_FLAG_NAMES,
  readPlanRequirementFlags,
  withPlanRequirementFlags,
} from "../../flags/planRequirementFlags.js";
import { LOAD_UNIT_FLAG, withPurchaseFlags } from "../../flags/purchaseFlags.js";
import { readScenarioOverrides, withScenarioFlags } from "../../flags/scenarioFlags.js";
import { parseStartDateFlag, withStartDateFlag } from "../../flags/startDateFlag.js";
import { warnOfUnusedFlags } from "../../flags/unusedFlags.js";
import { readInputText } from "../../inputFiles.js";
import { writeOutputFile } from "../../outputs/outputFiles.js";
import { validateOutputPathFlag } from "../../outputs/outputPathValidation.js";
import { printExplanation, writeFilesAndPrint } from "../../outputs/writeFilesAndPrint.js";
import { peekDocument, printScenarioInputWarnings } from "../../scenarioLoading.js";
import { TABLE_FILES } from "../../tableFiles.js";
import { toExitCode } from "../../terminal/exitCodes.js";
import { clearProgressLine, createProgressLine } from "../../terminal/progressLine.js";
import { isScenarioFile } from "../../thirdPartyConfigDetection.js";
import { formatCapacityOutput } from "./capacityOutput.js";
import { writeSizedScenario } from "./sizedScenario.js";

export const command = "capacity [scenario]";
export const job = "capacity";
export const isLong = true;
export const listFlags = ["platform"];
export const printsNotesToStderr = true;
export const readTables = (flags: Flags): Promise<QuestionTables> => readCapacityTables(TABLE_FILES, flags);

export const builder = (yargs: Argv): Argv =>
  withChartFlags(
    withStartDateFlag(
      withPlanRequirementFlags(
        withPurchaseFlags(withScenarioFlags(yargs, { judgesSiteLoss: false, without: ["sites", "storage", "waive"] })),
        LOAD_NEED_FLAG_NAMES,
      ),
    ),
    ["demand", "growth", "clusters", "platforms"],
  )
    .option(
      "zones",
      stringFlag(
        "Requirements:",
        "Spread the nodes over this many availability zones, and count the outages of those zones.",
      ),
    )
    .option(
      "gpus",
      stringFlag(
        "Requirements:",
        "Order the servers and spares for a training job on this many GPUs. With --demand, the GPUs that an inference pool has today.",
      ),
    )
    .option("regions", stringFlag("Requirements:", "Must be 1, because this command sizes the cluster of one region."))
    .options(LOAD_UNIT_FLAG)
    .option("out", stringFlag("Output:", "Write the recommended size to this .yaml file, as a scenario for hasim run."))
    .option("csv", stringFlag("Output:", "Write the bill of materials to this .csv file."))
    .option(
      "details",
      booleanFlag(
        "Output:",
        "Print the full results, and which column of each table was used for what, in which unit.",
      ),
    )
    .option("buy", booleanFlag("Output:", "Print what to buy, and when."))
    .option("explain", EXPLAIN_FLAG)
    .option("json", JSON_FLAG);

export async function delegateTo(flags: Flags): Promise<"run" | "plan" | undefined> {
  const file = flags.scenario as string | undefined;
  const isScenario = file !== undefined && (await isScenarioFile(file));
  return findJobForTraining(flags, () => (isScenario ? catchInputProblems(() => peekDocument(file)) : {}));
}

export const parseCommandInputs = (flags: Flags, tables: QuestionTables) =>
  runStepsCollectingProblemsAsync(
    () => {
      const request = readRequest(flags, tables);
      if (!tables.replacesScenario && !isStackPlanRequest(request)) unwrapOrThrowInputError(parsePlanRequest(request));
    },
    () => flags.scenario === undefined && !flags.drillsPurchase && requireLoad(flags),
    () => parseChartAndReportFlags(flags),
    () => parseStartDateFlag(flags),
    () => flags.zones !== undefined && flags.scenario === undefined && parseIntegerFlag("--zones", flags.zones, 2),
    () => validateOutputPathFlag(flags, "out", [".yaml", ".yml"]),
    () => validateOutputPathFlag(flags, "csv", [".csv"], BILL_CSV_HEADER),
  );

/** @throws InputError if `drill` has passed on the flags of a purchase without an inventory to size. */
function requireInventoryToDrill(flags: Flags, { inventory }: QuestionTables): void {
  if (flags.drillsPurchase && !inventory)
    throw createInputError(
      flags.host === undefined ? "--quotes" : "--host",
      "describes the hosts for an inventory, and this drill has none; remove it, or add a table of VMs",
    );
}

function readRequest(flags: Flags, { replacesScenario, inventory }: QuestionTables): PlanRequest {
  const file = flags.scenario as string | undefined;
  const overrides = {
    ...omitSpreadOverrides(readScenarioOverrides({ ...flags, storage: undefined })),
    ...readPlanRequirementFlags(flags, LOAD_NEED_FLAG_NAMES),
  };
  const text = file === undefined || replacesScenario ? "needs: {}" : readInputText(file);
  const request = { text, fileName: file ?? "capacity", catalog: loadPresetCatalog(), overrides };
  return withClusterStorage(request, flags, inventory !== undefined);
}

/** Computes how many nodes are needed, and from when. For an inventory or a stack, computes how many hosts it needs. */
export async function handler(flags: Flags, tables: QuestionTables): Promise<number> {
  requireInventoryToDrill(flags, tables);
  const visuals = await parseChartAndReportFlags(flags);
  const file = flags.scenario as string | undefined;
  rejectSeveralRegions(flags);
  const request = readRequest(flags, tables);
  const { inventory, history } = tables;
  if (inventory ?? history)
    warnOfUnusedFlags(["--env", "--render", "--service"], "it applies to a repository or to config files");
  if (history) warnOfUnusedFlags(["--cluster"], "it applies to an inventory");
  const sizing = createSizeRequest(flags, tables, request);
  if (sizing.kind === "inventoryCapacity" && flags.drillsPurchase)
    return (await import("./hostCapacity.js")).printPurchaseFaults(flags, sizing);
  if (sizing.kind === "inventoryCapacity")
    return (await import("./hostCapacity.js")).printInventoryCapacity(flags, sizing, visuals);
  if (sizing.kind === "poolCapacity")
    return (await import("./hostCapacity.js")).printPoolCapacity(flags, sizing, visuals);
  const out = validateOutputPathFlag(flags, "out", [".yaml", ".yml"]);
  const csv = validateOutputPathFlag(flags, "csv", [".csv"], BILL_CSV_HEADER);
  const outcome = sizeJob({ ...sizing, progress: createProgressLine("sizes") });
  clearProgressLine();
  const { kind, result, document } = outcome;
  printScenarioInputWarnings(request.text, request.fileName, request.overrides);
  await writeFilesAndPrint(
    [
      out && (() => writeSizedScenario(out, document!, "load", { flags, purchases: [result.purchase!] })),
      csv && (() => writeOutputFile(csv, formatBillOfMaterialsCsv(result.purchase!))),
      () => writeChartAndReportFiles(visuals, kind, result, { scenarios: history ? [] : [file] }),
    ],
    () => formatCapacityOutput(flags, outcome),
  );
  await printExplanation(flags, outcome);
  return toExitCode(outcome);
}
