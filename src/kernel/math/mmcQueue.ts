import { bisect } from "./bisection.js";
import { exp, log1p } from "./deterministicMath.js";

/**
 * The Erlang C formula: the probability that an arrival at an M/M/c queue has to wait, C = c·B / (c − a·(1 − B)). B is
 * the Erlang B blocking probability, from the recursion B(0) = 1, B(k) = a·B(k−1) / (k + a·B(k−1)), which is stable for
 * any c. `servers` is the integer c ≥ 1; `load` is a = λ/μ ≥ 0 in erlangs. For a ≥ c there is no steady state and the
 * result is 1. Source of the formula: documentation of the GNU Octave package "queueing", erlangc and erlangb.
 */
export function erlangC(servers: number, load: number): number {
  if (load >= servers) return 1;
  let blocked = 1;
  for (let k = 1; k <= servers; k++) blocked = (load * blocked) / (k + load * blocked);
  return (servers * blocked) / (servers - load * (1 - blocked));
}

/** The distribution of a request's time from arrival to response, in seconds. */
export interface SojournTimeDistribution {
  readonly mean: number;
  /** Returns the probability that a request takes longer than t. */
  tail(t: number): number;
}

/**
 * Rates whose relative difference is smaller than this are moved apart, so that dividing by their difference is safe.
 */
const MIN_RATE_GAP = 1e-6;

/**
 * Returns the steady-state sojourn time in an M/M/c queue: an Exp(μ) service time, preceded with probability C by a
 * wait. The wait is Exp(cμ − λ), because an arrival that finds all servers busy sees a geometric number ahead of it.
 * The sum has the tail e^(−μt) + C·μ·(e^(−μt) − e^(−rt)) / (r − μ), with r = cμ − λ. `arrivals` (λ) and `service` (μ,
 * of one server) are per second; requires λ < cμ.
 */
export function mmcSojournTime(servers: number, service: number, arrivals: number): SojournTimeDistribution {
  return toSojournTime(service, erlangC(servers, arrivals / service), servers * service - arrivals);
}

/**
 * Returns the steady-state sojourn time at one of `queues` equal M/M/c queues that take turns at Poisson `arrivals`
 * (round-robin). Each sees Erlang gaps, so it is a GI/M/c queue: the wait is Exp(cμ(1 − σ)), where σ = A*(cμ(1 − σ))
 * and A* is the Laplace transform of a gap. The probability of waiting is that of Takács's solution.
 */
export function roundRobinSojournTime(
  queues: number,
  servers: number,
  service: number,
  arrivals: number,
): SojournTimeDistribution {
  const transform = (s: number) => exp(-queues * log1p(s / arrivals));
  const { low: sigma } = bisect([0, 1], (x) => transform(servers * service * (1 - x)) < x, { maxSteps: 50 });
  let sum = 0;
  let term = 1;
  for (let j = 1; j <= servers && sum < Number.POSITIVE_INFINITY; j++) {
    const gamma = transform(j * service);
    const denominator = servers * (1 - sigma) - j;
    term *= (((servers - j + 1) / j) * (1 - gamma)) / gamma;
    sum += (term / (1 - gamma)) * (Math.abs(denominator) < 1e-9 ? 1 : (servers * (1 - gamma) - j) / denominator);
  }
  return toSojournTime(service, 1 / (1 + (1 - sigma) * sum), servers * service * (1 - sigma));
}

/** Adds an Exp(`service`) time to an Exp(`gap`) wait that occurs with the probability `wait`. */
function toSojournTime(service: number, wait: number, gap: number): SojournTimeDistribution {
  const drain = Math.abs(gap / service - 1) < MIN_RATE_GAP ? service * (1 + MIN_RATE_GAP) : gap;
  const factor = (wait * service) / (drain - service);
  const tail = (t: number): number => {
    if (t <= 0) return 1;
    const served = exp(-service * t);
    return factor === 0 ? served : served + factor * (served - exp(-drain * t));
  };

  return { mean: 1 / service + (wait === 0 ? 0 : wait / gap), tail };
}
