/** The keys that hold a verdict. Under `verdicts`, every key does. */
const VERDICT_KEYS: readonly string[] = ["verdict", "predictedVerdict", "rto", "rpo"];

/** Copies a stored document with "inconclusive" for each verdict that a release before 0.9.0 called "undecided". */
export const renameOlderVerdicts = <Stored>(stored: Stored): Stored => rename(stored, false, false) as Stored;

function rename(value: unknown, isVerdict: boolean, holdsVerdicts: boolean): unknown {
  if (value === "undecided" && isVerdict) return "inconclusive";
  if (Array.isArray(value)) return value.map((item) => rename(item, false, false));
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [
      key,
      rename(item, holdsVerdicts || VERDICT_KEYS.includes(key), key === "verdicts"),
    ]),
  );
}
