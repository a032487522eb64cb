import { createArchitectureTraitsLookup, findArchitecture } from "../../../architectures/registry.js";
import { runsSingleJob } from "../../../cluster/architectureTraits.js";
import { listDataThreats } from "../../../cluster/disruption/dataThreatSections.js";
import { listSitesWithNodes } from "../../../cluster/failureDomains/failureDomainSpec.js";
import type { RawDataReplication } from "../../../cluster/replication/replicationSchema.js";
import { advice, flag, forTerminal, say, seeFlag } from "../../../input/format/messages/message.js";
import type { ObjectiveVerdict } from "../../../objectives/objectiveResultSchemas.js";
import type { PlanResult } from "../../../results/planResultSchema.js";
import type { CandidateSummary, PlanSummary } from "../../../results/planSummary.js";
import { listUncheckedRequirements } from "../../../results/unusedInputWarnings.js";
import { findDataPrices, readLossPrices } from "../../../scenario/prices/dataPrices.js";
import type { PlanRequirementsSection } from "../../../scenario/prices/planRequirementsSchema.js";
import { readBlock, type ScenarioFields } from "../../../scenario/scenarioFields.js";
import {
  explainUnusedFailoverFields,
  explainUnusedLoadFields,
  explainUnusedQualifiers,
  explainUnusedRestoreFields,
  NO_LOAD,
} from "../../../study/unusedInputs/clusterInputs.js";
import {
  findUnusedInputs,
  isInDoubt,
  type ReasonsForNoEffect,
  type UnusedInput,
  warnOfUnusedInputs,
} from "../../../study/unusedInputs/findUnusedInputs.js";
import { repairsOnlyInWorkingHours } from "../../../study/workload/serviceHoursDowntime.js";
import { listModesAtLeastAsSafe } from "../../designs/choices/dataReplication.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";
import { listRequestInputs } from "../../request/requestInputs.js";

type Comparison = NonNullable<PlanResult["comparison"]>;

/** Fields that can appear both in a scenario and under `needs:`. */
const DUPLICATED_FIELDS = [
  "downtimeCost",
  "slaCredit",
  "horizon",
  "dataLossCost",
  "dataValue",
] as const satisfies readonly (keyof PlanRequirementsSection)[];

const SINGLE_SITE = say`no option spans several sites${seeFlag("--survive")}`;
const NO_ENVIRONMENT = say`the plan includes no environment${seeFlag("--environment")}`;

const isMultiSite = ({ spec }: PlanCandidate["scenario"]): boolean => listSitesWithNodes(spec.sites ?? []).length > 1;

const getMode = ({ replication }: ScenarioFields): unknown => replication?.mode;

/** Explains the fields that the plan decides by itself, or that none of its candidates has a use for. */
function explainUnusedByCandidates(
  { original: raw, document, needs, base, environment }: ParsedPlanRequest,
  candidates: readonly PlanCandidate[],
): ReasonsForNoEffect {
  const isJob = runsSingleJob(createArchitectureTraitsLookup(base.architecture).design);
  const isSingleSite = candidates.every(({ scenario }) => !isMultiSite(scenario));
  const isRecovered =
    Boolean(base.objectives.lostPlaces?.length || needs.countSiteLoss) || base.siteLoss.recovery.isStated;
  const isUnusedByAll = (field: string): boolean =>
    candidates.length > 0 &&
    candidates.every(({ scenario, design }) => explainUnusedFailoverFields(scenario, design)[field]);
  const mayAddLogs = needs.constraints?.settings !== false && base.downtimeCost !== undefined;
  const mayShipLogs = mayAddLogs || (base.spec.backup.logs ?? base.objectives.rpo ?? base.dataLossCost) !== undefined;
  const noTransfer =
    isSingleSite && !isRecovered && !mayShipLogs && "no option replicates data to another failure domain";
  const countsNoSite =
    candidates.length > 0 &&
    candidates.every(({ scenario }) => !scenario.spec.sites?.length) &&
    "no option is placed in sites, so the loss of one is not counted";
  const isSameAtAnyHour =
    candidates.every(({ scenario }) => !repairsOnlyInWorkingHours(scenario)) &&
    "failures and repairs do not depend on the time of day, so the availability is the same in all hours (see workingHours)";
  // As flags, the architecture and the number of nodes restrict the candidates.
  return {
    architecture:
      raw.architecture !== undefined &&
      candidates.some(({ architecture }) => architecture !== base.architecture) &&
      say`the plan chooses the architecture${forTerminal(" (restrict it with --arch or needs.constraints.architectures, or describe your current setup in needs.today)")}`,
    nodes:
      raw.nodes !== undefined &&
      !isJob &&
      say`the plan chooses the number of nodes${forTerminal(" (restrict it with --nodes or needs.constraints.maxNodes)")}`,
    // A mode that may lose writes has an effect: it admits the candidates that do.
    "replication.mode":
      listModesAtLeastAsSafe(document.replication as RawDataReplication | undefined).length <= 1 &&
      candidates.some(({ changes }) => (getMode(changes) ?? getMode(document)) !== getMode(document)) &&
      "the plan chooses the mode of replication",
    recovery:
      !isRecovered &&
      candidates.every(({ scenario }) => !scenario.spec.recovery && !scenario.spec.recoveryPlace) &&
      say`no option fails over to a second site${seeFlag("--survive")}`,
    "needs.data.writeRate": noTransfer,
    "needs.data.writePeak": !base.spec.replication && noTransfer,
    "needs.sites.max": (needs.sites?.max ?? 1) > 1 && needs.survive === undefined && countsNoSite,
    "needs.sites.distances": countsNoSite,
    "needs.sites.writeWithin": isSingleSite && SINGLE_SITE,
    "needs.sites.third": needs.sites?.third === true && isSingleSite && !document.network && SINGLE_SITE,
    repairContracts:
      candidates.every(({ repairContract }) => !((repairContract ?? "") in readBlock(raw.repairContracts))) &&
      "no option uses these contracts (see mttr, repairContract and needs.constraints.repairContracts)",
    cascade:
      candidates.every(({ architecture }) => !findArchitecture(architecture)!.sharesLoad) &&
      "no option shares the load among its nodes",
    "needs.constraints.cloud":
      !environment && !isRecovered && "the plan uses no cloud for its servers, a witness or a recovery",
    "needs.constraints.platforms":
      candidates.length > 0 && candidates.every(({ scenario }) => !scenario.platform) && "no option runs on a platform",
    "objectives.hours": isSameAtAnyHour,
    "objectives.days": isSameAtAnyHour,
    standby: isUnusedByAll("standby") && "no option has a standby node",
    coverage: isUnusedByAll("coverage") && "no option fails over to a standby within its site",
  };
}

/** Explains the fields about data and backups that cannot affect the plan. */
function explainUnusedDataFields({ base }: ParsedPlanRequest, losesData: boolean): ReasonsForNoEffect {
  const hasThreat = listDataThreats(base.spec).length > 0;
  const isStateless = base.state === "stateless" && "the service is stateless";
  const isLossIgnored =
    base.objectives.rpo === undefined &&
    !findDataPrices(base, readLossPrices(base)) &&
    !hasThreat &&
    !base.spec.backup.logs &&
    say`there is no RPO and data loss is not priced${advice` (see ${flag("--rpo")} and ${flag("--data-loss-cost")})`}`;
  return {
    // A price of zero replaces the assumed one.
    dataLossCost: !losesData && base.dataLossCost !== 0 && "none of the options loses data",
    dataValue: !hasThreat && "none of the options can lose all its data",
    "needs.immutableCopy": hasThreat
      ? base.spec.backup.immutable !== undefined && "the backup already has an immutable copy"
      : "nothing threatens the backups (see ransomware)",
    "needs.backup.every": isLossIgnored,
    "needs.backup.takes": isLossIgnored,
    "objectives.rpo": isStateless,
  };
}

/**
 * Lists the inputs of a request that cannot affect the plan for a cluster, since their author presumably expects them to.
 * @param candidates the candidates that were considered.
 * @param losesData whether any of them has a data loss cost.
 */
export function listUnusedPlanInputs(
  context: ParsedPlanRequest,
  candidates: readonly PlanCandidate[],
  losesData: boolean,
): UnusedInput[] {
  const { request, original: raw, needs, base, environment } = context;
  const stated = listRequestInputs(request);
  const grows = needs.services?.some(({ growth }) => growth);
  const noLoad = !base.spec.load && NO_LOAD;
  const byCandidates = explainUnusedByCandidates(context, candidates);
  const timesWrites = base.state === "stateful" && !byCandidates["needs.data.writePeak"] && !needs.data?.writePeak;
  const reasons: ReasonsForNoEffect = {
    ...byCandidates,
    ...explainUnusedDataFields(context, losesData),
    ...explainUnusedRestoreFields(base, stated),
    ...explainUnusedLoadFields(base, stated),
    ...explainUnusedQualifiers([base.objectives], (base.spec.batch ?? base.spec.stream) !== undefined),
    ...(base.gpus !== undefined && {
      "service.spares": say`the plan chooses the spares${forTerminal(" (hasim compare takes a list of them)")}`,
    }),
    "service.demand": noLoad,
    "service.capacityPerNode": noLoad,
    "needs.services.0.growth": noLoad,
    "needs.services.0.season": noLoad,
    "needs.services.0.peak": !timesWrites && noLoad,
    "needs.services.0.latencyP99": noLoad,
    horizon: !grows && listDataThreats(base.spec).length === 0 && say`the demand does not grow${seeFlag("--growth")}`,
    scope: (raw.scope ?? "cluster") !== "cluster" && raw.environment === "none" && "there is no environment",
    partitionClients:
      !environment && candidates.every(({ scenario }) => !scenario.spec.network) && "no partitions are modeled",
    practices: !environment && NO_ENVIRONMENT,
    calibration: !environment && NO_ENVIRONMENT,
    slo: say`only ${forTerminal("hasim run", "the evaluation of one design")} reads it${advice` (a plan takes ${flag("--availability")})`}`,
    drill: say`only ${forTerminal("hasim drill", "a drill")} reads it`,
    experiment: say`only ${forTerminal("hasim drill", "a drill")} reads it`,
  };
  const overridden = DUPLICATED_FIELDS.filter((field) => raw[field] !== undefined && needs[field] !== undefined);
  return [
    ...overridden.map((field): UnusedInput => {
      const reason = "a flag or the value under needs overrides it";
      return { field, name: field, value: "", reason, target: undefined };
    }),
    ...findUnusedInputs(stated, reasons, ["needs.sites.writeWithin"]),
  ];
}

/** Selects, from the preferred candidate on, each that has an architecture, a section or a purchase that none before it has. */
export function selectDistinctDesigns(
  candidates: readonly PlanCandidate[],
  preferred: PlanCandidate | undefined,
): PlanCandidate[] {
  const seen = new Set<string>();
  return (preferred ? [preferred, ...candidates] : candidates).filter(
    ({ architecture, changes, scenario, features }) => {
      const { prices, contract, platform, siteLoss } = scenario;
      const recovery = `${siteLoss.recovery.strategy} ${siteLoss.recovery.place}`;
      const traits = [architecture, prices.name, contract?.name, platform?.name, recovery];
      const { size } = seen;
      for (const trait of [...traits, ...Object.keys(changes), ...features.map(({ kind }) => kind)])
        seen.add(String(trait));
      return seen.size > size;
    },
  );
}

/** Takes the marks of success from the options of a plan, for each objective that an unused time would miss. */
export function doubtComparedOptions(comparison: Comparison, unused: readonly UnusedInput[]): Comparison {
  const doubt = (verdict: ObjectiveVerdict | null, ...objectives: string[]): ObjectiveVerdict | null =>
    verdict === "met" && objectives.some((objective) => isInDoubt(objective, unused)) ? "inconclusive" : verdict;
  const rows = comparison.rows.map((row) => {
    const { verdicts, serverFailure: server, disasterRecovery: site } = row;
    return {
      ...doubtOption(row, { warnings: warnOfUnusedInputs(unused) }),
      verdicts: Object.fromEntries(Object.entries(verdicts).map(([name, verdict]) => [name, doubt(verdict, name)])),
      ...(server && { serverFailure: { ...server, verdict: doubt(server.verdict, "rto", "rpo") } }),
      ...(site && { disasterRecovery: { ...site, verdict: doubt(site.verdict, "rto", "rpo") } }),
    };
  });
  return { ...comparison, rows };
}

/** Makes the verdict of an option inconclusive if it is met, and its plan has left a requirement unchecked. */
export const doubtOption = <Option extends Pick<CandidateSummary, "verdict">>(
  option: Option,
  plan: Pick<PlanSummary, "warnings">,
): Option =>
  option.verdict === "met" && listUncheckedRequirements(plan).length > 0
    ? { ...option, verdict: "inconclusive" }
    : option;
