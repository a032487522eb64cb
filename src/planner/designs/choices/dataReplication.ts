import {
  type ArchitectureTraits,
  isMultiSiteArchitecture,
  supportsDataReplicas,
} from "../../../cluster/architectureTraits.js";
import { layOutFailureDomains } from "../../../cluster/failureDomains/separateSites.js";
import {
  isAsyncReplication,
  modePromotesStaleStandby,
  type RawDataReplication,
} from "../../../cluster/replication/replicationSchema.js";
import { getLagPreset, selectReplicaKind } from "../../../cluster/siteRecovery/replicaKind.js";
import { formatForInput } from "../../../input/units/parseNumber.js";
import { getPlatform } from "../../../platforms/registry.js";
import type { ScenarioFields } from "../../../scenario/scenarioFields.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";
import { createPlanPresetReader } from "../settings/planPresetReader.js";
import { type DesignChoice, NO_CHANGE_DESIGN_CHOICE } from "./designChoice.js";
import { REPLICATION_MODES } from "./designFeature.js";
import type { NodePlacement } from "./nodePlacement.js";
import { allowsMultipleWriters, findRemoteReplicaRules, listNamedPlatforms, readStatedReplica } from "./platforms.js";
import { computeRoundTrip, estimateSiteDistance } from "./siteDistance.js";

/**
 * Lists the ways in which data reaches a standby: shared storage if the nodes are close together, or synchronous or
 * asynchronous replication. Returns null if the design supports none for this placement.
 */
export function listDataReplicationChoices(
  context: ParsedPlanRequest,
  design: ArchitectureTraits,
  placement: NodePlacement,
): readonly DesignChoice[] | null {
  const { document, base } = context;
  const { distance: meters } = placement;
  const raw = document.replication as RawDataReplication | undefined;
  const unreplicated: DesignChoice = raw
    ? { features: [], changes: { replication: undefined } }
    : NO_CHANGE_DESIGN_CHOICE;
  if (base.state === "stateless") return [unreplicated];
  const sites = layOutFailureDomains(placement.changes.sites ?? document.sites);
  const roundTrip = computeRoundTrip(meters ?? estimateSiteDistance(context, sites));
  if (design.majorityDecides || allowsMultipleWriters(context, design)) return [{ ...unreplicated, roundTrip }];
  if (!supportsDataReplicas(design)) return placement.spansFacilities ? null : [unreplicated];
  const lag = findLagOfNamedPlatform(context, design);
  if (!raw && !placement.spansFacilities)
    return [lag ? { features: [], changes: { replication: { mode: "async", ...lag } } } : NO_CHANGE_DESIGN_CHOICE];
  const {
    distance = meters && `${formatForInput(meters / 1000)}km`,
    line,
    writeWithin = readWriteWithin(document),
  } = raw ?? {};
  // Within one failure domain the replica is close, however far away the other domains are.
  const link = placement.domainCount === 1 ? {} : { distance, line };
  const lacksSync = listNamedPlatforms(context).some((name) => getPlatform(name).acrossSites.replication === "async");
  // Within a site or a region, semi-sync risks writes for little, so it has to be stated. Multi-site designs do not distinguish the two, since the
  // other site takes over only when told to.
  const isClose = placement.isSpread || !placement.spansFacilities;
  const isAllowedNearby = {
    sync: true,
    "semi-sync": raw !== undefined && !isAsyncReplication(raw.mode) && modePromotesStaleStandby(raw.mode),
    async: !raw || lacksSync || isAsyncReplication(raw.mode),
  };
  const isAllowed = (mode: (typeof REPLICATION_MODES)[number]): boolean =>
    isClose ? isAllowedNearby[mode] : mode !== "semi-sync" || !isMultiSiteArchitecture(design);
  return REPLICATION_MODES.filter(isAllowed).map((mode) => {
    const settings = raw?.mode === mode ? raw : { mode, ...(mode !== "async" && { writeWithin }) };
    return {
      features: [{ kind: "replication", mode }],
      changes: {
        replication: { ...(mode === "async" && lag), ...settings, distance: undefined, line: undefined, ...link },
      },
      ...(mode !== "async" && { roundTrip }),
    };
  });
}

/** Lists the general modes that lose no more than a stated one. */
export function listModesAtLeastAsSafe(stated: RawDataReplication | undefined): readonly string[] {
  if (!stated) return [];
  if (isAsyncReplication(stated.mode)) return REPLICATION_MODES;
  return modePromotesStaleStandby(stated.mode) ? ["sync", "semi-sync"] : ["sync"];
}

/** A design with a standby site names no platform, so its scenario states the lag of the platforms in the constraints. */
function findLagOfNamedPlatform(
  context: ParsedPlanRequest,
  { secondSite }: ArchitectureTraits,
): { readonly lag: unknown } | undefined {
  const isStated = context.document.recovery?.lag !== undefined;
  if (!secondSite || isStated || !context.needs.constraints?.platforms) return undefined;
  const rules = findRemoteReplicaRules(context);
  const kind = selectReplicaKind(readStatedReplica(context), secondSite !== "off", rules);
  return { lag: createPlanPresetReader(context).rawValue(getLagPreset(kind, rules)) };
}

/** Returns the raw value of `needs.sites.writeWithin`: how long a write may wait for another site. */
function readWriteWithin({ needs }: ScenarioFields): unknown {
  return needs?.sites?.writeWithin;
}
