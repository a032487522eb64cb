// Prints "N passed, N failed, N skipped" from Vitest's JSON reports. Exits with 1 if a test failed or none passed.
import { existsSync, readFileSync } from "node:fs";

/** Counts the tests of a report. A missing or empty report counts as one failure, as does each file that failed outside its tests. */
function countTests(report) {
  const failure = { passed: 0, failed: 1, skipped: 0 };
  if (!existsSync(report)) return failure;
  const { testResults, numPassedTests, numFailedTests } = JSON.parse(readFileSync(report, "utf8"));
  if (numPassedTests === 0) return failure;
  const brokenFiles = testResults.filter(
    (file) => file.status === "failed" && file.assertionResults.every((test) => test.status !== "failed"),
  );
  const tests = testResults.flatMap((file) => file.assertionResults);
  return {
    passed: numPassedTests,
    failed: numFailedTests + brokenFiles.length,
    skipped: tests.filter(({ status }) => !/passed|failed/.test(status)).length,
  };
}

const counts = process.argv.slice(2).map(countTests);
const [passed, failed, skipped] = ["passed", "failed", "skipped"].map((outcome) =>
  counts.reduce((total, count) => total + count[outcome], 0),
);
console.log(`${passed} passed, ${failed} failed, ${skipped} skipped`);
process.exit(failed > 0 ? 1 : 0);
