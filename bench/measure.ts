import { spawnSync } from "node:child_process";

/** The command whose CPU time is the unit of the others. */
export const MAIN_JOB = "run --arch n+1 --nodes 6";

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
 * A preloaded module that reports the process's resource usage at exit, and its CPU time when it first printed. Worker threads load
 * it too, and stay silent.
 */
const USAGE_REPORTER = `data:text/javascript,import{writeSync}from"node:fs";import{isMainThread}from"node:worker_threads";
  if(isMainThread){let first;const{write}=process.stdout;
  process.stdout.write=function(...args){if(!first)first=process.cpuUsage();return write.apply(this,args)};
  process.on("exit",()=>writeSync(3,JSON.stringify({...process.resourceUsage(),first})))}`;

/** How a process ended and what it used. Its `cpu` seconds are those in user mode. */
export interface ProcessUsage extends ProcessTimes {
  readonly status: number | null;
  readonly stderr: string;
  readonly systemCpu: number;
  /** The CPU seconds, in both modes, until it first wrote to stdout. */
  readonly cpuToFirstOutput: number;
  readonly peakMegabytes: number;
}

/** Runs Node with these arguments, discards its output, and returns the resources that all its threads used. */
export function measureNodeProcess(args: readonly string[], cwd: string): ProcessUsage {
  const start = performance.now();
  const { status, stderr, output } = spawnSync(process.execPath, ["--import", USAGE_REPORTER, ...args], {
    cwd,
    encoding: "utf8",
    stdio: ["ignore", "ignore", "pipe", "pipe"],
  });
  const wall = (performance.now() - start) / 1000;
  const usage = JSON.parse(output[3] || "{}") as NodeJS.ResourceUsage & { first?: NodeJS.CpuUsage };
  const { userCPUTime, systemCPUTime, maxRSS, first = { user: userCPUTime, system: systemCPUTime } } = usage;
  return {
    status,
    stderr,
    wall,
    cpu: userCPUTime / 1e6,
    systemCpu: systemCPUTime / 1e6,
    cpuToFirstOutput: (first.user + first.system) / 1e6,
    peakMegabytes: maxRSS / 1024,
  };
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
