import { buildDistribution } from "../../../input/distributions/buildFromNotation.js";
import type { DistributionNotation } from "../../../input/distributions/notationSchema.js";
import { convolve } from "../../../kernel/distributions/composite/convolution.js";
import { shiftDistribution } from "../../../kernel/distributions/composite/shifted.js";
import type { Distribution } from "../../../kernel/distributions/distribution.js";
import { uniform } from "../../../kernel/distributions/uniform.js";
import {
  burstyLossSuspicionCycle,
  type HeartbeatConfig,
  independentLossSuspicionCycle,
} from "../../detectors/falseSuspicionCycle.js";
import { createBurstyLink, type GilbertElliottLink } from "../../detectors/gilbertElliott.js";
import { integerPower } from "../../detectors/timeToFalseSuspicion.js";
import type { FalseSuspicionSpec } from "../networkSpec.js";
import type { RawNetwork } from "./networkSchema.js";

/** Returns the heartbeat settings of a detection time, or undefined if it is not specified by heartbeats. */
export function getHeartbeatConfig(detection: DistributionNotation): HeartbeatConfig | undefined {
  return typeof detection === "object" ? detection.heartbeat : undefined;
}

/**
 * Returns the distribution of the time from a failure to its detection, accounting for heartbeats lost before the
 * failure and for latency.
 */
export function buildDetectionDistribution(
  notation: DistributionNotation,
  network: RawNetwork | undefined,
): Distribution {
  const heartbeat = getHeartbeatConfig(notation);
  if (heartbeat === undefined || network === undefined) return buildDistribution(notation);
  const link = buildLossModel(network);
  return addLatency(
    link === undefined ? buildDistribution(notation) : buildSuspicionCycle(link, heartbeat).crash,
    network,
  );
}

/** Returns how live nodes are falsely suspected on a network that loses heartbeats, or undefined if they never are. */
export function buildFalseSuspicionSpec(
  network: RawNetwork,
  heartbeat: HeartbeatConfig,
): FalseSuspicionSpec | undefined {
  const link = buildLossModel(network);
  if (link === undefined) return undefined;
  const { first, again, heard } = buildSuspicionCycle(link, heartbeat);
  return first.mean < Number.POSITIVE_INFINITY ? { first, again, heard, link } : undefined;
}

/** Returns the model of a node's heartbeats being lost on all rings at once, or undefined if none is lost. */
function buildLossModel({ loss, rings = 1 }: RawNetwork): GilbertElliottLink | undefined {
  if (loss === undefined) return undefined;
  if (typeof loss === "number") {
    const combined = integerPower(loss, rings);
    return combined > 0 ? { lossGood: combined, lossBad: combined, toBad: 0.5, toGood: 0.5 } : undefined;
  }
  if ("share" in loss) return loss.share > 0 ? createBurstyLink(loss.share, loss.burst) : undefined;
  return { lossGood: loss.good, lossBad: loss.bad, toBad: loss.toBad, toGood: loss.toGood };
}

const buildSuspicionCycle = (link: GilbertElliottLink, heartbeat: HeartbeatConfig) =>
  link.lossGood === link.lossBad
    ? independentLossSuspicionCycle(link.lossGood, heartbeat)
    : burstyLossSuspicionCycle(link, heartbeat);

/** Returns the one-way heartbeat latency, or undefined if it is zero. */
export function buildHeartbeatLatency({ latency, jitter = 0 }: RawNetwork): Distribution | undefined {
  if (latency === undefined || latency === "immediate" || latency === 0) return undefined;
  if (typeof latency === "number" && jitter > 0) return uniform({ from: latency - jitter, to: latency + jitter });
  return buildDistribution(latency);
}

/** Adds the network's latency to a detection time. */
function addLatency(detection: Distribution, network: RawNetwork): Distribution {
  const latency = buildHeartbeatLatency(network);
  if (latency === undefined) return detection;
  return latency.kind === "deterministic"
    ? shiftDistribution({ by: latency.mean, distribution: detection })
    : convolve(detection, latency);
}
