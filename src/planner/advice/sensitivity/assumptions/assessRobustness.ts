import { qualifyDefault } from "../../../../cluster/restoreTime.js";
import { type Message, say, toText } from "../../../../input/format/messages/message.js";
import { flattenAndDropFalsy, formatCountWithNoun, joinWithAnd } from "../../../../input/format/wordingHelpers.js";
import type { PresetCatalog } from "../../../../input/presets/catalog.js";
import { lazily } from "../../../../kernel/memoize.js";
import { getObjectiveDefinition, type ObjectiveName } from "../../../../objectives/registry.js";
import type { DecisiveAssumption, PlanRobustness } from "../../../../results/planRobustnessSchema.js";
import { listArgumentsForDefault } from "../../../../scenario/argumentsForDefault.js";
import { describeAlternative } from "../../../designs/candidateNames.js";
import { getCandidateBeforePractices } from "../../../designs/environment/candidateBeforePractices.js";
import type { PlanCandidate } from "../../../designs/planCandidate.js";
import type { CandidateEvaluator } from "../../../evaluation/candidateEvaluator.js";
import type { CandidateAssessment } from "../../../judgment/assessCandidate.js";
import { toSentence } from "../../../judgment/sentences.js";
import type { ParsedPlanRequest } from "../../../request/planRequest.js";
import type { PlanRequirements } from "../../../request/planRequirements.js";
import { listStatedObjectives } from "../../../request/planRequirements.js";
import { type BreakEven, findValueAt, yieldNearestFirst } from "./breakEvenSearch.js";
import { ClusterProbe } from "./clusterProbe.js";
import { describeAssumption, formatAssumedValue } from "./describeAssumption.js";
import { listOutageRateVariations, listPriceVariations } from "./linearVariations.js";
import { createModelVariations } from "./modelVariations.js";
import { findMiss, findOverturn, type PlanDecision } from "./whatIf.js";

/** The number of rivals on each side: cheaper ones that miss a target, and more expensive ones that meet them all. */
const MAX_RIVALS = 3;
const MAX_REPORTED = 3;
/** Targets whose metrics are not estimated again under other defaults. */
const UNCHECKED_TARGETS: readonly ObjectiveName[] = ["degraded", "deadline"];

/** How far a recommendation depends on assumed values. Each method searches only as far as its result needs. */
export interface RobustnessAnalysis {
  /** Finds the first default that `assess` reports. */
  findFirstDecisive(): DecisiveAssumption | undefined;
  /** Says what to measure to decide for a rival, if a default could. */
  findMeasureFor(rival: PlanCandidate): Message | undefined;
  /** Reports the defaults that come closest to overturning the recommendation. */
  assess(): PlanRobustness;
}

/**
 * Varies the assumed defaults and list prices over their plausible ranges, one at a time, to find those that make the
 * recommendation miss a target or lose to one of its nearest rivals.
 * @param listOthers lists the other assessed candidates, lowest total cost first.
 */
export function createRobustnessAnalysis(
  context: ParsedPlanRequest,
  evaluator: CandidateEvaluator,
  requirements: PlanRequirements,
  { candidate: chosen }: CandidateAssessment,
  listOthers: () => readonly CandidateAssessment[],
): RobustnessAnalysis {
  const probe = new ClusterProbe(evaluator);
  const listLinearVariations = (decision: PlanDecision, rivals: readonly CandidateAssessment[]) => {
    const clusters = [chosen, ...rivals.map(({ candidate }) => candidate)].map(getCandidateBeforePractices);
    return [
      ...listOutageRateVariations(context, decision, clusters),
      ...listPriceVariations(context, decision, clusters),
    ];
  };
  const listForMisses = lazily(() => {
    const decision = { chosen, evaluator, requirements, judge: findMiss };
    const model = createModelVariations(context, decision, [], probe);
    return [...listLinearVariations(decision, []), ...model.listForOwnRecovery(), ...model.listForDowntime()];
  });
  const listForRivals = lazily(() => {
    const decision = { chosen, evaluator, requirements, judge: findOverturn };
    const rivals = selectRivals(decision, listOthers());
    const model = createModelVariations(context, decision, rivals, probe);
    return [...listLinearVariations(decision, rivals), ...model.listForDowntime(), ...model.listForRivalRecovery()];
  });
  // A missed target matters more than a saving, which is small near the break-even value.
  function* yieldRanked(): Generator<BreakEven> {
    yield* yieldNearestFirst(listForMisses());
    for (const found of yieldNearestFirst(listForRivals())) if (found.overturn.to) yield found;
  }
  const describe = (found: BreakEven) => describeBreakEven(found, chosen, context.request.catalog);

  return {
    findFirstDecisive() {
      const [first] = yieldRanked();
      return first && describe(first);
    },
    findMeasureFor(rival) {
      for (const { overturn, variation } of yieldNearestFirst(listForRivals())) {
        if (overturn.to?.id !== rival.id) continue;
        const { subject, measure } = describeAssumption(variation);
        return say`${toSentence(`${subject} decides`)} ${measure}`;
      }
      return undefined;
    },
    assess() {
      const ranked = [...yieldRanked()].filter(
        ({ variation }, i, all) => all.findIndex((other) => other.variation.preset === variation.preset) === i,
      );
      const uncheckedTargets = listStatedObjectives(requirements).filter((name) => UNCHECKED_TARGETS.includes(name));
      const decisive = selectReported(ranked).map(describe);
      return { decisive, uncheckedTargets, text: summarize(ranked.length, uncheckedTargets) };
    },
  };
}

/** Selects the nearest rivals, except any that would win a tie if the other candidates were absent. */
function selectRivals(decision: PlanDecision, others: readonly CandidateAssessment[]): CandidateAssessment[] {
  const own = getCandidateBeforePractices(decision.chosen);
  const isCheaper = ({ candidate }: CandidateAssessment) =>
    getCandidateBeforePractices(candidate).infrastructure < own.infrastructure;
  const design = ({ candidate }: CandidateAssessment) =>
    [candidate.architecture, candidate.nodes, candidate.settings].join();
  const missing = others
    .filter((other) => !other.feasible && isCheaper(other))
    .filter((other, i, all) => all.findIndex((first) => design(first) === design(other)) === i)
    .sort((a, b) => a.misses.length - b.misses.length);
  const feasible = others.filter(({ feasible }) => feasible);
  const nearest = [feasible, feasible.filter(isCheaper), missing].flatMap((list) => list.slice(0, MAX_RIVALS));
  return [...new Set(nearest)].filter(({ candidate }) => {
    const original = getCandidateBeforePractices(candidate);
    return original.id !== own.id && findOverturn(decision, [{ original: own }, { original }]) === null;
  });
}

/** Selects the first few break-even values, keeping a place for the first one that makes another option better. */
function selectReported(ranked: readonly BreakEven[]): BreakEven[] {
  const first = ranked.slice(0, MAX_REPORTED);
  const saving = ranked.find(({ overturn }) => overturn.to);
  return saving && !first.includes(saving) ? [...first.slice(0, -1), saving] : first;
}

function describeBreakEven(
  { variation, position, overturn }: BreakEven,
  chosen: PlanCandidate,
  { presets }: PresetCatalog,
): DecisiveAssumption {
  const { what, preset, unit, assumed, limit } = variation;
  const { subject, measure } = describeAssumption(variation);
  const value = findValueAt(variation, position);
  const direction = limit > assumed ? "above" : "below";
  const format = (amount: number) => formatAssumedValue(amount, unit, chosen.scenario.prices.currency);
  const side = direction === "above" ? "over" : "under";
  const condition =
    format(value) === format(assumed)
      ? `${subject} is slightly ${side} the assumed ${format(assumed)}${qualifyDefault(preset)}`
      : `${subject} is ${side} ${format(value)}${unit === "factor" ? "" : ` (assumed: ${format(assumed)}${qualifyDefault(preset)})`}`;
  const consequence = overturn.to
    ? `choose ${describeAlternative(overturn.to, chosen)}`
    : `${getObjectiveDefinition(overturn.misses).label} is missed`;
  const text = `If ${condition}, ${consequence}.`;
  const outcome = { misses: overturn.misses ?? null, to: overturn.to?.id ?? null };
  // The preset of a factor gives only its range.
  const listArguments = (stated: unknown): string[] =>
    unit === "factor" ? ["--set", `${what}=${stated}`] : listArgumentsForDefault(variation, stated, true);
  const setWith = listArguments(unit === "factor" ? assumed : (variation.start ?? presets.get(preset)!.value));
  const advice = { text, measure: toText(measure), setWith, tryWith: listArguments(variation.end) };
  return { what, preset, unit, assumed, direction, value, limit, ...outcome, ...advice };
}

function summarize(decisive: number, unchecked: readonly ObjectiveName[]): string {
  const labels = unchecked.map((name) => getObjectiveDefinition(name).label);
  return flattenAndDropFalsy(
    decisive === 0
      ? "No plausible change to one default or list price overturns it."
      : `${formatCountWithNoun(decisive, "assumed value")} could plausibly overturn this advice.`,

    labels.length > 0 && `The effect on ${joinWithAnd(labels)} was not checked.`,
  ).join(" ");
}
