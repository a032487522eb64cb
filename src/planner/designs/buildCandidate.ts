import type { Architecture, ClusterDesign } from "../../architectures/architecture.js";
import { isMultiSiteArchitecture } from "../../cluster/architectureTraits.js";
import { isClusterModel } from "../../cluster/clusterModel.js";
import { FACILITY_DOMAIN_KINDS, listSitesWithNodes } from "../../cluster/failureDomains/failureDomainSpec.js";
import { countNodesForLoad, countWorkSlotsNeededAtPeak } from "../../cluster/workload/loadPeriods.js";
import { parseMoneyPeriod } from "../../objectives/moneyRatePeriod.js";
import type { DataSafeguardKind } from "../../scenario/prices/dataSafeguardsSchema.js";
import { readFlatCost } from "../../scenario/prices/downtimeCostSchema.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { readBlock, type ScenarioFields } from "../../scenario/scenarioFields.js";
import { hasUsualZones } from "../../scenario/usualZones.js";
import { sumCostOfClusters } from "../../study/cost/annualCost.js";
import { buildDesignFromScenario } from "../../study/design/buildDesignFromScenario.js";
import { summarizeDataSafeguards } from "../../study/design/summarizeSafeguards.js";
import { findCountedLoss } from "../../study/siteLoss/planRecovery.js";
import { findStandby } from "../../study/siteLoss/standby.js";
import { getHostPatching } from "../../study/stack/pools/hostMaintenance.js";
import { findSpreadDomainKind, findWideDomainKind } from "../request/environment/assumedHostingEnvironment.js";
import { deriveCandidateScenario, type ParsedPlanRequest } from "../request/planRequest.js";
import { identifyCandidate } from "./candidateNames.js";
import type { DesignChoice, RepairContractChoice } from "./choices/designChoice.js";
import { listKindsToSurvive } from "./choices/nodePlacement.js";
import { OWN_REPAIR_TIMES } from "./choices/repairContracts.js";
import { computeExternalOutageProfile } from "./environment/computeExternalOutages.js";
import { expandSiteZones } from "./environment/multiZoneScenarioChanges.js";
import { shortenOutageProfile } from "./environment/standbyOutages.js";
import { computePeakLoadMetrics } from "./peakLoadLatency.js";
import type { PlanCandidate } from "./planCandidate.js";
import { addRecoveryToStrategy } from "./recoveryVariants.js";
import type { Refusal } from "./refusal.js";
import { placeCandidateCoordinators } from "./safeguards/coordinatorPlaces.js";
import { addRequiredSafeguards, findRequiredDataSafeguards } from "./safeguards/requiredSafeguards.js";
import { explainSplitBrainRejection } from "./safeguards/splitBrainRisk.js";
import { allNodesServeOneService, hostsMultipleServices } from "./servicesPerArchitecture.js";
import { createPlanPresetReader } from "./settings/planPresetReader.js";
import { isMultiSiteAsNamed } from "./usefulChoices.js";

/** Builds the candidate for one design choice and contract, with its safeguards, or refuses it. */
export function buildCandidate(
  context: ParsedPlanRequest,
  architecture: Architecture,
  nodes: number,
  choice: DesignChoice,
  contract: RepairContractChoice = OWN_REPAIR_TIMES,
  alreadyAdded: readonly DataSafeguardKind[] = [],
): PlanCandidate | Refusal {
  const { name } = architecture;
  const zones = expandSiteZones(context, architecture, nodes, choice.changes);
  const chosen = { ...choice.changes, ...zones, ...contract.changes, architecture: name, nodes };
  const { changes: guarded, added } = addRequiredSafeguards(context, architecture, nodes, chosen);
  const coordinators = placeCandidateCoordinators(context, architecture, nodes, { ...context.document, ...guarded });
  const changes = { ...guarded, ...coordinators };
  const parsed = deriveCandidateScenario(context, changes);
  if ("problems" in parsed)
    return { kind: "invalidScenario", why: parsed.problems[0]?.message ?? "its scenario is invalid" };
  const derived = { ...parsed, needs: { ...parsed.needs, safeguards: findRequiredDataSafeguards(context) } };
  const resolved = buildDesignFromScenario(
    allNodesServeOneService(architecture, context.base) ? withDefaultNeed(derived, context) : derived,
  );
  if ("validationErrors" in resolved)
    return {
      kind: "invalidScenario",
      why: resolved.validationErrors.at(-1)?.message ?? "it does not fit the scenario",
    };
  const { scenario, design } = resolved;
  // Nobody runs one server with the rule that a write needs several copies.
  if (nodes === 1 && scenario.spec.neverWorks && scenario.platform) {
    const alone = { ...choice, changes: { ...choice.changes, platform: undefined } };
    return buildCandidate(context, architecture, nodes, alone, contract, alreadyAdded);
  }
  const copyCount = context.services / design.model.services.count;
  if (!Number.isInteger(copyCount))
    return {
      kind: "serviceCount",
      why: `it runs ${design.model.services.count} services on ${nodes} nodes, and you need ${context.services}`,
    };
  if (hostsMultipleServices(architecture, context.base) && copyCount > 1)
    return { kind: "serviceCount", why: "one larger cluster shares its spares better than several small ones" };
  const max = context.needs.constraints?.maxNodes ?? Number.POSITIVE_INFINITY;
  if (copyCount * nodes > max)
    return { kind: "nodeCount", why: `it needs ${copyCount * nodes} nodes, and you allow ${max}` };
  const unsafe = explainSplitBrainRejection(scenario);
  if (unsafe) return { kind: "splitBrain", why: unsafe };
  const { spec } = scenario;
  const outages = computeExternalOutageProfile(context, changes, scenario);
  const outageProfile = outages && shortenOutageProfile(context, outages, findStandby(resolved));
  const [own] = context.document.sites ? [] : (spec.sites ?? []);
  const isForLoss = own !== undefined && listKindsToSurvive(context).includes(own.kind);
  if (isForLoss && !listKindsToSurvive(context, [scenario.prices.name]).includes(own.kind))
    return { kind: "placement", why: `its price list has no ${own.kind}s to choose from` };
  const domain = isForLoss || isMultiSiteArchitecture(architecture) ? undefined : own;
  const environment = domain && outageProfile?.name;
  if (domain?.kind === "rack" && hasUsualZones(scenario))
    return { kind: "placement", why: "its platform runs its instances in separate zones" };
  const isUsual = domain?.kind === "zone" && hasUsualZones(scenario);
  const isWide = !isUsual && environment !== undefined && domain?.kind === findWideDomainKind(environment);
  if (domain && outageProfile?.name && !isUsual && !isWide && domain.kind !== findSpreadDomainKind(outageProfile.name))
    return { kind: "placement", why: `a ${outageProfile.name} environment has no ${domain.kind}s to choose from` };
  const fillsAllNodes =
    architecture.sharesLoad &&
    nodes > 1 &&
    spec.load &&
    countNodesForLoad(spec.load) >= nodes &&
    !spec.maintenance?.length;
  const patching = fillsAllNodes && getHostPatching(createPlanPresetReader(context));
  const isCovered = scenario.objectives.lostPlaces?.some((place) => place !== "zone" || own?.kind === "zone");
  const isUnasked = isForLoss && !isCovered && !isMultiSiteAsNamed(context, architecture);
  const infrastructure = sumCostOfClusters(copyCount, scenario, design);
  return {
    ...identifyCandidate(
      { architecture: name, nodes, copies: copyCount, repairContract: contract.name },
      choice.features,
    ),
    features: choice.features,
    ...(patching && { patchingWithoutSpare: (nodes * patching.takes) / patching.every }),
    strategy: addRecoveryToStrategy(classifyStrategy(architecture, scenario, design), scenario),
    scenario,
    changes,
    design,
    infrastructure,
    inputPeriods: findInputPeriods(context.document),
    roundTrip: choice.roundTrip ?? findWriteRoundTrip(context, architecture, scenario),
    underLoad: computePeakLoadMetrics(scenario, design),
    safeguards: summarizeDataSafeguards(scenario, design, [...added, ...alreadyAdded]),
    ...(outageProfile && { outageProfile, practices: [], isSpread: domain !== undefined, isWide: isWide || isUnasked }),
  };
}

function findInputPeriods(document: ScenarioFields): PlanCandidate["inputPeriods"] {
  const { budget, downtimeCost = document.downtimeCost } = readBlock(document.needs);
  return {
    budget: parseMoneyPeriod(budget),
    downtimeCost: parseMoneyPeriod(readFlatCost(downtimeCost)),
  };
}

/**
 * Returns the strategy that a design has at this size. If all nodes are needed for the load, there is no redundancy.
 */
function classifyStrategy(
  { strategy, sharesLoad, secondSite }: Architecture,
  scenario: Scenario,
  { model }: ClusterDesign,
): Architecture["strategy"] {
  // With one server at each site, a failed server is a disaster too.
  const { spec } = scenario;
  if (secondSite && findCountedLoss(scenario) && spec.nodes === 2 && !spec.recovery?.automatic) return "dr";
  if (strategy !== "ha") return strategy;
  if (sharesLoad && isClusterModel(model) && countWorkSlotsNeededAtPeak(model.cluster.config) >= scenario.spec.nodes)
    return "none";
  return spansFacilities(scenario) ? "ha+dr" : strategy;
}

/** A write waits for a synchronous replica or, in a quorum, for the nearest other failure domain. */
function findWriteRoundTrip(
  { base }: ParsedPlanRequest,
  { majorityDecides }: Architecture,
  scenario: Scenario,
): number {
  const { replication } = majorityDecides && spansFacilities(scenario) ? base.spec : scenario.spec;
  return replication?.roundTrip ?? 0;
}

/** Whether the nodes are in two or more separate facilities (sites, zones or regions). */
function spansFacilities({ spec: { sites = [] } }: Scenario): boolean {
  return listSitesWithNodes(sites).filter(({ kind }) => FACILITY_DOMAIN_KINDS.includes(kind)).length > 1;
}

/** If the scenario specifies no workload, assumes the minimum number of serving nodes. */
function withDefaultNeed(scenario: Scenario, { nodesPerService }: ParsedPlanRequest): Scenario {
  const { spec } = scenario;
  return spec.need !== undefined || spec.load || spec.checkpoints
    ? scenario
    : { ...scenario, spec: { ...spec, need: nodesPerService } };
}
