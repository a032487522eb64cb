import { listEntries } from "../kernel/collections.js";

/** The keys that hold a verdict. Under `verdicts`, every key does. */
const VERDICT_KEYS: readonly string[] = ["verdict", "predictedVerdict", "rto", "rpo"];

/** Returns a stored document with "inconclusive" for each verdict that a release before 0.9.0 called "undecided". */
export const renameOlderVerdicts = <Stored>(stored: Stored): Stored => rename(stored, false, false) as Stored;

/** Copies only the objects that change. */
function rename(value: unknown, isVerdict: boolean, holdsVerdicts: boolean): unknown {
  if (value === "undecided" && isVerdict) return "inconclusive";
  const changed = listEntries(value).flatMap(([key, item]) => {
    const renamed = rename(item, holdsVerdicts || VERDICT_KEYS.includes(key), key === "verdicts");
    return Object.is(renamed, item) ? [] : [[key, renamed]];
  });
  if (changed.length === 0) return value;
  return Object.assign(Array.isArray(value) ? [...value] : { ...Object(value) }, Object.fromEntries(changed));
}
