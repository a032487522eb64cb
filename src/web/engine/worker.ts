import "../../input/disableZodJit.js";
import type { WallClockLimit } from "../../study/method/solverRunOptions.js";
import { computeDisplayedMetrics, QUICK_ESTIMATE_RUN_OPTIONS } from "./availabilityMetrics.js";
import { applyDesignControlToScenario } from "./designControls.js";
import { simulateExperimentPlayback } from "./experimentPlayback.js";
import { buildPlannerQuestionnaire } from "./plannerForm.js";
import { registerCalls } from "./workerCalls.js";

function timeLimit(milliseconds: number): WallClockLimit {
  const end = performance.now() + milliseconds;
  const left = () => end - performance.now();
  return { left, goOn: () => left() > 0 };
}

const computeQuickMetrics = (text: string) =>
  computeDisplayedMetrics(text, { ...QUICK_ESTIMATE_RUN_OPTIONS, ...timeLimit(150) });
const computeRefinedMetrics = (text: string) => computeDisplayedMetrics(text, timeLimit(700));

const CALLS = {
  /** Returns once the worker has started and answered all earlier calls. */
  ping: (): void => {},
  simulateExperimentPlayback,
  applyControlToScenarioText: applyDesignControlToScenario,
  computeQuickMetrics,
  computeRefinedMetrics,
  computeWebAvailabilityMetrics: computeDisplayedMetrics,
  buildPlannerQuestionnaire,
};
export type EngineWorkerApi = typeof CALLS;

registerCalls(CALLS);
