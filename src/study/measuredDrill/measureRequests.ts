import { sumBy } from "../../kernel/collections.js";
import type { FailureLookup } from "../requests/collapse.js";
import type { RequestBin } from "../requests/requestBins.js";
import { computeErrorRate, createBins } from "../requests/requestBins.js";
import type { LatencyStats } from "../requests/requestLog.js";
import type { AlignedLog } from "./alignLog.js";

/** Counts the requests of a period in bins of `width` seconds. */
export function binRequests(log: AlignedLog, from: number, to: number, width: number): RequestBin[] {
  const bins = createBins(from, to, width);
  log.forEach((time, latency, succeeded) => {
    const bin = time < to ? bins[Math.floor((time - from) / width)] : undefined;
    if (!bin) return;
    bin.requests++;
    if (succeeded) bin.latency += latency;
    else bin.failed++;
  });
  return bins;
}

/** Lets bins be searched like the requests of a simulated run. */
export function createFailureLookup(bins: readonly RequestBin[]): FailureLookup {
  const select = (from: number, to: number) => bins.filter((bin) => bin.to > from && bin.to <= to);
  return {
    findWorstErrorRate: (from, to) => computeErrorRate(select(from, to)) || 0,
    findLastFailure: (from, to) => select(from, to).findLast(({ failed }) => failed > 0)?.to ?? from,
  };
}

/**
 * Computes the latency of a period's requests that succeeded, or failed after `timeout` or more. Undefined if there is
 * none.
 */
export function measureLatency(
  log: AlignedLog,
  from: number,
  to: number,
  timeout = Number.POSITIVE_INFINITY,
): (LatencyStats & { max: number }) | undefined {
  const visit = (use: (latency: number) => void) =>
    log.forEach((time, latency, succeeded) => {
      if (time >= from && time < to && latency >= (succeeded ? 0 : timeout)) use(latency);
    });
  let count = 0;
  let total = 0;
  visit(() => count++);
  if (count === 0) return undefined;
  const sorted = new Float32Array(count);
  visit((latency) => {
    sorted[--count] = latency;
    total += latency;
  });
  sorted.sort();
  // Single precision has about seven digits.
  const at = (share: number) => Number(sorted[Math.ceil(share * sorted.length) - 1]!.toPrecision(6));
  return { mean: total / sorted.length, p5: at(0.05), p50: at(0.5), p95: at(0.95), p99: at(0.99), max: at(1) };
}

/**
 * Returns when errors stop: the time up to which failures most exceed the share `tolerated`, as in a CUSUM chart.
 * Stray errors long afterward do not move it. Undefined if they never exceed that share.
 */
export function findEndOfErrors(bins: readonly RequestBin[], tolerated: number): number | undefined {
  let excess = 0;
  let most = 0;
  let end: number | undefined;
  for (const { to, requests, failed } of bins) {
    excess = Math.max(0, excess + failed - tolerated * requests);
    if (excess > most) [most, end] = [excess, to];
  }
  return end;
}

const CLEAR_ERROR_RATE = 0.05;
const MIN_CLEAR_ERRORS = 8;

/** Returns the start of the first run of errors that is neither chance nor negligible among all failures. */
export function findStartOfErrors(bins: readonly RequestBin[]): number | undefined {
  const needed = Math.max(MIN_CLEAR_ERRORS, 0.005 * sumBy(bins, ({ failed }) => failed));
  let excess = 0;
  let start = 0;
  for (const { from, requests, failed } of bins) {
    if (excess === 0) start = from;
    excess = Math.max(0, excess + failed - CLEAR_ERROR_RATE * requests);
    if (excess >= needed) return start;
  }
  return undefined;
}

/** Returns the longest time without a request. */
export function findLongestGap(bins: readonly RequestBin[]): { from: number; to: number } {
  let longest = { from: 0, to: 0 };
  let from = bins[0]?.from ?? 0;
  for (const { to, requests } of bins) {
    if (requests > 0) from = to;
    else if (to - from > longest.to - longest.from) longest = { from, to };
  }
  return longest;
}
