import { z } from "zod";
import { span } from "../input/distributions/lawNotation.js";
import { block, count, duration, positive } from "../input/document/fields.js";
import { mixture } from "../kernel/distributions/composite/mixture.js";
import { deterministic } from "../kernel/distributions/deterministic.js";
import { immediate } from "../kernel/distributions/immediate.js";
import type { Law } from "../kernel/distributions/law.js";
import { uniform } from "../kernel/distributions/uniform.js";
import { platform } from "./platform.js";
import { type FaultKind, NODE_FAULTS } from "./protocol.js";
import { requireCoordinator } from "./shared/incident/coordinator.js";
import { anyDisk } from "./shared/incident/disk.js";
import { inSteps, type Step } from "./shared/incident/steps.js";

const settings = block({
  nodes: count.describe("Client nodes of the region; many of them send heartbeats less often."),
  minHeartbeatTtl: span.describe("min_heartbeat_ttl: {default}."),
  maxHeartbeatsPerSecond: positive.describe("max_heartbeats_per_second."),
  heartbeatGrace: span.describe("heartbeat_grace: {default}."),
  failoverHeartbeatTtl: span.describe("failover_heartbeat_ttl: the TTL that a new leader gives every node.").optional(),
  drains: z
    .boolean()
    .describe("A node is drained when it is stopped: drain_on_shutdown with leave_on_terminate, or by hand."),
  restartDelay: span.describe("delay of the job's restart block: {default}."),
  startFrom: duration.describe("Schedule, pull, start and be healthy, at least."),
  startTo: span.describe("Schedule, pull, start and be healthy, at most."),
});
type Settings = z.output<typeof settings>;

/** Maximum jitter of a restart, as a fraction of the restart delay. */
const JITTER = 0.25;
/** Time until the servers have a new leader. Measured with Nomad 1.11.3 and a raft_multiplier of 1. */
const LEADER_ELECTION = uniform({ from: 2.5, to: 4 });
/** Number of discrete values that approximate the range of heartbeat TTLs. */
const TTLS = 32;

/**
 * Failover model of a Nomad service job (see `nomad-servers` for the loss of a server). A killed task is restarted in
 * place after its restart delay. Every other fault affects the node, which is marked down a grace period after its
 * missed heartbeat. Its allocations are then rescheduled at once. A stopped agent notifies nobody unless it drains.
 * Not modeled: a job's disconnect block and its volumes.
 * Sources: hashicorp/nomad 2.0 nomad/heartbeat.go, client/client.go (registerAndHeartbeat),
 * taskrunner/restarts/restarts.go.
 */
export const nomad = platform({
  name: "nomad",
  otherNames: ["hashicorp-nomad"],
  runs: ["failsOver", "placesPods"],
  settings,
  rules: [],
  faults: NODE_FAULTS,
  inPlace: ["kill"],
  startsAsAfter: "stop",
  disk: () => anyDisk({ does: "the node still sends heartbeats, and its allocations stay" }),
  told: () => ({
    affected: "clients of the allocation",
    oldLeader: "is ready again and stops the allocations that were replaced; none moves back",
  }),
  members: () => ({ names: ["leader"], faults: ["kill", "freeze"] }),
  incident(settings, fault, _lasts, absences) {
    const { startFrom, startTo, failoverHeartbeatTtl = 0 } = settings;
    if (!(startFrom < startTo))
      throw new RangeError(`startFrom (${startFrom} s) must be less than startTo (${startTo} s)`);
    const incident = inSteps([
      ...beforeStart(settings, fault),
      { name: "start", law: uniform({ from: startFrom, to: startTo }), ends: "restored" },
    ]);
    return requireCoordinator(incident, absences, {
      decides: "grace",
      replacement: () => LEADER_ELECTION,
      warmUp: deterministic({ value: failoverHeartbeatTtl }),
    });
  },
});

function beforeStart(settings: Settings, fault: FaultKind): Step[] {
  const { drains, restartDelay, heartbeatGrace } = settings;
  const known: Step = { name: "known", law: immediate(), ends: "detected" };
  if (fault === "kill")
    return [known, { name: "restart delay", law: uniform({ from: restartDelay, to: (1 + JITTER) * restartDelay }) }];
  if (fault === "stop" && drains) return [known];
  return [
    { name: "heartbeat due", law: ttlLeft(settings) },
    { name: "grace", law: deterministic({ value: heartbeatGrace }), ends: "detected" },
  ];
}

/**
 * Returns the heartbeat TTL that remains at the fault. Each TTL is one to two times the minimum, and a fault is more
 * likely to fall into a long one (length bias).
 */
function ttlLeft({ nodes, minHeartbeatTtl, maxHeartbeatsPerSecond }: Settings): Law {
  const least = Math.max(minHeartbeatTtl, nodes / maxHeartbeatsPerSecond);
  const factors = Array.from({ length: TTLS }, (_, i) => 1 + (i + 0.5) / TTLS);
  return mixture({
    parts: factors.map((factor) => ({ weight: factor / (1.5 * TTLS), law: uniform({ from: 0, to: factor * least }) })),
  });
}
