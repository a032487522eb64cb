import { createInputError, InputError } from "../../input/diagnostics/inputError.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { suggestNames, withSuggestions } from "../../input/diagnostics/suggestNames.js";
import { foldCaseAndSeparators } from "../../input/document/foldCaseAndSeparators.js";
import { quoteShellWord } from "../../report/format/assumptionsAndProvenance.js";
import { type CommandName, loadCommand } from "../commandRegistry.js";
import { formatFlag } from "../flags/flagAliases.js";
import { createFileAfterJsonError, isAfterJsonFlag } from "../terminal/normalizeArgs.js";
import { COMMAND_HELP } from "./commandHelp.js";
import { describeCommandFlags, type FlagDescription } from "./flagCatalog.js";
import { getFlagPlaceholder } from "./flagPlaceholders.js";
import { RELATED_CHOICES } from "./relatedTerms.js";
import { listUnknownFlagProblems } from "./unknownNameErrors.js";

/** Explains why yargs rejected a command's arguments. `message` is yargs' own, in English. */
export async function createUsageError(
  name: CommandName,
  message: string,
  argv: readonly string[],
): Promise<InputError> {
  const flags = describeCommandFlags(await loadCommand(name));
  const unknownFlags = await listUnknownFlagProblems(name, flags, argv);
  if (unknownFlags.length > 0) return new InputError(unknownFlags);
  const findFlag = (pattern: RegExp) => flags.find(({ names }) => names.includes(pattern.exec(message)?.[1] ?? ""));

  const invalid = findFlag(/Argument: ([\w-]+), Given:/);
  if (invalid) return createInvalidChoiceError(name, invalid, /Given: "?(.*?)"?, Choices:/.exec(message)?.[1] ?? "");
  const empty = findFlag(/^Not enough arguments following: (.+)/);
  if (empty) return createInputError(formatFlag(empty.key), `needs a value ${formatExpectedValue(empty)}`);
  const missing = findFlag(/^Missing required arguments?: ([\w-]+)/);
  if (missing && !missing.isPositional)
    return createInputError(formatFlag(missing.key), `is required ${formatExpectedValue(missing)}`);
  if (missing || message.startsWith("Not enough non-option arguments"))
    return createInputError(`hasim ${name}`, "needs at least one file", COMMAND_HELP[name].examples[0][1]);
  const surplus = /^Unknown arguments?: (.+)$/.exec(message)?.[1]?.split(", ");
  if (surplus) return createSurplusArgumentError(name, surplus, flags, argv);
  return createInputError(`hasim ${name}`, message, `hasim ${name} --help`);
}

const formatExpectedValue = ({ key, choices }: FlagDescription): string =>
  choices.length > 0 ? `(one of ${choices.join(", ")})` : `(${formatFlag(key)} <${getFlagPlaceholder(key)}>)`;

function createInvalidChoiceError(name: CommandName, flag: FlagDescription, value: string): InputError {
  const { choices } = flag;
  const { message, suggestion } = withSuggestions(
    `${quoteValueForMessage(value)} is not one of ${choices.join(", ")}`,
    suggestNames(value, choices, RELATED_CHOICES),
  );
  return createInputError(flag.isPositional ? `hasim ${name}` : formatFlag(flag.key), message, suggestion);
}

/** Explains arguments that are not flags, and for which the command has no use. */
function createSurplusArgumentError(
  name: CommandName,
  surplus: readonly string[],
  flags: readonly FlagDescription[],
  argv: readonly string[],
): InputError {
  const word = surplus[0]!;
  if (isAfterJsonFlag(word, argv)) return createFileAfterJsonError(word, argv);
  const [, key = "", value = ""] = /^([\w-]+)=(.+)$/.exec(word) ?? [];
  const flag = flags
    .flatMap(({ names }) => names)
    .find((own) => foldCaseAndSeparators(own) === foldCaseAndSeparators(key));
  if (flag !== undefined)
    return createInputError(
      word,
      "unexpected argument; a flag begins with two dashes",
      `--${flag} ${quoteShellWord(value)}`,
    );
  if (name === "compare" || !flags.some(({ key }) => key === "arch"))
    return createInputError(word, `unexpected argument for hasim ${name}`, `hasim ${name} --help`);
  const message = `unexpected argument; hasim ${name} takes only one scenario`;
  if (name !== "run" && name !== "solve") return createInputError(word, `${message}, so run it once for each`);
  // Only the arguments before the first flag are certain not to be the values of flags.
  const leading = argv.slice(
    1,
    [...argv, "-"].findIndex((arg) => arg.startsWith("-")),
  );
  const files = [...new Set([...leading, ...surplus])];
  return createInputError(
    word,
    message,
    files.length > 1 ? `hasim compare ${files.map(quoteShellWord).join(" ")}` : "hasim compare --help",
  );
}
