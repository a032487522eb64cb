import { findClosestMatch } from "../../../input/diagnostics/didYouMean.js";
import {
  type FieldPathSegment,
  quoteValueForMessage,
  type ValidationFinding,
} from "../../../input/diagnostics/inputProblem.js";
import { flattenAndDropFalsy } from "../../../input/format/wordingHelpers.js";
import { checkPlaceExists } from "../../failureDomains/place.js";
import { countZones, type RawFailureDomain } from "../../failureDomains/sitesSection.js";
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
  readonly platform?: unknown;
  readonly storage?: unknown;
}

/** Returns findings for an invalid `quorum:` section: unknown racks, and options that have no effect or conflict. */
export function validateQuorumSection(
  document: QuorumValidationInput,
  context: SectionValidationContext,
): ValidationFinding[] {
  return [
    ...checkReferences(document, context),
    ...checkPolicy(document, context),
    ...checkMajorityWrites(document, context),
  ];
}

/** Writes can wait for a majority only if every node has a copy, and a side without a majority stops. */
function checkMajorityWrites(
  { quorum, platform, storage }: QuorumValidationInput,
  { design }: SectionValidationContext,
): ValidationFinding[] {
  if (typeof quorum !== "object" || !quorum.majorityWrites) return [];
  const { policy = "majority", noQuorumPolicy = "stop" } = quorum;
  const [conflict] = flattenAndDropFalsy<string>(
    !design.sharesLoad && "is only for active-active",
    platform !== undefined && "has no effect on a platform, which has its own rules for writes",
    storage !== undefined && "needs a copy of the data on each node, and no shared storage",
    (policy !== "majority" || noQuorumPolicy !== "stop") && "needs policy: majority and noQuorumPolicy: stop",
  );
  return conflict ? [{ path: ["quorum", "majorityWrites"], message: `${conflict}; remove this key`, at: "key" }] : [];
}

function checkReferences(document: QuorumValidationInput, { nodes }: SectionValidationContext): ValidationFinding[] {
  const { quorum } = document;
  if (quorum === undefined || typeof quorum === "string") return [];
  const names = listRackNames(document);
  const { policy, tieBreaker, witness, noQuorumPolicy } = quorum;
  const findings: ValidationFinding[] = [];
  if (tieBreaker !== undefined) findings.push(...checkRackExists(["quorum", "tieBreaker"], tieBreaker, names));
  if (typeof witness === "object") {
    if (witness.rack !== undefined)
      findings.push(...checkRackExists(["quorum", "witness", "rack"], witness.rack, names));
    findings.push(...checkPlaceExists(["quorum", "witness", "in"], witness.in, document.sites, nodes));
  }
  if (typeof quorum.device === "object")
    findings.push(...checkPlaceExists(["quorum", "device", "in"], quorum.device.in, document.sites, nodes));
  if (policy === "none") {
    const unused = { tieBreaker, witness, noQuorumPolicy: noQuorumPolicy === "ignore" ? undefined : noQuorumPolicy };
    for (const [key, value] of Object.entries(unused)) {
      if (value === undefined) continue;
      findings.push({
        path: ["quorum", key],
        message: "has no effect with policy: none, which counts no votes",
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
    owner: "Corosync",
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
  { policy: "autopilot", owner: "Consul autopilot", keys: ["stabilization", "redundancyZones"] },
] as const;

function checkForeignOptions(block: RawQuorumBlock, policy: string): ValidationFinding[] {
  return POLICY_OPTIONS.filter((entry) => entry.policy !== policy).flatMap(({ policy: other, owner, keys }) =>
    keys.flatMap((key): ValidationFinding[] => {
      if (block[key] === undefined) return [];
      const message = `is a ${owner} option and has no effect with policy: ${policy}`;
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
    const message = `${policy} is for failover clusters and cannot be used with architecture: ${architecture}, where every write needs a majority`;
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
  const message = `votequorum supports at most ${MAX_NODES} nodes (Corosync's limit), not ${nodes}`;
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
    reject(
      "tieBreaker",
      "applies only to policy: majority; Corosync breaks ties by node, not by rack",
      "autoTieBreaker: lowest",
    );
  if (witness !== undefined)
    reject(
      "witness",
      "applies only to policy: majority or dynamic; Corosync uses a quorum device instead",
      "device: ffsplit",
    );
  const votes = document.network?.racks?.flatMap((rack) => new Array<number>(rack.nodes).fill(rack.votes ?? 1));
  const total = votes?.reduce((sum, v) => sum + v, 0) ?? nodes;
  if (twoNode && total !== undefined && total !== 2)
    reject("twoNode", `requires exactly two nodes with one vote each, but the cluster has ${total} votes`);
  if (twoNode && autoTieBreaker !== undefined) reject("twoNode", "is disabled by autoTieBreaker; remove one of them");
  if (lastManStanding && votes?.some((v) => v > 1))
    reject("lastManStanding", "requires one vote per node, but some nodes have more");
  if (block.lastManStandingWindow !== undefined && !lastManStanding)
    reject("lastManStandingWindow", "has no effect without lastManStanding", "lastManStanding: true");
  const odd = autoTieBreaker !== undefined && total !== undefined && total % 2 === 1 && !waitForAll;
  if (odd && lastManStanding)
    reject(
      "lastManStanding",
      "requires waitForAll when combined with autoTieBreaker and an odd number of votes",
      "waitForAll: true",
    );
  else if (odd)
    reject("autoTieBreaker", `is ignored on an odd number of votes (${total}) without waitForAll`, "waitForAll: true");
  if (device !== undefined) {
    const excluded = { twoNode, lastManStanding, autoTieBreaker, allowDownscale };
    for (const [key, value] of Object.entries(excluded)) {
      if (value !== undefined && value !== false)
        reject(key, "cannot be combined with a quorum device; remove one of them");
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
    const message = `unknown node ${name} (the nodes are node-1 to node-${nodes})`;
    findings.push({ path, message });
  };
  if (Array.isArray(autoTieBreaker))
    for (const [i, name] of autoTieBreaker.entries()) checkNode(["quorum", "autoTieBreaker", i], name);
  else if (autoTieBreaker !== undefined) checkNode(["quorum", "autoTieBreaker"], autoTieBreaker);
  if (typeof device !== "object") return findings;
  if (device.tieBreaker !== undefined) checkNode(["quorum", "device", "tieBreaker"], device.tieBreaker);
  const racks = listRackNames(document);
  if (device.rack !== undefined && !racks.includes(device.rack)) {
    const message = `unknown rack ${quoteValueForMessage(device.rack)} (defined: ${racks.join(", ")})`;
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
        message: "has no effect with policy: autopilot, where only servers vote",
        at: "key",
      });
  if (!design.majorityDecides) {
    const message = "autopilot requires an architecture in which every write needs a majority";
    const [other] = listDesigns(({ majorityDecides }) => majorityDecides);
    findings.push({ path: fieldPath("policy", quorum), message, suggestion: `architecture: ${other}` });
  }
  if (redundancyZones && countZones(sites) < 2)
    findings.push({
      path: ["quorum", "redundancyZones"],
      message: "requires at least two zones in sites:",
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
    const message = "has no effect with policy: dynamic, which avoids ties by removing one vote";
    findings.push({ path: ["quorum", "tieBreaker"], message, at: "key" });
  }
  if (typeof witness === "object" && witness.votes !== undefined && witness.votes !== 1) {
    const message = "must be 1 with policy: dynamic, where the witness votes only to make the total odd";
    findings.push({ path: ["quorum", "witness", "votes"], message, suggestion: "1" });
  }
  for (const [i, rack] of (network?.racks ?? []).entries()) {
    if (rack.votes === undefined || rack.votes === 1) continue;
    const message = "has no effect with policy: dynamic, where each node has one vote or none";
    findings.push({ path: ["network", "racks", i, "votes"], message, at: "key" });
  }
  return findings;
}
