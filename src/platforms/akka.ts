import { z } from "zod";
import { phiTimeout } from "../cluster/detectors/phiAccrual.js";
import { span } from "../input/distributions/lawNotation.js";
import { block, duration, positive } from "../input/document/fields.js";
import { deterministic } from "../kernel/distributions/deterministic.js";
import { uniform } from "../kernel/distributions/uniform.js";
import { platform } from "./platform.js";
import { NODE_FAULTS } from "./protocol.js";
import { anyDisk } from "./shared/incident/disk.js";
import { inSteps, type Step, silence } from "./shared/incident/steps.js";
import { cut, rulesFrom } from "./shared/settings/settingRule.js";

const settings = block({
  threshold: positive.max(100).describe("failure-detector.threshold."),
  heartbeat: span.describe("heartbeat-interval: {default}."),
  deviation: duration.describe("min-std-deviation: {default}."),
  pause: duration.describe("acceptable-heartbeat-pause: {default}."),
  stableAfter: duration.describe("split-brain-resolver.stable-after: {default}."),
  removalMargin: duration.describe("down-removal-margin; 0s, or off there: as long as stable-after.").optional(),
  splitBrainResolver: z.boolean().describe("downing-provider-class names the split brain resolver.").optional(),
});

const { refusesTime, usesTime } = rulesFrom<z.output<typeof settings>>(
  "Akka 2.0 and later, PhiAccrualFailureDetector: require, toMillis",
);

/** Time to gossip the downing decision and start the actors. Assumed. */
const STARTED = uniform({ from: 0.5, to: 2 });
/** `unreachable-nodes-reaper-interval`, in seconds. */
const UNREACHABLE_LOOK = 1;

/**
 * Failover model of an Akka cluster that loses the node running a singleton or shard region. The node becomes
 * unreachable when the phi accrual failure detector (normally distributed intervals) crosses its threshold, and is
 * downed once membership has been stable. Its actors start elsewhere after the down removal margin, during which the
 * other side of a partition downs itself. A node that shuts down gracefully leaves first.
 * Sources: akka cluster reference.conf (failure-detector, split-brain-resolver), SplitBrainResolverProvider.scala
 * (downRemovalMargin); Akka documentation, split brain resolver, expected failover time: about 45 s.
 */
export const akka = platform({
  name: "akka",
  runs: ["sharesLoad"],
  settings,
  rules: [
    refusesTime(
      "deviation",
      (deviation) => (deviation >= 0.001 ? deviation : 0.1),
      "failure-detector.min-std-deviation must be more than 0, and counts in whole milliseconds",
    ),
    usesTime("deviation", cut(1000), "it counts in whole milliseconds"),
    usesTime("pause", cut(1000), "it counts in whole milliseconds"),
  ],
  faults: NODE_FAULTS,
  disk: () => anyDisk({ does: "heartbeats need no disk, so the node keeps its actors" }),
  told: () => ({
    affected: "those who send to its singletons and shards",
    oldLeader: "learns that it was downed and shuts down; it joins again only after a restart",
  }),
  incident({ threshold, heartbeat, deviation, pause, stableAfter, removalMargin, splitBrainResolver }, fault) {
    const timeout = phiTimeout({ shape: "logistic", threshold, mean: heartbeat, deviation, pause });
    const seen: Step = { name: "unreachable", law: deterministic({ value: 0 }), ends: "detected" };
    const started: Step = { name: "start", law: STARTED, ends: "restored" };
    if (fault === "stop") return inSteps([seen, started]);
    const unreachable = [...silence(timeout, heartbeat, UNREACHABLE_LOOK), seen];
    if (splitBrainResolver === false) return inSteps(unreachable);
    const stable: Step = { name: "stable", law: deterministic({ value: stableAfter }), ends: "letGo" };
    const removed: Step = { name: "removal margin", law: deterministic({ value: removalMargin || stableAfter }) };
    return inSteps([...unreachable, stable, removed, started]);
  },
});
