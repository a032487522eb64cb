import { spawnSync } from "node:child_process";
import { dirname, resolve } from "node:path";

const MAX_GIT_OUTPUT_BYTES = 512 * 1024 * 1024;

/**
 * Runs a git command that only reads objects or the index, so that no hook, filter or file system monitor of the
 * repository runs and nothing is fetched. Returns undefined if it fails or git is not installed.
 */
export function runGit(folder: string, args: readonly string[], input?: string): Buffer | undefined {
  const { status, stdout } = spawnSync(
    "git",
    ["-C", resolve(folder), "-c", "core.fsmonitor=false", "-c", "protocol.allow=never", ...args],
    {
      // Windows looks for a program in the working directory first, which must not be the repository.
      cwd: dirname(process.execPath),
      env: { ...process.env, GIT_NO_LAZY_FETCH: "1", GIT_TERMINAL_PROMPT: "0" },
      maxBuffer: MAX_GIT_OUTPUT_BYTES,
      ...(input !== undefined && { input }),
    },
  );
  return status === 0 ? stdout : undefined;
}
