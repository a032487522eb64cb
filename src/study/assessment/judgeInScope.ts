import type { DisruptionSpec } from "../../cluster/disruption/serviceWideDisruptionSpec.js";
import { formatPercentEstimate } from "../../input/format/estimates.js";
import { formatNumber } from "../../input/format/numbers.js";
import { formatDuration } from "../../input/units/duration.js";
import { sumBy } from "../../kernel/collections.js";
import type { Estimate } from "../../kernel/statistics/estimateArithmetic.js";
import { exactEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import { withRestartLoss } from "../../objectives/dataLoss/restartLosses.js";
import { describeDisruption } from "../../objectives/failures/disruptionRows.js";
import type { RecoveryObjectiveName } from "../../objectives/failures/failureRow.js";
import { judgeFailures } from "../../objectives/failures/judgeFailures.js";
import type { ObjectiveRow, ObjectiveVerdict } from "../../objectives/objectiveResultSchemas.js";
import {
  coversFailure,
  findCoveringTarget,
  getRecoveryTargetForDisruption,
  identifyCause,
  listRtoRpoTargets,
  type RtoRpoObjective,
  TARGET_KEYS,
  type TargetKey,
} from "../../objectives/rtoRpoTargets.js";
import { buildSiteLossRow, judgeSiteLoss } from "../../objectives/siteLoss/judgeSiteLoss.js";
import { judgeDowntimeWithFewMeasurements } from "../../objectives/smallSampleVerdicts.js";
import type { ProductionDowntimeForecast } from "../../results/productionForecastSchema.js";
import type { HostingEnvironment } from "../../scenario/environment/hostingEnvironment.js";
import { changeScope } from "../../scenario/environment/hostingEnvironment.js";
import type { DowntimeScope } from "../../scenario/environment/scope.js";
import { coversEnvironment, isWithinScope } from "../../scenario/environment/scope.js";
import type { HostingEnvironmentOutage } from "../environment/environmentOutages.js";
import {
  combineOutageUnavailability,
  combineUnavailability,
  listModeledEnvironmentOutages,
} from "../environment/environmentOutages.js";
import { coverLostPlace } from "../siteLoss/addStandby.js";
import { assessSiteLoss } from "../siteLoss/assessSiteLoss.js";
import type { EvaluatedService } from "./evaluatedSystem.js";

/** The verdict on a target in another scope than the evaluated one, with what to expect there if it is missed. */
interface VerdictInScope {
  readonly verdict: ObjectiveVerdict;
  readonly expected?: string;
}

/** Lists the environment's outages that a scope counts. */
const listOutagesInScope = (environment: HostingEnvironment, scope: DowntimeScope): HostingEnvironmentOutage[] =>
  listModeledEnvironmentOutages({ environment: changeScope(environment, scope) });

type Unavailabilities = Pick<EvaluatedService, "unavailability" | "ownUnavailability" | "simulatedCauses">;

/** Converts a service's unavailability from the scope in which it was evaluated to another one. */
export function moveToScope(
  environment: HostingEnvironment,
  { unavailability, ownUnavailability, simulatedCauses = [] }: Unavailabilities,
  scope: DowntimeScope,
): Estimate {
  const [from, to] = [environment.scope, scope].map((end) => ({
    independent: combineOutageUnavailability(listOutagesInScope(environment, end)),
    simulated: end === "cluster" ? 0 : combineOutageUnavailability(simulatedCauses),
  })) as [ScopeShares, ScopeShares];
  if (from.independent === to.independent && from.simulated === to.simulated) return unavailability;
  const add = (own: number): number => combineUnavailability(Math.min(1, own + to.simulated), to.independent);
  const isolate = (down: number): number =>
    Math.max(0, (down - from.independent) / (1 - from.independent) - from.simulated);
  const isNarrower = isWithinScope(scope, environment.scope);
  // Subtracting the environment's outages from a sample of them leaves mostly noise, so prefer the cluster's own sample.
  const own =
    ownUnavailability && (isNarrower || isMorePrecise(ownUnavailability, unavailability)) ? ownUnavailability : null;
  const [source, convert] = own ? [own, add] : [unavailability, (down: number) => add(isolate(down))];
  // Sampling error must not put a scope above a wider one.
  const clamp = isNarrower ? Math.min : Math.max;
  const mean = clamp(convert(source.mean ?? 0), unavailability.mean ?? (isNarrower ? 1 : 0));
  return {
    mean: mean > 0 ? mean : source.mean && 0,
    low: Math.min(mean, convert(source.low)),
    high: Math.max(mean, convert(Math.min(1, source.high))),
    level: source.level,
  };
}

/** Whether the first estimate is a sample with a narrower interval than the second. */
const isMorePrecise = (a: Estimate, b: Estimate): boolean => a.high > a.low && a.high - a.low < b.high - b.low;

/** The shares of time in which a scope's outages keep the service down. */
interface ScopeShares {
  readonly independent: number;
  readonly simulated: number;
}

/** Splits the name of a row, such as "rto zone", into its objective and its disruption class. */
function parseRowName({ name }: ObjectiveRow): { objective: string; of: TargetKey | undefined } {
  const [objective = "", of] = name.split(" ");
  return { objective, of: TARGET_KEYS.find((known) => known === of) };
}

export const isRecoveryTarget = (row: ObjectiveRow): boolean =>
  !row.lostPlace && ["rto", "rpo"].includes(parseRowName(row).objective);

/** The targets that an outage of the whole service does not affect. */
const UNAFFECTED_TARGETS: readonly string[] = ["degraded", "latency", "p99", "overload", "budget"];

/**
 * Judges a target in any scope, from its row in the evaluated one. A target that is met stays met in a narrower scope,
 * and one that is missed stays missed in a wider one. Any other verdict that has no closed form is inconclusive.
 */
export function judgeInScope(
  environment: HostingEnvironment,
  service: EvaluatedService,
  row: ObjectiveRow,
  scope: DowntimeScope,
): VerdictInScope {
  // The loss of a place is judged on its own, whatever else a scope counts.
  if (row.lostPlace) return { verdict: row.verdict };
  const { objective, of } = parseRowName(row);
  const isNarrower = isWithinScope(scope, environment.scope);
  if (scope === environment.scope || environment.name === "none" || UNAFFECTED_TARGETS.includes(objective)) return row;
  if (!isRecoveryTarget(row)) {
    if (row.verdict === (isNarrower ? "met" : "missed")) return row;
    if (objective === "availability") return judgeAvailability(environment, service, scope);
    const isAlike = moveToScope(environment, service, scope) === service.unavailability;
    return isAlike ? row : { verdict: "inconclusive" };
  }
  const judged = judgeRecoveryInScope(environment, service, row, scope);
  // A stated cluster scope leaves out split brain, and every other scope counts it.
  const isChangedBySplitBrain = isNarrower
    ? judged.verdict === "missed" && scope === "cluster"
    : judged.verdict === "met" && service.objectives.omitsSplitBrain;
  const target = service.objectives[objective === "rto" ? "rto" : "rpo"];
  return isChangedBySplitBrain && coversNetwork(target, of) && service.canSplit?.()
    ? { verdict: "inconclusive" }
    : judged;
}

/** Whether one part of an RTO or RPO applies to the faults of the network. */
const coversNetwork = (objective: RtoRpoObjective | undefined, of: TargetKey | undefined): boolean =>
  findCoveringTarget(objective, identifyCause("network"))?.of === of &&
  getRecoveryTargetForDisruption(objective, "network") !== undefined;

/** Judges an RTO or RPO with the outages of the environment that another scope adds or leaves out. */
function judgeRecoveryInScope(
  environment: HostingEnvironment,
  service: EvaluatedService,
  row: ObjectiveRow,
  scope: DowntimeScope,
): VerdictInScope {
  const { objective, of } = parseRowName(row);
  const { objectives } = service;
  const isCovered = (end: DowntimeScope): boolean => end !== "cluster" && coversEnvironment(objectives, end);
  if (!isCovered(scope) && !isCovered(environment.scope)) return row;
  if (isWithinScope(scope, environment.scope)) {
    if (row.verdict === "met") return row;
    const alone = service.judgeClusterAlone?.().find(({ name }) => name === row.name);
    if (!alone || !isCovered(scope)) return alone ?? { verdict: "inconclusive" };
    return judgeInScope({ ...environment, scope: "cluster" }, { ...service, rto: null }, alone, scope);
  }
  if (row.verdict === "missed") return row;
  const counted = isCovered(environment.scope) ? environment.modeledOutages : [];
  const added = changeScope(environment, scope).modeledOutages.filter(({ origin }) =>
    counted.every((old) => old.origin !== origin),
  );
  const name = objective === "rto" ? "rto" : "rpo";
  const byMove = added.some(({ failovers }) => failovers) ? judgeMove(service, name, of) : undefined;
  const byOutages =
    name === "rto"
      ? judgeRtoWithOutages(service, added, of)
      : (judgeRpoWithOutages(service, added, of) ?? doubtRpoInPartitions(service, of));
  const worse = [byOutages, byMove].filter((one) => one !== undefined);
  return worse.find(({ verdict }) => verdict === "missed") ?? worse[0] ?? row;
}

/** Judges an RPO with further outages that switch off all nodes. Returns undefined unless they make it missed. */
function judgeRpoWithOutages(
  { objectives, cluster }: EvaluatedService,
  outages: readonly DisruptionSpec[],
  only: TargetKey | undefined,
): VerdictInScope | undefined {
  const spec = cluster?.scenario.spec;
  if (!spec?.unflushedWrites) return undefined;
  const target = listRtoRpoTargets(objectives.rpo).find(({ of }) => of === only)!;
  const rows = outages.map((outage) =>
    withRestartLoss(describeDisruption(outage, objectives.rtoFrom, false), outage, spec),
  );
  return judgeFailures({ rows, shareOfYears: () => exactEstimate(1) }, "rpo", target, objectives).verdict === "missed"
    ? {
        verdict: "missed",
        expected: `up to ${formatDuration(spec.unflushedWrites.every)} of writes lost in a power cut`,
      }
    : undefined;
}

/** A partition can lose writes, and the short simulation of it does not count them. */
function doubtRpoInPartitions(
  { objectives: { rpo }, simulatedCauses = [] }: EvaluatedService,
  of: TargetKey | undefined,
): VerdictInScope | undefined {
  return coversNetwork(rpo, of) && simulatedCauses.some(({ cause }) => cause === "partition")
    ? { verdict: "inconclusive" }
    : undefined;
}

/** Judges a target for the lost place, which it covers once a standby ends outages that it covers. Undefined if it is met. */
function judgeMove(
  { cluster, objectives }: EvaluatedService,
  name: RecoveryObjectiveName,
  of: TargetKey | undefined,
): VerdictInScope | undefined {
  if ((cluster?.scenario.objectives ?? objectives).lostPlaces?.length) return undefined;
  if (!cluster) return { verdict: "inconclusive" };
  const coverage = coverLostPlace(cluster.scenario).objectives;
  const missed = judgeSiteLoss(name, objectives[name], coverage, (place) => assessSiteLoss(cluster, place)).find(
    ({ target, isMet }) => target.of === of && !isMet,
  );
  return missed && { verdict: "missed", expected: buildSiteLossRow(missed).got };
}

function judgeAvailability(
  environment: HostingEnvironment,
  service: EvaluatedService,
  scope: DowntimeScope,
): VerdictInScope {
  const { unavailabilityInHours: inHours, objectives, inputs } = service;
  const judged = inHours ? { ...service, unavailability: inHours, ownUnavailability: undefined } : service;
  const down = moveToScope(environment, judged, scope);
  return {
    verdict: judgeDowntimeWithFewMeasurements(down, 1 - objectives.availability!, inputs).verdict,
    expected: formatPercentEstimate(exactEstimate(1 - (down.mean ?? 0))),
  };
}

/** Judges an RTO with further outages. Returns undefined unless they make it missed. */
function judgeRtoWithOutages(
  { objectives, rto }: EvaluatedService,
  outages: readonly DisruptionSpec[],
  only: TargetKey | undefined,
): VerdictInScope | undefined {
  const target = listRtoRpoTargets(objectives.rto).find(({ of }) => of === only)!;
  const { mean, low } = (rto?.byClass?.[only ?? "default"] ?? rto)?.yearWithout ?? exactEstimate(1);
  const rows = outages.map((outage) => describeDisruption(outage, objectives.rtoFrom, false));
  const failures = { rows, shareOfYears: () => exactEstimate(mean ?? low) };
  if (judgeFailures(failures, "rto", target, objectives).verdict !== "missed") return undefined;
  const late = sumBy(rows, (row) =>
    coversFailure(target, row) ? row.recoveryTime!.countOtherViolations!(target.seconds).high : 0,
  );
  return { verdict: "missed", expected: `about ${formatNumber(late, 2)} outages per year that exceed the RTO` };
}

/** Lists a service's targets that are met as evaluated but missed in production, with what to expect there. */
export function listTargetsMissedInProduction(
  environment: HostingEnvironment,
  evaluated: EvaluatedService,
): ProductionDowntimeForecast["atRisk"] {
  const { service, rows } = evaluated;
  return rows.flatMap((row) => {
    const { verdict, expected } = judgeInScope(environment, evaluated, row, "production");
    if (row.verdict !== "met" || verdict !== "missed") return [];
    return { name: row.name, asked: row.asked, expected: expected!, ...(service !== undefined && { service }) };
  });
}
