import { findClosestMatch } from "../../../input/diagnostics/didYouMean.js";
import {
  type FieldPathSegment,
  quoteValueForMessage,
  type ValidationFinding,
} from "../../../input/diagnostics/inputProblem.js";
import { checkFailureDomainExists, countZones, type RawFailureDomain } from "../../failureDomains/sitesSection.js";
import type { RawNetwork } from "../../network/section/networkSchema.js";
import { checkRackExists, listRackNames } from "../../network/section/networkValidation.js";
import type { SectionValidationContext } from "../../scenarioSection.js";
import type { RawQuorum, RawQuorumBlock } from "./quorumSchema.js";

/** The scenario fields that quorum validation reads. */
export interface QuorumValidationInput {
  readonly quorum?: RawQuorum | undefined;
  readonly network?: RawNetwork | undefined;
  readonly sites?: readonly RawFailureDomain[] | undefined;
  readonly architecture?: string | undefined;
}

/** Returns findings for an invalid `quorum:` section: unknown racks, and options that have no effect or conflict. */
export function validateQuorumSection(
  document: QuorumValidationInput,
  context: SectionValidationContext,
): ValidationFinding[] {
  return [...checkReferences(document), ...checkPolicy(document, context)];
}

function checkReferences(document: QuorumValidationInput): ValidationFinding[] {
  const { quorum } = document;
  if (quorum === undefined || typeof quorum === "string") return [];
  const names = listRackNames(document);
  const { policy, tieBreaker, witness, noQuorumPolicy } = quorum;
  const findings: ValidationFinding[] = [];
  if (tieBreaker !== undefined) findings.push(...checkRackExists(["quorum", "tieBreaker"], tieBreaker, names));
  if (typeof witness === "object") {
    if (witness.rack !== undefined)
      findings.push(...checkRackExists(["quorum", "witness", "rack"], witness.rack, names));
    findings.push(...checkFailureDomainExists(["quorum", "witness", "in"], witness.in, document.sites));
  }
  if (policy === "none") {
    const unused = { tieBreaker, witness, noQuorumPolicy: noQuorumPolicy === "ignore" ? undefined : noQuorumPolicy };
    for (const [key, value] of Object.entries(unused)) {
      if (value === undefined) continue;
      findings.push({
        path: ["quorum", key],
        message: "means nothing where nobody counts votes (policy: none)",
        at: "key",
      });
    }
  }
  return findings;
}

/** Options that belong to a single policy, with the product that they come from. */
const POLICY_OPTIONS = [
  {
    policy: "votequorum",
    owner: "corosync",
    keys: [
      "twoNode",
      "waitForAll",
      "autoTieBreaker",
      "lastManStanding",
      "lastManStandingWindow",
      "allowDownscale",
      "device",
    ],
  },
  { policy: "autopilot", owner: "Consul's autopilot", keys: ["stabilization", "redundancyZones"] },
] as const;

function checkForeignOptions(block: RawQuorumBlock, policy: string): ValidationFinding[] {
  return POLICY_OPTIONS.filter((entry) => entry.policy !== policy).flatMap(({ policy: other, owner, keys }) =>
    keys.flatMap((key): ValidationFinding[] => {
      if (block[key] === undefined) return [];
      const message = `means nothing with policy: ${policy}; it is an option of ${owner}`;
      return [{ path: ["quorum", key], message, at: "key", suggestion: `policy: ${other}` }];
    }),
  );
}

/** Returns findings for options that have no effect under the policy, or that conflict. */
function checkPolicy(document: QuorumValidationInput, context: SectionValidationContext): ValidationFinding[] {
  const { nodes, design } = context;
  const { quorum, architecture } = document;
  const block: RawQuorumBlock = typeof quorum === "string" ? { policy: quorum } : (quorum ?? {});
  const { policy = "majority" } = block;
  const findings: ValidationFinding[] = [];
  if (design.majorityDecides && (policy === "votequorum" || policy === "dynamic")) {
    const message = `${policy} counts for a cluster whose nodes serve until they are stopped; the members of architecture ${architecture} need a majority for every write`;
    findings.push({ path: fieldPath("policy", quorum), message, suggestion: "majority" });
  }
  findings.push(...checkForeignOptions(block, policy));
  if (policy === "votequorum")
    findings.push(...checkVotequorum(block, document, nodes), ...checkNodeCount(nodes, quorum));
  if (policy === "dynamic") findings.push(...checkDynamic(block, document));
  if (policy === "autopilot") findings.push(...checkAutopilot(block, document, context));
  return findings;
}

/** PROCESSOR_COUNT_MAX in corosync 3.1, include/corosync/totem/totem.h. */
const MAX_NODES = 384;

function checkNodeCount(nodes: number | undefined, quorum: QuorumValidationInput["quorum"]): ValidationFinding[] {
  if (nodes === undefined || nodes <= MAX_NODES) return [];
  const message = `counts up to ${MAX_NODES} nodes, as corosync does, and here are ${nodes}`;
  return [{ path: fieldPath("policy", quorum), message, suggestion: "majority" }];
}

/** Returns the path of a field, or of `quorum:` itself if it is written as a single word. */
const fieldPath = (key: string, quorum: QuorumValidationInput["quorum"]): FieldPathSegment[] =>
  typeof quorum === "string" ? ["quorum"] : ["quorum", key];

/**
 * Rejects what Corosync 3.1 rejects, ignores or silently disables, according to votequorum(5) and exec/votequorum.c.
 */
function checkVotequorum(
  block: RawQuorumBlock,
  document: QuorumValidationInput,
  nodes: number | undefined,
): ValidationFinding[] {
  const { twoNode, autoTieBreaker, lastManStanding, allowDownscale, device, waitForAll, tieBreaker, witness } = block;
  const findings: ValidationFinding[] = [];
  const reject = (key: string, message: string, suggestion?: string): void => {
    findings.push({ path: ["quorum", key], message, at: "key", suggestion });
  };
  if (tieBreaker !== undefined)
    reject("tieBreaker", "is a rack, for policy: majority; corosync breaks ties by node", "autoTieBreaker: lowest");
  if (witness !== undefined)
    reject("witness", "is for policy: majority or dynamic; corosync has a quorum device", "device: ffsplit");
  const votes = document.network?.racks?.flatMap((rack) => new Array<number>(rack.nodes).fill(rack.votes ?? 1));
  const total = votes?.reduce((sum, v) => sum + v, 0) ?? nodes;
  if (twoNode && total !== undefined && total !== 2)
    reject("twoNode", `is for two nodes with a vote each, and here are ${total} votes`);
  if (twoNode && autoTieBreaker !== undefined)
    reject("twoNode", "is switched off by autoTieBreaker; choose one of them");
  if (lastManStanding && votes?.some((v) => v > 1))
    reject("lastManStanding", "needs one vote a node, and some have more");
  if (block.lastManStandingWindow !== undefined && !lastManStanding)
    reject("lastManStandingWindow", "means nothing without it", "lastManStanding: true");
  const odd = autoTieBreaker !== undefined && total !== undefined && total % 2 === 1 && !waitForAll;
  if (odd && lastManStanding)
    reject("lastManStanding", "with autoTieBreaker on an odd number of votes needs waitForAll", "waitForAll: true");
  else if (odd)
    reject("autoTieBreaker", `is ignored on an odd number of votes (${total}) without waitForAll`, "waitForAll: true");
  if (device !== undefined) {
    const excluded = { twoNode, lastManStanding, autoTieBreaker, allowDownscale };
    for (const [key, value] of Object.entries(excluded)) {
      if (value !== undefined && value !== false)
        reject(key, "and a quorum device exclude each other; leave one of them out");
    }
  }
  return [...findings, ...checkVotequorumNames(block, document, nodes)];
}

/** Returns findings for unknown nodes and racks in the votequorum options. */
function checkVotequorumNames(
  { autoTieBreaker, device }: RawQuorumBlock,
  document: QuorumValidationInput,
  nodes: number | undefined,
): ValidationFinding[] {
  const findings: ValidationFinding[] = [];
  const checkNode = (path: FieldPathSegment[], name: string): void => {
    if (nodes === undefined || !name.startsWith("node-") || Number(name.slice(5)) <= nodes) return;
    const message = `there is no ${name}: the nodes are node-1 to node-${nodes}`;
    findings.push({ path, message });
  };
  if (Array.isArray(autoTieBreaker))
    for (const [i, name] of autoTieBreaker.entries()) checkNode(["quorum", "autoTieBreaker", i], name);
  else if (autoTieBreaker !== undefined) checkNode(["quorum", "autoTieBreaker"], autoTieBreaker);
  if (typeof device !== "object") return findings;
  if (device.tieBreaker !== undefined) checkNode(["quorum", "device", "tieBreaker"], device.tieBreaker);
  const racks = listRackNames(document);
  if (device.rack !== undefined && !racks.includes(device.rack)) {
    const message = `no rack is called ${quoteValueForMessage(device.rack)}; there are ${racks.join(", ")}`;
    findings.push({ path: ["quorum", "device", "rack"], message, suggestion: findClosestMatch(device.rack, racks) });
  }
  return findings;
}

/** Validates the `autopilot` policy, which needs a replicated state machine whose servers have one vote each. */
function checkAutopilot(
  { tieBreaker, witness, redundancyZones }: RawQuorumBlock,
  { sites = [], quorum }: QuorumValidationInput,
  { design, listDesigns }: SectionValidationContext,
): ValidationFinding[] {
  const findings: ValidationFinding[] = [];
  for (const [key, value] of Object.entries({ tieBreaker, witness }))
    if (value !== undefined)
      findings.push({
        path: ["quorum", key],
        message: "means nothing with policy: autopilot: servers vote alone",
        at: "key",
      });
  if (!design.majorityDecides) {
    const message = "autopilot is for members that need a majority for every write";
    const [other] = listDesigns(({ majorityDecides }) => majorityDecides);
    findings.push({ path: fieldPath("policy", quorum), message, suggestion: `architecture: ${other}` });
  }
  if (redundancyZones && countZones(sites) < 2)
    findings.push({
      path: ["quorum", "redundancyZones"],
      message: "needs zones, and there are no two (sites:)",
      at: "key",
    });
  return findings;
}

/** Validates the `dynamic` policy, in which the cluster itself gives each node one vote or none. */
function checkDynamic(
  { tieBreaker, witness }: RawQuorumBlock,
  { network }: QuorumValidationInput,
): ValidationFinding[] {
  const findings: ValidationFinding[] = [];
  if (tieBreaker !== undefined) {
    const message = "means nothing with policy: dynamic, which takes a vote away from one of an even number";
    findings.push({ path: ["quorum", "tieBreaker"], message, at: "key" });
  }
  if (typeof witness === "object" && witness.votes !== undefined && witness.votes !== 1) {
    const message = "is one with policy: dynamic, and only when that makes the votes odd";
    findings.push({ path: ["quorum", "witness", "votes"], message, suggestion: "1" });
  }
  for (const [i, rack] of (network?.racks ?? []).entries()) {
    if (rack.votes === undefined || rack.votes === 1) continue;
    const message = "means nothing with policy: dynamic: each member has one vote or none";
    findings.push({ path: ["network", "racks", i, "votes"], message, at: "key" });
  }
  return findings;
}
