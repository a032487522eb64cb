import { isElsewhere } from "../../cluster/backupPlace.js";
import { findSurvivingCopy, listCopies } from "../../cluster/backupSchedule.js";
import { readSentShare, readStatedLinkSpeed } from "../../cluster/linkLoad.js";
import { survivesLossOf } from "../../cluster/repair/survivingBackups.js";
import type { RawRecovery } from "../../cluster/siteRecovery/recoverySection.js";
import type { RecoveryPlace } from "../../cluster/siteRecovery/recoveryStrategy.js";
import { getLagPreset, REPLICA_KINDS, REPLICAS, type ReplicaKind } from "../../cluster/siteRecovery/replicaKind.js";
import type { MeasuredRestores } from "../../importers/recovery/restoreTable.js";
import type { TierTable } from "../../importers/recovery/tierTable.js";
import { buildDistribution } from "../../input/distributions/buildFromNotation.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import type { PresetDefaultsTracker } from "../../input/presets/defaultsTracker.js";
import { createPresetDefaultsTracker } from "../../input/presets/defaultsTracker.js";
import { DAY, YEAR } from "../../input/units/timeConstants.js";
import { minBy, sumBy } from "../../kernel/collections.js";
import { log1p } from "../../kernel/math/deterministicMath.js";
import { lazily, memoize } from "../../kernel/memoize.js";
import { reportStep } from "../../kernel/tasks/workSteps.js";
import type { SiteRecovery } from "../../results/recoveryPlanResultSchema.js";
import type { UsualLosses } from "../../study/cost/lossCurve.js";
import { getRecoveryShare } from "../../study/siteLoss/assessSiteLoss.js";
import { findPeakWriteRate } from "../../study/siteLoss/recoveryCaveats.js";
import type { RecoveryTier } from "../../study/siteLoss/tiers/recoveryTier.js";
import { sumTierBytes } from "../../study/siteLoss/tiers/recoveryTier.js";
import type { RecoveryLimits } from "../../study/siteLoss/tiers/tierQueues.js";
import type { RecoveryTiming } from "../../study/siteLoss/tiers/tierSimulator.js";
import { TierSimulator } from "../../study/siteLoss/tiers/tierSimulator.js";
import type { ServiceStackWithDesigns } from "../../study/stack/clusterDesignsAndDomains.js";
import { listLogSchedules } from "../designs/settings/backupIntervals.js";
import { isWithinBudget } from "../portfolio/localSearch.js";
import type { MeasuredPlan } from "../portfolio/portfolio.js";
import type { PurchaseRequest } from "../sizing/purchase/purchaseRequest.js";
import type { TieredSite } from "./buildTiers.js";
import { type CleanCopies, chooseCleanCopy } from "./chooseCleanCopy.js";
import { createOffer, type ProtectionOffer } from "./protectionOffer.js";
import { modelRansomware, type RansomwareModel, withCleanCopy } from "./ransomwareRecovery.js";
import {
  compareProtections,
  compareTargets,
  findToday,
  type PlaceProtections,
  type Protection,
  recommendProtection,
} from "./recommendProtection.js";
import type { RecoveryTerms } from "./recoveryTerms.js";
import { createStrategyResolver } from "./recoveryTerms.js";
import { assessRestoreOnly } from "./restoreOnly.js";
import { chooseBackups, findShareOfLogs, type LinkTerms } from "./siteLink.js";
import { type StretchedCluster, type StretchedTiers, stretchProtection } from "./stretchProtection.js";
import type { TierOption } from "./tierOptions.js";

/** What a plan for a whole site takes besides its scenario flags. */
export interface RecoveryRequest {
  readonly tiers?: TierTable | undefined;
  readonly restores?: MeasuredRestores | undefined;
  /** The bits per second of a link that exists. */
  readonly link?: number | undefined;
  readonly purchase: PurchaseRequest;
  /** What local changes take of the annual budget. Absent if none are planned. */
  readonly spent?: number | undefined;
  /** Lists what the hosts or the services lose in a year apart from their site, for the loss curve. */
  readonly listLocalLosses?: (() => Record<"today" | "plan", UsualLosses>) | undefined;
  /** The stack before its local changes. */
  readonly today?: ServiceStackWithDesigns | undefined;
  /** The services of that stack whose backup exists only once the recovery pays for it. */
  readonly addedBackups?: readonly string[] | undefined;
  /** The place that local changes count on. */
  readonly place?: RecoveryPlace | undefined;
  /** The services that local changes make pairs in two sites. */
  readonly paired?: readonly string[] | undefined;
  /** Present if the hosts span both sites. */
  readonly stretched?: StretchedCluster | undefined;
  /** Present if a cluster of their own takes the VMs of some tiers to both sites. */
  readonly partlyStretched?: StretchedTiers | undefined;
  /** False to plan only once, without fixes and without what to measure. */
  readonly varyDefaults?: boolean | undefined;
  /** True if only the price of downtime asks for a recovery. The targets of the request are then for other failures. */
  readonly isOnlyPriced?: boolean;
  /** True if the plan is only compared with others, and so needs no order of spending. */
  readonly isTrial?: boolean;
}

/** Everything that the plan for a whole site follows from. */
export interface RecoveryQuestion {
  readonly site: TieredSite;
  readonly terms: RecoveryTerms;
  readonly request: RecoveryRequest;
}

/** What a plan for a whole site buys, before it is described. */
export interface RecoveryDecision {
  readonly protection: Protection;
  /** The protection without a budget, and what the site has today. */
  readonly unlimited: Protection;
  readonly today: MeasuredPlan<TierOption>;
  /** If the budget leaves targets open, the least cost that meets them. */
  readonly costOfTargets: number | undefined;
  /** Finds the plan that pays best at any place if no target counts. Absent unless the protection keeps targets without a budget. */
  readonly findWithoutTargets: PlaceProtections["findWithoutTargets"] | undefined;
  /** The best protection at each place that is open. */
  readonly byPlace: Readonly<Partial<Record<RecoveryPlace, Protection>>>;
  /** Why the place was chosen, if a cloud is cheaper. */
  readonly placeKeptFor: SiteRecovery["placeKeptFor"];
  readonly ransomware: RansomwareModel;
  readonly copies: CleanCopies;
  /** Per year, as is what local changes leave of the budget. */
  readonly cost: number;
  readonly budget: number;
  readonly dailyChange: number;
  /** It has recorded the defaults of the limits and of ransomware. */
  readonly defaults: PresetDefaultsTracker;
  createSimulator(place: RecoveryPlace | undefined): TierSimulator;
}

/** Returns the restore rate, and where it comes from. */
export function findRestoreRate({
  site,
  terms: { scenario },
  request: { restores },
}: RecoveryQuestion): SiteRecovery["restoreRate"] {
  if (restores) {
    const { file, count, bytes, slowest, fastest, rate } = restores;
    return { bytesPerSecond: rate, source: "measured", measured: { file, count, bytes, slowest, fastest } };
  }
  const { restoreRate, isRateAssumed } = scenario.spec.backup.data;
  const stated = isRateAssumed ? site.restoreRate : restoreRate;
  return { bytesPerSecond: stated ?? restoreRate, source: stated === undefined ? "assumed" : "stated" };
}

/** Returns the number of hosts that the user has at the place of recovery. */
export const countOwnedHosts = ({ request: { purchase } }: RecoveryQuestion): number =>
  typeof purchase.owned === "object" ? purchase.owned.count : 0;

/** Whether a recovery can begin without waiting for new servers. */
export const hasHostsElsewhere = (question: RecoveryQuestion): boolean =>
  countOwnedHosts(question) >= (question.site.hosts.minimum ?? 1) ||
  question.site.tiers.every(({ failover }) => failover);

const keepsData = (tier: RecoveryTier): boolean =>
  sumTierBytes(tier) === 0 || findSurvivingCopy(tier.backup, tier.survives ?? survivesLossOf("site")) !== undefined;

/**
 * Finds where a tier is restored if the plan prepares nothing. Returns undefined for the fastest way to new servers, as in
 * the plan for one service. The VMs of an inventory wait for hosts like their own, and so does a site that has lost data.
 */
export function findUnpreparedPlace(question: RecoveryQuestion): RecoveryPlace | undefined {
  const { site, terms } = question;
  if (!site.applications && terms.survive.includes("site") && hasHostsElsewhere(question)) return "second-site";
  const mayRent = site.systemKind !== "VM" && terms.recovery.place !== "new-hardware" && site.tiers.every(keepsData);
  return mayRent ? undefined : "new-hardware";
}

/** What any recovery of a site is simulated with, whatever protects it. */
interface RecoverySimulation extends Pick<RecoveryDecision, "defaults"> {
  readonly tiers: readonly RecoveryTier[];
  readonly link: LinkTerms;
  /** The bits per second of a link that exists. */
  readonly statedSpeed: number | undefined;
  readonly restoreRate: number;
  createSimulator(place: RecoveryPlace | undefined, declare?: RawRecovery["declare"]): TierSimulator;
}

/**
 * Resolves the limits of a recovery, and simulates nothing yet.
 * @param changed limits that count as stated, in place of the question's.
 */
function prepareSimulation(question: RecoveryQuestion, changed: Partial<RecoveryLimits> = {}): RecoverySimulation {
  const { site, terms, request } = question;
  const { scenario, recovery } = terms;
  const defaults = createPresetDefaultsTracker(terms.catalog);
  const coversSite = terms.survive.includes("site");
  const tiers = coversSite ? site.tiers : site.tiers.map((tier) => ({ ...tier, rto: undefined, rpo: undefined }));
  const stated = readStatedLinkSpeed(scenario) ?? request.link;

  const { bytesPerSecond, source } = findRestoreRate(question);
  const isRateAssumed = source === "assumed" && !changed.restoreRate;
  const restoreRate =
    changed.restoreRate ??
    (isRateAssumed ? defaults.dataRate("needs.data.restoreRate", "backup.restoreRate") : bytesPerSecond);
  const link = describeChanges(tiers, terms, { stated: coversSite ? stated : undefined, restoreRate });
  const stores = tiers.filter((tier) => sumTierBytes(tier) > 0);
  const timing = {
    restoreRate,
    linkSpeed: stores.some((tier) => chooseBackups(link, tier).source?.side === "off-site") ? stated : undefined,
    usualRate: restoreRate,
    usualRestore: isRateAssumed
      ? buildDistribution(defaults.law("backup.restore.oneTerabyte", "backup.restore"))
      : undefined,
    startRate: recovery.startRate ?? defaults.rate("recovery.startRate"),
    people: recovery.people ?? defaults.count("recovery.people"),
    findLogShare: memoize((tier: RecoveryTier): number => findShareOfLogs(link, tier), new WeakMap()),
    ...changed,
  };
  const createSimulator = (place: RecoveryPlace | undefined, declare?: RawRecovery["declare"]): TierSimulator => {
    const [usual, managed] = [false, true].map((isManaged) => ({
      prepared: createStrategyResolver(terms, place, declare, isManaged),
      automatic: createStrategyResolver(terms, place, "automatic", isManaged),
      unprepared: createStrategyResolver(terms, findUnpreparedPlace(question), undefined, isManaged),
    }));
    const getStrategy: RecoveryTiming["getStrategy"] = (strategy, tier) => {
      const resolvers = tier?.isManaged ? managed! : usual!;
      const resolve = resolvers[tier?.isUnprepared ? "unprepared" : tier?.isAutomatic ? "automatic" : "prepared"];
      return resolve(strategy).recovery;
    };
    return new TierSimulator(tiers, { ...timing, getStrategy });
  };
  return { defaults, tiers, link, statedSpeed: stated, restoreRate, createSimulator };
}

/** The protections of a site before a budget limits them. One value serves all questions that differ only in their budget. */
export interface SiteProtections {
  readonly today: MeasuredPlan<TierOption>;
  readonly places: RecoveryTerms["places"];
  /** It follows `places`. */
  readonly atPlaces: readonly PlaceProtections[];
  /** Simulates a recovery from the present backups: at a second site, and as it would go today. */
  getRestoreOnly(): ReturnType<typeof assessRestoreOnly>;
}

/**
 * Lists the options of each tier, and finds the best protection at each place without a budget.
 * @param changed limits that count as stated, in place of the question's.
 */
export function findSiteProtections(
  question: RecoveryQuestion,
  changed: Partial<RecoveryLimits> = {},
): SiteProtections {
  reportStep();
  const { site, terms } = question;
  const { scenario, recovery, mayTune } = terms;
  const places: RecoveryTerms["places"] = site.spanning ? ["second-site"] : terms.places;
  const { defaults, tiers, link, createSimulator } = prepareSimulation(question, changed);
  const presets = defaults.unrecorded;
  const mayDecideFaster = mayTune && recovery.declare === undefined && scenario.objectives.rtoFrom !== "declaration";
  const spanningBytes = sumBy(tiers, (tier) => (site.spanning?.has(tier.name) ? sumTierBytes(tier) : 0));
  const hosts = { ...site.hosts, spanningBytes };
  const offers = places.map((place) => {
    const pricing = { tiers, scenario, hosts, link, place, isAutomatic: recovery.declare === "automatic" };
    const offer = (decisionHours: number, declare?: RawRecovery["declare"]): ProtectionOffer =>
      createOffer(question, { ...pricing, decisionHours }, createSimulator(place, declare));
    return flattenAndDropFalsy(
      offer(0),
      mayDecideFaster &&
        place !== "new-hardware" &&
        offer(presets.count("settings.declaration.hours"), presets.law("settings.declaration.takes")),
    );
  });
  const today = findToday(offers.map(([usual]) => usual!));
  return {
    today,
    places,
    atPlaces: offers.map((alike) => recommendProtection(alike, today)),
    getRestoreOnly: lazily(() => {
      const unprepared = hasHostsElsewhere(question) ? undefined : createSimulator(findUnpreparedPlace(question));
      return assessRestoreOnly(createSimulator("second-site"), unprepared, link);
    }),
  };
}

/**
 * Decides how to protect each tier within the budget, where, and how to keep a clean copy.
 * @param changed limits that count as stated, in place of the question's.
 */
export function decideRecovery(
  question: RecoveryQuestion,
  changed: Partial<RecoveryLimits> = {},
  { today, places, atPlaces }: SiteProtections = findSiteProtections(question, changed),
): RecoveryDecision {
  const { site, terms, request } = question;
  const { defaults, link, statedSpeed, restoreRate, createSimulator } = prepareSimulation(question, changed);
  const budget = (terms.scenario.needs?.budget?.perSecond ?? Number.POSITIVE_INFINITY) * YEAR - (request.spent ?? 0);
  const choose = (some: readonly Protection[]): Protection =>
    some[request.place ? places.indexOf(request.place) : -1] ?? choosePlace(some, request);
  const unlimited = choose(atPlaces.map((one) => one.unlimited));
  const isLimited = !request.stretched && !isWithinBudget(unlimited.cost, budget);
  const options = atPlaces.map((one) => (isLimited ? one.limitTo(budget, unlimited) : one.unlimited));
  const byPlace = Object.fromEntries(options.map((option, i) => [places[i], option]));
  const chosen = choose(options);
  const findCostOfTargets = (): number =>
    Math.min(
      ...atPlaces.filter((one) => compareTargets(one.unlimited, unlimited) <= 0).map((one) => one.findLeastCost()),
    );
  const protection = request.stretched ? stretchProtection(chosen, request.stretched, defaults) : chosen;
  const linkSpeed = crossesLinkAfterAttack(site) ? statedSpeed : undefined;
  const attack = modelRansomware(
    site.tiers,
    terms,
    { ...protection.simulator.timing, restoreRate, linkSpeed },
    defaults,
  );
  const dailyChange = link.bytes && (link.averageBitsPerSecond * DAY) / 8 / link.sentBytes;
  const copies = chooseCleanCopy(attack, terms, budget - protection.cost, site.downtimeCurrency);
  const ransomware = withCleanCopy(attack, copies.chosen);
  const cost = protection.cost + copies.chosen.cost;
  const isCloudCheaper = byPlace.cloud !== undefined && compareProtections(byPlace.cloud, chosen) < 0;
  const placeKeptFor = isCloudCheaper ? (request.place ? "localChanges" : "statedHosts") : undefined;
  return {
    protection,
    unlimited,
    costOfTargets: chosen.dropped.size > 0 ? findCostOfTargets() : undefined,
    findWithoutTargets:
      isLimited || request.stretched || chosen.met.size === 0
        ? undefined
        : () =>
            minBy(
              atPlaces.map((one) => one.findWithoutTargets()),
              ({ best }) => best.cost + best.loss,
            ),
    today,
    byPlace,
    placeKeptFor,
    ransomware,
    copies,
    cost,
    budget,
    dailyChange,
    defaults,
    createSimulator,
  };
}

/** Whether the restores after ransomware cross the link. Any copy may be the only clean one. */
export const crossesLinkAfterAttack = ({ tiers }: TieredSite): boolean =>
  tiers.some(({ backup }) => listCopies(backup).some(isElsewhere));

/** Takes the better place. Hosts that are stated for a recovery keep the second site, unless the budget leaves it fewer targets. */
function choosePlace([usual, inCloud]: readonly Protection[], { purchase, isOnlyPriced }: RecoveryRequest): Protection {
  const statesHosts = !isOnlyPriced && (purchase.owned !== undefined || purchase.models.length > 0);
  const staysOnSite = statesHosts && usual!.dropped.size <= (inCloud?.dropped.size ?? 0);
  return inCloud && compareProtections(inCloud, usual!) < 0 && !staysOnSite ? inCloud : usual!;
}

function describeChanges(
  tiers: readonly RecoveryTier[],
  terms: RecoveryTerms,
  given: Pick<LinkTerms, "stated" | "restoreRate">,
): LinkTerms {
  const { scenario, mayTune, recovery, catalog } = terms;
  const { dailyChange, linkUtilization, writePattern, vmWriteLimit } = scenario.siteLoss;
  const presets = createPresetDefaultsTracker(catalog);
  const bytes = sumBy(tiers, sumTierBytes);
  const writeRate = bytes && (scenario.needs?.data?.writeRate ?? (bytes * dailyChange) / DAY);
  const getPrice = (kind: ReplicaKind): number => scenario.prices.items[REPLICAS[kind].price]?.amount ?? 0;
  const offers = REPLICA_KINDS.toSorted((a, b) => getPrice(a) - getPrice(b)).map((kind) => ({
    kind,
    lag: buildDistribution(recovery.lag ?? presets.law(getLagPreset(kind))).inverseHazard(
      -log1p(-getRecoveryShare(scenario)),
    ),
  }));
  const peak = findPeakWriteRate(writeRate, writePattern);
  return {
    ...given,
    bytes,
    utilization: { max: linkUtilization, pattern: writePattern },
    sentBytes: bytes * readSentShare(scenario),
    averageBitsPerSecond: 8 * readSentShare(scenario) * writeRate,
    mayBackUpMoreOften: mayTune,
    logSchedules: listLogSchedules(presets),
    // A stated lag is that of another product.
    replicas: {
      stated: recovery.replica,
      offers,
      maxVmBytes: peak && recovery.lag === undefined ? (bytes * vmWriteLimit) / peak : Number.POSITIVE_INFINITY,
    },
  };
}
