// The chosen hosts of an inventory as a scenario, which gets the same size and no better verdicts.

import type { DisruptionClass } from "../../../cluster/disruption/disruptionClass.js";
import { flattenAndDropFalsy } from "../../../input/format/wordingHelpers.js";
import { formatForInput } from "../../../input/units/parseNumber.js";
import { omitUndefined } from "../../../kernel/collections.js";
import type { FailureTableRow } from "../../../objectives/failures/failureTable.js";
import { OVERRIDING_KEYS } from "../../../objectives/rtoRpoTargets.js";
import { findScenarioSource } from "../../../scenario/parseScenario.js";
import {
  isMapping,
  type PoolFields,
  readBlock,
  type ScenarioFields,
  type ServiceFields,
  toScenarioFields,
} from "../../../scenario/scenarioFields.js";
import { priceHosts } from "./buildPurchase.js";
import type { DesignVerdicts } from "./hostFailures.js";
import { HostFleet } from "./hostFleet.js";
import { buildFleetStack, joinClusterStacks, type PoolSetting } from "./poolScenario.js";
import { namesArray } from "./purchaseRequest.js";
import { findFirstFactor } from "./scheduleOrders.js";
import type { SizedHosts } from "./sizeDesigns.js";

/** A stack has one RTO for the failures of hosts and software, and may have others only for these. */
const KEYS_OF_STACK_RTO: readonly string[] = ["default", "node", ...OVERRIDING_KEYS];

/** Returns the targets that the hosts were judged by. An array that the user has not named is an accepted risk. */
function exportTargets({ kind, context }: SizedHosts): ServiceFields["objectives"] {
  const { downtime, failureTerms, request } = context;
  const { availability } = downtime.parsed.today.scenario.objectives;
  const { rto, rpo, compliance } = readBlock(toScenarioFields(findScenarioSource(failureTerms)?.document).objectives);
  const exportTarget = (target: unknown, isKept: (key: string, time: unknown) => boolean) => {
    const byKey = Object.entries(isMapping(target) ? target : omitUndefined({ default: target }));
    const kept = Object.fromEntries(byKey.filter(([key, time]) => isKept(key, time)));
    if (Object.values(kept).every((time) => time === "any")) return undefined;
    if (kind === "array" && !namesArray(request)) return { storage: "any", ...kept };
    return isMapping(target) ? kept : target;
  };
  const { node, default: usual } = isMapping(rto) ? rto : { node: undefined, default: rto };
  const isForStack = (key: string, time: unknown): boolean =>
    (node ?? usual) !== undefined && (KEYS_OF_STACK_RTO.includes(key) || (key === "application" && time === node));
  const recovery = omitUndefined({
    rto: exportTarget(rto, isForStack),
    rpo: exportTarget(rpo, (key) => !request.leftToRecovery?.includes(key as DisruptionClass)),
  });
  const targets = omitUndefined({
    availability: availability && `${Number((100 * availability).toPrecision(13))}%`,
    ...(Object.keys(recovery).length > 0 && { ...recovery, compliance }),
  });
  return Object.keys(targets).length > 0 ? readBlock(toScenarioFields({ objectives: targets }).objectives) : undefined;
}

/** Returns the writes that each kind of failure loses, unless a failed host loses all data. */
function exportDataLoss(rows: readonly FailureTableRow[]): PoolFields["dataLoss"] {
  const find = (wanted: string): string | undefined => {
    const losses = rows
      .filter(({ cause }) => cause === wanted)
      .map(({ dataLoss }) => dataLoss ?? Number.POSITIVE_INFINITY);
    const worst = Math.max(...losses);
    return Number.isFinite(worst) ? `${formatForInput(worst)}s` : undefined;
  };
  const node = find("node");
  return node === undefined ? undefined : { node, storage: find("storage"), zone: find("zone") };
}

/** Names what keeps a design from meeting a target, as far as a pool cannot describe it. */
function listUnmodeled(
  targets: DesignVerdicts["targets"],
  rows: readonly FailureTableRow[],
  hasArray: boolean,
): string[] {
  const missed = rows.filter(({ verdict }) => verdict === "missed");
  const isLate = (wanted: string) => missed.some(({ cause, rto }) => cause === wanted && rto?.verdict === "missed");
  const isStorageOpen =
    targets.some(({ verdict }) => verdict === "inconclusive") ||
    missed.some(({ dataLoss }) => dataLoss === null) ||
    (isLate("storage") && !hasArray);
  return flattenAndDropFalsy(isStorageOpen && "storage", isLate("zone") && "the loss of a zone");
}

/** Counts the hosts that a cluster needs for all that a pool describes: cores, memory and anti-affinity. */
function countHostsOfPool({ spec }: HostFleet, { sized }: SizedHosts): number {
  const workloads = spec.workloads.map((workload) => ({ ...workload, gpus: 0, pods: undefined }));
  const added = { ...spec.added, pods: undefined };
  const bare = new HostFleet({ ...spec, workloads, added, storage: undefined });
  return bare.countHosts(findFirstFactor(sized.terms), sized.rule);
}

/**
 * Builds the scenario of a design, with one pool for each of its clusters. A pool has no disks, GPUs or limit on pods, so
 * `minHosts` keeps the hosts that those take, and a target that the design's storage does not meet stays open.
 */
export function exportHosts(
  setting: PoolSetting,
  design: SizedHosts & Pick<DesignVerdicts, "targets">,
  failures: readonly FailureTableRow[],
): ScenarioFields {
  const { context, offer, rules, sized, hasWitness, targets } = design;
  const { today, asked, document } = context.downtime.parsed;
  const { currency } = today.stack.pools![0]!.scenario.prices;
  const { downtimeCost } = today.scenario;
  const { fleet } = offer;
  const hosts = sized.hosts / fleet.clusters;
  const costPerHost = priceHosts(sized, sized.hosts).costPerYear / sized.hosts;
  const each = {
    objectives: exportTargets(design),
    costPerSecond: downtimeCost && downtimeCost.perSecond / fleet.demand.count,
  };
  const dataLoss = each.objectives?.rpo === undefined ? undefined : exportDataLoss(failures);
  const stacks = fleet.listClusters().map((cluster, i) => {
    const minHosts = countHostsOfPool(cluster, design) < hosts ? hosts : undefined;
    const size = { hosts, minHosts, overcommit: rules.overcommit, costPerHost, dataLoss };
    return [`cluster-${i + 1}`, buildFleetStack({ ...setting, currency, hasWitness }, cluster, size, each)] as const;
  });
  const unmodeled = listUnmodeled(targets, failures, setting.array !== undefined);
  const { objectives: _, downtimeCost: __, ...kept } = asked;
  return {
    ...kept,
    scope: document.scope,
    stack: { ...joinClusterStacks(stacks), ...(unmodeled.length > 0 && { unmodeled }) },
  };
}
