import { bisect } from "../../kernel/math/bisection.js";
import { exp } from "../../kernel/math/deterministicMath.js";
import { mmcSojournTime, type SojournTimeDistribution } from "../../kernel/math/mmcQueue.js";
import type { DrillPhaseRequestMetrics } from "../../results/drillResult.js";
import { computeMaxRequestThroughput, type FluidQueueSegment, type RequestRateAndNodeCapacity } from "./fluidQueue.js";

/** The mean and quantiles of request latency, in seconds. */
export type LatencyStats = NonNullable<DrillPhaseRequestMetrics["latency"]>;

/**
 * `weight` requests with the same latency distribution: a wait that is uniform over `wait` seconds, then a sojourn
 * time.
 */
interface RequestBatch {
  readonly weight: number;
  readonly wait: readonly [number, number];
  readonly sojourn: SojournTimeDistribution;
}

/**
 * Computes the latency of the requests answered in some segments. Each segment is a steady-state M/M/c queue (Erlang C)
 * behind the backlog left by overload; during overload only the backlog counts. Returns null if no request was
 * answered.
 */
export function computeRequestLatency(
  segments: readonly FluidQueueSegment[],
  requests: RequestRateAndNodeCapacity,
): LatencyStats | null {
  const batches = segments.flatMap((segment) => toBatches(segment, requests));
  const total = batches.reduce((sum, { weight }) => sum + weight, 0);
  if (total === 0) return null;
  const mean = batches.reduce((sum, batch) => sum + (batch.weight / total) * meanLatency(batch), 0);
  const tail = (t: number) => batches.reduce((sum, batch) => sum + (batch.weight / total) * latencyTail(batch, t), 0);
  const at = (q: number) => quantile(tail, q, mean);
  return { mean, p5: at(0.05), p50: at(0.5), p95: at(0.95), p99: at(0.99) };
}

function toBatches(segment: FluidQueueSegment, requests: RequestRateAndNodeCapacity): RequestBatch[] {
  const { from, to, served, lane, backlog } = segment;
  const weight = served * (to - from);
  if (weight <= 0) return [];
  const capacity = computeMaxRequestThroughput(requests, lane);
  const servers = lane.servers * requests.concurrency;
  const service = capacity / servers;
  const wait = (queue: number) => queue / capacity + lane.delay;
  // In overload no request finds an idle server; the wait is the backlog.
  const own = served < capacity ? mmcSojournTime(servers, service, served) : unqueuedSojourn(service);
  return [{ weight, wait: [wait(backlog[0]), wait(backlog[1])], sojourn: own }];
}

/** Returns the sojourn time of a request that is served without queuing. */
function unqueuedSojourn(service: number): SojournTimeDistribution {
  const tail = (t: number) => (t <= 0 ? 1 : exp(-service * t));
  return { mean: 1 / service, tail, tailIntegral: (t) => exp(-service * t) / service };
}

const meanLatency = ({ wait, sojourn }: RequestBatch): number => (wait[0] + wait[1]) / 2 + sojourn.mean;

/** Returns P(latency > t) for a uniformly distributed wait followed by a sojourn time. */
function latencyTail({ wait, sojourn }: RequestBatch, t: number): number {
  const low = Math.min(...wait);
  const high = Math.max(...wait);
  if (high - low <= 1e-9 * high) return sojourn.tail(t - high);
  // Average the tail over [t − high, t − low]; the tail is 1 up to 0.
  const below = (x: number) => (x <= 0 ? x : sojourn.mean - sojourn.tailIntegral(x));
  return (below(t - low) - below(t - high)) / (high - low);
}

const MAX_BISECTIONS = 60;

/** Finds by bisection the t at which a decreasing tail function reaches 1 − q. */
function quantile(tail: (t: number) => number, q: number, scale: number): number {
  let high = scale;
  while (tail(high) > 1 - q) high *= 2;
  const isNarrow = (a: number, b: number) => b - a <= 1e-12 * b;
  return bisect([0, high], (t) => !(tail(t) > 1 - q), { maxSteps: MAX_BISECTIONS, isNarrow }).high;
}
