import { SAFEGUARDS, type SafeguardNeeds } from "../../scenario/prices/safeguardsSchema.js";
import type { Asked } from "../question.js";

/**
 * Returns the safeguards that a plan requires, as its scenarios state them under `needs.safeguards`. Returns undefined if it requires
 * none: for a stateless service, if all are waived, or by default with an explicit `environment: none`.
 */
export function findRequiredSafeguards(asked: Asked): SafeguardNeeds | undefined {
  const { required = asked.document.environment !== "none", waive = [] } = asked.needs.safeguards ?? {};
  const waived = SAFEGUARDS.filter((safeguard) => waive.includes(safeguard));
  if (!required || asked.base.state === "stateless" || waived.length === SAFEGUARDS.length) return undefined;
  return { required, ...(waived.length > 0 && { waive: waived }) };
}
