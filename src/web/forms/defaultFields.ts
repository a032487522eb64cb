// The fields for the defaults that an answer names.
import type { Caveat } from "../../report/answer/answer.js";
import type { Field, Form } from "./field.js";
import { FLAGGED_DEFAULTS } from "./jobFields.js";

/** In a form, the value for `--set KEY` has this before its key. */
export const SET_NAME_PREFIX = "set:";
/** In overrides, it has this. */
export const SET_PATH_PREFIX = "platform.settings.";

/** Returns the key that a field gives to `--set`; undefined if it has a flag of its own. */
export const getSetKey = (name: string): string | undefined =>
  name.startsWith(SET_NAME_PREFIX) ? name.slice(SET_NAME_PREFIX.length) : undefined;

/** Finds the field of a default by its name in a form. */
export function findDefaultField(name: string): Field | undefined {
  const key = getSetKey(name);
  return key === undefined
    ? FLAGGED_DEFAULTS.find((field) => field.name === name)
    : { name, label: key, path: SET_PATH_PREFIX + key };
}

/** Lists the fields for the defaults that these caveats name, each with the command's example as its hint. */
export const listNamedDefaults = (caveats: readonly Pick<Caveat, "setWith">[]): Field[] =>
  caveats.flatMap(({ setWith: [flag = "", value = ""] = [] }) => {
    const at = flag === "--set" ? value.indexOf("=") : -1;
    const field = findDefaultField(at < 0 ? flag.slice("--".length) : SET_NAME_PREFIX + value.slice(0, at));
    return field ? { ...field, hint: `such as ${value.slice(at + 1)}` } : [];
  });

/** Lists the fields for the defaults that a form states beyond the usual fields of its tab. */
export const listStatedDefaults = (usual: readonly Field[], form: Form): Field[] =>
  Object.keys(form)
    .filter((name) => form[name].trim() && !usual.some((field) => field.name === name))
    .flatMap((name) => findDefaultField(name) ?? []);

export const withStatedDefaults = (usual: readonly Field[], form: Form): Field[] => [
  ...usual,
  ...listStatedDefaults(usual, form),
];
