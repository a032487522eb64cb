import { said } from "../../input/format/said.js";
import type { Place } from "../../input/source/source.js";
import { hostsOf, type Ring } from "../corosync/ring.js";
import { deviceOnNode, tooFewVotes, type Votes, votesIn, votesText } from "../corosync/votes.js";
import type { Notes } from "../description/notes.js";
import { assumed, type Effect, type Fields, type Finding, partitioned, type Value } from "../description/service.js";
import { type Cib, propertyOf } from "./cib.js";
import type { Fencing } from "./fencing.js";

/** Which nodes continue after a loss, according to Corosync's votes and Pacemaker's policy. */
export interface Quorum {
  readonly at: Place;
  readonly told: string;
  /** The value of the platform's `quorum` setting. */
  readonly kept: "majority" | "two_node" | "qdevice";
  /** The setting that lets every side of a partition continue. */
  readonly ignored?: Pick<Finding, "at" | "text" | "change"> | undefined;
  readonly fields: Fields;
  readonly findings: readonly Finding[];
}

const WITH_DEVICE = { policy: "votequorum", device: "ffsplit" };

export function quorumOf(ring: Ring, cib: Cib | undefined, nodes: number, notes: Notes): Quorum {
  const { file, version } = ring;
  const alone = nodes === 2 ? "two_node" : "majority";
  if (version > 1 && file !== cib && !file.get("quorum", "provider")) return uncounted(file.at, alone);
  if (version === 1 && !cib && nodes === 2) {
    const why = "no-quorum-policy=ignore, as a pair on Corosync 1.x needs it";
    return {
      at: file.at,
      told: "quorum left to Pacemaker",
      kept: alone,
      fields: { quorum: assumed("none", why) },
      findings: [],
    };
  }
  const policy = cib && policyOf(cib, notes);
  const ignored =
    policy?.value === "ignore"
      ? { at: policy.at!, text: "no-quorum-policy is ignore", change: "no-quorum-policy=stop" }
      : undefined;
  const written = votesIn(file, nodes, notes);
  const votes = file === cib && version > 1 && !ignored ? asToolsSetUp(written) : written;
  const withDevice = { quorum: WITH_DEVICE, network: undefined, ...(cib && { "platform.settings.quorum": "qdevice" }) };
  const hosts = [...hostsOf(ring), ...(cib?.all("node") ?? []).map(({ text }) => text.toLowerCase())];
  const shared = ignored ? undefined : votes.device && deviceOnNode(file, hosts);
  // A quorum device on a node acts as that node's second vote: it breaks a tie between halves, and is lost with the
  // node.
  const asTieBreaker = shared && {
    "quorum.device": undefined,
    "quorum.autoTieBreaker":
      nodes % 2 ? undefined : { value: "lowest", why: "the node with the device", at: shared.at },
  };
  const hasCastingVote = votes.device || votes.tieBreaker || votes.each.some((one) => one !== 1);
  return {
    at: votes.twoNode?.at ?? votes.at,
    told: ignored ? "quorum ignored" : votesText(votes),
    kept: ignored || votes.twoNode ? alone : hasCastingVote ? "qdevice" : "majority",
    ignored,
    fields: ignored
      ? { quorum: { value: "none", why: ignored.text, at: ignored.at } }
      : { ...votes.fields, ...asTieBreaker, "quorum.noQuorumPolicy": policy },
    findings: said<Finding>(
      votes.findings,
      !ignored && tooFewVotes(votes, withDevice),
      shared && {
        code: "witness-shares-fate",
        severity: nodes === 2 ? "error" : "warning",
        at: shared.at,
        text: "the quorum device runs on one of the nodes: the votes of both are lost together",
        change: "run corosync-qnetd on a machine outside the cluster",
        effect: { of: "downtime", mended: { fields: withDevice } },
      },
    ),
  };
}

const uncounted = (at: Place, kept: Quorum["kept"]): Quorum => ({
  at,
  told: "no quorum",
  kept,
  ignored: { at, text: "nobody counts votes", change: "add a section quorum with provider: corosync_votequorum" },
  fields: { quorum: { value: "none", why: "there is no quorum provider" } },
  findings: [],
});

/** Assumes `two_node` for a pair, as pcs and crm set it up, because no form of the CIB shows it. */
function asToolsSetUp(votes: Votes): Votes {
  if (votes.each.length !== 2 || votes.device || votes.tieBreaker) return votes;
  const twoNode = assumed(true, "two_node, as pcs and crm set a pair up");
  return { ...votes, twoNode: { ...twoNode, why: "two_node" }, fields: { ...votes.fields, "quorum.twoNode": twoNode } };
}

/** Parses `no-quorum-policy`. For the service, demoting or fencing its node is the same as a stop. */
function policyOf(cib: Cib, notes: Notes): Value<string> | undefined {
  const policy = propertyOf(cib, "no-quorum-policy");
  if (!policy) return undefined;
  const value = policy.text.toLowerCase().replace(/^(demote|suicide|fence)$/, "stop");
  if (["stop", "freeze", "ignore"].includes(value)) return { value, why: policy.key, at: policy.at };
  return notes.refuse(policy, "stop, freeze, ignore, demote or fence");
}

/**
 * Reports settings that let two nodes write at once.
 * @param fencing undefined if the files do not describe it.
 */
export function twoWriters({ at, kept, ignored }: Quorum, fencing: Fencing | undefined, nodes: number): Finding[] {
  const mendedBy = (fields: Record<string, unknown>): Effect => ({
    of: "splitBrains",
    given: partitioned(nodes),
    mended: { fields },
  });
  const off = fencing?.off;
  const turnOn = off && { at: off.at!, change: `add a fence device, and set ${off.why}=true` };
  if (kept === "two_node") {
    const text = "either node goes on alone: without fencing both serve when they lose sight of each other";
    const found = { text, effect: mendedBy({ fencing: { delayIfServing: "15s" } }) };
    if (turnOn) return [{ code: "two-node-without-fencing", severity: "error", ...found, ...turnOn }];
    if (fencing) return [];
    const change = "see that fencing is on: give the CIB beside this file";
    if (!ignored) return [{ code: "two-node-needs-fencing", severity: "note", at, ...found, change }];
  }
  const isFenced = fencing && !off;
  return said<Finding>(
    ignored && {
      ...ignored,
      code: "quorum-ignored",
      severity: isFenced ? "warning" : "error",
      text: `${ignored.text}: ${isFenced ? "a node that is cut off may fence all the others" : "every part of a split goes on by itself"}`,
      effect: isFenced ? undefined : mendedBy({ quorum: "votequorum" }),
    },
    turnOn && {
      ...turnOn,
      code: "no-fencing",
      severity: "error",
      text: "fencing is off: a node that hangs or is cut off may still write when another has taken over",
      // In the model, a node without quorum always stops.
      effect: ignored && mendedBy({ fencing: {} }),
    },
  );
}
