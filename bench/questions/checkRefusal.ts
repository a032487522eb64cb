// What a refusal owes its reader: it speaks of the flags that they typed, and its hint works.
import { listFlagNames } from "../../src/cli/flags/flagAliases.js";
import { unique } from "../../src/kernel/collections.js";
import { formatArgs } from "./drawQuestion.js";
import { pasteHint, type RunCommand } from "./pasteHint.js";

const listFlags = (text: string): string[] => text.match(/(?<![\w-])--[a-z][a-z\d-]*/g) ?? [];

/** Lists the dotted keys of a scenario, such as `service.demand`. The name of a file looks the same. */
const listKeys = (text: string): string[] => text.match(/\b[a-z]\w+(?:\.[a-z]\w+)+/g) ?? [];

/** Returns the flag, file or key that a message begins with. */
const readSubject = (message: string): string => message.split(": ")[0];

/** Lists what a message names although it was not typed. Its advice, which follows a semicolon, may name anything. */
function listUntyped(message: string, args: readonly string[]): string[] {
  const isTyped = (flag: string) => listFlagNames(flag.slice(2)).some((name) => args.includes(`--${name}`));
  const subject = readSubject(message);
  const isKey = listFlags(subject).length === 0 && !args.includes(subject.split(/[: ]/)[0]);
  const [statement] = message.split("; ");
  return unique([
    ...(isKey ? [subject] : []),
    ...listFlags(statement).filter((flag) => !isTyped(flag)),
    ...listKeys(statement).filter((key) => !args.some((word) => word.includes(key))),
  ]);
}

/** Pastes the hint of a message. It works if the command is then answered, or refused only for other flags. */
function checkHint(message: string, args: readonly string[], run: RunCommand): string[] {
  const hint = (/; try "(.+)"$/.exec(message) ?? /\(such as (--.+)\)$/.exec(message))?.[1];
  if (hint === undefined) return [];
  const subject = readSubject(message);
  const pasted = pasteHint(hint, subject, args);
  const { ending, stderr } = run(pasted);
  const isAboutHint = (line: string) => [subject, ...listFlags(hint)].includes(readSubject(line));
  const fails = ending === "crashed" || (ending === "refused" && stderr.split("\n").some(isAboutHint));
  return fails ? [`The hint does not work: ${formatArgs(pasted)}\n${stderr}`] : [];
}

/** Lists the faults of the messages with which a command was refused. */
export const checkRefusal = (stderr: string, args: readonly string[], run: RunCommand): string[] =>
  stderr
    .split("\n")
    .filter((line) => /^\S/.test(line) && !/^(warning|note)\b/i.test(line))
    .flatMap((message) => [
      ...listUntyped(message, args).map((name) => `The refusal names ${name}, which was not typed.`),
      ...checkHint(message, args, run),
    ]);
