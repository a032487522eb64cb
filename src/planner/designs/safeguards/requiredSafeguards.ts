import type { Architecture } from "../../../architectures/architecture.js";
import { DATA_SAFEGUARD_KINDS, type DataSafeguardRequirements } from "../../../scenario/prices/dataSafeguardsSchema.js";
import { addSafeguards } from "../../../scenario/safeguards/addSafeguards.js";
import { chooseWitnessKind } from "../../../scenario/safeguards/unprotectedDesign.js";
import { readBlock, type ScenarioFields } from "../../../scenario/scenarioFields.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";

/**
 * Returns the safeguards that a plan requires or waives, as its scenarios state them under `needs.safeguards`. Returns
 * undefined if it requires none: for a stateless service, if all are waived, or by default with an explicit
 * `environment: none`. A design is then the bare one of `run`, with the same bill.
 */
export function findRequiredDataSafeguards(context: ParsedPlanRequest): DataSafeguardRequirements | undefined {
  const { required = context.document.environment !== "none", waive = [] } = context.needs.safeguards ?? {};
  const waived = DATA_SAFEGUARD_KINDS.filter((safeguard) => waive.includes(safeguard));
  const requiresAny = required && waived.length < DATA_SAFEGUARD_KINDS.length;
  if (!requiresAny || context.addsNoSafeguards || context.base.state === "stateless") return undefined;
  return { required, ...(waived.length > 0 && { waive: waived }) };
}

/** Adds the required safeguards that a candidate lacks to its scenario changes, and reports which were added. */
export function addRequiredSafeguards(
  context: ParsedPlanRequest,
  architecture: Architecture,
  nodes: number,
  chosen: ScenarioFields,
): ReturnType<typeof addSafeguards> {
  const { base, needs, request } = context;
  const document = { ...context.document, ...chosen };
  // A schedule in the needs says that there is a backup, even if no safeguard adds one.
  const isScheduled = document.backup === undefined && needs.backup !== undefined;
  const scheduled = isScheduled && { backup: readBlock(document.needs?.backup) };
  if (context.addsNoSafeguards) return { changes: { ...chosen, ...scheduled }, added: [] };
  const required = findRequiredDataSafeguards(context);
  const { changes, added } = addSafeguards(
    { architecture, nodes, document, base, witnessKind: chooseWitnessKind(needs), catalog: request.catalog },
    required,
  );
  // A schedule in the needs takes precedence, unless the plan has tuned it.
  const needed = chosen.backup === undefined && readBlock(document.needs?.backup);
  const backup = changes.backup !== undefined && { backup: { ...readBlock(changes.backup), ...needed } };
  const own = !required && base.state === "stateful" && scheduled;
  return { changes: { ...chosen, ...own, ...changes, ...backup }, added };
}
