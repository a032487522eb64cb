import { buildClusterDesign } from "../../../architectures/registry.js";
import type { ClusterSpec } from "../../../cluster/clusterSpec.js";
import { formatRoughDuration } from "../../../input/units/duration.js";
import { formatPercent } from "../../../input/units/fraction.js";
import { scaleDistribution } from "../../../kernel/distributions/composite/scaled.js";
import { bisect, geometricMean } from "../../../kernel/math/bisection.js";
import { registerTaskFunction, yieldTaskResultsInOrder } from "../../../kernel/tasks/taskPool.js";
import { usesSimulation } from "../../../metrics/solverMetricsResult.js";
import { getObjectiveDefinition } from "../../../objectives/registry.js";
import type { BreakEvenPoint } from "../../../results/planResultSchema.js";
import { listFailuresFasterToRestart } from "../../designs/choices/restartInPlace.js";
import { getCandidateBeforePractices } from "../../designs/environment/candidateBeforePractices.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import { createCandidateEvaluator } from "../../evaluation/candidateEvaluator.js";
import type { CandidateAssessment } from "../../judgment/assessCandidate.js";
import { totalCostLowerBound } from "../../judgment/practiceVariants.js";
import type { PlanRequirements } from "../../request/planRequirements.js";
import { listStatedObjectives } from "../../request/planRequirements.js";
import {
  type CandidatesWithEvaluator,
  estimateCandidateCost,
  formatNewRecommendation,
} from "../../search/candidateSet.js";
import { findCheapestFeasible } from "../../search/choose.js";

/** A model parameter that is varied to find break-even points. */
interface ModelParameter {
  readonly input: BreakEvenPoint["input"];
  /**
   * Returns its current value; undefined if it does not apply to the design. It must be positive, because the search
   * multiplies it.
   */
  read(spec: ClusterSpec): number | undefined;
  /** Returns the specification with the parameter multiplied by `factor`. */
  scale(spec: ClusterSpec, factor: number): ClusterSpec;
  /** Describes the break-even condition. */
  describe(value: number, direction: BreakEvenPoint["direction"]): string;
}

/** Parameters are assumed to be wrong by no more than this factor. */
const MAX_FACTOR = 10;
/** A break-even point is located to 0.5%, and the new recommendation is confirmed 1% beyond it. */
const BRACKET_RATIO = 1.005;
const CONFIRMATION_FACTOR = 1.01;

/** A candidate is solved about a hundred times here, which takes minutes for a fleet that always has nodes in repair. */
const MAX_VISITS = 2000;

const failedFailovers: ModelParameter = {
  input: "takeoversThatFail",
  read: ({ takeover: { coverage } }) => Math.max(1 - coverage, 1e-4),
  scale: (spec, factor) => {
    const failing = Math.min(1, Math.max(1 - spec.takeover.coverage, 1e-4) * factor);
    return { ...spec, takeover: { ...spec.takeover, coverage: 1 - failing } };
  },
  describe: (value, direction) =>
    `${direction === "above" ? "more" : "fewer"} than ${formatPercent(value, 2)} of failovers need an operator`,
};

const repairTime: ModelParameter = {
  input: "repairTime",
  read: ({ classes }) => classes.flatMap(({ modes }) => modes).find(({ needsCrew }) => needsCrew)?.repair.mean,
  scale: (spec, factor) =>
    withModes(spec, (mode) => (mode.needsCrew ? { ...mode, repair: scaleDistribution(mode.repair, factor) } : mode)),
  describe: (value, direction) =>
    `the MTTR is ${direction === "above" ? "over" : "under"} ${formatRoughDuration(value)}`,
};

const nodeMttf: ModelParameter = {
  input: "nodeLife",
  read: ({ classes }) => {
    const rate = (classes[0]?.modes ?? []).reduce((sum, { life }) => sum + 1 / life.mean, 0);
    return rate > 0 ? 1 / rate : undefined;
  },
  scale: (spec, factor) => withModes(spec, (mode) => ({ ...mode, life: scaleDistribution(mode.life, factor) })),
  describe: (value, direction) =>
    `the MTBF of a node is ${direction === "above" ? "over" : "under"} ${formatRoughDuration(value)}`,
};

const domainMttf: ModelParameter = {
  input: "placeLife",
  read: ({ sites = [] }) => sites.find(({ fails }) => fails)?.fails?.life.mean,
  scale: (spec, factor) => ({
    ...spec,
    sites: spec.sites?.map((site) =>
      site.fails ? { ...site, fails: { ...site.fails, life: scaleDistribution(site.fails.life, factor) } } : site,
    ),
  }),
  describe: (value, direction) =>
    `the MTBF of a failure domain is ${direction === "above" ? "over" : "under"} ${formatRoughDuration(value)}`,
};

const PARAMETERS = [failedFailovers, repairTime, nodeMttf, domainMttf];

type Mode = ClusterSpec["classes"][number]["modes"][number];

const withModes = (spec: ClusterSpec, change: (mode: Mode) => Mode): ClusterSpec => ({
  ...spec,
  classes: spec.classes.map((kind) => ({ ...kind, modes: kind.modes.map(change) })),
});

/**
 * Finds the model parameter values at which the recommendation changes, varying one parameter at a time. It covers only
 * quickly solved candidates, and only plans that need only mean downtime (without an RTO, a deadline or duration-dependent outage
 * costs). Otherwise each step would take as long as the plan.
 */
export function findParameterBreakEvens(
  candidateSet: CandidatesWithEvaluator,
  chosen: CandidateAssessment,
  requirements: PlanRequirements,
): (BreakEvenPoint | null)[] {
  const needsYears = listStatedObjectives(requirements).some((name) => getObjectiveDefinition(name).basis === "years");
  const dependsOnDurations = requirements.slaCredit || chosen.candidate.scenario.downtimeCost?.later !== undefined;
  const { evaluator } = candidateSet;
  const isSolved = (candidate: PlanCandidate) =>
    !usesSimulation(evaluator.measure(candidate).solver) &&
    (evaluator.evaluate(candidate).episodes?.fine.visits ?? Number.POSITIVE_INFINITY) <= MAX_VISITS;
  if (!isSolved(chosen.candidate) || dependsOnDurations || needsYears) return [];
  const solved = {
    candidates: candidateSet.candidates.filter(isSolved),
    isShortlist: candidateSet.isShortlist === true,
  };
  const unsolved = candidateSet.candidates
    .filter((candidate) => !isSolved(candidate))
    .map((candidate) => totalCostLowerBound(candidate, requirements));
  const search = { solved, chosen: chosen.candidate, requirements, unsolvedBound: Math.min(...unsolved) };
  // With an environment, the zone of an unspread cluster fails outside the model, where no parameter affects it.
  const isMovable = (parameter: ModelParameter): boolean => parameter !== domainMttf || !chosen.candidate.outageProfile;
  const searches = PARAMETERS.flatMap((parameter, i) =>
    isMovable(parameter) ? [breakEvenTask(search, i, MAX_FACTOR), breakEvenTask(search, i, 1 / MAX_FACTOR)] : [],
  );
  return [...yieldTaskResultsInOrder(searches)];
}

interface BreakEvenSearch {
  readonly solved: Pick<CandidatesWithEvaluator, "candidates" | "isShortlist">;
  readonly chosen: PlanCandidate;
  readonly requirements: PlanRequirements;
  /** The lowest cost bound of the unsolved candidates. Above it, one of them might be the recommendation. */
  readonly unsolvedBound: number;
}

const breakEvenTask = registerTaskFunction("flip", (search: BreakEvenSearch, index: number, end: number) =>
  findBreakEven(PARAMETERS[index]!, search, end),
);

function findBreakEven(parameter: ModelParameter, search: BreakEvenSearch, end: number): BreakEvenPoint | null {
  const { solved, chosen, requirements, unsolvedBound } = search;
  const current = parameter.read(chosen.scenario.spec);
  if (current === undefined) return null;
  const bracket = bracketBreakEven(parameter, search, end);
  if (!bracket) return null;
  const { near, far } = bracket;
  const beyond = end > 1 ? far * CONFIRMATION_FACTOR : far / CONFIRMATION_FACTOR;
  const { spec } = chosen.scenario;
  // If restarting in place beats failover at that value, the right candidate is not in this set.
  if (listFailuresFasterToRestart(parameter.scale(spec, beyond)).length > listFailuresFasterToRestart(spec).length)
    return null;

  const scaled = scaleParameter(parameter, solved.candidates, chosen, beyond);
  const next = findCheapestFeasible(scaled, requirements)?.candidate;
  if (next?.id === chosen.id) return null;
  if ((next ? estimateCandidateCost(scaled, next, requirements).total.high : Number.POSITIVE_INFINITY) > unsolvedBound)
    return null;
  const direction = end > 1 ? "above" : "below";
  const value = current * Math.sqrt(near * far);
  const text = `If ${parameter.describe(value, direction)}, ${formatNewRecommendation(solved, next, chosen)}.`;
  return { input: parameter.input, direction, value, surelyAt: current * beyond, to: next?.id ?? null, text };
}

/**
 * Finds two nearby factors between which the recommendation changes; null if it still holds at `end`. It bisects among
 * the few candidates seen to displace the chosen one, then checks the nearer factor against all.
 */
function bracketBreakEven(
  parameter: ModelParameter,
  { solved: { candidates }, chosen, requirements }: BreakEvenSearch,
  end: number,
) {
  const findBlocker = (among: readonly PlanCandidate[], factor: number): string | undefined => {
    const next = findCheapestFeasible(scaleParameter(parameter, among, chosen, factor), requirements)?.candidate;
    return next?.id === chosen.id ? undefined : getCandidateBeforePractices(next ?? chosen).id;
  };
  const contenders = [getCandidateBeforePractices(chosen).id];
  let near = end;
  let far = end;
  while (near !== 1) {
    const other = findBlocker(candidates, near);
    if (other === undefined) break;
    // Ties are not transitive, so a subset can choose otherwise than all candidates do.
    if (near !== end && contenders.includes(other)) return null;
    contenders.push(other);
    const subset = candidates.filter(({ id }) => contenders.includes(id));
    const isBlocked = (factor: number) => findBlocker(subset, factor) !== undefined;
    const isNarrow = (a: number, b: number) => Math.max(b / a, a / b) <= BRACKET_RATIO;
    ({ low: near, high: far } = bisect([1, near], isBlocked, { midpoint: geometricMean, isNarrow }));
  }
  return near === end ? null : { near, far };
}

/** Returns the candidate set with a parameter scaled. Repair time is scaled only under the chosen repair contract, at the same price. */
function scaleParameter(
  parameter: ModelParameter,
  candidates: readonly PlanCandidate[],
  chosen: PlanCandidate,
  factor: number,
): CandidatesWithEvaluator {
  const applies = (candidate: PlanCandidate) =>
    parameter !== repairTime || candidate.repairContract === chosen.repairContract;
  const changed = candidates.map((candidate): PlanCandidate => {
    if (!applies(candidate)) return candidate;
    const spec = parameter.scale(candidate.scenario.spec, factor);
    return {
      ...candidate,
      scenario: { ...candidate.scenario, spec },
      design: buildClusterDesign(candidate.architecture, spec),
    };
  });
  return { candidates: changed, evaluator: createCandidateEvaluator() };
}
