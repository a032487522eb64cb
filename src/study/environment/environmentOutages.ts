import type { DisruptionSpec } from "../../cluster/disruption/serviceWideDisruptionSpec.js";
import { sumDistributions } from "../../kernel/distributions/composite/convolution.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import type { IndependentOutageCause } from "../../metrics/addOutagesInSeries.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";

export interface UnavailabilityByCause {
  readonly cause: string;
  readonly unavailability: number;
}

/** One cause of outages in an environment. Each outage takes down every service of the cluster. */
export interface HostingEnvironmentOutage extends IndependentOutageCause {
  /** The time from the start of an outage to its end. */
  readonly duration: Distribution;
  /** True if the outage is part of the model, so that results already include it. */
  readonly isModeled: boolean;
}

/**
 * Lists the outages of a scenario's environment in closed form, including the releases of `changes:`. Each cause is an
 * alternating renewal process, independent of the others and of the cluster. It is up for the share 1 / (1 + ρ) of the
 * time, where ρ is its mean duration over its mean interval. Downtime in which causes overlap is divided among them, so
 * that the shares add up.
 */
export function listEnvironmentOutages({
  environment,
}: {
  readonly environment: Readonly<Record<"modeledOutages" | "otherOutages", readonly DisruptionSpec[]>>;
}): HostingEnvironmentOutage[] {
  const specs = [...environment.modeledOutages, ...environment.otherOutages];
  const arrivals = ({ every, stops = 0 }: DisruptionSpec) => (1 - stops) / every.mean;
  const load = (spec: DisruptionSpec) => arrivals(spec) * (spec.found.mean + spec.mended.mean);
  const up = specs.reduce((product, spec) => product / (1 + load(spec)), 1);
  const totalLoad = specs.reduce((sum, spec) => sum + load(spec), 0);
  return specs.flatMap((spec, i) => {
    if (!(load(spec) > 0)) return [];
    let duration: Distribution | undefined;
    return {
      cause: spec.origin,
      disruptionClass: spec.disruption,
      rate: arrivals(spec) * up,
      // A sum of distributions is tabulated when it is built, and most callers need only the mean.
      get duration(): Distribution {
        duration ??= sumDistributions([spec.found, spec.mended]);
        return duration;
      },
      unavailability: ((1 - up) * load(spec)) / totalLoad,
      undetectedShare: spec.found.mean / (spec.found.mean + spec.mended.mean),
      recoveryPhase: spec.mending,
      isModeled: i < environment.modeledOutages.length,
    };
  });
}

/**
 * Lists the environment's outages that are part of a scenario's model, without those that only the production forecast
 * adds.
 */
export const listModeledEnvironmentOutages = ({
  environment,
}: Pick<Scenario, "environment">): HostingEnvironmentOutage[] =>
  listEnvironmentOutages({ environment: { ...environment, otherOutages: [] } });

/** Returns the share of time in which any of these outages keeps the service down. */
export const combineOutageUnavailability = (outages: readonly { readonly unavailability: number }[]): number =>
  outages.reduce((sum, { unavailability }) => sum + unavailability, 0);

/** Returns the unavailability of two independent components in series. */
export const combineUnavailability = (first: number, second: number): number => first + second - first * second;
