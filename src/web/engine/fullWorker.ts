// The full engine. The build cuts its bundle after `worker.ts`, which must therefore be imported first, and packs the
// rest separately.
import "./worker.js";
import { buildFixedScenario, findConfigText, importConfigFiles } from "./configFiles.js";
import { reviewConfigFiles } from "./configFindings.js";
import { computePlannerRecommendation } from "./plannerRecommendation.js";
import { registerCalls } from "./workerCalls.js";

const CALLS = {
  computePlannerRecommendation,
  buildFixedScenario,
  importConfigFiles,
  findConfigText,
  reviewConfigFiles,
};
export type FullEngineWorkerApi = typeof CALLS;

registerCalls(CALLS);
