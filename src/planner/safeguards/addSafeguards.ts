import type { Architecture } from "../../architectures/architecture.js";
import { lags, type WrittenReplication } from "../../cluster/replication/replicationSchema.js";
import { nodesIn, type WrittenDomain } from "../../cluster/site/sitesSection.js";
import { doesOneJob, spansSites } from "../../cluster/traits.js";
import { type Platform, platformNamed } from "../../platforms/registry.js";
import { requiresSafeguard, type Safeguard } from "../../scenario/prices/safeguardsSchema.js";
import { block, type Document } from "../document.js";
import { restoreSeconds } from "../implied.js";
import type { Asked } from "../question.js";
import { planPresets } from "../settings/planPresets.js";
import type { Draft } from "./draft.js";
import { findRequiredSafeguards } from "./policy.js";
import { addSingleWriter } from "./singleWriter.js";

/** The sections of a scenario that hold each safeguard. */
const SECTIONS: Readonly<Record<Safeguard, readonly string[]>> = {
  fencing: ["quorum", "fencing"],
  storage: ["storage", "replication"],
  backup: ["backup"],
};

/** Storage comes first: how a design keeps to one writer depends on where its data is. */
const STEPS: readonly (readonly [Safeguard, (draft: Draft) => Document])[] = [
  ["storage", addStorage],
  ["storage", addPromotion],
  ["fencing", addSingleWriter],
  ["fencing", removeStall],
  ["backup", addBackup],
];

/**
 * Adds the required safeguards that a candidate lacks to its scenario changes, and reports which were added. Each is
 * added in only one way, so that safeguards do not multiply the candidates. It is idempotent.
 */
export function addSafeguards(
  asked: Asked,
  architecture: Architecture,
  nodes: number,
  chosen: Document,
): { readonly changes: Document; readonly added: readonly Safeguard[] } {
  const required = findRequiredSafeguards(asked);
  let changes = chosen;
  const added: Safeguard[] = [];
  for (const [safeguard, add] of STEPS.filter(([safeguard]) => requiresSafeguard(required, safeguard))) {
    const document = { ...asked.document, ...changes };
    const more = add({ asked, architecture, nodes, document });
    const isNew = SECTIONS[safeguard].some(
      (key) => key in more && (document[key] ?? block(document.needs)[key]) === undefined,
    );
    if (isNew) added.push(safeguard);
    changes = { ...changes, ...more };
  }
  return { changes, added };
}

/** Gives a standby a synchronous replica, and designs whose nodes share their data a storage system that can fail. */
function addStorage({ asked, architecture, nodes, document }: Draft): Document {
  if (document.storage !== undefined || document.replication !== undefined) return {};
  const platform = block(document.platform).name as Platform | undefined;
  const hasOwnCopies = architecture.majorityDecides || (platform && platformNamed(platform).writtenEverywhere);
  if ((hasOwnCopies && nodes > 1) || doesOneJob(architecture)) return {};
  if (spansSites(architecture)) return addSiteReplica(asked, architecture, document);
  if (architecture.standbysFollow && document.volume === undefined) return { replication: { mode: "sync" } };
  const sites = document.sites as readonly WrittenDomain[] | undefined;
  // A server that is rebuilt at another site gets new disks there, while `storage:` would stay where it is.
  if (sites && architecture.strategy === "dr") return {};
  const isRented = (block(document.prices).like ?? document.prices ?? asked.base.prices.name) === "cloud";
  const seconds = restoreSeconds(asked.needs);
  const restore = block(document.backup).restore ?? planPresets(asked).nature("backup.restore");
  const domain = sites && findEnclosingDomain(sites, nodes);
  return {
    storage: {
      kind: nodes === 1 && !isRented ? "raid" : "ceph",
      restore: seconds === undefined ? restore : `${seconds}s`,
      ...(domain !== undefined && { in: domain }),
    },
  };
}

/** Returns the name of the innermost failure domain that holds all nodes, if there is one. */
function findEnclosingDomain(sites: readonly WrittenDomain[], nodes: number): string | undefined {
  const domain = sites.find((site) => nodesIn(site) === nodes);
  return domain && (findEnclosingDomain(domain.inside ?? [], nodes) ?? domain.name);
}

/**
 * A replica that the plan designs is already running, so promoting it is faster than the default failover, which mounts
 * storage and starts the service.
 */
function addPromotion({ asked, architecture, document }: Draft): Document {
  const hasReplica =
    architecture.majorityDecides || (architecture.standbysFollow && document.replication !== undefined);
  const specified = [
    asked.document.replication,
    document.takeover,
    document.platform,
    document.volume,
    document.standby,
  ];
  if (!hasReplica || specified.some((section) => section !== undefined)) return {};
  return { takeover: planPresets(asked).nature("safeguards.promotion") };
}

/**
 * Where three or more nodes need a majority, writes wait for any one standby. Losing the last one is an outage for lack of quorum, and
 * must not count as a stall as well.
 */
function removeStall({ asked, architecture, nodes, document }: Draft): Document {
  const replication = block(document.replication) as Partial<WrittenReplication>;
  const hasAddedMajority = nodes > 2 && asked.document.quorum === undefined && document.quorum !== undefined;
  if (!architecture.standbysFollow || !hasAddedMajority || !replication.mode || lags(replication.mode)) return {};
  return { replication: { ...replication, stall: replication.stall ?? "immediate" } };
}

/** Writes out the asynchronous replica that a design with two sites has by default, unless `recovery.lag` describes it. */
function addSiteReplica(asked: Asked, { secondSite }: Architecture, { recovery }: Document): Document {
  if (block(recovery).lag !== undefined) return {};
  return { replication: { mode: "async", ...(secondSite && { lag: planPresets(asked).nature("recovery.lag") }) } };
}

/** Adds a backup whose restore can fail, keeping any backup settings in the scenario and its needs. */
function addBackup({ asked, document }: Draft): Document {
  const presets = planPresets(asked);
  const defaults = { every: presets.nature("backup.every"), success: presets.nature("safeguards.backupSuccess") };
  const needed = document.backup === asked.document.backup ? block(block(asked.document.needs).backup) : {};
  return { backup: { ...defaults, ...block(document.backup), ...needed } };
}
