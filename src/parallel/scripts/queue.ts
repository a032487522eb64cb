// The client thread of a queue. It claims jobs for the remote workers as far as they have capacity, and returns their
// results.
import { setTimeout as sleep } from "node:timers/promises";
import { type MessagePort, parentPort, workerData } from "node:worker_threads";
import { JobQueueConnection, type JobQueueWorkerListing } from "../queue/queueConnection.js";
import type { JobQueueUserNotice } from "../queue/queueExecutor.js";
import { describeJobQueueError, type JobQueueServerAddress } from "../queue/queueUrl.js";
import {
  QUEUE_WORKER_PING_INTERVAL_MS,
  type QueueJobRequest,
  type QueueWorkerResponse,
} from "../queue/workerMessages.js";
import { decodeTaskResult, getBuildId } from "../serializedTask.js";
import { type ClaimableWorkerJob, JobClaimStatus, sendWorkerJobReply, tryClaimJob } from "../taskExecutor.js";

const { address, threads, port } = workerData as {
  address: JobQueueServerAddress;
  threads: Int32Array;
  port: MessagePort;
};

/** Jobs in flight per worker thread: one runs while the other is in transit. */
const JOBS_PER_THREAD = 2;
/** Interval at which the list of workers is refreshed. */
const POLL_INTERVAL_MS = 500;
/** A worker that is silent for this long loses its jobs, well before the server would notice. */
const SILENCE_TIMEOUT_MS = 3 * QUEUE_WORKER_PING_INTERVAL_MS;
/** A busy or silent worker gets no jobs for this long, unless it finishes one. */
const BACKOFF_MS = 5000;

interface RemoteWorker extends JobQueueWorkerListing {
  readonly jobs: Map<number, ClaimableWorkerJob>;
  busyUntil: number;
  silentSince: number;
}

const workers = new Map<string, RemoteWorker>();
/** Oldest first. */
let waiting: ClaimableWorkerJob[] = [];

const emit = (event: JobQueueUserNotice): void => port.postMessage(event);
const getLoad = ({ jobs, threads }: RemoteWorker): number => jobs.size / threads;

const connection = new JobQueueConnection<QueueJobRequest, QueueWorkerResponse>(address, 0, {
  onMessage,
  lost(reason) {
    emit({ kind: "lost", reason });
    updateWorkers([]);
  },
  back: () => emit({ kind: "back" }),
});

function assignJobs(): void {
  while (waiting.length > 0) {
    const free = [...workers.values()].filter(
      (worker) => getLoad(worker) < JOBS_PER_THREAD && worker.busyUntil < performance.now(),
    );
    if (free.length === 0) return;
    const job = waiting.shift()!;
    if (!tryClaimJob(job)) continue;
    const worker = free.reduce((a, b) => (getLoad(b) < getLoad(a) ? b : a));
    const { id, key, name, about, part } = job;
    if (worker.jobs.size === 0) worker.silentSince = performance.now();
    worker.jobs.set(id, job);
    void connection
      .send(worker.id, { id, key, name, about: Buffer.from(about.bytes).toString(), part })
      .then((arrived) => {
        if (!arrived) onMessage({ kind: "busy", id }, worker.id);
      });
  }
}

function onMessage(response: QueueWorkerResponse, from: string): void {
  const worker = workers.get(from);
  if (!worker) return;
  worker.silentSince = performance.now();
  if (response.kind === "ping") return;
  worker.busyUntil = response.kind === "busy" ? performance.now() + BACKOFF_MS : 0;
  const job = worker.jobs.get(response.id);
  if (!job) return;
  worker.jobs.delete(job.id);
  if (response.kind === "busy") reopen(job);
  else if (response.kind !== "done") sendWorkerJobReply(port, job);
  else sendWorkerJobReply(port, job, decodeTaskResult(job.key, Buffer.from(response.encoded, "base64")));
  assignJobs();
}

/** Releases a job, so that another worker or the calling thread (which is woken) can claim it. */
function reopen(job: ClaimableWorkerJob): void {
  Atomics.compareExchange(job.status, 0, JobClaimStatus.TAKEN, JobClaimStatus.OPEN);
  waiting.unshift(job);
  Atomics.add(job.replyCounter, 0, 1);
  Atomics.notify(job.replyCounter, 0);
}

function reclaimFromSilent(): void {
  const now = performance.now();
  for (const worker of workers.values()) {
    if (worker.jobs.size === 0 || now - worker.silentSince < SILENCE_TIMEOUT_MS) continue;
    worker.jobs.forEach(reopen);
    worker.jobs.clear();
    worker.busyUntil = now + BACKOFF_MS;
  }
  assignJobs();
}

/** Replaces the set of known workers, releasing the jobs of those that are gone. */
function updateWorkers(members: readonly JobQueueWorkerListing[]): void {
  const ids = new Set(members.map(({ id }) => id));
  for (const { id, jobs } of workers.values()) {
    if (ids.has(id)) continue;
    workers.delete(id);
    jobs.forEach(reopen);
  }
  for (const worker of members)
    if (!workers.has(worker.id)) workers.set(worker.id, { ...worker, jobs: new Map(), busyUntil: 0, silentSince: 0 });
  const count = members.reduce((sum, worker) => sum + worker.threads, 0);
  Atomics.store(threads, 0, count);
  assignJobs();
}

async function pollWorkers(): Promise<void> {
  waiting = waiting.filter(({ status }) => Atomics.load(status, 0) === JobClaimStatus.OPEN);
  const all = await connection.workers();
  if (!all) return;
  for (const other of new Set(all.map((worker) => worker.build)))
    if (other !== getBuildId()) emit({ kind: "foreign", build: other });
  if (all.length === 0) emit({ kind: "nobody" });
  updateWorkers(all.filter((worker) => worker.build === getBuildId()));
}

port.on("message", (job: ClaimableWorkerJob) => {
  waiting.push(job);
  assignJobs();
});
parentPort!.once("message", () => connection.close().then(() => process.exit()));

async function serve(): Promise<never> {
  await connection.join();
  await pollWorkers();
  parentPort!.postMessage(null);
  setInterval(reclaimFromSilent, QUEUE_WORKER_PING_INTERVAL_MS);
  for (;;) await sleep(POLL_INTERVAL_MS).then(pollWorkers);
}

serve().catch((error: unknown) => parentPort!.postMessage(describeJobQueueError(error, address)));
