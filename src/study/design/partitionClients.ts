// Which sides of a partition the clients reach.

import { createArchitectureTraitsLookup } from "../../architectures/registry.js";
import type { ClusterSpec } from "../../cluster/clusterSpec.js";
import { createVolumeMoveDelayAdder } from "../../cluster/failover/volumeMoveDelay.js";
import {
  NODE_DISCONNECTION_KINDS,
  type PlatformPartitionBehavior,
} from "../../cluster/membership/platformPartitions/partitionBehavior.js";
import type { NetworkSpec, PartitionCut } from "../../cluster/network/networkSpec.js";
import type { PartitionClients } from "../../cluster/network/partitionClients.js";
import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import { advice, forTerminal, say, toTypedText } from "../../input/format/messages/message.js";
import { unique } from "../../kernel/collections.js";
import { shiftDistribution } from "../../kernel/distributions/composite/shifted.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { immediate } from "../../kernel/distributions/immediate.js";
import { formatPlatformName } from "../../platforms/productNames.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { findIsolatedWriteWindow } from "../platform/isolatedWrites.js";
import { servesWhileIsolated } from "../platform/platformPartitionBehavior.js";
import { listNetworkFaults } from "../platform/sampleNetworkFaultHandling.js";

type Cut = Pick<PartitionCut, "clients">;

/** Lists the partitions and the links of a network. */
export const listNetworkCuts = ({ network }: ClusterSpec): Cut[] =>
  network ? [...(network.partitions ?? []), ...network.links.map(() => ({}))] : [];

export const resolveClients = ({ spec, platform }: Scenario, { clients }: Cut): PartitionClients =>
  clients ?? spec.partitionClients ?? (platform ? "majority" : "both");

/** Returns how a cluster without a platform handles network faults, if one of these cuts takes the clients from a side, or its writes need a majority. */
export function deriveOwnPartitionBehavior(
  scenario: Scenario,
  network: NetworkSpec,
  cuts: readonly Cut[],
): PlatformPartitionBehavior | undefined {
  const { spec, architecture } = scenario;
  const commits = spec.quorum?.commits;
  if (!commits && [...cuts, {}].every((cut) => resolveClients(scenario, cut) === "both")) return undefined;
  const { majorityDecides } = createArchitectureTraitsLookup(architecture).design;
  const recovery = createVolumeMoveDelayAdder(spec)(spec.takeover.law);
  return {
    platform: "the cluster",
    timelines: NODE_DISCONNECTION_KINDS.map(() => [
      { share: 1, first: network.detection, commitsFirst: false, recovery },
    ]),
    network,
    failsOver: true,
    recovery,
    resumption: { undetected: immediate(), detected: immediate() },
    oldPrimary: majorityDecides || commits ? "stops" : "stopsWithoutQuorum",
    clients: resolveClients(scenario, {}),
    servesWhileIsolated: true,
    isolatedWrites: deriveOwnIsolatedWrites(scenario, network),
    hasArbiter: false,
    note: "a partition is detected like a failure. The quorum and fencing sections decide which side serves",
    warnings: [],
  };
}

/** An asynchronous primary that is cut off writes alone until it is stopped or fenced. Otherwise its writes are those of a split brain. */
function deriveOwnIsolatedWrites(scenario: Scenario, { detection }: NetworkSpec): Distribution | undefined {
  const { quorum, fencing } = scenario.spec;
  const stop = quorum?.policy !== "none" && quorum?.whenLost === "stop" ? quorum.stop : fencing?.action;
  const writesAlone = findIsolatedWriteWindow(scenario)?.from === 0 && listNetworkCuts(scenario.spec).length > 0;
  return stop && writesAlone ? shiftDistribution({ by: detection.mean, distribution: stop }) : undefined;
}

/** Adds what its network's faults do to the clients and the writes of a cluster without a platform. */
export function applyOwnPartitionBehavior(scenario: Scenario): Scenario {
  const { spec, platform } = scenario;
  if (platform || spec.nodes < 2 || listNetworkFaults(spec).length === 0) return scenario;
  const partitionHandling = deriveOwnPartitionBehavior(scenario, spec.network!, listNetworkCuts(spec));
  if (partitionHandling) return { ...scenario, spec: { ...spec, partitionHandling } };
  const isolatedWrites = deriveOwnIsolatedWrites(scenario, spec.network!);
  return isolatedWrites
    ? { ...scenario, spec: { ...spec, replication: { ...spec.replication!, isolatedWrites } } }
    : scenario;
}

export const PARTITION_CLIENTS_CODE = "partition-clients";

export const MAJORITY_CLIENTS_NOTE: ScenarioWarning = {
  code: PARTITION_CLIENTS_CODE,
  text: "in a partition, clients reach only the majority side",
};

/** Says which sides of these cuts the clients reach. */
export function describePartitionClients(scenario: Scenario, cuts: readonly Cut[]): ScenarioWarning[] {
  const { spec, platform } = scenario;
  const kinds = unique(cuts.map((cut) => resolveClients(scenario, cut)));
  if (!kinds.includes("both")) return kinds.map(() => MAJORITY_CLIENTS_NOTE);
  if (!platform && !spec.partitionClients && cuts.some(({ clients }) => !clients)) {
    const text = say`assumes that clients reach both sides of a partition${advice`. If an isolated node loses its clients too, use ${forTerminal("--clients majority", "partitionClients: majority")}`}`;
    return [{ code: "assumed-clients", ...toTypedText(text) }];
  }
  const stops =
    platform && !servesWhileIsolated(scenario, platform)
      ? `, but an isolated ${formatPlatformName(platform.name)} node counts as down`
      : "";
  return [
    {
      code: PARTITION_CLIENTS_CODE,
      text: `in ${kinds.length > 1 ? "some partitions" : "a partition"}, clients reach both sides${stops}`,
    },
  ];
}

/** Says which sides the clients reach in the partitions that a scenario itself describes, or asks about. */
export const describeNetworkClients = (scenario: Scenario): ScenarioWarning[] =>
  scenario.environment.simulatedCauses.includes("partition") && !scenario.spec.partitionClients
    ? []
    : describePartitionClients(scenario, listNetworkCuts(scenario.spec));
