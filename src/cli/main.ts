import yargs, { type Argv } from "yargs";
import { InputProblems, inputProblem } from "../api/inputProblems.js";
import { nearest } from "../input/diagnostics/nearest.js";
import { printable } from "../input/diagnostics/printable.js";
import { formatProblem, quote } from "../input/diagnostics/problem.js";
import { TooMuch } from "../kernel/tooMuch.js";
import { quoted } from "../report/format/groundsText.js";
import { forgetFiles, placedRight, STDIN } from "./files.js";
import { type Flags, knownFlags } from "./flags/given.js";
import { withPoolFlags } from "./flags/poolFlags.js";
import { furtherFiles, takeForeign } from "./foreign.js";
import type { About } from "./imported.js";
import { answering, wordsOfCall } from "./parallel/call.js";
import { pooled } from "./parallel/pooled.js";
import { resolveSloFiles } from "./sloFiles.js";
import { Exit } from "./terminal/exit.js";
import { flagsMeant, InOtherWords, requireOnce, withDesignNamed, withShortDashes } from "./terminal/meant.js";
import { notUnderstood, requireNoFileForJson } from "./terminal/notUnderstood.js";
import { endProgress } from "./terminal/progress.js";
import { withoutSecrets } from "./terminal/secrets.js";
import { version } from "./version.js";

/** The commands, each loaded on demand. */
const COMMANDS: Readonly<Record<string, () => Promise<Command>>> = {
  run: () => import("./commands/run.js"),
  compare: () => import("./commands/compare.js"),
  solve: () => import("./commands/solve.js"),
  drill: () => import("./commands/drill.js"),
  trace: () => import("./commands/trace.js"),
  explore: () => import("./commands/explore.js"),
  plan: () => import("./commands/planning/plan.js"),
  sweep: () => import("./commands/planning/sweep.js"),
  capacity: () => import("./commands/planning/capacity.js"),
  init: () => import("./commands/planning/init.js"),
  merge: () => import("./commands/merge.js"),
  work: () => import("./commands/work.js"),
  verify: () => import("./commands/verify.js"),
  check: () => import("./commands/check.js"),
  import: () => import("./commands/import.js"),
  fit: () => import("./commands/fit.js"),
  export: () => import("./commands/export.js"),
  schema: () => import("./commands/schema.js"),
  models: () => import("./commands/models.js"),
  nines: () => import("./commands/nines.js"),
  mcp: () => import("./commands/mcp.js"),
};

interface Command {
  readonly command: string;
  readonly describe: string;
  /**
   * What the command makes of imported config files. Default: one cluster. Null if it writes its scenario instead of
   * reading it.
   */
  readonly about?: About | null;
  /** True if the command can run long and distributes its work. It then gets the flags for parallel computing. */
  readonly isLong?: boolean;
  readonly builder: (yargs: Argv) => Argv;
  /**
   * Parses the command's flags and files without doing any work.
   * @throws InputError
   */
  readonly asked?: (flags: Flags) => Promise<unknown>;
  readonly handler: (flags: Flags) => Promise<number>;
}

/** Runs the command line and sets the exit code. Never throws. */
export async function main(given: readonly string[]): Promise<void> {
  const { words, queue } = withoutSecrets(withShortDashes(given));
  forgetFiles();
  answering(words);
  try {
    process.exitCode = await obeyMeant(words, queue);
  } catch (error) {
    endProgress();
    process.exitCode = complain(error);
  }
}

/**
 * Runs the command, and runs it again with the flags respelled if they were not recognized. Flags are known only after
 * their command is loaded.
 */
async function obeyMeant(words: readonly string[], queue: string | undefined): Promise<number> {
  try {
    return await obey(words, queue);
  } catch (error) {
    if (!(error instanceof InOtherWords)) throw error;
    return obey(error.words, queue);
  }
}

async function obey(words: readonly string[], queue: string | undefined): Promise<number> {
  requireCommand(words[0]);
  let exit: number = Exit.DONE;
  const commands = await commandsFor(words);
  const further =
    commands[0]!.about !== null && /[[<]scenario[\]>]$/.test(commands[0]!.command)
      ? await furtherFiles(words.slice(1))
      : [];
  // Yargs would parse the dash that stands for standard input as an empty argument.
  const cli = yargs(words.toSpliced(2, further.length).map((word) => (word === "-" ? STDIN : word)))
    .scriptName("hasim")
    .usage(
      "$0 <command> [scenario.yaml] [options]\n\nAvailability of clusters: simulated, solved, compared, drilled, planned.",
    )
    .version(version())
    .strict()
    .demandCommand(1, "say what to do")
    .parserConfiguration({ "camel-case-expansion": false, "parse-numbers": false, "parse-positional-numbers": false })
    .wrap(Math.min(process.stdout.columns || 100, 110))
    .epilogue(
      "Exit codes: 0 done; 1 an objective or threshold is missed or undecided; 2 the input is wrong; 3 our fault; 130 interrupted.",
    )
    .exitProcess(false)
    .fail((message, error) => {
      // Yargs' own errors, such as a flag without its argument, are user errors.
      if (error && error.name !== "YError") throw error;
      const meant = flagsMeant(words, knownFlags(cli));
      throw meant ? new InOtherWords(meant) : notUnderstood(message, words, knownFlags(cli));
    });
  for (const { command, describe, about = "cluster", isLong, builder: own, asked, handler } of commands) {
    const builder = (parser: Argv) => (isLong ? withPoolFlags(own(parser)) : own(parser));
    const read = (parser: Argv) => (helpAsked(words) ? builder(parser) : hidden(builder(parser)));
    cli.command(command, describe, read as never, async (flags: Flags) => {
      requireOnce(flags);
      requireNoFileForJson(flags, words);
      const given = {
        files: further,
        ...withDesignNamed(flags, knownFlags(cli)),
        ...(flags.queue ? { queue: queue ?? "" } : {}),
      };
      const { flags: meant, understood: aboutSlo } = about
        ? await resolveSloFiles(given, knownFlags(cli))
        : { flags: given, understood: [] };
      const isShard = knownFlags(cli).includes("shard") && (flags.shard ?? flags.out) !== undefined;
      const isForPrograms = isShard || flags.json || !knownFlags(cli).includes("details");
      const understood = about ? [...(await takeForeign(meant, about)), ...aboutSlo] : [];
      for (const text of understood) (isForPrograms ? process.stderr : process.stdout).write(text);
      const whole = () => handler(meant);
      const work = isShard
        ? async () => (await import("./parallel/shard.js")).doShard(meant, understood, whole)
        : whole;
      exit = await (isLong ? pooled(meant, { run: work, read: () => asked?.(meant) }) : work());
    });
  }
  await cli.parseAsync();
  return exit;
}

/**
 * Rejects an unknown command, which yargs would report as a surplus argument.
 * @throws InputError
 */
function requireCommand(word: string | undefined): void {
  if (word === undefined || word.startsWith("-") || Object.hasOwn(COMMANDS, word)) return;
  const known = Object.keys(COMMANDS);
  const meant = /\.(ya?ml|json|conf|cfg|cnf|xml)$/i.test(word)
    ? `run ${quoted(word)}`
    : (nearest(word, known) ?? "--help");
  throw inputProblem("hasim", `${quote(word)} is no command (${known.join(", ")})`, `hasim ${meant}`);
}

const helpAsked = (words: readonly string[]): boolean => words.length === 0 || words.includes("--help");

/**
 * Hides all flags from the help. Yargs lays out the help of every command it runs, so it is kept short when nobody will
 * read it.
 */
function hidden(cli: Argv): Argv {
  for (const flag of knownFlags(cli)) cli.hide(flag);
  return cli;
}

/** Loads the named command, or all commands for help or an unknown name. */
async function commandsFor(words: readonly string[]): Promise<Command[]> {
  const load = Object.hasOwn(COMMANDS, words[0] ?? "") ? [COMMANDS[words[0]!]!] : Object.values(COMMANDS);
  return Promise.all(load.map((one) => one()));
}

function complain(error: unknown): number {
  if (error instanceof InputProblems) {
    process.stderr.write(printable(`${error.problems.map(placedRight).map(formatProblem).join("\n")}\n`));
    return Exit.INPUT;
  }
  const message = error instanceof Error ? error.message : String(error);
  if (error instanceof TooMuch) {
    process.stderr.write(printable(`hasim: ${message}\n`));
    return Exit.INPUT;
  }
  if (error instanceof RangeError && message === "Array buffer allocation failed") {
    process.stderr.write("hasim: out of memory; use fewer nodes or replications, or a shorter --horizon\n");
    return Exit.INPUT;
  }
  const replay = wordsOfCall().map(quoted).join(" ");
  process.stderr.write(
    printable(`hasim ${version()} failed: ${message}\nThis is our fault. Replay it with: hasim ${replay}\n`),
  );
  if (process.env.HASIM_DEBUG && error instanceof Error) process.stderr.write(`${error.stack}\n`);
  return Exit.FAULT;
}
