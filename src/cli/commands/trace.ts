import type { Argv } from "yargs";
import { createInputError } from "../../api/inputError.js";
import { findClosestMatch } from "../../input/diagnostics/didYouMean.js";
import { formatSimulationTrace } from "../../report/drill/traceText.js";
import { formatJson } from "../../results/json.js";
import {
  listModelOutageCauses,
  type SimulationEventTrace,
  traceExperimentTrial,
  traceOutage,
} from "../../study/drill/traceTrialOrOutage.js";
import { booleanFlag, type Flags, parseIntegerFlag, stringFlag } from "../flags/flagHelpers.js";
import { readScenarioOverrides, withScenarioFlags } from "../flags/scenarioFlags.js";
import { formatCommandOutput } from "../outputs/writeFilesAndPrint.js";
import { loadScenarioAndClusterDesign } from "../scenarioLoading.js";
import { ExitCode } from "../terminal/exitCodes.js";

export const command = "trace [scenario]";
export const describe = "one replication as a story: status before, what happened and why, status after";

export const builder = (yargs: Argv): Argv =>
  withScenarioFlags(yargs)
    .option("replication", stringFlag("Story:", "which replication; unless told, the first with such an outage"))
    .option("outage", stringFlag("Story:", 'which outage of it, 1 being the first, or "longest"'))
    .option("origin", stringFlag("Story:", "only outages begun by this: hardware, patching, zone…"))
    .option("json", booleanFlag("Output:", "print the story as JSON"))
    .example("$0 trace --arch n+1 --nodes 6", "the first outage of a service")
    .example("$0 trace --arch n+1 --nodes 6 --outage longest", "the longest of the first thousand years or so")
    .example("$0 trace drill.yaml --seed b", "an experiment, as another seed has it");

/** Prints the trace of a scenario's experiment or, if it has none, of one simulated outage. */
export async function handler(flags: Flags): Promise<number> {
  process.stdout.write(formatCommandOutput(flags, createTrace(flags), formatJson, formatSimulationTrace));
  return ExitCode.DONE;
}

function createTrace(flags: Flags): SimulationEventTrace {
  const number = (flag: string) =>
    flags[flag] === undefined ? undefined : parseIntegerFlag(`--${flag}`, flags[flag], 1);
  const replication = number("replication");
  const outage = flags.outage === "longest" ? "longest" : number("outage");
  const { scenario, design } = loadScenarioAndClusterDesign(
    flags.scenario as string | undefined,
    readScenarioOverrides(flags),
  );
  if (scenario.experiment) {
    if (outage !== undefined) throw createInputError("--outage", "an experiment is told whole", "--replication 2");
    return traceExperimentTrial(scenario, design, scenario.experiment, replication);
  }
  const origin = validateOrigin(flags.origin as string | undefined, listModelOutageCauses(design.model));
  const trace = traceOutage(scenario, design, { replication, outage: outage ?? 1, origin });
  if (trace) return trace;
  const where = replication === undefined ? "in millions of activities" : `in replication ${replication}`;
  const which = outage === "longest" ? "" : ` ${outage ?? 1}`;
  throw createInputError(
    "--outage",
    `there is no outage${which} ${where}`,
    "a smaller number, --outage longest, or --years 100",
  );
}

/** Returns `origin` after checking that it is a cause that outages can be attributed to. */
function validateOrigin(origin: string | undefined, known: readonly string[]): string | undefined {
  if (origin === undefined || known.includes(origin)) return origin;
  throw createInputError("--origin", `"${origin}" is not one of ${known.join(", ")}`, findClosestMatch(origin, known));
}
