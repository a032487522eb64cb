import { readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join, resolve } from "node:path";

import { generateCandidates, type PlanCandidate } from "../src/planner/candidates/generateCandidates.js";
import { extractPlanRequirements } from "../src/planner/createPlan.js";
import {
  computeCandidateCost,
  listObjectivesMissedUpFront,
  type PlanRequirements,
} from "../src/planner/evaluation/assessCandidate.js";
import { createCandidateEvaluator } from "../src/planner/evaluation/candidateEvaluator.js";
import { parsePlanRequest } from "../src/planner/planRequest.js";
import type { RankingAndSelectionOptions, SelectionContender } from "../src/planner/selection/contenderStatistics.js";
import { allocateSamplesEqually, selectCheapestByElimination } from "../src/planner/selection/sequentialElimination.js";
import { buildRankingAndSelectionOptions } from "../src/planner/selection/shortlist.js";
import { createSelectionContender } from "../src/planner/selection/simulatedContender.js";
import { shippedCatalog } from "../test/scenario/fixtures.js";
import { timeProcess } from "./measure.js";

/*
 * Measures how long a plan with more than 500 candidates takes, how many replications its race saves compared with
 * equal allocation, and how often it selects the best of a similar number of exactly solvable candidates.
 * `npm run bench:plan` takes a few minutes; its argument is the number of trials.
 *
 * Equal allocation gives every candidate the same number of replications until the same rule, at the same confidence,
 * reaches a decision. Only the allocation differs. An eliminated candidate stays eliminated, so its further
 * replications are counted but not simulated.
 */
const root = resolve(import.meta.dirname, "../../..");
const TRIALS = Number(process.argv[2] ?? 200);
/** Number of trials that are repeated with equal allocation. */
const PAIRED = 10;
/** The relative difference in total cost that does not matter. */
const INDIFFERENCE_ZONE = 0.05;

/** More expensive servers have longer lifetimes. */
const SERVERS = Array.from({ length: 12 }, (_, i) => ({ price: 6000 + 1000 * i, days: 180 + 90 * i }));

/**
 * A server or a pair in one or two of eight racks. Every distribution is exponential, so the Markov chain gives the
 * true value.
 */
const solvableScenario = ({ price, days }: { readonly price: number; readonly days: number }): string => `
state: stateless
node: {failures: {hardware: {life: {exponential: ${days}d}}}}
detection: {exponential: 10s}
takeover: {exponential: 30s}
manualRecovery: {exponential: 90min}
repair: {exponential: 6h}
crews: 1
sites: [${[1, 2, 3, 4, 5, 6, 7, 8].map(rack).join(", ")}]
prices: {like: own-hardware, server: $${price}}
needs: {downtimeCost: $20/min, constraints: {architectures: [single, active-passive], maxNodes: 2}}`;

/** Each rack fails more often than the previous one and recovers faster, but not quite in proportion. */
function rack(i: number): string {
  const [life, repair] = [`${9 - i}y`, `${Math.round(40 / i)}h`];
  return `{name: rack ${i}, kind: rack, nodes: ${i === 1 ? 1 : 0}, life: {exponential: ${life}}, repair: {exponential: ${repair}}, detection: {exponential: 10s}, restart: {exponential: 3min}}`;
}

interface CandidateGroup {
  readonly candidates: readonly PlanCandidate[];
  readonly terms: PlanRequirements;
}

function loadCandidates(text: string): CandidateGroup {
  const request = parsePlanRequest({
    text,
    fileName: "bench",
    catalog: shippedCatalog,
    overrides: { environment: "none" },
  });
  if ("problems" in request) throw new Error(request.problems[0]?.message);
  return { candidates: generateCandidates(request).candidates, terms: extractPlanRequirements(request) };
}

/** Compares the replications of races with those that equal allocation needs for the same candidates. */
class Savings {
  private raced = 0;
  private equal = 0;
  /** The replications of equal allocation among the candidates that their price alone does not exclude. */
  private equalStarted = 0;

  add(contenders: () => readonly SelectionContender[], options: RankingAndSelectionOptions): void {
    const { replications, perContender } = selectCheapestByElimination(contenders(), options);
    const equally = selectCheapestByElimination(
      contenders(),
      { ...options, maxReplications: Number.POSITIVE_INFINITY },
      allocateSamplesEqually,
    );
    const longest = Math.max(...equally.perContender);
    this.raced += replications;
    this.equal += longest * perContender.length;
    this.equalStarted += longest * perContender.filter((own) => own > 0).length;
  }

  get text(): string {
    const times = (equal: number) => (equal / this.raced).toFixed(1);
    return `${this.raced} replications; ${this.equal} shared equally, ${times(this.equal)} times as many (${times(this.equalStarted)} times where those that cost too much before anything fails are left out)`;
  }
}

const large = join(root, "scenarios/bench/six-data-centres.yaml");
const { cpu, wall } = timeProcess(process.execPath, [join(root, "dist/cli/hasim.js"), "plan", large]);
const many = loadCandidates(readFileSync(large, "utf8"));
const fit = many.candidates.filter((candidate) => listObjectivesMissedUpFront(candidate, many.terms).length === 0);
const savings = new Savings();
savings.add(
  () => fit.map((candidate) => createSelectionContender(candidate, many.terms)),
  buildRankingAndSelectionOptions(fit, many.terms),
);
console.log(
  `${many.candidates.length} candidates: ${wall.toFixed(1)} s, ${cpu.toFixed(1)} s of one CPU of ${availableParallelism()}`,
);
console.log(`the race of ${fit.length} that fit: ${savings.text}`);

const kinds = SERVERS.map((server) => loadCandidates(solvableScenario(server)));
const { terms: requirements } = kinds[0]!;
const candidates = kinds.flatMap((kind) => kind.candidates);
const measured = kinds.flatMap((kind) => {
  const evaluator = createCandidateEvaluator();
  return kind.candidates.map((candidate) => evaluator.measure(candidate));
});
const exact = candidates.map((candidate, i) => computeCandidateCost(candidate, measured[i]!, requirements).total.mean!);
const best = Math.min(...exact);
const within = exact.filter((cost) => cost <= best * (1 + INDIFFERENCE_ZONE)).length;
const truth = measured.every(({ method, approximated }) => method === "exact" && !approximated);
console.log(
  `${candidates.length} candidates${truth ? ", all solved exactly" : ""}; the best costs ${best.toFixed(0)} a year, ${within} are within ${100 * INDIFFERENCE_ZONE} % of it`,
);

const options: RankingAndSelectionOptions = {
  alpha: 0.05,
  indifferenceZones: [INDIFFERENCE_ZONE],
  maxReplications: 1_000 * candidates.length,
};
const seeded = (trial: number) =>
  candidates.map((candidate) =>
    createSelectionContender(
      { ...candidate, scenario: { ...candidate.scenario, seed: `trial ${trial}` } },
      requirements,
    ),
  );
let found = 0;
const endings = new Map<string, number>();
for (let trial = 1; trial <= TRIALS; trial++) {
  const { survivors, ending } = selectCheapestByElimination(seeded(trial), options);
  if (exact[survivors[0]!]! <= best * (1 + INDIFFERENCE_ZONE)) found++;
  endings.set(ending, (endings.get(ending) ?? 0) + 1);
}
const ended = [...endings].map(([ending, times]) => `${times} ${ending}`).join(", ");
console.log(
  `within ${100 * INDIFFERENCE_ZONE} % of the best in ${found} of ${TRIALS} trials (the target is 182 of 200); ${ended}`,
);

const paired = new Savings();
for (let trial = 1; trial <= Math.min(PAIRED, TRIALS); trial++) paired.add(() => seeded(trial), options);
console.log(`${Math.min(PAIRED, TRIALS)} of these races: ${paired.text}`);
