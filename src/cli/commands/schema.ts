import type { Argv } from "yargs";
import { loadPresetCatalog } from "../../api/presetCatalog.js";
import { expandPresetPlaceholders } from "../../input/presets/catalog.js";
import type { Flags } from "../../jobs/question/flagValues.js";
import { capacityPlanResultSchema } from "../../results/capacityResultSchema.js";
import { checkCommandResultSchema } from "../../results/checkResultSchema.js";
import { comparisonResultSchema, stackComparisonResultSchema } from "../../results/comparisonResultSchema.js";
import { importResultSchema } from "../../results/configImportAndReviewSchemas.js";
import { drillResultSchema } from "../../results/drillResult.js";
import { inventoryCapacityResultSchema } from "../../results/inventoryCapacityResultSchema.js";
import { buildResultJsonSchema } from "../../results/json.js";
import { ninesResultSchema } from "../../results/ninesResultSchema.js";
import { outageHistoryFitResultSchema } from "../../results/outageHistoryFitResult.js";
import { planResultSchema } from "../../results/planResultSchema.js";
import { poolCapacityResultSchema } from "../../results/poolCapacityResultSchema.js";
import { recoveryPlanResultSchema } from "../../results/recoveryPlanResultSchema.js";
import { runResultSchema } from "../../results/runResult.js";
import { stackResultSchema } from "../../results/serviceStackResult.js";
import { withAnswerKey } from "../../results/shortAnswerSchema.js";
import { stackPlanResultSchema } from "../../results/stackPlanResultSchema.js";
import { stackSweepResultSchema, sweepResultSchema } from "../../results/sweepResultSchema.js";
import { verifyCommandResultSchema } from "../../results/verifyResultSchema.js";
import { buildScenarioJsonSchema } from "../../scenario/schema.js";
import { choiceFlag } from "../flags/flagHelpers.js";
import { ExitCode } from "../terminal/exitCodes.js";

export const command = "schema [of]";

/** The schemas of `--json` output, by name. */
const SCHEMAS = {
  result: withAnswerKey(runResultSchema),
  stack: withAnswerKey(stackResultSchema),
  compare: withAnswerKey(comparisonResultSchema),
  "stack-compare": withAnswerKey(stackComparisonResultSchema),
  drill: withAnswerKey(drillResultSchema),
  plan: withAnswerKey(planResultSchema),
  "stack-plan": withAnswerKey(stackPlanResultSchema),
  "recovery-plan": withAnswerKey(recoveryPlanResultSchema),
  sweep: sweepResultSchema,
  "stack-sweep": stackSweepResultSchema,
  capacity: withAnswerKey(capacityPlanResultSchema),
  "pool-capacity": withAnswerKey(poolCapacityResultSchema),
  "inventory-capacity": withAnswerKey(inventoryCapacityResultSchema),
  verify: verifyCommandResultSchema,
  check: checkCommandResultSchema,
  import: importResultSchema,
  fit: outageHistoryFitResultSchema,
  nines: ninesResultSchema,
};

export const builder = (yargs: Argv): Argv =>
  yargs.positional("of", {
    ...choiceFlag(["scenario", ...Object.keys(SCHEMAS)]),
    default: "scenario",
    describe:
      "The schema to print. For the JSON output of run and solve, choose result, or stack if the scenario is a stack of services. For stacks, compare and sweep have their own schemas too.",
  });

export async function handler(flags: Flags): Promise<number> {
  const of = flags.of as "scenario" | keyof typeof SCHEMAS;
  const schema = of === "scenario" ? buildScenarioJsonSchema() : buildResultJsonSchema(of, SCHEMAS[of]);
  const interpolate = (_: string, value: unknown) =>
    typeof value === "string" ? expandPresetPlaceholders(value, loadPresetCatalog()) : value;
  process.stdout.write(`${JSON.stringify(schema, interpolate, 2)}\n`);
  return ExitCode.DONE;
}
