// Prints "N passed, N failed, N skipped" over vitest's JSON reports of `npm test` and `npm run test:deep`; exits 1 when a test failed
// or a report has none.
import { existsSync, readFileSync } from "node:fs";

/** Counts a report's tests. A missing or empty report is a failure. Tests that belong to the other run do not count as skipped. */
function countTests(report, isDeep) {
  const missingReport = { passed: 0, failed: 1, skipped: 0 };
  if (!existsSync(report)) return missingReport;
  const { testResults, numPassedTests, numFailedTests } = JSON.parse(readFileSync(report, "utf8"));
  if (numPassedTests === 0) return missingReport;
  const crashedFiles = testResults.filter(
    (file) => file.status === "failed" && file.assertionResults.every((test) => test.status !== "failed"),
  );
  return {
    passed: numPassedTests,
    failed: numFailedTests + crashedFiles.length,
    skipped: testResults
      .flatMap((file) => file.assertionResults)
      .filter(({ status, tags }) => !/passed|failed/.test(status) && tags.includes("deep") === isDeep).length,
  };
}

const counts = [countTests(process.argv[2], false), countTests(process.argv[3], true)];
const sum = (status) => counts.reduce((total, count) => total + count[status], 0);
console.log(`${sum("passed")} passed, ${sum("failed")} failed, ${sum("skipped")} skipped`);
process.exit(sum("failed") > 0 ? 1 : 0);
