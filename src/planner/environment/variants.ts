import { YEAR } from "../../input/units/time.js";
import { minBy } from "../../kernel/collections.js";
import { remembered } from "../../kernel/remembered.js";
import { budget } from "../../objectives/budget.js";
import type { Candidate } from "../candidates/candidates.js";
import { judge, only, priceOf, type Terms } from "../evaluation/judge.js";
import { cautious, type Gauge } from "../evaluation/measure.js";
import { findCluster } from "./cluster.js";
import { type PracticeSet, sumHours } from "./exposure.js";
import { tagPractices } from "./practices.js";

/*
 * Practices change the environment's outages but not the cluster. So a candidate set lists each cluster once, and
 * practices are chosen for it anew under any requirements. A cluster with its practices decided is a variant.
 */

/** Returns the annual cost of a set of practices. All copies of a candidate share one team. */
const pricePractices = ({ scenario }: Candidate, set: PracticeSet): number =>
  sumHours(set) * (scenario.prices.items.staffHour?.amount ?? 0);

const rememberVariants = remembered(
  (cluster: Candidate) =>
    remembered(
      (set: PracticeSet): Candidate => ({
        ...cluster,
        id: cluster.id + tagPractices(set.practices),
        practices: set.practices,
        infrastructure: cluster.infrastructure + pricePractices(cluster, set),
        exposure: { ...cluster.exposure!, adopted: set },
        cluster,
        ...(cluster.plain && { plain: withPractices(cluster.plain, set.practices) }),
      }),
    ),
  new WeakMap(),
);

/** Returns the variant of a candidate's cluster with these practices, omitting any that would not help it. */
export function withPractices(candidate: Candidate, practices: Candidate["practices"] = []): Candidate {
  const cluster = findCluster(candidate);
  if (!cluster.exposure) return cluster;
  const set = cluster.exposure.all.findLast((one) => one.practices.every((name) => practices.includes(name)))!;
  return rememberVariants(cluster)(set);
}

/**
 * Lists the variants of a cluster that could be the best under some requirements, cheapest first. Returns just the
 * candidate if there is nothing left to choose.
 */
export function listVariants(candidate: Candidate): Candidate[] {
  const { exposure, cluster } = candidate;
  return exposure && !cluster ? exposure.efficient.map(rememberVariants(candidate)) : [candidate];
}

/** Returns the annual cost of a variant if its cluster never fails. */
export const priceWithoutFailures = ({ infrastructure, exposure }: Candidate, { downtimeCost }: Terms): number =>
  infrastructure + (exposure ? exposure.adopted.paid * YEAR * downtimeCost : 0);

/** Returns the part of a variant's total cost that is due to its practices and to the environment's outages. */
export const priceEnvironment = (candidate: Candidate, terms: Terms): number =>
  priceWithoutFailures(candidate, terms) - findCluster(candidate).infrastructure;

/** Lists the variants within the budget, or the cheapest if none is. */
function listAffordableVariants(candidate: Candidate, { objectives }: Terms): Candidate[] {
  const { budget: limit } = objectives;
  return listVariants(candidate).filter(
    (one, i) => i === 0 || limit === undefined || budget.judge(limit, one).verdict === "met",
  );
}

/** Finds the affordable variant of a cluster with the least downtime. */
export const findStrongestVariant = (candidate: Candidate, terms: Terms): Candidate =>
  minBy(listAffordableVariants(candidate, terms), (one) => one.exposure!.adopted.unavailability);

/** Lists the affordable variants in which the environment alone does not violate the availability target. */
export const listPlausibleVariants = (candidate: Candidate, terms: Terms): Candidate[] =>
  listAffordableVariants(candidate, terms).filter(
    ({ exposure }) => !exposure || exposure.adopted.unavailability <= 1 - (terms.objectives.availability ?? 0),
  );

/**
 * Returns a lower bound on the total cost of a candidate with its chosen practices, without solving or simulating it.
 */
export function boundTotalCost(candidate: Candidate, terms: Terms): number {
  const plausible = listPlausibleVariants(candidate, terms);
  const variants = plausible.length > 0 ? plausible : [findStrongestVariant(candidate, terms)];
  return Math.min(...variants.map((one) => priceWithoutFailures(one, terms)));
}

/**
 * Chooses the practices for a cluster: those with the lowest total cost that meet the objectives that practices affect.
 * If none do, it returns the affordable variant with the least downtime, which shows how close the cluster can come.
 */
export function choosePractices(gauge: Gauge, candidate: Candidate, terms: Terms): Candidate {
  const affordable = listAffordableVariants(candidate, terms);
  if (affordable.length === 1) return affordable[0]!;
  const affected = (["availability", "deadline"] as const).map((name) => ({
    ...only(terms, name),
    dataLossCost: undefined,
  }));
  const isEnough = (one: Candidate): boolean => affected.every((alone) => judge(gauge, one, alone, "short").feasible);
  // A deadline requires a simulation for each variant, so the most available one is tried first.
  const strongest = findStrongestVariant(candidate, terms);
  if (!isEnough(strongest)) return strongest;
  return affordable
    .map((one) => ({ one, total: cautious(priceOf(one, gauge.measure(one), terms).total) }))
    .sort((a, b) => a.total - b.total)
    .find(({ one }) => isEnough(one))!.one;
}
