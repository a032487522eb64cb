import { findArchitecture } from "../../architectures/registry.js";
import { isMultiSiteArchitecture } from "../../cluster/architectureTraits.js";
import {
  DISRUPTION_CLASS_BY_DOMAIN_KIND,
  type FailureDomainKind,
  type FailureDomainSpec,
  listEnclosingDomains,
} from "../../cluster/failureDomains/failureDomainSpec.js";
import type { LostPlace } from "../../cluster/siteRecovery/recoveryStrategy.js";
import { propagateServiceHealth } from "../../cluster/stack/serviceDependencies.js";
import { formatDuration, formatJudgedDuration } from "../../input/units/duration.js";
import { unique } from "../../kernel/collections.js";
import type { BooleanAlgebra } from "../../kernel/decisionDiagram/booleanAlgebra.js";
import { memoize } from "../../kernel/memoize.js";
import { type FailureRow, measureFixedTime, UNMEASURED } from "../../objectives/failures/failureRow.js";
import { judgeCertainFailure } from "../../objectives/failures/judgeFailures.js";
import type { ObjectiveRow } from "../../objectives/objectiveResultSchemas.js";
import type { Objectives } from "../../objectives/objectivesSchema.js";
import { getPlainTarget, listRtoRpoTargets, type RtoRpoTarget } from "../../objectives/rtoRpoTargets.js";
import { identifyLostPlace } from "../../objectives/siteLoss/judgeSiteLoss.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import type { ScenarioWithDesign } from "../design/scenarioWithDesign.js";
import { isEnvironmentService } from "../forecast/stackForecast.js";
import { assessSiteLoss } from "../siteLoss/assessSiteLoss.js";
import { findUnplacedCopy } from "../siteLoss/unplacedBackup.js";
import type { ServiceStackWithDesigns } from "./clusterDesignsAndDomains.js";

/** The verdict on an RTO or RPO if a place is gone for good. */
export interface SiteLossVerdict extends Pick<ObjectiveRow, "got" | "verdict"> {
  readonly place: LostPlace;
  /** The row of the failure table that it is the verdict on. */
  readonly row?: FailureRow;
}

/** The kinds of failure domain of which two may be in different places. Two sites may be in two regions. */
const SEPARATING_KINDS: Readonly<Record<LostPlace, readonly FailureDomainKind[]>> = {
  zone: ["zone", "site", "region"],
  site: ["zone", "site", "region"],
  region: ["site", "region"],
};

/** The place of everything that a stack does not put anywhere. */
const PRIMARY_PLACE = "";

/** Returns the place whose loss a stack's RTO and RPO must cover, if any. */
export function findPlaceToSurvive({ scenario }: ServiceStackWithDesigns): LostPlace | undefined {
  const { survive } = scenario.needs ?? {};
  return survive === "none" ? undefined : survive;
}

/** Returns that place or, without one, the place that the stack leaves in outages that its targets cover. */
const findCoveredPlace = (query: ServiceStackWithDesigns): LostPlace | undefined =>
  findPlaceToSurvive(query) ?? query.scenario.objectives.lostPlaces?.[0];

/** Checks whether a stack or one of its services has an RTO or RPO that can apply to the loss of a place. */
export const hasTargetForSiteLoss = ({ scenario, stack }: ServiceStackWithDesigns): boolean =>
  [scenario, ...stack.members].some(({ objectives }) =>
    [objectives?.rto, objectives?.rpo]
      .flatMap(listRtoRpoTargets)
      .some(({ of }) => !of || of === "zone" || of === "region"),
  );

/**
 * Names the places that each hold all of a service. It is empty if the service spans several or is somebody else's.
 */
export function listPlacesHolding(
  { stack, clusters }: ServiceStackWithDesigns,
  member: number,
  place: LostPlace,
): string[] {
  const separates = ({ kind }: FailureDomainSpec) => SEPARATING_KINDS[place].includes(kind);
  const { own } = stack.members[member]!;
  const confine = (occupied: readonly FailureDomainSpec[], holdsAll: (domain: FailureDomainSpec) => boolean) => {
    const places = occupied.filter(separates);
    if (!places.every(holdsAll)) return [];
    return places.length > 0 ? places.map(({ name }) => name) : [PRIMARY_PLACE];
  };
  const confineToHosts = (hosts: readonly number[]) => {
    const chains = hosts.map((host) => listEnclosingDomains(stack.sites, host));
    return confine(unique(chains.flat()), (domain) => chains.every((chain) => chain.includes(domain)));
  };
  if (own?.kind === "pooled") return confineToHosts(stack.pools![own.pool]!.pool.sites);
  if (own?.kind === "external") {
    const { sites, managed } = own;
    if (sites) return confineToHosts(sites);
    const isLocal = managed && (managed.scope === "zonal" || (place === "region" && managed.scope !== "global"));
    return isLocal ? [PRIMARY_PLACE] : [];
  }
  const cluster = clusters[member];
  if (!cluster) return [];
  const { architecture, spec } = cluster.scenario;
  if (!spec.sites && isMultiSiteArchitecture(findArchitecture(architecture)!)) return [];
  if (own?.pool !== undefined && !spec.sites) return confineToHosts(stack.pools![own.pool]!.pool.sites);
  const occupied = (spec.sites ?? []).filter(({ first, end }) => end > first);
  return confine(occupied, ({ first, end }) => end - first === spec.nodes);
}

const BOOLEANS: BooleanAlgebra<boolean> = {
  never: false,
  both: (a, b) => a && b,
  either: (a, b) => a || b,
  without: (a, b) => a && !b,
};

/** Finds what the loss of a place does to a cluster by itself, at the share of losses that its targets ask for. */
const assessClusterLoss = (cluster: ScenarioWithDesign, place: LostPlace, { compliance }: Objectives) =>
  assessSiteLoss({ ...cluster, scenario: withCompliance(cluster.scenario)(compliance) }, place);

const withCompliance = memoize(
  (scenario: Scenario) =>
    memoize((compliance: Objectives["compliance"]) => ({
      ...scenario,
      objectives: { ...scenario.objectives, compliance },
    })),
  new WeakMap(),
);

/**
 * Judges the RTO of a stack, or of one service, for the loss of a place. A stack of one cluster has the verdict of that
 * cluster. Any other misses the RTO if a needed service does by itself, and is otherwise inconclusive, since its services
 * wait for each other. A loss that is only implied has no verdict then.
 * @param member the index of the service, or a negative number for the whole stack.
 */
export function judgeRtoAfterSiteLoss(
  query: ServiceStackWithDesigns,
  member: number,
  objectives: Objectives,
): SiteLossVerdict | undefined {
  const place = findCoveredPlace(query);
  const seconds = getPlainTarget(objectives.rto);
  if (!place || seconds === undefined) return undefined;
  const { stack, clusters } = query;
  const findTime = (s: number): number =>
    (clusters[s] && assessClusterLoss(clusters[s], place, objectives).recoveryTime) ?? Number.POSITIVE_INFINITY;
  const isAlone = clusters[0] && !stack.pools && stack.members.slice(1).every(isEnvironmentService);
  const time = isAlone ? findTime(0) : boundRecoveryTime(query, member, place, findTime);
  const recoveryTime = isAlone || time > seconds ? measureFixedTime(time) : UNMEASURED;
  const verdict = judgeCertainFailure(recoveryTime, seconds);
  if (verdict === "inconclusive" && !findPlaceToSurvive(query)) return undefined;
  const got = Number.isFinite(time)
    ? `recovery from a lost ${place} takes ${isAlone ? "" : "at least "}${formatJudgedDuration(time, seconds)}`
    : `not back after a lost ${place}`;
  return {
    place,
    row: { ...identifyLostPlace(place), recoveryTime },
    verdict,
    got: verdict === "inconclusive" ? `recovery from a lost ${place} is not modeled` : got,
  };
}

/** Returns the time for which the loss of one place keeps a stack or a service down, if no recovery waits for another. */
function boundRecoveryTime(
  query: ServiceStackWithDesigns,
  member: number,
  place: LostPlace,
  findTime: (service: number) => number,
): number {
  const { stack } = query;
  const held = stack.members.map((_, s) => listPlacesHolding(query, s, place));
  const times = held.map((places, s) => (places.length > 0 ? findTime(s) : 0));
  const isDownUntil = (time: number, lost: string): boolean => {
    const own = (s: number) => ({ down: times[s] >= time && held[s].includes(lost), short: false });
    const health = propagateServiceHealth(stack, BOOLEANS, { own, cascades: () => false });
    return (member < 0 ? stack.seen : [member]).some((s) => health[s].down);
  };
  const places = unique(held.flat());
  return Math.max(0, ...unique(times).filter((time) => places.some((lost) => isDownUntil(time, lost))));
}

/**
 * Judges a cluster's RPO for the loss of a place: the one that the stack's targets cover, or that of a class of target for
 * which the cluster describes no failure domain. Returns undefined if the target covers no such loss.
 */
export function judgeRpoAfterSiteLoss(
  query: ServiceStackWithDesigns,
  member: number,
  { of, seconds }: RtoRpoTarget,
  objectives: Objectives,
): SiteLossVerdict | undefined {
  const cluster = query.clusters[member]!;
  const place = findLostPlace(query, cluster.scenario, of);
  if (!place || cluster.scenario.state === "stateless") return undefined;
  const lost = assessClusterLoss(cluster, place, objectives).dataLoss ?? Number.POSITIVE_INFINITY;
  if (lost <= seconds && findUnplacedCopy(cluster, place))
    return {
      place,
      row: { ...identifyLostPlace(place), dataLoss: UNMEASURED },
      verdict: judgeCertainFailure(UNMEASURED, seconds),
      got: `the backup may be lost with the ${place}, because backup.in does not give its place`,
    };
  // The model of a cluster does not know that its pool has hosts in several places.
  const isKnown = lost <= seconds || cluster.scenario.spec.sites || listPlacesHolding(query, member, place).length > 0;
  const dataLoss = isKnown ? measureFixedTime(lost) : UNMEASURED;
  const got = `a lost ${place} loses ${Number.isFinite(lost) ? `up to ${formatDuration(lost)}` : "all data"}`;
  return {
    place,
    row: { ...identifyLostPlace(place), dataLoss },
    verdict: judgeCertainFailure(dataLoss, seconds),
    got: isKnown ? got : `the data lost with a ${place} is not modeled`,
  };
}

function findLostPlace(
  query: ServiceStackWithDesigns,
  { spec: { sites = [] }, objectives }: Scenario,
  of: RtoRpoTarget["of"],
): LostPlace | undefined {
  if (of === undefined) return findCoveredPlace(query) ?? objectives.lostPlaces?.[0];
  if ((of !== "zone" && of !== "region") || query.scenario.needs?.survive === "none") return undefined;
  const isDescribed = sites.some(({ kind }) => DISRUPTION_CLASS_BY_DOMAIN_KIND[kind] === of);
  return findPlaceToSurvive(query) || !isDescribed ? of : undefined;
}

/** Returns a target's row with the verdict for a lost place, unless the row's own is worse or both are met. */
export function withSiteLossVerdict(row: ObjectiveRow, loss: SiteLossVerdict | undefined): ObjectiveRow {
  if (!loss || loss.verdict === "met" || (row.verdict === "missed" && loss.verdict !== "missed")) return row;
  return replaceVerdict(row, loss);
}

/** Returns a target's row with the verdict for a lost place. */
export const replaceVerdict = (
  { share: _, ...row }: ObjectiveRow,
  { got, verdict }: SiteLossVerdict,
): ObjectiveRow => ({ ...row, got, verdict });

/** Adds the verdict for a lost place to the RTO among the targets of a stack, or of one of its services. */
export const withRtoAfterSiteLoss = (
  rows: readonly ObjectiveRow[],
  loss: SiteLossVerdict | undefined,
): ObjectiveRow[] => rows.map((row) => (row.name === "rto" ? withSiteLossVerdict(row, loss) : row));
