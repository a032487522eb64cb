/** Health checks of which `misses` in a row must fail. Times are in seconds. */
interface HealthChecks {
  /** The time from the end of one check to the start of the next. */
  readonly every: number;
  readonly misses: number;
  /** How long a check takes to fail: its timeout if nothing answers, or 0 if it is refused. */
  readonly timeout: number;
  /** If true, `every` is measured from start to start, and a check that takes longer delays the next. */
  readonly fixedRate?: boolean | undefined;
}

/** Returns the seconds from the start of the first failing check to the end of the last. */
export const timeToFailHealthChecks = ({ every, misses, timeout, fixedRate }: HealthChecks): number =>
  (misses - 1) * (fixedRate ? Math.max(every, timeout) : every + timeout) + timeout;
