import "./withoutEval.js";
import { InputError } from "../../api/inputProblems.js";
import { formatInputError } from "../../input/diagnostics/problem.js";
import type { WallClockLimit } from "../../study/method/ask.js";
import { buildPlannerQuestionnaire, computePlannerRecommendation } from "./advice.js";
import { applyControlToScenarioText } from "./controls.js";
import { computeWebAvailabilityMetrics, QUICK_ESTIMATE_RUN_OPTIONS } from "./figures.js";
import { simulateExperimentPlayback } from "./play.js";

function timeLimit(milliseconds: number): WallClockLimit {
  const end = performance.now() + milliseconds;
  const left = () => end - performance.now();
  return { left, goOn: () => left() > 0 };
}

const roughFigures = (text: string) =>
  computeWebAvailabilityMetrics(text, { ...QUICK_ESTIMATE_RUN_OPTIONS, ...timeLimit(150) });
const finerFigures = (text: string) => computeWebAvailabilityMetrics(text, timeLimit(700));

const CALLS = {
  play: simulateExperimentPlayback,
  withControl: applyControlToScenarioText,
  roughFigures,
  finerFigures,
  figuresOf: computeWebAvailabilityMetrics,
  questionsAfter: buildPlannerQuestionnaire,
  adviceFor: computePlannerRecommendation,
};
export type EngineWorkerApi = typeof CALLS;

self.onmessage = ({ data: [name, args] }: MessageEvent<[keyof EngineWorkerApi, unknown[]]>) => {
  try {
    postMessage({ value: Reflect.apply(CALLS[name], undefined, args) });
  } catch (error) {
    const problem =
      error instanceof InputError ? error.problems.map(formatInputError).join("\n") : (error as Error).message;
    postMessage({ problem });
  }
};
