// The joint choice for several applications, in terms that know neither designs nor price lists.

import { YEAR } from "../../input/units/timeConstants.js";
import { sum, sumBy } from "../../kernel/collections.js";
import type { CostRise } from "../../scenario/prices/outagePrice.js";
import type { Outage } from "../../study/cost/outageLengths.js";
import { priceCommonRises, priceOwnRises } from "./risingCosts.js";

/** One way for an application to come back from a lost site. Its times are in seconds, as if it were the only application. */
export interface Recovery {
  /** Ranks what it needs of the shared infrastructure. At 0, it needs no prepared place. */
  readonly level: number;
  readonly meanTime: number;
  /** The time that an RTO limits. */
  readonly requiredTime: number;
  /** The mean time that it takes once the applications that it depends on are back. */
  readonly startTime: number;
  /** True if a plan may have it only while no application has a higher level. */
  readonly isAllOrNone?: boolean;
}

/** One protection of an application: a local design with a recovery. Amounts are per year. */
export interface Option {
  /** Options with the same recovery share this object. */
  readonly recovery: Recovery;
  /** Without what the applications share. */
  readonly cost: number;
  /** The share of time in which its own failures stop it. */
  readonly ownDowntime: number;
  /** Lists the outages behind that share. */
  readonly listOwnOutages?: (() => readonly Outage[]) | undefined;
  /** The same share for each cause that hits all applications at once, such as the network. */
  readonly commonDowntime: readonly number[];
  /** The expected cost of the writes that it loses. */
  readonly dataCost: number;
}

/** An application. In a list, it follows those that it depends on. */
interface Application {
  /** The cost of a second of its downtime. */
  readonly price: number;
  /** How that cost changes as an outage goes on; undefined if it does not. */
  readonly rises?: readonly CostRise[] | undefined;
  /** The indices of those that it depends on: directly, and also through others. */
  readonly after: readonly number[];
  readonly awaited: ReadonlySet<number>;
}

/** An option for each application. */
export type Plan<Choice extends Option> = readonly Choice[];

/** For each application, the seconds by which it must be back after a lost site; undefined if there is no limit. */
export type Deadlines = readonly (number | undefined)[];

/** The simulated recovery of all applications from a lost site. */
export interface JointRecovery {
  readonly meanTimes: readonly number[];
  /** The mean cost of each outage beyond its first rate. */
  readonly meanRises?: readonly number[];
  readonly isInTime: boolean;
  /** False if a better order of the restores may exist. */
  readonly isExact: boolean;
  listRequiredTimes(): readonly number[];
}

/** The applications of a site, with one place of recovery and one way to decide on a recovery. */
export interface Portfolio<Choice extends Option> {
  readonly applications: readonly Application[];
  /** For each common cause, its outages without any protection. */
  readonly commonOutages: readonly (readonly Outage[])[];
  readonly sitesLostPerYear: number;
  /**
   * Prices what the applications share. Deciding on a further application never lowers it.
   * @param level a level that at least one application will have.
   */
  priceShared(decided: readonly (Choice | undefined)[], level: number): number;
  /** Estimates the seconds that each application waits for the restores and the people that others take. */
  estimateWaits(plan: Plan<Choice>): Float64Array;
  /** Simulates the loss of the site. A faster recovery of one application delays no other. */
  recover(plan: Plan<Choice>, deadlines: Deadlines): JointRecovery;
  /** Counts the applications of all recoveries that it has simulated so far. */
  countSimulated(): number;
}

/** A portfolio with the options that meet some targets, and the deadlines that follow from them. */
export interface Problem<Choice extends Option> {
  readonly portfolio: Portfolio<Choice>;
  readonly options: readonly (readonly Choice[])[];
  readonly deadlines: Deadlines;
}

/** The expected loss of a year, by its cause. */
export interface Losses {
  readonly servers: number;
  readonly environment: number;
  readonly lostSite: number;
  readonly lostWrites: number;
}

/** A plan with its yearly cost and loss. */
export interface MeasuredPlan<Choice extends Option> {
  readonly problem: Problem<Choice>;
  readonly plan: Plan<Choice>;
  readonly cost: number;
  readonly losses: Losses;
  /** The sum of `losses`. */
  readonly loss: number;
  readonly recovery: JointRecovery;
}

/**
 * Finds the expected seconds of a year in which an application, or anything that it depends on, is down. Their own failures are
 * independent. A common cause hits all at once, so it lasts as long as for the one that it stops longest.
 */
export function findDowntime<Choice extends Option>(
  { problem, plan, recovery }: Pick<MeasuredPlan<Choice>, "problem" | "plan" | "recovery">,
  application: number,
): Omit<Losses, "lostWrites"> {
  const { applications, sitesLostPerYear } = problem.portfolio;
  const needed = [application, ...applications[application]!.awaited].map((one) => plan[one]!);
  const findLongest = (cause: number): number => Math.max(...needed.map((one) => one.commonDowntime[cause]!));
  return {
    servers: YEAR * (1 - needed.reduce((up, { ownDowntime }) => up * (1 - ownDowntime), 1)),
    environment: YEAR * sumBy(needed[0]!.commonDowntime, (_, cause) => findLongest(cause)),
    lostSite: sitesLostPerYear * recovery.meanTimes[application]!,
  };
}

/** Prices the outages of one application, with what they cost beyond its first rate. */
export function priceOutages<Choice extends Option>(
  measured: Pick<MeasuredPlan<Choice>, "problem" | "plan" | "recovery">,
  application: number,
): Omit<Losses, "lostWrites"> {
  const { problem, plan, recovery } = measured;
  const { applications, commonOutages, sitesLostPerYear } = problem.portfolio;
  const { price, rises, awaited } = applications[application]!;
  if (price === 0) return { servers: 0, environment: 0, lostSite: 0 };
  const { servers, environment, lostSite } = findDowntime(measured, application);
  if (!rises) return { servers: price * servers, environment: price * environment, lostSite: price * lostSite };
  const needed = [application, ...awaited].map((one) => plan[one]!);
  const ofCause = (_: unknown, cause: number): number =>
    priceCommonRises(rises, commonOutages[cause]!, Math.max(...needed.map((one) => one.commonDowntime[cause]!)));
  return {
    servers: Math.max(0, price * servers + sumBy(needed, (option) => priceOwnRises(rises, option))),
    environment: price * environment + sumBy(commonOutages, ofCause),
    lostSite: price * lostSite + sitesLostPerYear * recovery.meanRises![application]!,
  };
}

/** Prices a plan, and its expected loss. */
export function measurePlan<Choice extends Option>(problem: Problem<Choice>, plan: Plan<Choice>): MeasuredPlan<Choice> {
  const { priceShared, recover } = problem.portfolio;
  const recovery = recover(plan, problem.deadlines);
  const priced = plan.map((_, i) => priceOutages({ problem, plan, recovery }, i));
  const losses = {
    servers: sumBy(priced, ({ servers }) => servers),
    environment: sumBy(priced, ({ environment }) => environment),
    lostSite: sumBy(priced, ({ lostSite }) => lostSite),
    lostWrites: sumBy(plan, ({ dataCost }) => dataCost),
  };
  const cost = priceShared(plan, 0) + sumBy(plan, (option) => option.cost);
  return { problem, plan, cost, losses, loss: sum(Object.values(losses)), recovery };
}

/** Returns the plan that brings each application back soonest after a lost site. */
export const listFastest = <Choice extends Option>(options: Problem<Choice>["options"]): Choice[] =>
  options.map((own) =>
    own.reduce((best, next) => (next.recovery.requiredTime < best.recovery.requiredTime ? next : best)),
  );
