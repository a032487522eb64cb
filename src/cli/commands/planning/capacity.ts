import type { Argv } from "yargs";
import { createInputError, InputError } from "../../../api/inputError.js";
import { loadPresetCatalog } from "../../../api/presetCatalog.js";
import { planCapacity } from "../../../planner/capacity/planCapacity.js";
import { planPoolCapacity } from "../../../planner/capacity/planPoolCapacity.js";
import type { PlanRequest } from "../../../planner/planRequest.js";
import { isStackPlanRequest } from "../../../planner/stack/stackPlanRequest.js";
import { formatCapacityPlan } from "../../../report/plan/capacityText.js";
import { formatPoolCapacity } from "../../../report/plan/poolCapacityText.js";
import { meetsTargets } from "../../../results/assessmentSchema.js";
import { formatJson } from "../../../results/json.js";
import { omitSpreadOverrides } from "../../../scenario/spreadOverFailureDomains.js";
import {
  type ChartAndReportRequest,
  parseChartAndReportFlags,
  writeChartAndReportFiles,
} from "../../chartAndReportFiles.js";
import { type Flags, parseIntegerFlag, stringFlag } from "../../flags/flagHelpers.js";
import { JSON_FLAG } from "../../flags/formatFlag.js";
import { withChartFlags } from "../../flags/outputFlags.js";
import {
  DEMAND_VARIATION_FLAG_NAMES,
  readPlanRequirementFlags,
  withPlanRequirementFlags,
} from "../../flags/planRequirementFlags.js";
import { readScenarioOverrides, withScenarioFlags } from "../../flags/scenarioFlags.js";
import { parseStartDateFlag, withStartDateFlag } from "../../flags/startDateFlag.js";
import { readInputText } from "../../inputFiles.js";
import { formatCommandOutput, writeFilesAndPrint } from "../../outputs/writeFilesAndPrint.js";
import { printScenarioInputWarnings } from "../../scenarioLoading.js";
import { ExitCode } from "../../terminal/exitCodes.js";
import { clearProgressLine, createProgressLine } from "../../terminal/progressLine.js";

export const command = "capacity [scenario]";
export const isLong = true;

export const builder = (yargs: Argv): Argv =>
  withChartFlags(withStartDateFlag(withPlanRequirementFlags(withScenarioFlags(yargs), DEMAND_VARIATION_FLAG_NAMES)), [
    "growth",
  ])
    .option(
      "zones",
      stringFlag(
        "Requirements:",
        "Spread the nodes over this many availability zones, and count the outages of those zones.",
      ),
    )
    .option("regions", stringFlag("Requirements:", "Must be 1, because this command sizes the cluster of one region."))
    .option("json", JSON_FLAG);

/** The flags that concern the growing load of one cluster, or its charts. */
const CLUSTER_ONLY_FLAGS = [...DEMAND_VARIATION_FLAG_NAMES, "zones", "regions", "from", "chart", "draw"];

/** Compares N+0, N+1, N+2… for each pool of a stack. */
async function sizePools(flags: Flags, request: PlanRequest, visuals: ChartAndReportRequest): Promise<number> {
  const unused = CLUSTER_ONLY_FLAGS.find((name) => flags[name] !== undefined);
  if (unused) {
    const fix = unused === "zones" ? "list the pool's sites under its key in" : "remove it";
    throw createInputError(`--${unused}`, `is not supported when sizing the pools of a stack; ${fix}`);
  }
  const result = planPoolCapacity(request);
  if ("problems" in result) throw new InputError(result.problems);
  const origin = { scenarios: [flags.scenario as string | undefined] };
  await writeFilesAndPrint([() => writeChartAndReportFiles(visuals, "poolCapacity", result, origin)], () =>
    formatCommandOutput(flags, result, formatJson, formatPoolCapacity),
  );
  return meetsTargets(result.assessment) ? ExitCode.DONE : ExitCode.MISSED;
}

/** Computes how many nodes are needed, and from when. For a stack, computes how many hosts its pools need. */
export async function handler(flags: Flags): Promise<number> {
  const visuals = await parseChartAndReportFlags(flags);
  const file = flags.scenario as string | undefined;
  if (flags.regions !== undefined && parseIntegerFlag("--regions", flags.regions, 1) > 1)
    throw createInputError(
      "--regions",
      "hasim capacity sizes the cluster of one region; use --zones, or hasim plan for several regions",
    );
  const request = {
    text: file === undefined ? "needs: {}" : readInputText(file),
    fileName: file ?? "capacity",
    catalog: loadPresetCatalog(),
    overrides: { ...omitSpreadOverrides(readScenarioOverrides(flags)), ...readPlanRequirementFlags(flags) },
  };
  if (isStackPlanRequest(request)) return sizePools(flags, request, visuals);
  const result = planCapacity(request, {
    zones: flags.zones === undefined ? undefined : parseIntegerFlag("--zones", flags.zones, 2),
    dateAfter: parseStartDateFlag(flags),
    progress: createProgressLine("sizes"),
  });
  clearProgressLine();
  if ("problems" in result) throw new InputError(result.problems);
  printScenarioInputWarnings(request.text, request.fileName, request.overrides);
  await writeFilesAndPrint([() => writeChartAndReportFiles(visuals, "capacity", result, { scenarios: [file] })], () =>
    formatCommandOutput(flags, result, formatJson, formatCapacityPlan),
  );
  return meetsTargets(result.assessment) ? ExitCode.DONE : ExitCode.MISSED;
}
