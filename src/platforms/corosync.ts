import { z } from "zod";
import { block, count } from "../input/document/fields.js";
import { deterministic } from "../kernel/distributions/deterministic.js";
import { immediate } from "../kernel/distributions/immediate.js";
import type { Law } from "../kernel/distributions/law.js";
import { uniform } from "../kernel/distributions/uniform.js";
import { platform } from "./platform.js";
import { anyDisk } from "./shared/incident/disk.js";
import { inSteps, type Step } from "./shared/incident/steps.js";
import { inMs } from "./shared/settings/fields.js";
import { atLeast, atMost, rounded, rulesFrom, type SettingRule } from "./shared/settings/settingRule.js";

const settings = block({
  nodes: z.int().min(2).describe("Nodes in the nodelist, the lost one included."),
  token: inMs.span.describe("token, before the coefficient: {default}."),
  tokenCoefficient: inMs.duration.describe("token_coefficient: what each node beyond the second adds to the token."),
  retransmits: count.max(1000).describe("token_retransmits_before_loss_const."),
  join: inMs.duration.describe("join: after it an unanswered join message is sent again."),
  consensus: inMs.span.describe("consensus; 1.2 times the effective token unless told.").optional(),
});
type Settings = z.output<typeof settings>;

/** PROCESSOR_COUNT_MAX: the largest ring. */
export const MAX_RING_NODES = 384;

/** Refuses more nodes than a Corosync ring holds, for any platform that runs on one. */
export const ringSizeRule = <Ring extends { nodes: number }>(): SettingRule<Ring> =>
  rulesFrom<Ring>("Corosync 3.1, include/corosync/totem/totem.h: PROCESSOR_COUNT_MAX").refusesNumber(
    "nodes",
    atMost(MAX_RING_NODES),
    `a Corosync ring has at most ${MAX_RING_NODES} nodes`,
  );

const { refusesTime, usesTime } = rulesFrom<Settings>(
  "Corosync 3.1, exec/totemconfig.c: totem_volatile_config_read, totem_volatile_config_validate",
);
/** Three ticks of a kernel of 100 Hz: no timeout may be shorter. */
const MINIMUM = 0.03;

const milliseconds = (setting: keyof Settings, key: string): SettingRule<Settings> =>
  refusesTime(setting, rounded(1000), `${key} is a whole number of milliseconds`);

const rules: readonly SettingRule<Settings>[] = [
  ringSizeRule(),
  milliseconds("token", "token"),
  milliseconds("tokenCoefficient", "token_coefficient"),
  milliseconds("join", "join"),
  milliseconds("consensus", "consensus"),
  refusesTime(
    "token",
    leastToken,
    "the effective token, divided by token_retransmits_before_loss_const + 0.2, must be at least 30 ms",
  ),
  usesTime("join", (join) => (join === 0 ? 0.05 : join), "0 stands for the default"),
  refusesTime("join", atLeast(MINIMUM), "join may not be less than 30 ms"),
  refusesTime("consensus", atLeast(MINIMUM), "consensus may not be less than 30 ms"),
  refusesTime("consensus", (consensus, { join }) => Math.max(consensus, join), "consensus may not be less than join"),
  refusesTime("join", mostJoin, "join may not be more than consensus, 1.2 times the effective token unless told"),
];

/** In milliseconds, as it is cut to them: token ÷ (retransmits + 0.2) ≥ 30. */
function leastToken(token: number, { nodes, retransmits, tokenCoefficient }: Settings): number {
  const least = Math.ceil(MINIMUM * 1000 * (retransmits + 0.2) - 1e-9) / 1000;
  return Math.max(token, least - Math.max(0, nodes - 2) * tokenCoefficient);
}

function mostJoin(join: number, settings: Settings): number {
  if (settings.consensus !== undefined) return join;
  return Math.min(join, Math.floor(1200 * effectiveToken(settings) + 1e-6) / 1000);
}

/** exec/totemconfig.c takes this off the hold time: a tick of a 100 Hz kernel. */
const KERNEL_TICK = 0.01;
/** Committing and recovering the new ring: measured, 4 ms with a round trip below a millisecond. */
const RECOVERY = 0.004;
const recovery = deterministic({ value: RECOVERY });
/** The share of memberships that need a second join message: seen in 6 of 65 with two survivors, 0 of 30 with one. */
const JOIN_AGAIN = 0.1;

/**
 * Corosync's ring. The token of an idle ring rests with its representative up to the hold time, then goes round;
 * whoever waits for it longer than the token timeout forms a new ring, and one that does not join is given up after
 * the consensus timeout. A killed process and a silent host look the same: knet's own pings do not hasten it. A node
 * that stops says that it leaves, and a new ring forms at once.
 * Sources: corosync.conf(5), exec/totemconfig.c (defaults), exec/totemsrp.c (gather, consensus).
 */
export const corosync = platform({
  name: "corosync",
  runs: [],
  settings,
  rules,
  faults: ["kill", "stop", "hostLoss", "partition", "linkDown", "freeze"],
  // Even one that is lost is back in the ring, until the others have given it up.
  returns: (settings) => (noticed) => rejoined(settings, noticed),
  disk: () => anyDisk({ does: "the token needs no disk, so the node stays a member" }),
  told: () => ({
    affected: "all that wait for messages of the ring, on every node",
    oldLeader: "forms a ring of its own, which is merged with that of the others",
  }),
  incident: (settings, fault) =>
    inSteps([
      ...(fault === "stop" ? [{ name: "leave", law: recovery, ends: "detected" as const }] : newMembership(settings)),
      { name: "members", law: immediate(), ends: "restored" },
    ]),
});

/**
 * From the end of a fault to the ring with all its members. While the token is only late, whoever had it last sends it again; once
 * it is lost, all ask one another to join until everybody has, or the consensus timeout gives up who has not (memb_join_process).
 */
function rejoined(settings: Settings, lost: boolean): Law {
  if (lost) return uniform({ from: RECOVERY, to: settings.join + RECOVERY });
  return uniform({ from: 0, to: effectiveToken(settings) / (settings.retransmits + 0.2) });
}

/** From the loss of a node to the membership of those that are left. */
export function newMembership(settings: Settings): readonly Step[] {
  const token = effectiveToken(settings);
  const hold = holdTime(settings);
  return [
    { name: "token held", law: hold > 0 ? uniform({ from: 0, to: hold }) : deterministic({ value: 0 }) },
    { name: "token lost", law: deterministic({ value: token - hold }), ends: "detected" },
    { name: "consensus", law: deterministic({ value: settings.consensus ?? 1.2 * token }) },
    {
      name: "join again",
      law: deterministic({ value: settings.join }),
      chance: settings.nodes > 2 ? JOIN_AGAIN : 0,
    },
    { name: "recovery", law: recovery },
  ];
}

/** The token timeout in force, in seconds: the coefficient counts from the third node on. */
function effectiveToken({ nodes, token, tokenCoefficient }: Settings): number {
  return token + Math.max(0, nodes - 2) * tokenCoefficient;
}

/** How long the representative holds the token of an idle ring, in seconds: 0.8 of the retransmit timeout. */
function holdTime(settings: Settings): number {
  return Math.max(0, (0.8 * effectiveToken(settings)) / (settings.retransmits + 0.2) - KERNEL_TICK);
}
