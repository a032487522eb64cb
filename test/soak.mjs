// Runs the generated tests, the sampled tests and the laws of the corpus with new seeds, until the time is over.
// npm run soak -- --minutes 30 [FILE or FOLDER…]
import { randomInt } from "node:crypto";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parseArgs } from "node:util";
import { BaseSequencer, createVitest } from "vitest/node";

process.chdir(join(import.meta.dirname, ".."));

const USAGE = "Usage: npm run soak -- --minutes 30 [FILE or FOLDER…]";
const PRINTED_LINES = 20;

function refuse(problem) {
  console.error(`${problem}\n${USAGE}`);
  process.exit(2);
}

function readArguments() {
  try {
    return parseArgs({ options: { minutes: { type: "string", default: "30" } }, allowPositionals: true });
  } catch ({ message }) {
    return refuse(message);
  }
}

/** Whether the cases of a file depend on the seed: it uses fast-check or `sampling.ts`, or imports a helper that defines such tests. */
function isSeeded(file) {
  const text = readFileSync(file, "utf8");
  if (/from "(fast-check|[./]+sampling\.js)"/.test(text)) return true;
  return [...text.matchAll(/import \{[^}]*\btest[A-Z][^}]*\} from "(\.[^"]+)\.js"/g)]
    .map(([, path]) => join(dirname(file), `${path}.ts`))
    .some((helper) => existsSync(helper) && isSeeded(helper));
}

const quoteForShell = (text) => `'${text.replaceAll("'", "'\\''")}'`;

/** Writes the command that repeats a test, a suite or a file with the same seed. */
function formatCommand(seed, task) {
  const isFile = task.type === "module";
  const command = `HASIM_TEST_SEED=${seed} npx vitest run ${(isFile ? task : task.module).relativeModuleId}`;
  if (isFile) return command;
  const names = [];
  for (let one = task; one.type !== "module"; one = one.parent) names.unshift(one.name);
  // A name may have several lines, and the pattern is a regular expression.
  const pattern = names
    .join(" ")
    .replace(/[\\^$.*+?()[\]{}|]/g, "\\$&")
    .replaceAll("\n", "\\n");
  return `${command} -t ${quoteForShell(pattern)}`;
}

const counts = { seeds: 0, passed: 0, failed: 0 };

function printFailure(command, errors) {
  if (errors.length === 0) return;
  counts.failed++;
  const messages = errors.flatMap(({ message, cause }) => [message, cause?.message ?? ""]);
  const lines = messages.join("\n").split("\n").filter(Boolean).slice(0, PRINTED_LINES);
  console.log(`\n${command}\n${lines.map((line) => `    ${line}`).join("\n")}\n`);
}

/** Prints each failure at once, so that an interrupted soak loses none. */
const createReporter = (seed) => ({
  onTestCaseResult(test) {
    const { state, errors = [] } = test.result();
    if (state === "passed") counts.passed++;
    printFailure(formatCommand(seed, test), errors);
  },
  onTestModuleEnd(file) {
    for (const task of [file, ...file.children.allSuites()]) printFailure(formatCommand(seed, task), task.errors());
  },
  onTestRunEnd(_, errors) {
    printFailure(`An error outside any test, with HASIM_TEST_SEED=${seed}:`, errors);
  },
});

/** Shuffles the files, so that short soaks try different ones. They stay with their project, because a process serves only one. */
class RandomSequencer extends BaseSequencer {
  sort(files) {
    const places = new Map(files.map((file) => [file, Math.random()]));
    return files.toSorted((a, b) => a.project.name.localeCompare(b.project.name) || places.get(a) - places.get(b));
  }
}

/** Runs the files with a new seed. At the end of the time, the tests that have started still finish. */
async function runRound(files, end) {
  // The seed 1 is that of CI.
  const seed = randomInt(2, 2 ** 31);
  process.env.HASIM_TEST_SEED = String(seed);
  console.log(`Seed ${seed}: ${files.length} ${files.length === 1 ? "file" : "files"}`);
  counts.seeds++;
  const vitest = await createVitest("test", {
    watch: false,
    reporters: [createReporter(seed)],
    sequence: { sequencer: RandomSequencer },
  });
  const timer = setTimeout(() => vitest.cancelCurrentRun("keyboard-input"), end - Date.now());
  await vitest.start(files);
  clearTimeout(timer);
  await vitest.close();
}

const { values, positionals } = readArguments();
const minutes = Number(values.minutes);
if (!(minutes > 0 && minutes <= 7 * 24 * 60))
  refuse(`--minutes must be over 0 and at most a week, not "${values.minutes}".`);

const files = readdirSync("test", { recursive: true })
  .map((file) => join("test", file))
  .filter((file) => file.endsWith(".test.ts") && isSeeded(file))
  .filter((file) => positionals.length === 0 || positionals.some((path) => file.startsWith(join(path))));
if (files.length === 0) refuse(`No test in ${positionals.join(" or ")} depends on the seed.`);

const end = Date.now() + 60_000 * minutes;
while (Date.now() < end) await runRound(files, end);
console.log(
  `${counts.passed} passed, ${counts.failed} failed, with ${counts.seeds} ${counts.seeds === 1 ? "seed" : "seeds"}`,
);
process.exit(counts.failed > 0 ? 1 : 0);
