import "../../input/disableZodJit.js";
import { applyFixes } from "../../api/fixableScenario.js";
import { InputError } from "../../api/inputError.js";
import { formatInputError } from "../../input/diagnostics/inputProblem.js";
import type { WallClockLimit } from "../../study/method/solverRunOptions.js";
import { computeDisplayedMetrics, QUICK_ESTIMATE_RUN_OPTIONS } from "./availabilityMetrics.js";
import { findConfigText, importConfigFiles, reviewConfigFiles } from "./configFiles.js";
import { applyDesignControlToScenario } from "./designControls.js";
import { simulateExperimentPlayback } from "./experimentPlayback.js";
import { buildPlannerQuestionnaire } from "./plannerForm.js";
import { computePlannerRecommendation } from "./plannerRecommendation.js";
import { adviseOnInventory, adviseOnLoad, readPurchaseFiles } from "./purchaseAdvice.js";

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
  computePlannerRecommendation,
  applyFixes,
  importConfigFiles,
  findConfigText,
  reviewConfigFiles,
  /** The only asynchronous call. A later one could overtake it, so its worker is canceled first. */
  readPurchaseFiles,
  adviseOnInventory,
  adviseOnLoad,
};
export type EngineWorkerApi = typeof CALLS;

self.onmessage = async ({ data: [name, args] }: MessageEvent<[keyof EngineWorkerApi, never[]]>) => {
  try {
    const call: (...args: never[]) => unknown = CALLS[name];
    postMessage({ value: await call(...args) });
  } catch (error) {
    const problem =
      error instanceof InputError ? error.problems.map(formatInputError).join("\n") : (error as Error).message;
    postMessage({ problem });
  }
};
