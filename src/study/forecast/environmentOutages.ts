import type { DisruptionClass } from "../../cluster/disruption/disruptionClass.js";
import type { DisruptionSpec } from "../../cluster/disruption/disruptionSpec.js";
import type { Law } from "../../kernel/law.js";
import { inTurn } from "../../kernel/laws/made/sum.js";
import type { Scenario } from "../../scenario/scenario.js";

/** One cause of outages in an environment. Each outage takes down every service of the cluster. */
export interface EnvironmentOutage {
  readonly cause: string;
  readonly disruptionClass: DisruptionClass;
  /** Outages per second in the long run, without those that a canary or another practice stops. */
  readonly rate: number;
  /** From the start of an outage to its end. */
  readonly duration: Law;
  /** Share of the time in which the service is down for this cause. */
  readonly unavailability: number;
  /** True if the model has it, so that results include it already. */
  readonly isModeled: boolean;
}

/**
 * Lists the outages of a scenario's environment, the releases of `changes:` included, with their long-run rates in closed form. They are
 * independent of the cluster and happen one at a time, so they form a loss system with one server: a cause with the load ρ = mean duration /
 * mean interval has the share ρ / (1 + Σρ) of the time, whatever the distribution of its durations (Erlang's loss formula).
 */
export function listEnvironmentOutages({ environment }: Pick<Scenario, "environment">): EnvironmentOutage[] {
  const specs = [...environment.modeledOutages, ...environment.otherOutages];
  const arrivals = ({ every, stops = 0 }: DisruptionSpec) => (1 - stops) / every.mean;
  const load = specs.reduce((sum, spec) => sum + arrivals(spec) * (spec.found.mean + spec.mended.mean), 0);
  return specs.flatMap((spec, i) => {
    const rate = arrivals(spec) / (1 + load);
    if (rate === 0) return [];
    let duration: Law | undefined;
    return {
      cause: spec.origin,
      disruptionClass: spec.disruption,
      rate,
      // A sum of distributions is tabulated when it is built, and most callers need only the mean.
      get duration(): Law {
        duration ??= inTurn([spec.found, spec.mended]);
        return duration;
      },
      unavailability: rate * (spec.found.mean + spec.mended.mean),
      isModeled: i < environment.modeledOutages.length,
    };
  });
}

/** The share of the time in which any of these outages has the service down. */
export const sumUnavailability = (outages: readonly EnvironmentOutage[]): number =>
  outages.reduce((sum, { unavailability }) => sum + unavailability, 0);
