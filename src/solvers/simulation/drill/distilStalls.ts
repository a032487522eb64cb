import type { Law } from "../../../kernel/distributions/law.js";
import { exp } from "../../../kernel/math/maths.js";
import type { Model } from "../../../kernel/model.js";
import { masterKey } from "../../../kernel/random/streams.js";
import { Simulation } from "../simulation.js";
import { INCIDENTS, lawOf } from "./distil.js";
import { type IncidentEnd, playIncident } from "./incident.js";

/** The two ways in which a transient fault can end, each with its probability; absent if it never occurred. */
export interface DistilledStalls {
  readonly riddenOut?: { readonly share: number; readonly outage: Law };
  /** The cluster reacted. `recovery` and `left` (the fault's remaining duration) are measured from detection. */
  readonly actedOn?: { readonly share: number; readonly detection: Law; readonly recovery: Law; readonly left: Law };
}

interface Played {
  readonly weight: number;
  readonly lasts: number;
  readonly detected: number;
  readonly over: number;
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
export function distilStalls(lengths: Law, incidentOf: (lasts: number) => Model, end: IncidentEnd): DistilledStalls {
  const kept: Played[] = [];
  const lost: Played[] = [];
  const shares = sharesOf(lengths);
  const each = Math.ceil(INCIDENTS / shares.size);
  for (const [lasts, share] of shares) {
    const simulation = new Simulation(incidentOf(lasts), masterKey("stalls"));
    for (let i = 0; i < each; i++) {
      const incident = playIncident(simulation, kept.length + lost.length, end);
      // If no node can take over, the service returns when its node does.
      const isStuck = Number.isNaN(incident[end]);
      const played = {
        weight: share / each,
        lasts,
        detected: incident.detected,
        over: isStuck ? lasts : incident[end],
      };
      (incident.kept || isStuck ? kept : lost).push(played);
    }
  }
  return {
    ...(kept.length > 0 && { riddenOut: { share: weightOf(kept), outage: weighted(kept, ({ over }) => over) } }),
    ...(lost.length > 0 && {
      actedOn: {
        share: weightOf(lost),
        detection: weighted(lost, ({ detected }) => detected),
        recovery: weighted(lost, ({ detected, over }) => Math.max(0, over - detected)),
        left: weighted(lost, ({ detected, lasts }) => Math.max(0, lasts - detected)),
      },
    }),
  };
}

/** Returns representative durations and the probability that each stands for. */
function sharesOf(lengths: Law): Map<number, number> {
  const beyond = (step: number) => (step < LENGTHS ? exp(-step * HAZARD_STEP) : 0);
  const shares = new Map<number, number>();
  for (let step = 0; step < LENGTHS; step++) {
    const lasts = lengths.inverseHazard((step + 0.5) * HAZARD_STEP);
    shares.set(lasts, (shares.get(lasts) ?? 0) + beyond(step) - beyond(step + 1));
  }
  return shares;
}

const weightOf = (played: readonly Played[]): number => played.reduce((sum, { weight }) => sum + weight, 0);

/** Returns the empirical distribution of a time, with each trial repeated in proportion to its weight. */
function weighted(played: readonly Played[], timeOf: (one: Played) => number): Law {
  const whole = weightOf(played);
  const times: number[] = [];
  let below = 0;
  for (const one of played.toSorted((a, b) => timeOf(a) - timeOf(b))) {
    below += one.weight / whole;
    while (times.length + 0.5 < below * INCIDENTS) times.push(timeOf(one));
  }
  return lawOf(times);
}
