import type { Argv } from "yargs";
import { loadCatalogue } from "../../../api/catalogue.js";
import { InputProblems } from "../../../api/inputProblems.js";
import { capacity } from "../../../planner/capacity/capacity.js";
import { capacityText } from "../../../report/plan/capacityText.js";
import { jsonText } from "../../../results/json.js";
import { readText } from "../../files.js";
import { dateAfterOf, withFromFlag } from "../../flags/fromFlag.js";
import { type Flags, text, whole, yesNo } from "../../flags/given.js";
import { needsOverridesOf, OF_DEMAND, withNeedsFlags } from "../../flags/needsFlags.js";
import { withChartFlags } from "../../flags/outputFlags.js";
import { overridesOf, withScenarioFlags } from "../../flags/scenarioFlags.js";
import { conclude, told } from "../../outputs/conclude.js";
import { picturesAsked, writePictures } from "../../pictures.js";
import { warnAboutInput } from "../../question.js";
import { Exit } from "../../terminal/exit.js";
import { endProgress, progressLine } from "../../terminal/progress.js";

export const command = "capacity [scenario]";
export const isLong = true;
export const describe = "how many nodes a growing demand takes over the years, and when to buy the next one";

export const builder = (yargs: Argv): Argv =>
  withChartFlags(withFromFlag(withNeedsFlags(withScenarioFlags(yargs), OF_DEMAND)), ["growth"])
    .option("zones", text("Needs:", "nodes are spread over so many zones, of which one may be lost"))
    .option("json", yesNo("Output:", "print the result as JSON"))
    .example(
      "$0 capacity --demand 4000/s --capacity-per-node 500/s --growth 30% --horizon 3y --availability 99.95%",
      "nodes for three years",
    );

/** Computes how many nodes are needed, and from when. */
export async function handler(flags: Flags): Promise<number> {
  const pictures = await picturesAsked(flags);
  const file = flags.scenario as string | undefined;
  const question = {
    text: file === undefined ? "needs: {}" : readText(file),
    fileName: file ?? "capacity",
    catalogue: loadCatalogue(),
    overrides: { ...overridesOf(flags), ...needsOverridesOf(flags) },
  };
  const found = capacity(question, {
    zones: flags.zones === undefined ? undefined : whole("--zones", flags.zones, 2),
    dateAfter: dateAfterOf(flags),
    progress: progressLine("sizes"),
  });
  endProgress();
  if ("problems" in found) throw new InputProblems(found.problems);
  warnAboutInput(question.text, question.fileName, question.overrides);
  await conclude([() => writePictures(pictures, "capacity", found, { scenarios: [file] })], () =>
    told(flags, found, jsonText, capacityText),
  );
  return Exit.DONE;
}
