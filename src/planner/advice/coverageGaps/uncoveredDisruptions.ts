import { findArchitecture } from "../../../architectures/registry.js";
import { runsSingleJob } from "../../../cluster/architectureTraits.js";
import { listDataThreats } from "../../../cluster/disruption/dataThreatSections.js";
import type { FailureDomainKind } from "../../../cluster/failureDomains/failureDomainSpec.js";
import type { LostPlace } from "../../../cluster/siteRecovery/recoveryStrategy.js";
import { storeMessages } from "../../../input/format/messages/storedMessages.js";
import { formatRoughMoney } from "../../../input/format/numbers.js";
import { formatDuration, formatRoughDuration } from "../../../input/units/duration.js";
import { YEAR } from "../../../input/units/timeConstants.js";
import { lazily } from "../../../kernel/memoize.js";
import { meanOrUpperBound } from "../../../kernel/statistics/estimateArithmetic.js";
import { meetsTarget } from "../../../objectives/failures/judgeFailures.js";
import type { UncoveredDisruption } from "../../../results/planEnvironmentSchemas.js";
import { describeCandidate, formatCandidate } from "../../designs/candidateNames.js";
import { applyTuningToCandidate } from "../../designs/deriveCandidate.js";
import { getCandidateBeforePractices } from "../../designs/environment/candidateBeforePractices.js";
import { computeOutagesUnderPractices } from "../../designs/environment/computeExternalOutages.js";
import { getCandidateHostingEnvironment } from "../../designs/environment/reportHostingEnvironment.js";
import { findDeliveredChoice, includesDr } from "../../designs/haDrChoice.js";
import { describeFeature } from "../../designs/settingLabels.js";
import { backupIntervalSetting, logShippingSetting, snapshotSetting } from "../../designs/settings/backups.js";
import { assessCandidate, computeCandidateCost } from "../../judgment/assessCandidate.js";
import { toSentence } from "../../judgment/sentences.js";
import { listSiteLossVerdicts } from "../../judgment/siteLossJudgment.js";
import { sumPracticeStaffHours } from "../../request/environment/externalOutageProfile.js";
import { formatOperatingPractices, type OperatingPracticeName } from "../../request/environment/operatingPractices.js";
import { planRequestIfTuningAllowed } from "../../search/tuneSettings.js";
import { listOperationalPrerequisites } from "../explanation/operationalPrerequisites.js";
import { judgeEachObjective } from "../options/judgeEachObjective.js";
import { describeRecoveries } from "../recovery/describeRecoveries.js";
import { findCoveringDesign, type RecommendedPlan } from "./coveringDesigns.js";
import { estimateCorruptionRecovery, estimateRecoveryTime, type RecoveryTimeAndDataLoss } from "./estimateRecovery.js";

/** One way to cover a disruption class, with its annual cost on top of the recommendation. */
interface Remedy extends RecoveryTimeAndDataLoss {
  readonly name: string;
  readonly extraCost: number;
}

interface CoverageQuery extends RecommendedPlan {
  /** The RTO and RPO in seconds; infinite if one is given per class or not at all. */
  readonly rto: number;
  readonly rpo: number;
}

const AS_RECOMMENDED = "the recommendation as it is";

/** A class of disruption that the targets leave out. */
export interface OpenGap extends Pick<UncoveredDisruption, "class" | "label"> {
  /**
   * Finds what covering it would cost. For a zone or region, that takes a search. For the others, it is estimated from list
   * prices and the durations of recovery steps.
   */
  findCover(): UncoveredDisruption;
}

/** Lists the classes of disruption that an RTO or RPO without a class leaves out. */
export function listUncoveredDisruptions(plan: RecommendedPlan): OpenGap[] {
  const { requirements, chosen } = plan;
  const { spec, state } = chosen.scenario;
  const [rto, rpo] = [requirements.objectives.rto, state === "stateful" ? requirements.objectives.rpo : undefined].map(
    (time) => (typeof time === "number" ? time : Number.POSITIVE_INFINITY),
  ) as [number, number];
  if (!Number.isFinite(Math.min(rto, rpo)) || runsSingleJob(findArchitecture(chosen.architecture)!)) return [];
  const subject = { ...plan, rto, rpo };
  const isModeled = (...kinds: FailureDomainKind[]): boolean =>
    (spec.sites ?? []).some(({ kind, fails }) => fails && kinds.includes(kind));
  const hasReleases = spec.disruptions?.some(({ origin }) => origin === "release");
  const { lostPlaces = [] } = requirements.objectives;
  const isRented = chosen.scenario.prices.name === "cloud";
  // A design that moves away from the outage of a building is judged for its loss.
  const movesAway =
    !isRented &&
    lostPlaces.length === 0 &&
    listSiteLossVerdicts(chosen, Number.isFinite(rto) ? "rto" : "rpo", requirements).length > 0;
  const isSiteJudged = movesAway || isModeled("site", "region");
  const isCorruptionLeftOut = state === "stateful" && !spec.corruption && listDataThreats(spec).length === 0;
  const toSiteGap = (place: LostPlace): OpenGap => {
    const gap = { class: place === "zone" ? place : "region", label: `${place} loss` };
    return { ...gap, findCover: lazily(() => summarizeSiteLoss(subject, gap, place)) };
  };
  const toGap = (name: string, label: string, listRemedies: (query: CoverageQuery) => Remedy[]): OpenGap => ({
    class: name,
    label,
    findCover: () => summarizeRemedies(subject, name, label, listRemedies(subject)),
  });
  return [
    // Outside a cloud, the loss of a building is that of the site.
    isRented && lostPlaces.length === 0 && !isModeled("zone", "site", "region") && toSiteGap("zone"),
    lostPlaces.every((place) => place === "zone") &&
      !(isSiteJudged && includesDr(findDeliveredChoice(chosen))) &&
      toSiteGap(isRented ? "region" : "site"),
    isCorruptionLeftOut && toGap("corruption", "data corruption", listCorruptionRemedies),
    Number.isFinite(rto) && !hasReleases && toGap("release", "bad releases", listReleaseRemedies),
  ].filter((entry) => entry !== false);
}

const covers = ({ rto, rpo }: CoverageQuery, { recoveryTime, dataAge }: RecoveryTimeAndDataLoss): boolean =>
  meetsTarget(recoveryTime, rto) && meetsTarget(dataAge, rpo);

function summarizeRemedies(
  query: CoverageQuery,
  name: string,
  label: string,
  remedies: readonly Remedy[],
): UncoveredDisruption {
  const [best] = remedies.filter((remedy) => covers(query, remedy)).sort((a, b) => a.extraCost - b.extraCost);
  const common = { class: name, label, isEstimate: true };
  if (!best) {
    const text = `No option covers ${label}.${explainShortfall(query, remedies)}`;
    return { ...common, extraCostPerYear: null, coveredBy: null, text };
  }
  const extraCostPerYear = Math.max(0, best.extraCost);
  const text = toSentence(`covering ${label} with ${best.name} ${describeExtraCost(query, extraCostPerYear)}`);
  return { ...common, extraCostPerYear, coveredBy: best.name, text };
}

function describeExtraCost({ chosen }: CoverageQuery, perYear: number): string {
  const cost =
    perYear < 1 ? "nothing extra" : `about ${formatRoughMoney(perYear, chosen.scenario.prices.currency)}/year more`;
  return `costs ${cost}`;
}

function explainShortfall({ rto, rpo }: CoverageQuery, remedies: readonly RecoveryTimeAndDataLoss[]): string {
  const quickest = Math.min(...remedies.map(({ recoveryTime }) => recoveryTime));
  const newest = Math.min(...remedies.map(({ dataAge }) => dataAge));
  if (Number.isFinite(quickest) && !meetsTarget(quickest, rto))
    return ` The fastest recovery takes about ${formatRoughDuration(quickest)}.`;
  return Number.isFinite(newest) && !meetsTarget(newest, rpo)
    ? ` Up to ${formatRoughDuration(newest)} of data is lost.`
    : "";
}

/** Lists the recommended cluster as a remedy for corruption: untuned, and with each setting that keeps its backup fresher. */
function listCorruptionRemedies({ context, requirements, chosen }: CoverageQuery): Remedy[] {
  const changes = { corruption: {} };
  const cluster = getCandidateBeforePractices(chosen);
  const candidate = applyTuningToCandidate(context, cluster, { features: [], changes });
  if (!candidate) return [];
  const document = { ...context.document, ...candidate.changes };
  const choices = (
    planRequestIfTuningAllowed(context) ? [backupIntervalSetting, snapshotSetting, logShippingSetting] : []
  ).flatMap((setting) => setting.apply({ context, requirements, candidate, document }) ?? []);
  return [candidate, ...choices.flatMap((choice) => applyTuningToCandidate(context, candidate, choice) ?? [])].map(
    (option) => {
      const extraCost = option.infrastructure - cluster.infrastructure;
      return {
        name: option.tuning?.features.map(describeFeature).join(", ") || (extraCost < 1 ? AS_RECOMMENDED : "a backup"),
        extraCost,
        ...estimateCorruptionRecovery(option, requirements.objectives),
      };
    },
  );
}

/** Says what covering the loss of a zone or region would take, from a design that is evaluated for it. */
function summarizeSiteLoss(
  query: CoverageQuery,
  gap: Omit<OpenGap, "findCover">,
  place: LostPlace,
): UncoveredDisruption {
  const { context, chosen } = query;
  const { label } = gap;
  const common = { ...gap, extraCostPerYear: null, coveredBy: null, isEstimate: false };
  const covering = findCoveringDesign(query, place);
  if (!covering) return { ...common, text: `No option covers ${label}.` };
  const { found, requirements, relaxedRto } = covering;
  const { candidate, metrics } = found;
  const assessment = assessCandidate(query.evaluator, candidate, requirements);
  const name = describeCandidate(candidate, chosen);
  const extraCost = Math.max(0, candidate.infrastructure - chosen.infrastructure);
  const cost = describeExtraCost(query, extraCost);
  const design = {
    id: candidate.id,
    name,
    title: formatCandidate(candidate, { ...chosen, practices: [] }),
    choice: findDeliveredChoice(candidate),
    infrastructure: candidate.infrastructure,
    downtimePerYear: meanOrUpperBound(metrics.unavailability) * YEAR,
    total: meanOrUpperBound(computeCandidateCost(candidate, metrics, query.requirements).total),
    ...describeRecoveries(query.evaluator, candidate, query.requirements),
    verdict: assessment.verdict,
    verdicts: judgeEachObjective(query.evaluator, assessment, requirements).verdicts,
    rto: relaxedRto ?? (Number.isFinite(query.rto) ? query.rto : null),
    ...storeMessages({ takesForGranted: listOperationalPrerequisites(context, candidate) }),
  };
  const evaluated = { ...common, design };
  if (relaxedRto === undefined)
    return {
      ...evaluated,
      extraCostPerYear: extraCost,
      coveredBy: name,
      text: toSentence(`covering ${label} with ${name} ${cost}`),
    };
  const instead = `With an RTO of ${formatDuration(relaxedRto)}, covering it with ${name} ${cost}.`;
  return { ...evaluated, text: `No option covers ${label} within ${formatDuration(query.rto)}. ${instead}` };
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
