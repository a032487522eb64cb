import type { Reporter, TestCase, TestModule } from "vitest/node";
import type { Prerequisite } from "./prerequisites.js";

/** Returns false for a test that Vitest calls skipped only because the tag filter leaves it to the other group. */
function isInRunningGroup({ project, tags }: TestCase): boolean {
  return !project.globalConfig.tagsFilter?.includes(tags.includes("deep") ? "!deep" : "deep");
}

/** Ends a run with a line for each missing prerequisite, and one for each test that was skipped for another reason. */
export const createSkipReporter = (prerequisites: readonly Prerequisite[]): Reporter => ({
  onTestRunEnd(modules) {
    const skipped = modules.flatMap(({ children }) => [...children.allTests("skipped")]).filter(isInRunningGroup);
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

/** A file is slow if it takes this many times as long as the mean file. A ratio holds on machines of any speed. */
const SLOW_RATIO = 7;

/** These stay in `npm test` although they are slow. */
const ESSENTIAL_FILES = [
  "test/advice/advice.test.ts",
  "test/cli/everyCommand.test.ts",
  "test/jobs/frontEnds.test.ts",
  "test/planner/plan.test.ts",
  "test/scenario/shippedScenarios.test.ts",
];

/** Returns the time for importing a file and running its tests. */
function getDuration(module: TestModule): number {
  const { collectDuration, duration } = module.diagnostic();
  return (collectDuration + duration) / 1000;
}

/** Ends a run of the quick group with its slow files, the slowest first. It never fails the run. */
export const slowFileReporter: Reporter = {
  onTestRunEnd(modules) {
    const files = modules
      .filter(({ project }) => project.globalConfig.tagsFilter?.includes("!deep"))
      .filter(({ relativeModuleId }) => !ESSENTIAL_FILES.includes(relativeModuleId))
      .map((module) => ({ path: module.relativeModuleId, duration: getDuration(module) }))
      .sort((a, b) => b.duration - a.duration);
    const mean = files.reduce((sum, { duration }) => sum + duration, 0) / files.length;
    const slow = files.filter(({ duration }) => duration > SLOW_RATIO * mean);
    for (const { path, duration } of slow)
      console.log(`slow: ${path} takes ${duration.toFixed(1)} s, ${Math.round(duration / mean)} times the mean file`);
    if (slow.length > 0)
      console.log("Give slow files or their slowest tests the tag deep: see Tests in CONTRIBUTING.md.");
  },
};
