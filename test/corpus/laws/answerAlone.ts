import { isDeepStrictEqual } from "node:util";
import { runHasim } from "../../cli/runCli.js";
import { sampleCases } from "../../sampling.js";
import { REPOSITORY } from "../answerSystem.js";
import { isClusterPlan, splitCommand } from "../questions.js";
import { checkEach, type Law } from "./law.js";

/** `--format answer` prints the `answer` of `--json`. */
export const checkAnswerAlone: Law = ({ answers }) => {
  const cases = answers.filter(({ question }) => !isClusterPlan(question));
  return checkEach(sampleCases(40, cases, answers.length), async ({ command, result }) => {
    const { stdout } = await runHasim([...splitCommand(command), "--format", "answer"], {}, REPOSITORY);
    return isDeepStrictEqual(JSON.parse(stdout), result.answer)
      ? []
      : [{ problem: "The two answers differ.", commands: [`${command} --json`, `${command} --format answer`] }];
  });
};
