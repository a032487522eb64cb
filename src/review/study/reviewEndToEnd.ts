import { memoize } from "../../kernel/memoize.js";
import type { EndToEndReview } from "../../results/systemReviewSchemas.js";
import { getStoreKind, listCalledServices, runsManagedCode } from "../catalog/serviceTraits.js";
import { findStoreKind } from "../catalog/storeKinds.js";
import {
  createModeledServiceResolver,
  listNeededUnmodeledServices,
  listServicesThatUsersNeed,
  type ServiceGraph,
} from "../inference/modeledSystem.js";
import { type EvidenceBasis, getVariableName, isAssumedEvidence } from "../model/evidence.js";
import type { ImportedService } from "../model/importedService.js";
import { formatDistinctNames } from "../model/listHelpers.js";
import { describeRole } from "../model/roles.js";
import { RULES } from "../model/rules.js";
import type { ImportedRepository } from "../repository/importRepository.js";
import type { ImportedSystem } from "../repository/importSystem.js";
import { isStore, listUnknownApplications } from "../repository/unknownApplications.js";
import { listImportedPools } from "../scenario/pooledServices.js";
import type { RangeEstimate } from "./estimateRange.js";
import { judgeTargets } from "./judgeTargets.js";
import { listReadingGaps } from "./listReadingGaps.js";
import type { SystemEstimator } from "./systemEstimator.js";

/** Describes a system as its users see it: what they need, and the downtime and cost of that. */
export function reviewEndToEnd(
  system: ImportedSystem | ImportedRepository,
  estimateSystem: SystemEstimator,
  open: RangeEstimate,
): EndToEndReview {
  const { needs, worst, range, questions } = open;
  const result = estimateSystem(system);
  const estimate = "failure" in result ? undefined : result;
  const needed = listServicesThatUsersNeed(system);
  const resolve = createModeledServiceResolver(system);
  const withPods = new Set(
    system.services.flatMap(({ dependsOn = [] }) =>
      dependsOn.flatMap(({ name, basis }) => (basis.kind === "runsOn" ? name : [])),
    ),
  );
  const unknown = "repository" in system ? listUnknownApplications(system) : [];
  const invalid = "repository" in system ? system.repository.unreadable : [];
  // An application that is invalid is not defined elsewhere, and the estimator gives the reason.
  const isBroken = unknown.some(({ at }) => invalid.some(({ file }) => file === at.file));
  // A figure for the load balancer alone would be read as that of the application behind it.
  const isOnlyFront =
    unknown.length > 0 && !isBroken && !system.services.some((one) => needed.has(one.name) && isStore(one));
  const downtime = isOnlyFront ? null : (estimate?.downtime ?? null);
  const single = downtime === null ? undefined : estimate!.listSinglePoints();
  return {
    downtimePerYear: downtime,
    ...(downtime !== null && range && { downtimeRange: range }),
    questions,
    whyNotEstimated: isOnlyFront
      ? `hasim cannot model ${formatDistinctNames(unknown.map(({ summary }) => summary))}`
      : "failure" in result
        ? result.failure
        : downtime === null
          ? "no entry point needs a service that is modeled"
          : null,
    costPerYear: estimate?.costPerYear ?? null,
    staffCostPerYear: estimate?.staffCostPerYear ?? null,
    downtimeCostPerYear: downtime === null ? null : estimate!.priceDowntime(),
    currency: estimate?.currency ?? "USD",
    ...judgeTargets(system, downtime === null ? undefined : estimate!.listTargets(), open, estimateSystem),
    unreadSettings: [...needs.values()].flatMap(({ service: { name: service, unreadSettings = [] }, status }) =>
      status === "optional" ? [] : unreadSettings.map(({ key, at }) => ({ service, key, ...at })),
    ),
    hasOnlyStores:
      system.entryPoints.length > 0 &&
      system.entryPoints.every(({ basis }) => basis.kind === "uncalled" && basis.isStore),
    entryPoints: system.entryPoints.map(({ name, at, basis, origin }) => {
      const [modeled, other] = resolve(name);
      const isKnown = estimate && !isOnlyFront && modeled !== undefined && other === undefined;
      const own = system.entryPoints.length === 1 ? downtime : isKnown ? estimate.getDowntime(modeled) : null;
      return { name, ...at, evidence: origin, basis: nameBasis(basis), downtimePerYear: own };
    }),
    dependencies: [...system.services, ...system.unmodeled].flatMap(({ name: from, dependsOn = [] }) =>
      dependsOn.map(({ name: to, kind = "call" as const, fallbacks = [], isSoft, at, basis, origin }) => ({
        from,
        to,
        kind,
        fallbacks,
        hard: !isSoft,
        isAssumed: isAssumedEvidence({ basis }),
        ...at,
        evidence: origin,
        basis: nameBasis(basis),
      })),
    ),
    backgroundWork: system.backgroundWork.map(({ name, at, uses }) => ({ name, ...at, uses })),
    otherUses: [
      ...system.services.filter(({ name }) => needed.has(name)),
      ...listNeededUnmodeledServices(system),
    ].flatMap(({ name: from, otherUses = [], dependsOn = [] }) =>
      otherUses
        .filter(({ name }) => !dependsOn.some((edge) => getVariableName(edge) === name))
        .map(({ at, origin }) => ({ from, ...at, evidence: origin })),
    ),
    services: system.services.map(({ name, auxiliaryRole }) => ({
      name,
      isNeeded: needed.has(name),
      status: needs.get(name)!.status,
      role: auxiliaryRole ? describeRole(auxiliaryRole) : null,
      ...(downtime !== null && estimate!.measureService(name)),
    })),
    sharedCauses: downtime === null ? [] : estimate!.listSharedCauses(),
    pools: listImportedPools(system.services).map(({ name, summary, at, fields }) => ({
      name,
      understood: fields.hosts?.isAssumed ? `${summary} (assumed)` : summary,
      assumedHosts: fields.hosts?.isAssumed ? Number(fields.hosts.value) : 0,
      ...at,
    })),
    clustersWithoutWorkloads: system.services
      .filter(({ name, kubernetesNodes }) => kubernetesNodes && needed.has(name) && !withPods.has(name))
      .map(({ name }) => name),
    lacksDatabase: "repository" in system && lacksDatabase(system, needed),
    gaps: listReadingGaps(system, needed),
    singlePoints: listSinglePoints(system, single?.services),
    unconfirmedSinglePoints: questions[0]
      ? listSinglePoints(worst.system, worst.estimate?.listSinglePoints().services).filter(
          (name) => needs.get(name)!.status === "unconfirmed",
        )
      : [],
    singlePointSites: single?.sites ?? [],
    unmodeled: listNeededUnmodeledServices(system).map(({ name, summary, at }) => ({
      name,
      understood: summary,
      ...at,
    })),
  };
}

const nameBasis = (basis: EvidenceBasis): string => (basis.kind === "route" ? basis.via : basis.kind);

/** Whether containers or functions use no store but search indexes, buckets and volumes, or only caches and brokers while some of their settings are unknown. */
function lacksDatabase({ services, unmodeled }: ImportedSystem, needed: ReadonlySet<string>): boolean {
  const used = [...services, ...unmodeled].filter(({ name }) => needed.has(name));
  const drawn = new Set([...needed, ...used.flatMap(listCalledServices)]);
  const families = [...services, ...unmodeled]
    .filter(({ name }) => drawn.has(name))
    .filter((one) => getStoreKind({ format: "Kubernetes", ...one })?.name !== "object storage")
    .flatMap(
      (one) =>
        (getStoreKind({ format: "Kubernetes", ...one }) ?? (one.network ? undefined : findStoreKind(one.name)))
          ?.family ?? [],
    )
    .filter((family) => family !== "search index" && family !== "file storage");
  const isHidden = used.some(({ otherUses = [] }) => otherUses.some(({ kind }) => kind === "unknownSettings"));
  return (
    used.some((one) => one.network || runsManagedCode(one)) &&
    (isHidden ? !families.includes("database") : families.length === 0)
  );
}

const hasNoRedundancy = ({ design, standalone, fields, findings = [] }: ImportedService): boolean =>
  ((standalone?.design ?? design) !== undefined &&
    !fields.nodes?.whyUnknown &&
    (fields["pods.count"] ?? (standalone?.fields ?? fields).nodes)?.value === 1) ||
  // Several pods or nodes give no redundancy if all of them are needed, as shards are.
  Number(fields["service.need"]?.value) >= Number(fields.nodes?.value) ||
  Number(fields["pods.need"]?.value) >= Number(fields["pods.count"]?.value) ||
  findings.some(({ code, severity }) => RULES[code].isSinglePoint && severity !== "note");

const restartsOnHost = ({ isGuest, findings = [] }: ImportedService): boolean =>
  isGuest === true && !findings.some(({ code }) => code === "no-restart");

/**
 * Lists the services without redundancy whose failure alone takes an entry point down.
 * @param modeled those that the model shows, if it could be evaluated. The files show some more, such as those that are
 * not modeled. A container that restarts on its host is none, because the host is the single point.
 */
function listSinglePoints({ services, unmodeled, entryPoints }: ServiceGraph, modeled?: readonly string[]): string[] {
  const byName = new Map([...services, ...unmodeled].map((service) => [service.name, service]));
  function listCritical(roots: readonly string[]): Set<string> {
    const critical = new Set(roots);
    for (const current of critical)
      for (const { name, fallbacks = [], isSoft } of byName.get(current)?.dependsOn ?? []) {
        if (isSoft) continue;
        // Of alternatives, only what they all need is critical.
        const shared = fallbacks.length === 0 ? [name] : [...getCritical(name)];
        for (const other of shared)
          if (fallbacks.every((fallback) => getCritical(fallback).has(other))) critical.add(other);
      }
    return critical;
  }
  const getCritical = memoize((name: string): ReadonlySet<string> => listCritical([name]));
  const critical = listCritical(entryPoints.map(({ name }) => name));
  const isSingle = (service: ImportedService): boolean =>
    modeled?.includes(service.name)
      ? !service.findings?.some(({ code }) => code === "unknown-count")
      : critical.has(service.name) && hasNoRedundancy(service) && !(modeled && restartsOnHost(service));
  return [...services, ...unmodeled].filter(isSingle).map(({ name }) => name);
}
