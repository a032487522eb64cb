import { failClusters, setUpFailure } from "./jobs/failClusters.js";
import { tabulateClusters } from "./jobs/survivalTable.js";
import "../../input/disableZodJit.js";
import { applyFixes } from "../../api/fixableScenario.js";
import { InputError } from "../../input/diagnostics/inputError.js";
import { formatInputError } from "../../input/diagnostics/inputProblem.js";
import { TooLargeWithAdviceError } from "../../input/diagnostics/tooLargeWithAdviceError.js";
import { omitUnreadText } from "../../scenario/omitUnreadText.js";
import type { WallClockLimit } from "../../study/method/solverRunOptions.js";
import { wordForPage } from "../forms/wordForPage.js";
import { computeDisplayedMetrics, QUICK_ESTIMATE_RUN_OPTIONS } from "./availabilityMetrics.js";
import { changeDesign } from "./changeDesign.js";
import { drawChart, writeChart, writePlayedChart, writeReport } from "./charts/drawResult.js";
import { findConfigText, importConfigFiles, readScenarioFile, reviewConfigFiles } from "./configFiles.js";
import { simulateExperimentPlayback } from "./experimentPlayback.js";
import { answerPurchase } from "./jobs/buy.js";
import { answerComparison } from "./jobs/compare.js";
import { answerService, extendMap, findServiceCaveats, judgeService, planServiceWithMap } from "./jobs/decide.js";
import { answerPlan } from "./jobs/planTables.js";
import {
  addComparedDesign,
  findPlayed,
  hasDesign,
  isDesignOf,
  removeComparedDesign,
  writeDesign,
} from "./question/design.js";
import { convertOlderLink } from "./question/olderLinks.js";
import { readQuestionFile, reduceForSharing, writeQuestionFiles } from "./question/questionFile.js";
import { checkQuestion, chooseView, editQuestion, showQuestion, takeOverView } from "./question/showQuestion.js";
import { labelDefault, writeStatedDefaults } from "./statedDefaults.js";
import { listNamedFiles, removeTable } from "./tables/changeTables.js";
import { openTables, typeTable } from "./tables/openTables.js";
import { toInputFile } from "./tables/readFiles.js";
import { readTables } from "./tables/readTables.js";

function timeLimit(milliseconds: number): WallClockLimit {
  const end = performance.now() + milliseconds;
  const left = () => end - performance.now();
  return { left, goOn: () => left() > 0 };
}

const computeQuickMetrics = (text: string) =>
  computeDisplayedMetrics(text, { ...QUICK_ESTIMATE_RUN_OPTIONS, ...timeLimit(150) });
const computeRefinedMetrics = (text: string) => computeDisplayedMetrics(text, timeLimit(700));

const answerTimedComparison: typeof answerComparison = (text, view, extent) => {
  const start = performance.now();
  return answerComparison(text, view, extent, () => performance.now() - start);
};

const CALLS = {
  /** Returns once the worker has started and answered all earlier calls. */
  ping: (): void => {},
  simulateExperimentPlayback,
  applyControlToScenarioText: changeDesign,
  computeQuickMetrics,
  computeRefinedMetrics,
  computeWebAvailabilityMetrics: computeDisplayedMetrics,
  labelDefault,
  writeStatedDefaults,
  applyFixes,
  importConfigFiles,
  findConfigText,
  reviewConfigFiles,
  answerComparison: answerTimedComparison,
  failClusters,
  tabulateClusters,
  setUpFailure,
  judgeService,
  extendMap,
  answerService,
  findServiceCaveats,
  planServiceWithMap,
  answerPlan,
  answerPurchase,
  checkQuestion,
  showQuestion,
  editQuestion,
  chooseView,
  takeOverView,
  findPlayed,
  hasDesign,
  isDesignOf,
  writeDesign,
  addComparedDesign,
  removeComparedDesign,
  readScenarioFile,
  readQuestionFile,
  writeQuestionFiles,
  reduceForSharing,
  omitUnreadText,
  convertOlderLink,
  readTables,
  openTables,
  typeTable,
  removeTable,
  listNamedFiles,
  toInputFile,
  drawChart,
  writeChart,
  writePlayedChart,
  writeReport,
};
export type EngineWorkerApi = typeof CALLS;

const describeError = (error: Error): string =>
  error instanceof TooLargeWithAdviceError ? wordForPage(error.explanation, []) : error.message;

async function respond([name, args]: [keyof EngineWorkerApi, never[]]): Promise<void> {
  try {
    const call: (...args: never[]) => unknown = CALLS[name];
    postMessage({ value: await call(...args) });
  } catch (error) {
    const problems = error instanceof InputError ? error.problems : [];
    const problem =
      error instanceof InputError ? problems.map(formatInputError).join("\n") : describeError(error as Error);
    postMessage({ problem, problems });
  }
}

/** Keeps a call from overtaking an asynchronous one. */
let queue = Promise.resolve();
self.onmessage = ({ data }) => {
  queue = queue.then(() => respond(data));
};
