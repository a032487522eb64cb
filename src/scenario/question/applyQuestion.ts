import { InputError } from "../../input/diagnostics/inputError.js";
import type { ScenarioOverrides } from "../commandLineOverrides.js";
import { findFieldOfFlag } from "../overrides/flaggedFields.js";
import { findPathOutsideNeeds } from "./flagsOfKeys.js";
import type { Job } from "./keyUses.js";
import { splitQuestion } from "./splitQuestion.js";
import type { StatedKey } from "./statedKeys.js";

/** The part of a scenario that one job uses. */
export interface AppliedQuestion {
  readonly text: string;
  readonly overrides: ScenarioOverrides;
}

/** Returns the override that says the same as a key, if there is one. */
export function findOverrideOfKey({ path, flag, isOfQuestion }: StatedKey): string | undefined {
  if (path.startsWith("needs.today.")) return findFieldOfFlag(flag ?? "");
  if (!isOfQuestion) return findPathOutsideNeeds(path) ?? path;
  return /^(zones|regions|sites)$/.test(path) ? findFieldOfFlag(path) : undefined;
}

/** The flags that decide which keys a job takes, by their overrides. */
const DECIDING_FLAGS = { architecture: "arch", "platform.name": "platform", gpus: "gpus" };

/**
 * Selects what a job uses of a scenario, for a caller that takes no flags from it and follows no paths.
 * @param given the caller's own overrides, which win.
 * @param onOption handles the keys that the job takes, but that no override states. Default: they are errors.
 * @throws InputError
 */
export function applyQuestion(
  text: string,
  file: string,
  job: Job,
  given: ScenarioOverrides = {},
  onOption?: (key: StatedKey) => boolean,
): AppliedQuestion {
  const flags = Object.entries(DECIDING_FLAGS).flatMap(([path, flag]) => (path in given ? [[flag, given[path]]] : []));
  const split = splitQuestion(text, file, { job, flags: Object.fromEntries(flags), keepsTargets: true });
  const options = split.flagged.filter((key) => findOverrideOfKey(key) === undefined && !onOption?.(key));
  const message =
    "is read only by the command, from the one scenario that it is given; remove it, and pass its value separately";
  if (options.length > 0) throw new InputError(options.map((key) => split.locate(key, { message })));
  const stated = split.flagged.flatMap((key) => {
    const path = findOverrideOfKey(key);
    return path === undefined ? [] : [[path, key.yaml]];
  });
  return { text: split.text, overrides: { ...Object.fromEntries(stated), ...given } };
}
