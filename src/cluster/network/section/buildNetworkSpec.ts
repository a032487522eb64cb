import { buildDistribution, buildLifetimeDistribution } from "../../../input/distributions/buildFromNotation.js";
import type { DistributionNotation } from "../../../input/distributions/notationSchema.js";
import type { PresetDefaultsTracker } from "../../../input/presets/defaultsTracker.js";
import { immediate } from "../../../kernel/distributions/immediate.js";
import type { ScenarioSectionDefaultsContext } from "../../scenarioSection.js";
import type {
  InterRackLinkSpec,
  NetworkElementFailureSpec,
  NetworkPartitionSpec,
  NetworkSpec,
} from "../networkSpec.js";
import { buildFalseSuspicionSpec, buildHeartbeatLatency } from "./buildDetectionAndSuspicion.js";
import type { RawNetwork } from "./networkSchema.js";
import { resolvePartitionSides } from "./partitionValidation.js";

type RawElement = { mtbf?: DistributionNotation | undefined; mttr?: DistributionNotation | undefined };

/**
 * Builds the network spec of a validated scenario with defaults filled in, or returns undefined if it has no network.
 */
export function buildNetworkSpec(
  network: RawNetwork | undefined,
  hasData: boolean,
  context: ScenarioSectionDefaultsContext,
): NetworkSpec | undefined {
  if (network === undefined) return undefined;
  const { nodes, defaults } = context;
  const heartbeat = network.loss === undefined ? undefined : context.heartbeatConfig();
  const racks = network.racks ?? [{ name: "rack", nodes }];
  return {
    racks: racks.map(({ name, nodes, crews }) => ({ name, nodes, crews })),
    rings: network.rings ?? 1,
    links: buildLinks(
      network,
      racks.map(({ name }) => name),
      defaults,
    ),
    switch: network.switch && buildNetworkElementSpec(network.switch, "switch", defaults),
    nic: network.nic && buildNetworkElementSpec(network.nic, "nic", defaults),
    detection: context.detection(network.detection),
    resync:
      network.resync !== undefined
        ? buildDistribution(network.resync)
        : hasData
          ? context.manualRecovery()
          : immediate(),
    specified: { detection: network.detection !== undefined, resync: network.resync !== undefined },
    partitions: buildPartitions(network.partitions, racks, defaults),
    latency: buildHeartbeatLatency(network),
    suspicion: heartbeat && buildFalseSuspicionSpec(network, heartbeat),
  };
}

function buildPartitions(
  raw: RawNetwork["partitions"],
  racks: NonNullable<RawNetwork["racks"]>,
  defaults: PresetDefaultsTracker,
): NetworkPartitionSpec[] | undefined {
  return raw?.map((partition) => ({
    kind: partition.kind,
    clients: partition.clients,
    sides: resolvePartitionSides(partition, racks),
    isBetweenRacks: partition.between !== undefined,
    cutsDomains: (partition.between ?? partition.racks) !== undefined,
    ...buildNetworkElementSpec(partition, "partition", defaults),
  }));
}

function buildLinks(
  network: RawNetwork,
  names: readonly string[],
  defaults: PresetDefaultsTracker,
): InterRackLinkSpec[] {
  const raw: NonNullable<RawNetwork["links"]> =
    network.links ?? names.flatMap((a, i) => names.slice(i + 1).map((b) => ({ between: [a, b] })));
  return raw.map(({ between, paths, mtbf, mttr }) => ({
    ...buildNetworkElementSpec(
      { mtbf: mtbf ?? network.link?.mtbf, mttr: mttr ?? network.link?.mttr },
      "link",
      defaults,
    ),
    between: [names.indexOf(between[0]!), names.indexOf(between[1]!)],
    paths: paths ?? 1,
  }));
}

/**
 * Builds the failure and repair times of a network element or witness from the scenario, falling back to the presets of
 * its kind.
 */
export function buildNetworkElementSpec(
  { mtbf, mttr }: RawElement,
  kind: string,
  defaults: PresetDefaultsTracker,
  section = "network",
): NetworkElementFailureSpec {
  const name = `${section}.${kind}`;
  return {
    life: buildLifetimeDistribution(mtbf ?? defaults.life(`${name}.life`)),
    repair: buildDistribution(mttr ?? defaults.law(`${name}.repair`)),
  };
}
