import type { InvalidInput } from "../input/diagnostics/problem.js";
import { assumedCount } from "../input/presets/assumption.js";
import { remembered } from "../kernel/remembered.js";
import { pool } from "../kernel/tasks/task.js";
import { askedElsewhere } from "../objectives/registry.js";
import type { PlanResult, Search } from "../results/plan.js";
import { firstPrice } from "../scenario/prices/growingCost.js";
import { assumptionsOf } from "../study/answer.js";
import { AMBIGUOUS_INPUT, listInputWarnings } from "../study/inputWarnings.js";
import type { Progress } from "../study/method/ask.js";
import { explainPricing } from "../study/notes.js";
import { type Candidate, candidatesFor, nearestOf, type Unfit } from "./candidates/candidates.js";
import { findMoreSizes } from "./candidates/moreSizes.js";
import { bestSoFar } from "./candidates/names.js";
import { byTotal, cheapest, estimateTotal, type Market, priced, withBestPractices } from "./candidates/search.js";
import { type Today, todayOf, withToday } from "./candidates/today.js";
import { worthALook } from "./candidates/worthALook.js";
import { assumeEnvironment, checkCoverage } from "./environment/assumeEnvironment.js";
import { findCluster } from "./environment/cluster.js";
import { weighMeasures } from "./environment/measures.js";
import { explainEnvironment, listEnvironmentAssumptions, summarizeEnvironment } from "./environment/summary.js";
import { type Judgement, judge, type Terms, without } from "./evaluation/judge.js";
import { cautious, newGauge } from "./evaluation/measure.js";
import { savedEvery } from "./evaluation/savedEvery.js";
import { leversOf } from "./evaluation/solver.js";
import { decidersOf } from "./explanation/deciders.js";
import { grantedBy, warningsBeside } from "./explanation/granted.js";
import { judgedOf, named, tied } from "./explanation/judged.js";
import { dearerNotes, NO_LEVERS, notesOf, searchEnd, searchNotes } from "./explanation/notes.js";
import { reasonsFor } from "./explanation/reasons.js";
import { unheard } from "./explanation/unheard.js";
import { priceIdleNodes } from "./idlePrice.js";
import { choicesOf, nearestTo, optionOf } from "./options/options.js";
import { growingOf } from "./purchase/growing.js";
import { purchasesFor } from "./purchase/purchases.js";
import { scenarioOf } from "./purchase/scenarioOf.js";
import { type Asked, checkSize, type Question, readQuestion } from "./question.js";
import { explainSafeguards } from "./safeguards/explainSafeguards.js";
import { findWaiver } from "./safeguards/waiver.js";
import { shortlist } from "./selection/shortlist.js";
import { flipsOf } from "./sensitivity/flips.js";
import { liftingsOf } from "./sensitivity/lifting.js";
import { obstacleOf } from "./sensitivity/relax.js";
import { bettered, settingsOpen } from "./settings/bettered.js";
import { listNotCovered } from "./uncovered/notCovered.js";

/**
 * Recommends what to buy for a scenario's `needs:`: the candidate with the lowest total cost (infrastructure, plus
 * downtime and data loss where they are priced) that meets every objective and the budget. The result explains why it
 * won, why the others lost, and what would change the recommendation. If nothing is feasible, it names the obstacle and
 * the requirements to relax. Returns all problems instead if the input is invalid.
 * @param progress receives the number of candidates assessed so far.
 */
export function plan(question: Question, progress: Progress = () => {}): PlanResult | InvalidInput {
  const choice = chooseAdvice(question, progress);
  if ("problems" in choice) return choice;
  const { asked, terms, today, all, unfit, search, bought, dearer, asTheyAre, chosen } = choice;
  const isSet = chosen?.candidate.plain !== undefined;
  const more = isSet ? [chosen] : chosen ? [] : beyondBudget(bought, all, terms);
  const market = {
    ...bought,
    candidates: [...bought.candidates, ...more.map(({ candidate }) => findCluster(candidate))],
  };
  const judged = more.length > 0 ? inOrder(market, terms, [...asTheyAre, ...more]) : asTheyAre;
  const obstacle = chosen
    ? null
    : {
        ...obstacleOf(market, terms, liftingsOf(asked, all, market, terms), nearestOf(asked, unfit)),
        ...findWaiver(asked, unfit, terms),
        searchEnd: searchEnd(asked, all),
      };
  const choices = choicesOf({ market, terms, advice: chosen?.candidate, obstacle, today });
  const closely = (candidate: Candidate) => judge(market.gauge, candidate, terms, "thorough");
  const judgements = judged.map((one) => (one !== chosen && choices.has(one.candidate) ? closely(one.candidate) : one));
  const others = judgements.filter((judgement) => judgement !== chosen);
  const looking = (part: number, of: number) =>
    progress(part, of, () => chosen && bestSoFar(chosen.candidate), "looks at what would change the advice");
  const recommendation = chosen && recommendationOf(asked, market, terms, chosen, others, !market.isShortlist, looking);
  const told = (judgement: Judgement) => judgedOf(market, judgement, chosen, terms);
  const considered = new Map(judgements.map((one) => [one.candidate, told(one)]));
  const losesData = [...considered.values()].some(({ dataLossCost }) => dataLossCost);
  const subject = chosen?.candidate ?? all[0];
  const ofEnvironment = subject ? listEnvironmentAssumptions(asked, subject) : [];
  const measures = chosen && weighMeasures(asked, market, all, chosen.candidate);
  const notCovered = chosen ? listNotCovered(asked, terms, chosen.candidate) : [];
  return {
    formatVersion: "1.0",
    scenario: asked.base.title,
    seed: asked.base.seed,
    currency: asked.base.prices.currency,
    services: asked.services,
    asked: asked.document,
    recommendation,
    ...(subject && { environment: summarizeEnvironment(asked, subject, chosen !== null) }),
    ...(measures && { measures }),
    ...(notCovered.length > 0 && { notCovered }),
    options: [...choices].map(([candidate, is]) => ({
      ...(considered.get(candidate) ?? told(closely(candidate))),
      ...optionOf(market.gauge, candidate, terms, today),
      is,
    })),
    todayUnfit: today?.why ?? null,
    obstacle,
    candidates: [...considered.values()],
    search: search && { ...search, excluded: search.excluded + dearer },
    pareto: paretoOf({ ...market, candidates: withBestPractices(market, terms) }),
    unfit,
    notes: [
      ...searchNotes(search),
      ...dearerNotes(dearer),
      ...(recommendation?.insight === null ? [NO_LEVERS] : []),
      ...notesOf(asked, judgements),
      ...(subject ? explainEnvironment(subject) : []),
      ...(chosen
        ? explainPricing(chosen.candidate.scenario, chosen.candidate.design.model, chosen.measured.figures)
        : []),
      ...(chosen ? explainSafeguards(chosen.candidate) : []),
      ...unheard(asked, all, losesData),
    ],
    assumed: assumedCount([...asked.base.assumptions, ...ofEnvironment]),
    assumptions: [
      ...(asked.idlePrice ? [asked.idlePrice] : []),
      ...(chosen ? assumptionsOf(chosen.candidate.scenario, chosen.candidate.design) : asked.base.assumptions),
      ...ofEnvironment,
    ],
  };
}

/** The outcome of the search, before it is explained. */
interface Choice {
  readonly asked: Asked;
  readonly terms: Terms;
  readonly today: Today | null;
  /** Every candidate that was considered; `rejected` lists the designs that were not. */
  readonly all: readonly Candidate[];
  readonly unfit: readonly Unfit[];
  readonly search: Search | null;
  /** The candidates that were evaluated in full; `prunedCount` more were skipped on price alone. */
  readonly bought: Market;
  readonly dearer: number;
  /** Assessments of the evaluated candidates without tuning, lowest total cost first. */
  readonly asTheyAre: readonly Judgement[];
  /** Null if nothing meets the requirements. */
  readonly chosen: Judgement | null;
}

/**
 * Chooses the candidate to recommend. The choice is repeated with more cluster sizes while these could be better, and
 * with simulated metrics whenever a simulation contradicts the approximate Markov solution behind it.
 */
export function chooseAdvice(question: Question, progress: Progress = () => {}): Choice | InvalidInput {
  const read = readQuestion(question);
  if ("problems" in read) return read;
  const tooLarge = checkSize(read);
  if (tooLarge) return { problems: [read.problemAt(tooLarge)] };
  const withPrice = priceIdleNodes(read);
  if ("problems" in withPrice) return withPrice;
  const asked = assumeEnvironment(withPrice);
  const uncoverable = checkCoverage(asked);
  if (uncoverable) return { problems: [asked.problemAt(uncoverable)] };
  const terms = termsOf(asked);
  const today = todayOf(asked, terms);
  if (today && "problem" in today) return { problems: [today.problem] };
  const { candidates: found, unfit } = candidatesFor(asked);
  const gaugeAt = remembered((level: number | undefined) => newGauge(level));
  // The best option for a budget, or the smallest change, may be any of the more expensive candidates.
  const isAllWanted = today !== null || terms.objectives.budget !== undefined || asked.needs.thorough;
  const first = today ? withToday(found, today) : found;
  let raced = shortlist(first, terms, progress, today ? nearestTo(today, first) : []);
  for (let all = first; ; ) {
    const { candidates, search, level } = raced;
    const listed: Market = {
      candidates,
      gauge: gaugeAt(level),
      isShortlist: search !== null,
      asked: settingsOpen(asked),
    };
    const bought = isAllWanted ? listed : worthALook(listed, terms, progress);
    const asTheyAre = judgeAll(bought, terms, progress);
    const more = findMoreSizes(asked, all, asTheyAre, terms);
    if (more.length > 0) {
      all = [...all, ...more];
      raced = {
        ...raced,
        candidates: [...candidates, ...more],
        search: search && { ...search, candidates: all.length },
      };
      continue;
    }
    const chosen = bettered(bought, terms, asTheyAre.find(({ feasible }) => feasible) ?? null);
    if (chosen && listed.gauge.crossCheck(chosen.candidate)) continue;
    const dearer = candidates.length - bought.candidates.length;
    return { asked, terms, today, all, unfit, search, bought, dearer, asTheyAre, chosen };
  }
}

/**
 * Builds the recommendation with its reasons, bill of materials and break-even points.
 * @param variesModel whether to search for break-even points in the model's parameters too.
 * @param onProgress called before each kind of break-even search.
 */
function recommendationOf(
  asked: Asked,
  market: Market,
  terms: Terms,
  chosen: Judgement,
  others: readonly Judgement[],
  ofModel: boolean,
  looking: (part: number, of: number) => void,
): NonNullable<PlanResult["recommendation"]> {
  const { candidate, measured } = chosen;
  const levers = pool.begin(leversOf(candidate.design));
  const because = decidersOf(market, chosen, terms);
  return {
    candidate: named(candidate),
    scenario: scenarioOf(asked, candidate),
    takesForGranted: [
      ...grantedBy(candidate),
      ...(asked.idlePrice
        ? [`downtime costs ${asked.idlePrice.value}, the price of the idle nodes (--downtime-cost)`]
        : []),
    ],
    safeguards: candidate.safeguards,
    purchases: purchasesFor(candidate),
    growing: growingOf(asked, candidate, terms),
    strategy: candidate.strategy,
    checkpointEvery: savedEvery(candidate)?.every ?? null,
    reasons: reasonsFor(market, chosen, others, because, terms),
    because,
    warnings: [
      ...listInputWarnings(asked.base),
      ...warningsBeside(candidate, measured.warnings).filter(({ code }) => code !== AMBIGUOUS_INPUT),
    ],
    wouldChangeIf: flipsOf(market, chosen, others, terms, ofModel, looking),
    insight: levers.result(),
    ties: others.filter((other) => other.feasible && tied(market, chosen, other, terms)).map((one) => one.candidate.id),
  };
}

/**
 * For an infeasible plan whose budget kept most candidates out of the race, finds the cheapest one that meets all other
 * requirements, so that the plan can report the budget needed.
 */
function beyondBudget(market: Market, all: readonly Candidate[], terms: Terms): Judgement[] {
  if (!market.isShortlist || terms.objectives.budget === undefined) return [];
  const free = without(terms, "budget");
  const { candidates, level } = shortlist(all, free, () => {});
  const found = cheapest({ ...market, candidates, gauge: newGauge(level) }, free, "thorough")?.candidate;
  return found && !market.candidates.includes(findCluster(found))
    ? [judge(market.gauge, found, terms, "thorough")]
    : [];
}

/** Extracts the objectives and prices against which candidates are assessed. */
export function termsOf(asked: Asked): Terms {
  const { base, needs } = asked;
  return {
    objectives: { ...base.objectives, ...askedElsewhere({ needs, spec: base.spec }) },
    downtimeCost: base.downtimeCost ? firstPrice(base.downtimeCost) : 0,
    slaCredit: base.slaCredit !== undefined,
    dataLossCost: needs.dataLossCost?.perSecond,
  };
}

/**
 * Assesses every candidate, lowest total cost first. One that is significantly more expensive than the first feasible
 * candidate gets only a quick assessment, unless it is the same cluster under another repair contract.
 */
function judgeAll(market: Market, terms: Terms, progress: Progress): Judgement[] {
  let bound = Number.POSITIVE_INFINITY;
  let best: Candidate | null = null;
  return [...byTotal(market, terms)].map((candidate, i) => {
    progress(i, market.candidates.length, () => best && bestSoFar(best));
    const { total } = priced(market, candidate, terms);
    const effort = total.low <= bound || isSameCluster(candidate, best) ? "thorough" : "short";
    const judgement = judge(market.gauge, candidate, terms, effort);
    if (judgement.feasible) best ??= candidate;
    if (judgement.feasible) bound = Math.min(bound, total.high);
    return judgement;
  });
}

/** Sorts assessments by total cost, lowest first. */
function inOrder(market: Market, terms: Terms, judged: readonly Judgement[]): Judgement[] {
  const total = ({ candidate }: Judgement) => estimateTotal(market, candidate, terms);
  return judged.toSorted((a, b) => total(a) - total(b));
}

const isSameCluster = (one: Candidate, other: Candidate | null): boolean =>
  one.architecture === other?.architecture && one.nodes === other.nodes && one.settings === other.settings;

/** Returns the ids of the candidates on the Pareto front of infrastructure cost and downtime, cheapest first. */
function paretoOf({ candidates, gauge }: Market): string[] {
  const points = candidates.map((one) => ({
    id: one.id,
    cost: one.infrastructure,
    down: cautious(gauge.measure(one).unavailability),
  }));
  points.sort((a, b) => a.cost - b.cost || a.down - b.down);
  const front = points.filter(({ down }, i) => points.slice(0, i).every((cheaper) => down < cheaper.down));
  return front.map(({ id }) => id);
}
