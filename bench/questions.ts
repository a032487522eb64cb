import { deepStrictEqual } from "node:assert";
import { appendFileSync, existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { withTaskPool } from "../src/kernel/tasks/taskPool.js";
import {
  checkQuestion,
  planFor,
  QUESTIONS,
  RECOVERY_QUESTIONS,
  sampleQuestions,
} from "../test/planner/properties/ordinaryQuestions.js";
import { createCachingPool } from "../test/taskCache.js";

/*
 * `npm run bench -- questions` checks the properties of sound advice over the grid of ordinary questions. The order is
 * shuffled, so any beginning is a fair sample. The exit code is 1 if a property does not hold.
 *
 *   --count N      only the first N questions
 *   --recovery     the questions with a size of data and separate targets for a server and a site
 *   --resume DIR   keeps the violations and the simulations there, and skips the questions that are done
 */
const { values: flags } = parseArgs({
  options: {
    count: { type: "string" },
    recovery: { type: "boolean" },
    resume: { type: "string" },
  },
});
const grid = flags.recovery ? RECOVERY_QUESTIONS : QUESTIONS;
const questions = sampleQuestions(Number(flags.count ?? grid.length), "grid", grid);
const scratch = mkdtempSync(join(tmpdir(), "hasim-questions-"));

async function checkProperties(folder: string): Promise<void> {
  const pool = createCachingPool(folder);
  const log = join(folder, "outcomes.jsonl");
  const lines = existsSync(log) ? readFileSync(log, "utf8").split("\n").filter(Boolean) : [];
  const done = new Map<string, ReturnType<typeof checkQuestion>>(lines.map((line) => JSON.parse(line)));
  let [failed, options, fallbacks] = [0, 0, 0];
  for (const [i, question] of questions.entries()) {
    const key = JSON.stringify(question);
    const outcome = done.get(key) ?? (await withTaskPool(pool, () => checkQuestion(question)));
    if (!done.has(key)) {
      // Now and then, confirm that the cache does not change a plan.
      if (i % 100 === 0) deepStrictEqual(await withTaskPool(pool, () => planFor(question)), planFor(question));
      appendFileSync(log, `${JSON.stringify([key, outcome])}\n`);
    }
    const { violations } = outcome;
    if (violations.length > 0) failed++;
    options += outcome.options;
    fallbacks += outcome.fallbacks;
    const progress = `${i + 1}/${questions.length}, ${(process.cpuUsage().user / 1e6).toFixed(0)} CPU s`;
    console.log([`${progress}: ${key}`, ...violations].join("\n    "));
  }
  console.log(`${failed} of ${questions.length} questions violate a property.`);
  console.log(`${fallbacks} of ${options} options fell back to simulation.`);
  process.exitCode = failed > 0 ? 1 : 0;
}

await checkProperties(flags.resume ?? scratch);
rmSync(scratch, { recursive: true });
