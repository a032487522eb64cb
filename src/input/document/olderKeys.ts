/**
 * The names that earlier releases gave to keys of a scenario, by their current names. Input may still use them. The
 * scenarios that hasim writes have the current names, but the ids of presets keep the older ones: `failures.os.life`.
 */
export const OLDER_KEYS: ReadonlyMap<string, string> = new Map([
  ["mtbf", "life"],
  ["mttr", "repair"],
  ["failover", "takeover"],
  ["distribution", "law"],
]);

const CURRENT_KEYS: ReadonlyMap<string, string> = new Map([...OLDER_KEYS].map(([current, older]) => [older, current]));

export const isOlderKey = (key: string): boolean => CURRENT_KEYS.has(key);

/** Returns `mtbf` for `life`, and so on for each older key. Returns any other word unchanged. */
export const toCurrentKey = (key: string): string => CURRENT_KEYS.get(key) ?? key;
