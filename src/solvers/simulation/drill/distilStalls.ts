import type { Law } from "../../../kernel/distributions/law.js";
import { exp } from "../../../kernel/math/maths.js";
import type { Model } from "../../../kernel/model.js";
import { masterKey } from "../../../kernel/random/streams.js";
import { Simulation } from "../simulation.js";
import { INCIDENTS, lawOf } from "./distil.js";
import { type IncidentEnd, playIncident } from "./incident.js";

/** The two ways in which a short fault ends, each with its share of all; absent where none did. */
export interface DistilledStalls {
  readonly riddenOut?: { readonly share: number; readonly outage: Law };
  /** `recovery` and `left`, what is left of the fault, run from its detection. */
  readonly actedOn?: { readonly share: number; readonly detection: Law; readonly recovery: Law; readonly left: Law };
}

interface Played {
  readonly weight: number;
  readonly lasts: number;
  readonly detected: number;
  readonly over: number;
}

/** Lengths that stand for a law of them, equally far apart in its hazard: rare long ones decide about a timeout, down to 1 in 28,000. */
const LENGTHS = 256;
const HAZARD_STEP = 0.04;

/** Plays faults whose lengths follow a law, with a fixed seed, and divides them by whether the cluster acted. */
export function distilStalls(lengths: Law, incidentOf: (lasts: number) => Model, end: IncidentEnd): DistilledStalls {
  const kept: Played[] = [];
  const lost: Played[] = [];
  const shares = sharesOf(lengths);
  const each = Math.ceil(INCIDENTS / shares.size);
  for (const [lasts, share] of shares) {
    const simulation = new Simulation(incidentOf(lasts), masterKey("stalls"));
    for (let i = 0; i < each; i++) {
      const incident = playIncident(simulation, kept.length + lost.length, end);
      // Where nobody can take over, the service is back with its node.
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

/** Lengths, and the probability that each stands for. */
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

/** The law of a time, in which each incident stands as often as its weight says. */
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
