import yargs from "yargs";
import { loadPresetCatalog } from "../../api/presetCatalog.js";
import { expandPresetPlaceholders } from "../../input/presets/catalog.js";
import { FAIL_ON_CONDITIONS } from "../checkGate.js";
import { type Command, withCommandFlags } from "../command.js";
import { listFlagNames } from "../flags/flagAliases.js";
import { listOutputFormats, OUTPUT_FORMATS } from "../flags/formatFlag.js";

/** A flag or positional argument, as a command defines it. */
export interface FlagDescription {
  /** The name that handlers use, and that help and messages show. */
  readonly key: string;
  /** All its names, `key` first. */
  readonly names: readonly string[];
  readonly description: string;
  readonly group: string;
  readonly isPositional: boolean;
  readonly takesValue: boolean;
  /** The values that it accepts. Empty if it accepts any. */
  readonly choices: readonly string[];
  readonly defaultValue: unknown;
}

/** The methods of a parser that return its definitions. Yargs' types omit them. */
interface ParserDefinitions {
  getOptions(): {
    key: Record<string, true>;
    boolean: string[];
    choices: Record<string, string[]>;
    default: Record<string, unknown>;
  };
  getGroups(): Record<string, string[]>;
  getInternalMethods(): { getUsageInstance(): { getDescriptions(): Record<string, string | undefined> } };
}

/** The values of flags that hasim parses itself, and that therefore have no choices in yargs. */
const HANDLER_CHOICES = new Map<string, readonly string[]>([["fail-on", FAIL_ON_CONDITIONS]]);

/** Lists a command's positional arguments and flags, in the order of their definition. */
export function describeCommandFlags(command: Command): FlagDescription[] {
  const parser = withCommandFlags(yargs().help(false).version(false), command) as unknown as ParserDefinitions;
  const options = parser.getOptions();
  const groups = Object.entries(parser.getGroups());
  const descriptions = parser.getInternalMethods().getUsageInstance().getDescriptions();
  const positionals: readonly string[] = command.command.match(/(?<=[[<])\w+/g) ?? [];
  return Object.keys(options.key).map((key) => ({
    key,
    names: listFlagNames(key),
    description: expandPresetPlaceholders(descriptions[key] ?? "", loadPresetCatalog()),
    // A flag that a command redefines is in two groups.
    group: groups.findLast(([, keys]) => keys.includes(key))?.[0] ?? "Other:",
    isPositional: positionals.includes(key),
    takesValue: !options.boolean.includes(key),
    choices:
      key === "format"
        ? listOutputFormats(command.command)
        : (HANDLER_CHOICES.get(key) ?? [...new Set(options.choices[key])]),
    defaultValue: key === "format" ? OUTPUT_FORMATS[0] : options.default[key],
  }));
}
