/**
 * The flags that control where the work is computed. They never appear in output, which would otherwise depend on them,
 * and a queue address may contain a password.
 */
export const WORKER_POOL_FLAG_NAMES = ["workers", "keep", "queue"] as const;

/** Removes the given flags and their values from command-line arguments. */
export function removeFlagsFromArgs(argv: readonly string[], flags: readonly string[]): string[] {
  const isRemoved = (arg = "") => flags.includes(/^[-–—−]+([^=]*)/.exec(arg.toLowerCase())?.[1] ?? "");
  return argv.filter((arg, i) => !isRemoved(arg) && !(isRemoved(argv[i - 1]) && !argv[i - 1]!.includes("=")));
}

let replayArgs: readonly string[] = [];

/** Records the arguments of the current command, without the compute flags and `--force`, which change no result. */
export function setReproductionArgs(argv: readonly string[]): void {
  replayArgs = removeFlagsFromArgs(argv, WORKER_POOL_FLAG_NAMES).filter(
    (arg, i, all) => !/^--force(=|$)/.test(arg) && !(all[i - 1] === "--force" && /^(true|false)$/.test(arg)),
  );
}

/** Returns the command-line arguments that reproduce the current result. */
export const getReproductionArgs = (): readonly string[] => replayArgs;
