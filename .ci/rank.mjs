// Prints the tests of Vitest's JSON reports, slowest first, each with the share of the time that it and the slower ones take.
// node .ci/rank.mjs REPORT.json…
import { existsSync, readFileSync } from "node:fs";
import { relative } from "node:path";

const tests = process.argv
  .slice(2)
  .filter(existsSync)
  .flatMap((report) => JSON.parse(readFileSync(report, "utf8")).testResults)
  .flatMap(({ name, assertionResults }) =>
    assertionResults.map(({ fullName, duration }) => ({ label: `${relative(".", name)} > ${fullName}`, duration })),
  )
  .filter(({ duration }) => duration > 0)
  .sort((a, b) => b.duration - a.duration);
const total = tests.reduce((sum, { duration }) => sum + duration, 0);

console.log("The tests, with the share of the time up to each:");
let sum = 0;
for (const { label, duration } of tests) {
  sum += duration;
  const seconds = (duration / 1000).toFixed(2).padStart(8);
  const share = ((100 * sum) / total).toFixed(0).padStart(3);
  console.log(`${seconds} s ${share}%  ${label.replace(/\s+/g, " ")}`);
}
