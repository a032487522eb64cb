import type { Argv } from "yargs";
import { eachAwaited, InputProblems } from "../../../api/inputProblems.js";
import { withSloText } from "../../../report/slo.js";
import { sweepCsv, sweepText } from "../../../report/sweep.js";
import { inJson } from "../../../results/json.js";
import { rowsOf, willDo } from "../../../results/rows.js";
import { type Place, sweepSchema } from "../../../results/sweep.js";
import { type Asked, placesOf, sweep } from "../../../study/compare/sweep.js";
import { askOf, withAskFlags } from "../../flags/askFlags.js";
import { type Flags, text, yesNo } from "../../flags/given.js";
import { withChartFlags } from "../../flags/outputFlags.js";
import { overridesBy, overridesOf, withScenarioFlags } from "../../flags/scenarioFlags.js";
import { withShardFlags } from "../../flags/shardFlags.js";
import { withSloFlags } from "../../flags/sloFlags.js";
import { variedOf } from "../../flags/varyFlags.js";
import { conclude, told } from "../../outputs/conclude.js";
import { fileToWrite } from "../../outputs/fileToWrite.js";
import { writeWhole } from "../../outputs/write.js";
import { picturesAsked, writePictures } from "../../pictures.js";
import { questionOrProblems } from "../../question.js";
import { Exit } from "../../terminal/exit.js";
import { endProgress } from "../../terminal/progress.js";

export const command = "sweep [scenario]";
export const isLong = true;
export const describe = "vary some fields and answer every combination: a table, CSV, a chart";

/** A small budget suffices, because a sweep does not show the mean time to the first outage. */
const MTTF_EVENTS = 1_000;

const VARY =
  "a flag, field or platform setting with its values, repeatable: nodes=3..9, repair=4h,8h,24h, network.loss=0%,1%";
const CSV = "write the table to this .csv file, one row a combination (UTF-8; in Excel: Data, From Text/CSV)";

export const builder = (yargs: Argv): Argv =>
  withChartFlags(withShardFlags(withAskFlags(withSloFlags(withScenarioFlags(yargs)))), ["sweep"])
    .default("max-events", "200000")
    .options({
      vary: text("Scenario:", VARY),
      json: yesNo("Output:", "print the result as JSON"),
      csv: text("Output:", CSV),
    })
    .example("$0 sweep --arch active-active --vary nodes=3..6 --vary repair=4h,8h,24h --chart s.svg", "two at once");

export const asked = (flags: Flags) =>
  eachAwaited(
    () => {
      const vary = variedOf(flags.vary);
      return { vary, questions: questionsAt(placesOf(vary), flags) };
    },
    () => askOf(flags),
    () => fileToWrite(flags, "csv", [".csv"]),
    () => picturesAsked(flags),
  );

/** Evaluates every combination. The exit code is 1 if there are objectives and no combination meets them. */
export async function handler(flags: Flags): Promise<number> {
  const [{ vary, questions }, ask, csv, pictures] = await asked(flags);
  const found = sweep(vary, questions, { ...ask, mttfEvents: MTTF_EVENTS });
  endProgress();
  const origin = { scenarios: [flags.scenario as string | undefined] };
  await conclude(
    [csv && (() => writeWhole(csv, sweepCsv(found))), () => writePictures(pictures, "sweep", found, origin)],
    () => told(flags, found, inJson(sweepSchema), withSloText(sweepText)),
  );
  return rowsOf(found).some(willDo) ? Exit.DONE : Exit.MISSED;
}

/**
 * Reads the query for each sweep point.
 * @throws InputError with the first point's problems if no point is valid.
 */
function questionsAt(places: readonly Place[], flags: Flags): Asked[] {
  const overrides = overridesOf(flags);
  const questions = places.map((place) => {
    const own = Object.entries(place).map(([name, text]) => overridesBy(name, text));
    return questionOrProblems(flags.scenario as string | undefined, Object.assign({ ...overrides }, ...own));
  });
  const [first] = questions;
  if (first && "problems" in first && questions.every((question) => "problems" in question))
    throw new InputProblems(first.problems);
  return questions;
}
