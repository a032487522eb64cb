import type { Argv } from "yargs";
import { createInputError } from "../../input/diagnostics/inputError.js";
import { parseLossRate } from "../../input/units/money.js";
import { quantity } from "../../input/units/optionParsers.js";
import { parseAvailability } from "../../input/units/timeFraction.js";
import type { Flags } from "../../jobs/question/flagValues.js";
import { buildNinesTable, formatNinesTable } from "../../report/ninesTable.js";
import { createJsonFormatter } from "../../results/json.js";
import { ninesResultSchema } from "../../results/ninesResultSchema.js";
import { JSON_FLAG } from "../flags/formatFlag.js";
import { ExitCode } from "../terminal/exitCodes.js";
import { detectOutputStyle } from "../terminal/terminalStyle.js";

export const command = "nines [availability]";

export const builder = (yargs: Argv): Argv =>
  yargs
    .positional("availability", {
      type: "string",
      describe: "An availability, such as 99.95%. Default: a table from 99% to 99.9999%.",
    })
    .option("downtime-cost", {
      type: "string",
      group: "Costs:",
      describe: "Cost of downtime, such as '$5000/min'.",
      requiresArg: true,
    })
    .option("json", JSON_FLAG);

export async function handler(flags: Flags): Promise<number> {
  const table = buildNinesTable(parseAvailabilityArg(flags.availability), parseCostFlag(flags["downtime-cost"]));
  process.stdout.write(
    flags.json ? createJsonFormatter(ninesResultSchema)(table) : formatNinesTable(table, detectOutputStyle(flags)),
  );
  return ExitCode.DONE;
}

function parseAvailabilityArg(text: unknown): number | undefined {
  if (text === undefined) return undefined;
  const parsed = parseAvailability(String(text));
  if (!("value" in parsed)) throw createInputError("availability", parsed.message, parsed.suggestion);
  if (parsed.value < 1) return parsed.value;
  throw createInputError("availability", `"${text}" allows no downtime; give an availability below 100%`, "99.95%");
}

const parseCostFlag = (text: unknown) =>
  text === undefined ? undefined : quantity(parseLossRate)(String(text), "--downtime-cost");
