import {
  findUndecidedContenders,
  type RankingAndSelectionOptions,
  RankingAndSelectionStatistics,
  type SelectionContender,
} from "./contenderStatistics.js";

/**
 * How a race ended: one contender remains (`decided`), the best is within the indifference zone of all survivors
 * (`tie`), none meets the limits (`none`), or the budget ran out (`spent`).
 */
type Ending = "decided" | "tie" | "none" | "spent";

/** The outcome of a race (ranking and selection): its winner, its survivors and the replications spent. */
export interface RankingAndSelectionResult {
  readonly ending: Ending;
  /** Null if no contender is known to meet its limits. */
  readonly best: number | null;
  /** Indices of the contenders not eliminated: the best feasible one, then the others, cheapest first. */
  readonly survivors: readonly number[];
  /** Replications over all contenders. */
  readonly replications: number;
  /** Replications of each contender, in input order. */
  readonly perContender: readonly number[];
}

/** Replications before a contender is first compared, and contenders admitted per round. */
const INITIAL_REPLICATIONS = 10;
const ENTRANTS_PER_ROUND = 10;
/** Replications per round for an undecided contender: this many, or `ROUND_GROWTH` of its count so far. */
const MIN_ROUND_SIZE = 3;
const ROUND_GROWTH = 0.1;

/** Chooses who gets the next replications, given the survivors and the undecided ones among them. */
type Allocation = (survivors: readonly number[], undecided: readonly number[]) => readonly number[];

/** Called after each round with the number eliminated and the current leader. */
type RoundListener = (eliminated: number, best: number | null) => void;

/** Gives replications only to undecided contenders. */
const allocateToUndecided: Allocation = (_survivors, undecided) => undecided;

/** Equal allocation: every surviving contender gets replications. */
export const allocateSamplesEqually: Allocation = (survivors) => survivors;

/**
 * Finds the cheapest contender that meets its limits, by sequential elimination (ranking and selection with an
 * indifference zone). A contender is eliminated as soon as it significantly violates a limit or is significantly more
 * expensive than a feasible one. It gets no more replications once it cannot beat the best by more than the
 * indifference zone. So each gets replications in proportion to (standard deviation/distance)², the shares of optimal
 * computing budget allocation (OCBA), without estimating them in advance. With probability 1 − `alpha`, at any stopping
 * time, the true best is not eliminated and the leader is within the indifference zone of it; see
 * `RankingAndSelectionStatistics`. A contender whose lower bound exceeds the best cost is never simulated.
 */
export function selectCheapestByElimination(
  contenders: readonly SelectionContender[],
  options: RankingAndSelectionOptions,
  allocate = allocateToUndecided,
  onRound: RoundListener = () => {},
): RankingAndSelectionResult {
  let waiting = contenders
    .map((_, i) => i)
    .sort((a, b) => contenders[a]!.lowerBound - contenders[b]!.lowerBound || a - b);
  const stats = new RankingAndSelectionStatistics(contenders, options);
  const finish = (ending: Ending, survivors: readonly number[]): RankingAndSelectionResult => {
    return {
      ending,
      best,
      survivors,
      replications: stats.replications,
      perContender: contenders.map((_, i) => stats.replicationCount(i)),
    };
  };
  let alive: number[] = [];
  let best: number | null = null;
  for (;;) {
    const max = best === null ? Number.POSITIVE_INFINITY : stats.costUpperBound(best);
    waiting = waiting.filter((id) => contenders[id]!.lowerBound < max);
    const started = waiting.splice(0, ENTRANTS_PER_ROUND);
    stats.draw(started.map((id) => [id, INITIAL_REPLICATIONS]));
    alive = [...alive, ...started].filter((id) => !stats.isInfeasible(id));
    best = stats.findLeader(alive);
    alive = alive.filter((id) => best === null || id === best || stats.costDifference(id, best).low <= 0);
    alive.sort((a, b) => Number(b === best) - Number(a === best) || stats.meanCost(a) - stats.meanCost(b) || a - b);
    onRound(contenders.length - waiting.length - alive.length, best);
    const undecided = findUndecidedContenders(stats, alive, best, options);
    if (waiting.length === 0 && undecided.length === 0) return finish(classifyEnding(alive, best), alive);
    if (stats.replications >= options.maxReplications) return finish("spent", [...alive, ...waiting]);
    drawNextRound(stats, best, allocate(alive, undecided));
  }
}

/**
 * Runs the next replications of the chosen contenders. Comparisons are paired, so a leader with fewer replications than
 * another contender catches up first.
 */
function drawNextRound(stats: RankingAndSelectionStatistics, best: number | null, chosen: readonly number[]): void {
  const bestCount = best === null ? Number.POSITIVE_INFINITY : stats.replicationCount(best);
  const due = chosen.filter((id) => stats.replicationCount(id) <= bestCount);
  stats.draw(due.map((id) => [id, Math.max(MIN_ROUND_SIZE, Math.ceil(ROUND_GROWTH * stats.replicationCount(id)))]));
  const longest = chosen.reduce((max, id) => Math.max(max, stats.replicationCount(id)), 0);
  if (best !== null) stats.draw([[best, Math.max(0, longest - stats.replicationCount(best))]]);
}

function classifyEnding(alive: readonly number[], best: number | null): Ending {
  if (alive.length === 0) return "none";
  return alive.length === 1 && best !== null ? "decided" : "tie";
}
