import type { WrittenDomain } from "../../cluster/site/sitesSection.js";
import { doesOneJob, spansSites } from "../../cluster/traits.js";
import { findPartitionRules, type PartitionRules } from "../../platforms/partitionRules.js";
import type { Platform } from "../../platforms/registry.js";
import { settingsOf } from "../../platforms/settings/defaults.js";
import { block, type Document } from "../document.js";
import { planPresets } from "../settings/setting.js";
import { FAR } from "../ways/places.js";
import type { Draft } from "./draft.js";

/**
 * Returns the sections that keep a design to one writer in a network partition: a majority of votes, with a witness if their number is
 * even, and fencing unless a primary without quorum stops writing by itself. Sections that the user wrote are completed, never replaced.
 */
export function addSingleWriter(draft: Draft): Document {
  const { architecture, nodes, document } = draft;
  if (nodes === 1 || doesOneJob(architecture) || spansSites(architecture)) return {};
  if (architecture.majorityDecides) return nodes === 2 ? addWitness(draft) : {};
  const { changes, rules } = configurePlatform(draft);
  if (architecture.placesPods || rules?.isManaged) return changes;
  // Fencing by itself prevents two writers, and how the nodes vote is then the user's choice.
  if (document.fencing !== undefined && document.quorum === undefined) return changes;
  const countsVotes = rules === undefined || rules.decidedBy !== "nobody" || rules.hasConfigurableQuorum === true;
  const votes = countsVotes ? addVotes(draft, rules) : {};
  if (document.fencing !== undefined || rules?.oldPrimary === "stops") return { ...changes, ...votes };
  const quorum = readQuorum(votes.quorum ?? document.quorum);
  // A primary with a replica needs the standby or the witness to commit, so it cannot write once it has lost both.
  const stopsByItself =
    !rules && document.replication !== undefined && hasWitness(quorum) && stopsWithoutQuorum(quorum);
  if (stopsByItself) return { quorum: { ...quorum, stop: "immediate" } };
  return { ...changes, ...votes, fencing: chooseFencing(draft, quorum) };
}

/** The partition rules of the design's platform, with the settings that make it safe where the user left these open. */
function configurePlatform({ asked, nodes, document }: Draft): { changes: Document; rules?: PartitionRules } {
  const written = block(document.platform);
  const name = written.name as Platform | undefined;
  if (name === undefined) return { changes: {} };
  const { platform } = asked.base;
  const inForce = platform?.name === name ? platform.settings : settingsOf(name, {}, asked.question.catalogue).settings;
  const rules = findPartitionRules(name, inForce, nodes);
  const specified = block(block(asked.document.platform).name === name && block(asked.document.platform).settings);
  const safe = rules.singleWriterSettings;
  if (!safe || Object.keys(safe).some((key) => specified[key] !== undefined)) return { changes: {}, rules };
  return {
    changes: { platform: { ...written, settings: { ...block(written.settings), ...safe } } },
    rules: findPartitionRules(name, { ...inForce, ...safe }, nodes),
  };
}

/** A majority rule with an odd number of votes. A pair that cannot have a witness lets fencing decide, as Corosync's two_node does. */
function addVotes(draft: Draft, rules: PartitionRules | undefined): Document {
  const { nodes, document } = draft;
  if (document.quorum !== undefined) return nodes === 2 ? addWitness(draft) : {};
  const witness = nodes % 2 === 0 ? addWitness(draft) : {};
  if (witness.quorum !== undefined || rules?.oldPrimary === "stops") return witness;
  return { quorum: nodes === 2 ? { policy: "votequorum", twoNode: true } : { policy: "majority" } };
}

/** Adds a witness to a quorum that has nothing to break a tie, if there is a place for it. */
function addWitness({ asked: { needs }, document }: Draft): Document {
  const quorum = readQuorum(document.quorum);
  const breaksTies = hasWitness(quorum) || quorum.twoNode || (quorum.tieBreaker ?? quorum.autoTieBreaker) !== undefined;
  if (breaksTies || needs.sites?.third === false) return {};
  const kind = needs.constraints?.cloud === false ? "node" : "cloud";
  if (quorum.policy === "majority" || quorum.policy === "dynamic") return { quorum: { ...quorum, witness: { kind } } };
  const takesDevice = quorum.policy === "votequorum" && !quorum.lastManStanding && !quorum.allowDownscale;
  return takesDevice ? { quorum: { ...quorum, device: { algorithm: "ffsplit", kind } } } : {};
}

/** `quorum:` as a block with its policy, whichever way it is written. */
const readQuorum = (written: unknown): Document =>
  typeof written === "string" ? { policy: written } : { policy: "majority", ...block(written) };

const hasWitness = ({ witness, device }: Document): boolean => (witness ?? device) !== undefined;

const stopsWithoutQuorum = ({ noQuorumPolicy = "stop", stop = "immediate" }: Document): boolean =>
  noQuorumPolicy === "stop" && stop === "immediate";

/** Power fencing, or a watchdog between sites, where a partition cuts the way to the other node's fence device too. */
function chooseFencing({ asked, nodes, document }: Draft, quorum: Document): Document {
  const presets = planPresets(asked);
  const hasMajority = quorum.policy !== "none" && !quorum.twoNode && quorum.noQuorumPolicy !== "ignore";
  const sites = (document.sites ?? []) as readonly WrittenDomain[];
  const isSpread = sites.filter(({ kind = "site" }) => FAR.includes(kind)).length > 1;
  if (isSpread && hasMajority && document.platform === undefined)
    return { watchdog: presets.nature("safeguards.watchdog") };
  const canRace = nodes === 2 && !hasWitness(quorum);
  return {
    success: presets.nature("fencing.success"),
    ...(canRace && { delayIfServing: presets.nature("safeguards.fenceDelay") }),
  };
}
