// The public library: the functions in docs/reference/library.md, and the types of their parameters and results.
// Each export is documented at its definition.

export type {
  CapacityPlanResult,
  ComparisonResult,
  InventoryCapacityResult,
  PlanResult,
  PlatformDrillResult,
  PoolCapacityResult,
  RecoveryPlanResult,
  RunResult,
  StackComparisonResult,
  StackPlanResult,
  StackResult,
} from "./api/answeredResults.js";
export { ScenarioError, type ScenarioInput, type SimulateOptions } from "./api/argumentValidation.js";
export type { AskJob, AskOutcome } from "./api/ask/answerQuestion.js";
export type { TableContents } from "./api/ask/givenTables.js";
export { type CapacityOptions, capacity, planPurchase, type TraceOptions, trace } from "./api/capacityAndTrace.js";
export { parseCapacityFile, parseQuotesFile } from "./api/capacityInputs.js";
/** Charts, for notebooks and other programs that display results. */
export { type ChartableResult, charts, draw, type RenderedChart } from "./api/charts.js";
export { type EvaluatedPlan, evaluatePlan, type PlanChanges } from "./api/evaluatePlan.js";
/** Analysis of outage histories. */
export { compareWithHistory, fit } from "./api/fitAndCompareHistory.js";
/** The HTML report of a result. */
export { report } from "./api/htmlReport.js";
export type { ReportableResult } from "./api/identifyResult.js";
/** Importing and reviewing a cluster's config files. */
export { type FileTextsByName, importFiles, reviewFiles, reviewRepository } from "./api/importConfigFiles.js";
/** The functions that correspond to commands. */
export { check, compare, drill, plan, planStack, simulate, solve, stack, verify } from "./api/libraryCommands.js";
export { type DesignMetricsRow, formatters, rows, table } from "./api/notebookDisplay.js";
export { parseRestoresFile, parseTiersFile, planSiteRecovery } from "./api/recoveryPlan.js";
/** Importing an SLO's target and window from Sloth, Pyrra and OpenSLO files. */
export { importSlo } from "./api/sloImport.js";
export { compareStacks, type SweepValues, sweep } from "./api/sweepAndCompareStacks.js";
/** The time until random heartbeat loss makes a live node look dead. */
export { falseSuspicionDistribution, type HeartbeatLossSetting } from "./cluster/detectors/timeToFalseSuspicion.js";
export type { OutageHistoryOptions } from "./importers/outages/options.js";
export type { MeasuredRestores } from "./importers/recovery/restoreTable.js";
export type { TierTable } from "./importers/recovery/tierTable.js";
export type { Problem } from "./input/diagnostics/inputProblem.js";
export type { JudgedDesign } from "./jobs/plan/planJudge.js";
export type { RecoveryPlanOptions } from "./jobs/plan/siteRecovery.js";
export type { InventoryCapacityOptions, PurchaseOptions } from "./jobs/requests/purchaseOptions.js";
export type { Distribution } from "./kernel/distributions/distribution.js";
/** Any job on a saved question, with the contents of its tables. */
export { ask } from "./parallel/ask.js";
/** Asynchronous versions of the commands, which use all cores. */
export {
  capacityAsync,
  compareAsync,
  compareStacksAsync,
  drillAsync,
  type ParallelExecutionOptions,
  planAsync,
  planStackAsync,
  simulateAsync,
  solveAsync,
  stackAsync,
  sweepAsync,
  traceAsync,
  verifyAsync,
} from "./parallel/asyncApi.js";
export type { Chart } from "./report/charts/vegaLitePrimitives.js";
export type { ClusterOrStackResult } from "./results/comparableResult.js";
export type { ConfigReview, ImportResult } from "./results/configImportAndReviewSchemas.js";
export type { ModelVsHistoryComparison, OutageHistoryFitResult } from "./results/outageHistoryFitResult.js";
export type { Estimate } from "./results/runResult.js";
export type { ShortAnswer } from "./results/shortAnswerSchema.js";
export type { SweepResult } from "./results/sweepResultSchema.js";
export type { ExpectedMetricCheck } from "./results/verifyResultSchema.js";
export type { ImportedSlo } from "./review/slo/selectStrictestSlo.js";
export type { ScenarioOverrides } from "./scenario/commandLineOverrides.js";
export type { ScenarioDocument } from "./scenario/scenarioDocument.js";
export type { SimulationEventTrace } from "./study/drill/traceTrialOrOutage.js";
export type { SolverRunOptions } from "./study/method/solverRunOptions.js";
