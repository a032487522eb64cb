import { deterministic } from "../../../kernel/distributions/deterministic.js";
import type { Law } from "../../../kernel/distributions/law.js";
import { uniform } from "../../../kernel/distributions/uniform.js";

/** The timing of a client's retries until one succeeds. */
export interface Backoff {
  /**
   * Time from the fault to the first attempt after it. Uniform over the first wait, because clients are not
   * synchronized.
   */
  readonly phase: Law;
  /**
   * Time from the start of the k-th failed attempt to the start of the next. The last entry applies to all later
   * attempts.
   */
  readonly waits: readonly Law[];
}

interface Waits {
  /** The first wait, in seconds. Must be positive. */
  readonly first: number;
  /** The cap on the wait, which doubles after each attempt. */
  readonly most: number;
  /** Each wait is multiplied by a factor drawn uniformly from 1 − jitter to 1 + jitter. Between 0 and 1. */
  readonly jitter: number;
  /** Seconds that an attempt takes to fail. */
  readonly vain: number;
}

/**
 * Creates an exponential backoff with factor 2, as used by TCP, Kafka and the Redis clients. With `max` = `first` and
 * no jitter, attempts come at a fixed interval, and the first one after an independent moment is U(0, interval) later.
 */
export function backoff({ first, most, jitter, vain }: Waits): Backoff {
  const waits: Law[] = [];
  for (let wait = first; ; wait = Math.min(most, 2 * wait)) {
    waits.push(jittered(wait, jitter, vain));
    if (wait === most) return { phase: uniform({ from: 0, to: first + vain }), waits };
  }
}

function jittered(wait: number, jitter: number, vain: number): Law {
  if (jitter === 0) return deterministic({ value: vain + wait });
  return uniform({ from: vain + wait * (1 - jitter), to: vain + wait * (1 + jitter) });
}

/** Returns the wait after attempt `k`, counted from 0. */
export const waitAfter = ({ waits }: Backoff, k: number): Law => waits[Math.min(k, waits.length - 1)]!;
