import type { Heartbeats, PartitionShape, Selector, StrikeKind, Target } from "../../cluster/faultInjection/strike.js";
import { detectionLaw } from "../../cluster/network/section/lossOf.js";
import type { WrittenNetwork } from "../../cluster/network/section/networkSchema.js";
import { nodesByDomain, type WrittenDomain } from "../../cluster/site/sitesSection.js";
import { describeLaw, lawOf } from "../../input/distributions/law.js";
import type { LawNotation } from "../../input/distributions/lawNotation.js";
import { formatDuration } from "../../input/units/duration.js";
import type { Law } from "../../kernel/distributions/law.js";
import type { WrittenExperiment, WrittenFault } from "./experimentSchema.js";
import type { Threshold } from "./threshold.js";

/** A chaos experiment ready to run. Times are in seconds. */
export interface ExperimentAsked {
  readonly faults: readonly FaultAsked[];
  /**
   * The default time from a failure to its detection. `heartbeats` holds the heartbeats that it derives from, if any.
   */
  readonly detection: Law;
  readonly heartbeats?: Heartbeats | undefined;
  readonly lasts: number;
  readonly steadyState: readonly Threshold[];
  readonly thresholds: readonly Threshold[];
  readonly trials: number;
  readonly background: boolean;
  readonly requests: { readonly concurrency: number; readonly patience: number };
}

export interface FaultAsked {
  readonly at: number;
  readonly kind: StrikeKind;
  readonly whom: Target;
  /** For a partition: how it separates its targets from the other nodes. */
  readonly shape?: PartitionShape | undefined;
  /** The time from this fault to its detection, if the scenario specifies one. */
  readonly detection?: Law | undefined;
  /**
   * For a degraded node: `speed` is the capacity left, `loss` the share of requests and heartbeats lost, and `delay`
   * their extra latency in seconds.
   */
  readonly speed: number;
  readonly loss: number;
  readonly delay: number;
  /** The duration of the fault in seconds. */
  readonly lasts?: number | undefined;
  readonly every?: Law | undefined;
  /** Labels for reports: `target` names the nodes, and `told` gives the duration and repetition. */
  readonly target: string;
  readonly told: string;
}

const AFTERMATH = 600;
const REPEATS = 10;

interface Written {
  readonly experiment?: WrittenExperiment | undefined;
  readonly network?: WrittenNetwork | undefined;
  readonly sites?: readonly WrittenDomain[] | undefined;
}

/**
 * Resolves the experiment of a validated scenario. `getDetection` returns the scenario's default detection time, to
 * which the network's effects are then applied.
 */
export function experimentAsked(
  { experiment: written, network, sites }: Written,
  general: () => LawNotation,
): ExperimentAsked | undefined {
  if (written === undefined) return undefined;
  const detection = general();
  const heartbeats = typeof detection === "object" ? detection.heartbeat : undefined;
  const zones = zonesKnown(written, sites);
  const faults = written.faults.map((fault) => faultAsked(fault, zones));
  return {
    faults,
    detection: detectionLaw(detection, network),
    heartbeats,
    lasts: written.lasts ?? Math.max(...faults.map(endOf)) + AFTERMATH,
    steadyState: written.steadyState ?? [],
    thresholds: written.thresholds ?? [],
    trials: written.trials ?? 1,
    background: written.background ?? false,
    requests: {
      concurrency: written.requests?.concurrency ?? 1,
      patience: written.requests?.timeout ?? Number.POSITIVE_INFINITY,
    },
  };
}

const endOf = ({ at, lasts = 0, every }: FaultAsked): number => at + lasts + (every ? REPEATS * every.mean : 0);

function faultAsked(fault: WrittenFault, zones: Zones): FaultAsked {
  const { at, kind, every, detection, for: lasts, speed = 1, share = 0, by = 0 } = fault;
  const target = [fault.target ?? "one"].flat();
  return {
    at,
    kind,
    whom: targetOf(target, zones),
    shape: fault.shape,
    detection: detection === undefined ? undefined : lawOf(detection),
    speed,
    loss: share,
    delay: by,
    lasts,
    every: every === undefined ? undefined : lawOf(every),
    target: target.join(", "),
    told: [
      ...(lasts === undefined ? [] : [`for ${formatDuration(lasts)}`]),
      ...(every === undefined ? [] : [`again after ${describeLaw(every)}`]),
    ].join(", "),
  };
}

/** Maps each zone's name to the names of its nodes. */
export type Zones = NonNullable<WrittenExperiment["zones"]>;

/** Returns the zones that an experiment defines, together with the failure domains of `sites:`. */
export const zonesKnown = ({ zones }: WrittenExperiment, sites: Written["sites"]): Zones => ({
  ...nodesByDomain(sites),
  ...zones,
});

function targetOf(words: readonly string[], zones: Zones): Target {
  const [first = "one"] = words;
  if (words.length === 1 && !/^(node-|zone:)/.test(first)) return first as Selector;
  const nodes = words.flatMap((word) => nodesNamed(word, zones));
  return [...new Set(nodes)].sort((a, b) => a - b);
}

/** Returns the zero-based node indexes of a target: node-2 is 1, and a zone yields all its nodes. */
export function nodesNamed(word: string, zones: Zones): number[] {
  if (word.startsWith("zone:")) {
    const name = word.slice("zone:".length);
    return Object.hasOwn(zones, name) ? zones[name]!.flatMap((node) => nodesNamed(node, {})) : [];
  }
  return word.startsWith("node-") ? [Number(word.slice("node-".length)) - 1] : [];
}
