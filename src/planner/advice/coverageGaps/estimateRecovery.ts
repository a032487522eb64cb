import { isClusterModel } from "../../../cluster/clusterModel.js";
import type { DisruptionSpec } from "../../../cluster/disruption/serviceWideDisruptionSpec.js";
import {
  domainHoldsAllData,
  type FailureDomainSpec,
  listSitesWithNodes,
} from "../../../cluster/failureDomains/failureDomainSpec.js";
import { maxBackupAge } from "../../../cluster/repair/backupSection.js";
import { serviceToleratesWorkSlotLoss } from "../../../cluster/service/workSlotStates.js";
import { YEAR } from "../../../input/units/timeConstants.js";
import type { Distribution } from "../../../kernel/distributions/distribution.js";
import { log, log1p } from "../../../kernel/math/deterministicMath.js";
import { deriveRngKeyFromSeed, NamedRandomStreams } from "../../../kernel/random/namedStreams.js";
import { listRestoreSources } from "../../../objectives/dataLoss/lossModes.js";
import type { Objectives } from "../../../objectives/objectivesSchema.js";
import { anyFailureNeedsBackupRestore } from "../../../study/annualCost.js";
import type { PlanCandidate } from "../../designs/generateCandidates.js";

/** The recovery time and data loss of one kind of incident, in seconds, at the quantile that the objectives require. */
export interface RecoveryTimeAndDataLoss {
  readonly recoveryTime: number;
  readonly dataAge: number;
}

type RecoveryCriteria = Pick<Objectives, "compliance" | "rtoFrom">;

/** The phases of a recovery. If the automatic steps fail, an operator takes `manual` on top of them. */
interface RecoveryPath {
  readonly untilDeclared: readonly Distribution[];
  readonly steps: readonly Distribution[];
  readonly success?: number;
  readonly manual?: Distribution;
}

/** Returns the fraction of incidents that must meet an objective, given their mean interval in seconds. */
const findRequiredShare = ({ compliance }: RecoveryCriteria, every: number): number =>
  typeof compliance === "number" ? compliance : Math.max(0, 1 + (log(compliance.years) * every) / YEAR);

/** With this many draws, the share of incidents behind a 90th percentile has a standard error of 0.7%. */
const DRAWS = 2000;

/** Estimates a quantile of a recovery's duration from draws of its phases. */
function estimateQuantile(
  { untilDeclared, steps, success = 1, manual }: RecoveryPath,
  share: number,
  { rtoFrom }: RecoveryCriteria,
): number {
  if (share === 0) return 0;
  const stream = new NamedRandomStreams(deriveRngKeyFromSeed("coverage"), ["recovery"]).stream(0);
  const phases = rtoFrom === "declaration" ? steps : [...untilDeclared, ...steps];
  const durations = Float64Array.from({ length: DRAWS }, (_, i) => {
    const automatic = phases.reduce((sum, phase) => sum + phase.sample(stream), 0);
    return manual && i >= success * DRAWS ? automatic + manual.sample(stream) : automatic;
  });
  return durations.sort()[Math.ceil(share * DRAWS) - 1]!;
}

/** Estimates how long it takes to recover from a disruption that stops the whole service. */
export const estimateRecoveryTime = (
  { found, mended, every, stops = 0 }: DisruptionSpec,
  criteria: RecoveryCriteria,
): number =>
  estimateQuantile(
    { untilDeclared: [found], steps: [mended] },
    findRequiredShare(criteria, every.mean / (1 - stops)),
    criteria,
  );

/** Estimates the outcome of corrupted data for a candidate that has `corruption:`. */
export const estimateCorruptionRecovery = (
  candidate: PlanCandidate,
  criteria: RecoveryCriteria,
): RecoveryTimeAndDataLoss => ({
  recoveryTime: estimateRecoveryTime(candidate.scenario.spec.corruption!, criteria),
  dataAge: findBackupAge(candidate, "corruption"),
});

function findBackupAge(candidate: PlanCandidate, of: "zone" | "region" | "corruption"): number {
  const { scenario, design } = candidate;
  if (scenario.state === "stateless") return 0;
  const ages = listRestoreSources(candidate, of).map(maxBackupAge);
  const hasBackup = design.buys.backup || anyFailureNeedsBackupRestore(scenario, design);
  return hasBackup && ages.length > 0 ? Math.max(...ages) : Number.POSITIVE_INFINITY;
}

/** Estimates the outcome of the loss of the zone or region that holds most of a candidate's nodes. */
export function estimateSiteLossRecovery(
  candidate: PlanCandidate,
  of: "zone" | "region",
  criteria: RecoveryCriteria,
): RecoveryTimeAndDataLoss {
  const { spec, state } = candidate.scenario;
  const sites = spec.sites!;
  const lost = listSitesWithNodes(sites).reduce((largest, domain) =>
    countNodes(domain) > countNodes(largest) ? domain : largest,
  );
  const share = findRequiredShare(criteria, lost.fails!.life.mean);
  const hasAllData = state === "stateful" && domainHoldsAllData(spec, spec.nodes, sites.indexOf(lost));
  const lag = state === "stateful" ? spec.replication?.lag : undefined;
  return {
    recoveryTime: estimateQuantile(describeSiteRecovery(candidate, lost, hasAllData), share, criteria),
    dataAge: hasAllData ? findBackupAge(candidate, of) : (lag?.inverseHazard(-log1p(-share)) ?? 0),
  };
}

const countNodes = ({ first, end }: FailureDomainSpec): number => end - first;

function describeSiteRecovery(
  { scenario, design: { model } }: PlanCandidate,
  lost: FailureDomainSpec,
  hasAllData: boolean,
): RecoveryPath {
  const { detection, repair, restart, redirect, destroys } = lost.fails!;
  const restore = hasAllData && destroys ? [scenario.spec.backup.restore] : [];
  const waiting = { untilDeclared: [], steps: [repair, restart, ...restore] };
  if (!isClusterModel(model)) return waiting;
  const { recovery, rebuild, takeover, need, membership, room = 1 } = model.cluster.config;
  if (rebuild) return { untilDeclared: [detection, rebuild.declare], steps: [rebuild.provision, rebuild.restore] };
  if (recovery) {
    const { detect, declare, steps, manual } = recovery;
    const success = steps.reduce((product, step) => product * (step.rush ?? step.success), 1);
    return { untilDeclared: [detect, declare], steps: steps.map(({ takes }) => takes), success, manual };
  }
  const { nodes, quorum: { witness } = {} } = scenario.spec;
  const left = nodes - countNodes(lost);
  const losesQuorum = membership?.quorum.policy === "majority" && 2 * left + (witness?.votes ?? 0) <= nodes;
  if (hasAllData || losesQuorum || left * room < need) return waiting;
  const redirects = redirect ? [redirect] : [];
  if (serviceToleratesWorkSlotLoss(model.cluster)) return { untilDeclared: [detection], steps: redirects };
  return {
    untilDeclared: [detection],
    steps: [takeover.law, ...redirects],
    success: takeover.coverage,
    manual: takeover.manual,
  };
}
