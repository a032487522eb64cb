import { select, text } from "@clack/prompts";
import { Exit } from "../terminal/exit.js";
import type { Asker } from "./interview.js";

/** Asks questions on the terminal. Ctrl-C or Escape ends the program without writing anything. */
export const terminalAsker: Asker = {
  async choose(question, options) {
    return answered(await select({ message: question, options: [...options] }));
  },
  async write(question, example, complaint) {
    const validate = (given: string | undefined) => complaint(given ?? "");
    return answered(await text({ message: question, placeholder: example, defaultValue: "", validate }));
  },
};

/** Returns the answer, or exits if the user canceled, which the prompt signals with a symbol. */
function answered(answer: string | symbol): string {
  if (typeof answer === "string") return answer;
  process.stderr.write("nothing is written\n");
  process.exit(Exit.INTERRUPTED);
}
