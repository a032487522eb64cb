import { MAX_RETRIES, type RequestPolicy } from "../../cluster/workload/requestPolicy.js";
import { range, sum } from "../../kernel/collections.js";
import { exp, log } from "../../kernel/math/deterministicMath.js";
import { erlangC } from "../../kernel/math/mmcQueue.js";

import { deriveRngKeyFromSeed, NamedRandomStreams } from "../../kernel/random/namedStreams.js";
import { square } from "../../kernel/statistics/estimateArithmetic.js";
import { BackendQueue } from "./backendQueue.js";
import { DrawBuffer } from "./drawBuffer.js";
import { EventSchedule } from "./eventSchedule.js";
import { RequestLog } from "./requestLog.js";
import { applyWarmup, type ServingTimeline } from "./servingTimeline.js";

/** The requests of each stream, and how they are treated. Rates are per second. */
export interface RequestLoad {
  readonly demand: number;
  readonly capacityPerNode: number;
  readonly policy: RequestPolicy;
}

const NEVER = Number.POSITIVE_INFINITY;
/** The tokens that a retry budget can store. */
const RETRY_BURST = 10;
/** A retry's stamp has its number in this many low bits, and its stream above them. */
const RETRY_BITS = 32 - Math.clz32(MAX_RETRIES);
/** The id of a request that arrives after the end, and only keeps up the load. */
const UNCOUNTED = 0x3fffffff;
/** A queue is a backlog if it holds more work than both of these. Shorter ones form by chance. */
const MIN_BACKLOG = 0.1;
const MIN_BACKLOG_IN_SERVICE_TIMES = 10;
/** How an attempt at a backend ends. A backend that is unreachable has no process, or loses it before it answers. */
export const Outcome = { SERVED: 0, REFUSED: 1, UNREACHABLE: 2, TIMED_OUT: 3 } as const;
export type Outcome = (typeof Outcome)[keyof typeof Outcome];
const { SERVED, REFUSED, UNREACHABLE, TIMED_OUT } = Outcome;
const STREAM_NAMES = ["request arrivals", "request work", "request loss", "request backoff"];

/**
 * Simulates requests one by one against a cluster's timeline: Poisson arrivals, a balancer, a queue and workers on each
 * backend, exponential service times, and clients that time out and retry. The only events are attempts. Nothing is
 * allocated per request.
 *
 * With a `batchSize` k above 1, one simulated request stands for k. The times between batches, and the work in one,
 * vary √k times less, so that the backlog has the same drift and variance as with single requests (the same diffusion
 * limit). That hides the short waits of light traffic, which are drawn from the Erlang C formula instead.
 */
export class RequestSimulator {
  /** The outcome of each request of the current run. */
  readonly log: RequestLog;
  /** The retries made so far in the current run, in batches. */
  retryCount = 0;

  private readonly timeline: ServingTimeline;
  private readonly policy: RequestPolicy;
  protected readonly queues: readonly BackendQueue[];
  private readonly random: NamedRandomStreams;
  private readonly arrivalDraws = new DrawBuffer("exponential");
  private readonly workDraws = new DrawBuffer("exponential");
  protected readonly lossDraws = new DrawBuffer("uniform");
  private readonly backoffDraws = new DrawBuffer("uniform");
  /** The next new request of each stream. */
  private readonly arrivals = new EventSchedule();
  protected readonly retries = new EventSchedule();
  /** When each attempt leaves its backend. Only kept if the balancer or a queue limit counts them. */
  private readonly departures: EventSchedule | undefined;
  private readonly maxInProgress: number;
  protected readonly picksLeastBusy: boolean;
  private readonly meanGap: number;
  protected readonly serviceTime: number;
  private readonly batchServiceTime: number;
  private readonly spread: number;
  private readonly maxTokens: number;
  /** For each stream: the backends in rotation, whose turn it is, and the tokens of the retry budget. */
  protected rotations: number[][] = [];
  protected readonly turns: Int32Array;
  private readonly tokens: Float64Array;
  private period = 0;
  private nextChange = NEVER;
  /** The counted requests that have neither succeeded nor finally failed. */
  private open = 0;
  protected now = 0;
  /** When the client learns the outcome of the latest attempt. */
  protected answeredAt = 0;
  /** How long the next attempt may take. */
  protected timeout: number;
  private readonly clientRetries: number;

  constructor(
    timeline: ServingTimeline,
    private readonly load: RequestLoad,
    seed: string,
    readonly batchSize = 1,
  ) {
    const { demand, capacityPerNode, policy } = load;
    const workers = Math.max(1, Math.round(policy.concurrency / batchSize));
    this.timeline = applyWarmup(timeline, policy.warmup);
    this.policy = policy;
    this.timeout = policy.timeout;
    this.clientRetries = policy.proxy?.clientRetries ?? policy.retries;
    this.queues = range(timeline.periods[0]!.backends.length).map((i) => new BackendQueue(this.timeline, i, workers));
    this.random = new NamedRandomStreams(deriveRngKeyFromSeed(seed), STREAM_NAMES);
    this.log = new RequestLog(timeline.streams, (timeline.streams * demand * timeline.end) / batchSize);
    this.picksLeastBusy = policy.balancer === "least-connections";
    this.departures = this.picksLeastBusy || policy.queueLimit < NEVER ? new EventSchedule() : undefined;
    this.maxInProgress = workers + Math.ceil(policy.queueLimit / batchSize);
    this.meanGap = batchSize / demand;
    this.serviceTime = policy.concurrency / capacityPerNode;
    this.batchServiceTime = (workers * batchSize) / capacityPerNode;
    this.spread = 1 / Math.sqrt(batchSize);
    this.maxTokens = policy.retryBudget === 0 ? 0 : Math.max(2, RETRY_BURST / batchSize);
    this.turns = new Int32Array(timeline.streams);
    this.tokens = new Float64Array(timeline.streams);
  }

  /** Simulates a whole run. Its draws depend only on the seed and `run`. The log is valid until the next one. */
  simulate(run: number): RequestLog {
    this.start(run);
    return this.finish();
  }

  /** Begins a run with empty queues. */
  start(run: number): void {
    const { random } = this;
    random.startReplication(run);
    for (const [i, draws] of [this.arrivalDraws, this.workDraws, this.lossDraws, this.backoffDraws].entries())
      draws.reset(random.stream(i));
    for (const store of [this.log, this.arrivals, this.retries, this.departures]) store?.clear();
    this.turns.fill(0);
    this.tokens.fill(this.maxTokens);
    this.open = 0;
    this.retryCount = 0;
    this.enterPeriod(0);
    this.now = 0;
    for (const stream of range(this.timeline.streams)) this.scheduleArrival(stream);
  }

  /** Makes all attempts before a time. */
  advanceTo(time: number): void {
    while (this.arrivals.nextAt < time || this.retries.nextAt < time) this.step();
    while (this.nextChange < time) this.enterPeriod(this.period + 1);
  }

  /** Runs to the end, and keeps up the load while earlier requests still retry, but at most as long again. */
  finish(): RequestLog {
    const { end } = this.timeline;
    this.advanceTo(end);
    while (this.open > 0 && this.now < 2 * end) this.step();
    return this.log;
  }

  /** Estimates how many requests wait in overloaded queues, at a time that the run has just reached. */
  countBacklog(time: number): number {
    const usual = Math.max(MIN_BACKLOG, MIN_BACKLOG_IN_SERVICE_TIMES * this.batchServiceTime);
    const backlogs = this.queues.map((queue) => queue.getBacklog(time)).filter((backlog) => backlog > usual);
    return this.load.capacityPerNode * sum(backlogs);
  }

  private enterPeriod(period: number): void {
    const { periods, streams } = this.timeline;
    const { from, backends } = periods[period]!;
    this.period = period;
    this.nextChange = periods[period + 1]?.from ?? NEVER;
    this.rotations = range(streams).map(() => []);
    for (const [i, backend] of backends.entries()) {
      this.queues[i]!.enter(from, backend);
      this.rotations[backend.stream]?.push(i);
    }
    if (this.batchSize > 1) for (const queue of this.queues) this.setLightTrafficWait(queue);
  }

  /**
   * Least connections acts like one shared queue. Round-robin makes the arrivals at a node more regular, which shortens
   * the wait by the factor of the Allen–Cunneen approximation. Only the share of the wait that batches hide is drawn,
   * as the Krämer–Langenbach-Belz factor estimates it.
   */
  private setLightTrafficWait(queue: BackendQueue): void {
    const { stream, delivery, speed } = queue.state;
    const { demand, capacityPerNode } = this.load;
    const nodes = this.rotations[stream]?.length ?? 1;
    const arrivals = (demand * delivery) / nodes;
    const capacity = capacityPerNode * speed;
    const pooled = this.picksLeastBusy ? nodes : 1;
    const servers = pooled * this.policy.concurrency;
    const idleness = capacity / arrivals - 1;
    const hidden = 1 - exp((-idleness * square(this.batchSize - 1)) / (3 * this.batchSize));
    const probability = stream >= 0 && idleness > 0 ? hidden * erlangC(servers, (servers * arrivals) / capacity) : 0;
    const wait = (1 + pooled / nodes) / 2 / (pooled * (capacity - arrivals));
    queue.logWaitProbability = probability > 0 ? log(probability) : 0;
    queue.meanWait = probability > 0 ? Math.min(wait, this.batchSize / capacity) : 0;
  }

  private scheduleArrival(stream: number): void {
    this.arrivals.dueAt = this.now + this.meanGap * (1 + this.spread * (this.arrivalDraws.next().value - 1));
    this.arrivals.add(stream, stream);
  }

  /** Sends the next new request or retry. */
  private step(): void {
    const { arrivals, retries } = this;
    const isRetry = retries.nextAt <= arrivals.nextAt;
    this.now = isRetry ? retries.nextAt : arrivals.nextAt;
    while (this.nextChange <= this.now) this.enterPeriod(this.period + 1);
    if (isRetry) this.sendRetry(retries.take());
    else this.sendNewRequest();
  }

  private sendNewRequest(): void {
    const { tokens, log: requests, now } = this;
    const stream = this.arrivals.take();
    this.scheduleArrival(stream);
    tokens[stream] = Math.min(this.maxTokens, tokens[stream]! + this.policy.retryBudget);
    let request = UNCOUNTED;
    if (now < this.timeline.end) {
      request = requests.add(stream);
      requests.sentAt[request] = now;
      this.open++;
    }
    this.send(request, stream, 0);
  }

  /** @param request the id of the event just taken from `retries`. */
  protected sendRetry(request: number): void {
    const stamp = this.retries.takenStamp;
    const stream = stamp >> RETRY_BITS;
    if (this.policy.retryBudget < NEVER && this.tokens[stream]! < 1) {
      if (request !== UNCOUNTED) this.open--;
      return;
    }
    this.tokens[stream]!--;
    this.retryCount++;
    this.send(request, stream, stamp - (stream << RETRY_BITS));
  }

  /** Makes a client's attempt. */
  protected send(request: number, stream: number, retry: number): void {
    const index = this.chooseBackend(stream);
    this.answeredAt = this.now;
    this.conclude(request, stream, retry, index >= 0 && this.attempt(index) === SERVED);
  }

  /** Records the outcome of a client's attempt, which it learns at `answeredAt`, and schedules the next if it failed. */
  protected conclude(request: number, stream: number, retry: number, succeeded: boolean): void {
    const { policy, retries, log: requests } = this;
    const isLast = succeeded || retry === this.clientRetries || this.answeredAt === NEVER;
    if (!isLast) {
      retries.dueAt = this.answeredAt;
      if (policy.backoff > 0) retries.dueAt += this.backoffDraws.next().value * policy.backoff * (1 << retry);
      retries.add(request, (stream << RETRY_BITS) + retry + 1);
    }
    if (request === UNCOUNTED) return;
    requests.took[request] = this.answeredAt - requests.sentAt[request]!;
    if (succeeded) requests.failedStream[request] = -1;
    if (isLast) this.open--;
  }

  /** Sends an attempt to a backend, and sets `answeredAt` unless it fails at once. */
  protected attempt(index: number): Outcome {
    const { now, policy } = this;
    const queue = this.queues[index]!;
    const { delivery, delay } = queue.state;
    if (delivery < 1 && !(this.lossDraws.next().value < delivery)) return UNREACHABLE;
    if (queue.inProgress >= this.maxInProgress) return REFUSED;
    const deadline = now + this.timeout;
    const start = Math.max(now, queue.freeAt[0]!);
    let leavesAt = start;
    let answeredAt = NEVER;
    let isServed = false;
    if (start - now > policy.queueTimeout) {
      leavesAt = now + policy.queueTimeout;
      answeredAt = leavesAt;
    } else if (!(policy.dropExpired && start >= deadline)) {
      this.serve(queue);
      leavesAt = queue.time;
      answeredAt = this.answeredAt + delay;
      isServed = answeredAt < NEVER;
    }
    if (leavesAt > queue.stopsAt) {
      leavesAt = queue.stopsAt;
      if (!isServed) answeredAt = leavesAt;
    }
    if (this.departures) {
      queue.inProgress++;
      this.departures.dueAt = leavesAt;
      this.departures.add(index, index);
    }
    this.answeredAt = Math.min(answeredAt, deadline);
    if (answeredAt > deadline) return TIMED_OUT;
    return isServed ? SERVED : answeredAt === queue.stopsAt ? UNREACHABLE : REFUSED;
  }

  /** Gives an attempt to the next free worker. Sets `answeredAt`, and the queue's `time` to when the worker is done. */
  private serve(queue: BackendQueue): void {
    const start = Math.max(this.now, queue.freeAt[0]!);
    const size = this.workDraws.next().value;
    const wait = queue.meanWait > 0 ? (this.workDraws.next().value + queue.logWaitProbability) * queue.meanWait : 0;
    queue.time = Math.max(start, this.now + wait);
    if (this.batchSize > 1 && this.policy.dropExpired) {
      // Dropping holds the wait just below the timeout: by the work of one request, not by that of a batch.
      const slack = this.now + this.timeout - start;
      if (slack * this.load.capacityPerNode < (1 + this.spread) * this.batchSize)
        queue.time = start + slack * (1 - 1 / this.batchSize);
    }
    queue.work = this.serviceTime * size;
    queue.finishWork();
    this.answeredAt = queue.time;
    if (this.batchSize > 1) {
      queue.time = start;
      queue.work = this.batchServiceTime * (1 + this.spread * (size - 1));
      queue.finishWork();
    }
    queue.occupyWorker();
  }

  /** Brings `inProgress` of all backends up to date. */
  protected countDepartures(): void {
    const { departures, queues } = this;
    if (departures) while (departures.nextAt <= this.now) queues[departures.take()]!.inProgress--;
  }

  /** Returns the backend that the balancer picks for a stream, or −1 if none is in rotation. Ties take turns. */
  private chooseBackend(stream: number): number {
    const { queues } = this;
    this.countDepartures();
    const rotation = this.rotations[stream]!;
    const count = rotation.length;
    if (count === 0) return -1;
    const first = this.turns[stream]! < count ? this.turns[stream]! : 0;
    let best = first;
    if (this.picksLeastBusy)
      for (let i = first + 1; i < first + count && queues[rotation[best]!]!.inProgress > 0; i++) {
        const other = i < count ? i : i - count;
        if (queues[rotation[other]!]!.inProgress < queues[rotation[best]!]!.inProgress) best = other;
      }
    this.turns[stream] = best + 1;
    return rotation[best]!;
  }
}
