import type { RunnerTask } from "vitest";
import { MinimalReporter, type Reporter, type TestCase, type TestModule } from "vitest/node";
import type { Prerequisite } from "./prerequisites.js";

/** Returns false for a test that Vitest calls skipped only because it belongs to another group, or because `-t` does not name it. */
function isInThisRun(test: TestCase): boolean {
  const excludingFilters = test.tags.includes("deep") ? test.tags.map((tag) => `!${tag}`) : ["deep"];
  const { tagsFilter, testNamePattern } = test.project.globalConfig;
  if (testNamePattern && !testNamePattern.test(test.fullName.replaceAll(" > ", " "))) return false;
  return !excludingFilters.some((filter) => tagsFilter?.includes(filter));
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

const LISTED_FILES = 15;
/** A file that takes this many seconds is named when it ends, so that a long run shows its progress. */
const LONG_FILE = 20;

/** Returns the time for importing a file and running its tests. */
function getDuration(module: TestModule): number {
  const { collectDuration, duration } = module.diagnostic();
  return (collectDuration + duration) / 1000;
}

/** Ends a run with its slowest files, and their share of the time of all. */
export const slowFileReporter: Reporter = {
  onTestModuleEnd(module) {
    if (getDuration(module) > LONG_FILE) console.log(`${module.state()}: ${module.relativeModuleId}`);
  },
  onTestRunEnd(modules) {
    const files = modules
      .map((module) => ({ path: module.relativeModuleId, duration: getDuration(module) }))
      .sort((a, b) => b.duration - a.duration);
    const total = files.reduce((sum, { duration }) => sum + duration, 0);
    console.log("The slowest files, imports included:");
    for (const { path, duration } of files.slice(0, LISTED_FILES))
      console.log(
        `${duration.toFixed(1).padStart(7)} s ${((100 * duration) / total).toFixed(0).padStart(3)}%  ${path}`,
      );
  },
};
