import { DAY, HOUR, YEAR } from "../input/units/timeConstants.js";
import { range } from "../kernel/collections.js";
import { memoize } from "../kernel/memoize.js";
import {
  findCapacityNeeded,
  findLinkBacklog,
  findMostWrites,
  type LinkUtilization,
  type WritePattern,
} from "./writePattern.js";

/** What crosses the link to another site, after any data reduction. Speeds are in bits per second. */
export interface LinkLoad {
  /** The average rate of all changes. */
  readonly averageBitsPerSecond: number;
  /** The bytes of one full copy. */
  readonly sentBytes: number;
  readonly utilization: LinkUtilization;
}

/** A link and what crosses it. */
export interface LoadedLink {
  readonly load: LinkLoad;
  readonly speed: number;
}

type LinkFields = {
  readonly needs?:
    | { readonly data?: Partial<Record<"link" | "reduction", number | undefined>> | undefined }
    | undefined;
};

/** Returns the share of the data that is left to send after compression and deduplication. */
export const readSentShare = ({ needs }: LinkFields): number => 1 - (needs?.data?.reduction ?? 0);

/** Returns the bits per second of the link that exists, if a scenario states one. */
export const readStatedLinkSpeed = ({ needs }: LinkFields): number | undefined =>
  needs?.data?.link && 8 * needs.data.link;

const findLongestLag = memoize(
  (pattern: WritePattern) => memoize((capacity: number) => findLinkBacklog(pattern, capacity)?.longestLag ?? 0),
  new WeakMap(),
);

/** Returns the greatest age of the newest data that has crossed a link, while later writes wait for it. */
export const findBacklog = ({ averageBitsPerSecond, utilization }: LinkLoad, speed: number): number =>
  findLongestLag(utilization.pattern)(speed / averageBitsPerSecond);

/** Whether the changes pile up without end. */
export const isSaturated = ({ averageBitsPerSecond }: LinkLoad, speed: number): boolean =>
  speed <= averageBitsPerSecond;

/** Returns the seconds until all data has crossed a link once, beside the changes; null if it never has. */
export const findFirstCopyTime = (load: LinkLoad, speed: number): number | null =>
  isSaturated(load, speed) ? null : (8 * load.sentBytes) / (speed - load.averageBitsPerSecond);

/** Whether the changes leave so little of a link that no copy would exist for half a year. */
export const hasNoRoomForFirstCopy = (load: LinkLoad, speed: number): boolean =>
  speed * load.utilization.max < load.averageBitsPerSecond && (findFirstCopyTime(load, speed) ?? 0) > YEAR / 2;

/** Returns the bits that backups send for some seconds of average writes. Each backup sends a block only once. */
const countChangedBits = ({ averageBitsPerSecond, sentBytes }: LinkLoad, seconds: number, backups = 1): number =>
  Math.min(backups * 8 * sentBytes, averageBitsPerSecond * seconds);

/** Backups more often than every second are followed for less than a day. */
const countBackupsInDay = (every: number): number => Math.ceil(DAY / Math.max(1, every));

const listBusiestWrites = memoize(
  (pattern: WritePattern) =>
    memoize((every: number) =>
      range(countBackupsInDay(every), 1).map((count) => findMostWrites(pattern, count * every)),
    ),
  new WeakMap(),
);

/** Returns the most that `get` gives for the busiest backup, the busiest two in a row, and so on up to those of a day. */
const maximizeOverBursts = (load: LinkLoad, every: number, get: (bits: number, spread: number) => number): number =>
  listBusiestWrites(load.utilization.pattern)(every).reduce(
    (most, seconds, i) => Math.max(most, get(countChangedBits(load, seconds, i + 1), i * every)),
    0,
  );

/** Returns the longest that a backup takes to cross a link, behind those that still wait for it. */
export const findBackupDelay = (load: LinkLoad, every: number, speed: number): number =>
  maximizeOverBursts(load, every, (bits, spread) => bits / speed - spread);

/** Returns the speed at which no backup takes longer than `delay` to cross a link. */
export const findSpeedForDelay = (load: LinkLoad, every: number, delay: number): number =>
  maximizeOverBursts(load, every, (bits, spread) => bits / (delay + spread));

/** Returns the speed that carries the writes at their peak, so that no replica falls behind. */
export const findSpeedForWrites = ({ averageBitsPerSecond, utilization }: LinkLoad): number =>
  averageBitsPerSecond * findCapacityNeeded(utilization);

/**
 * Returns the speed that carries a day's changes of one system in the time that its backup takes, or in an hour. It does not
 * depend on the backup interval, so tuning that never lowers a price.
 */
export const findSpeedForBackups = (load: LinkLoad, takes: number, systems = 1): number =>
  Math.max(
    load.averageBitsPerSecond / load.utilization.max,
    countChangedBits(load, DAY) / systems / Math.max(HOUR, takes),
  );
