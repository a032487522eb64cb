// How long tiers wait for their starts and for people.

/** What all tiers share in a recovery. Each may be +Infinity. */
export interface RecoveryLimits {
  /** The bytes per second of all restores. */
  readonly restoreRate: number;
  /** The systems that are started per second. */
  readonly startRate: number;
  /** How many work at any time. */
  readonly people: number;
}

/** What one tier asks of them. */
export interface TierWork {
  readonly starts: number;
  /** One person's mean time for it; 0 if it needs none. */
  readonly checkTime: number;
}

/** The systems to start, and the tiers that need a person. */
export interface Backlog {
  readonly starts: number;
  readonly checks: number;
}

/** Returns for each tier the backlog of those ahead of it in an order, and that with its own work. */
export function accumulateBacklog(
  order: readonly number[],
  work: readonly TierWork[],
): Record<"ahead" | "through", Backlog[]> {
  const ahead: Backlog[] = [];
  const through: Backlog[] = [];
  let backlog: Backlog = { starts: 0, checks: 0 };
  for (const tier of order) {
    ahead[tier] = backlog;
    backlog = {
      starts: backlog.starts + work[tier]!.starts,
      checks: backlog.checks + Math.sign(work[tier]!.checkTime),
    };
    through[tier] = backlog;
  }
  return { ahead, through };
}

/**
 * Delays each of `times` until people have, after an event, dealt with the tiers ahead, in whole rounds that they share evenly.
 * @param checks a sample of one tier's time. The tiers ahead take successive values of it, beginning at `first`.
 */
export function waitForChecks(
  times: Float64Array,
  event: Float64Array,
  checks: Float64Array,
  ahead: number,
  people: number,
  first: number,
): void {
  const count = ahead - (ahead % people);
  const { length } = checks;
  let total = 0;
  for (let i = 0; i < count; i++) total += checks[(first + i) % length]!;
  let leaving = first % length;
  let entering = (first + count) % length;
  for (let i = 0; i < length; i++) {
    times[i] = Math.max(times[i]!, event[i]! + total / people);
    total += checks[entering]! - checks[leaving]!;
    if (++entering === length) entering = 0;
    if (++leaving === length) leaving = 0;
  }
}

/** The seconds after the beginning of a tier's restore at which earlier restores leave it its first start, and a person. */
export interface Turn {
  readonly start: number;
  readonly person: number;
}

/** Creates a queue of restored tiers, first come first served and with mean times (Lindley's recursion). Each call adds a tier and its transfer time. */
export function createRestoreQueue({ startRate, people }: RecoveryLimits): (work: TierWork, transfer: number) => Turn {
  const checked: number[] = [];
  let loaded = 0;
  let started = 0;
  return ({ starts, checkTime }, transfer) => {
    const free = checked[checked.length - people] ?? 0;
    const turn = { start: started - loaded, person: Math.max(0, free - loaded) };
    loaded += transfer;
    started = Math.max(loaded, started + starts / startRate);
    checked.push(Math.max(started, free) + checkTime);
    return turn;
  };
}
