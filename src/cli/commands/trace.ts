import type { Argv } from "yargs";
import { inputProblem } from "../../api/inputProblems.js";
import { nearest } from "../../input/diagnostics/nearest.js";
import { traceText } from "../../report/drill/storyText.js";
import { jsonText } from "../../results/json.js";
import { originsIn, type Trace, traceExperiment, traceOutage } from "../../study/drill/trace.js";
import { type Flags, text, whole, yesNo } from "../flags/given.js";
import { overridesOf, withScenarioFlags } from "../flags/scenarioFlags.js";
import { told } from "../outputs/conclude.js";
import { questionOf } from "../question.js";
import { Exit } from "../terminal/exit.js";

export const command = "trace [scenario]";
export const describe = "one replication as a story: status before, what happened and why, status after";

export const builder = (yargs: Argv): Argv =>
  withScenarioFlags(yargs)
    .option("replication", text("Story:", "which replication; unless told, the first with such an outage"))
    .option("outage", text("Story:", 'which outage of it, 1 being the first, or "longest"'))
    .option("origin", text("Story:", "only outages begun by this: hardware, patching, zone…"))
    .option("json", yesNo("Output:", "print the story as JSON"))
    .example("$0 trace --arch n+1 --nodes 6", "the first outage of a service")
    .example("$0 trace --arch n+1 --nodes 6 --outage longest", "the longest of the first thousand years or so")
    .example("$0 trace drill.yaml --seed b", "an experiment, as another seed has it");

/** Prints the trace of a scenario's experiment or, if it has none, of one simulated outage. */
export async function handler(flags: Flags): Promise<number> {
  process.stdout.write(told(flags, traced(flags), jsonText, traceText));
  return Exit.DONE;
}

function traced(flags: Flags): Trace {
  const number = (flag: string) => (flags[flag] === undefined ? undefined : whole(`--${flag}`, flags[flag], 1));
  const replication = number("replication");
  const outage = flags.outage === "longest" ? "longest" : number("outage");
  const { scenario, design } = questionOf(flags.scenario as string | undefined, overridesOf(flags));
  if (scenario.experiment) {
    if (outage !== undefined) throw inputProblem("--outage", "an experiment is told whole", "--replication 2");
    return traceExperiment(scenario, design, scenario.experiment, replication);
  }
  const origin = originOf(flags.origin as string | undefined, originsIn(design.model));
  const trace = traceOutage(scenario, design, { replication, outage: outage ?? 1, origin });
  if (trace) return trace;
  const where = replication === undefined ? "in millions of activities" : `in replication ${replication}`;
  const which = outage === "longest" ? "" : ` ${outage ?? 1}`;
  throw inputProblem(
    "--outage",
    `there is no outage${which} ${where}`,
    "a smaller number, --outage longest, or --years 100",
  );
}

/** Returns `origin` after checking that it is a cause that outages can be attributed to. */
function originOf(origin: string | undefined, known: readonly string[]): string | undefined {
  if (origin === undefined || known.includes(origin)) return origin;
  throw inputProblem("--origin", `"${origin}" is not one of ${known.join(", ")}`, nearest(origin, known));
}
