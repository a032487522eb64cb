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

/** A service of a stack by itself, as if nothing that it depends on ever failed. */
export interface Alone {
  readonly figures: OwnFigures;
  /** Of a cluster the whole answer. */
  readonly result: Result | null;
}

/** Each service by itself, null where nothing of it fails, and what they come to together. */
export interface Members {
  readonly alone: readonly (Alone | null)[];
  readonly together: Combination;
}

/**
 * Each service by itself, as precisely as what users see is to be known. Each is looked at roughly first; a cluster with the part p in the
 * downtime need then be known to the precision asked over √p, as the errors of all add up by Pythagoras.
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

/** A service, its part in the downtime as far as that is known, and how precisely it is looked at. */
interface Look {
  readonly member: number;
  readonly part: number;
  readonly precision: number;
}

interface Service extends Pick<Ask, "precision" | "maxEvents"> {
  readonly name: string;
  readonly cluster: Question;
  /** Of the whole stack. */
  readonly ask: Ask;
  readonly isKnown: boolean;
}

/** Null where it is known roughly and the time is over. */
const serviceOf = task("service", ({ name, cluster, ask, isKnown, ...own }: Service): Result | null =>
  isKnown && isOver(ask) ? null : longRunOf(name, cluster, choiceFor(cluster, ask), { ...ask, effort: PUSHED, ...own }),
);

/** Of the time allowed, what goes into a first look at all of them, and of the rest into a closer one. */
const ROUGHLY = 0.5;
/** More services than this share the work that is allowed, by their parts in the downtime. */
const MANY = 10;
/** How precisely a service is looked at first. */
const ROUGH = 0.5;

const errorOf = ({ mean, low, high }: Estimate): number => (mean === null ? 1 : (high - low) / 2 / mean);

/** What takes a service down is mostly a takeover that does not work, and seldom a second fault: towards these it is pushed less. */
const PUSHED = { ...EFFORT, force: 0.5 };

/** Services that are alike must not meet the same failures: their errors would add up, not cancel. */
function withOwnSeed({ scenario, design }: Question, member: number): Question {
  return { scenario: { ...scenario, seed: `${scenario.seed}/${member}` }, design };
}

/** A small chain is solved; else rare things are drawn more often, or not, where it turns out that this is no help. */
function choiceFor({ scenario, design }: Question, ask: Ask): Choice {
  if (ask.method !== "auto") return choiceOf(scenario, design, ask);
  if (isSolvable(design.model, scenario.seed, ask))
    return { method: "exact", sampling: null, why: "the chain is small" };
  if (isOver(ask)) return UNCHOSEN;
  const run = new AcceleratedRun(design.model, observationOf(scenario), scenario.seed, PUSHED);
  return { method: "accelerated", sampling: "accelerated", why: "one of several services", run };
}

/** Services, each by itself, and what they come to as if they shared nothing. */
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

/** A cluster in the long run; its mission and single outages are those of the whole. */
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
