// The public library: the features of the command line as functions. Each export is documented at its definition.

/** The functions that correspond to commands. */
export { check, compare, drill, plan, simulate, solve, stack, verify } from "./api/answers.js";
/** Charts, for notebooks and other programs that display results. */
export { type Answer, charts, draw, type Picture } from "./api/charts.js";
/** Importing and reviewing a cluster's config files. */
export { type Files, importFiles, reviewFiles } from "./api/files.js";
export { type Given, ScenarioError } from "./api/given.js";
/** Analysis of outage histories. */
export { compareWithHistory, fit } from "./api/history.js";
export { inWords, type Row, rows, table } from "./api/notebook.js";
export { PLATFORMS, type Protocol } from "./api/platforms.js";
/** Importing an SLO's target and window from Sloth, Pyrra and OpenSLO files. */
export { importSlo } from "./api/slo.js";
export type { Architecture, Complaint, Design } from "./architectures/architecture.js";
export { ARCHITECTURES, architectureNamed } from "./architectures/registry.js";
/**
 * Failure detection under random heartbeat loss: the time to detect a crash, and the time until a live node is falsely
 * declared dead.
 */
export { crashDetection } from "./cluster/detectors/crashUnderLoss.js";
export { falseSuspicionLaw, type LossSetting } from "./cluster/detectors/falseSuspicion.js";
/** Bursty heartbeat loss (the Gilbert-Elliott model): the time until a live node is falsely declared dead. */
export { burstySuspicionLaw, type GilbertElliott, meanLoss } from "./cluster/detectors/gilbertElliott.js";
/** The phi accrual failure detector, as an equivalent timeout or number of missed heartbeats. */
export { type PhiShape, phiMisses, phiTimeout } from "./cluster/detectors/phiAccrual.js";
/** SWIM: the number of protocol periods until a crash is detected, and how often a live member is suspected. */
export { swimDetectionPeriods, swimFalseSuspicion, swimRoundRobinBound } from "./cluster/detectors/swim.js";
/** Corosync's votequorum: a node's window expires, daemons start, die or leave, and the network partitions. */
export { windowEnds as votequorumWindowEnds } from "./cluster/quorum/corosync/votequorum.js";
export {
  kill as killVotequorumNode,
  leave as leaveVotequorum,
  regroup as regroupVotequorum,
  start as startVotequorumNode,
} from "./cluster/quorum/corosync/votequorumCluster.js";
/** The quorum section of corosync.conf as the daemon interprets it, and each node's view of the membership. */
export {
  type VotequorumRules,
  type VotequorumSettings,
  votequorumRules,
} from "./cluster/quorum/corosync/votequorumRules.js";
export { newVotequorumWorld, type VotequorumWorld } from "./cluster/quorum/corosync/votequorumWorld.js";
/** The dynamic quorum of Windows failover clusters, whose votes follow the membership. */
export {
  balanceVotes,
  type DynamicQuorum,
  newDynamicQuorum,
  survives,
} from "./cluster/quorum/dynamic/dynamicQuorum.js";
/** Static majority quorum: the number of votes needed, and the probability that a majority is alive. */
export { majority, majorityAlive } from "./cluster/quorum/majority.js";
export type { ClusterSpec } from "./cluster/spec.js";
export type { HistoryOptions } from "./importers/outages/options.js";
export type { ImportedSlo } from "./importers/slo/select.js";
export type { Problem } from "./input/diagnostics/problem.js";
export type { Law } from "./kernel/distributions/law.js";
export type { Declare, Model } from "./kernel/model.js";
/** Asynchronous versions of the commands, which use all cores. */
export {
  type Computing,
  compareAsync,
  drillAsync,
  planAsync,
  simulateAsync,
  solveAsync,
  stackAsync,
  verifyAsync,
} from "./parallel/twins.js";
/** The names of platforms and of the faults that can be injected into them. */
export type { FaultKind } from "./platforms/protocol.js";
export type { Platform } from "./platforms/registry.js";
export type { Chart } from "./report/charts/chart.js";
export type { Comparison, Difference } from "./results/comparison.js";
export type { DrillResult } from "./results/drill.js";
export type { AgainstHistory, Fit, HistoryForecast } from "./results/fit.js";
export type { PlanResult } from "./results/plan.js";
export type { Cost, Estimate, Quantiles, Result } from "./results/result.js";
export type { Imported, Review } from "./results/review.js";
export type { SloFigures, SloResult } from "./results/slo.js";
export type { StackResult } from "./results/stack.js";
export type { Check } from "./results/verify.js";
export type { Overrides } from "./scenario/overrides.js";
export { enumerate } from "./solvers/markov/stateSpace/enumerate.js";
export { steadyState } from "./solvers/markov/steadyState/steadyState.js";
export { type Ask, DEFAULT_ASK } from "./study/method/ask.js";
