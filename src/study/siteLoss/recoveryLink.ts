import type { ClusterDesign } from "../../architectures/architecture.js";
import { findRestoreSourceAfterLoss } from "../../cluster/backupSchedule.js";
import {
  findBacklog,
  findFirstCopyTime,
  hasNoRoomForFirstCopy,
  isSaturated,
  type LinkLoad,
  readSentShare,
  readStatedLinkSpeed,
} from "../../cluster/linkLoad.js";
import { findCapacityNeeded } from "../../cluster/writePattern.js";
import { DAY, HOUR } from "../../input/units/timeConstants.js";
import { minBy } from "../../kernel/collections.js";
import type { SlowLink } from "../../objectives/siteLoss/siteLossOutcome.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";

/** The link that carries a design's writes or backups to another site. */
export interface RecoveryLink {
  /** The average rate of the writes, and the speed of the link. */
  readonly averageBitsPerSecond: number;
  readonly bitsPerSecond: number;
  /** The seconds that the first full copy takes, beside the writes. */
  readonly firstCopyTime: number;
  /** The price of a link that is sized for the writes, as a multiple of the price `siteLine`, which is for 1 Gbit/s. */
  readonly priceFactor: number;
}

/**
 * The ports that a link is made of, with prices relative to 1 Gbit/s. Ports of AWS Direct Connect cost $0.03 an hour for
 * 50 Mbit/s, $0.30 for 1 Gbit/s and $2.25 for 10 Gbit/s (list prices, as quoted by c3x.dev).
 */
const PORTS = [
  { bitsPerSecond: 1e10, price: 7.5 },
  { bitsPerSecond: 1e9, price: 1 },
  { bitsPerSecond: 5e7, price: 0.1 },
] as const;

/** No slower link is offered. */
const MIN_BITS_PER_SECOND = 1e8;

/** The price list's link between sites that both have nodes. */
const SITE_LINE_BITS_PER_SECOND = 1e9;

/** Finds the cheapest link that has at least this many bits per second. */
export const findCheapestLink = (needed: number): Pick<RecoveryLink, "bitsPerSecond" | "priceFactor"> =>
  minBy(
    PORTS.map((port) => {
      const count = Math.ceil(Math.max(MIN_BITS_PER_SECOND, needed) / port.bitsPerSecond - 1e-9);
      return { bitsPerSecond: count * port.bitsPerSecond, priceFactor: Math.round(10 * count * port.price) / 10 };
    }),
    (link) => link.priceFactor,
  );

type StoredDesign = Pick<ClusterDesign, "buys" | "recoveryPoint">;

/** Returns the bytes of data of all services of a design, counting each service's once. */
export function sumDataSize({ spec, state }: Scenario, { buys, recoveryPoint }: StoredDesign): number {
  if (state === "stateless") return 0;
  // On shared storage each copy belongs to another service.
  return spec.backup.data.size * (recoveryPoint === "shared" ? buys.dataCopies : 1);
}

/** Returns the average bytes per second that a design sends to another site: its writes or its daily change, after data reduction. */
export const findSentRate = (scenario: Scenario, design: StoredDesign): number =>
  scenario.state === "stateless"
    ? 0
    : readSentShare(scenario) *
      (scenario.needs?.data?.writeRate ?? (sumDataSize(scenario, design) * scenario.siteLoss.dailyChange) / DAY);

const describeLoad = (scenario: Scenario, design: StoredDesign): LinkLoad => ({
  averageBitsPerSecond: 8 * findSentRate(scenario, design),
  sentBytes: readSentShare(scenario) * sumDataSize(scenario, design),
  utilization: { max: scenario.siteLoss.linkUtilization, pattern: scenario.spec.backup.data.writePattern },
});

/** Counts the links between sites that exist already, and so are not bought. */
export const countOwnedLinks = (scenario: Scenario): number => Number(readStatedLinkSpeed(scenario) !== undefined);

/**
 * Describes the link that a scenario states, if the copy at the other site falls behind on it.
 * @param carries whether writes cross it as they come, or with the backups.
 */
export function findSlowLink(
  scenario: Scenario,
  design: StoredDesign,
  carries: "writes" | "backups",
): SlowLink | undefined {
  const bitsPerSecond = readStatedLinkSpeed(scenario);
  if (bitsPerSecond === undefined || scenario.state === "stateless") return undefined;
  const load = describeLoad(scenario, design);
  const link = { bitsPerSecond, averageBitsPerSecond: load.averageBitsPerSecond };
  if (isSaturated(load, bitsPerSecond) || hasNoRoomForFirstCopy(load, bitsPerSecond)) return { ...link, delay: null };
  const isContinuous = carries === "writes" || findRestoreSourceAfterLoss(scenario.spec.backup).from !== "backup";
  const delay = isContinuous ? findBacklog(load, bitsPerSecond) : findBackupDelay(scenario, design);
  return delay > 0 ? { ...link, delay } : undefined;
}

/** No link is sized to carry a backup in less time. */
export const MIN_BACKUP_WINDOW = HOUR;

/** Returns the bits that change in this many seconds, if backups carry them to the other site; otherwise 0. */
const countBackupBits = (scenario: Scenario, design: StoredDesign, seconds: number): number =>
  scenario.siteLoss.recovery.strategy === "restore"
    ? 8 * Math.min(readSentShare(scenario) * sumDataSize(scenario, design), findSentRate(scenario, design) * seconds)
    : 0;

/** Returns the seconds by which the newest copy arrives at the other site later than it would be complete on site. */
export function findBackupDelay(scenario: Scenario, design: StoredDesign): number {
  const { from, every, takes } = findRestoreSourceAfterLoss(scenario.spec.backup);
  const transfer = countBackupBits(scenario, design, every) / sizeRecoveryLink(scenario, design).bitsPerSecond;
  return from === "backup" ? Math.max(0, transfer - takes) : 0;
}

/**
 * Finds the cheapest link that carries a design's writes at their peak, so that no replica falls behind, and a day's changes in the time
 * that a backup takes. It does not depend on the backup interval, so tuning that never lowers a price. A stated link keeps its speed.
 * @param spansSites true for the link between sites that both have nodes, which carries no backups.
 */
export function sizeRecoveryLink(scenario: Scenario, design: StoredDesign, spansSites = false): RecoveryLink {
  const load = describeLoad(scenario, design);
  const { averageBitsPerSecond, utilization } = load;
  const { takes } = scenario.spec.backup;
  const window = Math.max(MIN_BACKUP_WINDOW, takes);
  const needed = Math.max(
    averageBitsPerSecond * findCapacityNeeded(utilization),
    spansSites ? SITE_LINE_BITS_PER_SECOND : countBackupBits(scenario, design, DAY) / window,
  );
  const { bitsPerSecond: sized, priceFactor } = findCheapestLink(needed);
  const bitsPerSecond = readStatedLinkSpeed(scenario) ?? sized;
  const firstCopyTime = findFirstCopyTime(load, bitsPerSecond) ?? Number.POSITIVE_INFINITY;
  return { averageBitsPerSecond, bitsPerSecond, firstCopyTime, priceFactor };
}
