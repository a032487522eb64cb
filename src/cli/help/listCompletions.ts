import yargs from "yargs";
import { listArchitectureNames } from "../../architectures/registry.js";
import { PLATFORM_REGISTRY } from "../../platforms/registry.js";
import { HOSTING_ENVIRONMENT_NAMES } from "../../scenario/environment/environmentSchema.js";
import { SCOPES } from "../../scenario/environment/scope.js";
import { COMMAND_NAMES, isCommandName, loadCommand } from "../commandRegistry.js";
import { COMMAND_HELP } from "./commandHelp.js";
import { describeCommandFlags } from "./flagCatalog.js";

/** The usual values of flags that the scenario parser validates, and that therefore have no choices in yargs. */
const SCENARIO_FLAG_VALUES: Readonly<Record<string, readonly string[]>> = {
  arch: listArchitectureNames(() => true),
  platform: Object.keys(PLATFORM_REGISTRY),
  environment: HOSTING_ENVIRONMENT_NAMES,
  scope: SCOPES,
  state: ["stateless", "stateful"],
  standby: ["hot", "warm", "cold"],
  clients: ["both", "majority"],
  witness: ["node", "disk", "cloud"],
};

/**
 * Lists the completions of a command line, for the script that `hasim completion` prints. If there are none, the shell
 * completes a file name.
 * @param words the program's name and its arguments. The last one is being completed, and may be empty.
 */
export async function listCompletions([, ...args]: readonly string[]): Promise<string[]> {
  const name = args[0];
  const current = args.at(-1) ?? "";
  const parser = yargs().help(false).version(false);
  if (args.length <= 1 || (name === "help" && args.length === 2)) {
    for (const command of COMMAND_NAMES) parser.command(command, COMMAND_HELP[command].summary);
    if (args.length <= 1) parser.command("help", "Show the help of a command").command("version", "Show the version");
    // Yargs would take a complete name for the command itself, and go on to its flags.
    return (await parser.getCompletion([""])).filter((entry) => entry.startsWith(current));
  }
  if (!isCommandName(name)) return [];
  const flags = describeCommandFlags(await loadCommand(name));
  for (const { key, names, description, choices, isPositional } of flags) {
    const values = choices.length > 0 ? choices : SCENARIO_FLAG_VALUES[key];
    if (isPositional && values && args.length === 2 && !current.startsWith("-"))
      return values.filter((value) => value.startsWith(current));
    // Other names are not offered, but their values are.
    for (const [i, flag] of isPositional ? [] : names.entries())
      parser.option(flag, { describe: description, hidden: i > 0, ...(values && { choices: values }) });
  }
  parser.options({
    help: { describe: "Show the examples and common flags." },
    "help-all": { describe: "Show all flags." },
  });
  // Yargs omits flags that are already on the line, but some may be repeated.
  if (current.startsWith("-")) return (await parser.getCompletion(["--"])).filter((entry) => entry.startsWith(current));
  return (await parser.getCompletion(args.slice(1).slice(-2))).filter((entry) => !entry.startsWith("-"));
}
