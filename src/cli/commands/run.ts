import type { Argv } from "yargs";
import { eachAwaited, inputProblem } from "../../api/inputProblems.js";
import { pool } from "../../kernel/tasks/task.js";
import { resultCsv } from "../../report/csv.js";
import { replayFlags } from "../../report/format/groundsText.js";
import type { Style } from "../../report/format/layout.js";
import { againstText } from "../../report/history.js";
import { briefText } from "../../report/run/briefText.js";
import { resultText } from "../../report/run/resultText.js";
import { withSloText } from "../../report/slo.js";
import { briefStack, stackText } from "../../report/stack.js";
import { inJson } from "../../results/json.js";
import { type Result, resultSchema } from "../../results/result.js";
import { willDo } from "../../results/rows.js";
import { stackSchema } from "../../results/stack.js";
import { answer } from "../../study/answer.js";
import { inputUncertainty, type Varied } from "../../study/inputUncertainty.js";
import { type Ask, withPart } from "../../study/method/ask.js";
import { addSlo, addStackSlo } from "../../study/slo/assessSlo.js";
import { answerStack } from "../../study/stack/stackAnswer.js";
import { askOf, withAskFlags } from "../flags/askFlags.js";
import { historyNamed, withHistoryBeside } from "../flags/historyFlags.js";
import { withOutputFlags } from "../flags/outputFlags.js";
import { overridesOf, withScenarioFlags } from "../flags/scenarioFlags.js";
import { withShardFlags } from "../flags/shardFlags.js";
import { withSloFlags } from "../flags/sloFlags.js";
import { conclude, told } from "../outputs/conclude.js";
import { fileToWrite } from "../outputs/fileToWrite.js";
import { writeWhole } from "../outputs/write.js";
import { picturesAsked, writePictures } from "../pictures.js";
import { stackOrCluster } from "../question.js";
import { Exit } from "../terminal/exit.js";
import { endProgress } from "../terminal/progress.js";

export const command = "run [scenario]";
export const about = "stack";
export const isLong = true;
export const describe = "simulate one architecture: availability, downtime and why, recovery times, cost";

/** The names of the charts of `run`. A stack has "services" and some of the others. */
export const CHARTS = [
  "causes",
  "outages",
  "years",
  "levers",
  "layout",
  "failover",
  "checkpoints",
  "services",
  "forecast",
];

export const builder = (yargs: Argv): Argv => withShardFlags(withRunFlags(yargs));

export const withRunFlags = (yargs: Argv): Argv =>
  withOutputFlags(withHistoryBeside(withAskFlags(withSloFlags(withScenarioFlags(yargs)))), CHARTS);

/**
 * The share of a time limit spent on the main result. The rest goes to analyzing input uncertainty or finding single
 * points of failure.
 */
const FOR_THE_ANSWER = 0.75;

const UNCOUNTED = "shards cannot see together when it is precise enough; say how many --replications";
const OF_A_STACK = "what a stack simulates depends on what it has found so far; use --queue instead";

export function asked(flags: Record<string, unknown>) {
  // `drill` writes its `--history` file, but here it is one of the inputs.
  const named = { ...flags, history: undefined, others: flags.history };
  return eachAwaited(
    () => stackOrCluster(flags.scenario as string | undefined, overridesOf(flags)),
    () => askOf(flags),
    () => fileToWrite(named, "csv", [".csv"]),
    () => picturesAsked(named),
    async () => {
      const history = historyNamed(flags);
      return history === undefined ? undefined : (await import("../history.js")).addingHistory(history, flags);
    },
  );
}

/** Evaluates a cluster or a stack. The exit code says whether its objectives are met. */
export async function handler(flags: Record<string, unknown>): Promise<number> {
  const [question, ask, csv, pictures, withHistory] = await asked(flags);
  const file = flags.scenario as string | undefined;
  const isCluster = "asked" in question;
  if (flags.shard !== undefined && (!isCluster || ask.replications === "auto"))
    throw inputProblem("--shard", isCluster ? UNCOUNTED : OF_A_STACK);
  const found = isCluster
    ? answerCluster(question, ask)
    : addStackSlo(answerStack(question, withPart(ask, FOR_THE_ANSWER)), question, ask);
  const result = withHistory?.(found, isCluster ? question.asked.scenario : question.scenario) ?? found;
  endProgress();
  const write = csv && (() => writeWhole(csv, resultCsv([result])));
  if ("services" in result)
    await conclude([write, () => writePictures(pictures, "stack", result, { scenarios: [file] })], () =>
      told(flags, result, inJson(stackSchema), andHistory(withSloText(flags.details ? stackText : briefStack))),
    );
  else {
    const origin = { scenarios: [file], replay: replayFlags(result) };
    await conclude([write, () => writePictures(pictures, "result", result, origin)], () =>
      told(flags, result, inJson(resultSchema), andHistory(withSloText(flags.details ? resultText : briefText))),
    );
  }
  return exitOf(result);
}

const andHistory =
  <Answer extends Pick<Result, "history">>(inWords: (answer: Answer, style: Style) => string) =>
  (answer: Answer, style: Style): string =>
    inWords(answer, style) + (answer.history ? againstText(answer.history, style) : "");

/** Evaluates one cluster, including the uncertainty due to its presets. */
function answerCluster(varied: Varied, ask: Ask): Result {
  const question = varied.asked;
  const found = answer(question.scenario, question.design, withPart(ask, FOR_THE_ANSWER));
  // A shard gets this far only if there was too little work for a block.
  pool.divide?.([]);
  return { ...addSlo(found, question, withPart(ask, FOR_THE_ANSWER)), ...inputUncertainty(varied, found, ask) };
}

/** Returns exit code 1 if an objective is missed or inconclusive, otherwise 0. */
export const exitOf = (answer: Pick<Result, "objectives">): number => (willDo(answer) ? Exit.DONE : Exit.MISSED);
