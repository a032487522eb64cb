import type { ArchitectureTraits } from "../../../cluster/architectureTraits.js";
import { ON_NODES } from "../../../cluster/failureDomains/place.js";
import { flattenAndDropFalsy } from "../../../input/format/wordingHelpers.js";
import type { PlatformName } from "../../../platforms/registry.js";
import { getPlatform } from "../../../platforms/registry.js";
import { requiresDataSafeguard } from "../../../scenario/prices/dataSafeguardsSchema.js";
import { chooseStandbyData, listUsableModes } from "../../../scenario/safeguards/standbyData.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";
import { findRequiredDataSafeguards } from "../safeguards/requiredSafeguards.js";
import { type DesignChoice, mergeDesignChoices } from "./designChoice.js";

const STORAGE_ON_NODES = { kind: "ceph", in: ON_NODES } as const;

/** Lists a design choice with each further way in which its platform, if any, can keep data within a site. */
export function listPlatformDataVariants(
  context: ParsedPlanRequest,
  design: ArchitectureTraits,
  nodes: number,
  choice: DesignChoice,
): DesignChoice[] {
  const { platform, storage, replication, volume } = { ...context.document, ...choice.changes };
  const name = platform?.name;
  if (name && stretchesStorage(context, name, design, nodes, choice)) return [withStretchedStorage(choice, nodes)];
  const isOpen = (storage ?? replication ?? volume) === undefined && (design.failsOver || design.placesPods);
  if (!isOpen || !requiresDataSafeguard(findRequiredDataSafeguards(context), "storage")) return [choice];
  const hasReplica = design.standbysFollow && context.base.state === "stateful";
  const usable = name ? listUsableModes(platform, design, nodes) : hasReplica ? ["sync", "async"] : [];
  const others = flattenAndDropFalsy<DesignChoice>(
    usable.includes("nodes") && {
      features: [{ kind: "storageOnNodes" }],
      changes: { storage: STORAGE_ON_NODES },
    },
    usable.includes("async") &&
      chooseStandbyData(platform, design, nodes) !== "async" && {
        features: [{ kind: "replication", mode: "async" }],
        changes: { replication: { mode: "async" } },
      },
  );
  return [choice, ...others.map((other) => mergeDesignChoices(choice, other))];
}

/** Checks whether a choice asks for a sync replica, and the platform's only synchronous copies are those of storage on its nodes. */
function stretchesStorage(
  { document }: ParsedPlanRequest,
  name: PlatformName,
  design: ArchitectureTraits,
  nodes: number,
  { changes }: DesignChoice,
): boolean {
  const isAdded = changes.replication?.mode === "sync" && (document.replication ?? document.storage) === undefined;
  return (
    isAdded &&
    design.standbysFollow === true &&
    !getPlatform(name).acrossSites.remoteReplica &&
    listUsableModes({ name }, design, nodes).includes("nodes")
  );
}

/** Replaces a choice's replica with a copy on each node. */
const withStretchedStorage = (choice: DesignChoice, nodes: number): DesignChoice => ({
  ...choice,
  features: [...choice.features.filter(({ kind }) => kind !== "replication"), { kind: "storageOnNodes" }],
  changes: {
    ...choice.changes,
    replication: undefined,
    storage: { ...STORAGE_ON_NODES, units: nodes, survives: nodes - 1 },
  },
});
