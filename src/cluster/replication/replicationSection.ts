import { buildDistribution } from "../../input/distributions/buildFromNotation.js";
import type { DistributionNotation } from "../../input/distributions/notationSchema.js";
import { formatDuration, formatInterval, formatRoughDuration } from "../../input/units/duration.js";
import { shiftDistribution } from "../../kernel/distributions/composite/shifted.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { exponential } from "../../kernel/distributions/exponential.js";
import { exp } from "../../kernel/math/deterministicMath.js";
import { isMultiSiteArchitecture } from "../architectureTraits.js";
import { layOutFailureDomains, listSeparateSites } from "../failureDomains/separateSites.js";
import type { FailureDomainFields } from "../failureDomains/sitesSection.js";
import type { RawQuorum } from "../quorum/section/quorumSchema.js";
import { type DataFields, resolveData } from "../restoreTime.js";
import { defineScenarioSection, type ScenarioSectionDefaultsContext } from "../scenarioSection.js";
import { getLagPreset, selectReplicaKind } from "../siteRecovery/replicaKind.js";
import { findLinkBacklog, resolveWritePattern } from "../writePattern.js";
import { addBacklog, findLagOnStatedLink } from "./linkQueue.js";
import { replicaLagWithLinkOutages } from "./replicaLagAfterOutages.js";
import { type DataReplicationValidationInput, validateDataReplicationSection } from "./replicationChecks.js";
import {
  FIBER_SECONDS_PER_METER,
  type ReplicationLinkSpec,
  readStatedUtilization,
  resolveReplicationLink,
  tcpThroughput,
} from "./replicationLink.js";
import {
  isAsyncReplication,
  modePromotesStaleStandby,
  type RawDataReplication,
  dataReplicationSchema as schema,
} from "./replicationSchema.js";

/** How data is replicated to the standby. */
export interface DataReplicationSpec {
  /** The replica's lag at a random moment, including link cuts. If absent, it has every write. */
  readonly lag?: Distribution | undefined;
  /** Present if writes queue for the link of `needs.data.link`: the lag if they did not. */
  readonly withoutQueue?: Pick<DataReplicationSpec, "lag">;
  /** The seconds of writes that are lost with a primary that is cut off and replaced, if no partition behavior counts them. */
  readonly isolatedWrites?: Distribution;
  /** True if it follows from the platform's settings, and not from the scenario. */
  readonly isImplied?: true;
  /** How long writes stall after the last standby or a site is lost. If absent, writes never wait. */
  readonly stall?: Distribution | undefined;
  /** True if the platform's rules say how long writes wait for a standby, so that `stall` applies only to a cut `line`. */
  readonly isWaitOfPlatform?: true;
  /**
   * What happens if a standby was down while its server wrote alone, and the server then fails: the standby is promoted
   * as it is, or waits for the server. Absent for replication between sites, where this is not tracked.
   */
  readonly stale?: "promoted" | "waits" | undefined;
  /** If absent, the link to the replica is never cut. */
  readonly line?: ReplicationLinkSpec | undefined;
  /** The greatest lag, in seconds, at which a replica is promoted automatically. If absent, there is no limit. */
  readonly maxLag?: number | undefined;
  /** The probability that the lag is within `maxLag`, in [0, 1]. */
  readonly promotable: number;
  /** The latency that waiting for the replica adds to a write; 0 if writes do not wait. */
  readonly roundTrip: number;
  /** The limit on that added latency, if one was specified. */
  readonly writeWithin?: number | undefined;
}

/**
 * Returns the probability that a failover succeeds automatically: the takeover works and the replica is recent enough.
 */
export const autoFailoverSuccessProbability = ({ takeover, replication }: PromotionInputs): number =>
  takeover.coverage * (replication?.promotable ?? 1);

interface PromotionInputs {
  readonly takeover: { readonly coverage: number };
  readonly replication?: DataReplicationSpec | undefined;
}

/**
 * Returns the greatest distance in meters at which a write reaches the replica and is acknowledged within `roundTrip`
 * seconds.
 */
export const maxDistanceForRoundTrip = (roundTrip: number): number => roundTrip / (2 * FIBER_SECONDS_PER_METER);

type Document = DataReplicationValidationInput &
  DataFields & {
    readonly state?: string | undefined;
    readonly volume?: unknown;
    readonly quorum?: RawQuorum | undefined;
  };

type SpecFields = {
  readonly replication?: DataReplicationSpec | undefined;
  readonly recovery?: object | undefined;
  readonly recoveryPlace?: object | undefined;
};

/** The `replication:` section of a scenario. */
export const dataReplicationSection = defineScenarioSection({
  schema,
  reads: ["architecture", "storage", "sites", "recovery"],
  spec(document: Document, context): DataReplicationSpec | undefined {
    const { design, defaults } = context;
    const raw = document.replication ?? getDefaultReplication(document, context);
    if (raw === undefined) return getPlatformReplication(document, context);
    const { mode, maxLag } = raw;
    const line = raw.line && resolveReplicationLink(raw.line, raw, document, defaults);
    const oneWay = (raw.distance ?? 0) * FIBER_SECONDS_PER_METER;
    const preset = (field: string) => `replication.${mode}.${field}`;
    const stale = isMultiSiteArchitecture(design) ? undefined : modePromotesStaleStandby(mode) ? "promoted" : "waits";
    const addQueue = <Lag extends Distribution | undefined>(lag: Lag) => {
      const isRemote =
        isMultiSiteArchitecture(design) || listSeparateSites(layOutFailureDomains(document.sites)).length > 0;
      const queued = isRemote && findLagOnStatedLink(lag, document, () => resolveData(document, defaults, defaults));
      return queued ? { lag: queued, withoutQueue: { lag } } : { lag };
    };
    if (!isAsyncReplication(mode)) {
      const ofPlatform = mode === "sync" && !isMultiSiteArchitecture(design) ? context.platformData : undefined;
      const isWaitOfPlatform = ofPlatform?.decidesWait === true && raw.stall === undefined;
      const neverStalls = !line && (isWaitOfPlatform || losesQuorumBeforeLastStandby(document, context));
      const stallPreset = ofPlatform?.stallPreset ?? preset("stall");
      const stall = buildDistribution(
        raw.stall ?? (neverStalls ? "immediate" : defaults.law("replication.stall", stallPreset)),
      );
      return {
        ...addQueue(line && replicaLagWithLinkOutages(undefined, line, stall.mean)),
        stall,
        ...(isWaitOfPlatform && { isWaitOfPlatform }),
        stale,
        line,
        promotable: 1,
        roundTrip: 2 * oneWay,
        writeWithin: raw.writeWithin,
      };
    }
    const usualLag =
      queueingLag(raw) ??
      buildDistribution(
        raw.lag ??
          (mode === "async" && design.secondSite
            ? getRemoteLag(document, context)
            : defaults.law("replication.lag", (mode === "async" && context.platformData?.lagPreset) || preset("lag"))),
      );
    const used = raw.lag === undefined ? readStatedUtilization(raw) : undefined;
    const backlog = used ? findLinkBacklog(resolveWritePattern(document, defaults), 1 / used) : undefined;
    const localLag = backlog ? addBacklog(usualLag, backlog) : usualLag;
    const baseLag = oneWay > 0 ? shiftDistribution({ by: oneWay, distribution: localLag }) : localLag;
    const lags = addQueue(line ? replicaLagWithLinkOutages(baseLag, line)! : baseLag);
    return {
      ...lags,
      line,
      stale,
      roundTrip: 0,
      maxLag,
      promotable: maxLag === undefined ? 1 : 1 - exp(-lags.lag.cumulativeHazard(maxLag)),
    };
  },
  findings: validateDataReplicationSection,
  warnings({ replication: spec, recovery, recoveryPlace }: SpecFields) {
    if (!spec) return [];
    const { roundTrip, writeWithin } = spec;
    if (writeWithin !== undefined && roundTrip > writeWithin) {
      const text = `the replica is too far away for synchronous replication. Each write waits ${formatDuration(roundTrip)} for the round trip, and your limit is ${formatDuration(writeWithin)}. Move the replica closer or use async replication`;
      return [{ code: "copy-too-far", text }];
    }
    if (spec.lag && spec.line) {
      const { life, repair } = spec.line;
      const text = `the replication link fails every ${formatInterval(life.mean)} on average, for ${formatRoughDuration(repair.mean)}. A failover before the replica catches up loses all writes since the link failed. The verdict on an RPO counts those failovers`;
      return [{ code: "cut-line-loses", text }];
    }
    if (!spec.lag || spec.withoutQueue || recovery || recoveryPlace) return [];
    const text = `replication is asynchronous, so a failover loses the last ${formatDuration(spec.lag.mean)} of writes on average. ${spec.isImplied ? "That lag is assumed" : "If that is too much, use synchronous replication"}`;
    return [{ code: "async-loses", text }];
  },
  delays: ({ replication: spec }: SpecFields) => (spec?.stall ? [spec.stall] : []),
});

/** Returns the lag of a platform that replicates asynchronously by itself. The platform decides which standby is promoted. */
function getPlatformReplication(
  { state, storage, volume }: Document,
  { design, defaults, nodes, platformData }: ScenarioSectionDefaultsContext,
): DataReplicationSpec | undefined {
  const hasStandby = nodes > 1 && (design.standbysFollow || design.majorityDecides);
  if (!platformData?.isAsync || !hasStandby || state === "stateless" || (storage ?? volume) !== undefined)
    return undefined;
  return {
    lag: buildDistribution(defaults.law("replication.lag", "replication.async.lag")),
    promotable: 1,
    roundTrip: 0,
    isImplied: true,
  };
}

/**
 * Whether three or more nodes need a majority. Writes then wait for any one standby, and losing the last one is an outage
 * for lack of quorum, which must not count as a stall as well.
 */
function losesQuorumBeforeLastStandby(
  { quorum }: Document,
  { design, nodes }: ScenarioSectionDefaultsContext,
): boolean {
  if (!design.standbysFollow || nodes < 3 || quorum === undefined) return false;
  const { policy = "majority", noQuorumPolicy = "stop" } = typeof quorum === "string" ? { policy: quorum } : quorum;
  return policy === "majority" && noQuorumPolicy === "stop";
}

/** Returns the default replication between sites, which is asynchronous. */
function getDefaultReplication(
  document: Document,
  context: ScenarioSectionDefaultsContext,
): RawDataReplication | undefined {
  if (document.state === "stateless") return undefined;
  if (isMultiSiteArchitecture(context.design)) return { mode: "async" };
  return hasRemoteStandby(document, context) ? { mode: "async", lag: getRemoteLag(document, context) } : undefined;
}

/** Whether a standby is at another site and shares no storage, so that it has a replica even if none is stated. */
export const hasRemoteStandby = (
  {
    sites,
    storage,
    volume,
  }: { sites?: readonly FailureDomainFields[] | undefined; storage?: unknown; volume?: unknown },
  { design }: Pick<ScenarioSectionDefaultsContext, "design">,
): boolean =>
  design.standbysFollow === true &&
  (storage ?? volume) === undefined &&
  listSeparateSites(layOutFailureDomains(sites)).length > 0;

/** Returns the lag of a standby at another site, which depends on the kind of its replica. */
function getRemoteLag(
  { recovery }: Document,
  { design, defaults, platformData }: ScenarioSectionDefaultsContext,
): DistributionNotation {
  const kind = selectReplicaKind(recovery?.replica, design.secondSite !== "off", platformData);
  return recovery?.lag ?? defaults.law("recovery.lag", getLagPreset(kind, platformData));
}

/**
 * Returns the replica's lag if bursts of writes queue for the link, or undefined if these settings are absent. Bursts
 * arrive at λ = writes/burst and leave at μ = link/burst, an M/M/1 queue. An arrival finds k ahead of it with
 * probability (1 − ρ)ρᵏ, ρ = λ/μ, and waits for k + 1 departures. This geometric sum of exponentials is exponential
 * with mean 1/(μ(1 − ρ)) = burst/(link − writes).
 */
function queueingLag(raw: RawDataReplication): Distribution | undefined {
  const { writes, link, burst } = raw;
  if (writes === undefined || link === undefined || burst === undefined) return undefined;
  return exponential({ mean: burst / (tcpThroughput(raw) - writes) });
}
