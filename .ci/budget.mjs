// Prints the time of each folder of tests beside its share of CI's budget, and the slowest files. It never fails on time.
// node .ci/budget.mjs TIMES, where each line of TIMES has the seconds and the path of one file.
import { readFileSync } from "node:fs";

/**
 * The seconds of one core that each folder of test/ may take. CI has 2,400 in all: 20 minutes on two cores.
 * The rest is for the installation, the static checks and the checks of what is shipped.
 */
const BUDGETS = {
  corpus: 480,
  repository: 170,
  planner: 170,
  study: 150,
  cli: 120,
  web: 110,
  review: 110,
  released: 80,
  report: 70,
  routes: 60,
  solvers: 60,
  jobs: 50,
  cluster: 50,
  scenario: 40,
  platforms: 40,
  parallel: 30,
  package: 20,
  statedInputs: 20,
  importers: 20,
  architectures: 20,
  api: 15,
  input: 10,
  kernel: 10,
  exporters: 10,
  results: 5,
  metrics: 5,
  bench: 5,
};
const LISTED_FILES = 10;

const secondsByFile = new Map();
const secondsByFolder = new Map();
const add = (totals, key, seconds) => totals.set(key, (totals.get(key) ?? 0) + seconds);
for (const [, seconds, file, folder] of readFileSync(process.argv[2], "utf8").matchAll(/^(\S+) (test\/([^/]+).*)$/gm)) {
  add(secondsByFile, file, Number(seconds));
  add(secondsByFolder, folder, Number(seconds));
}

const rank = (totals) => [...totals].sort(([, a], [, b]) => b - a);
const sum = (values) => [...values].reduce((total, value) => total + value, 0);
const formatSeconds = (seconds) => `${seconds.toFixed().padStart(6)} s`;

function printRow(name, seconds, budget) {
  const note = Math.round(seconds) > budget ? ", over its budget" : "";
  console.log(`${formatSeconds(seconds)} of${formatSeconds(budget)}  ${name}${note}`);
}

console.log("The folders of test/, on one core each:");
for (const [folder, seconds] of rank(secondsByFolder)) printRow(folder, seconds, BUDGETS[folder] ?? 0);
printRow("all tests", sum(secondsByFolder.values()), sum(Object.values(BUDGETS)));

console.log("\nThe slowest files:");
for (const [file, seconds] of rank(secondsByFile).slice(0, LISTED_FILES))
  console.log(`${formatSeconds(seconds)}  ${file}`);
console.log();
