import { deterministic } from "../../../kernel/distributions/deterministic.js";
import type { Distribution } from "../../../kernel/distributions/distribution.js";
import { uniform } from "../../../kernel/distributions/uniform.js";

/** The timing of a client's retries until one succeeds. */
export interface RetryBackoff {
  /**
   * Time from the fault to the first attempt after it. Uniform over the first wait, because clients are not
   * synchronized.
   */
  readonly phase: Distribution;
  /**
   * Time from the start of the k-th failed attempt to the start of the next. The last entry applies to all later
   * attempts.
   */
  readonly waits: readonly Distribution[];
}

interface BackoffOptions {
  /** The first wait, in seconds. Must be positive. */
  readonly first: number;
  /** The cap on the wait, which doubles after each attempt. */
  readonly max: number;
  /** Each wait is multiplied by a factor drawn uniformly from 1 − jitter to 1 + jitter. Between 0 and 1. */
  readonly jitter: number;
  /** Seconds that an attempt takes to fail. */
  readonly attemptTime: number;
}

/**
 * Creates an exponential backoff with factor 2, as used by TCP, Kafka and the Redis clients. With `max` = `first` and
 * no jitter, attempts come at a fixed interval, and the first one after an independent moment is U(0, interval) later.
 */
export function createExponentialBackoff({ first, max, jitter, attemptTime }: BackoffOptions): RetryBackoff {
  const waits: Distribution[] = [];
  for (let wait = first; ; wait = Math.min(max, 2 * wait)) {
    waits.push(jitteredDelay(wait, jitter, attemptTime));
    if (wait === max) return { phase: uniform({ from: 0, to: first + attemptTime }), waits };
  }
}

function jitteredDelay(wait: number, jitter: number, attemptTime: number): Distribution {
  if (jitter === 0) return deterministic({ value: attemptTime + wait });
  return uniform({ from: attemptTime + wait * (1 - jitter), to: attemptTime + wait * (1 + jitter) });
}

/** Returns the wait after attempt `k`, counted from 0. */
export const getBackoffDelay = ({ waits }: RetryBackoff, k: number): Distribution =>
  waits[Math.min(k, waits.length - 1)]!;
