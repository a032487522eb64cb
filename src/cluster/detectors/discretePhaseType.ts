import { log, log1p } from "../../kernel/math/deterministicMath.js";
import type { HeartbeatCountDistribution } from "./timeToNthHeartbeat.js";

/** A small absorbing Markov chain that takes one step per heartbeat. */
export interface AbsorbingChain {
  /** The initial probability of each state. They sum to 1. */
  readonly start: Float64Array;
  /** The transition probabilities from state i to state j, in row-major order. */
  readonly steps: Float64Array;
  /** For each state, the probability of absorption at the next step. */
  readonly ends: Float64Array;
}

/**
 * `length` steps at once: the transition matrix conditional on survival (rows sum to 1), and each state's probability
 * of survival and of absorption.
 */
interface Jump {
  readonly length: number;
  readonly to: Float64Array;
  readonly survives: Float64Array;
  readonly ends: Float64Array;
}

const MAX_DOUBLINGS = 52;
/**
 * The number of longest jumps after which the survivors' state distribution has converged, so that the hazard grows
 * linearly.
 */
const JUMPS_TO_CONVERGE = 64;

/**
 * Returns the discrete phase-type distribution of the number of steps until a chain is absorbed. The hazard after n
 * steps follows the binary digits of n, using precomputed jumps of 1, 2, 4… steps; its inverse descends through the
 * same jumps. Jumps are conditional on survival and store survival and absorption separately, so that both rare
 * absorptions and long survivals keep their precision.
 */
export function discretePhaseType(chain: AbsorbingChain, mean: number, variance: number): HeartbeatCountDistribution {
  const jumps = buildJumps(chain);
  const top = jumps.length - 1;
  const topSteps = jumps[top]!.length;

  /** The state probabilities after the last call of `advance`. */
  const at = chain.start.slice();
  const scratch = chain.start.slice();

  /** Advances from the start as far as possible within the limits on steps and hazard. */
  function advance(maxSteps: number, maxHazard: number): { steps: number; hazard: number } {
    at.set(chain.start);
    let steps = 0;
    let hazard = 0;
    for (let level = top; level >= 0; level--) {
      const jump = jumps[level]!;
      for (let left = level === top ? JUMPS_TO_CONVERGE : 1; left > 0; left--) {
        const through = hazard + jumpHazard(at, jump);
        if (steps + jump.length > maxSteps || !(through <= maxHazard)) break;
        applyJump(at, jump, scratch);
        steps += jump.length;
        hazard = through;
      }
    }
    return { steps, hazard };
  }

  const horizon = topSteps * (top === MAX_DOUBLINGS ? 1 : JUMPS_TO_CONVERGE);
  const settled = advance(horizon, Number.POSITIVE_INFINITY);
  const perStep = jumpHazard(at, jumps[top]!) / topSteps;
  return {
    mean,
    variance,
    hazardAfter: (n) =>
      n <= horizon ? advance(n, Number.POSITIVE_INFINITY).hazard : settled.hazard + (n - horizon) * perStep,
    firstPast: (hazard) => {
      if (hazard < settled.hazard) return advance(Number.POSITIVE_INFINITY, hazard).steps + 1;
      return horizon + Math.floor((hazard - settled.hazard) / perStep) + 1;
    },
  };
}

/**
 * Returns the quasi-stationary distribution of a chain: the probability of each state after a long time, given no
 * absorption.
 */
export function quasiStationaryProbabilities(chain: AbsorbingChain): Float64Array {
  const at = chain.start.slice();
  for (const jump of buildJumps(chain)) applyJump(at, jump, at.slice());
  return at;
}

/**
 * Builds jumps of 1, 2, 4… steps, until absorption within one jump is more likely than not from every state, or the
 * starting state no longer matters.
 */
function buildJumps({ steps, ends }: AbsorbingChain): Jump[] {
  const survives = ends.map((end, i) => complement(end, rowSum(steps, i, ends.length)));
  const jumps: Jump[] = [
    { length: 1, to: steps.map((s, cell) => ratio(s, survives[Math.floor(cell / ends.length)]!)), survives, ends },
  ];
  const isLongEnough = (jump: Jump) => jump.ends.every((end) => end > 0.5) || hasMixed(jump);
  while (jumps.length <= MAX_DOUBLINGS && !isLongEnough(jumps.at(-1)!)) jumps.push(doubleJump(jumps.at(-1)!));
  return jumps;
}

/** Returns whether a jump leads to the same distribution, to nine digits, from every state that can survive it. */
function hasMixed({ to, survives }: Jump): boolean {
  const size = survives.length;
  const first = size * survives.findIndex((share) => share > 0);
  const matchesFirstRow = (share: number, cell: number) => Math.abs(share - to[first + (cell % size)]!) <= 1e-9 * share;
  return to.every((share, cell) => survives[Math.floor(cell / size)] === 0 || matchesFirstRow(share, cell));
}

/**
 * Returns 1 − end, or `fallback`, the same value computed another way, if subtraction would lose precision. (A product
 * of 2^52 factors near 1 would drift.)
 */
const complement = (end: number, fallback: number): number => (end < 0.5 ? 1 - end : fallback);

const ratio = (part: number, whole: number): number => (whole > 0 ? part / whole : 0);

function rowSum(matrix: Float64Array, row: number, size: number): number {
  let sum = 0;
  for (let j = 0; j < size; j++) sum += matrix[row * size + j]!;
  return sum;
}

function doubleJump({ length, to, survives, ends }: Jump): Jump {
  const size = ends.length;
  const result = {
    length: 2 * length,
    to: new Float64Array(size * size),
    survives: new Float64Array(size),
    ends: new Float64Array(size),
  };
  for (let i = 0; i < size; i++) {
    let last = 0;
    let end = 0;
    for (let via = 0; via < size; via++) {
      const here = to[i * size + via]!;
      last += here * survives[via]!;
      end += here * ends[via]!;
      for (let j = 0; j < size; j++) result.to[i * size + j]! += here * survives[via]! * to[via * size + j]!;
    }
    const whole = rowSum(result.to, i, size);
    for (let j = 0; j < size; j++) result.to[i * size + j] = ratio(result.to[i * size + j]!, whole);
    result.ends[i] = ends[i]! + survives[i]! * end;
    result.survives[i] = complement(result.ends[i]!, survives[i]! * last);
  }
  return result;
}

/** Returns −ln P(surviving the jump), starting from the state probabilities `at`. */
function jumpHazard(at: Float64Array, { survives, ends }: Jump): number {
  let last = 0;
  let end = 0;
  for (let i = 0; i < at.length; i++) {
    last += at[i]! * survives[i]!;
    end += at[i]! * ends[i]!;
  }
  return end < 0.5 ? -log1p(-end) + 0 : -log(last);
}

/**
 * Updates `at` to the state probabilities after the jump, given survival.
 * @param next scratch space.
 */
function applyJump(at: Float64Array, { to, survives }: Jump, next: Float64Array): void {
  const size = at.length;
  let sum = 0;
  next.fill(0);
  for (let i = 0; i < size; i++) {
    const share = at[i]! * survives[i]!;
    if (share === 0) continue;
    sum += share;
    for (let j = 0; j < size; j++) next[j]! += share * to[i * size + j]!;
  }
  for (let j = 0; j < size; j++) at[j] = ratio(next[j]!, sum);
}
