import { DATA_SAFEGUARD_KINDS, type DataSafeguardRequirements } from "../../../scenario/prices/dataSafeguardsSchema.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";

/**
 * Returns the safeguards that a plan requires, as its scenarios state them under `needs.safeguards`. Returns undefined
 * if it requires none: for a stateless service, if all are waived, or by default with an explicit `environment: none`.
 */
export function findRequiredDataSafeguards(context: ParsedPlanRequest): DataSafeguardRequirements | undefined {
  const { required = context.document.environment !== "none", waive = [] } = context.needs.safeguards ?? {};
  const waived = DATA_SAFEGUARD_KINDS.filter((safeguard) => waive.includes(safeguard));
  if (!required || context.base.state === "stateless" || waived.length === DATA_SAFEGUARD_KINDS.length)
    return undefined;
  return { required, ...(waived.length > 0 && { waive: waived }) };
}
