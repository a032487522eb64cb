import type { z } from "zod";
import { phiTimeout } from "../cluster/detectors/phiAccrual.js";
import { span } from "../input/distributions/lawNotation.js";
import { block, positive } from "../input/document/fields.js";
import { deterministic } from "../kernel/distributions/deterministic.js";
import { platform } from "./platform.js";
import { NODE_FAULTS } from "./protocol.js";
import { anyDisk } from "./shared/incident/disk.js";
import { inSteps, type Step, silence } from "./shared/incident/steps.js";
import { between, only, rulesFrom } from "./shared/settings/settingRule.js";

const settings = block({
  threshold: positive.max(100).describe("phi_convict_threshold."),
  gossip: span.describe("Between rounds of gossip: {default}."),
});

const { refusesNumber, refusesTime } = rulesFrom<z.output<typeof settings>>(
  "Cassandra 0.7 to 5.0, DatabaseDescriptor (phi_convict_threshold), Gossiper (intervalInMillis)",
);

/**
 * Failover model of Cassandra. Its phi accrual failure detector (exponentially distributed intervals) convicts a node a
 * fixed time after the last heartbeat, and coordinators then use other replicas. Each gossip round sends a heartbeat
 * and evaluates φ. A killed process is assumed to be detected no sooner than a silent one. A node that shuts down
 * gracefully announces it.
 * Sources: phi_convict_threshold of cassandra.yaml; gossip every second; FailureDetector.
 */
export const cassandra = platform({
  name: "cassandra",
  runs: ["sharesLoad"],
  writtenEverywhere: true,
  settings,
  rules: [
    refusesNumber("threshold", between(5, 16), "phi_convict_threshold must be between 5 and 16"),
    refusesTime("gossip", only(1), "gossip runs every second; no setting of cassandra.yaml changes that"),
  ],
  faults: NODE_FAULTS,
  disk: () => ({
    ...anyDisk({
      as: "stop",
      does: "the node ends its gossip and takes no more requests",
      source: "cassandra.yaml, commit_failure_policy: stop",
    }),
    diskSlow: { does: "gossip goes on, so the node stays up for the others while its writes time out" },
  }),
  told: () => ({
    affected: "its own clients, and requests that need this very replica",
    oldLeader: "is taken for up again, and is sent the hints kept for it",
  }),
  incident({ threshold, gossip }, fault) {
    const timeout = phiTimeout({ shape: "exponential", threshold, mean: gossip, deviation: 0 });
    const convicted: Step = { name: "convicted", law: deterministic({ value: 0 }), ends: "both" };
    return inSteps(fault === "stop" ? [convicted] : [...silence(timeout, gossip, gossip), convicted]);
  },
});
