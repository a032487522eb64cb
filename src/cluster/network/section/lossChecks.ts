import type { Finding, PathPart } from "../../../input/diagnostics/problem.js";
import type { NetworkDocument } from "./networkSchema.js";

/** Returns findings for heartbeat loss and latency settings that are invalid or would have no effect. */
export function lossFindings(written: NetworkDocument, nodes: number | undefined): Finding[] {
  return [
    ...placeFindings(written, nodes),
    ...shareFindings(written),
    ...latencyFindings(written),
    ...checkMisses(written),
  ];
}

/**
 * Limits on missed heartbeats. With independent loss, run time grows with their square. With bursts, memory grows with
 * their square and run time with their cube.
 */
const MAX_MISSES = { independent: 100_000, bursty: 1000 };

function checkMisses({ network, detection }: NetworkDocument): Finding[] {
  if ((network?.loss ?? network?.latency) === undefined || !isByHeartbeats(detection)) return [];
  const { misses } = (detection as { heartbeat: { misses: number } }).heartbeat;
  const limit = typeof network?.loss === "object" ? MAX_MISSES.bursty : MAX_MISSES.independent;
  if (misses <= limit) return [];
  const message = `must be at most ${limit} on a network that loses or delays heartbeats, not ${misses}; use a longer interval instead`;
  return [{ path: ["detection", "heartbeat", "misses"], message, reads: ["network"] }];
}

/** Checks that loss and latency apply, which needs heartbeat detection and more than one node. */
function placeFindings({ network, detection, platform }: NetworkDocument, nodes: number | undefined): Finding[] {
  const asked = (["loss", "latency"] as const).filter((field) => network?.[field] !== undefined);
  return asked.flatMap((field): Finding[] => {
    const path: PathPart[] = ["network", field];
    if (nodes === 1) return [{ path, message: "means nothing for one node: nobody listens", at: "key" }];
    if (platform !== undefined) {
      const message = "means nothing on a platform, which has heartbeats of its own; leave one of them out";
      return [{ path, message, at: "key", reads: ["platform"] }];
    }
    if (isByHeartbeats(detection)) return [];
    const example = "detection: {heartbeat: {every: 1s, misses: 3}}";
    return [{ path, message: "needs detection by heartbeats", example, at: "key", reads: ["detection"] }];
  });
}

function shareFindings({ network }: NetworkDocument): Finding[] {
  const loss = network?.loss;
  if (loss === undefined) return [];
  const path: PathPart[] = ["network", "loss"];
  if (typeof loss === "number") {
    return loss < 1 ? [] : [{ path, message: "nobody would ever hear of anybody", example: "1%" }];
  }
  const found: Finding[] = [];
  if ((network?.rings ?? 1) > 1) {
    const message = `in bursts is known of one ring, not of ${network!.rings} that lose alike or apart`;
    found.push({ path, message, suggestion: "rings: 1", at: "key", reads: ["network.rings"] });
  }
  if ("share" in loss) {
    const { share, burst } = loss;
    if (share >= 1)
      found.push({ path: [...path, "share"], message: "nobody would ever hear of anybody", example: "1%" });
    else if (burst < 1 / (1 - share)) {
      const message = `is less than ${Number((1 / (1 - share)).toPrecision(4))}, the row of losses where each is lost by itself`;
      found.push({ path: [...path, "burst"], message, suggestion: `loss: ${100 * share}%` });
    } else if (share > burst / (burst + 1)) {
      const message = `is more than bursts of ${burst} with a heartbeat received between them can lose`;
      found.push({ path: [...path, "share"], message });
    }
    return found;
  }
  if (loss.good >= 1) found.push({ path: [...path, "good"], message: "a good line does not lose everything" });
  for (const change of ["toBad", "toGood"] as const) {
    if (loss[change] === 0) {
      const message = "a line that never changes is not good and bad: say one share";
      found.push({ path: [...path, change], message, example: "loss: 1%" });
    }
  }
  return found;
}

function latencyFindings({ network }: NetworkDocument): Finding[] {
  if (network?.jitter === undefined) return [];
  const { latency, jitter } = network;
  const path: PathPart[] = ["network", "jitter"];
  if (latency === undefined) return [{ path, message: "needs latency beside it", example: "latency: 5ms", at: "key" }];
  if (typeof latency !== "number")
    return [{ path, message: "stands beside a law of latency, which says it itself", at: "key" }];
  if (jitter <= latency) return [];
  return [{ path, message: "is more than the latency: a heartbeat would come before it is sent" }];
}

const isByHeartbeats = (detection: unknown): boolean =>
  typeof detection === "object" && detection !== null && "heartbeat" in detection && detection.heartbeat !== undefined;
