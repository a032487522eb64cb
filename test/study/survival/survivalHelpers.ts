import { runHasim } from "../../cli/runCli.js";

export async function ask(command: string, ...more: string[]) {
  const { stdout, stderr, code } = await runHasim([...command.split(" "), ...more, "--json"]);
  if (!stdout) throw new Error(stderr);
  return { ...JSON.parse(stdout), code };
}

/** The tables by their flags. Each takes thousands of trials, and several tests read the same one. */
const tables = new Map<string, Awaited<ReturnType<typeof ask>>>();

/** Returns the result of `--fault all`, with the first row of each kind of fault under its name. */
export async function survive(flags: string) {
  const result = tables.get(flags) ?? (await ask(`drill --fault all ${flags}`));
  tables.set(flags, result);
  return { ...result, ...Object.fromEntries(result.failureTable.toReversed().map((row) => [row.fault, row])) };
}
