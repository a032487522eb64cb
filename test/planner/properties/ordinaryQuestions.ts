import seedrandom from "seedrandom";
import { flattenAndDropFalsy } from "../../../src/input/format/wordingHelpers.js";
import { getOrCompute } from "../../../src/kernel/memoize.js";
import { findCheaperWithRisk } from "../../../src/planner/advice/explanation/cheaperWithRisk.js";
import { chooseRecommendation, explainPlan } from "../../../src/planner/clusterPlan.js";
import { exportCandidateScenario } from "../../../src/planner/designs/exportScenario.js";
import type { PlanCandidate } from "../../../src/planner/designs/planCandidate.js";
import { computeCandidateCost } from "../../../src/planner/judgment/assessCandidate.js";
import { listDesignRisks } from "../../../src/planner/judgment/designRisks.js";
import { listPracticeVariants } from "../../../src/planner/judgment/practiceVariants.js";
import { listTunedCandidateVariants } from "../../../src/planner/search/tuneSettings.js";
import { type SearchOutcome, summarizePlan } from "../../../src/planner/summarizePlan.js";
import type { PlanResult } from "../../../src/results/planResultSchema.js";
import type { PlanSummary } from "../../../src/results/planSummary.js";
import type { RunResult } from "../../../src/results/runResult.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";
import { shippedCatalog } from "../../scenario/fixtures.js";
import { assessLoss, listDrillViolations } from "../../study/siteLoss/siteLossHelpers.js";
import { checkContainedDesigns, checkDeadServer, checkIdleStandbys } from "./recoveryProperties.js";

export interface Question {
  readonly kind: string;
  readonly prices: string;
  /** The cost of downtime, in dollars. */
  readonly perMinute: number;
  readonly sites: number | undefined;
  readonly rto?: number;
  readonly rpo?: number;
  readonly availability: number;
  /** The RTO for a lost site. `rto` is then for a failed server. */
  readonly siteRto?: number;
  readonly terabytes?: number;
  readonly seed?: number;
}

type PlannedCandidate = PlanSummary["candidates"][number];
type Relaxation = NonNullable<PlanSummary["obstacle"]>["relaxations"][number];

/** The values of each target, from lax to strict. Times are in seconds. */
const TARGETS = {
  rto: [48 * 3600, 4 * 3600, 900, 60, 30],
  siteRto: [14 * 24 * 3600, 48 * 3600, 4 * 3600, 900],
  rpo: [24 * 3600, 900, 0],
  availability: [0.99, 0.999, 0.9999, 0.99999],
};

/** Every ordinary question. A stateless service has no RPO, and a training job runs in one site with a checkpoint. */
export const QUESTIONS: readonly Question[] = ["cloud", "own-hardware"].flatMap((prices) =>
  [0, 200].flatMap((perMinute) => [
    ...[1, 2, 3].flatMap((sites) =>
      TARGETS.rto.flatMap((rto) =>
        TARGETS.availability.flatMap((availability) => [
          { kind: "stateless", prices, perMinute, sites, rto, availability },
          ...TARGETS.rpo.map((rpo) => ({ kind: "stateful", prices, perMinute, sites, rto, rpo, availability })),
        ]),
      ),
    ),
    ...TARGETS.rpo
      .slice(0, 2)
      .flatMap((rpo) =>
        TARGETS.availability
          .slice(0, 2)
          .map((availability) => ({ kind: "training", prices, perMinute, sites: 1, rpo, availability })),
      ),
  ]),
);

/** The questions with a size of data, and with separate targets for a failed server and a lost site. */
export const RECOVERY_QUESTIONS: readonly Question[] = ["cloud", "own-hardware"].flatMap((prices) =>
  [0, 200].flatMap((perMinute) =>
    [0.1, 3, 100].flatMap((terabytes) =>
      TARGETS.siteRto.flatMap((siteRto) =>
        [48 * 3600, 60].flatMap((rto) =>
          TARGETS.rpo.map((rpo) => ({
            ...{ kind: "stateful", prices, perMinute, sites: undefined, availability: 0.99 },
            ...{ rto, siteRto, rpo, terabytes },
          })),
        ),
      ),
    ),
  ),
);

/** Returns `count` different questions, always the same ones for a seed. */
export function sampleQuestions(count: number, seed: string, questions = QUESTIONS) {
  const random = seedrandom(seed);
  const keyed = questions.map((question) => ({ question, key: random() }));
  return keyed
    .sort((a, b) => a.key - b.key)
    .slice(0, count)
    .map(({ question }) => question);
}

const toSeconds = (seconds?: number) => (seconds === undefined ? undefined : `${seconds}s`);

/** Writes a question as a scenario. */
export function toScenario(question: Question) {
  const { kind, prices, perMinute, sites, rto, siteRto, rpo, availability, terabytes, seed = 1 } = question;
  return {
    seed,
    prices,
    ...(kind === "training" ? { architecture: "training", nodes: 16 } : { state: kind }),
    needs: {
      objectives: {
        rto: siteRto === undefined ? toSeconds(rto) : { node: toSeconds(rto), site: toSeconds(siteRto) },
        rpo: toSeconds(rpo),
        availability: `${(100 * availability).toPrecision(12)}%`,
      },
      downtimeCost: perMinute > 0 ? `$${perMinute}/min` : undefined,
      sites: sites === undefined ? undefined : { max: sites },
      data: terabytes === undefined ? undefined : { size: `${terabytes}TB` },
    },
  };
}

const toRequest = (question: Question) => ({
  text: JSON.stringify(toScenario(question)),
  fileName: "question.yaml",
  catalog: shippedCatalog,
});

/** The choice for each question so far, since the neighbors of one question are those of others too. */
const choices = new Map<string, ReturnType<typeof summarizeChoice>>();
const toKey = (question: Question) => JSON.stringify(toScenario(question));

function summarizeChoice({ chosen, requirements }: SearchOutcome) {
  if (!chosen) return null;
  const { candidate, metrics } = chosen;
  const { total } = computeCandidateCost(candidate, metrics, requirements);
  return {
    id: candidate.id,
    total,
    unavailability: metrics.unavailability,
    risks: listDesignRisks(candidate, requirements),
  };
}

function search(question: Question): SearchOutcome {
  const outcome = chooseRecommendation(toRequest(question));
  if ("problems" in outcome) throw new Error(`${JSON.stringify(question)}: ${JSON.stringify(outcome.problems)}`);
  choices.set(toKey(question), summarizeChoice(outcome));
  return outcome;
}

/** Returns the plan for a question. */
export const planFor = (question: Question): PlanResult => explainPlan(search(question));

/** Returns the choice for a question with its total cost and downtime, or null if nothing meets the targets. */
function choose(question: Question) {
  if (!choices.has(toKey(question))) search(question);
  return choices.get(toKey(question));
}

/** Returns a question with a relaxation and those before it applied. */
function relax(question: Question, { objective, value, after }: Relaxation): Question {
  const before = after ? relax(question, after) : question;
  if (objective === "sites.max") return { ...before, sites: undefined };
  return { ...before, [objective]: value };
}

/** Whether each step of a relaxation loosens its target. */
function isLaxer(question: Question, { objective, value, after }: Relaxation): boolean {
  if (after && !isLaxer(question, after)) return false;
  if (objective === "availability") return value < question.availability;
  return (objective !== "rto" && objective !== "rpo") || value > question[objective]!;
}

function checkAnswer(question: Question, { obstacle }: PlanSummary) {
  if (!obstacle) return [];
  if (obstacle.relaxations.length === 0) return [`no recommendation and no relaxation: ${obstacle.text}`];
  return obstacle.relaxations
    .filter((one) => !isLaxer(question, one) || !choose(relax(question, one)))
    .map(({ text }) => `does not work: ${text}`);
}

/** A tie within the solver's tolerance goes to the lower price, which may cost this much more in total. */
const INDIFFERENCE = 1.01;

/** Whether the answer to a question names a design with a risk that costs no more than this total. */
function namesCheaperDesign(question: Question, total: number): boolean {
  const { space, chosen, requirements } = search(question);
  const named = chosen && findCheaperWithRisk(space, chosen, requirements);
  return Boolean(named) && named!.totalPerYear <= INDIFFERENCE * total;
}

/**
 * A stricter target never makes the plan cheaper, except by automatic failover to an async replica or by synchronous writes
 * between regions. The answer to the laxer question then names such a design.
 */
function checkLaxerTargets(question: Question, chosen: PlannedCandidate) {
  return (["rto", "siteRto", "rpo", "availability"] as const).flatMap((name) => {
    const laxer = TARGETS[name][TARGETS[name].indexOf(question[name]!) - 1];
    if (laxer === undefined) return [];
    const other = choose({ ...question, [name]: laxer });
    if (other && other.total.low <= INDIFFERENCE * chosen.total.high) return [];
    const hasRisk = choose(question)!.risks.length > 0;
    if (hasRisk && namesCheaperDesign({ ...question, [name]: laxer }, chosen.total.high)) return [];
    return [
      `a laxer ${name} gives ${other ? `${other.id} for ${other.total.mean}` : "nothing"}, against ${chosen.total.mean}`,
    ];
  });
}

function checkDowntimeCost(question: Question, chosen: PlannedCandidate) {
  const dearer = choose({ ...question, perMinute: 200 + 4 * question.perMinute });
  // A job also trades downtime for work that it does not lose.
  if (
    dearer &&
    (question.kind === "training" || dearer.unavailability.low <= INDIFFERENCE * chosen.unavailability.high)
  )
    return [];
  return [`a higher cost of downtime gives ${dearer?.id ?? "nothing"}, with more downtime`];
}

/** Another seed may choose otherwise only if one of the two choices was simulated, and the plan states a tie or a close call. */
function checkSeed(question: Question, { recommendation, candidates }: PlanSummary) {
  const other = choose({ ...question, seed: 2 })?.id;
  if (other === recommendation?.candidate.id) return [];
  const [own, rival] = [recommendation?.candidate.id, other].map((id) => candidates.find((one) => one.id === id));
  const isStated = recommendation?.ties.includes(other!) || recommendation?.closeCall || rival?.unclear;
  if (isStated && (own?.fallback || rival?.fallback)) return [];
  return [`seed 1 gives ${recommendation?.candidate.id ?? "nothing"} and seed 2 gives ${other ?? "nothing"}`];
}

/** The verdicts of `run`, by scenario. */
const runs = new Map<string, RunResult["objectives"]>();

/** Runs the design of each row of the plan's table, and lists the ticks that the run misses. */
function checkTicks({ context, requirements, considered }: SearchOutcome, { comparison }: PlanSummary) {
  const findCandidate = (id: string): PlanCandidate | undefined =>
    considered
      .filter((one) => id.startsWith(one.id))
      .flatMap((one) => [one, ...listTunedCandidateVariants(context, one, requirements)])
      .flatMap(listPracticeVariants)
      .find((one) => one.id === id);
  return comparison!.rows.flatMap(({ id, verdicts }) => {
    const ticked = Object.entries(verdicts).flatMap(([name, verdict]) => (verdict === "met" ? [name] : []));
    if (ticked.length === 0) return [];
    const candidate = findCandidate(id);
    if (!candidate) return [`${id} is in the table, but was not considered`];
    // The cost of downtime changes no verdict.
    const text = JSON.stringify({ ...exportCandidateScenario(context, candidate), downtimeCost: undefined });
    return getOrCompute(runs, text, () => evaluateLongRun(text, { precision: 0.2 }).objectives)
      .filter(({ name, verdict }) => verdict === "missed" && ticked.includes(name.split(" ")[0]!))
      .map(({ name, got }) => `${id} has a tick for ${name}, but run gives ${got}`);
  });
}

/** Drills the loss that the recommendation is said to survive, and checks its link and the effect of more data. */
function checkSiteLoss({ recommendation }: PlanSummary) {
  const stated = recommendation?.disasterRecovery;
  if (!stated?.isRequired) return [];
  const document = recommendation!.scenario as { needs: { data?: object } };
  const size = `${(10 * (stated.data?.size ?? 1e12)) / 1e12}TB`;
  const [same, larger] = [document, { ...document, needs: { ...document.needs, data: { size } } }].map(assessLoss);
  return flattenAndDropFalsy(
    (same!.recoveryTime !== stated.recoveryTime || same!.dataLoss !== stated.dataLoss) &&
      `the exported scenario recovers in ${same!.recoveryTime}s and loses ${same!.dataLoss}s`,
    stated.link && stated.link.bitsPerSecond < stated.link.averageBitsPerSecond && "the link is too slow",
    (larger!.recoveryTime! < same!.recoveryTime! || larger!.cost < same!.cost) && "more data is faster or cheaper",
    listDrillViolations(document),
  );
}

/**
 * Plans for a question and its neighbors. Lists the properties of sound advice that do not hold, and counts the plan's
 * options and those that fell back to simulation.
 */
export function checkQuestion(question: Question) {
  const outcome = search(question);
  const { summary: plan, ranking } = summarizePlan(outcome);
  const options = ranking.list();
  const chosen = plan.candidates.find(({ id }) => id === plan.recommendation?.candidate.id);
  const violations = [
    ...checkAnswer(question, plan),
    ...(chosen ? [...checkLaxerTargets(question, chosen), ...checkDowntimeCost(question, chosen)] : []),
    ...checkSeed(question, plan),
    ...checkTicks(outcome, plan),
    ...checkSiteLoss(plan),
    ...checkDeadServer(plan),
    ...checkIdleStandbys(plan),
    ...checkContainedDesigns(outcome),
  ];
  return {
    violations,
    options: options.length,
    fallbacks: options.filter(({ metrics }) => metrics.fallback).length,
  };
}
