import { findChoice } from "../../jobs/question/flagValues.js";

/** Defines a flag that takes one of `choices`, in any spelling. */
export const choiceFlag = <W extends string>(choices: readonly W[]) => ({
  choices,
  coerce: (raw: unknown): unknown => findChoice(choices, raw) ?? raw,
});

/** Defines a flag that takes a string, with its group and description in the help. */
export const stringFlag = (group: string, describe: string) =>
  ({ type: "string", requiresArg: true, group, describe }) as const;
/** Defines a boolean flag, with its group and description in the help. */
export const booleanFlag = (group: string, describe: string) => ({ type: "boolean", group, describe }) as const;

/** Defines `--set`, in a group of the help. */
export const setFlag = (group: string) =>
  stringFlag(
    group,
    "Set any key of a scenario or any default, such as recovery.declare=3m, a platform setting, such as heartbeat=200ms, or a key of a stack, such as database.nodes=3. Can be repeated.",
  );

/** Lists the flags of the command being parsed. It calls `getOptions`, which yargs' types omit. */
export const listKnownFlags = (cli: unknown): string[] =>
  Object.keys((cli as { getOptions(): { key: object } }).getOptions().key);

export interface FlagKinds {
  /** The flags that take no value. */
  readonly switches: readonly string[];
  /** The flags that have a value even if they are not given. */
  readonly defaulted: readonly string[];
}

/** Sorts the flags of the command being parsed. */
export function listFlagKinds(cli: unknown): FlagKinds {
  const options = (cli as { getOptions(): { boolean: string[]; default: object } }).getOptions();
  return { switches: options.boolean, defaulted: Object.keys(options.default) };
}
