import type { DisruptionClass } from "../cluster/disruption/disruptionClass.js";
import type { DowntimePhase } from "../cluster/nodeRolesAndEventKinds.js";
import { YEAR } from "../input/units/timeConstants.js";
import { exp } from "../kernel/math/deterministicMath.js";
import { type Estimate, exactEstimate, scaleEstimate, shiftEstimate } from "../kernel/statistics/estimateArithmetic.js";
import type { SolverResultReader } from "./solverResultReader.js";

/** A cause of outages of the whole service that is independent of everything in a model. */
export interface IndependentOutageCause {
  readonly cause: string;
  readonly disruptionClass: DisruptionClass;
  /** Outages per second in steady state. */
  readonly rate: number;
  /** Share of the time in which the service is down for this cause. The shares of several causes add up. */
  readonly unavailability: number;
  /** Share of that time which passes before the outage is noticed, and the phase of the rest. */
  readonly undetectedShare: number;
  readonly recoveryPhase: DowntimePhase;
}

/**
 * Puts independent outages in series with a solved model: the service is up when both are. A chain with all of them
 * would have three times the states for each cause. Their own start-up transient, a few hours of a mission, is
 * neglected; the time to the first outage is not known.
 */
export function addOutagesInSeries(
  model: SolverResultReader,
  outages: readonly IndependentOutageCause[],
): SolverResultReader {
  if (outages.length === 0) return model;
  const down = outages.reduce((sum, outage) => sum + outage.unavailability, 0);
  const rate = outages.reduce((sum, outage) => sum + outage.rate, 0);
  const whileUp = (estimate: Estimate) => scaleEstimate(estimate, 1 - down);
  const modelUp = (reward: string) => 1 - (model.share(reward).mean ?? 0);
  const combine = (estimate: Estimate | null, added: number) => estimate && shiftEstimate(whileUp(estimate), added);
  return {
    ...model,
    share(...rewards) {
      const estimate = model.share(...rewards);
      if (rewards.includes("down") || rewards.includes("serviceDown")) return shiftEstimate(whileUp(estimate), down);
      return rewards.includes("degraded") ? whileUp(estimate) : estimate;
    },
    served: () => whileUp(model.served()),
    planned: () => whileUp(model.planned()),
    unplanned: () => shiftEstimate(whileUp(model.unplanned()), down * YEAR),
    causes(partition) {
      const causes = Object.fromEntries(
        Object.entries(model.causes(partition)).map(([name, interval]) => [name, whileUp(interval)]),
      );
      const charge = (name: string, share: number) => {
        if (share > 0) causes[name] = shiftEstimate(causes[name] ?? exactEstimate(0), share * YEAR);
      };
      for (const { cause, unavailability, undetectedShare, recoveryPhase } of outages) {
        charge(partition === "origin" ? cause : "detection", unavailability * undetectedShare);
        charge(partition === "origin" ? cause : recoveryPhase, unavailability * (1 - undetectedShare));
      }
      return causes;
    },
    frequency(event) {
      if (event !== "outages" && event !== "serviceOutages") return model.frequency(event);
      return shiftEstimate(
        whileUp(model.frequency(event)),
        rate * YEAR * modelUp(event === "outages" ? "down" : "serviceDown"),
      );
    },
    meanTimeToFirst: (event) => (event === "outages" ? null : model.meanTimeToFirst(event)),
    downtimeInMission: () => combine(model.downtimeInMission(), down * model.mission),
    countInMission: (event) =>
      event === "outages"
        ? combine(model.countInMission(event), rate * model.mission * modelUp("down"))
        : model.countInMission(event),
    probabilityInMission(event) {
      const chance = model.probabilityInMission(event);
      if (event !== "outages" || chance === null) return chance;
      const survival = exp((-rate / (1 - down)) * model.mission);
      return shiftEstimate(scaleEstimate(chance, survival), 1 - survival);
    },
  };
}
