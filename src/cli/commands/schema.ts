import type { Argv } from "yargs";
import { loadCatalogue } from "../../api/catalogue.js";
import { quotingPresets } from "../../input/presets/presets.js";
import { capacitySchema } from "../../results/capacity.js";
import { compareSchema } from "../../results/comparison.js";
import { drillSchema } from "../../results/drill.js";
import { fitSchema } from "../../results/fit.js";
import { jsonSchema } from "../../results/json.js";
import { ninesSchema } from "../../results/nines.js";
import { planSchema } from "../../results/plan.js";
import { problemsSchema } from "../../results/problems.js";
import { resultSchema } from "../../results/result.js";
import { importSchema } from "../../results/review.js";
import { stackSchema } from "../../results/stack.js";
import { sweepSchema } from "../../results/sweep.js";
import { verifySchema } from "../../results/verify.js";
import { scenarioJsonSchema } from "../../scenario/schema.js";
import { type Flags, oneOf } from "../flags/given.js";
import { Exit } from "../terminal/exit.js";

export const command = "schema [of]";
export const describe = "print the JSON Schema of scenarios, or of what --json prints";

/** The schemas of `--json` output, by name. */
const SCHEMAS = {
  result: resultSchema,
  stack: stackSchema,
  compare: compareSchema,
  drill: drillSchema,
  plan: planSchema,
  sweep: sweepSchema,
  capacity: capacitySchema,
  verify: verifySchema,
  check: problemsSchema,
  import: importSchema,
  fit: fitSchema,
  nines: ninesSchema,
};

export const builder = (yargs: Argv): Argv =>
  yargs.positional("of", {
    ...oneOf(["scenario", ...Object.keys(SCHEMAS)]),
    default: "scenario",
    describe: "which schema: result is that of run and solve, stack what they say of one",
  });

export async function handler(flags: Flags): Promise<number> {
  const of = flags.of as "scenario" | keyof typeof SCHEMAS;
  const schema = of === "scenario" ? scenarioJsonSchema() : jsonSchema(of, SCHEMAS[of]);
  const quoted = (_: string, value: unknown) =>
    typeof value === "string" ? quotingPresets(value, loadCatalogue()) : value;
  process.stdout.write(`${JSON.stringify(schema, quoted, 2)}\n`);
  return Exit.DONE;
}
