import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { splitCommand } from "../../test/corpus/questions.js";
import { MAIN_JOB, median } from "../measure.js";
import { checkLaws } from "./checkLaws.js";
import { checkRefusal } from "./checkRefusal.js";
import { drawQuestion, formatArgs, type GeneratedQuestion } from "./drawQuestion.js";
import { FRONT_ENDS, SAVED_QUESTION } from "./frontEnds.js";
import { checkAnswerHints } from "./pasteHint.js";
import { type LimitedRun, type Limits, runHasim } from "./runLimited.js";
import { formatSummary, type Outcome } from "./summary.js";

// `npm run bench -- questions` asks generated questions, each in a fresh process. bench/README.md explains its flags.
const { values: flags } = parseArgs({
  options: {
    seed: { type: "string", default: "1" },
    count: { type: "string", default: "60" },
    limit: { type: "string", default: "40" },
    "laws-every": { type: "string", default: "1" },
    "front-ends-every": { type: "string", default: "8" },
  },
});

const QUESTIONS_PER_MAIN_JOB = 10;
const MAIN_JOB_LIMITS = { cwd: ".", cpuLimit: 60 };

type Findings = Pick<Outcome, "problems" | "frontEnds">;

/** Returns a function that says yes at its first call, and then at every nth. */
function createSampler(every: string): () => boolean {
  let calls = 0;
  return () => calls++ % Number(every) === 0;
}

const takeForLaws = createSampler(flags["laws-every"]);
const takeForFrontEnds = createSampler(flags["front-ends-every"]);

async function examineAnswer(question: GeneratedQuestion, limits: Limits): Promise<Findings> {
  const asksFrontEnds = takeForFrontEnds();
  const json = runHasim([...question.args, "--json", ...(asksFrontEnds ? ["--save", SAVED_QUESTION] : [])], limits);
  if (json.ending !== "answered")
    return { problems: [`With --json, it ${json.ending}: ${json.stderr}`], frontEnds: [] };
  const problems = await checkLaws(question.args, json);
  const frontEnds: Outcome["frontEnds"][number][] = [];
  for (const [name, ask] of asksFrontEnds ? Object.entries(FRONT_ENDS) : []) {
    const { cpu, error } = await ask(question, limits);
    if (error === undefined) frontEnds.push({ name, ratio: cpu / json.cpu });
    else problems.push(`No answer from ${name}: ${error}`);
  }
  return { problems, frontEnds };
}

async function examine(question: GeneratedQuestion, screen: LimitedRun, limits: Limits): Promise<Findings> {
  const { ending, stderr } = screen;
  const run = (args: string[]) => runHasim(args, limits);
  if (ending === "answered" && takeForLaws()) {
    const { problems, frontEnds } = await examineAnswer(question, limits);
    return { problems: [...problems, ...checkAnswerHints(screen, question.args, run)], frontEnds };
  }
  if (ending === "refused") return { problems: checkRefusal(stderr, question.args, run), frontEnds: [] };
  return { problems: ending === "crashed" ? [stderr] : [], frontEnds: [] };
}

/** Writes the tables of a question into an empty folder, and returns it. */
function writeTables({ tables }: GeneratedQuestion, index: number): string {
  const folder = resolve(".cache/questions", flags.seed, `${index}`);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  for (const [file, text] of Object.entries(tables)) writeFileSync(join(folder, file), text);
  return folder;
}

const units: number[] = [];
const outcomes: Outcome[] = [];
for (let index = 0; index < Number(flags.count); index++) {
  if (index % QUESTIONS_PER_MAIN_JOB === 0) units.push(runHasim(splitCommand(MAIN_JOB), MAIN_JOB_LIMITS).cpu);
  const question = await drawQuestion(flags.seed, index);
  const limits = { cwd: writeTables(question, index), cpuLimit: Number(flags.limit) * median(units) };
  const command = `${formatArgs(question.args)} # ${index}`;
  const screen = runHasim(question.args, limits);
  console.log(`${(screen.cpu / median(units)).toFixed(1).padStart(5)} ${screen.ending.padEnd(8)} ${command}`);
  writeFileSync(join(limits.cwd, "answer.txt"), screen.stdout + screen.stderr);
  const findings = await examine(question, screen, limits);
  for (const text of [...(screen.ending === "refused" ? [screen.stderr] : []), ...findings.problems])
    console.log(text.replace(/^/gm, "        "));
  outcomes.push({ job: question.args[0], command, ending: screen.ending, cpu: screen.cpu, ...findings });
}
console.log(formatSummary(outcomes, median(units)));
