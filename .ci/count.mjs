// Merges Vitest's JSON reports of the two groups of tests, and prints "N passed, N failed, N skipped".
// Exits with 1 unless every test is in exactly one group, and passed or was skipped there.
// node .ci/count.mjs [FAST.json [DEEP.json]], in the folder that holds test/. Leave out a group that was not started.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { relative, resolve } from "node:path";

const counts = { passed: 0, failed: 0, skipped: 0 };

function reportFailure(message) {
  counts.failed++;
  process.stderr.write(`${message}\n`);
}

/** Returns the files of a report. A missing or empty report counts as one failure, as does each file that failed outside its tests. */
function readReport(report) {
  const files = existsSync(report) ? JSON.parse(readFileSync(report, "utf8")).testResults : [];
  if (!files.some((file) => file.assertionResults.some(hasRun))) reportFailure(`${report}: no test ran`);
  for (const { name, status, assertionResults } of files)
    if (status === "failed" && assertionResults.every((test) => test.status !== "failed"))
      reportFailure(`${relative(".", name)}: failed outside its tests`);
  return files;
}

function hasRun({ status }) {
  return status === "passed" || status === "failed";
}

/**
 * Lists, for each test, what the reports say about it. A test is identified by its place in its file, because titles
 * can repeat. Vitest also reports the tests of the other group as skipped, so only the tag tells a real skip from those.
 */
function mergeByTest(reports) {
  const tests = new Map();
  for (const [group, files] of Object.entries(reports))
    for (const { name, assertionResults } of files)
      assertionResults.forEach((test, place) => {
        const isInGroup = test.tags.includes("deep") === (group === "deep");
        const entry = { ...test, isInGroup, label: `${relative(".", name)} > ${test.fullName}` };
        tests.set(`${place} ${name}`, [...(tests.get(`${place} ${name}`) ?? []), entry]);
      });
  return tests.values();
}

function listUnreportedFiles(reported) {
  const names = new Set(reported.map(({ name }) => resolve(name)));
  return readdirSync("test", { recursive: true }).filter(
    (file) => file.endsWith(".test.ts") && !names.has(resolve("test", file)),
  );
}

const [fast = [], deep = []] = process.argv.slice(2).map(readReport);
for (const entries of mergeByTest({ fast, deep })) {
  const runs = entries.filter(hasRun);
  if (runs.length > 1) reportFailure(`${entries[0].label}: ran ${runs.length} times`);
  else if (runs.length === 1) counts[runs[0].status]++;
  else if (entries.some(({ isInGroup }) => isInGroup)) counts.skipped++;
  // A group that did not run has been counted, and would otherwise be listed test by test.
  else if (fast.length > 0 && deep.length > 0) reportFailure(`${entries[0].label}: is in no group`);
}
if (fast.length > 0 && deep.length > 0)
  for (const file of listUnreportedFiles([...fast, ...deep])) reportFailure(`test/${file}: is in no group`);

console.log(`${counts.passed} passed, ${counts.failed} failed, ${counts.skipped} skipped`);
process.exit(counts.failed > 0 ? 1 : 0);
