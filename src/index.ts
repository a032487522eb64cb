// The library: what the command line does, as functions. Everything exported here is documented where it stands.

/** The commands. */
export { check, compare, drill, plan, simulate, solve, stack, verify } from "./api/answers.js";
/** For notebooks and programs that show what they found: charts, tables, words. */
export { type Answer, charts, draw, type Picture } from "./api/charts.js";
/** What a cluster's own files describe, and what an expert would say of them. */
export { type Files, importFiles, reviewFiles } from "./api/files.js";
export { type Given, ScenarioError } from "./api/given.js";
/** What a history of outages shows. */
export { compareWithHistory, fit } from "./api/history.js";
export { inWords, type Row, rows, table } from "./api/notebook.js";
export { PLATFORMS, type Protocol } from "./api/platforms.js";
/** The target and window in Sloth, Pyrra and OpenSLO files. */
export { importSlo } from "./api/slo.js";
export type { Architecture, Complaint, Design } from "./architectures/architecture.js";
export { ARCHITECTURES, architectureNamed } from "./architectures/registry.js";
/** Heartbeats lost at random: until a living node is falsely declared dead, and from a crash to its declaration. */
export { crashDetection } from "./cluster/detectors/crashUnderLoss.js";
export { falseSuspicionLaw, type LossSetting } from "./cluster/detectors/falseSuspicion.js";
/** Bursty loss (Gilbert-Elliott): until a living node is falsely declared dead. */
export { burstySuspicionLaw, type GilbertElliott, meanLoss } from "./cluster/detectors/gilbertElliott.js";
/** The phi accrual detector as a timeout, and that as heartbeats missed. */
export { type PhiShape, phiMisses, phiTimeout } from "./cluster/detectors/phiAccrual.js";
/** SWIM: periods until a crash is noticed, and how often a living member is suspected. */
export { swimDetectionPeriods, swimFalseSuspicion, swimRoundRobinBound } from "./cluster/detectors/swim.js";
/** Corosync's votequorum: a node's window ends; daemons start, die or leave, and the network falls into parts. */
export { windowEnds as votequorumWindowEnds } from "./cluster/quorum/corosync/votequorum.js";
export {
  kill as killVotequorumNode,
  leave as leaveVotequorum,
  regroup as regroupVotequorum,
  start as startVotequorumNode,
} from "./cluster/quorum/corosync/votequorumCluster.js";
/** The quorum section of corosync.conf as the daemon takes it, and what each node has seen. */
export {
  type VotequorumRules,
  type VotequorumSettings,
  votequorumRules,
} from "./cluster/quorum/corosync/votequorumRules.js";
export { newVotequorumWorld, type VotequorumWorld } from "./cluster/quorum/corosync/votequorumWorld.js";
/** Windows failover cluster: votes that move with the membership. */
export {
  balanceVotes,
  type DynamicQuorum,
  newDynamicQuorum,
  survives,
} from "./cluster/quorum/dynamic/dynamicQuorum.js";
/** Static majority: how many votes it takes, and the probability that a majority is alive. */
export { majority, majorityAlive } from "./cluster/quorum/majority.js";
export type { ClusterSpec } from "./cluster/spec.js";
export type { HistoryOptions } from "./importers/outages/options.js";
export type { ImportedSlo } from "./importers/slo/select.js";
export type { Problem } from "./input/diagnostics/problem.js";
export type { Law } from "./kernel/distributions/law.js";
export type { Declare, Model } from "./kernel/model.js";
/** The same on all cores, to be awaited. */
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
/** What each platform does between a fault and the service restored. */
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
