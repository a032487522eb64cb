// What is plausible in a field. A range only decides between the readings of a text, and limits no value.

import type { PlausibleRange } from "./plausibleReadings.js";
import { DAY, HOUR, MINUTE, YEAR } from "./timeConstants.js";

const between = (kind: string, min: number, max: number): PlausibleRange => ({ kind, min, max });

/** Lifetimes and planning horizons. The lower limit is above 1,000 hours, because `171.464h` is a German data sheet's MTBF. */
export const LONG_TIMES = between("duration", 42 * DAY, 100_000 * YEAR);
/** Waits that last from minutes to months, such as for a delivery. */
export const WAITS = between("duration", 15 * MINUTE, YEAR);
const BACKUP_INTERVALS = between("duration", 2 * MINUTE, YEAR);
const FAILOVER_TIMES = between("duration", 0, HOUR);
const TIMEOUTS = between("duration", 0, 10 * MINUTE);

/** Shares that are near 100%, where a bare `1` cannot mean 1%. */
export const LARGE_SHARES = between("percentage", 0.1, 1);
export const HOST_STORAGE = between("data size", 100e9, 999e12);
export const START_RATES = between("rate", 1 / HOUR, 10);

/** One side of an exchange rate, which is worth about a dollar. */
export const EXCHANGE_AMOUNTS = between("amount of money", 0.005, 100);
export const POWER_PRICES = between("amount of money", 0, 5);
export const SERVER_RENTS = between("amount of money per unit of time", 0.001 / HOUR, 999 / HOUR);

/** The ranges of a scenario's keys. A pattern matches the end of a path, or of its part above a distribution. */
const RANGES_BY_KEY: readonly (readonly [keys: string, range: PlausibleRange])[] = [
  ["mtbf|siteLossEvery|horizon|^warmup|work|retention|halfLife|standby.test", LONG_TIMES],
  ["(failures|commonCause|tests|down|disruptions|stalls|stragglers|maintenance).every", LONG_TIMES],
  ["(corruption|silentCorruption|ransomware).every", LONG_TIMES],
  ["leadTime|reorder|dwell", WAITS],
  ["(backup|copy|immutable|immutableCopy).every", BACKUP_INTERVALS],
  ["detection|failover|restart|restartTime|startTime|reboot", FAILOVER_TIMES],
  ["heartbeat|check|settings|clients|requests|fencing|latency|latencyP99|jitter|writeWithin", TIMEOUTS],
  ["coverage|success|failoverSuccess|availability|compliance|slo|maxUtilization|minimum", LARGE_SHARES],
  ["helps|stops|takesDown|attached|idle|lost|below", LARGE_SHARES],
  ["prices.exchange", EXCHANGE_AMOUNTS],
  ["powerPrice", POWER_PRICES],
  ["instance|cloudInstance", SERVER_RENTS],
];

const PATTERNS = RANGES_BY_KEY.map(([keys, range]) => ({ pattern: new RegExp(`(?:^|\\.)(?:${keys})$`), range }));

/** Finds the range of the innermost key that has one for this kind. */
export function findRangeOfKeys(keys: readonly string[], kind: string): PlausibleRange | undefined {
  if (keys.length === 0) return undefined;
  const path = keys.join(".");
  const found = PATTERNS.find(({ pattern, range }) => range.kind === kind && pattern.test(path));
  return found?.range ?? findRangeOfKeys(keys.slice(0, -1), kind);
}
