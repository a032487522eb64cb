import { listRepairsNeedingCrew } from "../cluster/repair/repairsNeedingCrew.js";
import type { PresetCatalog } from "../input/presets/catalog.js";
import { createPresetDefaultsTracker } from "../input/presets/defaultsTracker.js";
import { listLostPlaces } from "../objectives/siteLoss/siteLossTargets.js";
import { buildClusterSpec, resolveDefaultDetectionTime } from "./buildClusterSpec.js";
import { resolveDrillSpec } from "./drill/drillSection.js";
import { withDefaultSites } from "./drill/experimentChecks.js";
import { resolveChaosExperimentSpec } from "./drill/experimentSpec.js";
import { type EnvironmentAsScenarioSections, expandEnvironmentToSections } from "./environment/expandIntoSections.js";
import { countsLostSite, countsPartitions, omitsEnvironment, weighsDowntime } from "./environment/hazards.js";
import { hasFasterGpuRepairs, hasGpuServerFailures } from "./gpuJob/gpuFailures.js";
import { countGpusPerServer, withGpuServerPrices, withServerPriceOf } from "./gpuJob/gpuServers.js";
import { findBackupPresets } from "./managed/managedDatabase.js";
import { findPlatformDataDefaults, resolvePlatformSection } from "./platformSection.js";
import { resolveDataCosts } from "./prices/dataCosts.js";
import { resolveMetricExpectation } from "./prices/expectedMetricSchema.js";
import { withLicense } from "./prices/licensePrice.js";
import { withHostPrices, withMachineSize } from "./prices/machinePrices.js";
import {
  findPriceListOfRepairContract,
  getPriceListName,
  isRentedByDefault,
  resolvePriceList,
  resolveRepairContract,
  withStorageKind,
} from "./prices/priceLists.js";
import { resolveRepairPrices, withoutCharge } from "./prices/repairPrices.js";
import type { Scenario, ServiceStackSpec } from "./resolvedScenarioTypes.js";
import { findSplitBrainRisk } from "./safeguards/splitBrain.js";
import type { RawScenario } from "./schema.js";
import {
  countTotalNodes,
  describeClusterSize,
  listDefaultFailureModes,
  resolveArchitectureName,
} from "./semanticChecks.js";
import { findImpliedLoss } from "./siteLoss/impliedLoss.js";
import { resolveSiteLoss } from "./siteLoss/resolveSiteLoss.js";
import { resolveSlo } from "./sloSection.js";
import type { StackResolver } from "./stack/resolveStack.js";
import { completeSynchronousReplication } from "./synchronousReplication.js";
import { withUsualState } from "./usualState.js";

/** What all variations of a scenario's stack have in common. */
export interface StackContext {
  readonly resolve: StackResolver;
  /** True if the stack or one of its upgrades has a managed service that runs in a region. */
  readonly usesManagedServices: boolean;
}

/** Whether each cluster of a stack implies a cloud, by its repair contract or its platform, and there are no other machines. */
function rentsAllMachines({ members, pools }: ServiceStackSpec): boolean {
  const lists = members.flatMap(({ own }) => (own?.kind === "cluster" ? own.scenario.prices.name : []));
  return !pools && lists.length > 0 && lists.every((name) => name === "cloud");
}

/** Builds the scenario of a validated document, filling in defaults. */
export function buildScenario(
  written: RawScenario,
  fileName: string,
  catalog: PresetCatalog,
  stack?: StackContext,
): Scenario {
  const defaults = createPresetDefaultsTracker(catalog);
  // A service of a stack does not see the targets of that stack, which may speak of data.
  const stated = stack ? withUsualState(written) : written;
  const isStateful = (stated.state ?? defaults.rawValue("operations.state")) !== "stateless";
  const raw = completeSynchronousReplication(stated, isStateful);
  let contract = raw.repairContract;
  // The repair contract and the price list imply each other: no technician comes to repair a rented machine.
  const implied = contract === undefined ? undefined : findPriceListOfRepairContract(catalog, contract);
  const rented = isRentedByDefault(raw) ? "cloud" : undefined;
  const prices = raw.prices ?? implied ?? rented ?? defaults.word("prices", "operations.prices");
  const list = getPriceListName(prices);
  const getContract = () => (contract ??= defaults.word("repairContract", `operations.repairContract.${list}`));
  const nodes = countTotalNodes(raw) ?? 1;
  const resolvedStack = raw.stack && stack?.resolve(raw.stack);
  const isRented = list === "cloud" || (resolvedStack !== undefined && rentsAllMachines(resolvedStack));
  const gpusPerServer = countGpusPerServer(raw);
  const defaultModes = listDefaultFailureModes(catalog, gpusPerServer);
  const platform = resolvePlatformSection(raw, catalog, describeClusterSize(raw));
  const architecture = resolveArchitectureName(raw);
  const buildSpec = (
    additions: EnvironmentAsScenarioSections["sections"],
    from = createPresetDefaultsTracker(catalog),
    getName = getContract,
  ) =>
    buildClusterSpec({ ...raw, ...additions }, nodes, {
      defaults: from,
      defaultModes,
      contract: getName,
      platformData: platform && {
        ...findPlatformDataDefaults(platform, nodes, raw.replication),
        ...findBackupPresets(raw),
      },
      isRented: list === "cloud",
    });
  const canSplit = (): boolean => {
    // This trial must not list the contract among the defaults, ahead of those that the cluster uses first.
    const unlisted = createPresetDefaultsTracker(catalog);
    const spec = buildSpec(
      {},
      unlisted,
      () => contract ?? unlisted.word("repairContract", `operations.repairContract.${list}`),
    );
    return findSplitBrainRisk({ spec, state: "stateful", platform, architecture }) !== undefined;
  };
  const expansion = expandEnvironmentToSections(
    raw,
    { nodes, isStateful, isRented, canSplit, usesManagedServices: stack?.usesManagedServices },
    catalog,
  );
  const { scope, modeledOutages } = expansion.environment;
  const isModeled = scope !== "cluster";
  const { network, ...sites } = expansion.sections;
  const additions = network && countsPartitions(raw, scope, canSplit) ? expansion.sections : sites;
  const spec = buildSpec(isModeled ? additions : {}, defaults);
  const otherSpec = Object.keys(additions).length > 0 ? buildSpec(isModeled ? {} : additions) : undefined;
  /** A field is used if omitting it would make the model need its default. */
  const isUsed = (field: "detection" | "mttr") => {
    const others = createPresetDefaultsTracker(catalog);
    const contract = () => others.word("repairContract", `operations.repairContract.${list}`);
    buildClusterSpec({ ...raw, [field]: undefined }, nodes, {
      defaults: others,
      defaultModes,
      contract,
    });
    // A repair time also replaces one that was measured for a failure mode.
    const isReplaced = (what: string) =>
      what.endsWith(".repair") && defaults.assumptions.every((used) => used.what !== what);
    return others.assumptions.some(({ what }) =>
      field === "mttr" ? what === "repair" || isReplaced(what) : what === field,
    );
  };
  // A default contract that supplies no repair time has no effect.
  const hasOwnRepairTimes =
    listRepairsNeedingCrew(spec).length > 0 && !defaults.assumptions.some(({ what }) => what === "repair");
  // The measured repairs of GPU servers include their vendor's support, so a contract would shorten nothing.
  const needsNoContract =
    hasGpuServerFailures(spec) &&
    raw.repairContract === undefined &&
    !hasFasterGpuRepairs(spec, defaults) &&
    !defaults.assumptions.some(({ what }) => what === "repair");
  const contractInEffect = hasOwnRepairTimes || needsNoContract ? raw.repairContract : contract;
  const given = withHostPrices(prices, raw.host, catalog);
  const sized = withMachineSize(resolvePriceList(catalog, given), raw, given, catalog);
  const listed = withStorageKind(sized, raw.storage?.kind, given, catalog);
  const priceList = gpusPerServer === 0 ? listed : withGpuServerPrices(listed, gpusPerServer, given, catalog);
  const forRepairs = gpusPerServer === 0 ? given : withServerPriceOf(priceList, given);
  const survive = raw.needs?.survive ?? findImpliedLoss(raw, spec, expansion.environment, list === "cloud");
  const weighsSiteLoss = weighsDowntime(raw) && !raw.stack && !spec.checkpoints;
  const repairPrices = resolveRepairPrices(catalog, contractInEffect, spec, forRepairs);
  return {
    title: raw.title ?? fileName,
    description: raw.description,
    architecture,
    ...(raw.gpus !== undefined && spec.checkpoints && { gpus: raw.gpus }),
    ...(gpusPerServer > 0 && { gpusPerServer }),
    spec: modeledOutages.length > 0 ? { ...spec, disruptions: [...(spec.disruptions ?? []), ...modeledOutages] } : spec,
    environment: { ...expansion.environment, otherSpec },
    seed: String(raw.seed ?? "1"),
    horizon: raw.horizon ?? defaults.seconds("horizon", "operations.horizon"),
    warmup: raw.warmup,
    objectives: {
      ...raw.objectives,
      rtoFrom: raw.objectives?.rtoFrom ?? "disruption",
      rtoAt: raw.objectives?.rtoAt ?? "clients",
      compliance: raw.objectives?.compliance ?? defaults.fraction("objectives.compliance", "operations.compliance"),
      ...(omitsEnvironment(raw) && { omitsSplitBrain: true }),
      ...(survive && { lostPlaces: listLostPlaces(survive, { ...raw.objectives, ...raw.needs?.objectives }) }),
    },
    siteLoss: resolveSiteLoss(raw, list === "cloud", catalog),
    slo: resolveSlo(raw.slo, raw.objectives?.availability),
    downtimeCost: raw.downtimeCost,
    // In a stack, only the clusters have data.
    ...(!raw.stack && resolveDataCosts(raw, defaults)),
    slaCredit: raw.slaCredit,
    state: raw.state ?? (defaults.word("state", "operations.state") === "stateless" ? "stateless" : "stateful"),
    contract: contractInEffect === undefined ? undefined : resolveRepairContract(catalog, contractInEffect, forRepairs),
    repairPrices: needsNoContract ? withoutCharge(repairPrices) : repairPrices,
    prices: withLicense(priceList, raw, defaults),
    staffHours: raw.staffHours,
    needs: raw.needs,
    ...((raw.needs?.countSiteLoss ?? (weighsSiteLoss && countsLostSite(raw))) && { countsSiteLoss: true }),
    ...(raw.recovery?.otherRegion && { recoversInOtherRegion: true }),
    ...(raw.safeguards && { hasUsualSafeguards: true }),
    drill: resolveDrillSpec(raw, catalog, describeClusterSize(raw)),
    platform,
    experiment: resolveChaosExperimentSpec(withDefaultSites(raw, spec.nodes), () =>
      resolveDefaultDetectionTime(raw, defaults),
    ),
    stack: resolvedStack,
    expect: (raw.expect ?? []).map(resolveMetricExpectation),
    assumptions: [...defaults.assumptions, ...expansion.assumptions],
    general: {
      ...(raw.detection !== undefined && { detection: isUsed("detection") }),
      ...(raw.mttr !== undefined && { mttr: isUsed("mttr") }),
    },
  };
}
