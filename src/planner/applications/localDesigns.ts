// Turns a candidate for one server into the local design of an application, with its data and its number of servers.

import { formatInteger } from "../../input/format/numbers.js";
import { formatForInput } from "../../input/units/parseNumber.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { omitUndefined, sumBy } from "../../kernel/collections.js";
import { getOrCompute, memoize } from "../../kernel/memoize.js";
import { meanOrUpperBound } from "../../kernel/statistics/estimateArithmetic.js";
import type { RecoveryObjectiveName } from "../../objectives/failures/failureRow.js";
import type { Purchase } from "../../scenario/resolvedScenarioTypes.js";
import { readBlock, toScenarioFields } from "../../scenario/scenarioFields.js";
import { listInfrastructureItems } from "../../study/cost/annualCost.js";
import type { Outage } from "../../study/cost/outageLengths.js";
import { countPayingClusters } from "../../study/cost/siteCosts.js";
import { findServerDataLoss } from "../../study/dataLoss/serverDataLoss.js";
import { describeServerFailure } from "../advice/recovery/serverFailure.js";
import { formatCandidate } from "../designs/candidateNames.js";
import { isRecovery } from "../designs/choices/designFeature.js";
import { applyTuningToCandidate } from "../designs/deriveCandidate.js";
import { hasLocalFailover } from "../designs/haDrChoice.js";
import type { PlanCandidate } from "../designs/planCandidate.js";
import { createPlanPresetReader } from "../designs/settings/planPresetReader.js";
import type { CandidateEvaluator } from "../evaluation/candidateEvaluator.js";
import { assessCandidate, computeCandidateCost } from "../judgment/assessCandidate.js";
import { listOwnOutages } from "../judgment/candidateOutages.js";
import { createCandidateWithMetrics } from "../judgment/metricsForObjectiveChecks.js";
import type { LocalDesign } from "../recovery/applicationOffers.js";
import { isPaidForWholeSite } from "../recovery/localCandidates.js";
import type { TierDataLoss } from "../recovery/siteLink.js";
import type { ParsedPlanRequest } from "../request/planRequest.js";
import { extractPlanRequirements } from "../request/planRequirements.js";

/** What a design has to carry. */
export interface ApplicationNeeds {
  readonly servers: number;
  /** The bytes of one server; undefined if they are not stated. Its figures may be those of a little more. */
  readonly bytes: number | undefined;
  readonly modeledBytes: number | undefined;
  /** The cost of a second of downtime, at which its lost writes count. */
  readonly price: number;
}

/** What the designs of all applications share. */
export interface DesignTerms {
  readonly evaluator: CandidateEvaluator;
  /** The causes of downtime that hit all applications at once. */
  readonly commonCauses: readonly string[];
  /** Today's design, whose repair contract a name leaves out. */
  readonly reference: PlanCandidate;
}

/** One server of an application runs its platform, and so do the standbys of that server. */
const LICENSES = ["softwareLicence", "servingLicence"];

function listOwnPurchases(
  { scenario, design, strategy }: PlanCandidate,
  { bytes }: ApplicationNeeds,
  copies: number,
): Purchase[] {
  const { spec } = scenario;
  const data = bytes === undefined ? spec.backup.data : { ...spec.backup.data, size: bytes, isSizeAssumed: false };
  const sized = { ...scenario, spec: { ...spec, backup: { ...spec.backup, data } } };
  const countLicenses = ({ name }: Purchase): number | undefined =>
    LICENSES.includes(name) ? 1 / design.model.services.count : undefined;
  return listInfrastructureItems(sized, design)
    .filter(({ name }) => !isPaidForWholeSite(name, strategy === "ha+dr"))
    .map((item) => ({ ...item, quantity: item.quantity * (countLicenses(item) ?? countPayingClusters(item, copies)) }));
}

const getVariants = memoize((_: PlanCandidate) => new Map<string, PlanCandidate | undefined>(), new WeakMap());

/** Gives a candidate the data, the copy and the rule of an application, wherever its figures depend on them. */
function fitCandidate(
  context: ParsedPlanRequest,
  candidate: PlanCandidate,
  { modeledBytes }: ApplicationNeeds,
  { backupInterval, backsUpMoreOften, newLogInterval, replica }: TierDataLoss,
  decidesByRule: boolean,
): PlanCandidate | undefined {
  const { spec, siteLoss } = candidate.scenario;
  const restores = backupInterval !== null && (spec.nodes === 1 || candidate.recovery !== undefined);
  const hasOwnBackups = restores || (spec.storage !== undefined && spec.nodes > 1);
  const recovery = readBlock(candidate.changes.recovery);
  const decides = (spec.recovery ?? (candidate.recovery && siteLoss.recovery))?.automatic === false;
  const ofRecovery = omitUndefined({
    declare:
      decides && decidesByRule ? createPlanPresetReader(context).rawValue("settings.declaration.takes") : undefined,
    replica: candidate.recovery && replica !== siteLoss.recovery.replica ? replica : undefined,
  });
  const ofBackup = omitUndefined({
    every: backsUpMoreOften ? `${formatForInput(backupInterval!)}s` : undefined,
    logs: newLogInterval && `${formatForInput(newLogInterval)}s`,
  });
  const changes = toScenarioFields({
    ...(hasOwnBackups && modeledBytes !== undefined && { dataSize: `${formatForInput(modeledBytes / 1e9)}GB` }),
    ...(hasOwnBackups &&
      Object.keys(ofBackup).length > 0 && {
        backup: { ...readBlock(candidate.changes.backup ?? context.document.backup), ...ofBackup },
      }),
    ...(Object.keys(ofRecovery).length > 0 && {
      recovery: { ...readBlock(context.document.recovery), ...recovery, ...ofRecovery },
    }),
  });
  if (Object.keys(changes).length === 0) return candidate;
  return getOrCompute(getVariants(candidate), JSON.stringify(changes), () =>
    applyTuningToCandidate(context, candidate, { features: [], changes }),
  );
}

type Judgments = Pick<LocalDesign, "judge" | "findRecoveryTime" | "findDataLoss">;

/** Candidates with the same model and the same backups get the same verdicts, whatever their recovery from a lost site. */
const knownJudgments = new WeakMap<PlanCandidate["design"], Judgments>();

function createJudgments(
  context: ParsedPlanRequest,
  evaluator: CandidateEvaluator,
  candidate: PlanCandidate,
): Judgments {
  const requirements = extractPlanRequirements(context);
  const { compliance, rtoFrom, rtoAt } = requirements.objectives;
  const judges = memoize((objective: RecoveryObjectiveName) =>
    memoize((seconds: number) => {
      const objectives = { compliance, rtoFrom, rtoAt, [objective]: seconds };
      const { verdict, misses } = assessCandidate(evaluator, candidate, {
        ...requirements,
        dataLossCost: undefined,
        objectives,
      });
      return { verdict, reason: misses[0]?.text };
    }),
  );
  return {
    judge: (objective, seconds) => judges(objective)(seconds),
    findRecoveryTime: memoize(
      (rto: number | undefined) =>
        describeServerFailure(candidate, rto, createCandidateWithMetrics(evaluator, candidate).listFailures)
          .recoveryTime,
    ),
    findDataLoss: () => findServerDataLoss(candidate),
  };
}

function nameDesign(candidate: PlanCandidate, copies: number, reference: PlanCandidate): string {
  const features = candidate.features.filter((feature) => !isRecovery(feature) && feature.kind !== "thirdSiteWitness");
  if (candidate.scenario.spec.recovery)
    return copies > 1 ? `${formatInteger(copies)} × single server` : "single server";
  return formatCandidate({ ...candidate, copies, features, practices: [] }, reference);
}

/** Candidates with the same model have outages of the same lengths. */
const knownOutages = memoize((_: PlanCandidate["design"]) => new Map<string, Outage[]>(), new WeakMap());

const fitOwnOutages: typeof listOwnOutages = (evaluator, candidate, downtime, copies) =>
  getOrCompute(knownOutages(candidate.design), `${downtime} ${copies}`, () =>
    listOwnOutages(evaluator, candidate, downtime, copies),
  );

/** Many options of an application have the same servers, and all places have the same designs. */
const getKnown = memoize(
  (_: ApplicationNeeds) => ({
    purchases: new Map<PlanCandidate, Purchase[]>(),
    designs: new Map<PlanCandidate, LocalDesign>(),
  }),
  new WeakMap(),
);

/** Returns the design of an application; undefined if the candidate cannot have its copy. */
export function toLocalDesign(
  terms: DesignTerms,
  context: ParsedPlanRequest,
  offered: PlanCandidate,
  needs: ApplicationNeeds,
  copy: TierDataLoss,
  decidesByRule: boolean,
): LocalDesign | undefined {
  const candidate = fitCandidate(context, offered, needs, copy, decidesByRule);
  return (
    candidate &&
    getOrCompute(getKnown(needs).designs, candidate, () => describeDesign(terms, context, offered, candidate, needs))
  );
}

/** @param candidate the offered one, fitted to the application. */
function describeDesign(
  { evaluator, commonCauses, reference }: DesignTerms,
  context: ParsedPlanRequest,
  offered: PlanCandidate,
  candidate: PlanCandidate,
  needs: ApplicationNeeds,
): LocalDesign {
  const metrics = evaluator.measure(candidate);
  const services = candidate.design.model.services.count;
  const copies = needs.servers / services;
  const findShare = (cause: string): number => (metrics.origins[cause]?.mean ?? 0) / services / YEAR;
  const commonDowntime = commonCauses.map(findShare);
  // Storage that the servers share stops them all at once.
  const ofStorage = services > 1 ? findShare("storage") : 0;
  const ofServer = Math.max(
    0,
    meanOrUpperBound(metrics.unavailability) - sumBy(commonDowntime, (share) => share) - ofStorage,
  );
  const ownDowntime = Math.min(1, needs.servers * ofServer + ofStorage);
  const requirements = { ...extractPlanRequirements(context), downtimeCost: needs.price, siteLossFactor: 0 };
  return {
    name: nameDesign(offered, copies, reference),
    hasFailover: hasLocalFailover(offered.local ?? offered),
    servers: copies * (candidate.scenario.spec.recovery ? 1 : candidate.nodes),
    purchases: getOrCompute(getKnown(needs).purchases, offered.local ?? offered, (local) =>
      listOwnPurchases(local, needs, copies),
    ),
    ownDowntime,
    listOwnOutages: () => fitOwnOutages(evaluator, candidate, YEAR * ownDowntime, copies),
    commonDowntime,
    // Each server fails as often as a single one, and loses only its own share of the writes.
    dataCost: computeCandidateCost(candidate, metrics, requirements).dataLoss ?? 0,
    ...getOrCompute(knownJudgments, candidate.design, () => createJudgments(context, evaluator, candidate)),
  };
}
