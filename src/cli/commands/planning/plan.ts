import type { Argv } from "yargs";
import { loadCatalogue } from "../../../api/catalogue.js";
import { InputProblems, inputProblem } from "../../../api/inputProblems.js";
import { printableAnswer } from "../../../input/diagnostics/printable.js";
import { planToSave, savedPlan } from "../../../planner/changes/savedPlan.js";
import { plan } from "../../../planner/plan.js";
import type { Style } from "../../../report/format/layout.js";
import { changesText } from "../../../report/plan/changesText.js";
import { briefPlan, planText } from "../../../report/plan/planText.js";
import { purchasesText } from "../../../report/plan/purchasesText.js";
import { scenarioText } from "../../../report/plan/scenarioText.js";
import { jsonText } from "../../../results/json.js";
import type { PlanResult } from "../../../results/plan.js";
import type { Overrides } from "../../../scenario/overrides.js";
import { readText } from "../../files.js";
import { dateAfterOf, withFromFlag } from "../../flags/fromFlag.js";
import { type Flags, text, yesNo } from "../../flags/given.js";
import { needsOverridesOf, withNeedsFlags } from "../../flags/needsFlags.js";
import { withChartFlags, withDetailsFlag } from "../../flags/outputFlags.js";
import { overridesOf, withScenarioFlags } from "../../flags/scenarioFlags.js";
import { conclude, told } from "../../outputs/conclude.js";
import { fileToWrite } from "../../outputs/fileToWrite.js";
import { writeWhole } from "../../outputs/write.js";
import { picturesAsked, writePictures } from "../../pictures.js";
import { warnAboutInput } from "../../question.js";
import { Exit } from "../../terminal/exit.js";
import { endProgress, progressLine } from "../../terminal/progress.js";

export const command = "plan [scenario]";
export const about = "needs";
export const isLong = true;
export const describe = "recommend: no redundancy, DR or HA, which architecture, how many nodes, which repair contract";

export const builder = (yargs: Argv): Argv =>
  withChartFlags(withDetailsFlag(withFromFlag(withNeedsFlags(withScenarioFlags(yargs)))), ["front", "levers"])
    .option("thorough", yesNo("Needs:", "go on where it is too close to tell, and look at the dearest too"))
    .option("json", yesNo("Output:", "print the plan as JSON"))
    .option("out", text("Output:", "write the advice to this .yaml file, a scenario for run"))
    .option("buy", yesNo("Output:", "print what to purchase, and when"))
    .option("save", text("Output:", "keep the plan in this .json file, for --diff"))
    .option("diff", text("Output:", "print what is different from a plan kept before"))
    .example("$0 plan --rto 48h", "two days to recover: what does it take?")
    .example("$0 plan --rto 60s --downtime-cost '$200/min'", "a minute, and downtime has a price");

/** Computes a plan. The exit code says whether any candidate meets the requirements. */
export async function handler(flags: Flags): Promise<number> {
  const pictures = await picturesAsked(flags);
  const out = fileToWrite(flags, "out", [".yaml", ".yml"]);
  const save = fileToWrite(flags, "save", [".json"]);
  const before = flags.diff === undefined ? undefined : planIn(String(flags.diff));
  const answer = tellerFor(flags, before);
  const file = flags.scenario as string | undefined;
  const overrides = {
    ...overridesOf(flags),
    ...needsOverridesOf(flags),
    ...(flags.thorough === true && { "needs.thorough": "true" }),
  };
  const planned = planFor(file, overrides, !flags.buy && !before);
  const advised = scenarioText(planned);
  await conclude(
    [
      save && (() => writeWhole(save, planToSave(planned))),
      out && advised !== null && (() => writeWhole(out, advised)),
      () => writePictures(pictures, "plan", planned, { scenarios: [file] }),
    ],
    () => answer(planned),
  );
  return planned.recommendation ? Exit.DONE : Exit.MISSED;
}

/**
 * Returns the formatter for the output mode that the flags select.
 * @throws InputError if they select two.
 */
function tellerFor(flags: Flags, before: PlanResult | undefined): (planned: PlanResult) => string {
  const asked = ["json", "buy", "diff", "details"].filter((flag) => flags[flag]);
  if (asked.length > 1)
    throw inputProblem(`--${asked[1]}`, `says how to print the plan, as --${asked[0]} does`, "one of them");
  const dateAfter = flags.json || before ? undefined : dateAfterOf(flags);
  if (dateAfter && !flags.buy) throw inputProblem("--from", "says when to buy: nothing else has a date", "--buy");
  const inWords = (planned: PlanResult, style: Style): string => {
    if (before) return changesText(printableAnswer(before), planned, style);
    if (flags.buy) return purchasesText(planned, style, dateAfter);
    return (flags.details ? planText : briefPlan)(planned, style);
  };
  return (planned) => told(flags, planned, jsonText, inWords);
}

/**
 * Reads a saved plan.
 * @throws InputError if the file does not contain one.
 */
function planIn(file: string): PlanResult {
  const plan = savedPlan(readText(file));
  if (plan && "newer" in plan)
    throw inputProblem(
      file,
      `holds a plan of format ${plan.newer}, which a later hasim wrote`,
      "hasim plan --save plan.json",
    );
  if (plan) return plan;
  throw inputProblem(file, "holds no plan", "hasim plan --save plan.json");
}

/**
 * Computes the plan for a file, or for flags alone.
 * @param listsWarnings whether the output shows the warnings of the recommendation.
 * @throws InputError
 */
function planFor(file: string | undefined, overrides: Overrides, listsWarnings: boolean): PlanResult {
  const text = file === undefined ? "needs: {}" : readText(file);
  const question = { text, fileName: file ?? "plan", catalogue: loadCatalogue(), overrides };
  const result = plan(question, progressLine("candidates"));
  endProgress();
  if ("problems" in result) throw new InputProblems(result.problems);
  if (!(listsWarnings && result.recommendation)) warnAboutInput(text, question.fileName, overrides);
  return result;
}
