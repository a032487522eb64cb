import type { ClusterConfig } from "../../cluster/clusterConfig.js";
import type { FailureModeSpec } from "../../cluster/clusterSpec.js";
import type { CompiledCluster } from "../../cluster/compiledCluster.js";
import { type FailureDomainSpec, isNodeInDomain } from "../../cluster/failureDomains/failureDomainSpec.js";
import { countSpareHosts } from "../../cluster/failureDomains/place.js";
import { countLostReplicas } from "../../cluster/failureDomains/replicaSpread.js";
import { nodeLossRate } from "../../cluster/node/nodeLossRate.js";
import { workingTimeFraction } from "../../cluster/repair/crewLoad.js";
import { buildCrewPools } from "../../cluster/repair/repair.js";
import { DAY } from "../../input/units/timeConstants.js";
import { groupBy, sum, sumBy, unique } from "../../kernel/collections.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import {
  listBinomialProbabilities,
  listQuadraturePoints,
  type Quadrature,
  solveMachineRepair,
} from "../../kernel/math/machineRepair.js";
import { memoize } from "../../kernel/memoize.js";
import {
  mergeIfNarrow,
  type PredictedOutages,
  predictOverlappingRepairs,
  type RepairQueue,
  scaleRates,
  withOverlapMargin,
} from "./overlappingRepairs.js";

/*
 * Closed forms for the long outages of a cluster. They only size the allowance for what a sample may lack, and never
 * become a result, so they simplify toward more downtime.
 */

/** One failure mode, as it takes the average node out of service. */
interface NodeLoss {
  readonly mode: FailureModeSpec;
  readonly rate: number;
  readonly repair: Quadrature;
  readonly needsCrew: boolean;
}

const getPoints = memoize(
  (duration: Distribution): Quadrature => (Number.isFinite(duration.mean) ? listQuadraturePoints(duration) : []),
  new WeakMap(),
);

const toOutages = (rate: number, lengths: Quadrature, serviceShare = 1): PredictedOutages[] =>
  mergeIfNarrow(lengths.map(({ probability, seconds }) => ({ perSecond: rate * probability, seconds, serviceShare })));

const lasting = (seconds: number): Quadrature => [{ probability: 1, seconds }];

/** Predicts the outages in which a service waits for the repair of a single node. */
export function predictSingleRepairOutages(cluster: CompiledCluster): PredictedOutages[] {
  const { config, nodes } = cluster;
  const isSharded = config.hosting === "each";
  const serving = Math.min(nodes, config.slots);
  const hasNoSpare = countToleratedNodes(cluster) === 0;
  return listNodeLosses(cluster)
    .filter(({ mode }) => hasNoSpare || (isSharded && mode.recovery === "in-place"))
    .flatMap(({ rate, repair }) => toOutages(serving * rate, repair, isSharded ? 1 / serving : 1));
}

/** Predicts the outages that need several failures at once. */
export function predictOverlapOutages(cluster: CompiledCluster): PredictedOutages[] {
  const overlaps = [
    ...(countToleratedNodes(cluster) > 0 || cluster.config.spareParts ? predictNodeOverlaps(cluster, 0) : []),
    ...predictDomainOverlaps(cluster),
    ...predictWitnessOverlaps(cluster),
    ...predictStorageLosses(cluster.config),
  ];
  return withOverlapMargin(overlaps);
}

/** Counts the nodes that may be down at peak load without an outage, given capacity and quorum. */
export const countToleratedNodes = (cluster: CompiledCluster): number =>
  Math.min(countSpareNodes(cluster), countSpareHosts(cluster.config.requiredNodes?.copies));

/** Counts the nodes that may be down besides those of a failure domain. Negative if its loss alone is an outage. */
function countToleratedBesides(cluster: CompiledCluster, domain: FailureDomainSpec): number {
  const { recovery, need, requiredNodes } = cluster.config;
  const size = domain.end - domain.first;
  if (recovery) return cluster.nodes - need - size;
  const layout = requiredNodes?.copies?.layout;
  if (!layout) return countToleratedNodes(cluster) - size;
  const lostCopies = countLostReplicas(layout.copies, (node) => !isNodeInDomain(domain, node));
  return Math.min(countSpareNodes(cluster) - size, layout.monitors.spare - size, layout.copies.spare - lostCopies);
}

/** Like `countToleratedNodes`, whatever the storage needs. */
function countSpareNodes({ config, nodes, neededSlots, membership }: CompiledCluster): number {
  const slots = config.hosting === "each" ? config.slots : Math.max(...neededSlots);
  const needed = Math.max(Math.ceil(slots / (config.room ?? 1)), config.requiredNodes?.minimum ?? 1);
  // One of two sites must have all the nodes that are needed.
  const spare = config.recovery ? nodes - 2 * needed + 1 : nodes - needed;
  const quorum = membership?.config.quorum;
  const needsVotes = quorum && quorum.policy !== "none" && quorum.policy !== "dynamic" && quorum.whenLost !== "ignore";
  const voters =
    needsVotes && !quorum.votequorum?.twoNode
      ? Math.floor((membership.total - membership.quorumVotes) / membership.maxVotes)
      : nodes;
  return Math.max(0, Math.min(spare, voters, countSpareHosts(config.requiredNodes?.coordinators)));
}

function listNodeLosses({ config, nodes }: CompiledCluster): NodeLoss[] {
  const { classes, autoscaling, rebuild, recovery, workingHours } = config;
  return classes.flatMap(({ count, modes }) =>
    modes.flatMap((mode): NodeLoss[] => {
      const rate = (nodeLossRate(mode) * count) / nodes;
      // A place of recovery ends the outage, however long the repair takes.
      if (!(rate > 0) || (mode.needsCrew && recovery && "strategy" in recovery)) return [];
      const replacement = mode.needsCrew && (rebuild?.restore ?? (mode.recovery === "failover" && autoscaling?.launch));
      const needsCrew = mode.needsCrew && !replacement;
      const worked = needsCrew && workingHours && !mode.aroundTheClock ? workingTimeFraction(workingHours) : 1;
      const wait = mode.detection.mean + (1 - worked) * DAY;
      const repair = getPoints(replacement || mode.repair).map(({ probability, seconds }) => ({
        probability,
        seconds: wait + seconds / worked,
      }));
      return [{ mode, rate, repair, needsCrew }];
    }),
  );
}

function combineLosses(losses: readonly NodeLoss[]): Pick<RepairQueue, "rate" | "repair"> {
  const rate = sumBy(losses, (loss) => loss.rate);
  const repair = losses.flatMap((loss) =>
    loss.repair.map(({ probability, seconds }) => ({ probability: (probability * loss.rate) / rate, seconds })),
  );
  return { rate, repair };
}

/** Predicts the overlapping repairs among the nodes that remain if `lost` are gone. */
function predictNodeOverlaps(
  cluster: CompiledCluster,
  lost: number,
  tolerated: number = countToleratedNodes(cluster) - lost,
): PredictedOutages[] {
  const { standby, spareParts, hosting, slots } = cluster.config;
  const losses = listNodeLosses(cluster);
  const crewed = losses.filter(({ needsCrew }) => needsCrew);
  const repairs = combineLosses(crewed);
  const restarts = combineLosses(losses.filter(({ needsCrew }) => !needsCrew));
  const pools = buildCrewPools(cluster);
  const shared = sumBy(unique(pools.poolOf), (pool) => pools.crews[pool]!);
  const machines = cluster.nodes - lost;
  const queue = {
    machines,
    tolerated,
    crews: Number.POSITIVE_INFINITY,
    otherwiseDown: 0,
    isSharded: hosting === "each",
  };
  const idle = Math.max(0, 1 - slots / cluster.nodes);
  const latent = standby.latent && idle * standby.latent * standby.factor * repairs.rate * standby.test.mean;
  const broken = repairs.rate * sumBy(repairs.repair, ({ probability, seconds }) => probability * seconds);
  const queues: RepairQueue[] = [
    {
      ...queue,
      ...repairs,
      crews: Math.min(...crewed.map(({ mode }) => mode.crews ?? shared)),
      otherwiseDown: Math.min(1, latent || 0),
    },
    { ...queue, ...restarts, otherwiseDown: Math.min(1, broken) },
  ];
  // A part in stock is like another spare, which its reordering repairs.
  if (spareParts)
    queues.push({
      ...queue,
      machines: machines + spareParts.parts,
      tolerated: tolerated + spareParts.parts,
      rate: repairs.rate,
      repair: getPoints(spareParts.reorder),
    });
  return queues.flatMap(predictOverlappingRepairs);
}

/** The failures of a domain or a witness. */
type Failures = Readonly<Record<"life" | "repair", Distribution>>;

const getDownShare = ({ life, repair }: Failures): number => repair.mean / (life.mean + repair.mean);

/** Restricts outages to the time in which something else is down, whose return ends them too. */
function whileDown(outages: readonly PredictedOutages[], failures: Failures): PredictedOutages[] {
  const { mean, variance } = failures.repair;
  const residual = (mean + variance / mean) / 2;
  return outages.map(({ perSecond, seconds, serviceShare }) => {
    const shortening = 1 + seconds / residual;
    return { perSecond: perSecond * getDownShare(failures) * shortening, seconds: seconds / shortening, serviceShare };
  });
}

/** Predicts the outages in which a lost failure domain meets failed nodes or another lost domain. */
function predictDomainOverlaps(cluster: CompiledCluster): PredictedOutages[] {
  const { sites = [] } = cluster.config;
  const survivable = sites.flatMap((domain) => {
    const { first, end, fails } = domain;
    const tolerated = countToleratedBesides(cluster, domain);
    return fails && end > first && tolerated >= 0 ? [{ size: end - first, fails, tolerated }] : [];
  });
  const kinds = [
    ...groupBy(
      survivable,
      ({ size, fails, tolerated }) => `${size} ${tolerated} ${fails.life.mean} ${fails.repair.mean}`,
    ).values(),
  ];
  return kinds.flatMap((alike, i) => {
    const [{ size, fails, tolerated }] = alike;
    const domains = kinds.slice(i).flatMap((others) => {
      const [other] = others;
      const count = others === alike ? (alike.length - 1) / 2 : others.length;
      return other.size > tolerated ? toOutages(count / other.fails.life.mean, getPoints(other.fails.repair)) : [];
    });
    const nodes = predictNodeOverlaps(cluster, size, tolerated);
    return scaleRates(whileDown([...nodes, ...domains], fails), alike.length);
  });
}

function predictWitnessOverlaps(cluster: CompiledCluster): PredictedOutages[] {
  const { membership } = cluster;
  const witness = membership?.config.quorum.witness;
  if (!witness || membership.spareVotes >= countToleratedNodes(cluster)) return [];
  return whileDown(predictNodeOverlaps(cluster, 0, Math.max(0, membership.spareVotes)), witness);
}

function predictStorageLosses({ storage }: ClusterConfig): PredictedOutages[] {
  if (!storage || storage.perGroup) return [];
  const { units, survives, life, rebuild, rebuilds, unreadable, restore } = storage;
  const lost = solveMachineRepair(units, 1 / life.mean, rebuild, rebuilds);
  const rateFrom = (count: number): number => ((lost[count] ?? 0) * (units - count)) / life.mean;
  return toOutages(rateFrom(survives) + unreadable * rateFrom(survives - 1), lasting(restore.mean));
}

/** Predicts the outages in which an operator must finish a failover. */
export function predictFailedFailovers(cluster: CompiledCluster): PredictedOutages[] {
  const { takeover, slots, hosting } = cluster.config;
  if (!cluster.hasSpares || hosting !== "each") return [];
  const failovers = sumBy(listNodeLosses(cluster), ({ mode, rate }) => (mode.recovery === "failover" ? rate : 0));
  return toOutages(slots * failovers * (1 - takeover.coverage), getPoints(takeover.manual), 1 / slots);
}

/** Predicts the outages from single events that no spare helps against. They may be too rare to be sampled. */
export function predictSharedCauses(cluster: CompiledCluster): PredictedOutages[] {
  const { shocks, faults, config, nodes } = cluster;
  const { disruptions = [], sites = [], storage, recovery, rebuild, autoscaling } = config;
  const tolerated = countToleratedNodes(cluster);
  const fatalDomains =
    recovery || rebuild || autoscaling
      ? []
      : sites.filter(({ first, end }) => end - first > tolerated && end - first < nodes);
  return [
    ...shocks.flatMap(({ every, fault, first, end, perNode }) => {
      const hit = listBinomialProbabilities(end - first, typeof perNode === "number" ? perNode : 1);
      return toOutages(sum(hit.slice(tolerated + 1)) / every.mean, lasting(faults[fault]!.repair.mean));
    }),
    ...disruptions.flatMap(({ every, found, mended, perNode }) =>
      perNode === undefined ? toOutages(1 / every.mean, lasting(found.mean + mended.mean)) : [],
    ),
    ...[storage?.head, ...fatalDomains.map(({ fails }) => fails)].flatMap((fails) =>
      fails ? toOutages(1 / fails.life.mean, getPoints(fails.repair)) : [],
    ),
  ];
}
