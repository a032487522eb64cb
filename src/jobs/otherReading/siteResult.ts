import { selectHosts } from "../../results/convertPlanFormats.js";
import type { InventoryCapacityResult } from "../../results/inventoryCapacityResultSchema.js";
import type { RecoveryPlanResult, SiteRecovery } from "../../results/recoveryPlanResultSchema.js";

/** The answer to a question about tables: hosts, a recovery or both. */
export type SiteResult = InventoryCapacityResult | RecoveryPlanResult;

interface Halves {
  readonly hosts?: InventoryCapacityResult | undefined;
  readonly recovery?: SiteRecovery;
}

export const splitSiteResult = (result: SiteResult): Halves =>
  "disasterRecovery" in result ? { hosts: selectHosts(result), recovery: result.disasterRecovery } : { hosts: result };
