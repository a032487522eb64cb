import { type Contender, Field, openOf, type Race } from "./field.js";

/**
 * How a race ended: one contender remains (`decided`), the best is within the indifference zone of all survivors
 * (`tie`), none meets the limits (`none`), or the budget ran out (`spent`).
 */
type Ending = "decided" | "tie" | "none" | "spent";

/** The outcome of a race: its winner, its survivors and the replications spent. */
export interface Raced {
  readonly ending: Ending;
  /** Null if no contender is known to meet its limits. */
  readonly best: number | null;
  /** Indices of the contenders not eliminated: the best feasible one, then the others, cheapest first. */
  readonly left: readonly number[];
  /** Replications over all contenders. */
  readonly draws: number;
  /** Replications of each contender, in input order. */
  readonly each: readonly number[];
}

/** Replications before a contender is first compared, and contenders admitted per round. */
const FIRST = 10;
const NEWCOMERS = 10;
/** Replications per round for an undecided contender: this many, or `ROUND_GROWTH` of its count so far. */
const ROUND = 3;
const GROWTH = 0.1;

/** Chooses who gets the next replications, given the survivors and the undecided ones among them. */
type Sharing = (left: readonly number[], open: readonly number[]) => readonly number[];

/** Called after each round with the number eliminated and the current leader. */
type Told = (out: number, best: number | null) => void;

/** Gives replications only to undecided contenders. */
const toOpen: Sharing = (_left, open) => open;

/** Equal allocation: every surviving contender gets replications. */
export const toAll: Sharing = (left) => left;

/**
 * Finds the cheapest contender that meets its limits, by sequential elimination (ranking and selection with an
 * indifference zone). A contender is eliminated as soon as it significantly violates a limit or is significantly more
 * expensive than a feasible one. It gets no more replications once it cannot beat the best by more than the
 * indifference zone. So each gets replications in proportion to (standard deviation/distance)², the shares of optimal
 * computing budget allocation (OCBA), without estimating them in advance. With probability 1 − `alpha`, at any stopping
 * time, the true best is not eliminated and the leader is within the indifference zone of it; see
 * `RankingAndSelectionStatistics`. A contender whose lower bound exceeds the best cost is never simulated.
 */
export function race(contenders: readonly Contender[], asked: Race, sharing = toOpen, told: Told = () => {}): Raced {
  let waiting = contenders.map((_, i) => i).sort((a, b) => contenders[a]!.floor - contenders[b]!.floor || a - b);
  const field = new Field(contenders, asked);
  const ended = (ending: Ending, left: readonly number[]): Raced => {
    return { ending, best, left, draws: field.draws, each: contenders.map((_, i) => field.drawsOf(i)) };
  };
  let alive: number[] = [];
  let best: number | null = null;
  for (;;) {
    const most = best === null ? Number.POSITIVE_INFINITY : field.atMost(best);
    waiting = waiting.filter((one) => contenders[one]!.floor < most);
    const started = waiting.splice(0, NEWCOMERS);
    field.draw(started.map((one) => [one, FIRST]));
    alive = [...alive, ...started].filter((one) => !field.isOut(one));
    best = field.leader(alive);
    alive = alive.filter((one) => best === null || one === best || field.difference(one, best).low <= 0);
    alive.sort((a, b) => Number(b === best) - Number(a === best) || field.costs(a) - field.costs(b) || a - b);
    told(contenders.length - waiting.length - alive.length, best);
    const open = openOf(field, alive, best, asked);
    if (waiting.length === 0 && open.length === 0) return ended(endingOf(alive, best), alive);
    if (field.draws >= asked.most) return ended("spent", [...alive, ...waiting]);
    goOn(field, best, sharing(alive, open));
  }
}

/**
 * Runs the next replications of the chosen contenders. Comparisons are paired, so a leader with fewer replications than
 * another contender catches up first.
 */
function goOn(field: Field, best: number | null, chosen: readonly number[]): void {
  const met = best === null ? Number.POSITIVE_INFINITY : field.drawsOf(best);
  const due = chosen.filter((one) => field.drawsOf(one) <= met);
  field.draw(due.map((one) => [one, Math.max(ROUND, Math.ceil(GROWTH * field.drawsOf(one)))]));
  const longest = chosen.reduce((most, one) => Math.max(most, field.drawsOf(one)), 0);
  if (best !== null) field.draw([[best, Math.max(0, longest - field.drawsOf(best))]]);
}

function endingOf(alive: readonly number[], best: number | null): Ending {
  if (alive.length === 0) return "none";
  return alive.length === 1 && best !== null ? "decided" : "tie";
}
