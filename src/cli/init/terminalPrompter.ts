import { select, text } from "@clack/prompts";
import { ExitCode } from "../terminal/exitCodes.js";
import type { Prompter } from "./scenarioWizard.js";

/** Asks questions on the terminal. Ctrl-C or Escape ends the program without writing anything. */
export const terminalPrompter: Prompter = {
  async choose(question, options) {
    return exitIfCanceled(await select({ message: question, options: [...options] }));
  },
  async input(question, example, check) {
    const validate = (input: string | undefined) => check(input ?? "");
    return exitIfCanceled(await text({ message: question, placeholder: example, defaultValue: "", validate }));
  },
};

/** Returns the answer, or exits if the user canceled, which the prompt signals with a symbol. */
function exitIfCanceled(answer: string | symbol): string {
  if (typeof answer === "string") return answer;
  process.stderr.write("nothing is written\n");
  process.exit(ExitCode.INTERRUPTED);
}
