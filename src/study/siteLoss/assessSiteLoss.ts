import type { ClusterDesign } from "../../architectures/architecture.js";
import { findArchitecture } from "../../architectures/registry.js";
import { servesFromAllSites } from "../../cluster/architectureTraits.js";
import type { RestoreSource } from "../../cluster/backupSchedule.js";
import { isClusterModel } from "../../cluster/clusterModel.js";
import type { ClusterSpec } from "../../cluster/clusterSpec.js";
import {
  domainHoldsAllData,
  type FailureDomainSpec,
  isDomainWithin,
} from "../../cluster/failureDomains/failureDomainSpec.js";
import { isPlaced } from "../../cluster/failureDomains/place.js";
import {
  listOccupiedPlaces,
  listSeparateSites,
  needsOperatorDecision,
} from "../../cluster/failureDomains/separateSites.js";
import { type LostPlace, STRATEGY_BY_SECOND_SITE } from "../../cluster/siteRecovery/recoveryStrategy.js";
import { sum } from "../../kernel/collections.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { log1p } from "../../kernel/math/deterministicMath.js";
import { getOrCompute, memoize } from "../../kernel/memoize.js";
import { backupRecoveryPointAge } from "../../objectives/dataLoss/recoveryPointAge.js";
import type { SiteLossOutcome } from "../../objectives/siteLoss/siteLossOutcome.js";
import { getIncidentShare } from "../../objectives/verdict.js";
import { getPlatform } from "../../platforms/registry.js";
import type { MeanStep } from "../../results/arithmeticSchemas.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { dropInstantSteps, listMeanSteps } from "../design/serverRecoverySteps.js";
import { drillSiteLoss, screenSiteLoss } from "./drillSiteLoss.js";
import { addLinkDelay, findWidestLostPlace, planRecovery, type SiteLossSubject } from "./planRecovery.js";
import { findSlowLink } from "./recoveryLink.js";
import { type RecoverySample, readRecoveryTime, sampleRecovery } from "./sampleRecovery.js";
import { staysInRegion } from "./standby.js";

/** Returns the share of incidents that a recovery time has to cover. */
export const getRecoveryShare = ({ objectives: { compliance } }: Scenario): number => getIncidentShare(compliance);

const outcomes = memoize(
  (scenario: Scenario) =>
    memoize(
      (design: ClusterDesign) => memoize((place: LostPlace) => computeOutcome({ scenario, design }, place)),
      new WeakMap(),
    ),
  new WeakMap(),
);

/**
 * Finds what happens when a place is gone for good, with its data. A design that spans several such places carries on
 * at the others if it can; any other comes back by its recovery strategy. No seed affects the result.
 */
export const assessSiteLoss = ({ scenario, design }: SiteLossSubject, place: LostPlace): SiteLossOutcome =>
  outcomes(scenario)(design)(place);

/**
 * If at least four in five recoveries meet a time, the chance that the fifth fastest of 25 trials misses it is below 1e-10.
 * So that trial is a lower bound on the time for such a share.
 */
const SCREENING_BOUND = { rank: 4, minShare: 0.8 } as const;

const recoveryTimeBounds = memoize((_: Scenario) => new Map<LostPlace, number>(), new WeakMap());

/** Returns a lower bound on the recovery time of a design that `assessSiteLoss` would drill, from a few trials. It is 0 for any other. */
export const boundDrilledRecoveryTime = (subject: SiteLossSubject, lostPlace: LostPlace): number =>
  getOrCompute(recoveryTimeBounds(subject.scenario), lostPlace, () => {
    const { scenario } = subject;
    const places = listOccupiedPlaces(scenario.spec, lostPlace);
    const isDrilled = places.length > 0 && hasDataAtEachPlace(subject, places) && !scenario.spec.recovery;
    const sample =
      isDrilled && getRecoveryShare(scenario) >= SCREENING_BOUND.minShare && screenSiteLoss(subject, places);
    return sample ? selectTimes(scenario, sample)[SCREENING_BOUND.rank]! : 0;
  });

/** Selects the times that an RTO limits. */
const selectTimes = ({ objectives }: Scenario, { outages, steps }: RecoverySample): Float64Array =>
  objectives.rtoFrom === "declaration" ? steps : outages;

/** How a design comes back, before its times are read at the required share. */
interface Recovery
  extends Pick<
    SiteLossOutcome,
    "strategy" | "place" | "isAutomatic" | "survivorsStop" | "assumesThirdSite" | "slowLink" | "newServers"
  > {
  readonly sample: RecoverySample;
  /** The lag of a replica, or the seconds that are lost at most. */
  readonly loses: Distribution | number | null;
  /** The backup that is restored, if any. */
  readonly source?: RestoreSource | undefined;
}

function computeOutcome(subject: SiteLossSubject, lostPlace: LostPlace): SiteLossOutcome {
  const { scenario } = subject;
  const places = listOccupiedPlaces(scenario.spec, lostPlace);
  const hasReplicas = places.length > 0 && hasDataAtEachPlace(subject, places);
  const crossesLink = lostPlace === findWidestLostPlace(scenario) || listSeparateSites(scenario.spec.sites).length > 0;
  const slowLink = hasReplicas && crossesLink ? findSlowLink(scenario, subject.design) : undefined;
  const hasSurvivors = hasReplicas && slowLink?.delay !== null;
  const { sample, loses, source, ...recovery } = (hasSurvivors &&
    carryOnElsewhere(subject, places, slowLink?.delay ?? 0)) || {
    ...recoverByStrategy(subject, lostPlace),
    ...(hasSurvivors && { survivorsStop: true }),
  };
  const share = getRecoveryShare(scenario);
  const lost = typeof loses === "number" || loses === null ? loses : loses.inverseHazard(-log1p(-share));
  return {
    lostPlace,
    ...(slowLink && !recovery.survivorsStop && { slowLink }),
    ...recovery,
    share,
    recoveryTime: lost === null ? null : readRecoveryTime(selectTimes(scenario, sample), share),
    dataLoss: scenario.state === "stateless" ? 0 : lost,
    meanDataLoss: scenario.state === "stateless" ? 0 : findMeanDataLoss({ loses, source }),
    ...(lost !== null && { steps: listSteps(sample) }),
    outages: sample.outages,
  };
}

function findMeanDataLoss({ loses, source }: Pick<Recovery, "loses" | "source">): number | null {
  if (loses === null) return null;
  if (typeof loses !== "number") return loses.mean;
  return source ? backupRecoveryPointAge(source).mean : loses;
}

function listSteps({ phases, outages, steps }: RecoverySample): MeanStep[] {
  if (phases) return listMeanSteps(phases);
  const [whole, failover] = [outages, steps].map((times) => sum(times) / times.length) as [number, number];
  return dropInstantSteps([
    { name: "detect", seconds: whole - failover },
    { name: "takeOver", seconds: failover },
  ]);
}

/** Shared storage has to be somewhere, and is lost with that place. */
function hasDataAtEachPlace(
  { scenario: { state, spec, platform }, design: { model, recoveryPoint } }: SiteLossSubject,
  places: readonly FailureDomainSpec[],
): boolean {
  if (!isClusterModel(model)) return false;
  if (state === "stateless") return true;
  const replicatesData = platform !== undefined && getPlatform(platform.name).replicatesData === true;
  if (!spec.storage) return replicatesData || recoveryPoint === "replicas" || recoveryPoint === "copy";
  return (
    spec.storage.isOnNodes === true &&
    places.every((place) => !domainHoldsAllData(spec, spec.nodes, spec.sites!.indexOf(place)))
  );
}

/** Describes the failover to the design's other places. Returns undefined if the loss of any one of them stops it. */
function carryOnElsewhere(
  subject: SiteLossSubject,
  places: readonly FailureDomainSpec[],
  linkDelay: number,
): Recovery | undefined {
  const { scenario, design } = subject;
  const { recovery, replication, sites = [], quorum } = scenario.spec;
  const traits = findArchitecture(scenario.architecture)!;
  const place = scenario.prices.name === "cloud" ? "cloud" : "second-site";
  const lag = design.recoveryPoint === "copy" && (replication?.withoutQueue ?? replication)?.lag;
  const loses = lag ? addLinkDelay(lag, linkDelay) : linkDelay;
  if (recovery && traits.secondSite) {
    const { thirdSite } = recovery;
    const lostVote = thirdSite && isDomainWithin(sites, thirdSite.domain, sites.indexOf(places[0]!));
    const sample = sampleRecovery({ ...recovery, declare: lostVote ? thirdSite.declare : recovery.declare });
    const strategy = STRATEGY_BY_SECOND_SITE[traits.secondSite];
    return { strategy, place, isAutomatic: recovery.automatic && !lostVote, sample, loses };
  }
  if (stopsWithPlaceOfCoordinators(scenario.spec, places)) return undefined;
  const { sample } = drillSiteLoss(subject, places);
  const strategy = servesFromAllSites(traits) ? "multi-site" : "stretched";
  const witness = quorum?.witness && !isPlaced(quorum.witness) && { assumesThirdSite: true };
  return sample && { strategy, place, isAutomatic: !waitsForOperator(scenario), sample, loses, ...witness };
}

/** Whether a place like these, but without nodes, holds so many coordinators that the cluster stops without it. */
function stopsWithPlaceOfCoordinators(
  { sites = [], requiredNodes }: ClusterSpec,
  occupied: readonly FailureDomainSpec[],
): boolean {
  const coordinators = requiredNodes?.coordinators;
  if (coordinators?.whenLost !== "stops") return false;
  const countHeld = (site: number) =>
    coordinators.places.filter(({ domain }) => isDomainWithin(sites, domain, site)).length;
  return sites.some(
    ({ kind, first, end }, site) =>
      first === end && occupied.some((place) => place.kind === kind) && countHeld(site) > coordinators.spare,
  );
}

/** A place of recovery in another zone is lost with its region, which leaves the design unprepared. */
function dropLostStandby(subject: SiteLossSubject, lostPlace: LostPlace): SiteLossSubject {
  const { scenario, design } = subject;
  const { usualRecovery, ...siteLoss } = scenario.siteLoss;
  if (lostPlace === "zone" || !usualRecovery || !staysInRegion(scenario)) return subject;
  return { scenario: { ...scenario, siteLoss: { ...siteLoss, recovery: usualRecovery } }, design };
}

function recoverByStrategy(subject: SiteLossSubject, lostPlace: LostPlace): Recovery {
  const { phases, ...recovery } = planRecovery(dropLostStandby(subject, lostPlace), lostPlace);
  return { ...recovery, sample: sampleRecovery(phases) };
}

function waitsForOperator({ architecture, spec: { sites, quorum }, state, platform }: Scenario): boolean {
  const hasMajorityRule = platform !== undefined || (quorum !== undefined && quorum.policy !== "none");
  return needsOperatorDecision(findArchitecture(architecture)!, listSeparateSites(sites), { state, hasMajorityRule });
}
