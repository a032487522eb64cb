import type { Argv } from "yargs";
import { InputProblems, inputProblem, problemsIn } from "../../api/inputProblems.js";
import { verifying, verifyingAsk } from "../../api/verifying.js";
import { printable, printableJson } from "../../input/diagnostics/printable.js";
import type { Problem } from "../../input/diagnostics/problem.js";
import { resultsOf } from "../../kernel/tasks/task.js";
import type { Check } from "../../results/verify.js";
import { DEFAULT_ASK } from "../../study/method/ask.js";
import { readText } from "../files.js";
import { type Flags, whole } from "../flags/given.js";
import { isForeign } from "../foreign.js";
import { warnAboutInput } from "../question.js";
import { Exit } from "../terminal/exit.js";
import { endProgress, progressLine } from "../terminal/progress.js";

export const command = "verify <scenarios..>";
export const isLong = true;
export const describe = "solve and simulate scenarios that have expected values, and report misses";

export const builder = (yargs: Argv): Argv =>
  yargs
    .positional("scenarios", {
      type: "string",
      array: true,
      describe: "scenario files with expect:",
      demandOption: true,
    })
    .option("seeds", {
      type: "string",
      alias: "seed",
      describe: "seeds to simulate with, separated by commas; the file's own unless told",
      requiresArg: true,
    })
    .option("max-events", {
      type: "string",
      default: String(DEFAULT_ASK.maxEvents),
      describe: "activities for each simulation",
      requiresArg: true,
    })
    .option("json", { type: "boolean", describe: "print every check as JSON" });

interface FileChecks {
  readonly file: string;
  readonly checks: readonly Check[];
}

/** Verifies every file. An invalid file does not stop the others from being verified. */
export async function handler(flags: Flags): Promise<number> {
  const maxEvents = whole("--max-events", flags["max-events"], 1000);
  const ask = verifyingAsk(DEFAULT_ASK, maxEvents);
  const seeds = seedsOf(flags.seeds);
  const done: FileChecks[] = [];
  const problems: Problem[] = [];
  const files: { readonly fileName: string; readonly text: string }[] = [];
  for (const fileName of flags.scenarios as string[]) {
    try {
      if (await isForeign(fileName))
        throw inputProblem(fileName, "is no scenario, and expects no figures; hasim check tells its findings");
      files.push({ fileName, text: readText(fileName) });
    } catch (error) {
      problems.push(...problemsIn(error));
    }
  }
  const progress = progressLine("files");
  let seen = 0;
  for (const found of resultsOf(
    files.map((file) => ({ ...verifying({ ...file, seeds, ask }), staysHere: files.length === 1 })),
  )) {
    const { fileName: file, text } = files[seen++]!;
    endProgress();
    if ("problems" in found) problems.push(...found.problems);
    else {
      warnAboutInput(text, file);
      done.push({ file, checks: found });
      if (!flags.json) process.stdout.write(printable(fileText(done.at(-1)!)));
    }
    if (seen < files.length) progress(seen, files.length);
  }
  if (problems.length > 0) throw new InputProblems(problems);
  const json = () => JSON.stringify({ formatVersion: "1.0", files: done }, null, 2);
  if (flags.json) process.stdout.write(`${printableJson(json())}\n`);
  return done.some(({ checks }) => failed(checks)) ? Exit.MISSED : Exit.DONE;
}

function seedsOf(text: unknown): string[] | undefined {
  const seeds = text === undefined ? undefined : String(text).split(",");
  if (!seeds?.includes("")) return seeds;
  throw inputProblem("--seeds", `"${text}" has an empty seed`, "1,2,3");
}

/** Returns true if a check missed, or if no solver could check one of the metrics. */
function failed(checks: readonly Check[]): boolean {
  const figures = new Set(checks.map((check) => check.figure));
  const judged = new Set(checks.filter((check) => check.verdict !== "skipped").map((check) => check.figure));
  return checks.some((check) => check.verdict === "miss") || judged.size < figures.size;
}

function fileText({ file, checks }: FileChecks): string {
  const passed = (reading: string) => checks.filter((c) => c.verdict === "pass" && c.reading === reading).length;
  const lines = [
    `${failed(checks) ? "MISS" : "ok  "} ${file}: ${passed("exact")} exact, ${passed("simulated")} simulated`,
  ];
  for (const check of checks) {
    if (check.verdict === "pass") continue;
    lines.push(`     ${check.verdict} ${check.figure} (${check.reading}): expected ${check.expected}, ${check.why}`);
  }
  return `${lines.join("\n")}\n`;
}
