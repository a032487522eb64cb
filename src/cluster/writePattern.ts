import type { PresetDefaultsTracker } from "../input/presets/defaultsTracker.js";
import { DAY, HOUR, MINUTE, MONTH } from "../input/units/timeConstants.js";
import { range, sum, sumBy } from "../kernel/collections.js";

/** How writes are spread over the busiest day of the year: its periods in order, with rates as multiples of the average. */
export type WritePattern = readonly { readonly seconds: number; readonly rate: number }[];

/** The fields of a scenario that say when it writes. */
export interface WritePatternFields {
  readonly pattern?:
    | { readonly hours?: readonly number[] | undefined; readonly months?: readonly number[] | undefined }
    | undefined;
  readonly needs?:
    | {
        readonly data?: { readonly writePeak?: number | undefined } | undefined;
        readonly services?: readonly { readonly peak?: number | undefined }[] | undefined;
      }
    | undefined;
}

/** Returns the worst day with this peak: all its writes come in one stretch at that rate. */
export const concentrateWrites = (peak: number): WritePattern => [
  { seconds: DAY / peak, rate: peak },
  { seconds: DAY - DAY / peak, rate: 0 },
];

const divideByMean = (values: readonly number[]): number[] =>
  values.map((value) => (value * values.length) / (sum(values) || 1));

/** Returns the peak that a scenario states for its writes, or else for a load that has no hourly pattern. */
export function readStatedWritePeak({
  pattern,
  needs,
}: Pick<WritePatternFields, "needs"> & { readonly pattern?: { readonly hours?: unknown } | undefined }):
  | number
  | undefined {
  const ofLoads = pattern?.hours ? [] : (needs?.services ?? []).flatMap(({ peak }) => peak ?? []);
  return needs?.data?.writePeak ?? (ofLoads.length > 0 ? Math.max(...ofLoads) : undefined);
}

/** Resolves when a scenario writes: at its stated peak, or like its load, or else in office hours. */
export function resolveWritePattern(document: WritePatternFields, defaults: PresetDefaultsTracker): WritePattern {
  const { hours, months = [1] } = document.needs?.data?.writePeak === undefined ? (document.pattern ?? {}) : {};
  const day = hours
    ? divideByMean(hours).map((rate) => ({ seconds: HOUR, rate }))
    : concentrateWrites(readStatedWritePeak(document) ?? defaults.count("needs.data.writePeak", "recovery.writePeak"));
  const season = Math.max(...divideByMean(months));
  return day.map(({ seconds, rate }) => ({ seconds, rate: rate * season }));
}

/** Returns the highest rate of writes, as a multiple of the average. */
const findWritePeak = (pattern: WritePattern): number => Math.max(...pattern.map(({ rate }) => rate));

/** Returns what is written from the start of the pattern until a time, in seconds of average writes. */
function sumWritesUntil(pattern: WritePattern, time: number): number {
  const days = Math.floor(time / DAY);
  let left = time - days * DAY;
  return sumBy(pattern, ({ seconds, rate }) => {
    const today = Math.min(seconds, left);
    left -= today;
    return rate * (days * seconds + today);
  });
}

/** Returns the most that is written in any window of this length, in seconds of average writes. */
export function findMostWrites(pattern: WritePattern, window: number): number {
  const changes = pattern.map((_, i) => sumBy(pattern.slice(0, i), ({ seconds }) => seconds));
  // The busiest window starts or ends where the rate changes.
  const starts = changes.flatMap((time) => [time, time + DAY - (window % DAY)]);
  return Math.max(...starts.map((start) => sumWritesUntil(pattern, start + window) - sumWritesUntil(pattern, start)));
}

/** The queue of a link, in seconds. */
export interface LinkBacklog {
  /** The age of the oldest write that waits, at each minute of the day. */
  readonly lags: readonly number[];
  /** The longest that any write waits. */
  readonly longestLag: number;
}

const MINUTES_PER_DAY = DAY / MINUTE;

/**
 * Follows the writes that wait for a link, as a fluid queue. With writes at rate r for b seconds over a link of c < r, the
 * last b·(1 − c/r) seconds of them wait at the end, and the very last arrives b·(r/c − 1) seconds late. Returns undefined
 * if the link carries the peak.
 * @param capacity the speed of the link as a multiple of the average writes; above 1.
 */
export function findLinkBacklog(pattern: WritePattern, capacity: number): LinkBacklog | undefined {
  if (capacity * (1 + 1e-9) >= findWritePeak(pattern)) return undefined;
  // A link that cannot carry the busiest day falls behind for a month.
  const speed = Math.max(capacity, sumWritesUntil(pattern, DAY) / DAY);
  const ofSeason = MONTH * (1 - capacity / speed);
  const written = range(2 * MINUTES_PER_DAY + 1).map((minute) => sumWritesUntil(pattern, minute * MINUTE));
  const lags: number[] = [];
  let sent = 0;
  let oldest = 0;
  let longestQueue = 0;
  for (let minute = 1; minute < written.length; minute++) {
    sent = Math.min(written[minute]!, sent + speed * MINUTE);
    while (oldest < minute && written[oldest + 1]! <= sent) oldest++;
    // The first day only leaves its queue to the second.
    if (minute <= MINUTES_PER_DAY) continue;
    const sentPart = oldest < minute ? (sent - written[oldest]!) / (written[oldest + 1]! - written[oldest]!) : 0;
    lags.push(ofSeason + (minute - oldest - sentPart) * MINUTE);
    longestQueue = Math.max(longestQueue, written[minute]! - sent);
  }
  return { lags, longestLag: ofSeason + longestQueue / speed };
}

/** How writes may use a link. */
export interface LinkUtilization {
  /** The share of its speed that the average writes may take. The rest is for the first copy and for catching up. */
  readonly max: number;
  readonly pattern: WritePattern;
}

/** Returns the speed of a link that keeps up at all times, as a multiple of the average writes. */
export const findCapacityNeeded = ({ max, pattern }: LinkUtilization): number =>
  Math.max(1 / max, findWritePeak(pattern));
