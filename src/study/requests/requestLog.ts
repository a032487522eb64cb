import { countSortedValuesAtMost } from "../../kernel/math/bisection.js";
import { withRoom } from "../../kernel/portable.js";
import { DurationHistogram } from "../../kernel/statistics/durations/durationHistogram.js";
import type { DrillPhaseRequestMetrics } from "../../results/drillResult.js";
import type { RequestBin } from "./requestBins.js";
import { createBins } from "./requestBins.js";

/** The mean and quantiles of request latency, in seconds. */
export type LatencyStats = NonNullable<DrillPhaseRequestMetrics["latency"]>;

/** What became of the requests that were first sent in some period. */
export interface RequestOutcomes {
  readonly errorRate: number;
  /** Of the requests that succeeded, from the first attempt to the answer. Null if there were none. */
  readonly latency: LatencyStats | null;
  /**
   * The same, but a request that timed out counts with the time until its client gave up. Thresholds judge this, because
   * the requests that still succeed in a deep overload can be fast.
   */
  readonly latencyWithTimeouts: (LatencyStats & { readonly max: number }) | null;
}

/** The requests of one run, in the order in which they were first sent. Times are in seconds. */
export class RequestLog {
  sentAt: Float64Array;
  /** The time from the first attempt until the client knew the outcome of the last. */
  took: Float64Array;
  /** The stream of a request that failed; −1 if it succeeded. */
  failedStream: Int32Array;
  private count = 0;

  constructor(
    readonly streams: number,
    expectedCount: number,
  ) {
    const capacity = Math.ceil(1.02 * expectedCount) + 100;
    this.sentAt = new Float64Array(capacity);
    this.took = new Float64Array(capacity);
    this.failedStream = new Int32Array(capacity);
  }

  clear(): void {
    this.count = 0;
  }

  /** Adds a request that has not succeeded yet, and returns its index. */
  add(stream: number): number {
    if (this.count === this.sentAt.length) {
      this.sentAt = withRoom(this.sentAt, this.count + 1);
      this.took = withRoom(this.took, this.count + 1);
      this.failedStream = withRoom(this.failedStream, this.count + 1);
    }
    this.failedStream[this.count] = stream;
    return this.count++;
  }

  /** Counts the requests that were sent until a time. */
  countUntil(time: number): number {
    return countSortedValuesAtMost(this.sentAt.subarray(0, this.count), time);
  }

  /** Returns the share of a period's requests that failed, in the stream with the most failures. */
  findWorstErrorRate(from: number, to: number): number {
    const first = this.countUntil(from);
    const end = this.countUntil(to);
    const failures = new Int32Array(this.streams);
    for (let i = first; i < end; i++) if (this.failedStream[i]! >= 0) failures[this.failedStream[i]!]!++;
    const most = failures.reduce((a, b) => Math.max(a, b));
    return most === 0 ? 0 : Math.min(1, (most * this.streams) / (end - first));
  }

  /** Returns when the last request that failed in a period was sent, or the period's start if none did. */
  findLastFailure(from: number, to: number): number {
    for (let i = this.countUntil(to) - 1; i >= 0 && this.sentAt[i]! > from; i--)
      if (this.failedStream[i]! >= 0) return this.sentAt[i]!;
    return from;
  }

  /** Counts the requests until a time in bins of `width` seconds. */
  bin(width: number, end: number): RequestBin[] {
    const bins = createBins(0, end, width);
    let i = 0;
    for (const bin of bins) {
      const first = i;
      let failed = 0;
      let latency = 0;
      for (; i < this.count && this.sentAt[i]! < bin.to; i++) {
        if (this.failedStream[i]! >= 0) failed++;
        else latency += this.took[i]!;
      }
      Object.assign(bin, { requests: i - first, failed, latency });
    }
    return bins;
  }

  /** @param timeout a request that failed after this long has timed out; one that failed sooner was refused. */
  summarize(from: number, to: number, timeout: number): RequestOutcomes {
    const { took, failedStream } = this;
    const first = this.countUntil(from);
    const end = this.countUntil(to);
    const histogram = new DurationHistogram();
    let total = 0;
    for (let i = first; i < end; i++) {
      if (failedStream[i]! >= 0) continue;
      histogram.add(took[i]!);
      total += took[i]!;
    }
    const errorRate = end > first ? 1 - histogram.count / (end - first) : 0;
    const latency = computeStats(histogram, total);
    // The margin allows for the rounding of a difference of two times.
    const timedOut = timeout * (1 - 1e-6);
    for (let i = first; i < end && errorRate > 0; i++) {
      if (failedStream[i]! < 0 || took[i]! < timedOut || took[i] === Number.POSITIVE_INFINITY) continue;
      histogram.add(took[i]!);
      total += took[i]!;
    }
    const withTimeouts = computeStats(histogram, total);
    return { errorRate, latency, latencyWithTimeouts: withTimeouts && { ...withTimeouts, max: histogram.max } };
  }
}

function computeStats(histogram: DurationHistogram, total: number): LatencyStats | null {
  if (histogram.count === 0) return null;
  const at = (q: number) => histogram.quantile(q)!;
  return { mean: total / histogram.count, p5: at(0.05), p50: at(0.5), p95: at(0.95), p99: at(0.99) };
}
