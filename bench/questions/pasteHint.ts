// A hint must work if it is pasted.
import { splitCommand } from "../../test/corpus/questions.js";
import { formatArgs } from "./drawQuestion.js";
import type { LimitedRun } from "./runLimited.js";

export type RunCommand = (args: string[]) => LimitedRun;

/** Returns the arguments with a hint pasted in. A hint is a whole command, some flags, or a value for the flag `subject`. */
export function pasteHint(hint: string, subject: string, args: readonly string[]): string[] {
  const words = splitCommand(hint);
  if (words[0] === "hasim") return words.slice(1);
  const added = words[0].startsWith("--") ? words : [subject, hint];
  const isReplaced = (word = "") => word.startsWith("--") && word !== "--set" && added.includes(word);
  const kept = args.filter((word, i) => !isReplaced(word) && (word.startsWith("--") || !isReplaced(args[i - 1])));
  return [...kept, ...added];
}

const countUnusedInputs = ({ stdout, stderr }: LimitedRun): number =>
  `${stdout}${stderr}`.replace(/\s+/g, " ").split(" has no effect").length - 1;

/** Pastes each hint of an answer. It works if the command is then answered, and does not say that the hint has no effect. */
export const checkAnswerHints = (answer: LimitedRun, args: readonly string[], run: RunCommand): string[] =>
  [...answer.stdout.matchAll(/Set yours: (--.+)$/gm)].flatMap(([, hint]) => {
    const pasted = pasteHint(hint, "", args);
    const reply = run(pasted);
    const fails = ["refused", "crashed"].includes(reply.ending) || countUnusedInputs(reply) > countUnusedInputs(answer);
    return fails ? [`The hint does not work: ${formatArgs(pasted)}\n${reply.stderr}`] : [];
  });
