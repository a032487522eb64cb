import type { MarkovChain } from "../../../../src/solvers/markov/stateSpace/markovChain.js";
import { buildChainWithDownStates, buildRateMatrix, type Edge } from "../../buildChain.js";
import { preciseAccumulatedReward } from "./bigintReference.js";

/**
 * A group of units that fail and are repaired independently; times are in seconds. The system is down while more than
 * `spare` units of any group have failed.
 */
export interface UnitGroup {
  readonly units: number;
  readonly life: number;
  readonly repair: number;
  readonly spare: number;
}

/** Builds the chain of several independent groups. A state gives the number of failed units in each. */
export function buildIndependentUnitsChain(groups: readonly UnitGroup[]): MarkovChain {
  const size = groups.reduce((product, { units }) => product * (units + 1), 1);
  const stride = groups.map((_, g) => groups.slice(0, g).reduce((product, { units }) => product * (units + 1), 1));
  const broken = (s: number, g: number) => Math.floor(s / stride[g]) % (groups[g].units + 1);
  const edges: Edge[] = [];
  for (let s = 0; s < size; s++) {
    for (const [g, { units, life, repair }] of groups.entries()) {
      const k = broken(s, g);
      if (k < units) edges.push([s, s + stride[g], (units - k) / life]);
      if (k > 0) edges.push([s, s - stride[g], k / repair]);
    }
  }
  return buildChainWithDownStates(buildRateMatrix(size, edges), (s) =>
    groups.some(({ spare }, g) => broken(s, g) > spare),
  );
}

/**
 * Returns P(down) at time t after an all-new start. Each unit is independently down with q = a/(a + m) · (1 − e^(−(a +
 * m)t)).
 */
function downAt(groups: readonly UnitGroup[], t: number): number {
  let down = 0;
  for (const { units, life, repair, spare } of groups) {
    const q = (repair / (life + repair)) * -Math.expm1(-(1 / life + 1 / repair) * t);
    let ways = 1;
    let more = 0;
    for (let k = 0; k <= units; k++) {
      if (k > 0) ways *= (units - k + 1) / k;
      if (k > spare) more += ways * q ** k * (1 - q) ** (units - k);
    }
    down += more * (1 - down);
  }
  return down;
}

/**
 * Returns the expected downtime in [0, time]: ∫ P(down), by eight-point Gauss–Legendre quadrature on intervals that
 * grow by 4%.
 */
export function expectedDowntime(groups: readonly UnitGroup[], time: number): number {
  let sum = 0;
  for (let to = time; to > time * 1e-20; to /= 1.04) {
    const from = to / 1.04;
    for (const [x, weight] of GAUSS) {
      for (const sign of [-1, 1])
        sum += (weight * (to - from) * downAt(groups, (from + to) / 2 + (sign * x * (to - from)) / 2)) / 2;
    }
  }
  return sum;
}

/** Abramowitz and Stegun, table 25.4, n = 8. */
const GAUSS = [
  [0.1834346424956498, 0.362683783378362],
  [0.525532409916329, 0.3137066458778873],
  [0.7966664774136267, 0.2223810344533745],
  [0.9602898564975363, 0.1012285362903763],
] as const;

/**
 * Returns the probability of an outage by `time`, combining the independent groups, each solved in 900-bit arithmetic.
 */
export function outageProbabilityBy(groups: readonly UnitGroup[], time: number): number {
  let any = 0;
  for (const { units, life, repair, spare } of groups) {
    const edges: Edge[] = [];
    for (let k = 0; k <= spare; k++) {
      edges.push([k, k + 1, (units - k) / life]);
      if (k > 0) edges.push([k, k - 1, k / repair]);
    }
    const into = new Float64Array(spare + 2);
    into[spare] = (units - spare) / life;
    any += preciseAccumulatedReward(buildRateMatrix(spare + 2, edges), time, into) * (1 - any);
  }
  return any;
}
