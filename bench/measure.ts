import { spawnSync } from "node:child_process";

/** The seconds that a program took. */
export interface ProcessTimes {
  readonly cpu: number;
  readonly wall: number;
}

/** Runs one contender of a comparison once, and returns the seconds it took. */
export type TimedContender = () => number;

/**
 * Runs a program to completion and measures it externally: user CPU seconds from bash's `time` (to 1 ms, including its
 * threads) and wall-clock seconds. Throws if the program fails.
 */
export function timeProcess(program: string, args: readonly string[]): ProcessTimes & { readonly stdout: string } {
  const script = 'TIMEFORMAT=%U; { time "$@" 2>&3; } 3>&2';
  const start = process.hrtime.bigint();
  const run = spawnSync("bash", ["-c", script, "bash", program, ...args], { encoding: "utf8", maxBuffer: 1 << 28 });
  const wall = Number(process.hrtime.bigint() - start) / 1e9;
  if (run.status !== 0) throw new Error(`${program} ${args.join(" ")} ended with ${run.status}:\n${run.stderr}`);
  const cpu = Number(run.stderr.trimEnd().split("\n").at(-1)?.replace(",", "."));
  return { cpu, wall, stdout: run.stdout };
}

/**
 * Returns the seconds of each available contender, round by round. Every other round runs in reverse order, so that a
 * machine that slows down affects all alike.
 */
export function measureInRounds(
  contenders: readonly (TimedContender | undefined)[],
  rounds: number,
): (number[] | undefined)[] {
  const seconds = contenders.map((contender): number[] | undefined => contender && []);
  const order = [...contenders.keys()];
  for (let round = 0; round < rounds; round++, order.reverse())
    for (const s of order) seconds[s]?.push(contenders[s]!());
  return seconds;
}

/** Runs a function in this process, and returns its result and the user CPU seconds it took. */
export function measureCpuSeconds<T>(work: () => T): [T, number] {
  const start = process.cpuUsage().user;
  const result = work();
  return [result, (process.cpuUsage().user - start) / 1e6];
}

export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  const middle = Math.floor(sorted.length / 2);
  return sorted.length % 2 === 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
}
