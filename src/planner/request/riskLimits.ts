import { ARCHITECTURES, createArchitectureTraitsLookup } from "../../architectures/registry.js";
import { isMultiSiteArchitecture } from "../../cluster/architectureTraits.js";
import { isAsyncReplication, modePromotesStaleStandby } from "../../cluster/replication/replicationSchema.js";
import { createPresetDefaultsTracker } from "../../input/presets/defaultsTracker.js";
import { readBlock } from "../../scenario/scenarioFields.js";
import type { ParsedPlanRequest } from "./planRequest.js";

/** What a request names that accepts an automatic failover which can lose acknowledged writes. */
export interface NamedConsent {
  /** The mode of replication that it describes, if that can lose writes. Async includes semi-sync, which loses less. */
  readonly mode: "async" | "semi-sync" | undefined;
  /** True if it asks for automatic failover between sites. */
  readonly isSiteFailoverAutomatic: boolean;
  /** The architectures for several sites that it names. */
  readonly architectures: readonly string[];
}

/** Reads what a request accepts by naming it. */
export function readNamedConsent({ request, needs, document }: ParsedPlanRequest): NamedConsent {
  const { mode } = readBlock(document.replication);
  const { architectures = [], automaticSiteFailover } = needs.constraints ?? {};
  const isNamed = (name: string): boolean => name === request.overrides?.architecture || architectures.includes(name);
  return {
    mode: mode && (isAsyncReplication(mode) ? "async" : modePromotesStaleStandby(mode) ? "semi-sync" : undefined),
    isSiteFailoverAutomatic: automaticSiteFailover === true || document.recovery?.declare === "automatic",
    architectures: ARCHITECTURES.filter((one) => isMultiSiteArchitecture(one) && isNamed(one.name)).map(
      ({ name }) => name,
    ),
  };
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
