import type { Argv } from "yargs";
import { inputProblem } from "../../api/inputProblems.js";
import { quoted } from "../../report/format/groundsText.js";
import { wrapped } from "../../report/format/layout.js";
import { understoodText } from "../../report/review/reviewText.js";
import { inJson } from "../../results/json.js";
import { importSchema } from "../../results/review.js";
import { ENVIRONMENTS, type EnvironmentName } from "../../scenario/environment/environmentSchema.js";
import { chooseEnvironment, importSystem } from "../../study/review/imported.js";
import { type Flags, oneOf, text, yesNo } from "../flags/given.js";
import { withServiceFlag } from "../flags/scenarioFlags.js";
import { isForeign } from "../foreign.js";
import { findingsIn, systemOf } from "../imported.js";
import { conclude, told } from "../outputs/conclude.js";
import { fileToWrite } from "../outputs/fileToWrite.js";
import { writeWhole } from "../outputs/write.js";
import { Exit } from "../terminal/exit.js";

export const command = "import <files..>";
export const describe = "write the scenario that settings, manifests or plans describe, each value with its line";

export const builder = (yargs: Argv): Argv =>
  withServiceFlag(yargs)
    .positional("files", { type: "string", array: true, describe: "the files of one system", demandOption: true })
    .option("environment", {
      ...text("Scenario:", "where it runs; default: cloud if the files show one, otherwise datacenter"),
      ...oneOf(ENVIRONMENTS),
    })
    .option("out", text("Output:", "write the scenario to this .yaml file, instead of printing it"))
    .option("json", yesNo("Output:", "print what was understood, and the scenario, as JSON"))
    .example("$0 import haproxy.cfg keepalived.conf patroni.yml --out cluster.yaml", "three files, one system");

export async function handler(flags: Flags): Promise<number> {
  const out = fileToWrite(flags, "out", [".yaml", ".yml"]);
  const files = flags.files as string[];
  for (const file of files) {
    if (!(await isForeign(file)))
      throw inputProblem(file, "is a scenario already, or holds too little to tell", `hasim check ${quoted(file)}`);
  }
  const system = systemOf(files, flags.service);
  const environment = flags.environment as EnvironmentName | undefined;
  const imported = importSystem(system, environment);
  const { name, why } = chooseEnvironment(system, environment);
  const chosen = `  environment: ${name} (${why})${environment ? "" : "; --environment changes it"}`;
  await conclude([out && (() => writeWhole(out, imported.scenario))], () =>
    told(flags, imported, inJson(importSchema), (read, { width }) =>
      out
        ? `${understoodText(read, findingsIn(system), [], width)}${wrapped(chosen, width, 4).join("\n")}\nNext: hasim run ${quoted(out)}\n`
        : read.scenario,
    ),
  );
  return Exit.DONE;
}
