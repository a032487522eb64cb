import { createArchitectureTraitsLookup } from "../../architectures/registry.js";
import { isAsyncReplication } from "../../cluster/replication/replicationSchema.js";
import { siteRecoverySection } from "../../cluster/siteRecovery/recoverySection.js";
import { createPresetDefaultsTracker } from "../../input/presets/defaultsTracker.js";
import { readBlock } from "../../scenario/scenarioFields.js";
import { resolveSiteLoss } from "../../scenario/siteLoss/resolveSiteLoss.js";
import { getRecoveryShare } from "../../study/siteLoss/assessSiteLoss.js";
import { readRecoveryTime, sampleRecovery } from "../../study/siteLoss/sampleRecovery.js";
import type { ParsedPlanRequest } from "./planRequest.js";

/** Whether a request describes an async replica. */
export function statesAsyncReplica({ document }: ParsedPlanRequest): boolean {
  const { mode } = readBlock(document.replication);
  return mode !== undefined && isAsyncReplication(mode);
}

/** Whether a request asks for automatic failover between sites, or describes an async replica. */
const admitsAsyncFailover = (context: ParsedPlanRequest): boolean =>
  context.needs.constraints?.automaticSiteFailover === true ||
  context.document.recovery?.declare === "automatic" ||
  statesAsyncReplica(context);

/**
 * Returns the shortest RTO that an operator can meet after the loss of a site: with a hot standby, and with a runbook if
 * the plan may add one. It is infinite if the request admits automatic failover whatever its RTO.
 */
export function findOperatorFailoverTime(context: ParsedPlanRequest): number {
  if (admitsAsyncFailover(context)) return Number.POSITIVE_INFINITY;
  const { request, needs, document, base } = context;
  const runbook = needs.constraints?.settings !== false && {
    declare: request.catalog.presets.get("settings.declaration.takes")?.value,
  };
  const raw = { ...readBlock(document.recovery), strategy: "hot-standby", place: undefined };
  const times = [raw, { ...raw, ...runbook }].map((fields) => {
    const input = { recovery: siteRecoverySection.schema.parse(fields) };
    const { outages, steps } = sampleRecovery(resolveSiteLoss(input, false, request.catalog).recovery);
    return readRecoveryTime(base.objectives.rtoFrom === "declaration" ? steps : outages, getRecoveryShare(base));
  });
  return Math.min(...times);
}

/**
 * Returns the longest round trip that a plan lets writes wait for without a reason, in seconds. It is infinite if the
 * request itself describes synchronous writes: a sync replica, or a quorum in its own sites.
 */
export function findUsualRoundTrip({ request, document, base }: ParsedPlanRequest): number {
  const { mode } = readBlock(document.replication);
  const hasQuorum = document.sites && createArchitectureTraitsLookup(base.architecture).design.majorityDecides;
  if (hasQuorum || (mode !== undefined && !isAsyncReplication(mode))) return Number.POSITIVE_INFINITY;
  return createPresetDefaultsTracker(request.catalog).seconds("settings.regions.writeWithin");
}
