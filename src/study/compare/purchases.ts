import { isClusterModel } from "../../cluster/model.js";
import { YEAR } from "../../input/units/time.js";
import { exp, expm1, log1p } from "../../kernel/math/maths.js";
import type { Model } from "../../kernel/model.js";
import { plus, times } from "../../kernel/statistics/estimates.js";
import type { Purchase } from "../../results/comparison.js";
import type { Estimate, Result } from "../../results/result.js";
import type { Question } from "../answer.js";
import type { EnvironmentOutage } from "../forecast/environmentOutages.js";

/** How often one design is bought: as many copies as carry the same work as the others, or as the nodes asked for buy. */
export interface Bought {
  /** Index of the design. */
  readonly design: number;
  readonly copies: number;
  /** Services' worth of work that one copy carries. */
  readonly each: number;
  readonly alternative: boolean;
}

/** The work that all are compared for, in services, and what is bought for it. */
export interface SameWork {
  readonly services: number;
  /** Why so many, in words: "what n+1 of 6 nodes carries". */
  readonly because: string;
  readonly bought: readonly Bought[];
}

/** Every design as often as it takes to carry what the one that carries most does. */
export function asOftenAsItTakes(contenders: readonly Question[]): SameWork {
  const services = Math.max(...contenders.map(({ design }) => design.model.services.count));
  return {
    services,
    because: "what the largest of them carries",
    bought: contenders.map((one, design) => ({ design, ...copiesFor(services, one), alternative: false })),
  };
}

/**
 * How many copies carry so many services, and how many one of them does. Services of their own have a node each; nodes that carry
 * one service together, of which k are needed, do the work of k; where the demand is stated, one copy is sized for all of it.
 */
export function copiesFor(
  services: number,
  { scenario, design: { model } }: Question,
): Pick<Bought, "copies" | "each"> {
  const needed = scenario.spec.load ? services : neededNodes(model);
  const each = model.services.marked ? model.services.count : Math.min(services, needed);
  return { copies: Math.ceil(services / each), each };
}

const neededNodes = (model: Model): number => (isClusterModel(model) ? model.cluster.plant.need : 1);

/** What a number of copies of a design comes to. They share nothing but the `shared` outages of a modeled environment. */
export function purchaseOf(
  { design, copies, each, alternative }: Bought,
  results: readonly Result[],
  shared: readonly EnvironmentOutage[] = [],
): Purchase {
  const result = results[design]!;
  const { cost } = result;
  const infrastructure = copies * cost.infrastructure;
  return {
    design,
    copies,
    alternative,
    nodes: copies * result.nodes,
    services: copies * each,
    allUp:
      shared.length > 0 && result.forecast?.isModeled
        ? combineInEnvironment(result, copies, shared)
        : allUpAtOnce(result, copies),
    // One of five services down costs a fifth of all of them down, so the cost of outages does not depend on the copies.
    cost: {
      infrastructure,
      outage: cost.outage,
      total: cost.total && plus(cost.total, infrastructure - cost.infrastructure),
      currency: cost.currency,
    },
  };
}

/**
 * Copies in series: down when any of them is. U = 1 − (1 − u)^c, and as often as one goes down while the others are up,
 * f = c·f₁·(1 − u)^(c−1). Source: M. Rausand and A. Høyland, System Reliability Theory, 2nd ed., Wiley 2004, section 9.5 (the
 * frequency of system failure by Birnbaum's measure); for a copy's own u and f see `Result`.
 */
function allUpAtOnce({ unavailability, outagesPerYear }: Result, copies: number): Purchase["allUp"] {
  const inSeries = (u: number) => -expm1(copies * log1p(-u));
  const all = through(unavailability, inSeries);
  const othersUp = (u: number) => exp((copies - 1) * log1p(-Math.min(u, 1)));
  const frequency = (f: number, u: number) => (f === 0 ? 0 : copies * f * othersUp(u));
  const { mean, low, high, level } = outagesPerYear;
  return {
    unavailability: all,
    downtimePerYear: times(all, YEAR),
    outagesPerYear: {
      mean: mean === null ? null : frequency(mean, unavailability.mean ?? unavailability.high),
      low: frequency(low, unavailability.high),
      high: frequency(high, unavailability.low),
      level,
    },
  };
}

/** Copies in series in one environment: the first has all of its outages, and each further one adds only its own. */
function combineInEnvironment(
  { unavailability, outagesPerYear, perService, forecast }: Result,
  copies: number,
  shared: readonly EnvironmentOutage[],
): Purchase["allUp"] {
  const ownCauses = forecast!.causes.filter(({ cause }) => !shared.some((outage) => outage.cause === cause));
  const own = (perService.services * ownCauses.reduce((sum, one) => sum + one.downtimePerYear, 0)) / YEAR;
  const othersUp = copies === 1 ? 1 : exp((copies - 1) * log1p(-Math.min(own, 1)));
  const sharedPerYear = YEAR * shared.reduce((sum, { rate }) => sum + rate, 0);
  const all = through(unavailability, (u) => u + (1 - u) * (1 - othersUp));
  const frequency = (f: number) => (copies === 1 ? f : othersUp * (f + (copies - 1) * Math.max(0, f - sharedPerYear)));
  const { mean, low, high, level } = outagesPerYear;
  return {
    unavailability: all,
    downtimePerYear: times(all, YEAR),
    outagesPerYear: { mean: mean === null ? null : frequency(mean), low: frequency(low), high: frequency(high), level },
  };
}

function through({ mean, low, high, level }: Estimate, f: (x: number) => number): Estimate {
  return { mean: mean === null ? null : f(mean), low: f(low), high: f(Math.min(high, 1)), level };
}
