/**
 * Returns the milliseconds for which this process has worked: the time since it started, or its CPU time if that is less. On a
 * busy machine a short computation takes long, and more threads would only slow it down.
 */
export function readWorkClock(): number {
  const { user, system } = process.cpuUsage();
  return Math.min(performance.now(), (user + system) / 1000);
}
