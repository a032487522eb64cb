import { lawOf } from "../../../input/distributions/law.js";
import type { LawNotation } from "../../../input/distributions/lawNotation.js";
import { shifted } from "../../../kernel/distributions/composite/shifted.js";
import { sumOf } from "../../../kernel/distributions/composite/sum.js";
import type { Law } from "../../../kernel/distributions/law.js";
import { uniform } from "../../../kernel/distributions/uniform.js";
import { wholePower } from "../../detectors/falseSuspicion.js";
import { burstsOf, type GilbertElliott } from "../../detectors/gilbertElliott.js";
import { burstyCycle, independentCycle, type Watching } from "../../detectors/suspicionCycle.js";
import type { SuspicionSpec } from "../networkSpec.js";
import type { WrittenNetwork } from "./networkSchema.js";

/** Returns the heartbeat settings of a detection time, or undefined if it is not specified by heartbeats. */
export function heartbeatsOf(detection: LawNotation): Watching | undefined {
  return typeof detection === "object" ? detection.heartbeat : undefined;
}

/**
 * Returns the distribution of the time from a failure to its detection, accounting for heartbeats lost before the
 * failure and for latency.
 */
export function detectionLaw(notation: LawNotation, network: WrittenNetwork | undefined): Law {
  const watching = heartbeatsOf(notation);
  if (watching === undefined || network === undefined) return lawOf(notation);
  const link = linkOf(network);
  return later(link === undefined ? lawOf(notation) : cycleOf(link, watching).crash, network);
}

/** Returns how live nodes are falsely suspected on a network that loses heartbeats, or undefined if they never are. */
export function suspicionOf(network: WrittenNetwork, watching: Watching): SuspicionSpec | undefined {
  const link = linkOf(network);
  if (link === undefined) return undefined;
  const { first, again, heard } = cycleOf(link, watching);
  return first.mean < Number.POSITIVE_INFINITY ? { first, again, heard, link } : undefined;
}

/** Returns the model of a node's heartbeats being lost on all rings at once, or undefined if none is lost. */
function linkOf({ loss, rings = 1 }: WrittenNetwork): GilbertElliott | undefined {
  if (loss === undefined) return undefined;
  if (typeof loss === "number") {
    const seen = wholePower(loss, rings);
    return seen > 0 ? { lossGood: seen, lossBad: seen, toBad: 0.5, toGood: 0.5 } : undefined;
  }
  if ("share" in loss) return loss.share > 0 ? burstsOf(loss.share, loss.burst) : undefined;
  return { lossGood: loss.good, lossBad: loss.bad, toBad: loss.toBad, toGood: loss.toGood };
}

const cycleOf = (link: GilbertElliott, watching: Watching) =>
  link.lossGood === link.lossBad ? independentCycle(link.lossGood, watching) : burstyCycle(link, watching);

/** Returns the one-way heartbeat latency, or undefined if it is zero. */
export function latencyOf({ latency, jitter = 0 }: WrittenNetwork): Law | undefined {
  if (latency === undefined || latency === "immediate" || latency === 0) return undefined;
  if (typeof latency === "number" && jitter > 0) return uniform({ from: latency - jitter, to: latency + jitter });
  return lawOf(latency);
}

/** Adds the network's latency to a detection time. */
function later(detection: Law, network: WrittenNetwork): Law {
  const latency = latencyOf(network);
  if (latency === undefined) return detection;
  return latency.kind === "deterministic" ? shifted({ by: latency.mean, law: detection }) : sumOf(detection, latency);
}
