import type { DisruptionSpec } from "../../../cluster/disruption/serviceWideDisruptionSpec.js";
import type { PresetDefaultsTracker } from "../../../input/presets/defaultsTracker.js";
import { YEAR } from "../../../input/units/timeConstants.js";
import { listSubsets } from "../../../kernel/collections.js";
import { getOrCompute } from "../../../kernel/memoize.js";
import {
  checkBadReleasesDefinedTwice,
  type HostingEnvironmentName,
  hostingEnvironmentSchemaFields,
} from "../../../scenario/environment/environmentSchema.js";
import type { HostingEnvironment } from "../../../scenario/environment/hostingEnvironment.js";
import { scaleOutageRateAndDuration } from "../../../scenario/environment/outageCalibration.js";
import type { DowntimeScope, ScopedOutage } from "../../../scenario/environment/scope.js";
import type { TeamOperationalPractices } from "../../../scenario/environment/typicalOutages.js";
import { buildPresetEnvironmentOutage, TYPICAL_OUTAGE_KINDS } from "../../../scenario/environment/typicalOutages.js";
import { findFirstNonzeroCostRate } from "../../../scenario/prices/escalatingDowntimeCost.js";
import type { Scenario } from "../../../scenario/resolvedScenarioTypes.js";
import { findSplitBrainRisk } from "../../../scenario/safeguards/splitBrain.js";
import type { ScenarioFields } from "../../../scenario/scenarioFields.js";
import {
  computeLongOutageSurcharge,
  type ExternalOutageProcess,
  listOutageProcesses,
} from "../../../study/environment/externalOutageCosts.js";
import { resolveHostingEnvironment } from "../../request/environment/assumedHostingEnvironment.js";
import {
  type ExternalOutageProfile,
  type ExternalOutagesUnderPractices,
  sumPracticeStaffHours,
} from "../../request/environment/externalOutageProfile.js";
import {
  buildPracticeScenarioFields,
  getPracticeStaffHours,
  OPERATING_PRACTICE_NAMES,
  type OperatingPracticeName,
} from "../../request/environment/operatingPractices.js";
import { deriveCandidateScenario, type ParsedPlanRequest } from "../../request/planRequest.js";
import { createPlanPresetReader } from "../settings/planPresetReader.js";
import { estimateSplitBrainOutages } from "./splitBrainOutages.js";

/**
 * Computes the outages from outside a candidate's cluster, under every combination of practices. Returns undefined if
 * the plan counts none.
 * @param changes the candidate's changes to the request.
 * @param cluster the resulting scenario, without the environment.
 */
export function computeExternalOutageProfile(
  context: ParsedPlanRequest,
  changes: ScenarioFields,
  cluster: Scenario,
): ExternalOutageProfile | undefined {
  const { environment, needs, base } = context;
  if (!environment) return undefined;
  const name = resolveHostingEnvironment(context, cluster.prices.name);
  const cached = (keyParts: unknown[], find: () => ExternalOutageProfile): ExternalOutageProfile =>
    getOrCompute(environment.outageProfiles, JSON.stringify([name, ...keyParts]), find);
  const domains = cluster.spec.sites?.map(({ kind, within, first, end }) => [kind, within, end > first]);
  const stated = { ...changes, state: cluster.state };
  const unsafe = name &&
    environment.scope !== "cluster" &&
    findSplitBrainRisk(cluster) && { ...changes, repairContract: undefined };
  // Which outages remain depends on the storage and on where the nodes are. Only a split brain's length depends on more.
  return cached([cluster.environment.otherOutages.map(({ origin }) => origin), domains, unsafe], () => {
    const splitBrains = unsafe ? estimateSplitBrainOutages(context, stated, name) : [];
    const evaluate = (practices: readonly OperatingPracticeName[]) =>
      computeOutagesUnderPractices(context, stated, name, practices, environment.scope, splitBrains);
    const baseline = evaluate([])!;
    return cached([baseline.outages.map(({ cause }) => cause).join(), splitBrains[0]?.unavailability], () => {
      const helps = (practice: OperatingPracticeName): boolean =>
        (evaluate([practice])?.unavailability ?? 1) < baseline.unavailability;
      const helpful = needs.constraints?.newPractices === false ? [] : OPERATING_PRACTICE_NAMES.filter(helps);
      const others = listSubsets(helpful).slice(1);
      const all = [baseline, ...others.flatMap((practices) => evaluate(practices) ?? [])];
      const byPrice = all.toSorted(
        (a, b) => sumPracticeStaffHours(a) - sumPracticeStaffHours(b) || a.unavailability - b.unavailability,
      );
      // SLA credits depend on the frequency of outages as well as their total, so no combination can be ruled out.
      return { name, adopted: baseline, all, efficient: base.slaCredit ? byPrice : byPrice.filter(isEfficient) };
    });
  });
}

const isEfficient = (
  set: ExternalOutagesUnderPractices,
  index: number,
  byPrice: readonly ExternalOutagesUnderPractices[],
): boolean =>
  byPrice
    .slice(0, index)
    .every((cheaper) => set.unavailability < cheaper.unavailability || set.costWeighted < cheaper.costWeighted);

/**
 * Computes a candidate's outages in an environment if its team adopts these practices; undefined if the scenario does
 * not allow them.
 * @param simulated further outages, which no practice affects.
 */
export function computeOutagesUnderPractices(
  context: ParsedPlanRequest,
  changes: ScenarioFields,
  environment: HostingEnvironmentName | undefined,
  practices: readonly OperatingPracticeName[],
  scope: DowntimeScope,
  simulated: readonly ExternalOutageProcess[] = [],
): ExternalOutagesUnderPractices | undefined {
  const presets = createPlanPresetReader(context);
  const keys: ScenarioFields = {
    environment: environment ?? context.document.environment,
    scope,
    ...buildPracticeScenarioFields(context.document, practices, presets),
  };
  const baseline = {
    state: context.base.state,
    ...changes,
    ...keys,
    ...buildPracticeScenarioFields(context.document, [], presets),
  };
  const scenario = deriveCandidateScenario(context, baseline);
  const team = parseTeam(keys);
  const disruptions = context.document.disruptions as readonly { readonly kind: string }[] | undefined;
  if ("problems" in scenario || checkBadReleasesDefinedTwice({ ...team, disruptions }).length > 0) return undefined;
  const modeledOutages = rebuildOutagesForTeam(
    scenario.environment.modeledOutages,
    team,
    presets,
    scenario.environment,
  );
  const hours = practices.map((practice) => getPracticeStaffHours(practice, presets));
  return { practices, hours, keys, ...sumExternalOutages(context, modeledOutages, simulated) };
}

/** Computes the downtime from these disruptions of the environment, together with outages that were simulated. */
export function sumExternalOutages(
  context: ParsedPlanRequest,
  disruptions: readonly DisruptionSpec[],
  simulated: readonly ExternalOutageProcess[],
): Pick<ExternalOutagesUnderPractices, "outages" | "unavailability" | "costWeighted"> {
  const outages = listOutageProcesses(disruptions).map(
    (outage): ExternalOutageProcess => ({ ...outage, disruption: intern(context, outage.disruption) }),
  );
  outages.push(...simulated);
  const unavailability = outages.reduce((sum, outage) => sum + outage.unavailability, 0);
  const { downtimeCost: cost } = context.base;
  const costWeighted = cost?.later
    ? (unavailability * cost.perSecond + computeLongOutageSurcharge(outages, cost) / YEAR) /
      findFirstNonzeroCostRate(cost)
    : unavailability;
  return { outages, unavailability, costWeighted };
}

/** Parses the keys `changes:` and `practices:` of a document. */
export const parseTeam = ({ changes, practices }: ScenarioFields): TeamOperationalPractices => ({
  changes: hostingEnvironmentSchemaFields.changes.parse(changes),
  practices: hostingEnvironmentSchemaFields.practices.parse(practices),
});

/** Rebuilds the outages that practices affect, which is much faster than parsing a scenario for each combination. */
export const rebuildOutagesForTeam = (
  outages: readonly ScopedOutage[],
  team: TeamOperationalPractices,
  presets: PresetDefaultsTracker,
  { calibration }: HostingEnvironment,
): ScopedOutage[] =>
  outages.map((spec) => {
    const kind = TYPICAL_OUTAGE_KINDS.find((typical) => typical === spec.origin);
    return kind ? scaleOutageRateAndDuration(buildPresetEnvironmentOutage(kind, team, presets), calibration) : spec;
  });

function intern({ environment }: ParsedPlanRequest, disruption: DisruptionSpec): DisruptionSpec {
  const { origin, stops, every, found, mended, failovers } = disruption;
  const key = [
    origin,
    stops,
    failovers?.meanDataLoss,
    ...[every, found, mended].flatMap(({ mean, variance }) => [mean, variance]),
  ].join();
  return environment ? getOrCompute(environment.disruptions, key, () => disruption) : disruption;
}
