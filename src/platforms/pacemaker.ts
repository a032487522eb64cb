import { z } from "zod";
import { majority } from "../cluster/quorum/majority.js";
import { block, duration } from "../input/document/fields.js";
import { deterministic } from "../kernel/distributions/deterministic.js";
import { immediate } from "../kernel/distributions/immediate.js";
import { uniform } from "../kernel/distributions/uniform.js";
import { corosync, newMembership } from "./corosync.js";
import { platform } from "./platform.js";
import { inSteps, type Step } from "./shared/incident/steps.js";
import { inS } from "./shared/settings/fields.js";
import { cut, rulesFrom, type SettingRule, within } from "./shared/settings/settingRule.js";

const settings = block({
  ring: corosync.settings.describe("The Corosync ring below."),
  quorum: z.enum(["majority", "two_node", "qdevice"]).describe("How those that are left keep quorum."),
  monitor: inS.span.describe("Interval of the recurring monitor: {default}."),
  timeout: inS.span.describe("timeout of a monitor or a stop that hangs: {default}."),
  fencing: duration.describe("Until the fence device confirms; 0s = stonith-enabled=false."),
});
type Settings = z.output<typeof settings>;

const { usesTime } = rulesFrom<Settings>("Pacemaker 2 and 3, lib/common/strings.c: pcmk__parse_ms");

const rules: readonly SettingRule<Settings>[] = [
  ...within("ring", ({ ring }: Settings) => ring, corosync.rules),
  usesTime("monitor", cut(1000), "the interval of an operation is cut to whole milliseconds"),
];

/**
 * The share of incidents in which the controller finds updates of its peers pending when it has read the cluster's
 * state, sleeps a second and reads it again: 8 of 15 measured.
 */
const UPDATES_PENDING = 0.5;
/** daemons/controld/controld_schedulerd.c, "Re-asking for the CIB": sleep(1). */
const PAUSE = deterministic({ value: 1 });
/** The controllers agree on who leads, schedule, and start one small resource: measured. */
const TRANSITION = uniform({ from: 0.14, to: 0.23 });
/** Stopping and starting one small resource where it failed: measured. */
const RECOVERY = uniform({ from: 0.1, to: 0.5 });

/**
 * Pacemaker on a Corosync ring: new membership, schedule, fence, start elsewhere; nothing is started without quorum
 * (no-quorum-policy stop). A node that stops in good order moves its resources first. `databaseKill` is the death of the
 * resource alone: the next look of its monitor finds it, and it is started again in place; with `databaseFreeze` that look hangs first.
 * Sources: Pacemaker Explained (cluster options, operations), daemons/controld.
 */
export const pacemaker = platform({
  name: "pacemaker",
  runs: ["failsOver"],
  settings,
  rules,
  faults: ["kill", "stop", "hostLoss", "partition", "linkDown", "freeze", "databaseKill", "databaseFreeze"],
  inPlace: ["databaseKill", "databaseFreeze"],
  disk: (settings) => ({
    diskFull: { does: "a monitor that writes nothing finds nothing" },
    diskSlow: {
      does: "the monitor and then the stop hang until their timeouts, and a failed stop has the node fenced",
      steps: stopFails(settings, settings.timeout),
    },
    diskLoss: {
      does: "the monitor and then the stop fail, and a failed stop has the node fenced",
      steps: stopFails(settings, 0),
    },
  }),
  told: ({ fencing }, fault) => ({
    affected: "all clients of its resources",
    oldLeader:
      fault === "databaseFreeze"
        ? "has its resource started anew"
        : fencing > 0
          ? "has been fenced, and joins without resources after its restart"
          : "was not fenced: its resources may run twice until the cluster stops them",
  }),
  incident(settings, fault) {
    if (fault === "databaseKill") return inSteps(resourceLost(settings, 0));
    if (fault === "databaseFreeze") return inSteps(resourceLost(settings, settings.timeout));
    return inSteps(fault === "stop" ? RESOURCES_MOVED : nodeLost(settings));
  },
});

const RESOURCES_MOVED: readonly Step[] = [
  { name: "leave", law: immediate(), ends: "detected" },
  { name: "pause", law: PAUSE, chance: UPDATES_PENDING },
  { name: "transition", law: TRANSITION, ends: "restored" },
];

function nodeLost({ ring, quorum, fencing }: Settings): readonly Step[] {
  if (!keepsQuorum(ring.nodes, quorum)) return newMembership(ring);
  return [
    // A node that is back before the new membership stands was never lost.
    ...newMembership(ring).map((step, i, all) => ({ ...step, decides: i === all.length - 1 })),
    { name: "pause", law: PAUSE, chance: UPDATES_PENDING },
    { name: "fence", law: deterministic({ value: fencing }) },
    { name: "transition", law: TRANSITION, ends: "restored" },
  ];
}

/** @throws RangeError for two_node with more than two. */
function keepsQuorum(nodes: number, quorum: Settings["quorum"]): boolean {
  if (quorum === "two_node" && nodes !== 2) throw new RangeError(`two_node is for 2 nodes, not ${nodes}`);
  const device = quorum === "qdevice" ? 1 : 0;
  return quorum === "two_node" || nodes - 1 + device >= majority(nodes + device);
}

/** The next monitor fails, when it has hung for so many seconds. */
const monitorFails = ({ monitor }: Settings, hangs: number): Step => ({
  name: "monitor",
  law: uniform({ from: hangs, to: hangs + monitor }),
  ends: "detected",
});

function resourceLost(settings: Settings, hangs: number): readonly Step[] {
  return [monitorFails(settings, hangs), { name: "recovery", law: RECOVERY, ends: "restored" }];
}

/** What cannot be stopped starts elsewhere only when its node is fenced; without fencing it is blocked. */
function stopFails(settings: Settings, hangs: number): readonly Step[] {
  if (settings.fencing === 0) return [monitorFails(settings, hangs)];
  return [
    monitorFails(settings, hangs),
    { name: "stop", law: deterministic({ value: hangs }), decides: true },
    { name: "fence", law: deterministic({ value: settings.fencing }) },
    { name: "transition", law: TRANSITION, ends: "restored" },
  ];
}
