import { joinMessages } from "../../../input/format/messages/combineMessages.js";
import type { Message } from "../../../input/format/messages/message.js";
import { say, toTypedText } from "../../../input/format/messages/message.js";
import { camelCaseToWords, formatCountWithNoun, joinWithAnd } from "../../../input/format/wordingHelpers.js";
import { formatPercent } from "../../../input/units/fraction.js";
import { roundDurationUp } from "../../../input/units/roundDuration.js";
import { groupBy, minBy, unique } from "../../../kernel/collections.js";
import { isDisruptionClassUnmodeled } from "../../../objectives/failures/modeledCauses.js";
import { explainUnmodeledDisruption, formatRtoRpoTarget } from "../../../objectives/formatRtoRpoCompliance.js";
import { ASK_FOR_REQUEST_TIME, isLatencyUnknown } from "../../../objectives/latencyP99.js";
import type { BestAttainableRelaxationRule } from "../../../objectives/objectiveDefinition.js";
import { getObjectiveDefinition, getObjectiveLabel, type ObjectiveName } from "../../../objectives/registry.js";
import {
  listRtoRpoTargets,
  type RtoRpoObjective,
  type RtoRpoTarget,
  withRtoRpoTarget,
} from "../../../objectives/rtoRpoTargets.js";
import { withoutSiteLoss } from "../../../objectives/siteLoss/siteLossTargets.js";
import type { InfeasibilityReport, RequirementRelaxation } from "../../../results/planResultSchema.js";
import { describeCandidate } from "../../designs/candidateNames.js";
import { getCandidateBeforePractices } from "../../designs/environment/candidateBeforePractices.js";
import type { ExcludedDesign } from "../../designs/generateCandidates.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import { annualDowntime } from "../../evaluation/candidateEvaluator.js";
import { assessCandidate } from "../../judgment/assessCandidate.js";
import { createCandidateWithMetrics } from "../../judgment/metricsForObjectiveChecks.js";
import { chooseCheapestPractices, withOperatingPractices } from "../../judgment/practiceVariants.js";
import { toSentence } from "../../judgment/sentences.js";
import { missesByDataThreats, surelyMisses } from "../../judgment/sureMisses.js";
import type { PlanRequirements } from "../../request/planRequirements.js";
import {
  listStatedObjectives,
  withObjective,
  withOnlyObjective,
  withoutObjective,
} from "../../request/planRequirements.js";
import {
  type CandidatesWithEvaluator,
  expandPracticeVariants,
  findThresholdByBisection,
  MAX_SEARCHED_RTO,
  rankByTotalCost,
} from "../../search/candidateSet.js";
import { findCheapestFeasible } from "../../search/choose.js";
import { addBackupProtectionVariants, applyAllTunableSettings } from "../../search/tuneSettings.js";
import { explainExternalDowntimeFloor } from "../environment/downtimeFloor.js";
import { describeNarrowedTarget, narrowRelaxation } from "./narrowRelaxation.js";
import { roundThreshold } from "./roundThreshold.js";

/** A relaxation of an objective, as opposed to a constraint. */
interface ObjectiveRelaxation extends Omit<RequirementRelaxation, "to" | "text" | "after" | "narrowed"> {
  readonly objective: ObjectiveName;
  /** The relaxed target, as a noun phrase: "an RTO of 2m". */
  readonly target: string;
  readonly candidate: PlanCandidate;
  readonly after?: ObjectiveRelaxation;
}

/** Lists a relaxation after those that it builds on. */
const listSteps = (last: ObjectiveRelaxation): ObjectiveRelaxation[] =>
  last.after ? [...listSteps(last.after), last] : [last];

const formatWayOut = (targets: string, candidate: PlanCandidate): string =>
  `Accept ${targets}, and choose ${describeCandidate(candidate)}.`;

function describeRelaxation(relaxation: ObjectiveRelaxation): RequirementRelaxation {
  const { target: _, candidate, after, ...fields } = relaxation;
  const targets = listSteps(relaxation).map(({ target }) => target);
  const text = formatWayOut(joinWithAnd(targets), candidate);
  return { ...fields, to: candidate.id, text, ...(after && { after: describeRelaxation(after) }) };
}

/** Describes a relaxation, with its RTO and RPO limited to the causes that miss them. */
function describeWayOut(
  candidateSet: CandidatesWithEvaluator,
  requirements: PlanRequirements,
  relaxation: ObjectiveRelaxation,
): RequirementRelaxation {
  const steps = listSteps(relaxation);
  const others = steps.filter(({ objective }) => getObjectiveDefinition(objective).relaxation.to !== "search");
  const relaxed = steps.reduce(applyRelaxation, requirements);
  const narrowed = narrowRelaxation(candidateSet, relaxation.candidate, requirements, relaxed, (changed) =>
    others.reduce(applyRelaxation, changed),
  );
  if (!narrowed) return describeRelaxation(relaxation);
  const { targets, candidate } = narrowed;
  const phrases = [
    ...targets.map((one) => describeNarrowedTarget(one, requirements)),
    ...others.map(({ target }) => target),
  ];
  return {
    ...describeRelaxation(relaxation),
    text: formatWayOut(phrases.join(", plus "), candidate),
    narrowed: { targets, to: candidate.id },
  };
}

/**
 * Explains why nothing is feasible: how many candidates each objective excludes alone, and the smallest relaxations
 * that help.
 * @param constraintRelaxations constraints whose removal makes a candidate feasible.
 * @param nearest the rejected design that came closest.
 * @returns the report, and the candidates that become feasible without a larger budget, nearest first.
 */
export function explainInfeasibility(
  candidateSet: CandidatesWithEvaluator,
  requirements: PlanRequirements,
  constraintRelaxations: readonly RequirementRelaxation[],
  nearest: ExcludedDesign | undefined,
): { readonly report: Omit<InfeasibilityReport, "searchEnd">; readonly closestInBudget?: readonly PlanCandidate[] } {
  if (candidateSet.candidates.length === 0) {
    const closest = nearest ? say` The closest is ${nearest.architecture}: ${nearest.why}.` : "";
    return {
      report: {
        excludes: [],
        relaxations: constraintRelaxations,
        ...toTypedText(say`No architecture fits.${closest}`),
      },
    };
  }
  const [absent] = listUnmodeledTargets(candidateSet, requirements);
  if (absent !== undefined) return { report: { excludes: [], relaxations: [], text: absent } };
  const alone = listStatedObjectives(requirements).flatMap(
    (objective) => relaxObjective(candidateSet, requirements, objective) ?? [],
  );
  const relaxed = alone.length + constraintRelaxations.length > 0 ? alone : relaxSeveral(candidateSet, requirements);
  relaxed.sort((a, b) => totalRelaxationFactor(a, requirements) - totalRelaxationFactor(b, requirements));
  const relaxations = [
    ...relaxed.map((one) => describeWayOut(candidateSet, requirements, one)),
    ...constraintRelaxations,
  ];
  const excludes = listStatedObjectives(requirements).map((objective) =>
    countExcluded(candidateSet, requirements, objective, relaxed),
  );
  const closestInBudget = relaxed
    .filter(({ objective, after }) => objective !== "budget" && after?.objective !== "budget")
    .map(({ candidate }) => candidate);
  const text = formatObstacle(candidateSet, requirements, excludes, relaxations);
  return { report: { excludes, relaxations, ...toTypedText(text) }, closestInBudget };
}

/** Lists the targets for disruption classes that no candidate models. With one of these, no relaxation can help. */
const listUnmodeledTargets = ({ candidates }: CandidatesWithEvaluator, requirements: PlanRequirements): string[] =>
  listStatedObjectives(requirements).flatMap((objective) =>
    listTargetsToRelax({ ...requirements, objectives: withoutSiteLoss(requirements.objectives) }, objective)
      .filter((time) => candidates.every(({ design }) => isDisruptionClassUnmodeled(design.model, time)))
      .map(({ of }) =>
        toSentence(
          `${getObjectiveLabel(objective)} for ${of} failures cannot be evaluated, because ${explainUnmodeledDisruption(of!)}`,
        ),
      ),
  );

/** Lists the time targets of an objective; none if it is not a time. */
const listTargetsToRelax = ({ objectives }: PlanRequirements, objective: ObjectiveName): RtoRpoTarget[] =>
  getObjectiveDefinition(objective).relaxation.to === "search"
    ? listRtoRpoTargets(objectives[objective] as RtoRpoObjective)
    : [];

function formatObstacle(
  candidateSet: CandidatesWithEvaluator,
  requirements: PlanRequirements,
  excludes: InfeasibilityReport["excludes"],
  relaxations: InfeasibilityReport["relaxations"],
): Message {
  const total = candidateSet.candidates.length;
  const worst = excludes
    .filter(({ candidates, inconclusive }) => candidates + inconclusive > 0)
    .sort((a, b) => b.candidates - a.candidates || b.inconclusive - a.inconclusive)[0];
  const lacksRequestTime = candidateSet.candidates.every(({ scenario }) => isLatencyUnknown(scenario));
  if (worst?.objective === "latencyP99" && worst.candidates < total && lacksRequestTime) return ASK_FOR_REQUEST_TIME;
  // The floor is that of the allowed designs. One that a constraint excludes may get below it.
  const isFloorBeaten = relaxations.some(({ objective }) => !excludes.some((one) => one.objective === objective));
  const floor =
    worst?.objective === "availability" && worst.candidates === total && !isFloorBeaten
      ? (explainExternalDowntimeFloor(candidateSet, requirements) ??
        explainDowntimeFloor(expandPracticeVariants(candidateSet)))
      : "";
  return joinMessages(
    [
      worst ? describeExclusionCount(worst, total) : "",
      floor,
      relaxations.length === 0 ? "Relaxing the targets or constraints did not help either." : "",
    ].filter(Boolean),
  );
}

/** Names the cause of most of the downtime of the most available candidate, unless that is a node failure mode. */
function explainDowntimeFloor({ candidates, evaluator }: CandidatesWithEvaluator): string {
  const down = (candidate: PlanCandidate) => annualDowntime(evaluator.measure(candidate));
  const mostAvailable = minBy(candidates, down);
  const modes = mostAvailable.scenario.spec.classes.flatMap((kind) => kind.modes.map(({ name }) => name));
  const entries = Object.entries(evaluator.measure(mostAvailable).origins);
  const origins = entries.map(([name, { mean }]) => ({ name, down: mean ?? 0 }));
  const max = origins.reduce((worst, next) => (next.down > worst.down ? next : worst), { name: "", down: 0 });
  const share = max.down / origins.reduce((sum, { down }) => sum + down, Number.MIN_VALUE);
  if (share < 0.5 || modes.includes(max.name)) return "";
  return `Even for the best option, ${formatPercent(share, 2)} of the downtime has one cause: ${camelCaseToWords(max.name)}.`;
}

/** Says in a sentence how many candidates one objective excludes: "The RTO rules out 7 options." */
export function describeExclusionCount(
  { objective, candidates, inconclusive }: InfeasibilityReport["excludes"][number],
  total: number,
): string {
  const count = candidates === total ? "every option" : formatCountWithNoun(candidates, "option");
  const label = getObjectiveLabel(objective);
  if (candidates === 0 && inconclusive > 0)
    return toSentence(`${label} is inconclusive for ${formatCountWithNoun(inconclusive, "option")}`);
  return toSentence(
    `${label} rules out ${count}${inconclusive > 0 ? `, and is inconclusive for ${inconclusive} more` : ""}`,
  );
}

/** Counts the candidates that one objective excludes alone. One that meets it with the settings of a way out is not among them. */
function countExcluded(
  { candidates, evaluator }: CandidatesWithEvaluator,
  requirements: PlanRequirements,
  objective: ObjectiveName,
  waysOut: readonly ObjectiveRelaxation[],
): InfeasibilityReport["excludes"][number] {
  const alone = withOnlyObjective(requirements, objective);
  const met = waysOut
    .filter((wayOut) => listSteps(wayOut).every((step) => step.objective !== objective))
    .map(({ candidate }) => getCandidateBeforePractices(candidate.untuned ?? candidate).id);
  const others = candidates.filter(({ id }) => !met.includes(id));
  const open = others.filter((candidate) => !surelyMisses(candidate, alone));
  const excluded = open
    .map((candidate) => chooseCheapestPractices(evaluator, candidate, alone))
    .map((candidate) => assessCandidate(evaluator, candidate, alone))
    .filter(({ feasible }) => !feasible);
  const inconclusive = excluded.filter(({ verdict }) => verdict === "inconclusive").length;
  return { objective, candidates: others.length - open.length + excluded.length - inconclusive, inconclusive };
}

/** Finds the smallest relaxation of one objective that makes a candidate feasible; null if none does. */
function relaxObjective(
  candidateSet: CandidatesWithEvaluator,
  requirements: PlanRequirements,
  objective: ObjectiveName,
  times = listTargetsToRelax(requirements, objective),
): ObjectiveRelaxation | null {
  const { relaxation } = getObjectiveDefinition(objective);
  switch (relaxation.to) {
    case "reach":
      return relaxToAttainable(candidateSet, requirements, objective, relaxation);
    case "search": {
      const options = times.flatMap(
        (time) => relaxTime(candidateSet, requirements, objective, relaxation.text, time) ?? [],
      );
      return options.sort((a, b) => relaxationFactor(a, requirements) - relaxationFactor(b, requirements))[0] ?? null;
    }
    case "drop": {
      const found = findCheapestFeasible(candidateSet, withoutObjective(requirements, objective))?.candidate;
      return found ? { objective, value: 1, candidate: found, target: relaxation.text } : null;
    }
  }
}

/** A gain of less than 1% does not justify a more expensive candidate. */
const TIE_FACTOR = 1.01;

/**
 * Relaxes an objective to the best value that a candidate meeting all others is known to attain. Ties go to the
 * cheapest.
 */
function relaxToAttainable(
  candidateSet: CandidatesWithEvaluator,
  requirements: PlanRequirements,
  objective: ObjectiveName,
  gives: BestAttainableRelaxationRule<unknown>,
): ObjectiveRelaxation | null {
  const others = withoutObjective(requirements, objective);
  const target = requirements.objectives[objective];
  const { candidates, evaluator } = expandPracticeVariants(candidateSet);
  const meetsOthers = (candidate: PlanCandidate) => assessCandidate(evaluator, candidate, others).feasible;

  // The other objectives may take tuned settings.
  const cheapest = findCheapestFeasible(candidateSet, others)?.candidate;
  if (!cheapest) return null;
  const options = unique([...candidates, cheapest]).map((candidate) => {
    const evidence = createCandidateWithMetrics(candidateSet.evaluator, candidate);
    return { candidate, known: evidence, reach: gives.reach(evidence) };
  });
  options.sort((a, b) => a.reach - b.reach || a.candidate.infrastructure - b.candidate.infrastructure);
  const isFeasible = ({ candidate, reach }: (typeof options)[number]) =>
    reach < Number.POSITIVE_INFINITY && meetsOthers(candidate);
  const best = options.find(isFeasible);
  if (!best) return null;
  const tied = options.filter(({ reach }) => reach <= TIE_FACTOR * best.reach);
  tied.sort((a, b) => a.candidate.infrastructure - b.candidate.infrastructure);
  const { candidate, known: evidence, reach } = tied.find(isFeasible) ?? best;
  const value = toMinimized(gives, reach);
  return { objective, value, ...gives.extraFields?.(target), candidate, target: gives.text(value, evidence, target) };
}

const toMinimized = (gives: BestAttainableRelaxationRule<unknown>, value: number): number =>
  gives.toMinimized?.(value) ?? value;

/** Finds the shortest time at which a candidate is feasible, and the cheapest candidate within 10% of it. */
function relaxTime(
  candidateSet: CandidatesWithEvaluator,
  requirements: PlanRequirements,
  objective: ObjectiveName,
  noun: string,
  { of, seconds }: RtoRpoTarget,
): ObjectiveRelaxation | null {
  const target = Math.max(1, seconds);
  const scope = of && { of };
  const at = (requirements: PlanRequirements, seconds: number) =>
    applyRelaxation(requirements, { objective, value: seconds, ...scope });
  const from = (candidate: PlanCandidate, max: number) =>
    findThresholdByBisection(
      (seconds) => assessCandidate(candidateSet.evaluator, candidate, at(requirements, seconds)).feasible,
      target,
      max,
    );
  let best: { value: number; candidate: PlanCandidate } | null = null;
  // Ransomware defeats any target unless the backups are protected.
  const protectedSet = addBackupProtectionVariants(candidateSet, at(requirements, MAX_SEARCHED_RTO));
  const getMax = (): number => (best ? best.value / MIN_SPEEDUP.design : MAX_SEARCHED_RTO);
  const mayBeFaster = (cluster: PlanCandidate): boolean => !missesByDataThreats(cluster, at(requirements, getMax()));
  for (const candidate of rankByTotalCost(protectedSet, requirements, mayBeFaster)) {
    const max = getMax();
    if (max < target) break;

    const found: ReturnType<typeof from> = from(candidate, max);
    if (found) best = { value: found.at, candidate };
  }
  if (!best) {
    // The other objectives may take tuned settings.
    const candidate = findCheapestFeasible(candidateSet, at(requirements, MAX_SEARCHED_RTO))?.candidate;
    const found = candidate && from(candidate, MAX_SEARCHED_RTO);
    if (!found) return null;
    best = { value: found.at, candidate };
  }
  const reached = best.value;
  // Tuning may achieve a shorter time. For an RTO that changes the model, so it is tried on this candidate only.
  const isMet = (seconds: number) => findCheapestFeasible(candidateSet, at(requirements, seconds)) !== null;
  const cluster =
    candidateSet.tuningContext &&
    applyAllTunableSettings(
      candidateSet.tuningContext,
      getCandidateBeforePractices(best.candidate.untuned ?? best.candidate),
      at(requirements, reached),
    );
  const tuned = cluster && withOperatingPractices(cluster, best.candidate.practices);
  const worthTuning = Math.max(target, reached / MIN_SPEEDUP.settings);
  const shorter =
    getObjectiveDefinition(objective).basis === "figures"
      ? findThresholdByBisection(isMet, target, worthTuning)
      : tuned && from(tuned, worthTuning);
  const found = shorter && isMet(roundDurationUp(shorter.at)) ? shorter.at : reached;
  const value = roundThreshold(found, isMet);
  const to = findCheapestFeasible(candidateSet, at(requirements, value))?.candidate ?? best.candidate;
  return {
    objective,
    ...scope,
    value,
    candidate: to,
    target: `${noun} of ${formatRtoRpoTarget({ ...scope, seconds: value })}`,
  };
}

/** The factors by which a more expensive design, or the same one with settings, must be faster to be the better relaxation. */
const MIN_SPEEDUP = { design: 1.1, settings: 1.03 } as const;
/** If relaxing one objective is not enough, relaxes two, or else as many as needed. */
function relaxSeveral(candidateSet: CandidatesWithEvaluator, requirements: PlanRequirements): ObjectiveRelaxation[] {
  // Relaxing two objectives in either order often leads to the same design.
  const byOutcome = groupBy(relaxPairs(candidateSet, requirements), ({ candidate, objective, after }) =>
    [candidate.id, objective, after?.objective].sort().join(),
  );
  const pairs = [...byOutcome.values()].map((alike) => minBy(alike, (one) => totalRelaxationFactor(one, requirements)));
  return pairs.length > 0 ? pairs : relaxSequentially(candidateSet, requirements);
}

/**
 * Adds the objectives one by one, and time targets class by class. Each that cannot be met along with the earlier ones
 * is relaxed as far as needed.
 */
function relaxSequentially(
  candidateSet: CandidatesWithEvaluator,
  requirements: PlanRequirements,
): ObjectiveRelaxation[] {
  const parts = listStatedObjectives(requirements).flatMap((objective) => {
    const times = listTargetsToRelax(requirements, objective);
    return (times.some(({ of }) => of) ? times : [undefined]).map((time) => ({ objective, time }));
  });
  let applied = listStatedObjectives(requirements).reduce(withoutObjective, requirements);
  let last: ObjectiveRelaxation | undefined;
  for (const { objective, time } of parts) {
    // A cause with a target of its own is not covered until that target is added.
    const pending = Object.fromEntries((time?.except ?? []).map((cause) => [cause, "any"]));
    const before = (applied.objectives[objective] ?? pending) as RtoRpoObjective;
    applied = withObjective(
      applied,
      objective,
      time ? withRtoRpoTarget(before, time) : requirements.objectives[objective],
    );
    if (findCheapestFeasible(candidateSet, applied)) continue;
    const found = relaxObjective(candidateSet, applied, objective, time && [time]);
    if (!found) return [];
    applied = applyRelaxation(applied, found);
    last = last ? { ...found, after: last } : found;
  }
  return last ? [last] : [];
}

/** For each pair of objectives, relaxes the first as far as needed while ignoring the second, and then the second. */
function relaxPairs(candidateSet: CandidatesWithEvaluator, requirements: PlanRequirements): ObjectiveRelaxation[] {
  return listStatedObjectives(requirements).flatMap((first) =>
    listStatedObjectives(requirements).flatMap((second): ObjectiveRelaxation[] => {
      const after =
        first === second ? null : relaxObjective(candidateSet, withoutObjective(requirements, second), first);
      const found = after && relaxObjective(candidateSet, applyRelaxation(requirements, after), second);
      return after && found ? [{ ...found, after }] : [];
    }),
  );
}

/** Returns the requirements with a relaxation applied. */
function applyRelaxation(
  requirements: PlanRequirements,
  { objective, of, value }: Pick<ObjectiveRelaxation, "objective" | "of" | "value">,
): PlanRequirements {
  switch (getObjectiveDefinition(objective).relaxation.to) {
    case "reach":
      return withObjective(requirements, objective, value);
    case "search": {
      const target = requirements.objectives[objective] as RtoRpoObjective;
      return withObjective(requirements, objective, withRtoRpoTarget(target, { ...(of && { of }), seconds: value }));
    }
    case "drop":
      return withoutObjective(requirements, objective);
  }
}

/** Returns the combined factor by which a chain of relaxations loosens the objectives. */
function totalRelaxationFactor(change: ObjectiveRelaxation, requirements: PlanRequirements): number {
  return (
    relaxationFactor(change, requirements) * (change.after ? totalRelaxationFactor(change.after, requirements) : 1)
  );
}

function relaxationFactor({ objective, of, value }: ObjectiveRelaxation, { objectives }: PlanRequirements): number {
  const target = objectives[objective];
  const { relaxation } = getObjectiveDefinition(objective);
  switch (relaxation.to) {
    case "reach":
      return toMinimized(relaxation, value) / Math.max(toMinimized(relaxation, target as number), Number.MIN_VALUE);
    case "search":
      return (
        value / Math.max(listRtoRpoTargets(target as RtoRpoObjective).find((one) => one.of === of)?.seconds ?? 0, 1e-9)
      );
    case "drop":
      // The size of this relaxation is unknown, so it sorts last.
      return Number.MAX_VALUE;
  }
}
