import type { SourceLocation } from "../../../input/configFiles/configFileText.js";
import { flattenAndDropFalsy } from "../../../input/format/wordingHelpers.js";
import type { ImportDiagnostics } from "../../model/configValueReader.js";
import {
  buildTwoRackPartitionPatch,
  type ConfigFinding,
  createAssumedValue,
  type FindingBeforeAfterSpec,
  type ImportedScenarioFields,
  type ImportedValueWithOrigin,
} from "../../model/importedService.js";
import { createFinding } from "../../rules/findings.js";
import { type CorosyncConf, listCorosyncHosts } from "../corosync/corosyncConf.js";
import {
  checkVoteDistribution,
  findColocatedQuorumDevice,
  parseVotequorum,
  summarizeVotequorum,
  type VotequorumOptions,
} from "../corosync/votequorum.js";
import { getCibProperty, type PacemakerCib } from "./cib.js";
import type { PacemakerFencing } from "./fencing.js";

/** Which nodes continue after a loss, according to Corosync's votes and Pacemaker's policy. */
export interface PacemakerQuorum {
  readonly at: SourceLocation;
  readonly summary: string;
  /** The value of the platform's `quorum` setting. */
  readonly mode: "majority" | "two_node" | "qdevice";
  /** The setting that lets every side of a partition continue. */
  readonly ignored?: Pick<ConfigFinding, "at" | "text" | "change"> | undefined;
  readonly fields: ImportedScenarioFields;
  readonly findings: readonly ConfigFinding[];
}

const WITH_DEVICE = { policy: "votequorum", device: "ffsplit" };

export function analyzePacemakerQuorum(
  conf: CorosyncConf,
  cib: PacemakerCib | undefined,
  nodes: number,
  notes: ImportDiagnostics,
): PacemakerQuorum {
  const { root, version } = conf;
  const fallback = nodes === 2 ? "two_node" : "majority";
  if (version > 1 && root !== cib && !root.get("quorum", "provider")) return withoutProvider(root.at, fallback);
  if (version === 1 && !cib && nodes === 2) {
    const origin = "no-quorum-policy=ignore, which a 2-node cluster on Corosync 1.x requires";
    return {
      at: root.at,
      summary: "quorum left to Pacemaker",
      mode: fallback,
      fields: { quorum: createAssumedValue("none", origin) },
      findings: [],
    };
  }
  const policy = cib && parseNoQuorumPolicy(cib, notes);
  const ignored =
    policy?.value === "ignore"
      ? { at: policy.at!, text: "no-quorum-policy is set to ignore", change: "Set `no-quorum-policy=stop`." }
      : undefined;
  const parsed = parseVotequorum(root, nodes, notes);
  const votes = root === cib && version > 1 && !ignored ? assumeTwoNode(parsed) : parsed;
  const withDevice = { quorum: WITH_DEVICE, network: undefined, ...(cib && { "platform.settings.quorum": "qdevice" }) };
  const hosts = [...listCorosyncHosts(conf), ...(cib?.findAll("node") ?? []).map(({ text }) => text.toLowerCase())];
  const colocated = ignored ? undefined : votes.device && findColocatedQuorumDevice(root, hosts);
  // A quorum device on a node acts as that node's second vote: it breaks a tie between halves, and is lost with the
  // node.
  const asTieBreaker = colocated && {
    "quorum.device": undefined,
    "quorum.autoTieBreaker":
      nodes % 2 ? undefined : { value: "lowest", origin: "the node that hosts the quorum device", at: colocated.at },
  };
  const hasCastingVote = votes.device || votes.tieBreaker || votes.perNode.some((count) => count !== 1);
  return {
    at: votes.twoNode?.at ?? votes.at,
    summary: ignored ? "quorum ignored" : summarizeVotequorum(votes),
    mode: ignored || votes.twoNode ? fallback : hasCastingVote ? "qdevice" : "majority",
    ignored,
    fields: ignored
      ? { quorum: { value: "none", origin: ignored.text, at: ignored.at } }
      : { ...votes.fields, ...asTieBreaker, "quorum.noQuorumPolicy": policy },
    findings: flattenAndDropFalsy<ConfigFinding>(
      votes.findings,
      !ignored && checkVoteDistribution(votes, withDevice),
      colocated &&
        createFinding("witness-shares-fate", {
          severity: nodes === 2 ? "error" : "warning",
          at: colocated.at,
          effect: { metric: "downtime", fixed: { fields: withDevice } },
        }),
    ),
  };
}

const withoutProvider = (at: SourceLocation, mode: PacemakerQuorum["mode"]): PacemakerQuorum => ({
  at,
  summary: "no quorum provider",
  mode,
  ignored: {
    at,
    text: "Corosync has no quorum provider",
    change: "Add a `quorum` section with `provider: corosync_votequorum`.",
  },
  fields: { quorum: { value: "none", origin: "there is no quorum provider" } },
  findings: [],
});

/** Assumes `two_node` for a pair, as pcs and crm set it up, because no form of the CIB shows it. */
function assumeTwoNode(votes: VotequorumOptions): VotequorumOptions {
  if (votes.perNode.length !== 2 || votes.device || votes.tieBreaker) return votes;
  const twoNode = createAssumedValue(true, "two_node is set, as pcs and crm do for a 2-node cluster");
  return {
    ...votes,
    twoNode: { ...twoNode, origin: "two_node" },
    fields: { ...votes.fields, "quorum.twoNode": twoNode },
  };
}

/** Parses `no-quorum-policy`. For the service, demoting or fencing its node is the same as a stop. */
function parseNoQuorumPolicy(cib: PacemakerCib, notes: ImportDiagnostics): ImportedValueWithOrigin<string> | undefined {
  const policy = getCibProperty(cib, "no-quorum-policy");
  if (!policy) return undefined;
  const value = policy.text.toLowerCase().replace(/^(demote|suicide|fence)$/, "stop");
  if (["stop", "freeze", "ignore"].includes(value)) return { value, origin: policy.key, at: policy.at };
  return notes.reject(policy, "stop, freeze, ignore, demote or fence");
}

/**
 * Reports settings that let two nodes write at once.
 * @param fencing undefined if the files do not describe it.
 */
export function listSplitBrainFindings(
  { at, mode, ignored }: PacemakerQuorum,
  fencing: PacemakerFencing | undefined,
  nodes: number,
): ConfigFinding[] {
  const fixedBy = (fields: Record<string, unknown>): FindingBeforeAfterSpec => ({
    metric: "splitBrains",
    conditions: buildTwoRackPartitionPatch(nodes),
    fixed: { fields },
  });
  const off = fencing?.disabledBy;
  const turnOn = off && { at: off.at!, change: `Add a fence device, and set \`${off.origin}=true\`.` };
  if (mode === "two_node") {
    const text =
      "In this 2-node cluster, a node keeps running if it loses contact with the other. Without fencing (STONITH), both become active in a network partition (split brain).";
    const base = { text, effect: fixedBy({ fencing: { delayIfServing: "15s" } }) };
    if (turnOn) return [createFinding("two-node-without-fencing", { ...base, ...turnOn })];
    if (fencing) return [];
    if (!ignored) return [createFinding("two-node-needs-fencing", { at, ...base })];
  }
  const isFenced = fencing && !off;
  return flattenAndDropFalsy<ConfigFinding>(
    ignored &&
      createFinding("quorum-ignored", {
        ...ignored,
        severity: isFenced ? "warning" : "error",
        text: `${ignored.text}, so ${isFenced ? "an isolated node may fence all the others" : "every side of a network partition keeps running (split brain)"}.`,
        effect: isFenced ? undefined : fixedBy({ quorum: "votequorum" }),
      }),
    turnOn &&
      createFinding("no-fencing", {
        ...turnOn,
        // In the model, a node without quorum always stops.
        effect: ignored && fixedBy({ fencing: {} }),
      }),
  );
}
