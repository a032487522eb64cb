import {
  type Block,
  code,
  heading,
  paragraph,
  preformatted,
  type Section,
  table,
  titledSection,
} from "../../report/format/document.js";
import { renderDocument } from "../../report/format/renderDocument.js";
import { type CommandName, loadCommand } from "../commandRegistry.js";
import { formatFlag } from "../flags/flagAliases.js";
import { ExitCode } from "../terminal/exitCodes.js";
import { detectTerminalStyle } from "../terminal/terminalStyle.js";
import { COMMAND_GROUPS, COMMAND_HELP, type CommandHelp } from "./commandHelp.js";
import { describeCommandFlags, type FlagDescription } from "./flagCatalog.js";
import { getFlagPlaceholder } from "./flagPlaceholders.js";

/** Each job with a command line that needs no file, the main job first. */
const FOUR_JOBS: NonNullable<CommandHelp["recipe"]> = [
  ["Simulate a cluster", "hasim run --arch n+1 --nodes 6"],
  ["Compare architectures in a chart", "hasim compare --chart c.svg"],
  ["Decide between HA and DR", "hasim plan --rto node=1m,site=4h --rpo 5m --survive site"],
  ["Plan capacity before you buy", "hasim capacity --demand 3600/s --capacity-per-node 1000/s --growth 20%"],
];

const EXIT_CODE_MEANINGS: Readonly<Record<keyof typeof ExitCode, string>> = {
  DONE: "Success: every target is met",
  MISSED: "A target or threshold is missed or inconclusive, or check found a risk",
  INVALID_INPUT: "The input is invalid, or the output cannot be written",
  INTERNAL_ERROR: "Internal error",
  INTERRUPTED: "Interrupted",
};

/** Returns the help of hasim itself: what it is, its four jobs, the commands and the exit codes. */
export function formatMainHelp(): string {
  const nameWidth = Math.max(...Object.keys(COMMAND_HELP).map(({ length }) => length));
  const commands = Object.entries(COMMAND_GROUPS).map(([title, names]) =>
    titledSection(title, table(names.map((name) => [code(name.padEnd(nameWidth)), COMMAND_HELP[name].summary]))),
  );
  const exitCodes = Object.entries(EXIT_CODE_MEANINGS).map(([name, meaning]) => [
    String(ExitCode[name as keyof typeof ExitCode]),
    meaning,
  ]);
  return render([
    [paragraph("hasim simulates high-availability clusters, and plans their availability.")],
    titledSection("It has four jobs:", ...buildExamples(FOUR_JOBS)),
    [
      paragraph("Usage: hasim <command> [files] [flags]"),
      paragraph("Describe a system with flags, a scenario (hasim's own YAML format), a table of VMs or config files."),
    ],
    ...commands,
    titledSection("Exit codes:", table(exitCodes)),
    [
      paragraph(["Examples and flags of a command: ", code("hasim help <command>")]),
      paragraph(["Installed version: ", code("hasim version")]),
    ],
  ]);
}

/** Returns a command's help, with its common flags or with all of them. */
export async function formatCommandHelp(name: CommandName, showsAll: boolean): Promise<string> {
  const { summary, examples, commonFlags, note, recipe = [] } = COMMAND_HELP[name];
  const command = await loadCommand(name);
  const described = describeCommandFlags(command);
  const flags = described.filter(({ isPositional }) => !isPositional);
  const positionals = described.filter(({ isPositional }) => isPositional);
  const common = commonFlags.split(" ").flatMap((flag) => flags.filter(({ names }) => names[0] === flag));
  const usage = `Usage: hasim ${command.command.replaceAll("..", "...")}${flags.length > 0 ? " [flags]" : ""}`;
  const positionalRows = positionals.map((argument) => [code(argument.key), describeFlag(argument, showsAll)]);
  const commonRows = common.map((flag) => buildFlagRow(flag, false));
  return render([
    [paragraph(`${summary}.`)],
    titledSection("Examples:", ...buildExamples(examples)),
    [heading(usage), table(positionalRows)],
    ...(showsAll ? buildFlagGroups(flags) : [titledSection("Common flags:", table(commonRows))]),
    note === undefined ? [] : [paragraph(note), ...buildExamples(recipe)],
    showsAll || flags.length === common.length ? [] : [paragraph(["All flags: ", code(`hasim ${name} --help-all`)])],
  ]);
}

const render = (sections: readonly Section[]): string => renderDocument(sections, detectTerminalStyle());

/** The groups that come last in `--help-all`. The others precede them, in the order of their definition. */
const LAST_GROUPS = ["Outage history:", "Output:", "Simulation:", "Parallel computing:"];

const HELP_FLAG_ROWS = [
  [code("-h, --help"), "Show the examples and common flags."],
  [code("--help-all"), "Show all flags."],
  [code("--version"), "Show the version of hasim."],
];

function buildFlagGroups(flags: readonly FlagDescription[]): Section[] {
  const groups = [...new Set(flags.map(({ group }) => group))].sort(
    (a, b) => LAST_GROUPS.indexOf(a) - LAST_GROUPS.indexOf(b),
  );
  const listRows = (title: string) =>
    flags.filter(({ group }) => group === title).map((flag) => buildFlagRow(flag, true));
  return [
    ...groups.map((title) => titledSection(title, table(listRows(title)))),
    titledSection("Help:", table(HELP_FLAG_ROWS)),
  ];
}

const isShortName = (name: string): boolean => name.length === 1;

function buildFlagRow(flag: FlagDescription, showsAliases: boolean) {
  const names = [...flag.names.filter(isShortName), flag.key].map(formatFlag).join(", ");
  return [
    code(flag.takesValue ? `${names} <${getFlagPlaceholder(flag.key)}>` : names),
    describeFlag(flag, showsAliases),
  ];
}

function describeFlag({ names, description, choices, defaultValue }: FlagDescription, showsAliases: boolean): string {
  const aliases = showsAliases ? names.slice(1).filter((name) => !isShortName(name)) : [];
  // A description ends with its default if the handler applies that, rather than yargs.
  const [meaning, statedDefault] = description.split(/ (?=Default: )/);
  return [
    meaning,
    choices.length > 0 && `Values: ${choices.join(", ")}.`,
    defaultValue === undefined ? statedDefault : `Default: ${defaultValue}.`,
    aliases.length > 0 && `Same as ${aliases.map(formatFlag).join(" or ")}.`,
  ]
    .filter(Boolean)
    .join(" ");
}

const buildExamples = (examples: NonNullable<CommandHelp["recipe"]>): Block[] =>
  examples.map(([comment, commandLine]) =>
    preformatted((width) => [
      ...wrapWords(comment.split(" "), width - 4).map((line) => `  # ${line}`),
      ...wrapCommandLine(commandLine, width),
    ]),
  );

/** Breaks a long command before a flag or a pipe, with backslashes, so that it can still be pasted into a shell. */
function wrapCommandLine(commandLine: string, width: number): string[] {
  if (commandLine.length + 2 <= width) return [`  ${commandLine}`];
  const lines = wrapWords(commandLine.split(/ (?=[-|])/), width - 6);
  return lines.map((line, i) => `${i === 0 ? "  " : "    "}${line}${i < lines.length - 1 ? " \\" : ""}`);
}

function wrapWords(words: readonly string[], width: number): string[] {
  const lines: string[] = [];
  for (const word of words) {
    const joined = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && joined.length <= width) lines[lines.length - 1] = joined;
    else lines.push(word);
  }
  return lines;
}
