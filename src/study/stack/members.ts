import { YEAR } from "../../input/units/time.js";
import { exactly } from "../../kernel/statistics/estimates.js";
import { task } from "../../kernel/tasks/task.js";
import type { Estimate, Result } from "../../results/result.js";
import type { External } from "../../scenario/scenario.js";
import { TooManyStates } from "../../solvers/markov/stateSpace/enumerate.js";
import { EFFORT } from "../../solvers/rareEvent/accelerate.js";
import { answerBy, choiceOf, observationOf, type Question } from "../answer.js";
import { AcceleratedRun } from "../method/accelerated.js";
import { type Ask, isOver, withPart } from "../method/ask.js";
import { type Choice, UNCHOSEN } from "../method/choice.js";
import { answersTo } from "../method/several.js";
import { isSolvable } from "../method/signs.js";
import { Combination, type OwnFigures } from "./combination.js";
import type { StackQuestion } from "./stackQuestion.js";

/** A service of a stack in isolation, as if its dependencies never failed. */
export interface Alone {
  readonly figures: OwnFigures;
  /** The full result, if the service is a cluster. */
  readonly result: Result | null;
}

/** Each service in isolation (null if it cannot fail by itself), and their combination. */
export interface Members {
  readonly alone: readonly (Alone | null)[];
  readonly together: Combination;
}

/**
 * Evaluates each service in isolation, precisely enough for the user-facing result. All are evaluated roughly first.
 * Errors add in quadrature, so a cluster with the share p of the downtime then needs the requested precision divided by
 * √p.
 */
export function membersOf(question: StackQuestion, given: Ask): Members {
  const { progress, ...ask } = given;
  const { members } = question.stack;
  const alone = members.map(({ own }): Alone | null =>
    own?.kind === "external" ? { figures: externalFigures(own), result: null } : null,
  );
  const lookAt = (looks: readonly Look[], what: string, soFar?: () => number): Members => {
    const askings = looks.map(({ member, part, precision }) => (within: Ask) => {
      const share = members.length > MANY ? Math.max(part, 1 / members.length) : 1;
      const cluster = withOwnSeed(question.clusters[member]!, member);
      const about = { name: members[member]!.name, cluster, ask: within, isKnown: alone[member] !== null };
      return serviceOf({ ...about, precision, maxEvents: ask.maxEvents * share });
    });
    let done = 0;
    for (const result of answersTo(askings, withPart(ask, ROUGHLY))) {
      const { member } = looks[done++]!;
      if (result) alone[member] = { figures: result, result };
      progress?.(done, looks.length, soFar, what);
    }
    return combined(question, [...alone]);
  };
  const clusters = question.clusters.flatMap((cluster, member) => (cluster ? [member] : []));
  const rough = clusters.map((member) => ({ member, part: 0, precision: Math.max(ROUGH, ask.precision) }));
  const first = lookAt(rough, "services looked at");
  if (ask.method === "crude" || ask.method === "accelerated") return first;
  const { down } = first.together.whole;
  const unavailability = first.together.shareWithout(down, () => false);
  const close = clusters.flatMap((member) => {
    const part = first.together.gain(down, member) / unavailability;
    const precision = ask.precision / Math.sqrt(part);
    return precision < errorOf(alone[member]!.figures.unavailability) ? [{ member, part, precision }] : [];
  });
  return lookAt(close, "services looked at closely", () => unavailability);
}

/** A service to evaluate, its share of the downtime if known, and the precision to reach. */
interface Look {
  readonly member: number;
  readonly part: number;
  readonly precision: number;
}

interface Service extends Pick<Ask, "precision" | "maxEvents"> {
  readonly name: string;
  readonly cluster: Question;
  /** The run options of the whole stack. */
  readonly ask: Ask;
  readonly isKnown: boolean;
}

/** Evaluates one service. Returns null if it already has a rough result and the time limit is reached. */
const serviceOf = task("service", ({ name, cluster, ask, isKnown, ...own }: Service): Result | null =>
  isKnown && isOver(ask) ? null : longRunOf(name, cluster, choiceFor(cluster, ask), { ...ask, effort: PUSHED, ...own }),
);

/** The share of the time limit for the rough pass, and of the remainder for the precise one. */
const ROUGHLY = 0.5;
/** With more services than this, they divide the event budget by their shares of the downtime. */
const MANY = 10;
/** The relative precision of the first pass. */
const ROUGH = 0.5;

const errorOf = ({ mean, low, high }: Estimate): number => (mean === null ? 1 : (high - low) / 2 / mean);

/**
 * Forces second faults less than the default: a service is mostly taken down by a failed failover, and seldom by a
 * second fault.
 */
const PUSHED = { ...EFFORT, force: 0.5 };

/**
 * Gives a service its own seed. Identical services with common random numbers would have errors that add up instead of
 * canceling.
 */
function withOwnSeed({ scenario, design }: Question, member: number): Question {
  return { scenario: { ...scenario, seed: `${scenario.seed}/${member}` }, design };
}

/** Solves a small chain exactly; otherwise uses rare-event simulation, which falls back if it does not help. */
function choiceFor({ scenario, design }: Question, ask: Ask): Choice {
  if (ask.method !== "auto") return choiceOf(scenario, design, ask);
  if (isSolvable(design.model, scenario.seed, ask))
    return { method: "exact", sampling: null, why: "the chain is small" };
  if (isOver(ask)) return UNCHOSEN;
  const run = new AcceleratedRun(design.model, observationOf(scenario), scenario.seed, PUSHED);
  return { method: "accelerated", sampling: "accelerated", why: "one of several services", run };
}

/** Combines isolated services as if they were independent. */
export const combined = ({ stack }: StackQuestion, alone: readonly (Alone | null)[]): Members => ({
  alone,
  together: new Combination(
    stack,
    alone.map((one) => one?.figures ?? null),
  ),
});

function externalFigures({ unavailability, outage }: External): OwnFigures {
  return {
    unavailability: exactly(unavailability),
    outagesPerYear: exactly((unavailability * YEAR) / outage.mean),
    degraded: exactly(0),
  };
}

/** Evaluates a cluster's steady state. The mission and individual outages are evaluated for the whole stack. */
function longRunOf(name: string, { scenario, design }: Question, choice: Choice, ask: Ask): Result {
  const less = { ...ask, mttfEvents: 1, exact: { ...ask.exact, insight: false } };
  try {
    if (choice.method !== "exact") return answerBy(choice, scenario, design, less);
    return answerBy({ ...choice, sampling: null }, { ...scenario, horizon: 0 }, design, less);
  } catch (problem) {
    if (problem instanceof TooManyStates) problem.message = `${name}: ${problem.message}`;
    throw problem;
  }
}
