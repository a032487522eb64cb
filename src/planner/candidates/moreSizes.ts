import { architectureNamed } from "../../architectures/registry.js";
import { YEAR } from "../../input/units/time.js";
import { groupBy } from "../../kernel/collections.js";
import { priceNode } from "../../study/cost.js";
import { findCluster } from "../environment/cluster.js";
import { boundTotalCost, priceWithoutFailures } from "../environment/variants.js";
import { type Judgement, misfits, priceOf, type Terms } from "../evaluation/judge.js";
import { cautious, secondsDown } from "../evaluation/measure.js";
import { type Asked, MAX_NODES } from "../question.js";
import { isPairOfSites } from "./barred.js";
import { type Candidate, contractsFor, purchasesOf } from "./candidates.js";
import { afterALoss, isWorth } from "./sizes.js";

/**
 * Finds the sizes that are still worth evaluating. For each design and repair contract it searches around the best size
 * so far: upward while another node could save more than it costs or could meet a missed objective, and downward into a
 * gap between sampled sizes. Gaps are bisected, and beyond the largest size the number of spares is doubled. Returns an
 * empty list when the search is complete.
 * @param considered every candidate so far, assessed or not.
 * @param assessed the assessments, lowest total cost first.
 */
export function findMoreSizes(
  asked: Asked,
  considered: readonly Candidate[],
  judged: readonly Judgement[],
  terms: Terms,
): Candidate[] {
  if (asked.question.overrides?.nodes !== undefined) return [];
  const best = judged.find(({ feasible }) => feasible);
  const toBeat = best ? totalCost(best, terms) : Number.POSITIVE_INFINITY;
  const family = ({ architecture, repairContract }: Candidate): string => `${architecture} ${repairContract}`;
  return [...groupBy(judged, ({ candidate }) => family(candidate))].flatMap(([name, members]) => {
    const leader = findLeader(members, terms);
    if (!leader) return [];
    const { candidate } = leader;
    const architecture = architectureNamed(candidate.architecture)!;
    if (isPairOfSites(asked, architecture)) return [];
    const sizes = considered.filter((one) => family(one) === name).map(({ nodes }) => nodes);
    const step = architecture.majorityDecides ? 2 : 1;
    const { nodes, copies } = candidate;
    const floor = boundTotalCost(findCluster(candidate), terms);
    const nodePrice = copies * priceNode(candidate.scenario);
    const smallest = Math.min(...sizes);
    const above = Math.min(nodes + 2 * Math.max(step, nodes - smallest), ...sizes.filter((size) => size > nodes));
    const below = Math.max(smallest, ...sizes.filter((size) => size < nodes));
    const goesUp = floor + step * nodePrice < toBeat && mayGain(leader, terms, step * nodePrice);
    // Fewer nodes would not survive the loss of a failure domain.
    const places = afterALoss(asked, architecture).find((size) => size.nodes === nodes)?.places;
    const goesDown = leader.feasible && places === undefined && floor - (nodes - below) * nodePrice < toBeat;
    const halfway = (other: number): number => nodes + step * Math.trunc((other - nodes) / (2 * step));
    const next = [
      ...(goesUp ? [nodes + step, halfway(above)] : []),
      ...(goesDown ? [nodes - step, halfway(below)] : []),
    ];
    const contracts = contractsFor(asked).filter(({ words }) => words === candidate.repairContract);
    return [...new Set(next)]
      .filter((size) => size > smallest && size <= MAX_NODES && !sizes.includes(size))
      .filter(isWorth(asked, architecture))
      .flatMap((size) =>
        purchasesOf(asked, architecture, size, contracts, Math.min(places ?? 0, countPlaces(candidate))),
      )
      .filter((one) => typeof one !== "string");
  });
}

const countPlaces = ({ scenario }: Candidate): number => scenario.spec.sites?.length ?? 0;

export const totalCost = ({ candidate, measured }: Judgement, terms: Terms): number =>
  cautious(priceOf(candidate, measured, terms).total);

/** Reducing downtime by less than 10% does not count as progress toward a missed objective. */
const PROGRESS = 1.1;

/**
 * Returns the cheapest feasible candidate or, if there is none, the smallest affordable one among those with the least
 * downtime.
 */
function findLeader(judged: readonly Judgement[], terms: Terms): Judgement | undefined {
  const feasible = judged.find((one) => one.feasible);
  if (feasible) return feasible;
  const affordable = judged.filter(({ candidate }) => misfits(candidate, terms).length === 0);
  const least = Math.min(...affordable.map(({ measured }) => secondsDown(measured)));
  // More nodes do not reduce the environment's downtime, so progress is measured on the cluster's alone.
  const outside = ({ measured }: Judgement): number =>
    secondsDown(measured) - secondsDown(measured.cluster ?? measured);
  return affordable
    .filter((one) => secondsDown(one.measured) - outside(one) <= PROGRESS * (least - outside(one)))
    .sort((a, b) => a.candidate.nodes - b.candidate.nodes)[0];
}

/**
 * Whether more nodes could pay for themselves, or meet a missed availability target, if they removed all waiting for
 * capacity.
 */
function mayGain(judgement: Judgement, terms: Terms, price: number): boolean {
  const { candidate, measured, feasible, misses } = judgement;
  const cluster = measured.cluster ?? measured;
  const phases = Object.values(cluster.phases).reduce((sum, { mean }) => sum + (mean ?? 0), 0);
  const waiting = (cluster.phases.capacityLost?.mean ?? 0) + (cluster.phases.overload?.mean ?? 0);
  const avoidable = waiting > 0 ? waiting / phases : 0;
  if (feasible) return avoidable * (totalCost(judgement, terms) - priceWithoutFailures(candidate, terms)) > price;
  const { availability = 1 } = terms.objectives;
  const isOnlyDowntime = misses.every(({ objective }) => objective === "availability");
  const left = secondsDown(measured) - avoidable * secondsDown(cluster);
  return isOnlyDowntime && avoidable > 0 && left < (1 - availability) * YEAR;
}
