import { execFile } from "node:child_process";
import { mkdtempSync, readdirSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { beforeAll, vi } from "vitest";
import { RUN_JOB_OPTIONS } from "../../src/cli/commands/run.js";
import { main } from "../../src/cli/main.js";
import { currentTaskPool, type TaskPool } from "../../src/kernel/tasks/taskPool.js";
import { TaskDispatcher } from "../../src/parallel/taskDispatcher.js";

const entry = fileURLToPath(new URL("../../dist/bin/hasim.js", import.meta.url));

/** The outcome of running the command line. */
interface CliOutcome {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
  /** The files in its folder afterward. */
  readonly files: readonly string[];
}

/** Creates a new temporary folder. */
export const createTempFolder = (): string => mkdtempSync(join(tmpdir(), "hasim-test-"));

type CliRunner = (
  args: readonly string[],
  files?: Readonly<Record<string, string | Uint8Array>>,
  folder?: string,
) => Promise<CliOutcome>;

/** Serializes the runs, because each takes over this process's working directory and streams. */
let queue: Promise<unknown> = Promise.resolve();

/**
 * Runs the command line in a folder (by default a new one) that contains `files`. It runs inside the test process,
 * because starting a process takes longer than most commands do.
 */
export const runHasim: CliRunner = (args, files = {}, folder = createTempFolder()) => {
  const run = queue.then(() => runInFolder(folder, args, files));
  queue = run.catch(() => {});
  return run;
};

// Trying other plausible defaults takes most of the time of `run` and `solve`, and few tests read the outcome.
RUN_JOB_OPTIONS.varyDefaults = false;

/** Makes `run` and `solve` in `runHasim` try other plausible defaults, as they do for users, in a file or a suite. */
export function includeVariedDefaults(): void {
  beforeAll(() => {
    RUN_JOB_OPTIONS.varyDefaults = true;
    return () => {
      RUN_JOB_OPTIONS.varyDefaults = false;
    };
  });
}

/** The arguments that say where a command's tasks are computed. */
const OWN_POOL_ARGS = /^(merge$|--(workers|keep|queue|shard)\b)/;

/** Makes commands submit their tasks to this pool instead of their own, so that they share the tests' cache. */
const forwardTasks = (pool: TaskPool) =>
  vi.spyOn(TaskDispatcher.prototype, "submit").mockImplementation((task) => pool.submit(task));

async function runInFolder(
  folder: string,
  args: readonly string[],
  files: Readonly<Record<string, string | Uint8Array>>,
) {
  const { argv, exitCode } = process;
  const home = process.cwd();
  const output = { stdout: "", stderr: "" };
  const capture = (stream: keyof typeof output, end: string) => (text: unknown) => {
    output[stream] += text + end;
    return true;
  };
  const spies = [
    vi.spyOn(process.stdout, "write").mockImplementation(capture("stdout", "")),
    vi.spyOn(process.stderr, "write").mockImplementation(capture("stderr", "")),
    vi.spyOn(console, "log").mockImplementation(capture("stdout", "\n")),
    vi.spyOn(console, "error").mockImplementation(capture("stderr", "\n")),
    ...(args.some((arg) => OWN_POOL_ARGS.test(arg)) ? [] : [forwardTasks(currentTaskPool)]),
  ];
  writeFiles(folder, files);
  process.chdir(folder);
  process.argv = [process.execPath, entry, ...args];
  try {
    await main(args);
    return { code: Number(process.exitCode), ...output, files: readdirSync(folder) };
  } finally {
    process.chdir(home);
    process.argv = argv;
    process.exitCode = exitCode;
    for (const spy of spies) spy.mockRestore();
  }
}

/** Runs the built command line in its own process, for tests of signals, pipes and startup. */
export const spawnHasim: CliRunner = (args, files = {}, folder = createTempFolder()) => {
  writeFiles(folder, files);
  const env = { ...process.env, NO_COLOR: "1" };
  return new Promise((resolve) => {
    execFile(process.execPath, [entry, ...args], { cwd: folder, env, maxBuffer: 1 << 26 }, (error, stdout, stderr) => {
      const code = error && typeof error.code === "number" ? error.code : error ? -1 : 0;
      resolve({ code, stdout, stderr, files: readdirSync(folder) });
    });
  });
};

function writeFiles(folder: string, files: Readonly<Record<string, string | Uint8Array>>): void {
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
}
