import type { ClusterDesign } from "../../architectures/architecture.js";
import { findCleanRestoreSource, findRestoreSourceAfterLoss } from "../../cluster/backupSchedule.js";
import { listDataThreats } from "../../cluster/disruption/dataThreatSections.js";
import type { DisruptionSpec } from "../../cluster/disruption/serviceWideDisruptionSpec.js";
import { computeDataThreatOutcome, type DataThreatOutcome } from "../../cluster/repair/cleanCopy.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { sumBy } from "../../kernel/collections.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { listQuadraturePoints } from "../../kernel/math/piecewiseQuadrature.js";
import { memoize } from "../../kernel/memoize.js";
import type { ModelMetrics } from "../../metrics/solverMetricsResult.js";
import { listDataLossModes } from "../../objectives/dataLoss/lossModes.js";
import {
  backupRecoveryPointAge,
  INFINITE_RECOVERY_POINT_AGE,
  type RecoveryPointAge,
} from "../../objectives/dataLoss/recoveryPointAge.js";
import { type DataPrices, priceLostWrites, priceTotalLoss } from "../../scenario/prices/dataPrices.js";
import {
  computeOutageEscalationCost,
  type EscalatingDowntimeCost,
  findFirstNonzeroCostRate,
} from "../../scenario/prices/escalatingDowntimeCost.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";

/** The expected annual cost of the data that a threat destroys, by part. */
interface DataThreatLoss {
  /** The writes that restores discard. */
  readonly lostWrites: number;
  /** The incidents that leave no clean copy. */
  readonly allData: number;
}

/** Computes the expected annual cost of the data that a threat destroys. */
export function priceDataThreat(outcome: DataThreatOutcome, prices: DataPrices | undefined): DataThreatLoss {
  if (!prices) return { lostWrites: 0, allData: 0 };
  const { threat, incidentsPerYear, noCleanCopy } = outcome;
  const perRestore = prices.perSecond * outcome.meanRecoveryPointUpTo(prices.maxWrites);
  // A restore would have discarded at least the writes since the damage began.
  const perTotalLoss = priceTotalLoss(prices, Math.max(perRestore, priceLostWrites(prices, threat.dwell.mean)));
  return {
    lostWrites: incidentsPerYear * (1 - noCleanCopy) * perRestore,
    allData: incidentsPerYear * noCleanCopy * perTotalLoss,
  };
}

/** Returns the mean cost of one incident's downtime, in seconds at the first nonzero rate of a cost. */
export function computeCostWeightedOutage(
  outcome: DataThreatOutcome,
  cost: EscalatingDowntimeCost | undefined,
): number {
  if (!cost?.later?.length) return outcome.downtime.mean;
  const { threat, noCleanCopy, restore } = outcome;
  const price = cachedOutageCosts(cost);
  return ((1 - noCleanCopy) * price(restore) + noCleanCopy * price(threat.rebuild)) / findFirstNonzeroCostRate(cost);
}

const cachedOutageCosts = memoize(
  (cost: EscalatingDowntimeCost) =>
    memoize((duration: Distribution): number => {
      const lengths = listQuadraturePoints(duration, cost.later?.map(({ after }) => after) ?? []);
      const surcharge = sumBy(lengths, ({ value, weight }) => weight * computeOutageEscalationCost(cost, value));
      return duration.mean * cost.perSecond + surcharge;
    }, new WeakMap()),
  new WeakMap(),
);

/** The part of a cluster's evaluation that says how often failovers and storage failures lose data. */
interface CountedDataLosses extends Pick<ModelMetrics, "dataLosses">, Pick<ClusterDesign, "recoveryPoint"> {}

/** The ways of losing data depend on no price, and a search prices each design many times. */
const cachedModes = memoize(
  (dataLosses: CountedDataLosses["dataLosses"]) =>
    memoize(
      (scenario: Scenario) =>
        memoize((recoveryPoint: CountedDataLosses["recoveryPoint"]) =>
          listDataLossModes({ scenario }, recoveryPoint, dataLosses),
        ),
      new WeakMap(),
    ),
  new WeakMap(),
);

/**
 * Estimates the expected annual cost of lost data, without the downtime and without the loss of the site. Each way of losing
 * data counts at its own rate, with the age of the copy that is left.
 * @param counted adds what failovers and storage failures lose, which needs the cluster's metrics.
 * @param outages the outages of the environment that count, of which a standby may end some.
 */
export function estimateYearlyDataLossCost(
  scenario: Scenario,
  prices: DataPrices | undefined,
  counted?: CountedDataLosses,
  outages: readonly DisruptionSpec[] = scenario.environment.modeledOutages,
): number {
  if (!prices) return 0;
  const { spec } = scenario;
  const { backup, corruption } = spec;
  const threats = sumBy(listDataThreats(spec), (threat) => {
    const { lostWrites, allData } = priceDataThreat(computeDataThreatOutcome(threat, backup), prices);
    return lostWrites + allData;
  });
  const price = (age: RecoveryPointAge): number =>
    Number.isFinite(age.mean)
      ? priceLostWrites(prices, age.mean)
      : priceTotalLoss(prices, priceLostWrites(prices, findUsualBackupAge(spec)));
  const corrupted = corruption
    ? (YEAR / (corruption.every.mean + corruption.found.mean + corruption.mended.mean)) *
      price(backup.isWaived ? INFINITE_RECOVERY_POINT_AGE : backupRecoveryPointAge(findCleanRestoreSource(backup)))
    : 0;
  if (!counted) return threats + corrupted;
  // A job loses time rather than data, and has no such mode here.
  const modes = cachedModes(counted.dataLosses)(scenario)(counted.recoveryPoint);
  const failures = sumBy(modes, ({ cause, perYear, age }) =>
    cause === "corruption" ? 0 : (perYear.mean ?? 0) * price(age),
  );
  const moves = sumBy(outages, ({ every, failovers }) =>
    failovers ? (YEAR / every.mean) * failovers.share * priceLostWrites(prices, failovers.meanDataLoss) : 0,
  );
  return threats + corrupted + failures + moves;
}

/** Returns the mean age of the backup that a cluster restores, or would restore if it kept one. */
export const findUsualBackupAge = ({ backup }: Scenario["spec"]): number =>
  backupRecoveryPointAge(findRestoreSourceAfterLoss(backup)).mean;
