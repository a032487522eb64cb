// A worker thread, which runs each job that no other thread has claimed first.
import { type MessagePort, workerData } from "node:worker_threads";
import { runTaskByName } from "../../kernel/tasks/taskPool.js";
import "../registerTasks.js";
import { type ClaimableWorkerJob, sendWorkerJobReply, tryClaimJob } from "../taskExecutor.js";
import { deserializeTaskInput } from "../taskInputJson.js";

const port: MessagePort = workerData.port;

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
    sendWorkerJobReply(port, job, { result: runTaskByName({ ...job, about: loadInput(job) }) });
  } catch {
    sendWorkerJobReply(port, job);
  }
});
