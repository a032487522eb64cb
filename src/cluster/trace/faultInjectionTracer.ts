import { flattenAndDropFalsy, formatCountWithNoun, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { range } from "../../kernel/collections.js";
import { CLUSTER_PART_NAMES } from "../clusterPart.js";
import type { ClusterWorld } from "../clusterWorld.js";
import { isDomainWithin } from "../failureDomains/failureDomainSpec.js";
import { type InjectedFaultEffect, listFaultEffects } from "../faultInjection/faultInjectionContext.js";
import type { InjectedFault } from "../faultInjection/injectedFault.js";
import {
  FALSE_SUSPICION_FAULT,
  type FaultEffect,
  type InjectablePartitionShape,
  type InjectedFaultKind,
} from "../faultInjection/injectedFault.js";
import { PrimaryBelief } from "../faultInjection/returningPrimary.js";
import type { FaultInjectionModel } from "../faultInjectionModel.js";
import { ClusterTracer } from "./clusterTracer.js";
import { type ClusterTraceEvent, formatNodeName } from "./traceEvent.js";

/** The name that users see for each kind of injected fault. */
export const INJECTED_FAULT_LABELS: Readonly<Record<InjectedFaultKind, string>> = {
  kill: "process kill",
  shutdown: "host failure",
  stop: "graceful shutdown",
  freeze: "process freeze",
  storageDisconnect: "storage disconnect",
  zoneDown: "zone outage",
  partition: "network partition",
  slow: "slowdown",
  latency: "added latency",
  loss: "packet loss",
  clientCut: "loss of client connectivity",
};

/** Descriptions of the injected faults that degrade a node without taking it down. */
const DEGRADATION_TEXTS: Readonly<Partial<Record<InjectedFaultKind, string>>> = {
  slow: "becomes slow",
  latency: "starts to respond with added latency",
  loss: "starts to drop requests and heartbeats",
  clientCut: "is cut off from the clients, but not from the other nodes",
};

/** Descriptions of what the effects of a fault do when they begin and when they end. */
const EFFECT_TEXTS: Readonly<Record<FaultEffect["kind"], readonly [begins?: string, ends?: string]>> = {
  cut: [],
  isolation: ["is in effect cut off, because its messages do not arrive in time", "is heard again"],
  election: ["has no leader that can commit writes"],
  outOfSync: ["is removed from the in-sync replicas, so writes no longer wait for it"],
};

const LAGGING_TEXT = "has been silent for too long to count as a replica";

/** Descriptions of what each shape of partition does to its targets. */
const PARTITION_TEXTS: Readonly<Record<InjectablePartitionShape | "ring", string>> = {
  split: "is cut off by a network partition",
  "one-way": "can receive from the other nodes, but cannot send to them",
  bridge: "can still reach both sides of a network partition",
  ring: "can reach a majority, but a different one than every other node",
};

/**
 * Traces a cluster under fault injection, adding heartbeats, degrading faults and cleared faults to the usual events.
 */
export class FaultInjectionTracer {
  private readonly tracer: ClusterTracer;
  private readonly struck: Int32Array;
  private readonly effects: readonly InjectedFaultEffect[];
  private readonly effectOn: Int32Array;
  private readonly domainDown: Int32Array;
  /** The replaced primary that accepts writes, or −1 for none. */
  private returnedPrimary = -1;

  constructor(private readonly model: FaultInjectionModel) {
    this.struck = new Int32Array(model.cluster.nodes * model.experiment.strikes.length);
    this.effects = listFaultEffects(model.experiment);
    this.effectOn = new Int32Array(this.effects.length);
    this.domainDown = new Int32Array(model.cluster.config.sites?.length ?? 0);
    this.tracer = new ClusterTracer(model, (world, node) => this.reason(world, node));
  }

  before(world: ClusterWorld): void {
    this.tracer.before(world);
    this.struck.set(world.view("struck", "on"));
    this.effectOn.set(world.view("effect", "on"));
    this.returnedPrimary = this.findReturnedPrimary(world);
    if (this.domainDown.length > 0) this.domainDown.set(world.view("domain", "down"));
  }

  /** Returns the events of an activity. A heartbeat is reported even if nothing changed (`changed` is false). */
  after(activity: number, subject: number, world: ClusterWorld, changed: boolean): ClusterTraceEvent[] {
    const { name } = this.model.activities[activity]!;
    const beat = name === "beat" ? this.beat(subject, world) : [];
    if (!changed) return beat;
    return [
      ...beat,
      ...this.changedDomains(world),
      ...(name === "strike" || name === "lift" ? this.changedPart(subject, name === "strike") : []),
      ...this.strikes(world),
      ...this.changedEffects(world),
      ...this.tracer.after(activity, subject, world),
      ...this.changedReturnedPrimary(world),
      ...(name === "replicaLags" ? [{ what: "declared", subject: formatNodeName(subject), detail: LAGGING_TEXT }] : []),
    ];
  }

  private findReturnedPrimary(world: ClusterWorld): number {
    return this.model.experiment.demotion ? world.view("node", "primaryBelief").indexOf(PrimaryBelief.RETURNED) : -1;
  }

  private changedReturnedPrimary(world: ClusterWorld): ClusterTraceEvent[] {
    const now = this.findReturnedPrimary(world);
    if (now === this.returnedPrimary) return [];
    const [node, detail] =
      now < 0
        ? [this.returnedPrimary, "no longer accepts writes as a second primary"]
        : [now, "returns as a second primary, and accepts writes that will be lost"];
    return [{ what: "split-brain", subject: formatNodeName(node), detail }];
  }

  private beat(node: number, world: ClusterWorld): ClusterTraceEvent[] {
    const missed = world.view("beat", "missed")[node]!;
    const missLimit = this.model.experiment.heartbeats!.misses;
    if (missed > missLimit) return [];
    const subject = formatNodeName(node);
    if (missed === 0) return [{ what: HEARTBEAT_HEARD_EVENT, subject, detail: "sends a heartbeat that is received" }];
    return [{ what: HEARTBEAT_MISSED_EVENT, subject, detail: `misses a heartbeat (${missed} of ${missLimit})` }];
  }

  private changedPart(fault: number, isDown: boolean): ClusterTraceEvent[] {
    const part = this.model.experiment.strikes[fault]!.outage?.part;
    return part
      ? [
          {
            what: isDown ? "fault" : "over",
            subject: CLUSTER_PART_NAMES[part],
            detail: isDown ? "goes down" : "is back",
          },
        ]
      : [];
  }

  private changedDomains(world: ClusterWorld): ClusterTraceEvent[] {
    const { sites = [], membership, storage } = this.model.cluster.config;
    return sites.flatMap(({ kind, name }, domain): ClusterTraceEvent[] => {
      const isDown = world.view("domain", "down")[domain]!;
      if (isDown === this.domainDown[domain]) return [];
      const subject = name.endsWith(` ${kind}`) ? `the ${name}` : `${kind} ${name}`;
      if (isDown === 0) return [{ what: "over", subject, detail: "is back" }];
      const contents = flattenAndDropFalsy(
        isDomainWithin(sites, membership?.quorum.witness?.domain, domain) && "the witness",
        isDomainWithin(sites, storage?.domain, domain) && "the storage",
      );
      const fate = world.view("domain", "destroyed")[domain] === 1 ? "is destroyed" : "goes down";
      return [
        { what: "fault", subject, detail: contents.length > 0 ? `${fate}, with ${joinWithAnd(contents)}` : fate },
      ];
    });
  }

  private strikes(world: ClusterWorld): ClusterTraceEvent[] {
    const { experiment, cluster } = this.model;
    const { nodes } = cluster;
    const struck = world.view("struck", "on");
    return [...struck.keys()].flatMap((cell): ClusterTraceEvent[] => {
      if (struck[cell] === this.struck[cell]) return [];
      const fault = experiment.strikes[Math.floor(cell / nodes)]!;
      const { kind, target, shape = "split" } = fault;
      const subject = formatNodeName(cell % nodes);
      const isSuspicion = fault === FALSE_SUSPICION_FAULT;
      if (struck[cell] === 0) return [{ what: "over", subject, detail: describeEnd(fault) }];
      const isRing = target === "majorities-ring";
      const partitionText = kind === "partition" ? PARTITION_TEXTS[isRing ? "ring" : shape] : undefined;
      const effect = partitionText ?? DEGRADATION_TEXTS[kind];
      return effect === undefined || isSuspicion
        ? []
        : [{ what: kind === "partition" ? "partition" : "fault", subject, detail: effect }];
    });
  }

  private changedEffects(world: ClusterWorld): ClusterTraceEvent[] {
    const { nodes } = this.model.cluster;
    const struck = world.view("struck", "on");
    const effectOn = world.view("effect", "on");
    return this.effects.flatMap(({ kind, fault }, effect): ClusterTraceEvent[] => {
      const detail = EFFECT_TEXTS[kind][1 - effectOn[effect]!];
      if (effectOn[effect] === this.effectOn[effect] || detail === undefined) return [];
      if (kind === "election") return [{ what: "fault", subject: "the cluster", detail }];
      const what = effectOn[effect] === 0 ? "over" : kind === "isolation" ? "partition" : "declared";
      const targets = range(nodes).filter((node) => struck[fault * nodes + node] === 1);
      return targets.map((node) => ({ what, subject: formatNodeName(node), detail }));
    });
  }

  private reason(world: ClusterWorld, node: number): string {
    const { experiment, cluster } = this.model;
    const mode = cluster.faults[world.nodes.fault[node]!]?.mode ?? -1;
    const fault = experiment.strikes[mode - cluster.findFirstFault("faultInjector")];
    if (fault === undefined) return "";
    const { kind, mode: failureMode } = fault;
    if (failureMode.incidents) return "by the platform";
    if (kind === "stop") return "as it announces its shutdown";
    if (failureMode.detection.mean < Number.POSITIVE_INFINITY && failureMode.name !== "false suspicion")
      return DETECTION_TEXTS[kind] ?? "by a health check";
    return `after ${formatCountWithNoun(experiment.heartbeats?.misses ?? 0, "missed heartbeat")}`;
  }
}

/** The event kind of a received heartbeat, which is worth showing only next to a missed one. */
export const HEARTBEAT_HEARD_EVENT = "heartbeat";
export const HEARTBEAT_MISSED_EVENT = "missed";

const DETECTION_TEXTS: Readonly<Partial<Record<InjectedFaultKind, string>>> = {
  kill: "when its host reports that the process has exited",
  storageDisconnect: "when its storage monitor times out",
};

/** Says what the end of a fault means for a node. */
function describeEnd(fault: InjectedFault): string {
  if (fault === FALSE_SUSPICION_FAULT) return "is reachable again and may rejoin";
  if (fault.outage?.isSiteLoss) return "is replaced by a server at the place of recovery";
  return `is no longer affected by the ${INJECTED_FAULT_LABELS[fault.kind]}`;
}
