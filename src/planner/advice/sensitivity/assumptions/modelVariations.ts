import type { AssumedDefault } from "../../../../input/presets/assumedDefault.js";
import { getPreset } from "../../../../input/presets/defaultsTracker.js";
import { sumBy } from "../../../../kernel/collections.js";
import { memoize } from "../../../../kernel/memoize.js";
import { listRtoRpoTargets } from "../../../../objectives/rtoRpoTargets.js";
import { findDataPrices } from "../../../../scenario/prices/dataPrices.js";
import { getCandidateBeforePractices } from "../../../designs/environment/candidateBeforePractices.js";
import type { PlanCandidate } from "../../../designs/planCandidate.js";
import type { CandidateMetrics } from "../../../evaluation/candidateEvaluator.js";
import type { CandidateAssessment } from "../../../judgment/assessCandidate.js";
import type { ParsedPlanRequest } from "../../../request/planRequest.js";
import type { PlanRequirements } from "../../../request/planRequirements.js";
import { listCandidateDefaults, rebuildWithPresets } from "./candidateDefaults.js";
import type { ClusterProbe } from "./clusterProbe.js";
import {
  computeRelativeSeverity,
  listPresetHalfRanges,
  type PresetHalfRange,
  writePresetValue,
} from "./presetRange.js";
import type { AssumptionVariation, DowntimeFactors, PlanDecision, WhatIfCluster } from "./whatIf.js";

/** Each step evaluates a cluster again. Wide ranges need more. */
const STEPS = { narrow: 4, wide: 5, wideFromFactor: 5 } as const;
/** Steps that need no further evaluation. */
const CHEAP_STEPS = 7;
/** The number of cheaper options that are tested for meeting the RTO or RPO under favorable defaults. */
const MAX_HOPEFUL_RIVALS = 2;
/** Stands in for the infinite severity of a risk that is assumed to be zero. */
const MAX_SEVERITY = 30;
/** Schedules are the user's to choose, not facts to measure. */
const SCHEDULES = /^(backup\.every|maintenance\..*\.every|standby\.test)$/;
/** These set only the age of the recovered data, which has a closed form. */
const DATA_AGE_PRESETS = /\.lag$|^backup\.(logs\.)?takes$/;

/** The variations of the cluster model's defaults. Bounds that cost nothing rule out most defaults; the others are evaluated on demand. */
interface ModelVariations {
  /** Lists those that might make the recommendation miss its RTO or RPO. */
  listForOwnRecovery(): AssumptionVariation[];
  /** Lists those whose effect on the downtime might overturn it. */
  listForDowntime(): AssumptionVariation[];
  /** Lists those that might let a cheaper rival meet the RTO and RPO. */
  listForRivalRecovery(): AssumptionVariation[];
}

export function createModelVariations(
  context: ParsedPlanRequest,
  decision: PlanDecision,
  rivals: readonly CandidateAssessment[],
  probe: ClusterProbe,
): ModelVariations {
  const { requirements, evaluator } = decision;
  const own = getCandidateBeforePractices(decision.chosen);
  const clusters = [own, ...rivals.map(({ candidate }) => getCandidateBeforePractices(candidate))];
  const defaultsOf = memoize((cluster: PlanCandidate) => listCandidateDefaults(context, cluster));
  const uses = (cluster: PlanCandidate, { preset }: PresetHalfRange) =>
    defaultsOf(cluster).some((used) => used.preset === preset.id);
  const ranges = listRanges(context, clusters.flatMap(defaultsOf));
  const rebuild = (cluster: PlanCandidate, values: readonly (readonly [PresetHalfRange, number])[]) =>
    rebuildWithPresets(
      context,
      cluster,
      new Map(values.map(([range, value]) => [range.preset.id, writePresetValue(range, value)])),
    );
  const withRecovery = (original: PlanCandidate, varied: PlanCandidate): WhatIfCluster => ({
    original,
    varied,
    shiftCompliance: (...args) => probe.compareCompliance(original, varied, ...args),
  });
  const describe = ({ what, preset, kind, assumed, limit, end }: NamedRange) =>
    ({
      what,
      preset: preset.id,
      unit: kind === "success" || kind === "risk" ? "fraction" : "seconds",
      assumed,
      limit,
      end,
    }) as const;

  /**
   * Varies the recovery of one cluster. A rival wins if it meets the targets that it missed.
   * @param solvesAgain false if the cluster's own recovery times are known not to matter.
   */
  const findOverturnByRecovery = (
    cluster: PlanCandidate,
    values: readonly (readonly [PresetHalfRange, number])[],
    solvesAgain: boolean,
  ) => {
    const varied = rebuild(cluster, values);
    const changed =
      solvesAgain && !values.every(([range]) => setsDataAge(range))
        ? withRecovery(cluster, varied)
        : { original: cluster, varied };
    return decision.judge(decision, cluster === own ? [changed] : [changed, { original: own }]);
  };
  const listRecoveryRanges = (cluster: PlanCandidate, isWorse: boolean) =>
    ranges.filter(
      (range) =>
        uses(cluster, range) &&
        computeRelativeSeverity(range, range.limit) > 1 === isWorse &&
        mayAffectRecovery(range, requirements),
    );
  /** If a target holds with all these defaults at their limits, none of them overturns it alone. */
  const listRecoveryVariations = (cluster: PlanCandidate): AssumptionVariation[] => {
    const relevant = listRecoveryRanges(cluster, cluster === own);
    const extreme = relevant.map((range) => [range, range.limit] as const);
    if (relevant.length === 0 || findOverturnByRecovery(cluster, extreme, true) === null) return [];
    // The recommendation may miss only what takes no solution, such as the RTO for a lost site.
    const solvesAgain =
      cluster !== own ||
      decision.judge(decision, [{ ...withRecovery(own, rebuild(own, extreme)), varied: own }]) !== null;
    return relevant.map((range) => ({
      ...describe(range),
      steps: setsDataAge(range) ? CHEAP_STEPS : countSteps(range),
      findOverturn: (value) => findOverturnByRecovery(cluster, [[range, value]], solvesAgain),
    }));
  };

  /** Varies the downtime of the recommendation, and of the rival that a generous first-order estimate favors. */
  function varyDowntime(range: NamedRange): AssumptionVariation[] {
    const severity = Math.min(MAX_SEVERITY, computeRelativeSeverity(range, range.limit));
    const estimated = clusters.map((original): WhatIfCluster => {
      if (!uses(original, range)) return { original };
      const metrics = evaluator.measure(original);
      const factor = estimateDowntimeFactor(range, severity, original, metrics.cluster ?? metrics);
      return { original, downtime: { unavailability: factor, costWeighted: factor } };
    });
    const suspected = decision.judge(decision, estimated);
    if (!suspected) return [];
    const rival = clusters.find(({ id }) => suspected.to && id === getCandidateBeforePractices(suspected.to).id);
    const contenders = rival && rival !== own ? [own, rival] : [own];
    const curves = contenders.map((cluster) =>
      createDowntimeCurve(range, (value) =>
        uses(cluster, range) ? probe.compareDowntime(cluster, rebuild(cluster, [[range, value]])) : UNCHANGED,
      ),
    );
    // Building a cluster takes as long as solving it, and is needless if only its own downtime changes.
    const changesMore = contenders.map((cluster) =>
      hasOtherEffects(cluster, rebuild(cluster, [[range, range.limit]]), requirements),
    );
    const findAt = (value: number) =>
      decision.judge(
        decision,
        contenders.map((original, i) => ({
          original,
          varied: changesMore[i] ? rebuild(original, [[range, value]]) : original,
          downtime: curves[i]!(value),
        })),
      );
    return [{ ...describe(range), steps: CHEAP_STEPS, findOverturn: findAt }];
  }

  const hopeful = rivals
    .filter(
      ({ misses }) => misses.length > 0 && misses.every(({ objective }) => objective === "rto" || objective === "rpo"),
    )
    .slice(0, MAX_HOPEFUL_RIVALS);
  return {
    listForOwnRecovery: () => listRecoveryVariations(own),
    listForDowntime: () => ranges.flatMap(varyDowntime),
    listForRivalRecovery: () =>
      hopeful.flatMap(({ candidate }) => listRecoveryVariations(getCandidateBeforePractices(candidate))),
  };
}

/** Whether a varied cluster may differ in its price, in the outages of its environment or in the cost of lost data. */
const hasOtherEffects = (original: PlanCandidate, varied: PlanCandidate, requirements: PlanRequirements): boolean =>
  findDataPrices(original.scenario, requirements) !== undefined ||
  varied.infrastructure !== original.infrastructure ||
  varied.outageProfile?.adopted.unavailability !== original.outageProfile?.adopted.unavailability;

const setsDataAge = ({ preset }: PresetHalfRange): boolean => DATA_AGE_PRESETS.test(preset.id);

const countSteps = ({ assumed, limit }: PresetHalfRange): number =>
  Math.max(limit / assumed, assumed / limit) > STEPS.wideFromFactor ? STEPS.wide : STEPS.narrow;

type NamedRange = PresetHalfRange & Pick<AssumedDefault, "what">;

function listRanges({ request, base }: ParsedPlanRequest, defaults: readonly AssumedDefault[]): NamedRange[] {
  const names = new Map(defaults.toReversed().map(({ preset, what }) => [preset, what]));
  return [...new Set(defaults.map(({ preset }) => preset))]
    .filter((id) => !SCHEDULES.test(id) && request.catalog.presets.has(id))

    .flatMap((id) =>
      listPresetHalfRanges(getPreset(request.catalog, id), base.spec.backup.data.size).map((range) => ({
        ...range,
        what: names.get(id)!,
      })),
    );
}

/** A step that takes less than this share of an RTO does not decide it, nor one that always takes this multiple. */
const RELEVANT_STEP = { min: 0.1, max: 2.5 } as const;

function mayAffectRecovery({ preset, kind, assumed, limit }: PresetHalfRange, { objectives }: PlanRequirements) {
  if (DATA_AGE_PRESETS.test(preset.id)) return objectives.rpo !== undefined;
  if (preset.id === "safeguards.backupSuccess" && objectives.rpo !== undefined) return true;
  return listRtoRpoTargets(objectives.rto).some(({ seconds }) => {
    if (kind === "lifetime") return typeof objectives.compliance !== "number";
    if (kind !== "duration") return true;
    return (
      Math.max(assumed, limit) >= RELEVANT_STEP.min * seconds && Math.min(assumed, limit) <= RELEVANT_STEP.max * seconds
    );
  });
}

/** The phases of an outage whose length a preset sets. */
const PHASES_BY_PRESET: readonly (readonly [RegExp, readonly string[]])[] = [
  [/coverage$|manualRecovery$|fencing\.success$/, ["manualRecovery"]],
  [/detect(ion)?$/, ["detection"]],
  [/takeover$|promotion$|watchdog$|fenceDelay$|^fencing\./, ["failover"]],
  [/^witness\./, ["quorumLost"]],
  [/^storage\.|backupSuccess$/, ["storage"]],
  [/^repair\.|^failures\..*\.repair$/, ["capacityLost", "quorumLost", "restart"]],
];

/**
 * Estimates the factor on a cluster's downtime from the share of it that is due to the preset's phase or cause. It errs
 * on the high side: if it takes several faults to cause an outage, the effect of their rate or length is squared,
 * and a preset whose share is unknown gets all the downtime.
 */
function estimateDowntimeFactor(
  { preset: { id }, kind }: PresetHalfRange,
  severity: number,
  { nodes }: PlanCandidate,
  { origins, phases }: CandidateMetrics,
): number {
  const shareOf = (breakdown: CandidateMetrics["origins"], names: readonly string[] | undefined) => {
    const total = sumBy(Object.values(breakdown), ({ mean }) => mean ?? 0);
    return names && total > 0 ? sumBy(names, (name) => breakdown[name]?.mean ?? 0) / total : 1;
  };
  const [group, cause] = id.split(".");
  const causes = group === "failures" || (group === "site" && cause! in origins) ? [cause!] : undefined;
  const affected = PHASES_BY_PRESET.find(([pattern]) => pattern.test(id))?.[1];
  const share = Math.min(shareOf(origins, causes), shareOf(phases, affected));
  const overlaps = nodes > 1 && (kind === "lifetime" || /repair/.test(id));
  const overlapShare = overlaps ? Math.min(share, shareOf(phases, ["capacityLost", "quorumLost"])) : 0;
  return 1 + (share - overlapShare) * (severity - 1) + overlapShare * (severity * severity - 1);
}

const UNCHANGED = { unavailability: 1, costWeighted: 1 } as const;

/**
 * Returns the factors on a cluster's downtime as a function of a preset's value. They are evaluated at the limit and,
 * for any other value, also halfway, and interpolated by a parabola in the preset's severity.
 */
function createDowntimeCurve(
  range: PresetHalfRange,
  evaluate: (value: number) => DowntimeFactors,
): (value: number) => DowntimeFactors {
  const at = memoize(evaluate);
  const middle = (range.assumed + range.limit) / 2;
  // A preset that is assumed to be zero has no relative severity.
  const position = (value: number) =>
    range.kind === "lifetime" ? computeRelativeSeverity(range, value) - 1 : value - range.assumed;
  return (value) => {
    if (value === range.limit) return at(value);
    const x = position(value);
    const a = position(middle);
    const b = position(range.limit);
    const interpolate = (key: keyof typeof UNCHANGED) =>
      Math.max(
        0,
        1 +
          ((at(middle)[key] - 1) * x * (x - b)) / (a * (a - b)) +
          ((at(range.limit)[key] - 1) * x * (x - a)) / (b * (b - a)),
      );
    return { unavailability: interpolate("unavailability"), costWeighted: interpolate("costWeighted") };
  };
}
