import type { Architecture } from "../../architectures/architecture.js";
import { ARCHITECTURES, findArchitecture } from "../../architectures/registry.js";
import { isMultiSiteArchitecture, runsSingleJob } from "../../cluster/architectureTraits.js";
import { listDataThreats } from "../../cluster/disruption/dataThreatSections.js";
import type { FailureDomainKind } from "../../cluster/failureDomains/failureDomainSpec.js";
import { formatRoughMoney } from "../../input/format/numbers.js";
import { formatRoughDuration } from "../../input/units/duration.js";
import type { UncoveredDisruption } from "../../results/planEnvironmentSchemas.js";
import { asFeature, describeCandidate } from "../candidates/candidateNames.js";
import { explainArchitectureExclusion, explainMultiWriterExclusion } from "../candidates/designExclusionRules.js";
import {
  applyTuningToCandidate,
  buildCandidatesWithNodeCount,
  listRepairContractChoices,
  type PlanCandidate,
} from "../candidates/generateCandidates.js";
import { listInitialNodeCounts, listNodeCountsSurvivingDomainLoss } from "../candidates/initialNodeCounts.js";
import { listSettingsForDisplay } from "../candidates/settingLabels.js";
import { getCandidateBeforePractices } from "../environment/candidateBeforePractices.js";
import { computeOutagesUnderPractices } from "../environment/computeExternalOutages.js";
import { sumPracticeStaffHours } from "../environment/externalOutageProfile.js";
import { formatOperatingPractices, type OperatingPracticeName } from "../environment/operatingPractices.js";
import { getCandidateHostingEnvironment } from "../environment/reportHostingEnvironment.js";
import {
  listObjectivesMissedUpFront,
  type PlanRequirements,
  withOnlyObjective,
} from "../evaluation/assessCandidate.js";
import { toSentence } from "../explanation/sentences.js";
import { computeRestoreTime } from "../inferScenarioFields.js";
import type { ParsedPlanRequest } from "../planRequest.js";
import { backupIntervalSetting, logShippingSetting, snapshotSetting } from "../settings/backups.js";
import { planRequestIfTuningAllowed } from "../settings/tuneSettings.js";
import {
  estimateCorruptionRecovery,
  estimateRecoveryTime,
  estimateSiteLossRecovery,
  type RecoveryTimeAndDataLoss,
} from "./estimateRecovery.js";

/** One way to cover a disruption class, with its annual cost on top of the recommendation. */
interface Remedy extends RecoveryTimeAndDataLoss {
  readonly name: string;
  readonly extraCost: number;
  readonly plusTraffic?: boolean;
}

interface CoverageQuery {
  readonly context: ParsedPlanRequest;
  readonly requirements: PlanRequirements;
  readonly chosen: PlanCandidate;
  /** The RTO and RPO in seconds; infinite if one is given per class or not at all. */
  readonly rto: number;
  readonly rpo: number;
}

const AS_RECOMMENDED = "the recommendation as it is";

/**
 * Lists the classes of disruption that an RTO or RPO without a class leaves out, and estimates what covering each would
 * cost. It compares list prices and the durations of recovery steps, and neither solves nor simulates a cluster, so
 * that it adds little to a plan's time.
 */
export function listUncoveredDisruptions(
  context: ParsedPlanRequest,
  requirements: PlanRequirements,
  chosen: PlanCandidate,
): UncoveredDisruption[] {
  const { spec, state } = chosen.scenario;
  const [rto, rpo] = [requirements.objectives.rto, state === "stateful" ? requirements.objectives.rpo : undefined].map(
    (time) => (typeof time === "number" ? time : Number.POSITIVE_INFINITY),
  ) as [number, number];
  if (!Number.isFinite(Math.min(rto, rpo)) || runsSingleJob(findArchitecture(chosen.architecture)!)) return [];
  const subject = { context, requirements, chosen, rto, rpo };
  const isModeled = (...kinds: FailureDomainKind[]): boolean =>
    (spec.sites ?? []).some(({ kind, fails }) => fails && kinds.includes(kind));
  const hasReleases = spec.disruptions?.some(({ origin }) => origin === "release");
  const classes: [name: string, label: string, isLeftOut: boolean, listRemedies: () => Remedy[]][] = [
    ["zone", "zone loss", !isModeled("zone", "site", "region"), () => listSiteRemedies(subject, "zone")],
    [
      "region",
      `${nameWidestDomain(chosen)} loss`,
      !isModeled("site", "region"),
      () => listSiteRemedies(subject, "region"),
    ],
    [
      "corruption",
      "data corruption",
      state === "stateful" && !spec.corruption && listDataThreats(spec).length === 0,
      () => listCorruptionRemedies(subject),
    ],
    ["release", "bad releases", Number.isFinite(rto) && !hasReleases, () => listReleaseRemedies(subject)],
  ];
  return classes.flatMap(([name, label, isLeftOut, list]) =>
    isLeftOut ? [summarizeRemedies(subject, name, label, list())] : [],
  );
}

/** What is a region in the cloud is a site elsewhere. */
const nameWidestDomain = (chosen: PlanCandidate): string =>
  getCandidateHostingEnvironment(chosen) === "cloud" ? "region" : "site";

const covers = ({ rto, rpo }: CoverageQuery, { recoveryTime, dataAge }: RecoveryTimeAndDataLoss): boolean =>
  recoveryTime <= rto && dataAge <= rpo;

function summarizeRemedies(
  query: CoverageQuery,
  name: string,
  label: string,
  remedies: readonly Remedy[],
): UncoveredDisruption {
  const [best] = remedies.filter((remedy) => covers(query, remedy)).sort((a, b) => a.extraCost - b.extraCost);
  const common = { class: name, label, isEstimate: true, plusTraffic: best?.plusTraffic ?? false };
  if (!best) {
    const text = `No option covers ${label}.${explainShortfall(query, remedies)}`;
    return { ...common, extraCostPerYear: null, coveredBy: null, text };
  }
  const extraCostPerYear = Math.max(0, best.extraCost);
  const traffic = common.plusTraffic ? ", plus replication traffic" : "";
  const cost = `about ${formatRoughMoney(extraCostPerYear, query.chosen.scenario.prices.currency)}/year more`;
  const text = toSentence(
    `covering ${label} with ${best.name} ${extraCostPerYear < 1 ? "probably costs nothing extra" : `costs ${cost}`}${traffic}`,
  );
  return { ...common, extraCostPerYear, coveredBy: best.name, text };
}

function explainShortfall({ rto, rpo }: CoverageQuery, remedies: readonly Remedy[]): string {
  const quickest = Math.min(...remedies.map(({ recoveryTime }) => recoveryTime));
  const newest = Math.min(...remedies.map(({ dataAge }) => dataAge));
  if (Number.isFinite(quickest) && quickest > rto)
    return ` The fastest recovery takes about ${formatRoughDuration(quickest)}.`;
  return Number.isFinite(newest) && newest > rpo ? ` Up to ${formatRoughDuration(newest)} of data is lost.` : "";
}

/**
 * Lists the recommended cluster with the given changes as remedies: untuned, and with each setting that keeps its
 * backup fresher.
 */
function listBackupRemedies(
  { context, requirements, chosen }: CoverageQuery,
  changes: PlanCandidate["changes"],
  estimate: (candidate: PlanCandidate) => RecoveryTimeAndDataLoss,
): Remedy[] {
  const cluster = getCandidateBeforePractices(chosen);
  const candidate = applyTuningToCandidate(context, cluster, { label: null, changes });
  if (!candidate) return [];
  const document = { ...context.document, ...candidate.changes };
  const choices = (
    planRequestIfTuningAllowed(context) ? [backupIntervalSetting, snapshotSetting, logShippingSetting] : []
  ).flatMap((setting) => setting.apply({ context, requirements, candidate, document }) ?? []);
  return [candidate, ...choices.flatMap((choice) => applyTuningToCandidate(context, candidate, choice) ?? [])].map(
    (option) => {
      const extraCost = option.infrastructure - cluster.infrastructure;
      return {
        name:
          listSettingsForDisplay(option.tuning?.label ?? null)
            .map(asFeature)
            .join(", ") || (extraCost < 1 ? AS_RECOMMENDED : "a backup"),
        extraCost,
        ...estimate(option),
      };
    },
  );
}

function listCorruptionRemedies(query: CoverageQuery): Remedy[] {
  const seconds = computeRestoreTime(query.context.needs);
  const corruption = seconds === undefined ? {} : { restore: `${seconds}s` };
  return listBackupRemedies(query, { corruption }, (candidate) =>
    estimateCorruptionRecovery(candidate, query.requirements.objectives),
  );
}

/**
 * Lists the remedies for losing a zone or region: waiting for it to come back, or else the smallest designs with nodes
 * elsewhere.
 */
function listSiteRemedies(query: CoverageQuery, kind: "zone" | "region"): Remedy[] {
  const { context, requirements, chosen, rto, rpo } = query;
  const estimate = (option: PlanCandidate): RecoveryTimeAndDataLoss =>
    estimateSiteLossRecovery(option, kind, requirements.objectives);
  const site = { name: `first ${kind}`, kind, nodes: chosen.nodes, destroys: Number.isFinite(rpo) };
  const inPlace = listBackupRemedies(query, { sites: [site] }, estimate);
  if (inPlace.some((option) => covers(query, option))) return inPlace;
  const byClass = (seconds: number) => (Number.isFinite(seconds) ? { [kind]: seconds } : undefined);
  const elsewhere: ParsedPlanRequest = {
    ...context,
    document: { ...context.document, sites: undefined },
    base: { ...context.base, objectives: { ...context.base.objectives, rto: byClass(rto), rpo: byClass(rpo) } },
  };
  const cluster = getCandidateBeforePractices(chosen);
  const { infrastructure } = cluster.untuned ?? cluster;
  const { state, prices } = chosen.scenario;
  const plusTraffic = state === "stateful" && "crossRegionTraffic" in prices.items && !context.needs.data?.writeRate;
  const listRemedies = (architecture: Architecture): Remedy[] =>
    listSpreadDesigns(elsewhere, architecture, chosen)
      .filter((option) => listObjectivesMissedUpFront(option, withOnlyObjective(requirements, "latency")).length === 0)
      .map((option) => ({
        name: describeCandidate(
          { ...option, settings: option.settings?.replace("region", nameWidestDomain(chosen)) ?? null, practices: [] },
          { ...chosen, practices: [] },
        ),
        extraCost: option.infrastructure - infrastructure,
        plusTraffic,
        ...estimate(option),
      }));
  // An HA design must keep failing over automatically after a node loss, which a design with a standby site leaves to
  // an operator.
  const own = findArchitecture(chosen.architecture)!;
  const sameDesign = own.strategy === "ha" ? listRemedies(own) : [];
  if (sameDesign.some((option) => covers(query, option))) return sameDesign;
  const others = ARCHITECTURES.filter((option) =>
    own.strategy === "ha" ? isMultiSiteArchitecture(option) : option.defaultNodes > 1,
  );
  return [...inPlace, ...sameDesign, ...others.flatMap(listRemedies)];
}

/**
 * Lists an architecture spread over several failure domains, with the recommended repair contract, at the smallest
 * sizes that could survive the loss of one.
 */
function listSpreadDesigns(
  context: ParsedPlanRequest,
  architecture: Architecture,
  chosen: PlanCandidate,
): PlanCandidate[] {
  if (explainArchitectureExclusion(context, architecture) ?? explainMultiWriterExclusion(context, architecture))
    return [];
  const contracts = listRepairContractChoices(context).filter(({ label }) => label === chosen.repairContract);
  const smallest =
    architecture.name === chosen.architecture
      ? { nodes: chosen.nodes }
      : listInitialNodeCounts(context, architecture, context.base).find(
          ({ nodes }) => nodes >= (architecture.majorityDecides ? 3 : 2),
        );
  return [...(smallest ? [smallest] : []), ...listNodeCountsSurvivingDomainLoss(context, architecture)]
    .flatMap(({ nodes, domainCount = 2 }) =>
      buildCandidatesWithNodeCount(context, architecture, nodes, contracts, domainCount),
    )
    .filter((candidate) => typeof candidate !== "string")
    .filter(({ scenario }) => scenario.spec.sites?.every(({ fails }) => fails));
}

/** The practices that shorten an outage from a bad release. A canary makes such outages rarer, but no shorter. */
const RELEASE_PRACTICES: readonly (readonly OperatingPracticeName[])[] = [
  [],
  ["fast-rollback"],
  ["on-call"],
  ["fast-rollback", "on-call"],
];

function listReleaseRemedies({ context, requirements, chosen }: CoverageQuery): Remedy[] {
  const { practices = [], changes, scenario, outageProfile } = chosen;
  const options = context.needs.constraints?.newPractices === false ? [[]] : RELEASE_PRACTICES;
  return options.flatMap((added: readonly OperatingPracticeName[]) => {
    if (added.some((name) => practices.includes(name))) return [];
    const set = computeOutagesUnderPractices(
      context,
      changes,
      getCandidateHostingEnvironment(chosen),
      [...practices, ...added],
      "production",
    );
    const release = set?.outages.find(({ cause }) => cause === "release");
    if (!set || !release) return [];
    const hours = sumPracticeStaffHours(set) - (outageProfile ? sumPracticeStaffHours(outageProfile.adopted) : 0);
    return {
      name: added.length === 0 ? AS_RECOMMENDED : formatOperatingPractices(added),
      extraCost: hours * (scenario.prices.items.staffHour?.amount ?? 0),
      recoveryTime: estimateRecoveryTime(release.disruption, requirements.objectives),
      dataAge: 0,
    };
  });
}
