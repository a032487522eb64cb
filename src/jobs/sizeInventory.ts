import type { HostQuote, Inventory, InventoryCluster } from "../importers/inventory/inventoryTypes.js";
import { keepUnusedColumns } from "../importers/recovery/recoveryColumnUses.js";
import { createInputError } from "../input/diagnostics/inputError.js";
import { flag, say } from "../input/format/messages/message.js";
import { restoreMessages } from "../input/format/messages/storedMessages.js";
import { findWorstRowVerdict } from "../objectives/failures/failureTable.js";
import type { PlannedHosts } from "../planner/recovery/totalPlan.js";
import type { PlanRequest } from "../planner/request/planRequest.js";
import { planInventory } from "../planner/sizing/purchase/planInventory.js";
import type { PurchaseRequest } from "../planner/sizing/purchase/purchaseRequest.js";
import { STORAGE_LOST_WITH_ZONE } from "../planner/sizing/purchase/storageRules.js";
import { warnOfTables } from "../planner/sizing/purchase/unusedPurchaseInputs.js";
import {
  describeInventory,
  describeQuotes,
  describeUnusedTargets,
  listInventoryWarnings,
} from "../report/capacity/inventoryText.js";
import { listUncheckedRequirements, UNCHECKED_REQUIREMENT_CODE } from "../results/unusedInputWarnings.js";
import type { ScenarioOverrides } from "../scenario/commandLineOverrides.js";
import { nameOverride } from "../scenario/statedInputs.js";
import { markLicensedVms } from "./requests/licensedVms.js";
import { addColumnUses, type TableAccount, unwrapOrThrowWithDoubts } from "./requests/tableAccount.js";

const IF_VMS = 'these rows are VMs, write "vm" in a column Type';
const NO_VMS = {
  code: UNCHECKED_REQUIREMENT_CODE,
  text: `no running VM with CPUs and memory was read. Pass the list of VMs too; if ${IF_VMS}`,
};

/** Some clusters of an inventory, and the terms of their purchase. */
export interface HostQuestion {
  readonly inventory: Inventory;
  readonly clusters: readonly InventoryCluster[];
  readonly scenario: Pick<PlanRequest, "catalog" | "overrides">;
  readonly terms: PurchaseRequest;
  readonly quotes?: readonly HostQuote[] | undefined;
  readonly account?: TableAccount | undefined;
}

/**
 * Sizes the hosts of an inventory, for `capacity` and for `plan`.
 * @throws InputError
 */
export function sizeInventory({
  inventory: listed,
  clusters: selected,
  scenario: { catalog, overrides = {} },
  terms,
  quotes,
  account,
}: HostQuestion): PlannedHosts {
  rejectUnjudgedFields(overrides);
  const { clusters, headers } = markLicensedVms(listed, selected, terms);
  const inventory = headers[0] ? keepUnusedColumns(listed, (header) => !headers.includes(header)) : listed;
  const doubts = [
    ...restoreMessages(inventory, listInventoryWarnings(inventory)),
    ...terms.models.flatMap((model) => restoreMessages(model, model.warnings)),
  ];
  const {
    result: planned,
    document,
    zoneFailover,
    addedCostPerYear = 0,
  } = unwrapOrThrowWithDoubts(
    planInventory({ ...inventory, clusters }, terms, { catalog, overrides }),
    inventory.file,
    doubts,
  );
  const hasRoom = planned.clusters.some(({ room }) => room && room.vcpus + room.memoryBytes > 0);
  const hasNoVms =
    inventory.listedVms &&
    clusters.every(({ workloads }) => workloads.length === 0) &&
    (!hasRoom || inventory.leftOut.some(({ kind }) => kind === "workload"));
  const read = [
    ...describeInventory(inventory, clusters),
    ...(hasRoom && !hasNoVms && inventory.format === "table" ? [`If ${IF_VMS}.`] : []),
    ...(quotes?.length ? [describeQuotes(account?.quoteCount ?? quotes.length, account?.skippedQuoteRows)] : []),
    ...describeUnusedTargets(inventory),
  ];
  const warnings = [
    ...(hasNoVms ? [NO_VMS] : []),
    ...warnOfTables(doubts, terms.models, [planned.purchase?.model]),
    ...(planned.warnings ?? []),
  ];
  const result = addColumnUses({ ...planned, read, warnings }, account);
  const verdict = findWorstRowVerdict([
    ...(result.assessment?.targets.map((target) => target.verdict) ?? []),
    listUncheckedRequirements(result)[0] && "inconclusive",
    warnings.some(({ code }) => code === STORAGE_LOST_WITH_ZONE) ? "missed" : "met",
  ])!;
  return { result, document, zoneFailover, addedCostPerYear, verdict };
}

/** Rejects an architecture, a number of nodes, a load, a recovery, and any target but the availability, the RTO and the RPO. */
function rejectUnjudgedFields(overrides: ScenarioOverrides): void {
  const unjudged = Object.keys(overrides).find((path) =>
    /^(architecture$|nodes$|objectives\.(?!(?:availability|rto|rpo|compliance)\b)|service\.|needs\.|recovery\.)/.test(
      path,
    ),
  );
  const message = say`does not apply to an inventory; remove it. An inventory is sized by ${flag("--availability")}, ${flag("--rto")}, ${flag("--rpo")} and ${flag("--downtime-cost")}`;
  if (unjudged) throw createInputError(nameOverride(unjudged), message);
}
