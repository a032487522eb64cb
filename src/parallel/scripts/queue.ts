// The client thread of a queue. It adds the oldest unclaimed tasks to BullMQ as jobs, and returns their results.
import { type MessagePort, parentPort, workerData } from "node:worker_threads";
import type { Queue } from "bullmq";
import type { QueueJobData } from "../queue/bullmqSetup.js";
import { JobQueueConnection } from "../queue/queueConnection.js";
import type { JobQueueUserNotice } from "../queue/queueExecutor.js";
import { getJobOwner, listMembers } from "../queue/queueMembers.js";
import { describeJobQueueError, type JobQueueServerAddress } from "../queue/queueUrl.js";
import { decodeTaskResult, getBuildId } from "../serializedTask.js";
import { type ClaimableWorkerJob, JobClaimStatus, sendWorkerJobReply, tryClaimJob } from "../taskExecutor.js";

const { OPEN, QUEUED, TAKEN, OVER } = JobClaimStatus;
const { address, capacity, port } = workerData as {
  address: JobQueueServerAddress;
  capacity: Int32Array;
  port: MessagePort;
};

/** Jobs on the queue per worker thread: one is active while the other waits. */
const JOBS_PER_THREAD = 2;

/** The jobs on the queue, by BullMQ's id. */
const added = new Map<string, ClaimableWorkerJob>();
/** The jobs not yet added, oldest first. */
let pending: ClaimableWorkerJob[] = [];
let workerThreads = 0;

const emit = (event: JobQueueUserNotice): void => port.postMessage(event);

const connection: JobQueueConnection = new JobQueueConnection(address, 0, {
  createConsumer: ({ QueueEvents }, name, options) =>
    new QueueEvents(name, options)
      .on("active", ({ jobId }) => claim(added.get(jobId)))
      .on("stalled", ({ jobId }) => release(added.get(jobId)))
      .on("completed", ({ jobId }) => collect(jobId))
      .on("failed", ({ jobId }) => collect(jobId)),
  poll,
  lost(reason) {
    emit({ kind: "lost", reason });
    Atomics.store(capacity, 0, 0);
    added.forEach(release);
    added.clear();
  },
  back: () => emit({ kind: "back" }),
});

function addJobs(): void {
  const batch: { name: string; data: QueueJobData; opts: { jobId: string } }[] = [];
  while (pending.length > 0 && added.size < JOBS_PER_THREAD * Atomics.load(capacity, 0)) {
    const job = pending.shift()!;
    // Without workers, a job only shows that there is work, and the calling thread must not leave it for last.
    if (Atomics.compareExchange(job.status, 0, OPEN, workerThreads > 0 ? QUEUED : OPEN) !== OPEN) continue;
    const jobId = `${connection.id}-${job.id}`;
    const data = { key: job.key, about: Buffer.from(job.about.bytes).toString(), part: job.part };
    added.set(jobId, job);
    batch.push({ name: job.name, data, opts: { jobId } });
  }
  if (batch.length > 0) void connection.query((queue) => queue.addBulk(batch));
}

const claim = (job?: ClaimableWorkerJob) => job && (tryClaimJob(job, QUEUED) || tryClaimJob(job));

/** Lets the calling thread, which is woken, run a job unless a worker starts or finishes it first. */
function release(job?: ClaimableWorkerJob): void {
  if (!job) return;
  for (const status of [QUEUED, TAKEN]) Atomics.compareExchange(job.status, 0, status, OPEN);
  Atomics.add(job.replyCounter, 0, 1);
  Atomics.notify(job.replyCounter, 0);
}

/** Replies with a job's result if that is still needed, and removes the job unless it is active. */
async function collect(jobId: string): Promise<void> {
  if (getJobOwner(jobId) !== connection.id) return;
  const job = added.get(jobId);
  added.delete(jobId);
  if (job && Atomics.load(job.status, 0) !== OVER) {
    const fetching = connection.query((queue) => queue.getJob(jobId));
    addJobs();
    const result = String((await fetching)?.data.result);
    sendWorkerJobReply(port, job, decodeTaskResult(job.key, Buffer.from(result, "base64")));
  }
  addJobs();
  await connection.query((queue) => queue.remove(jobId));
}

async function poll(queue: Queue): Promise<void> {
  const workers = (await listMembers(queue, connection.id))?.filter(({ threads }) => threads > 0);
  if (workers?.length === 0) emit({ kind: "nobody" });
  for (const { build } of workers ?? []) if (build !== getBuildId()) emit({ kind: "foreign", build });
  const own = workers?.filter(({ build }) => build === getBuildId());
  // If the server does not list connections, assume one worker. Otherwise this process would claim every job first.
  const count = own?.reduce((sum, { threads }) => sum + threads, 0) ?? Math.max(1, await queue.getActiveCount());
  // A worker has left, and there is no need to sit idle until its jobs are found stalled.
  if (own && count < workerThreads) added.forEach(release);
  workerThreads = count;
  // Workers run BullMQ's check for stalled jobs too, but the only worker may be the one that hangs.
  await queue.getBackend().moveStalledJobsToWait();
  // Events can be missed: the stream is trimmed, and PostgreSQL may commit them out of order.
  for (const jobId of await queue.getRanges(["completed", "failed"], 0, -1)) void collect(jobId);
  // Jobs are added even without workers, so that an autoscaler can start the first.
  Atomics.store(capacity, 0, Math.max(1, count));
  for (const [jobId, { status }] of added) if (Atomics.load(status, 0) === OVER) void collect(jobId);
  pending = pending.filter(({ status }) => Atomics.load(status, 0) === OPEN);
  addJobs();
}

port.on("message", (job: ClaimableWorkerJob) => {
  pending.push(job);
  addJobs();
});
parentPort!.once("message", () => connection.close().then(() => process.exit()));

connection.join().then(
  () => parentPort!.postMessage(null),
  (error: unknown) => parentPort!.postMessage(describeJobQueueError(error, address)),
);
