const OLDER_METHOD_NAMES: ReadonlyMap<string, string> = new Map([
  ["crude", "monte-carlo"],
  ["accelerated", "rare-event"],
]);

/** Translates the name of a method in a stored question or shard to the one that `--method` takes. */
export const migrateMethodName = (name: string): string => OLDER_METHOD_NAMES.get(name.toLowerCase()) ?? name;
