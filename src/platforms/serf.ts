import { z } from "zod";
import { Mark } from "../cluster/vocabulary.js";
import { span } from "../input/distributions/lawNotation.js";
import { block, count } from "../input/document/fields.js";
import { deterministic } from "../kernel/distributions/deterministic.js";
import { uniform } from "../kernel/distributions/uniform.js";
import { log } from "../kernel/math/maths.js";
import type { Declare, Model } from "../kernel/model.js";
import { layOut, type World } from "../kernel/world.js";
import { platform } from "./platform.js";
import { type FaultKind, NODE_FAULTS } from "./protocol.js";
import { anyDisk } from "./shared/incident/disk.js";
import { createIncidentModel } from "./shared/incident/incidentModel.js";
import { inSteps } from "./shared/incident/steps.js";
import type { SettingRule } from "./shared/settings/settingRule.js";

const settings = block({
  members: count.max(1000).describe("Members of the gossip pool, the lost one included."),
  probe: span.describe("probe_interval: {default}."),
  suspicionMult: count.max(10).describe("suspicion_mult."),
  maxMult: count.max(100).describe("Suspicion max timeout mult."),
  leaves: z.boolean().describe("leave_on_terminate: an agent that is stopped says that it leaves."),
});
type Settings = z.output<typeof settings>;

/**
 * memberlist accepts any value: config.go and newMemberlist of hashicorp/memberlist 0.5 validate none of these
 * settings.
 */
const rules: readonly SettingRule<Settings>[] = [];

interface SerfWorld extends World {
  /** Number of members that suspect the lost one. */
  readonly suspect: Int32Array;
  readonly declared: Int32Array;
  /** Indexed by the number of confirmations: 1 once the suspicion timeout for that number has passed. */
  readonly passed: Int32Array;
}

const Activity = { PROBE: 0, SUSPECT: 1, PATIENCE: 2 } as const;

/**
 * Failure detection model of memberlist, by which Consul, Nomad and Serf detect lost members and remove their services.
 * It implements SWIM (Das, Gupta and Motivala, 2002) with Lifeguard (Dadgar, Phillips and Currey, 2018). Each member
 * probes the others in shuffled round-robin order, one per probe interval. The first to get no direct or indirect ack
 * suspects the member. The suspicion timeout starts at its maximum and shrinks with each confirmation, reaching its
 * minimum at suspicion_mult − 2 of them. A refused connection gives no information. A leaving member announces it, but
 * an agent stopped with SIGTERM leaves only if configured to.
 * Sources: hashicorp/memberlist config.go (DefaultLANConfig), state.go (probeNode, suspectNode), suspicion.go.
 */
export const serf = platform({
  name: "serf",
  runs: [],
  settings,
  rules,
  faults: NODE_FAULTS,
  disk: () => anyDisk({ does: "probes need no disk, so the member stays alive for the others" }),
  told: () => ({
    affected: "those who are sent to this member",
    oldLeader: "refutes its death and is a member again",
  }),
  incident: (settings, fault: FaultKind) =>
    fault === "stop" && settings.leaves ? inSteps([{ name: "leave", law: LEAVE, ends: "both" }]) : memberLost(settings),
});

/** Time for a leave to spread by gossip. Assumed to take a few rounds of 200 ms. */
const LEAVE = uniform({ from: 0.2, to: 1 });

/**
 * Builds the incident in which one member stops responding.
 * @throws RangeError if there are fewer than three members, which indirect probes need.
 */
function memberLost({ members, probe, suspicionMult, maxMult }: Settings): Model<SerfWorld> {
  if (!(members >= 3)) throw new RangeError(`probes are indirect too, so it takes 3 members, not ${members}`);
  const probers = members - 1;
  const least = suspicionMult * Math.max(1, log(members) / Math.LN10) * probe;
  // If too few members are left to confirm, the minimum timeout applies from the start (suspectNode).
  const agree = members - 2 < suspicionMult - 2 ? 0 : Math.max(0, suspicionMult - 2);
  const layout = layOut([
    { name: "pool", size: 1, fields: { suspect: "value", declared: "value" } },
    { name: "member", size: probers, fields: {} },
    { name: "agreement", size: agree + 1, fields: { passed: "value" } },
  ]);
  const turn = uniform({ from: 0, to: probers * probe });
  const noAnswer = deterministic({ value: probe });
  const borne = Array.from({ length: agree + 1 }, (_, others) =>
    deterministic({ value: patience(others, agree, least, maxMult * least) }),
  );

  function suspected(world: SerfWorld, declare: Declare): void {
    const others = world.suspect[0]!++;
    if (others === 0) for (let i = 0; i <= agree; i++) declare.start(Activity.PATIENCE, i, borne[i]!);
    else if (world.passed[Math.min(others, agree)] === 1) dead(world, declare);
  }

  function fire(activity: number, subject: number, world: SerfWorld, declare: Declare): void {
    if (world.declared[0] === 1) return;
    if (activity === Activity.PROBE) return declare.start(Activity.SUSPECT, subject, noAnswer);
    if (activity === Activity.SUSPECT) return suspected(world, declare);
    world.passed[subject] = 1;
    if (world.suspect[0]! - 1 >= subject) dead(world, declare);
  }

  return createIncidentModel({
    layout,
    activities: [
      { name: "probe", group: 1 },
      { name: "suspect", group: 1 },
      { name: "patience", group: 2 },
    ],
    begin(_world, declare) {
      for (let member = 0; member < probers; member++) declare.start(Activity.PROBE, member, turn);
    },
    fire,
    measure(world, levels) {
      levels.fill(1 - world.declared[0]!);
    },
  });
}

/** Declares the member dead, which removes its services from the catalog at once. */
function dead(world: SerfWorld, declare: Declare): void {
  world.declared[0] = 1;
  declare.mark(Mark.DETECTED, 0);
  declare.mark(Mark.RESTORED, 0);
}

/**
 * Returns the suspicion timeout, which falls from `max` to `min` with the logarithm of the number of confirmations
 * (suspicion.go remainingSuspicionTime, which also truncates it to milliseconds).
 */
function patience(others: number, agree: number, least: number, most: number): number {
  if (agree === 0) return least;
  const share = log(others + 1) / log(agree + 1);
  return Math.max(least, most - share * (most - least));
}
