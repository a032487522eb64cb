import type { Architecture } from "../../../architectures/architecture.js";
import { isMultiSiteArchitecture, runsSingleJob } from "../../../cluster/architectureTraits.js";
import { countNodesInDomain, type RawFailureDomain } from "../../../cluster/failureDomains/sitesSection.js";
import { omitUndefined } from "../../../kernel/collections.js";
import { getPlatform, type PlatformName } from "../../../platforms/registry.js";
import { type DataSafeguardKind, requiresDataSafeguard } from "../../../scenario/prices/dataSafeguardsSchema.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";
import { asMappingOrEmpty, type RawScenarioFields } from "../../request/rawScenarioFields.js";
import { chooseStandbyData } from "../choices/platformData.js";
import { createPlanPresetReader } from "../settings/planPresetReader.js";
import type { CandidateBeforeSafeguards } from "./candidateBeforeSafeguards.js";
import { addVotesBetweenSites, buildQuorumAndFencingFields } from "./quorumAndFencingFields.js";
import { findRequiredDataSafeguards } from "./requiredSafeguards.js";

/** The sections of a scenario that hold each safeguard. */
const SECTIONS: Readonly<Record<DataSafeguardKind, readonly string[]>> = {
  fencing: ["quorum", "fencing"],
  storage: ["storage", "replication"],
  backup: ["backup"],
};

/** Storage comes first: how a design keeps to one writer depends on where its data is. */
const STEPS: readonly (readonly [DataSafeguardKind, (draft: CandidateBeforeSafeguards) => RawScenarioFields])[] = [
  ["storage", addStorage],
  ["fencing", buildQuorumAndFencingFields],
  ["backup", addBackup],
];

/**
 * Adds the required safeguards that a candidate lacks to its scenario changes, and reports which were added. Each is
 * added in only one way, so that safeguards do not multiply the candidates. It is idempotent.
 */
export function addMissingDataSafeguards(
  context: ParsedPlanRequest,
  architecture: Architecture,
  nodes: number,
  chosen: RawScenarioFields,
): { readonly changes: RawScenarioFields; readonly added: readonly DataSafeguardKind[] } {
  const required = findRequiredDataSafeguards(context);
  let changes = chosen;
  const added: DataSafeguardKind[] = [];
  for (const [safeguard, add] of STEPS.filter(([safeguard]) => requiresDataSafeguard(required, safeguard))) {
    const document = { ...context.document, ...changes };
    const more = add({ context, architecture, nodes, document });
    const isNew = SECTIONS[safeguard].some(
      (key) => key in more && (document[key] ?? asMappingOrEmpty(document.needs)[key]) === undefined,
    );
    if (isNew) added.push(safeguard);
    changes = { ...changes, ...more };
  }
  const votes = addVotesBetweenSites({ context, architecture, nodes, document: { ...context.document, ...changes } });
  return { changes: { ...changes, ...votes }, added };
}

/** Gives a standby a replica if its platform allows, and designs whose nodes share their data a storage system that can fail. */
function addStorage(draft: CandidateBeforeSafeguards): RawScenarioFields {
  const { context, architecture, nodes, document } = draft;
  if (document.storage !== undefined) return completeStorage(draft, asMappingOrEmpty(document.storage));
  if (document.replication !== undefined || isMultiSiteArchitecture(architecture)) return {};
  const platform = asMappingOrEmpty(document.platform).name as PlatformName | undefined;
  const hasOwnCopies = architecture.majorityDecides || (platform && getPlatform(platform).writtenEverywhere);
  if ((hasOwnCopies && nodes > 1) || runsSingleJob(architecture)) return {};
  const mode = chooseStandbyData(platform, architecture, nodes);
  if (architecture.standbysFollow && document.volume === undefined && mode !== "array")
    return { replication: { mode } };
  // A server that is rebuilt at another site gets new disks there, while `storage:` would stay where it is.
  if (document.sites && architecture.strategy === "dr") return {};
  const isRented = (asMappingOrEmpty(document.prices).like ?? document.prices ?? context.base.prices.name) === "cloud";
  return completeStorage(draft, { kind: nodes === 1 && !isRented ? "raid" : "ceph" });
}

/** Puts storage where the nodes are, and restores it in the time that the scenario gives for its backup. */
function completeStorage(
  { architecture, nodes, document }: CandidateBeforeSafeguards,
  storage: RawScenarioFields,
): RawScenarioFields {
  const sites = architecture.strategy === "dr" ? undefined : (document.sites as RawFailureDomain[] | undefined);
  const usual = omitUndefined({
    in: sites && findEnclosingDomain(sites, nodes),
    restore: asMappingOrEmpty(document.backup).restore && "backup",
  });
  return { storage: { ...storage, ...usual, ...storage } };
}

/** Returns the name of the innermost failure domain that holds all nodes, if there is one. */
function findEnclosingDomain(sites: readonly RawFailureDomain[], nodes: number): string | undefined {
  const domain = sites.find((site) => countNodesInDomain(site) === nodes);
  return domain && (findEnclosingDomain(domain.inside ?? [], nodes) ?? domain.name);
}

/** Adds a backup, keeping any backup settings in the scenario and its needs. */
function addBackup({ context, document }: CandidateBeforeSafeguards): RawScenarioFields {
  const every = createPlanPresetReader(context).rawValue("backup.every");
  const needed =
    document.backup === context.document.backup
      ? asMappingOrEmpty(asMappingOrEmpty(context.document.needs).backup)
      : {};
  return { backup: { every, ...asMappingOrEmpty(document.backup), ...needed } };
}
