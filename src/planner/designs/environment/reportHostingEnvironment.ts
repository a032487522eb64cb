import type { AssumedDefault } from "../../../input/presets/assumedDefault.js";
import { formatRoughDuration } from "../../../input/units/duration.js";
import { YEAR } from "../../../input/units/timeConstants.js";
import { omitUndefined } from "../../../kernel/collections.js";
import type { HostingEnvironmentSummary } from "../../../results/planEnvironmentSchemas.js";
import type { HostingEnvironmentName } from "../../../scenario/environment/environmentSchema.js";
import { readBlock, type ScenarioFields } from "../../../scenario/scenarioFields.js";
import { findStandby } from "../../../study/siteLoss/standby.js";
import { findEnvironmentForPriceList, getPlanScope } from "../../request/environment/assumedHostingEnvironment.js";
import { sumPracticeStaffHours } from "../../request/environment/externalOutageProfile.js";
import { buildPracticeScenarioFields, getPracticeStaffHours } from "../../request/environment/operatingPractices.js";
import { deriveCandidateScenario, type ParsedPlanRequest } from "../../request/planRequest.js";
import type { PlanCandidate } from "../planCandidate.js";
import { createPlanPresetReader } from "../settings/planPresetReader.js";
import { computeOutagesUnderPractices } from "./computeExternalOutages.js";
import { listDowntimeCauses } from "./rankDowntimeCauses.js";
import { shortenExternalOutages } from "./standbyOutages.js";

/** Returns a candidate's environment, or else the one that is typical of its prices. */
export const getCandidateHostingEnvironment = ({ outageProfile, scenario }: PlanCandidate): HostingEnvironmentName =>
  outageProfile?.name ?? findEnvironmentForPriceList(scenario.prices.name);

const ENVIRONMENT_LABELS: Readonly<Record<string, string>> = {
  datacenter: "data center",
  "server-room": "server room",
};

/** Names an environment within a sentence: "a typical data center environment", or "the …" if the user chose it. */
export function describeHostingEnvironment(name: string, isSpecified: boolean): string {
  const kind = name === "typical" ? "" : `${ENVIRONMENT_LABELS[name] ?? name} `;
  return `${isSpecified && kind !== "" ? "the" : "a typical"} ${kind}environment`;
}

/** Summarizes which environment a plan assumed and what it adds to a candidate, or what a typical one would add. */
export function summarizeHostingEnvironment(
  context: ParsedPlanRequest,
  candidate: PlanCandidate,
  isRecommended: boolean,
): HostingEnvironmentSummary {
  const { outageProfile, changes, practices = [] } = candidate;
  const name = getCandidateHostingEnvironment(candidate);
  const isIncluded = outageProfile?.name !== undefined;
  const counted = outageProfile?.adopted.outages ?? [];
  const typical = isIncluded
    ? undefined
    : computeOutagesUnderPractices(context, changes, name, practices, "production");
  const outages = isIncluded
    ? counted
    : (typical ? shortenExternalOutages(context, typical, findStandby(candidate)).outages : []).filter(({ cause }) =>
        counted.every((outage) => outage.cause !== cause),
      );
  const downtimePerYear = outages.reduce((sum, { unavailability }) => sum + unavailability * YEAR, 0);
  const isSpecified = context.document.environment !== undefined;
  const added = formatRoughDuration(downtimePerYear);
  const label = describeHostingEnvironment(name, isSpecified && isIncluded);
  const part = getPlanScope(context) === "infrastructure" ? "the infrastructure of " : "";
  const included = `The plan ${isSpecified ? "includes" : "assumes"} ${part}${label}${isRecommended ? `, which causes ${added}/year of the downtime` : ""}.`;
  return {
    name,
    isIncluded,
    isSpecified,
    downtimePerYear,
    causes: listDowntimeCauses(outages),
    text: isIncluded
      ? included
      : `Downtime is for the cluster only. In production, ${label} would add about ${added}/year.`,
  };
}

/** Returns notes on how to read a plan's metrics when an environment is included. */
export function listExternalOutageNotes({ outageProfile, scenario }: PlanCandidate): string[] {
  if (!outageProfile) return [];
  const { rangeFactor } = scenario.environment;
  return [
    "The RTO, the RPO, the sensitivity analysis and the single points of failure are for the cluster only, without the environment.",
    ...(outageProfile.name
      ? [
          `The downtime of real services differs from that of a typical one by up to a factor of ${rangeFactor}. The confidence intervals do not include this.`,
        ]
      : []),
  ];
}

/**
 * Adds the environment and the practices to the scenario of a candidate's cluster, so that `run` counts what the plan
 * counted.
 */
export function addEnvironmentToScenario(
  scenario: ScenarioFields,
  { outageProfile, copies }: Pick<PlanCandidate, "outageProfile" | "copies">,
): ScenarioFields {
  if (!outageProfile) return { ...scenario, scope: scenario.scope ?? "cluster" };
  const { adopted } = outageProfile;
  const objectives = readBlock(scenario.objectives);
  const hours = sumPracticeStaffHours(adopted) / copies;
  return {
    ...scenario,
    ...omitUndefined(adopted.keys),
    ...(hours > 0 && { staffHours: Number(scenario.staffHours ?? 0) + hours }),
    ...((objectives.rto ?? objectives.rpo) !== undefined && { objectives: { ...objectives, covers: "cluster" } }),
  };
}

/** Lists the presets behind a candidate's practices and its environment's outages. */
export function listExternalOutageAssumptions(context: ParsedPlanRequest, candidate: PlanCandidate): AssumedDefault[] {
  const { outageProfile, changes, scenario } = candidate;
  if (!outageProfile) return [];
  const { practices, keys } = outageProfile.adopted;
  const presets = createPlanPresetReader(context);
  buildPracticeScenarioFields(context.document, practices, presets);
  for (const practice of practices) getPracticeStaffHours(practice, presets);
  const modeled = deriveCandidateScenario(context, { ...changes, ...keys, state: scenario.state });
  const isNew = ({ what }: AssumedDefault): boolean =>
    scenario.assumptions.every((assumption) => assumption.what !== what);
  return [...("problems" in modeled ? [] : modeled.assumptions.filter(isNew)), ...presets.assumptions];
}
