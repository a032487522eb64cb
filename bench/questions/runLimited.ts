import { spawnSync } from "node:child_process";
import { resolve } from "node:path";

export const HASIM = resolve("bin/hasim.js");

/** Where a process runs, and the CPU seconds after which it is stopped. */
export interface Limits {
  readonly cwd: string;
  readonly cpuLimit: number;
}

export interface LimitedRun {
  readonly ending: "answered" | "refused" | "stopped" | "crashed";
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
  /** The seconds of all its threads and children, in both modes. */
  readonly cpu: number;
}

const KILLED = 128 + 9;
const ENDINGS = new Map<number | null, LimitedRun["ending"]>([
  [0, "answered"],
  [1, "answered"],
  [2, "refused"],
  [KILLED, "stopped"],
]);

/** Returns the arguments with which bash runs Node within a limit, and then adds its CPU time to stderr. */
export const toLimitedArgs = (args: readonly string[], { cpuLimit }: Limits): string[] => [
  "-c",
  `ulimit -t ${Math.ceil(cpuLimit)}; TIMEFORMAT=$'\\n%U %S'; time "$@"`,
  "bash",
  process.execPath,
  ...args,
];

/** Separates the time that bash reported from what the process wrote. */
export function splitCpuTime(output: string): Pick<LimitedRun, "stderr" | "cpu"> {
  const lines = output.trimEnd().split("\n");
  const [user, system] = lines.at(-1)!.replaceAll(",", ".").split(" ").map(Number);
  return { stderr: lines.slice(0, -1).join("\n").trim(), cpu: user + system };
}

/** Runs Node with these arguments in a fresh process. */
export function runLimited(args: readonly string[], limits: Limits): LimitedRun {
  const { status, stdout, stderr } = spawnSync("bash", toLimitedArgs(args, limits), {
    cwd: limits.cwd,
    encoding: "utf8",
    maxBuffer: 1 << 28,
  });
  return { ending: ENDINGS.get(status) ?? "crashed", status, stdout, ...splitCpuTime(stderr) };
}

export const runHasim = (args: readonly string[], limits: Limits): LimitedRun => runLimited([HASIM, ...args], limits);
