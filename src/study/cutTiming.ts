import { afterVolumeMoves } from "../cluster/failover/untilServing.js";
import {
  CUT_KINDS,
  type CutKind,
  type CutTimeline,
  type PartitionHandling,
} from "../cluster/membership/isolation/partitionHandling.js";
import { oneRack } from "../cluster/membership/membershipPlan.js";
import type { NetworkSpec, WireSpec } from "../cluster/network/networkSpec.js";
import type { PartitionKind } from "../cluster/network/partitions.js";
import type { ClusterSpec } from "../cluster/spec.js";
import type { Law } from "../kernel/distributions/law.js";
import { BoundedCache, getOrCompute, remembered } from "../kernel/remembered.js";
import type { FaultKind } from "../platforms/protocol.js";
import { platformNamed } from "../platforms/registry.js";
import { clientsIncident } from "../platforms/shared/clients/withClients.js";
import type { PlatformInForce, RtoAt, Scenario } from "../scenario/scenario.js";
import {
  type CutModels,
  type CutTiming,
  distilCut,
  distilResumption,
  type SampledOutcome,
  splitByOutcome,
} from "../solvers/simulation/drill/distilCuts.js";

/** A network fault that can occur in a scenario. */
export interface NetworkFault {
  readonly kind: CutKind;
  /** How a partition divides the nodes; absent for a port, a switch or a link. */
  readonly shape?: PartitionKind | undefined;
  /** How long it lasts; absent if it never ends. */
  readonly duration?: Law | undefined;
}

/** Lists the faults of a scenario's `network:` section. */
export function listNetworkFaults({ network }: ClusterSpec): NetworkFault[] {
  if (!network) return [];
  const { links, partitions = [], switch: switches, nic } = network;
  return [
    ...links.map(({ repair }): NetworkFault => ({ kind: "partition", duration: repair })),
    ...partitions.map(({ kind, repair }): NetworkFault => ({ kind: "partition", shape: kind, duration: repair })),
    ...[switches, nic].flatMap((wire): NetworkFault[] => (wire ? [{ kind: "linkDown", duration: wire.repair }] : [])),
  ];
}

type Timing = Pick<PartitionHandling, "timelines" | "network" | "failsOver" | "recovery" | "restart" | "resumption">;

const timingOnce = new BoundedCache<CutTiming>();
const outcomesOnce = new BoundedCache<SampledOutcome[] | undefined>();
const resumptionOnce = new BoundedCache<PartitionHandling["resumption"]>();

/**
 * Samples how long a platform takes to handle these network faults, using the incident models of its drills.
 * @param faults must not be empty.
 */
export function sampleCutTiming(
  { spec, objectives }: Scenario,
  platform: PlatformInForce,
  faults: readonly NetworkFault[],
): Timing {
  const about = [platform.name, platform.settings, objectives.rtoAt];
  const models = (kind: CutKind) => buildModels(platform, objectives.rtoAt, kind);
  const sample = (kind: CutKind) =>
    getOrCompute(timingOnce, JSON.stringify([about, kind]), () => distilCut(models(kind)));
  const withVolume = afterVolumeMoves(spec.volume);
  const timelines: CutTimeline[][] = [];
  const addTimelines = (set: readonly CutTimeline[]): number =>
    timelines.push(set.map((one) => ({ ...one, recovery: withVolume(one.recovery) }))) - 1;

  // A kind of cut that does not occur is not sampled.
  const { kind: main } = faults[0]!;
  for (const kind of CUT_KINDS)
    addTimelines(sample(faults.some((fault) => fault.kind === kind) ? kind : main).timelines);
  const durations = new Map(
    faults.flatMap(({ duration }) => (duration ? [[JSON.stringify(duration), duration] as const] : [])),
  );
  const outcomesFor = (kind: CutKind) =>
    remembered((duration: string) =>
      getOrCompute(outcomesOnce, JSON.stringify([about, kind, duration]), () =>
        splitByOutcome(sample(kind), durations.get(duration)!),
      )?.map((outcome) => ({
        ...outcome,
        timelines: addTimelines(outcome.timelines),
      })),
    );
  const outcomes = { partition: outcomesFor("partition"), linkDown: outcomesFor("linkDown") };
  const network = mapWires(spec.network ?? oneRack(spec.nodes), (wire, kind) => ({
    ...wire,
    outcomes: outcomes[kind](JSON.stringify(wire.repair)),
  }));

  const timing = sample(main);
  const [only, another] = timelines[CUT_KINDS.indexOf(main)]!;
  const recovery = another ? withVolume(timing.recovery) : only!.recovery;
  return {
    timelines,
    network,
    failsOver: timing.failsOver,
    recovery,
    restart: platformNamed(platform.name).startsAsAfter ? undefined : recovery,
    resumption: getOrCompute(resumptionOnce, JSON.stringify([about, main, [...durations.keys()]]), () =>
      distilResumption(models(main), timing, [...durations.values()]),
    ),
  };
}

export function buildModels({ name, settings }: PlatformInForce, rtoAt: RtoAt, kind: FaultKind): CutModels {
  const protocol = platformNamed(name);
  const servers = (lasts?: number) => protocol.incident(settings, kind, lasts);
  if (rtoAt === "server") return { servers, whole: servers, end: "restored" };
  return { servers, whole: (lasts) => clientsIncident(protocol, settings, kind, lasts), end: "reached" };
}

function mapWires(
  network: NetworkSpec,
  change: <Wire extends WireSpec>(wire: Wire, kind: CutKind) => Wire,
): NetworkSpec {
  return {
    ...network,
    links: network.links.map((link) => change(link, "partition")),
    partitions: network.partitions?.map((partition) => change(partition, "partition")),
    switch: network.switch && change(network.switch, "linkDown"),
    nic: network.nic && change(network.nic, "linkDown"),
  };
}
