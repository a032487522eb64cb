import { PendingEventHeap } from "../src/kernel/pendingEventHeap.js";
import { RandomStream } from "../src/kernel/random/randomStream.js";

export interface HoldBenchmarkResult {
  /** CPU seconds for n steps, after a warm-up of n/5. */
  readonly cpuSeconds: number;
  /** The last event time divided by its expectation; near 1 if the queue works. */
  readonly check: number;
}

/**
 * The classic hold benchmark for event queues: with `pending` entries in the agenda, take the earliest and schedule one
 * at now + Exp(1), n times.
 */
export function runHoldBenchmark(pending: number, n: number): HoldBenchmarkResult {
  const agenda = new PendingEventHeap(pending);
  const stream = new RandomStream();
  stream.seed(1, 2, 3, 4);
  for (let i = 0; i < pending; i++) agenda.schedule(stream.exponential(), i, 0);
  const warmUp = Math.floor(n / 5);
  step(agenda, stream, warmUp);
  const start = process.cpuUsage();
  const last = step(agenda, stream, n);
  const cpuSeconds = process.cpuUsage(start).user / 1e6;
  return { cpuSeconds, check: (last * pending) / (n + warmUp) };
}

function step(agenda: PendingEventHeap, stream: RandomStream, times: number): number {
  for (let i = 0; i < times; i++) {
    const id = agenda.take();
    agenda.schedule(agenda.takenTime + stream.exponential(), id, 0);
  }
  return agenda.takenTime;
}
