import { findRestoredAge, findSurvivingCopy } from "../../cluster/backupSchedule.js";
import type { DataThreatSpec } from "../../cluster/disruption/dataThreatSections.js";
import { survivesLossOf } from "../../cluster/repair/survivingBackups.js";
import { keepsReplica } from "../../cluster/siteRecovery/recoveryStrategy.js";
import {
  getLagPreset,
  MACHINE_REPLICA_KINDS,
  REPLICA_KINDS,
  type ReplicaKind,
} from "../../cluster/siteRecovery/replicaKind.js";
import { sortServicesTopologically } from "../../cluster/stack/serviceDependencies.js";
import { MAX_TIERS } from "../../importers/recovery/tierEntries.js";
import type { TierTable } from "../../importers/recovery/tierTable.js";
import { findCycle } from "../../importers/recovery/tierTable.js";
import { findStrictest } from "../../importers/tables/targetColumns.js";
import { UnparsableFileError } from "../../input/configFiles/configFileText.js";
import { buildDistribution } from "../../input/distributions/buildFromNotation.js";
import { advice, flag, say } from "../../input/format/messages/message.js";
import { formatDataSize } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, listSome } from "../../input/format/wordingHelpers.js";
import { createPresetDefaultsTracker } from "../../input/presets/defaultsTracker.js";
import { formatDuration } from "../../input/units/duration.js";
import { maxBy, omitUndefined, sumBy, unique } from "../../kernel/collections.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { log1p } from "../../kernel/math/deterministicMath.js";
import { memoize } from "../../kernel/memoize.js";
import { listSiteLossTargets } from "../../objectives/siteLoss/siteLossTargets.js";
import { getDataRules } from "../../platforms/clusterRules/dataModes.js";
import { findReplicaKinds } from "../../platforms/clusterRules/replicaKinds.js";
import type { PlatformName } from "../../platforms/registry.js";
import { UNCHECKED_REQUIREMENT_CODE } from "../../results/unusedInputWarnings.js";
import { addOutagePrices, toOutagePrice } from "../../scenario/prices/outagePrice.js";
import type { ClusterService, StackServiceSpec } from "../../scenario/resolvedScenarioTypes.js";
import { isEnvironmentService } from "../../study/forecast/stackForecast.js";
import { assessSiteLoss, getRecoveryShare } from "../../study/siteLoss/assessSiteLoss.js";
import { hasBackup } from "../../study/siteLoss/planRecovery.js";
import { sumDataSize } from "../../study/siteLoss/recoveryLink.js";
import type { RecoveredSystem, RecoveryTier, TierStrategy } from "../../study/siteLoss/tiers/recoveryTier.js";
import { sumTierBytes } from "../../study/siteLoss/tiers/recoveryTier.js";
import type { ServiceStackWithDesigns } from "../../study/stack/clusterDesignsAndDomains.js";
import { getPoolCost, listStackCosts } from "../../study/stack/stackCost.js";
import { listPlacesHolding } from "../../study/stack/stackSiteLoss.js";
import { warnOfDoubts } from "../sizing/purchase/unusedPurchaseInputs.js";
import type { ServiceEntry } from "../stack/evaluateChanges.js";
import { listServiceEntries } from "../stack/evaluateChanges.js";
import type { RecoveryKind } from "./applicationOffers.js";
import type { DraftTier, TieredSite } from "./buildTiers.js";
import { createDefaultTier, fillTiers, nameSystems, sortTiers } from "./buildTiers.js";
import type { RecoveryRequest } from "./decideRecovery.js";
import type { RecoveryTerms } from "./recoveryTerms.js";
import { findRansomwareTarget } from "./recoveryTerms.js";
import { buyServers, sizeMachines } from "./serviceMachines.js";
import type { StatedServiceTargets } from "./splitStackRequest.js";

/** A service of a stack, as far as it does not depend on the others. */
interface ServiceRecovery
  extends Pick<
    DraftTier,
    | "start"
    | "backup"
    | "lacksBackup"
    | "dataCosts"
    | "strategy"
    | "failover"
    | "survives"
    | "replicaKinds"
    | "lags"
    | "replicaRuns"
    | "isManaged"
  > {
  /** Absent if it has nothing of its own to recover. */
  readonly system?: RecoveredSystem;
  /** The servers that it needs of its own, and the restore rate that it states. */
  readonly servers?: number;
  readonly restoreRate?: number | undefined;
}

/** Whether a service is a VM on a pool, and so has disks. Containers start from their images. */
const isVm = ({ stack }: ServiceStackWithDesigns, own: StackServiceSpec["own"]): boolean =>
  own?.kind === "pooled" && !CONTAINER_PLATFORMS.includes(stack.pools![own.pool]!.scenario.platform?.name ?? "");

const CONTAINER_PLATFORMS: readonly string[] = ["kubernetes", "nomad"];

/** The platforms whose rules for a remote replica hold for a managed service. */
const PLATFORM_BY_PRODUCT: ReadonlyMap<string, PlatformName> = new Map([
  ["aws-rds", "rds"],
  ["aws-rds-multi-az", "rds"],
  ["aws-aurora", "aurora"],
]);

/**
 * Describes the replicas that a service can have.
 * @param stated the lag that the service states. It holds for every kind.
 */
export function describeReplicas(
  name: PlatformName | undefined,
  { recovery, catalog, scenario }: RecoveryTerms,
  stated?: Distribution,
): Pick<DraftTier, "lags" | "replicaRuns" | "isManaged"> {
  const rules = name && getDataRules(name);
  const presets = createPresetDefaultsTracker(catalog);
  const findLag = (kind: ReplicaKind): number =>
    (stated ?? buildDistribution(recovery.lag ?? presets.law(getLagPreset(kind, rules)))).inverseHazard(
      -log1p(-getRecoveryShare(scenario)),
    );
  return {
    lags: Object.fromEntries(REPLICA_KINDS.map((kind) => [kind, findLag(kind)])),
    replicaRuns: rules?.remoteReplicaRuns,
    isManaged: rules?.isManaged,
  };
}

/** Returns the ransomware of a service, if it leaves other copies clean than that of the whole site. */
function selectOwnThreat(threat: DataThreatSpec | undefined, { scenario }: RecoveryTerms): DataThreatSpec | undefined {
  const toKey = ({ dwell, destroysBackups }: DataThreatSpec): string => JSON.stringify([dwell, destroysBackups]);
  return threat && toKey(threat) !== toKey(scenario.spec.ransomware!) ? threat : undefined;
}

function describeService(
  query: ServiceStackWithDesigns,
  { name, members }: ServiceEntry,
  terms: RecoveryTerms,
  { today = query, addedBackups = [] }: RecoveryRequest,
): ServiceRecovery {
  const [member] = members;
  const { own, store, runsTwice } = query.stack.members[member]!;
  const cluster = query.clusters[member];
  const { start, backup, strategy } = createDefaultTier(terms, name);
  const isLost = listPlacesHolding(query, member, terms.lostPlace).length > 0;
  const { size, isSizeAssumed } = terms.scenario.spec.backup.data;
  const assumed = { bytes: size, maxBytes: isSizeAssumed ? size : undefined };
  const system = { name, count: members.length, bytes: 0 };
  const stated = omitUndefined(terms.scenario.needs?.backup ?? {});
  if (!cluster) {
    const isOwn =
      own?.kind === "pooled" ||
      (own?.kind === "external" && (isLost || own.managed?.scope === "regional" || own.siteFailover));
    if (!isOwn) return { start, backup, strategy };
    const switched = own.kind === "external" && (own.siteFailover?.mean ?? own.managed?.failoverTime ?? 0);
    const outages = switched !== false && { outages: Float64Array.of(switched) };
    return {
      start,
      strategy,
      backup: store?.backup ? { ...store.backup, ...stated } : backup,
      replicaKinds: own.kind === "external" && own.managed && store ? ["database"] : undefined,
      ...describeReplicas(
        own.kind === "external" && own.managed ? PLATFORM_BY_PRODUCT.get(own.managed.name) : undefined,
        terms,
      ),
      system: {
        ...system,
        ...sizeMachines(query, member),
        ...((store ?? isVm(query, own)) && (isLost ? assumed : { ifEncrypted: assumed })),
      },
      failover: isLost ? undefined : { strategy: "stretched", dataLoss: 0, ...outages },
    };
  }
  const { spec, state, siteLoss, platform, dataLossCost, dataValue } = cluster.scenario;
  const outcome = isLost ? undefined : assessSiteLoss(cluster, terms.lostPlace);
  const carriesOn = outcome && !outcome.survivorsStop && outcome.strategy !== "restore" && outcome.dataLoss !== null;
  const { data } = spec.backup;
  const bytes = sumDataSize(cluster.scenario, cluster.design);
  const sizes = data.isSizeAssumed &&
    bytes > 0 && { bytes: (bytes / data.size) * size, maxBytes: assumed.maxBytes && bytes };
  const sized = sizeMachines(query, member);
  // A local change pays for any retention that it adds.
  const present =
    today.clusters[today.stack.members.findIndex((one) => one.name === name)]?.scenario ?? cluster.scenario;
  const { isStated, strategy: ownStrategy } = siteLoss.recovery;
  const lacksBackup = Object.keys(stated).length === 0 && (addedBackups.includes(name) || !hasBackup(cluster));
  return {
    start: spec.takeover.law,
    lacksBackup,
    dataCosts: omitUndefined({ dataLossCost, dataValue }),
    backup: { ...spec.backup, ...stated, ...(lacksBackup && { side: "on-site", domain: undefined }) },
    survives: survivesLossOf(terms.lostPlace, spec),
    ...describeReplicas(platform?.name, terms, present.siteLoss.statedLag),
    replicaKinds: siteLoss.statedReplica
      ? [siteLoss.statedReplica]
      : ((platform && findReplicaKinds(platform.name, platform.settings)) ??
        (runsTwice === false ? MACHINE_REPLICA_KINDS : REPLICA_KINDS)),
    strategy: strategy ?? (isStated && keepsReplica(ownStrategy) ? (ownStrategy as TierStrategy) : undefined),
    failover: carriesOn ? { ...outcome, dataLoss: outcome.dataLoss } : undefined,
    system: {
      ...system,
      bytes,
      backup: present.spec.backup,
      ransomware: selectOwnThreat(spec.ransomware, terms),
      ...sized,
      ...(sizes && (carriesOn ? { ifEncrypted: sizes } : sizes)),
    },
    servers: carriesOn || (own as ClusterService).pool !== undefined ? 0 : sized.machines * members.length,
    restoreRate: state === "stateful" && !data.isRateAssumed ? data.restoreRate : undefined,
  };
}

/** Makes a tier of each service. A service without anything to recover passes its RTO and its cost to its dependencies. */
function draftServices(
  query: ServiceStackWithDesigns,
  terms: RecoveryTerms,
  services: ReadonlyMap<string, ServiceRecovery>,
  targets: StatedServiceTargets,
) {
  const { stack, scenario } = query;
  const entries = listServiceEntries(query).filter(({ name }) => services.has(name));
  const isLost = (member: number): boolean => {
    const { system, failover } = services.get(stack.members[member]!.name) ?? {};
    return system ? !failover : listAwaited(member).some(isLost);
  };
  // Of interchangeable services, those that survive come first, and then those that are listed first.
  const listAwaited: (member: number) => number[] = memoize((member: number) =>
    stack.services[member]!.flatMap(({ of, need, hard }) =>
      hard ? of.toSorted((a, b) => Number(isLost(a)) - Number(isLost(b))).slice(0, need) : [],
    ).filter((other) => !isEnvironmentService(stack.members[other]!)),
  );
  const seen = unique(stack.seen.map((member) => stack.members[member]!.name)).filter((name) => services.has(name));
  const drafts = new Map(
    entries.map(({ name, members }) => {
      const { downtimeCost, runsTwice } = stack.members[members[0]]!;
      const objectives = targets.get(name);
      const { system, servers: _, restoreRate: __, ...traits } = services.get(name)!;
      const findTarget = (key: "rto" | "rpo"): number | undefined =>
        listSiteLossTargets(objectives?.[key], { lostPlaces: [terms.lostPlace] })[0]?.seconds;
      const usual = createDefaultTier(terms, name);
      const ownRto = findTarget("rto");
      const shareOfWhole = seen.includes(name) ? 1 / seen.length : 0;
      const draft = {
        ...usual,
        ...traits,
        systems: system ? [system] : [],
        runsTwice,
        rto: ownRto ?? (seen.includes(name) ? terms.rto : undefined),
        rpo: findTarget("rpo") ?? (system?.bytes || traits.failover ? terms.rpo : undefined),
        ransomwareRto: findRansomwareTarget(objectives?.rto),
        ransomwareRpo: findRansomwareTarget(objectives?.rpo),
        share: typeof objectives?.compliance === "number" ? objectives.compliance : usual.share,
        ...addOutagePrices(
          [toOutagePrice(downtimeCost), members.length],
          [toOutagePrice(scenario.downtimeCost), shareOfWhole],
        ),
        after: unique(listAwaited(members[0]).map((other) => stack.members[other]!.name)),
      };
      return [name, draft];
    }),
  );
  for (const name of unique(sortServicesTopologically(stack).map((member) => stack.members[member]!.name))) {
    const draft = drafts.get(name);
    if (!draft || draft.systems[0]) continue;
    for (const other of draft.after.map((one) => drafts.get(one)!)) {
      other.rto = findStrictest(other.rto, draft.rto);
      other.ransomwareRto = findStrictest(other.ransomwareRto, draft.ransomwareRto);
      Object.assign(other, addOutagePrices([other, 1], [draft, 1 / draft.after.length]));
    }
  }
  return [...drafts.values()];
}

/**
 * Makes the services of a stack its tiers, or sorts them into those of a table.
 * @throws UnparsableFileError
 */
export function buildStackTiers(
  query: ServiceStackWithDesigns,
  targets: StatedServiceTargets,
  file: string,
  terms: RecoveryTerms,
  request: RecoveryRequest,
): TieredSite {
  const { tiers: table, today = query, paired = [] } = request;
  const { stack, scenario } = query;
  const entries = listServiceEntries(query).filter(({ members }) => !isEnvironmentService(stack.members[members[0]]!));
  if (!table && entries.length > MAX_TIERS)
    throw new UnparsableFileError(
      { file },
      say`has ${entries.length} services, but a recovery has at most ${MAX_TIERS} tiers${advice`; group them with ${flag("--tiers")}`}`,
    );
  const spanning = new Map<string, RecoveryKind>();
  const services = new Map(
    entries.map((entry): [string, ServiceRecovery] => {
      const { name } = entry;
      const service = describeService(query, entry, terms, request);
      if (!paired.includes(name) || !service.failover) return [name, service];
      // Until the recovery has paid for the site and the links, a pair is recovered as it is today.
      const traits = { failover: service.failover, isAutomatic: true, isSynchronous: true };
      spanning.set(name, { strategy: "restore", traits, standbys: { count: entry.members.length, purchases: [] } });
      const present = listServiceEntries(today).find((one) => one.name === name)!;
      return [name, { ...describeService(today, present, terms, request), servers: 0 }];
    }),
  );
  // A table's own targets replace those of the whole stack.
  const own = draftServices(query, table ? { ...terms, rto: undefined } : terms, services, targets);
  if (own.every(({ systems }) => !systems[0]))
    throw new UnparsableFileError({ file }, "has only external services, so there is nothing to recover");
  const { drafts, ...filled } = table
    ? groupServices(own, table, terms, file)
    : { drafts: own, withoutTier: [], warnings: [], downtimeCurrency: undefined };
  const all = [...services.values()];
  const lostPools = unique(
    entries.flatMap(({ name, members }) => {
      const { own: where } = stack.members[members[0]]!;
      return where && where.kind !== "external" && !services.get(name)!.failover ? (where.pool ?? []) : [];
    }),
  ).map((pool) => stack.pools![pool]!);
  const servers = sumBy(all, (service) => service.servers ?? 0);
  const purchases = [
    ...entries.flatMap(({ name, members }) => buyServers(query, members[0], services.get(name)!.servers ?? 0, terms)),
    ...lostPools.flatMap((pool) => getPoolCost(pool).items),
  ];
  const count = servers + sumBy(lostPools, ({ pool }) => pool.hosts);
  const listNames = (test: (service: ServiceRecovery, member: StackServiceSpec) => unknown): string[] =>
    entries
      .filter(({ name, members }) => test(services.get(name)!, stack.members[members[0]]!))
      .map(({ name }) => name);
  const unsized = listNames(({ system }) => system?.maxBytes);
  const external = listNames(({ system }, member) => !system && member.own);
  const diskless = listNames(({ system, failover }, { own }) => own?.kind === "pooled" && !system!.bytes && !failover);
  const rates = all.flatMap(({ restoreRate }) => restoreRate ?? []);
  return {
    ...{ ...filled, title: scenario.title, systemKind: "service", tiers: sortTiers(drafts), assumptions: [] },
    hosts: { count, purchases, storeData: false, areOff: lostPools.length === 0 },
    paidToday: listStackCosts(today).flatMap(({ items }) => items),
    spanning: spanning.size > 0 ? spanning : undefined,
    restoreRate: findStrictest(...rates),
    warnings: flattenAndDropFalsy(
      filled.warnings,
      warnOfDoubts(
        flattenAndDropFalsy(
          unsized[0] &&
            say`No size is stated for ${nameSystems(unsized)}, so each counts as ${formatDataSize(terms.scenario.spec.backup.data.size)}.${advice` Set dataSize in a cluster, or ${flag("--data-size")} for each of them.`}`,
        ),
      ),
      stack.unmodeled && {
        code: UNCHECKED_REQUIREMENT_CODE,
        text: `the recovery of ${listSome(stack.unmodeled, 3)} is not modeled, although users need it`,
      },
    ),
    notes: flattenAndDropFalsy(
      external[0] && `Taken to survive, because others run them: ${listSome(external, 10)}.`,
      diskless[0] &&
        `No data is restored for ${listSome(diskless, 10)}. Give a backup to each container that keeps any.`,
      unique(rates).length > 1 &&
        "The services state several restore rates. All share the slowest, unless you give one.",
    ),
  };
}

/** Puts services into the tiers of a table. A tier has the tightest targets of the table and of its services. */
function groupServices(services: readonly DraftTier[], table: TierTable, terms: RecoveryTerms, file: string) {
  const sorted = sortTiers(services);
  const lost = sorted.filter(({ failover }) => !failover);
  const members = lost.map(({ name, systems }) => ({ name, cluster: "", system: systems[0]! }));
  const { drafts, assigned, ...filled } = fillTiers(members, table, terms, "service");
  const getTier = (service: RecoveryTier): string => assigned[lost.indexOf(service)] ?? service.name;
  const listAwaited = ({ after }: RecoveryTier): string[] => after.map((other) => getTier(sorted[other]!));
  const findAge = ({ backup, share, survives = survivesLossOf("site") }: RecoveryTier): number => {
    const copy = findSurvivingCopy(backup, survives);
    return copy ? findRestoredAge(copy, share) : Number.POSITIVE_INFINITY;
  };
  const grouped = drafts.map((draft): DraftTier => {
    const own = lost.filter((service) => getTier(service) === draft.name);
    const stored = own.filter((service) => sumTierBytes(service) > 0);
    const oldest = stored[0] ? maxBy(stored, findAge) : draft;
    const kinds = REPLICA_KINDS.filter((kind) =>
      stored.every(({ replicaKinds = MACHINE_REPLICA_KINDS }) => replicaKinds.includes(kind)),
    );
    return {
      ...draft,
      runsTwice: own.some(({ runsTwice }) => runsTwice === false)
        ? false
        : (draft.runsTwice ?? (own.every(({ runsTwice }) => runsTwice) || undefined)),
      rto: findStrictest(draft.rto, ...own.map(({ rto }) => rto)),
      ransomwareRto: findStrictest(...[draft, ...own].map(({ ransomwareRto }) => ransomwareRto)),
      ransomwareRpo: findStrictest(...[draft, ...own].map(({ ransomwareRpo }) => ransomwareRpo)),
      // Every store inherits the RPO of its stack.
      rpo: findStrictest(draft.rpo, ...own.map(({ rpo }) => (rpo === terms.rpo ? undefined : rpo))),
      backup: oldest.backup,
      lacksBackup: oldest.lacksBackup,
      survives: oldest.survives,
      replicaKinds: kinds[0] && kinds,
      lags:
        stored[0] &&
        Object.fromEntries(REPLICA_KINDS.map((kind) => [kind, Math.max(...stored.map(({ lags }) => lags![kind]!))])),
      replicaRuns: stored.length > 0 && own.every(({ replicaRuns }) => replicaRuns),
      isManaged: stored.length > 0 && own.every(({ isManaged }) => isManaged),
      after: unique([...draft.after, ...own.flatMap(listAwaited).filter((name) => name !== draft.name)]),
    };
  });
  const others = sorted
    .filter(({ failover }) => failover)
    .map((service) => ({ ...service, after: listAwaited(service) }));
  const all = [...grouped, ...others];
  const twice = others.find(({ name }) => grouped.some((tier) => tier.name === name));
  if (twice)
    throw new UnparsableFileError(
      { file: table.file },
      `the tier ${twice.name} has the name of a service that survives; rename it`,
    );
  const cycle = findCycle(all);
  if (cycle)
    throw new UnparsableFileError(
      { file: table.file },
      `with the dependencies of ${file}, the tiers wait for each other (${cycle.join(" after ")}); move a service, or merge these tiers`,
    );
  const tightened = drafts.flatMap((stated, i) =>
    (["rto", "rpo"] as const)
      .filter((key) => stated[key] !== undefined && grouped[i]![key]! < stated[key])
      .map(
        (key) =>
          `The tier ${stated.name} has the ${key.toUpperCase()} of ${formatDuration(grouped[i]![key]!)} that ${file} gives one of its services, instead of ${formatDuration(stated[key]!)}.`,
      ),
  );
  return { ...filled, warnings: [...filled.warnings, ...warnOfDoubts(tightened)], drafts: all };
}
