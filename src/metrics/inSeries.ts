import type { DisruptionClass } from "../cluster/disruption/disruptionClass.js";
import type { Phase } from "../cluster/vocabulary.js";
import { YEAR } from "../input/units/time.js";
import { exp } from "../kernel/math/maths.js";
import { type Estimate, exactly, plus, times } from "../kernel/statistics/estimates.js";
import type { Reader } from "./reader.js";

/** A cause of outages of the whole service that is independent of everything in a model. */
export interface IndependentOutage {
  readonly cause: string;
  readonly disruptionClass: DisruptionClass;
  /** Outages per second in steady state. */
  readonly rate: number;
  /** Share of the time in which the service is down for this cause. The shares of several causes add up. */
  readonly unavailability: number;
  /** Share of that time which passes before the outage is noticed, and the phase of the rest. */
  readonly undetectedShare: number;
  readonly recoveryPhase: Phase;
}

/**
 * Puts independent outages in series with a solved model: the service is up when both are. A chain with all of them would have three times
 * the states for each cause. Their own start-up transient, a few hours of a mission, is neglected; the time to the first outage is not known.
 */
export function putInSeries(model: Reader, outages: readonly IndependentOutage[]): Reader {
  if (outages.length === 0) return model;
  const down = outages.reduce((sum, one) => sum + one.unavailability, 0);
  const rate = outages.reduce((sum, one) => sum + one.rate, 0);
  const whileUp = (figure: Estimate) => times(figure, 1 - down);
  const modelUp = (level: string) => 1 - (model.share(level).mean ?? 0);
  const combine = (figure: Estimate | null, added: number) => figure && plus(whileUp(figure), added);
  return {
    ...model,
    share(...levels) {
      const figure = model.share(...levels);
      if (levels.includes("down") || levels.includes("serviceDown")) return plus(whileUp(figure), down);
      return levels.includes("degraded") ? whileUp(figure) : figure;
    },
    served: () => whileUp(model.served()),
    planned: () => whileUp(model.planned()),
    unplanned: () => plus(whileUp(model.unplanned()), down * YEAR),
    causes(partition) {
      const causes = Object.fromEntries(
        Object.entries(model.causes(partition)).map(([name, one]) => [name, whileUp(one)]),
      );
      const charge = (name: string, share: number) => {
        if (share > 0) causes[name] = plus(causes[name] ?? exactly(0), share * YEAR);
      };
      for (const { cause, unavailability, undetectedShare, recoveryPhase } of outages) {
        charge(partition === "origin" ? cause : "detection", unavailability * undetectedShare);
        charge(partition === "origin" ? cause : recoveryPhase, unavailability * (1 - undetectedShare));
      }
      return causes;
    },
    often(event) {
      if (event !== "outages" && event !== "serviceOutages") return model.often(event);
      return plus(whileUp(model.often(event)), rate * YEAR * modelUp(event === "outages" ? "down" : "serviceDown"));
    },
    first: (event) => (event === "outages" ? null : model.first(event)),
    downInMission: () => combine(model.downInMission(), down * model.mission),
    timesInMission: (event) =>
      event === "outages"
        ? combine(model.timesInMission(event), rate * model.mission * modelUp("down"))
        : model.timesInMission(event),
    chanceInMission(event) {
      const chance = model.chanceInMission(event);
      if (event !== "outages" || chance === null) return chance;
      const spared = exp((-rate / (1 - down)) * model.mission);
      return plus(times(chance, spared), 1 - spared);
    },
  };
}
