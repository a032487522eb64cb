import { exactly, UNKNOWN } from "../../kernel/statistics/estimates.js";
import { acceleratedFigures } from "../../metrics/accelerated.js";
import { credits } from "../../metrics/charges.js";
import { exactFigures } from "../../metrics/exact.js";
import { besideSample, type Figures, NONE_FOLLOWED } from "../../metrics/figures.js";
import { foundBy } from "../../metrics/list.js";
import { simulatedFigures } from "../../metrics/simulated.js";
import { askedOf } from "../../objectives/byClass.js";
import type { Estimate } from "../../results/result.js";
import type { Observation } from "../../solvers/simulation/observers/observation.js";
import { TooManyEvents } from "../../solvers/simulation/tooManyEvents.js";
import { AcceleratedRun } from "../method/accelerated.js";
import type { Ask } from "../method/ask.js";
import { chooseMethod } from "../method/choice.js";
import { meanFirstOutage, meanTimeToFirstOutage } from "../method/firstOutage.js";
import { lengthNotes } from "../method/length.js";
import { type Replications, replicate } from "../method/replications.js";
import { isSolvable, signsOf } from "../method/signs.js";
import { chargesOf } from "../outageCost.js";
import { cycleOf, forgottenAfter, goByAge, type LongRun, longestOutage, longRunOf, readerOf } from "./longRun.js";
import { type Members, membersOf } from "./members.js";
import { modelOf, type StackQuestion, sharedDomains } from "./stackQuestion.js";
import { besideStrikes } from "./struckSites.js";

/** The share of the event budget for individual outages, if the steady state is known without them. */
const FOR_OUTAGES = 0.1;
/** With fewer observed outages, little is known about their duration, so rare-event simulation is used. */
const FEW = 100;
/** With more services, rare-event simulation is too slow: each step weights the clocks of all. */
const WEIGHED = 100;

/** The results of the individual services, and the stack's steady state derived from them. */
export interface Grounds extends Members {
  /** Null if only a joint model of all services can give it. */
  readonly longRun: LongRun | null;
}

/** Computes what can be known without simulating or solving all services jointly. */
export function groundsOf(question: StackQuestion, ask: Ask): Grounds {
  const isSampled = ask.method === "crude" || ask.method === "accelerated";
  if (sharedDomains(question).length === 0) {
    const members = membersOf(question, ask);
    return { ...members, longRun: isSampled ? null : longRunOf(members.together) };
  }
  const isApart = ask.method === "auto" && !isSolvable(modelOf(question), question.scenario.seed, ask);
  return (isApart ? besideStrikes(question, ask) : null) ?? { ...membersOf(question, ask), longRun: null };
}

/**
 * Computes a stack's end-to-end metrics: the steady state from the combined services, and individual outages from a
 * simulation of the whole.
 */
export function wholeOf(question: StackQuestion, { longRun }: Grounds, ask: Ask): Figures {
  if (ask.method === "crude") return simulated(question, ask);
  if (ask.method === "accelerated") return accelerated(question, ask) ?? simulated(question, ask);
  if (longRun === null) return inOne(question, ask);
  if (ask.method === "exact") return unsimulated(longRun);
  return { ...singleOutages(question, longRun, { ...ask, maxEvents: ask.maxEvents * FOR_OUTAGES }), ...longRun };
}

/**
 * Simulates the whole stack for the metrics beyond the steady state. Omits them if events are so frequent that a
 * replication would take too long.
 */
function singleOutages(question: StackQuestion, longRun: LongRun, ask: Ask): Omit<Figures, keyof LongRun> {
  try {
    const seen = simulated(question, ask, undefined, modelOf(question, false));
    const isRare = (seen.effectiveSampleSize ?? 0) < FEW && question.clusters.length <= WEIGHED;
    const sampled = isRare ? (accelerated(question, ask) ?? seen) : seen;
    return { ...sampled, credits: seen.credits, notes: ["single outages are seen in a simulation of the whole"] };
  } catch (problem) {
    if (!(problem instanceof TooManyEvents)) throw problem;
    return { ...unsimulated(longRun), notes: [`single outages are not seen: ${problem.message}`] };
  }
}

/**
 * Evaluates services that fail together as one model: a Markov chain if it is small or requested, otherwise a
 * simulation.
 */
function inOne(question: StackQuestion, ask: Ask): Figures {
  const model = modelOf(question);
  const { seed, horizon } = question.scenario;
  const solved = () => exactFigures(model, horizon, { insight: false, ...ask.exact });
  if (ask.method === "exact") return exactFigures(model, horizon, { insight: false, ...ask.exact, goOn: ask.goOn });
  const { method, sampling, run, begun } = chooseMethod(signsOf(model, observationOf(question), seed, ask));
  const sampled =
    (sampling === "accelerated" ? accelerated(question, ask, run) : null) ?? simulated(question, ask, begun);
  if (method !== "exact") return sampled;
  return besideSample(solved(), sampled);
}

/** Returns the steady-state metrics alone, without those that need a simulation. */
const unsimulated = (longRun: LongRun): Figures => ({
  ...foundBy(readerOf(longRun)),
  ...longRun,
  ...NONE_FOLLOWED,
  method: "exact",
  replications: 0,
  simulatedYears: 0,
  cut: false,
  effectiveSampleSize: null,
  incidents: () => UNKNOWN,
  dataLosses: () => exactly(0),
  notes: ["single outages, single years and the mission need a simulation (hasim run)"],
  warnings: [],
});

function simulated(question: StackQuestion, ask: Ask, begun?: Replications, model = modelOf(question)): Figures {
  const { scenario } = question;
  const sample = replicate(model, observationOf(question), { seed: scenario.seed, ...ask }, ask.progress, begun);
  const mttf = meanFirstOutage(sample, ask.level) ?? meanTimeToFirstOutage(model, scenario.seed, ask);
  const figures = simulatedFigures(model, sample, mttf, ask.level, scenario.horizon);
  return { ...figures, notes: [...figures.notes, ...lengthNotes(sample, observationOf(question), ask)] };
}

/** Runs a rare-event simulation of the whole stack; null if it is not possible or cannot be trusted. */
function accelerated(question: StackQuestion, ask: Ask, begun?: AcceleratedRun): Figures | null {
  const { scenario } = question;
  const model = modelOf(question);
  const run = begun ?? new AcceleratedRun(model, observationOf(question), scenario.seed);
  const sample = run.until(ask, ask.progress);
  if ("refused" in sample || sample.doubts.length > 0) return null;
  const figures = acceleratedFigures(model, sample, scenario.horizon, ask.level);
  return { ...figures, credits: paidBack(question, ask) };
}

/** Estimates monthly SLA credits by plain Monte Carlo, since rare-event branches do not form months. */
function paidBack(question: StackQuestion, ask: Ask): Estimate {
  const { slaCredit, seed } = question.scenario;
  if (!slaCredit) return UNKNOWN;
  const model = modelOf(question);
  const less = { seed, ...ask, maxEvents: ask.maxEvents * FOR_OUTAGES };
  const sample = replicate(model, observationOf(question), less);
  return credits(sample, model.services.count, ask.level);
}

/** Builds the specification of what each replication of the whole stack records. */
export function observationOf(question: StackQuestion): Observation {
  const { horizon, warmup, objectives } = question.scenario;
  const rto = askedOf(objectives.rto, "node") ?? Number.POSITIVE_INFINITY;
  return {
    warmup: warmup ?? forgottenAfter(question),
    cycle: cycleOf(question),
    ofAllAges: goByAge(question),
    horizon,
    unseenOutage: longestOutage(question),
    rto,
    rtoFrom: "disruption",
    rtoKept: Number.isFinite(rto) && typeof objectives.compliance === "number" ? objectives.compliance : undefined,
    charges: chargesOf(question.scenario),
  };
}
