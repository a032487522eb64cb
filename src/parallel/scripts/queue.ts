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

/**
 * Jobs on the queue per worker thread: one is active while the other waits. To an autoscaler, waiting jobs therefore
 * mean that more workers would help, but their number is not the size of the remaining work.
 */
const JOBS_PER_THREAD = 2;
/** A job takes several requests, and about 20 ms on a PostgreSQL server, so up to this many blocks share one. */
const MAX_TASKS_PER_JOB = 4;

/** The tasks of each job on the queue, by BullMQ's id. */
const added = new Map<string, ClaimableWorkerJob[]>();
/** The tasks not yet added, oldest first. */
let pending: ClaimableWorkerJob[] = [];
let workerThreads = 0;

const emit = (event: JobQueueUserNotice): void => port.postMessage(event);

const connection: JobQueueConnection = new JobQueueConnection(address, 0, {
  createConsumer: ({ QueueEvents }, name, options) =>
    new QueueEvents(name, options)
      .on("active", ({ jobId }) => added.get(jobId)?.forEach(claim))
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
  // Jobs are added even without workers, so that an autoscaler can start the first, but not without a connection.
  const maxJobs = Atomics.load(capacity, 0) > 0 ? JOBS_PER_THREAD * Math.max(1, workerThreads) : 0;
  while (pending.length > 0 && added.size < maxJobs) {
    const tasks = takeTasks();
    if (!tasks[0]) continue;
    const { id, name, about } = tasks[0];
    const jobId = `${connection.id}-${id}`;
    const data = { about: Buffer.from(about.bytes).toString(), tasks: tasks.map(({ key, part }) => ({ key, part })) };
    added.set(jobId, tasks);
    // On PostgreSQL, `addBulk` creates temporary tables, which costs more than a request per job.
    void connection.query((queue) => queue.add(name, data satisfies QueueJobData, { jobId }));
  }
}

/**
 * Takes the tasks for one job: at most half of one thread's share of those that are pending. Jobs therefore get
 * smaller toward the end of a run, and all threads finish at about the same time.
 */
function takeTasks(): ClaimableWorkerJob[] {
  pending = pending.filter(({ status }) => Atomics.load(status, 0) === OPEN);
  const share = Math.min(MAX_TASKS_PER_JOB, Math.ceil(pending.length / (JOBS_PER_THREAD * (workerThreads + 1))));
  const other = pending.findIndex(
    ({ name, about }) => name !== pending[0]!.name || about.hash !== pending[0]!.about.hash,
  );
  // Without workers, a job only shows that there is work, and the calling thread must not leave it for last.
  return pending
    .splice(0, other < 0 ? share : Math.min(share, other))
    .filter(({ status }) => Atomics.compareExchange(status, 0, OPEN, workerThreads > 0 ? QUEUED : OPEN) === OPEN);
}

const claim = (task: ClaimableWorkerJob): boolean => tryClaimJob(task, QUEUED) || tryClaimJob(task);
const isNeeded = ({ status }: ClaimableWorkerJob): boolean => Atomics.load(status, 0) !== OVER;

/** Lets the calling thread, which is woken, run tasks unless a worker starts or finishes them first. */
function release(tasks: readonly ClaimableWorkerJob[] = []): void {
  for (const { status, replyCounter } of tasks) {
    for (const from of [QUEUED, TAKEN]) Atomics.compareExchange(status, 0, from, OPEN);
    Atomics.add(replyCounter, 0, 1);
    Atomics.notify(replyCounter, 0);
  }
}

/** Replies with a job's results if they are still needed, and removes the job unless it is active. */
async function collect(jobId: string): Promise<void> {
  if (getJobOwner(jobId) !== connection.id) return;
  const tasks = added.get(jobId);
  added.delete(jobId);
  if (tasks?.some(isNeeded)) {
    const fetching = connection.query((queue) => queue.getJobLogs(jobId, 0, 0, false));
    addJobs();
    const results = (await fetching)?.logs[0]?.split(" ");
    for (const [i, task] of tasks.entries())
      sendWorkerJobReply(port, task, decodeTaskResult(task.key, Buffer.from(results?.[i] ?? "", "base64")));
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
  Atomics.store(capacity, 0, Math.max(1, MAX_TASKS_PER_JOB * count));
  for (const [jobId, tasks] of added) if (!tasks.some(isNeeded)) void collect(jobId);
  pending = pending.filter(({ status }) => Atomics.load(status, 0) === OPEN);
  addJobs();
}

port.on("message", (task: ClaimableWorkerJob) => {
  pending.push(task);
  addJobs();
});
parentPort!.once("message", () => connection.close().then(() => process.exit()));

connection.join().then(
  () => parentPort!.postMessage(null),
  (error: unknown) => parentPort!.postMessage(describeJobQueueError(error, address)),
);
