import type { Argv } from "yargs";
import { loadCatalogue } from "../../api/catalogue.js";
import { InputProblems, inputProblem, problemsIn } from "../../api/inputProblems.js";
import { stackIn } from "../../api/question.js";
import type { Warning } from "../../cluster/section.js";
import type { Problem } from "../../input/diagnostics/problem.js";
import { said } from "../../input/format/said.js";
import { parseDuration } from "../../input/units/duration.js";
import { attempt } from "../../kernel/attempt.js";
import { hashOf } from "../../parallel/order.js";
import { moved, movedText } from "../../report/review/moved.js";
import { reviewText } from "../../report/review/reviewText.js";
import { sarif } from "../../report/review/sarif.js";
import { jsonText } from "../../results/json.js";
import { problemsJson } from "../../results/problems.js";
import { type Review, reviewSchema, SEVERITIES } from "../../results/review.js";
import { listInputWarnings } from "../../study/inputWarnings.js";
import { review } from "../../study/review/review.js";
import { understood as understoodOfStack } from "../../study/stack/stackGrounds.js";
import { warningsAtSight } from "../../study/warnings.js";
import { readLines, readText } from "../files.js";
import { type Flags, oneOf, text, yesNo } from "../flags/given.js";
import { withServiceFlag } from "../flags/scenarioFlags.js";
import { isForeign } from "../foreign.js";
import { systemOf } from "../imported.js";
import { conclude, told } from "../outputs/conclude.js";
import { fileToWrite } from "../outputs/fileToWrite.js";
import { writeWhole } from "../outputs/write.js";
import { questionOf, scenarioRead } from "../question.js";
import { checkSloFile } from "../sloFiles.js";
import { Exit } from "../terminal/exit.js";
import { endProgress, progressLine } from "../terminal/progress.js";
import { printInputWarnings } from "../terminal/warn.js";
import { version } from "../version.js";

export const command = "check <scenarios..>";
export const describe = "every problem of scenarios with its place and a fix; findings in a cluster's own files";

export const builder = (yargs: Argv): Argv =>
  withServiceFlag(yargs)
    .positional("scenarios", {
      type: "string",
      array: true,
      describe: "scenario files, or the settings, manifests or plans of one system",
      demandOption: true,
    })
    .option("rto", text("Findings:", "a failover that takes longer is a finding: 30s"))
    .option("fail-on", {
      ...text("Findings:", "exit with 1 on a finding so grave or graver; warning unless told"),
      ...oneOf([...SEVERITIES, "never"]),
    })
    .option("save", text("Findings:", "keep them in this .json file, for --diff"))
    .option("diff", text("Findings:", "say what moved since they were kept"))
    .option("json", yesNo("Output:", "print problems and findings as JSON"))
    .option("sarif", text("Output:", "write them to this .sarif file, for code review pages"))
    .example("$0 check corosync.conf cib.xml --rto 30s", "what an expert would say of this cluster");

/** Checks all files before reporting any problem. */
export async function handler(flags: Flags): Promise<number> {
  const save = fileToWrite(flags, "save", [".json"]);
  const sarifFile = fileToWrite(flags, "sarif", [".sarif", ".json"]);
  const before = flags.diff === undefined ? undefined : reviewIn(String(flags.diff));
  const { sound, problems, reviewed } = await checked(flags);
  const changes = before && reviewed && moved(before, JSON.parse(jsonText(reviewed)));
  const findings = reviewed?.findings ?? [];
  await conclude(
    [
      save && problems.length === 0 && (() => writeWhole(save, problemsJson([], reviewed))),
      sarifFile &&
        (() => writeWhole(sarifFile, sarif(problems, findings, { version: version(), readLines, hash: hashOf }))),
    ],
    () =>
      told(
        flags,
        { sound, reviewed, changes },
        () => problemsJson(problems, reviewed, changes),
        (all, style) =>
          said(
            all.sound,
            all.reviewed && reviewText(all.reviewed, style),
            all.changes && movedText(all.changes, style),
          ).join(""),
      ),
  );
  if (problems.length > 0 && !flags.json) throw new InputProblems(problems);
  if (problems.length > 0) return Exit.INPUT;
  const least = (SEVERITIES as readonly unknown[]).indexOf(flags["fail-on"] ?? "warning");
  return findings.some(({ severity }) => SEVERITIES.indexOf(severity) <= least) ? Exit.MISSED : Exit.DONE;
}

/** Checks each scenario separately, and all config files together. */
async function checked(flags: Flags): Promise<{ sound: string[]; problems: Problem[]; reviewed?: Review }> {
  const [sound, foreign, problems]: [string[], string[], Problem[]] = [[], [], []];
  for (const file of flags.scenarios as string[]) {
    try {
      const slo = await checkSloFile(file);
      if (slo !== undefined) sound.push(slo);
      else if (await isForeign(file)) foreign.push(file);
      else sound.push(`${file}: ${understood(file, flags.json === true).join("\n  ")}\n`);
    } catch (error) {
      problems.push(...problemsIn(error));
    }
  }
  if (foreign.length === 0) return { sound, problems: problems.length > 0 ? problems : inVain(flags) };
  try {
    const reviewed = review(systemOf(foreign, flags.service), loadCatalogue(), rtoOf(flags), progressLine("services"));
    endProgress();
    return { sound, problems, reviewed };
  } catch (error) {
    return { sound, problems: [...problems, ...problemsIn(error)] };
  }
}

const inVain = (flags: Flags): Problem[] =>
  ["service", "rto", "save", "diff"]
    .filter((flag) => flags[flag] !== undefined)
    .map((flag) => ({
      file: `--${flag}`,
      path: "",
      message: "is for a cluster's own files, not for scenarios; leave it out",
    }));

function rtoOf({ rto }: Flags): number | undefined {
  if (rto === undefined) return undefined;
  const read = parseDuration(String(rto));
  if ("value" in read) return read.value;
  throw inputProblem("--rto", read.message, read.suggestion);
}

/**
 * Reads a review that `--save` or `--json` wrote.
 * @throws InputError
 */
function reviewIn(file: string): Review {
  const kept = readText(file);
  const saved = attempt(() => reviewSchema.parse(JSON.parse(kept).review));
  if (saved) return saved;
  throw inputProblem(file, "holds no findings that hasim check --save has kept");
}

/** Describes a valid scenario, followed by the warnings that need no simulation. */
function understood(file: string, isJson: boolean): string[] {
  const read = scenarioRead(file, file);
  if (isJson) printInputWarnings(read.scenario.inputWarnings);
  const stack = stackIn(read);
  const aboutInput = formatWarnings(listInputWarnings(read.scenario));
  if (stack) return [understoodOfStack(stack), ...aboutInput];
  const { drill, needs } = read.scenario;
  const played = drill && `a drill of ${drill.platform}, ${drill.fault}`;
  if (played && drill.alone) return [played, ...aboutInput];
  if (read.isForPlan) return ["a question for hasim plan", ...aboutInput];
  const { scenario, design } = questionOf(file, {});
  const asked = needs ? "a question for hasim plan" : `${scenario.architecture}, ${design.understood}`;
  const warnings = needs ? aboutInput : formatWarnings(warningsAtSight(scenario, design));
  return [played ? `${asked}; ${played}` : asked, ...warnings];
}

const formatWarnings = (warnings: readonly Warning[]): string[] =>
  warnings.map(({ text, code }) => `warning: ${text} [${code}]`);
