import { z } from "zod";
import { span } from "../input/distributions/lawNotation.js";
import { block, duration } from "../input/document/fields.js";
import { deterministic } from "../kernel/distributions/deterministic.js";
import { uniform } from "../kernel/distributions/uniform.js";
import { platform } from "./platform.js";
import type { FaultKind } from "./protocol.js";
import { anyDisk } from "./shared/incident/disk.js";
import { inSteps, type Step } from "./shared/incident/steps.js";
import { inS } from "./shared/settings/fields.js";
import { only, rounded, rulesFrom, type SettingRule } from "./shared/settings/settingRule.js";

const settings = block({
  heartbeat: span.describe("Between heartbeats of a host: {default}."),
  hostFailed: span.describe("Silence until a host counts as failed: {default}."),
  datastores: z.boolean().describe("Hosts share datastores for heartbeats, in which HA looks before it gives one up."),
  struck: z.enum(["host", "primary"]).describe("Which host is lost; primary: that of which the others take orders."),
  monitoring: z.boolean().describe("VM monitoring: a guest without heartbeats is reset."),
  guestFailed: inS.span.describe("VM monitoring, failure interval: {default}."),
  ioInterval: inS.duration.describe("das.iostatsInterval, without disk and network I/O before a reset: {default}."),
  bootFrom: duration.describe("A guest boots and its service starts, at least."),
  bootTo: span.describe("A guest boots and its service starts, at most."),
});
type Settings = z.output<typeof settings>;

const { refusesTime, usesTime } = rulesFrom<Settings>(
  "vSphere 5.0 and later, availability guide (heartbeats every second, failed after 15 s); das.failuredetectiontime is of 4.1 and before",
);

const rules: readonly SettingRule<Settings>[] = [
  usesTime("heartbeat", only(1), "das.failuredetectioninterval is ignored: hosts send a heartbeat every second"),
  usesTime("hostFailed", only(15), "das.failuredetectiontime is ignored: a host has failed after 15 s"),
  refusesTime("guestFailed", rounded(1), "the failure interval of VM monitoring is a whole number of seconds"),
  refusesTime("ioInterval", rounded(1), "das.iostatsInterval is a whole number of seconds"),
];

/** Placing and powering on the machines of a failed host: assumed. */
const PLACEMENT = uniform({ from: 2, to: 10 });

/** By so much later a host is given up that could still be heard in a datastore: 18 s instead of 15 (D. Epping, vSphere HA Deepdive). */
const DATASTORES = 3;
/** From the loss of the primary host to the first restart: the others elect a new one, which looks at all hosts anew (the same). */
const NEW_PRIMARY = 35;

/**
 * vSphere HA restarts virtual machines: those of a failed host elsewhere, and, where VM monitoring is turned on, one in place whose
 * guest gives no heartbeat and has read, written and sent nothing for two minutes. Without it nobody restarts a guest that is stuck.
 * A node of the design is a host with its machine. A partition with storage heartbeats left, and the isolation response (leave
 * powered on by default), restart nothing.
 * Sources: vSphere availability guides (heartbeats every second, host failed after 15 s without them and without an answer to pings;
 * VM and application monitoring: disabled, failure interval 30 s, das.iostatsInterval 120 s), 6.0 to 8.0. A host that enters
 * maintenance mode has its machines moved to others while they run (vSphere resource management, "Using Maintenance Mode"; vMotion,
 * "without service interruption").
 */
export const vsphere = platform({
  name: "vsphere",
  otherNames: ["vsphere-ha", "vmware", "vmware-ha"],
  runs: ["failsOver", "placesPods"],
  settings,
  rules,
  faults: ["kill", "hostLoss", "freeze", "partition", "linkDown"],
  inPlace: ["kill", "freeze"],
  startsAsAfter: "hostLoss",
  movesRunning: true,
  disk: () => ({
    ...anyDisk({
      does: "without VM Component Protection nobody restarts a machine that has lost its datastore",
      source: "vSphere availability guide 6.7",
    }),
    diskFull: { does: "a machine that needs more of a full datastore is paused until a person makes room" },
  }),
  told: () => ({
    affected: "all clients of the machine",
    oldLeader: "has been reset, and what it had in memory is lost",
  }),
  incident: (settings, fault) => inSteps(stepsOf(settings, fault)),
});

/** @throws RangeError when a host would fail between two of its heartbeats, or boot takes no range. */
function stepsOf(settings: Settings, fault: FaultKind): Step[] {
  const { heartbeat, hostFailed, monitoring, guestFailed, ioInterval, bootFrom, bootTo } = settings;
  if (!(hostFailed > heartbeat)) throw new RangeError(`hostFailed (${hostFailed} s) must be longer than a heartbeat`);
  if (!(bootFrom < bootTo)) throw new RangeError(`bootFrom (${bootFrom} s) must be less than bootTo (${bootTo} s)`);
  // The machines go on where they are: the service is up for whoever reaches them, and nobody restarts it.
  if (fault === "partition" || fault === "linkDown") return [];
  const boot: Step = { name: "boot", law: uniform({ from: bootFrom, to: bootTo }), ends: "restored" };
  if (fault !== "hostLoss") {
    const silent = deterministic({ value: Math.max(guestFailed, ioInterval) });
    return monitoring ? [{ name: "guest silent", law: silent, ends: "detected" }, boot] : [];
  }
  const silent = settings.struck === "primary" ? NEW_PRIMARY : hostFailed + (settings.datastores ? DATASTORES : 0);
  return [
    { name: "heartbeat", law: uniform({ from: 0, to: heartbeat }) },
    { name: "host silent", law: deterministic({ value: silent - heartbeat }), ends: "detected" },
    { name: "placement", law: PLACEMENT },
    boot,
  ];
}
