import { range, sum, sumBy } from "../collections.js";
import type { MixtureDistribution } from "../distributions/composite/mixture.js";
import type { Distribution } from "../distributions/distribution.js";
import { reportStep } from "../tasks/workSteps.js";
import { bisect } from "./bisection.js";
import { exp, expm1, log1p } from "./deterministicMath.js";

/** A duration that takes each of several values with some probability. */
export type Quadrature = readonly { readonly probability: number; readonly seconds: number }[];

/** The trapezoidal rule over ln H(X), as the cumulative hazard H(X) is standard exponential. */
const LOG_HAZARDS = range(72).map((step) => step / 4 - 14);

function toQuadrature(inverseHazard: (hazard: number) => number): Quadrature {
  const weights = LOG_HAZARDS.map((t) => exp(t - exp(t)));
  const total = sum(weights);
  return LOG_HAZARDS.map((t, i) => ({ probability: weights[i]! / total, seconds: inverseHazard(exp(t)) }));
}

/** Replaces a distribution by weighted values with the same mean, which reach far into its tail. */
export function listQuadraturePoints(distribution: Distribution): Quadrature {
  if (distribution.variance === 0) return [{ probability: 1, seconds: distribution.mean }];
  if (distribution.kind === "mixture")
    return (distribution as MixtureDistribution).parts.flatMap(({ weight, distribution: part }) =>
      listQuadraturePoints(part).map(({ probability, seconds }) => ({ probability: weight * probability, seconds })),
    );
  const points = toQuadrature((hazard) => distribution.inverseHazard(hazard));
  const scale = distribution.mean / sumBy(points, ({ probability, seconds }) => probability * seconds);
  return points.map(({ probability, seconds }) => ({ probability, seconds: seconds * scale }));
}

/** Counts less likely than this are left out. */
const NEGLIGIBLE = 1e-14;
/** The unnormalized probabilities are scaled down when they exceed this. */
const HUGE = 1e100;

/**
 * Solves the machine repair problem (the finite-source M/G/c queue): returns the long-run probability that 0, 1, 2…
 * machines are down. The recursion balances the crossings of each level. It is exact for one crew, for as many crews as
 * machines, and for exponential repairs. Otherwise it is the approximation of H. C. Tijms, M. H. van Hoorn and A.
 * Federgruen, Advances in Applied Probability 13, 1981.
 * @param rate the failures per second of a machine that is up.
 */
export function solveMachineRepair(machines: number, rate: number, repair: Distribution, crews: number): number[] {
  const isQueued = crews < machines && rate * repair.mean > 0;
  return solveRepairQueue(machines, rate, isQueued ? listQuadraturePoints(repair) : [], crews, repair.mean);
}

/** Solves the machine repair problem for a repair time that is given by weighted values. */
export function solveRepairQueue(
  machines: number,
  rate: number,
  points: Quadrature,
  crews: number,
  mean: number = sumBy(points, ({ probability, seconds }) => probability * seconds),
): number[] {
  if (rate * mean === 0) return [1];
  const servers = Math.min(crews, machines);
  let down = [1];
  /** Per level n: the rate at which failures take the count from n to n + 1, from the periods that began so far. */
  let crossings: Float64Array = new Float64Array(machines + 1);
  const later = points.map(({ probability, seconds }) => ({ probability, seconds: seconds / servers }));
  for (let n = 1; n <= machines; n++) {
    const entries = down[n - 1]! * rate * (machines - n + 1);
    if (n < servers || servers === machines) down.push((entries * mean) / n);
    else {
      if (n === servers)
        addPeriod(crossings, entries, tabulatePeriod(machines, n, rate, timeToFirstRepair(points, servers)));
      const period = n < machines ? tabulatePeriod(machines, n, rate, later) : undefined;
      // Each crossing upward is matched by a repair that leaves n machines down, and begins another period.
      const flow = period ? crossings[n]! / Math.max(period.staysAtStart, 1 / HUGE) : 0;
      if (period) addPeriod(crossings, flow, period);
      down.push(period ? flow / (rate * (machines - n)) : crossings[machines]!);
    }
    const latest = down[n]!;
    if (latest < NEGLIGIBLE * sum(down) && latest < down[n - 1]!) break;
    if (latest < HUGE) continue;
    down = down.map((probability) => probability / latest);
    crossings = crossings.map((flow) => flow / latest);
  }
  const total = sum(down);
  return down.map((probability) => probability / total);
}

/** What happens between two completed repairs while all crews are busy. */
interface Period {
  /** Per level n: the probability that the count exceeds n. At the last level: the mean seconds with all down. */
  readonly beyond: Float64Array;
  /** The probability that no machine fails. */
  readonly staysAtStart: number;
}

function addPeriod(crossings: Float64Array, rate: number, { beyond }: Period): void {
  for (let n = 0; n < crossings.length; n++) crossings[n]! += rate * beyond[n]!;
}

function tabulatePeriod(machines: number, start: number, rate: number, length: Quadrature): Period {
  reportStep();
  const up = machines - start;
  const beyond = new Float64Array(machines + 1);
  let staysAtStart = 0;
  for (const { probability, seconds } of length) {
    const failed = -expm1(-rate * seconds);
    const counts = listBinomialProbabilities(up, failed);
    staysAtStart += probability * counts[0]!;
    for (let more = counts.length - 1, tail = 0; more > 0; more--) {
      tail += counts[more]!;
      beyond[start + more - 1]! += probability * tail;
    }
    if (counts.length > up) beyond[machines]! += (probability * integrateAllFailed(up, failed, rate * seconds)) / rate;
  }
  return { beyond, staysAtStart };
}

/** Returns ∫₀ᵗ (1 − e⁻ˢ)ⁿ ds = Σ xⁱ/i over i > n, where x = 1 − e⁻ᵗ. */
function integrateAllFailed(n: number, x: number, t: number): number {
  const isSlow = x > 0.99;
  let power = 1;
  let head = 0;
  let tail = 0;
  for (let i = 1; i <= n || (!isSlow && power > NEGLIGIBLE * tail); i++) {
    power *= x;
    if (i <= n) head += power / i;
    else tail += power / i;
  }
  return isSlow ? Math.max(0, t - head) : tail;
}

/** Returns the time to the first completion among one new repair and `crews` − 1 that are under way. */
function timeToFirstRepair(repair: Quadrature, crews: number): Quadrature {
  if (crews === 1) return repair;
  const mean = sumBy(repair, ({ probability, seconds }) => probability * seconds);
  const hazardAt = (t: number): number => {
    const ended = sumBy(repair, ({ probability, seconds }) => (seconds > t ? 0 : probability));
    const elapsed = sumBy(repair, ({ probability, seconds }) => probability * Math.min(seconds, t)) / mean;
    return -log1p(-Math.min(1, ended)) - (crews - 1) * log1p(-Math.min(1, elapsed));
  };
  const longest = Math.max(...repair.map(({ seconds }) => seconds));
  const points = toQuadrature((hazard) => bisect([0, longest], (t) => hazardAt(t) >= hazard, { maxSteps: 40 }).high);
  // Its mean is known exactly.
  const scale = mean / crews / sumBy(points, ({ probability, seconds }) => probability * seconds);
  return points.map(({ probability, seconds }) => ({ probability, seconds: seconds * scale }));
}

/** Probabilities below this share of the largest are left out at the upper end of a binomial distribution. */
const BINOMIAL_TAIL = 1e-30;

/** Returns the probabilities of 0, 1, 2… successes in n trials. The list ends where they become negligible. */
export function listBinomialProbabilities(n: number, p: number): number[] {
  const mode = Math.min(n, Math.floor((n + 1) * p));
  const terms = new Array<number>(mode + 1).fill(1);
  for (let k = mode; k > 0; k--) terms[k - 1] = (terms[k]! * k * (1 - p)) / ((n - k + 1) * p);
  for (let k = mode; k < n && terms[k]! > BINOMIAL_TAIL; k++)
    terms.push((terms[k]! * (n - k) * p) / ((k + 1) * (1 - p)));
  const total = sum(terms);
  return terms.map((term) => term / total);
}
