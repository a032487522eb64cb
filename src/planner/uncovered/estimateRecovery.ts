import type { DisruptionSpec } from "../../cluster/disruption/disruptionSpec.js";
import { isClusterModel } from "../../cluster/model.js";
import { oldest } from "../../cluster/repair/backupSection.js";
import { type DomainSpec, holdsData, sitesWithNodes } from "../../cluster/site/sitesSpec.js";
import { hasRedundantMembers } from "../../cluster/work/work.js";
import { YEAR } from "../../input/units/time.js";
import type { Law } from "../../kernel/distributions/law.js";
import { log, log1p } from "../../kernel/math/maths.js";
import { masterKey, Streams } from "../../kernel/random/streams.js";
import type { Objectives } from "../../objectives/asked.js";
import { restoredFrom } from "../../objectives/loss/losses.js";
import { restoresBackup } from "../../study/cost.js";
import type { Candidate } from "../candidates/candidates.js";

/** The recovery time and data loss of one kind of incident, in seconds, at the quantile that the objectives require. */
export interface Outcome {
  readonly recoveryTime: number;
  readonly dataAge: number;
}

type Terms = Pick<Objectives, "compliance" | "rtoFrom">;

/** The phases of a recovery. If the automatic steps fail, an operator takes `manual` on top of them. */
interface Path {
  readonly untilDeclared: readonly Law[];
  readonly steps: readonly Law[];
  readonly success?: number;
  readonly manual?: Law;
}

/** Returns the fraction of incidents that must meet an objective, given their mean interval in seconds. */
const findRequiredShare = ({ compliance }: Terms, every: number): number =>
  typeof compliance === "number" ? compliance : Math.max(0, 1 + (log(compliance.years) * every) / YEAR);

/** With this many draws, the share of incidents behind a 90th percentile has a standard error of 0.7%. */
const DRAWS = 2000;

/** Estimates a quantile of a recovery's duration from draws of its phases. */
function estimateQuantile(
  { untilDeclared, steps, success = 1, manual }: Path,
  share: number,
  { rtoFrom }: Terms,
): number {
  if (share === 0) return 0;
  const stream = new Streams(masterKey("coverage"), ["recovery"]).of(0);
  const phases = rtoFrom === "declaration" ? steps : [...untilDeclared, ...steps];
  const durations = Float64Array.from({ length: DRAWS }, (_, i) => {
    const automatic = phases.reduce((sum, phase) => sum + phase.sample(stream), 0);
    return manual && i >= success * DRAWS ? automatic + manual.sample(stream) : automatic;
  });
  return durations.sort()[Math.ceil(share * DRAWS) - 1]!;
}

/** Estimates how long it takes to recover from a disruption that stops the whole service. */
export const estimateDisruption = ({ found, mended, every, stops = 0 }: DisruptionSpec, terms: Terms): number =>
  estimateQuantile(
    { untilDeclared: [found], steps: [mended] },
    findRequiredShare(terms, every.mean / (1 - stops)),
    terms,
  );

/** Estimates the outcome of corrupted data for a candidate that has `corruption:`. */
export const estimateCorruption = (candidate: Candidate, terms: Terms): Outcome => ({
  recoveryTime: estimateDisruption(candidate.scenario.spec.corruption!, terms),
  dataAge: findBackupAge(candidate, "corruption"),
});

function findBackupAge(candidate: Candidate, of: "zone" | "region" | "corruption"): number {
  const { scenario, design } = candidate;
  if (scenario.state === "stateless") return 0;
  const ages = restoredFrom(candidate, of).map(oldest);
  const hasBackup = design.buys.backup || restoresBackup(scenario, design);
  return hasBackup && ages.length > 0 ? Math.max(...ages) : Number.POSITIVE_INFINITY;
}

/** Estimates the outcome of the loss of the zone or region that holds most of a candidate's nodes. */
export function estimateSiteLoss(candidate: Candidate, of: "zone" | "region", terms: Terms): Outcome {
  const { spec, state } = candidate.scenario;
  const sites = spec.sites!;
  const lost = sitesWithNodes(sites).reduce((largest, one) => (countNodes(one) > countNodes(largest) ? one : largest));
  const share = findRequiredShare(terms, lost.fails!.life.mean);
  const hasAllData = state === "stateful" && holdsData(spec, spec.nodes, sites.indexOf(lost));
  const lag = state === "stateful" ? spec.replication?.lag : undefined;
  return {
    recoveryTime: estimateQuantile(describeSiteRecovery(candidate, lost, hasAllData), share, terms),
    dataAge: hasAllData ? findBackupAge(candidate, of) : (lag?.inverseHazard(-log1p(-share)) ?? 0),
  };
}

const countNodes = ({ first, end }: DomainSpec): number => end - first;

function describeSiteRecovery({ scenario, design: { model } }: Candidate, lost: DomainSpec, hasAllData: boolean): Path {
  const { detection, repair, restart, redirect, destroys } = lost.fails!;
  const restore = hasAllData && destroys ? [scenario.spec.backup.restore] : [];
  const waiting = { untilDeclared: [], steps: [repair, restart, ...restore] };
  if (!isClusterModel(model)) return waiting;
  const { recovery, rebuild, takeover, need, room = 1 } = model.cluster.plant;
  if (rebuild) return { untilDeclared: [detection, rebuild.declare], steps: [rebuild.provision, rebuild.restore] };
  if (recovery) {
    const { detect, declare, steps, manual } = recovery;
    const success = steps.reduce((product, step) => product * (step.rush ?? step.success), 1);
    return { untilDeclared: [detect, declare], steps: steps.map(({ takes }) => takes), success, manual };
  }
  if (hasAllData || (scenario.spec.nodes - countNodes(lost)) * room < need) return waiting;
  if (hasRedundantMembers(model.cluster)) return { untilDeclared: [detection], steps: redirect ? [redirect] : [] };
  return { untilDeclared: [detection], steps: [takeover.law], success: takeover.coverage, manual: takeover.manual };
}
