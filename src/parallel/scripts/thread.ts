// A worker thread, which runs each job that no other thread has claimed first.
import { type MessagePort, workerData } from "node:worker_threads";
import { runTaskByName } from "../../kernel/tasks/taskPool.js";
import "../registerTasks.js";
import { encodeTaskResult } from "../serializedTask.js";
import { type ClaimableWorkerJob, sendWorkerJobReply, tryClaimJob } from "../taskExecutor.js";
import { deserializeTaskInput } from "../taskInputJson.js";

/** A thread of a queue worker (`isRemote`) encodes its own results, which would be too much for the one main thread. */
const { port, isRemote } = workerData as { port: MessagePort; isRemote?: boolean };

/** LRU cache of recent jobs' inputs, oldest first, so that the next block of a model finds it already built. */
const inputCache = new Map<string, object>();
const MAX_CACHED_INPUTS = 256;

function loadInput({ about: { hash, bytes }, part }: ClaimableWorkerJob): object {
  const about = inputCache.get(hash) ?? deserializeTaskInput(Buffer.from(bytes).toString());
  inputCache.delete(hash);
  if (part.length > 0) inputCache.set(hash, about);
  if (inputCache.size > MAX_CACHED_INPUTS) inputCache.delete(inputCache.keys().next().value!);
  return about;
}

port.on("message", (job: ClaimableWorkerJob) => {
  if (!tryClaimJob(job)) return;
  try {
    const result = runTaskByName({ ...job, about: loadInput(job) });
    sendWorkerJobReply(port, job, { result: isRemote ? encodeTaskResult(job.key, result).toString("base64") : result });
  } catch {
    sendWorkerJobReply(port, job);
  }
});
