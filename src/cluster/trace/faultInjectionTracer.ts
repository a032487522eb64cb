import type { ClusterWorld } from "../clusterWorld.js";
import {
  FALSE_SUSPICION_FAULT,
  type InjectablePartitionShape,
  type InjectedFaultKind,
} from "../faultInjection/injectedFault.js";
import type { FaultInjectionModel } from "../faultInjectionModel.js";
import { ClusterTracer } from "./clusterTracer.js";
import { type ClusterTraceEvent, formatNodeName } from "./traceEvent.js";

/** Descriptions of the injected faults that degrade a node without taking it down. */
const DEGRADATION_TEXTS: Readonly<Partial<Record<InjectedFaultKind, string>>> = {
  slow: "becomes slow",
  latency: "answers late",
  loss: "loses requests and heartbeats",
};

/** Descriptions of what each shape of partition does to its targets. */
const PARTITION_TEXTS: Readonly<Record<InjectablePartitionShape | "ring", string>> = {
  split: "is on this side of a partition",
  "one-way": "is not heard by the others, which it hears",
  bridge: "reaches both halves of the others, which do not reach one another",
  ring: "reaches a majority, but not the one others reach",
};

/**
 * Traces a cluster under fault injection, adding heartbeats, degrading faults and cleared faults to the usual events.
 */
export class FaultInjectionTracer {
  private readonly tracer: ClusterTracer;
  private readonly struck: Int32Array;

  constructor(private readonly model: FaultInjectionModel) {
    this.struck = new Int32Array(model.cluster.nodes * model.experiment.strikes.length);
    this.tracer = new ClusterTracer(model, (world, node) => this.reason(world, node));
  }

  before(world: ClusterWorld): void {
    this.tracer.before(world);
    this.struck.set(world.view("struck", "on"));
  }

  /** Returns the events of an activity. A heartbeat is reported even if nothing changed (`changed` is false). */
  after(activity: number, subject: number, world: ClusterWorld, changed: boolean): ClusterTraceEvent[] {
    const beat = this.model.activities[activity]!.name === "beat" ? this.beat(subject, world) : [];
    if (!changed) return beat;
    return [...beat, ...this.strikes(world), ...this.tracer.after(activity, subject, world)];
  }

  private beat(node: number, world: ClusterWorld): ClusterTraceEvent[] {
    const missed = world.view("beat", "missed")[node]!;
    const missLimit = this.model.experiment.heartbeats!.misses;
    if (missed > missLimit) return [];
    const subject = formatNodeName(node);
    if (missed === 0) return [{ what: HEARTBEAT_HEARD_EVENT, subject, detail: "its heartbeat is heard" }];
    return [
      { what: HEARTBEAT_MISSED_EVENT, subject, detail: `its heartbeat is missed, ${missed} of ${missLimit} in a row` },
    ];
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
      if (struck[cell] === 0)
        return [
          { what: "over", subject, detail: isSuspicion ? "it is heard again and may come back" : `${kind} is over` },
        ];
      const isRing = target === "majorities-ring";
      const partitionText = kind === "partition" ? PARTITION_TEXTS[isRing ? "ring" : shape] : undefined;
      const effect = partitionText ?? DEGRADATION_TEXTS[kind];
      return effect === undefined || isSuspicion
        ? []
        : [{ what: kind === "partition" ? "partition" : "fault", subject, detail: effect }];
    });
  }

  private reason(world: ClusterWorld, node: number): string {
    const { experiment, cluster } = this.model;
    const mode = cluster.faults[world.nodes.fault[node]!]?.mode ?? -1;
    const fault = experiment.strikes[mode - cluster.findFirstFault("faultInjector")];
    if (fault === undefined) return "its detection time is over";
    const { kind, mode: failureMode } = fault;
    if (failureMode.incidents) return "the platform declares it";
    if (kind === "stop") return "it said that it leaves";
    if (failureMode.detection.mean < Number.POSITIVE_INFINITY && failureMode.name !== "false suspicion")
      return DETECTION_TEXTS[kind] ?? "a check found it";
    return `${experiment.heartbeats?.misses} heartbeats missed in a row`;
  }
}

/** The event kind of a received heartbeat, which is worth showing only next to a missed one. */
export const HEARTBEAT_HEARD_EVENT = "heartbeat";
export const HEARTBEAT_MISSED_EVENT = "missed";

const DETECTION_TEXTS: Readonly<Partial<Record<InjectedFaultKind, string>>> = {
  kill: "its host lives and tells that the process is gone",
  storageDisconnect: "the monitor of its storage gives up",
};
