import { clopperPearsonInterval } from "../src/kernel/statistics/proportions/clopperPearson.js";
import {
  COVERAGE_MODELS,
  type CoverageMethod,
  computeReferenceValues,
  type MetricCoverage,
  measureIntervalCoverage,
} from "../test/study/method/intervalCoverage.js";

/*
 * Measures how often each metric's 95% confidence interval contains the true value, by model and method.
 * `npm run bench -- coverage` prints a table. Arguments: number of runs, part of a model's name, method.
 */
const [runs = "300", part = "", only = ""] = process.argv.slice(2);
const METHODS: readonly CoverageMethod[] = ["crude", "accelerated", "auto"];
/** The event limit of each run, and of the long run that serves as the true value. */
const MAX_EVENTS = 300_000;
const REFERENCE_EVENTS = 20_000_000;
const LOW = 0.926;
const HIGH = 0.975;

const percent = (share: number): string => (100 * share).toFixed(1);

/** Returns whether a coverage is outside the band by more than chance explains. */
function isOutside({ held, runs }: MetricCoverage): boolean {
  const { low, high } = clopperPearsonInterval(held, runs, 0.998);
  return high < LOW || low > HIGH;
}

console.log("| Model | Method | Metrics | Lowest (%) | Highest (%) | Fallbacks | Off target |");
console.log("|---|---|---|---|---|---|---|");
for (const [name, text] of Object.entries(COVERAGE_MODELS)) {
  if (!name.includes(part)) continue;
  const truth = computeReferenceValues(text, REFERENCE_EVENTS);
  for (const method of METHODS) {
    if (!method.includes(only)) continue;
    const { cells, fellBack } = measureIntervalCoverage(text, method, Number(runs), truth, { maxEvents: MAX_EVENTS });
    const judged = cells.filter((cell) => cell.runs >= Number(runs) / 2);
    const shares = judged.map(({ held, runs }) => held / runs);
    const outside = judged
      .filter(isOutside)
      .map((cell) => `${cell.figure} ${percent(cell.held / cell.runs)} (${cell.above} above, ${cell.below} below)`);
    const row = [
      name,
      method,
      judged.length,
      shares.length > 0 ? percent(Math.min(...shares)) : "",
      shares.length > 0 ? percent(Math.max(...shares)) : "",
      fellBack === 0 ? "" : `${fellBack} of ${runs}`,
      outside.join("; "),
    ];
    console.log(`| ${row.join(" | ")} |`);
  }
}
