// How the command and the library take the keys of a question in place of flags.

import { findOverrideOfKey } from "./applyQuestion.js";
import type { Job } from "./keyUses.js";
import type { StatedKey } from "./statedKeys.js";

/** Checks whether a key holds the paths of tables. */
export const namesTables = ({ path }: Pick<StatedKey, "path">): boolean =>
  /^tables\.(inventory|load|quotes|tiers|applications|restores|outages|measured)$/.test(path);

/** Checks whether a key names what is planned for: an inventory, or a history of load. */
export const isSubjectTable = ({ path }: StatedKey): boolean => path === "tables.inventory" || path === "tables.load";

/** Checks whether the stated columns or sheets may be those of a table that the job does not take. */
export const namesOtherTables = (keys: readonly StatedKey[], taken: readonly StatedKey[]): boolean =>
  keys.some((key) => namesTables(key) && !taken.includes(key)) &&
  taken.some(({ path }) => /^tables\.(columns|sheet)$/.test(path));

/** Returns the flag by which a job takes a key, without its dashes. */
export const findFlagForJob = ({ flag }: StatedKey, job: Job): string | undefined =>
  job === "plan" && flag === "sites" ? "max-sites" : flag;

/** Returns the value of `--set` that states a key. Undefined for a key that only a question has. */
export function toSetting(key: StatedKey, job: Job): string | undefined {
  if (key.isOfQuestion) return undefined;
  const path = job === "plan" ? key.path : findOverrideOfKey(key);
  return path && `${path.replace(/^platform\.settings\.|\\/g, "")}=${key.yaml}`;
}
