// One trial: start a new cluster, inject one fault at a random moment, and time the recovery.
import { Lab, now, sleep } from "./lab.mjs";

/** A trial that has not recovered after this many seconds has no result. */
const RECOVERY_TIMEOUT = 200;
/** Time limit of a trial in seconds, including the start of its cluster. */
const TRIAL_TIMEOUT = 900;
const POLL_INTERVAL = 0.02;

/**
 * @typedef {object} Cluster What a daemon's `start(lab, settings, fault)` returns once the cluster is healthy.
 * @property {object[]} victims The processes of the node that fails.
 * @property {number} phase The fault comes within this many seconds, uniformly: at least one period of the daemon's timers.
 * @property {() => Promise<unknown>} [write] Resolves when a survivor has acknowledged a write. Without it only detection is timed.
 * @property {number} [writeInterval] Seconds between two attempts, which do not wait for each other; 0.1 by default.
 * @property {() => Promise<unknown>} [prime] Runs just before the fault.
 * @property {() => boolean} [isDetected] Polled from the fault on.
 * @property {() => Promise<boolean>} [isStillLeader] Called after a fault that ends.
 * @property {() => unknown} [inject] Replaces the signal that the fault stands for.
 */

/** Returns `{ detected, restored, kept }` in seconds from the fault; a time is undefined if it was not reached. */
export async function runTrial(start, { settings, fault, lasts }) {
  const lab = new Lab();
  const abort = () => {
    console.error(lab.summarizeLogs());
    lab.close();
    process.exit(1);
  };
  const limit = setTimeout(abort, TRIAL_TIMEOUT * 1000);
  process.on("SIGINT", abort).on("SIGTERM", abort);
  try {
    const cluster = await start(lab, settings, fault);
    await sleep(Math.random() * cluster.phase);
    await cluster.prime?.();
    return await timeRecovery(cluster, fault, lasts);
  } catch (error) {
    console.error(lab.summarizeLogs());
    throw error;
  } finally {
    clearTimeout(limit);
    process.off("SIGINT", abort).off("SIGTERM", abort);
    lab.close();
  }
}

function signalVictims({ victims }, fault) {
  for (const victim of victims) {
    if (fault === "stop") victim.signal("SIGTERM");
    else victim.signalTree(fault === "freeze" ? "SIGSTOP" : "SIGKILL");
  }
}

async function timeRecovery(cluster, fault, lasts) {
  const { victims, write, writeInterval = 0.1, isDetected, inject } = cluster;
  await (inject ? inject() : signalVictims(cluster, fault));
  const start = now();
  const resumed = lasts && sleep(lasts).then(() => victims.map((victim) => victim.signalTree("SIGCONT")));

  // A process that is shutting down may still serve: then the outage is the longest gap between two writes until it is gone.
  const isGone = () => fault !== "stop" || inject || victims.every(({ hasExited }) => hasExited);
  let detected;
  let restored;
  let lastWrite = start;
  let longestGap = 0;
  let nextAttempt = start;
  function acknowledged(isFinal) {
    longestGap = Math.max(longestGap, now() - lastWrite);
    lastWrite = now();
    if (isFinal) restored ??= longestGap;
  }

  while ((write ? restored : detected) === undefined && now() - start < RECOVERY_TIMEOUT) {
    if (write && now() >= nextAttempt) {
      nextAttempt = now() + writeInterval;
      const isFinal = isGone();
      write().then(
        () => acknowledged(isFinal || (writeInterval >= 1 && isGone())),
        () => {}, // Failed writes are the outage.
      );
    }
    await sleep(POLL_INTERVAL);
    if (detected === undefined && isDetected?.()) detected = now() - start;
  }
  await resumed;
  return { detected, restored, kept: lasts ? await cluster.isStillLeader?.() : false };
}
