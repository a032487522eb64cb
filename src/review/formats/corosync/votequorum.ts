import { majoritySize } from "../../../cluster/quorum/majority.js";
import { isLoopbackOrWildcardHost, type SourceLocation } from "../../../input/configFiles/configFileText.js";
import type { ConfigFileDirective } from "../../../input/configFiles/directive.js";
import { flattenAndDropFalsy } from "../../../input/format/wordingHelpers.js";
import { sum } from "../../../kernel/collections.js";
import type { ImportDiagnostics } from "../../model/configValueReader.js";
import {
  type ConfigFinding,
  createAssumedValue,
  type ImportedScenarioFields,
  type ImportedServicePatch,
  type ImportedValueWithOrigin,
} from "../../model/importedService.js";
import { createFinding, daemonRejectsConfigFinding } from "../../rules/findings.js";

/** The votequorum options in effect. Source: Corosync 3.1, exec/votequorum.c (votequorum_readconfig). */
export interface VotequorumOptions {
  readonly at: SourceLocation;
  /** The votes of each node. */
  readonly perNode: readonly number[];
  readonly twoNode?: ImportedValueWithOrigin<boolean> | undefined;
  readonly device?: ImportedValueWithOrigin<string> | undefined;
  readonly tieBreaker?: ImportedValueWithOrigin<string> | undefined;
  readonly fields: ImportedScenarioFields;
  /** Findings for options that Corosync rejects or ignores. */
  readonly findings: readonly ConfigFinding[];
}

export function parseVotequorum(file: ConfigFileDirective, nodes: number, notes: ImportDiagnostics): VotequorumOptions {
  const option = (...path: string[]) => file.get("quorum", ...path);
  const listed = file.findAll("nodelist", "node").map((node) => notes.parseCount(node.get("quorum_votes"))?.value ?? 1);
  const isUneven = new Set(listed).size > 1;
  const perNode = isUneven ? listed : new Array<number>(nodes).fill(1);
  const device = parseQuorumDevice(option("device"), notes);
  const findings = checkExpectedVotes(file, listed, notes);
  const effective = (key: string, ignored: string | false | undefined) => {
    const flag = notes.parseFlag(option(key));
    if (!flag?.value) return undefined;
    if (!device && !ignored) return flag;
    const at = flag.at!;
    const change = `Remove \`${key}\`.`;
    findings.push(
      device
        ? daemonRejectsConfigFinding(at, `${key} cannot be combined with a quorum device.`, change)
        : createFinding("setting-ignored", { at, text: `${key} has no effect ${ignored}.`, change }),
    );
    return undefined;
  };
  const waitForAll = notes.parseFlag(option("wait_for_all"));
  const isOdd = sum(perNode) % 2 === 1 && !waitForAll?.value;
  const autoTieBreaker = effective("auto_tie_breaker", isOdd && "with an odd number of votes and no wait_for_all");
  const tieBreaker = autoTieBreaker && {
    ...autoTieBreaker,
    value: parseTieBreakerNode(option("auto_tie_breaker_node"), notes),
  };
  const twoNodeFlag = effective("two_node", autoTieBreaker && "together with auto_tie_breaker");
  if (twoNodeFlag && nodes > 2) findings.push(reportTwoNodeMisuse(twoNodeFlag.at!, nodes));
  const twoNode = nodes > 2 ? undefined : twoNodeFlag;
  const lastMan = effective("last_man_standing", isUneven && "unless each node has one vote");
  effective("allow_downscale", false);
  const racks = perNode.map((votes, i) => ({ name: `rack ${i + 1}`, nodes: 1, votes }));
  const fields = {
    "quorum.policy": { value: "votequorum", origin: "Corosync's quorum provider", at: option("provider")?.at },
    "quorum.twoNode": twoNode,
    "quorum.waitForAll": waitForAll,
    "quorum.autoTieBreaker": tieBreaker,
    "quorum.lastManStanding": lastMan,
    "quorum.lastManStandingWindow": lastMan && notes.parseTime(option("last_man_standing_window"), "ms"),
    "quorum.device": device,
    "network.racks":
      isUneven && !twoNode
        ? createAssumedValue(racks, "one rack per node, because the nodes have different votes")
        : undefined,
  };
  return { at: (option() ?? file).at, perNode, twoNode, device, tieBreaker, fields, findings };
}

/**
 * Reports `two_node` with more than two nodes. calculate_quorum counts the members present, not those in the nodelist.
 */
const reportTwoNodeMisuse = (at: SourceLocation, nodes: number): ConfigFinding =>
  createFinding("two-node-of-many", {
    at,
    text: `two_node is set in a cluster of ${nodes} nodes. One or two isolated nodes keep quorum alongside the others, which risks split brain. The estimates ignore this setting.`,
  });

function parseQuorumDevice(
  device: ConfigFileDirective | undefined,
  notes: ImportDiagnostics,
): ImportedValueWithOrigin<string> | undefined {
  if (!device?.get("model")) return undefined;
  const algorithm = device.get("net", "algorithm");
  const heuristics = device.get("heuristics");
  if (heuristics) notes.omit(heuristics.at, "The quorum device's heuristics.");
  if (algorithm && !/^(ffsplit|(2node)?lms)$/.test(algorithm.text)) return notes.reject(algorithm, "ffsplit or lms");
  return { value: algorithm?.text.endsWith("lms") ? "lms" : "ffsplit", origin: "quorum device", at: device.at };
}

function parseTieBreakerNode(node: ConfigFileDirective | undefined, notes: ImportDiagnostics): string {
  if (node && /^\d/.test(node.text)) notes.omit(node.at, `${node.key}. In the model, the lowest node ID wins a tie.`);
  return node?.text === "highest" ? "highest" : "lowest";
}

function checkExpectedVotes(
  file: ConfigFileDirective,
  listed: readonly number[],
  notes: ImportDiagnostics,
): ConfigFinding[] {
  const expected = notes.parseCount(file.get("quorum", "expected_votes"));
  const provider = file.get("quorum", "provider");
  if (listed.length === 0)
    return flattenAndDropFalsy(
      provider &&
        !expected &&
        daemonRejectsConfigFinding(
          provider.at,
          "votequorum needs a nodelist or expected_votes, and the file has neither.",
          "Add a `nodelist` section.",
        ),
    );
  const votes = sum(listed) + (notes.parseCount(file.get("quorum", "device", "votes"))?.value ?? 0);
  if (!expected?.value || majoritySize(expected.value) === majoritySize(votes)) return [];
  if (majoritySize(expected.value) > votes && !notes.parseFlag(file.get("quorum", "two_node"))?.value)
    return [
      createFinding("quorum-out-of-reach", {
        isFatal: true,
        at: expected.at!,
        text: `expected_votes is ${expected.value}, so quorum needs ${majoritySize(expected.value)} votes, but the configured votes add up to only ${votes}.`,
        change: "Remove `expected_votes`.",
      }),
    ];
  notes.omit(expected.at!, "expected_votes. The model counts the votes in the nodelist.");
  const consequence =
    expected.value > votes
      ? `Quorum therefore needs ${majoritySize(expected.value)} votes.`
      : "A minority that starts in isolation can therefore reach quorum.";
  const text = `expected_votes is ${expected.value}, but the configured votes add up to ${votes}. ${consequence}`;
  return [createFinding("expected-votes", { at: expected.at!, text })];
}

/** Summarizes the quorum rule in a few words. */
export function summarizeVotequorum({ perNode, twoNode, device, tieBreaker }: VotequorumOptions): string {
  if (device) return `quorum device (${device.value})`;
  const total = sum(perNode);
  return (
    (twoNode ?? tieBreaker)?.origin ??
    (total === 2 ? "both nodes needed for quorum" : `quorum ${majoritySize(total)} of ${total} votes`)
  );
}

/**
 * Reports a vote distribution that survives fewer node losses than it could.
 * @param withDevice the cluster's fields after adding a quorum device.
 */
export function checkVoteDistribution(
  votes: VotequorumOptions,
  withDevice: NonNullable<ImportedServicePatch["fields"]>,
): ConfigFinding[] {
  const { at, perNode, twoNode, device, tieBreaker } = votes;
  if (twoNode || device) return [];
  const total = sum(perNode);
  const effect = { metric: "downtime", fixed: { fields: withDevice } } as const;
  const witness = "a quorum device (QDevice) on a separate host";
  if (Math.max(...perNode) > 1 ? 2 * Math.max(...perNode) >= total : tieBreaker && total === 2) {
    const change = `${tieBreaker ? "Remove `auto_tie_breaker`" : "Give each node one vote"}, and add ${witness}.`;
    return [createFinding("deciding-voter", { at, change, effect })];
  }
  if (total % 2 === 1 || tieBreaker) return [];
  const text =
    total === 2
      ? "Quorum needs both of the 2 votes. If either node fails, the other loses quorum."
      : `Quorum needs ${majoritySize(total)} of ${total} votes, so an even split stops both halves. The cluster tolerates no more failures than with ${total - 1} votes.`;
  const change = total === 2 ? `Add ${witness}, or set \`two_node: 1\` and enable fencing.` : `Add ${witness}.`;
  return [createFinding("even-voters", { severity: total === 2 ? "error" : "warning", at, text, change, effect })];
}

/** Finds the line that puts the quorum device on one of the cluster's own nodes. */
export function findColocatedQuorumDevice(
  file: ConfigFileDirective,
  hosts: readonly string[],
): ConfigFileDirective | undefined {
  const host = file.get("quorum", "device", "net", "host");
  return host && (isLoopbackOrWildcardHost(host.text) || hosts.includes(host.text.toLowerCase())) ? host : undefined;
}
