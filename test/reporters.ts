import { appendFileSync } from "node:fs";
import type { RunnerTask } from "vitest";
import { MinimalReporter, type Reporter, type TestCase } from "vitest/node";
import { type Change, summarizeChanges } from "./corpus/changes.js";
import type { Prerequisite } from "./prerequisites.js";

declare module "vitest" {
  interface TaskMeta {
    /** The figures of a system that differ from its store. */
    changedAnswers?: Change[];
  }
}

/** Returns false for a test that Vitest calls skipped only because it belongs to another group, or because `-t` does not name it. */
function isInThisRun(test: TestCase): boolean {
  const { tagsFilter, testNamePattern } = test.project.globalConfig;
  if (testNamePattern && !testNamePattern.test(test.fullName.replaceAll(" > ", " "))) return false;
  return !tagsFilter?.includes(test.tags.includes("deep") ? "!deep" : "deep");
}

type SummaryArguments = Parameters<MinimalReporter["reportTestSummary"]>;

/** Prints the failures, and a summary of the tests of this run. */
export class SummaryReporter extends MinimalReporter {
  override reportTestSummary(...[files, errors, leaks]: SummaryArguments): void {
    const listOwnTests = (task: RunnerTask): RunnerTask[] => {
      if (task.type === "suite") return task.tasks.flatMap(listOwnTests);
      return isInThisRun(this.ctx.state.getReportedEntity(task) as TestCase) ? [task] : [];
    };
    const ownFiles = files
      .map((file) => ({ ...file, tasks: listOwnTests(file) }))
      .filter(({ tasks, result }) => tasks.length > 0 || result?.state === "fail");
    super.reportTestSummary(ownFiles, errors, leaks);
  }
}

/** Ends a run with a line for each missing prerequisite, and one for each test that was skipped for another reason. */
export const createSkipReporter = (prerequisites: readonly Prerequisite[]): Reporter => ({
  onTestRunEnd(modules) {
    const skipped = modules.flatMap(({ children }) => [...children.allTests("skipped")]).filter(isInThisRun);
    const missing = prerequisites.filter(({ isMissing }) => isMissing);
    for (const { tag, remedy } of missing) {
      const count = skipped.filter(({ tags }) => tags.includes(tag)).length;
      if (count > 0) console.log(`skipped ${count} ${count === 1 ? "test" : "tests"}: ${remedy}`);
    }
    for (const test of skipped) {
      if (missing.some(({ tag }) => test.tags.includes(tag))) continue;
      const result = test.result();
      const why = result.state === "skipped" && result.note ? ` (${result.note})` : "";
      console.log(`skipped: ${test.module.relativeModuleId} > ${test.fullName}${why}`);
    }
  },
});

/** Ends a run with a summary of the answers that differ from the store of the corpus, if any do. */
export const corpusReporter: Reporter = {
  onTestRunEnd(modules) {
    const tests = modules.flatMap(({ children }) => [...children.allTests()]);
    const changes = tests.flatMap((test) => test.meta().changedAnswers ?? []);
    if (changes.length > 0) console.log(`\n${summarizeChanges(changes)}`);
  },
};

/** A file that takes this many seconds is named when it ends, so that a long run shows its progress. */
const LONG_FILE = 20;

/** Appends a line to `log` for each file, with its seconds and its path. Vitest's JSON report leaves out imports and hooks. */
export const createTimeReporter = (log: string): Reporter => ({
  onTestModuleEnd(module) {
    const { collectDuration, duration } = module.diagnostic();
    const seconds = (collectDuration + duration) / 1000;
    appendFileSync(log, `${seconds} ${module.relativeModuleId}\n`);
    if (seconds > LONG_FILE) console.log(`${module.state()}: ${module.relativeModuleId}`);
  },
});
