import { execFile } from "node:child_process";
import { mkdtempSync, readdirSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { vi } from "vitest";
import { main } from "../../src/cli/main.js";

const entry = fileURLToPath(new URL("../../dist/bin/hasim.js", import.meta.url));

/** The outcome of running the command line. */
interface Outcome {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
  /** The files in its folder afterward. */
  readonly files: readonly string[];
}

/** Creates a new temporary folder. */
export const somewhere = (): string => mkdtempSync(join(tmpdir(), "hasim-test-"));

type Run = (words: readonly string[], files?: Readonly<Record<string, string>>, folder?: string) => Promise<Outcome>;

/** Serializes the runs, because each takes over this process's working directory and streams. */
let last: Promise<unknown> = Promise.resolve();

/**
 * Runs the command line in a folder (by default a new one) that contains `files`. It runs inside the test process,
 * because starting a process takes longer than most commands do.
 */
export const hasim: Run = (words, files = {}, folder = somewhere()) => {
  const mine = last.then(() => within(folder, words, files));
  last = mine.catch(() => {});
  return mine;
};

async function within(folder: string, words: readonly string[], files: Readonly<Record<string, string>>) {
  const { argv, exitCode } = process;
  const home = process.cwd();
  const said = { stdout: "", stderr: "" };
  const heard = (stream: keyof typeof said, end: string) => (text: unknown) => {
    said[stream] += text + end;
    return true;
  };
  const spies = [
    vi.spyOn(process.stdout, "write").mockImplementation(heard("stdout", "")),
    vi.spyOn(process.stderr, "write").mockImplementation(heard("stderr", "")),
    vi.spyOn(console, "log").mockImplementation(heard("stdout", "\n")),
    vi.spyOn(console, "error").mockImplementation(heard("stderr", "\n")),
  ];
  write(folder, files);
  process.chdir(folder);
  process.argv = [process.execPath, entry, ...words];
  try {
    await main(words);
    return { code: Number(process.exitCode), ...said, files: readdirSync(folder) };
  } finally {
    process.chdir(home);
    process.argv = argv;
    process.exitCode = exitCode;
    for (const spy of spies) spy.mockRestore();
  }
}

/** Runs the built command line in its own process, for tests of signals, pipes and startup. */
export const hasimAlone: Run = (words, files = {}, folder = somewhere()) => {
  write(folder, files);
  const env = { ...process.env, NO_COLOR: "1" };
  return new Promise((resolve) => {
    execFile(process.execPath, [entry, ...words], { cwd: folder, env, maxBuffer: 1 << 26 }, (error, stdout, stderr) => {
      const code = error && typeof error.code === "number" ? error.code : error ? -1 : 0;
      resolve({ code, stdout, stderr, files: readdirSync(folder) });
    });
  });
};

function write(folder: string, files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
}
