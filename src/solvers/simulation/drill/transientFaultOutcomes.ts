import type { Distribution } from "../../../kernel/distributions/distribution.js";
import { exp } from "../../../kernel/math/deterministicMath.js";
import { deriveRngKeyFromSeed } from "../../../kernel/random/namedStreams.js";
import type { Model } from "../../../kernel/stochasticModel.js";
import { StepwiseSimulation } from "../stepwiseSimulation.js";
import { empiricalOrConstantFromSample, FAILOVER_TIMING_SAMPLE_SIZE } from "./failoverTimeDistributions.js";
import { type IncidentEndCriterion, simulateFailoverIncident } from "./simulateFailoverIncident.js";

/** The two ways in which a transient fault can end, each with its probability; absent if it never occurred. */
export interface TransientFaultOutcomes {
  readonly riddenOut?: { readonly share: number; readonly outage: Distribution };
  /** The cluster reacted. `recovery` and `left` (the fault's remaining duration) are measured from detection. */
  readonly actedOn?: {
    readonly share: number;
    readonly detection: Distribution;
    readonly recovery: Distribution;
    readonly left: Distribution;
  };
}

interface StallTrial {
  readonly weight: number;
  readonly duration: number;
  readonly detected: number;
  readonly ended: number;
}

/**
 * Number of durations that represent a distribution. They are evenly spaced in cumulative hazard, down to a probability
 * of 1 in 28,000, because the rare long ones decide whether a timeout fires.
 */
const LENGTHS = 256;
const HAZARD_STEP = 0.04;

/**
 * Simulates transient faults whose durations follow a distribution, with a fixed seed, and splits them by whether the
 * cluster reacted.
 */
export function simulateTransientFaultOutcomes(
  lengths: Distribution,
  createIncident: (duration: number) => Model,
  end: IncidentEndCriterion,
): TransientFaultOutcomes {
  const kept: StallTrial[] = [];
  const lost: StallTrial[] = [];
  const shares = discretize(lengths);
  const trialsEach = Math.ceil(FAILOVER_TIMING_SAMPLE_SIZE / shares.size);
  for (const [duration, share] of shares) {
    const simulation = new StepwiseSimulation(createIncident(duration), deriveRngKeyFromSeed("stalls"));
    for (let i = 0; i < trialsEach; i++) {
      const incident = simulateFailoverIncident(simulation, kept.length + lost.length, end);
      // If no node can take over, the service returns when its node does.
      const isStuck = Number.isNaN(incident[end]);
      const trial = {
        weight: share / trialsEach,
        duration,
        detected: incident.detected,
        ended: isStuck ? duration : incident[end],
      };
      (incident.kept || isStuck ? kept : lost).push(trial);
    }
  }
  return {
    ...(kept.length > 0 && {
      riddenOut: { share: totalWeight(kept), outage: weightedDistribution(kept, ({ ended }) => ended) },
    }),
    ...(lost.length > 0 && {
      actedOn: {
        share: totalWeight(lost),
        detection: weightedDistribution(lost, ({ detected }) => detected),
        recovery: weightedDistribution(lost, ({ detected, ended }) => Math.max(0, ended - detected)),
        left: weightedDistribution(lost, ({ detected, duration }) => Math.max(0, duration - detected)),
      },
    }),
  };
}

/** Returns representative durations and the probability that each stands for. */
function discretize(lengths: Distribution): Map<number, number> {
  const tail = (step: number) => (step < LENGTHS ? exp(-step * HAZARD_STEP) : 0);
  const shares = new Map<number, number>();
  for (let step = 0; step < LENGTHS; step++) {
    const duration = lengths.inverseHazard((step + 0.5) * HAZARD_STEP);
    shares.set(duration, (shares.get(duration) ?? 0) + tail(step) - tail(step + 1));
  }
  return shares;
}

const totalWeight = (trials: readonly StallTrial[]): number => trials.reduce((sum, { weight }) => sum + weight, 0);

/** Returns the empirical distribution of a time, with each trial repeated in proportion to its weight. */
function weightedDistribution(trials: readonly StallTrial[], getTime: (trial: StallTrial) => number): Distribution {
  const total = totalWeight(trials);
  const times: number[] = [];
  let below = 0;
  for (const trial of trials.toSorted((a, b) => getTime(a) - getTime(b))) {
    below += trial.weight / total;
    while (times.length + 0.5 < below * FAILOVER_TIMING_SAMPLE_SIZE) times.push(getTime(trial));
  }
  return empiricalOrConstantFromSample(times);
}
