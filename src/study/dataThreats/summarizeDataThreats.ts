import { listDataThreats } from "../../cluster/disruption/dataThreatSections.js";
import { computeDataThreatOutcome, type DataThreatOutcome } from "../../cluster/repair/cleanCopy.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { expm1 } from "../../kernel/math/deterministicMath.js";
import { taintedRecoveryPointAge } from "../../objectives/dataLoss/dataThreatLosses.js";
import type { DataThreatResult, DataThreatsResult } from "../../results/dataThreatSchemas.js";
import { findDataPrices, readLossPrices } from "../../scenario/prices/dataPrices.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { computeCostWeightedOutage, priceDataThreat } from "./dataLossCost.js";

/** Computes the risk from ransomware and silent corruption; undefined if the scenario has neither. */
export function summarizeDataThreats(scenario: Scenario): DataThreatsResult | undefined {
  const threats = listDataThreats(scenario.spec);
  if (threats.length === 0) return undefined;
  const { backup } = scenario.spec;
  return {
    retention: backup.retention!,
    immutableRetention: backup.immutable?.retention ?? null,
    ...Object.fromEntries(
      threats.map((threat) => [threat.name, summarizeOutcome(computeDataThreatOutcome(threat, backup), scenario)]),
    ),
  };
}

function summarizeOutcome(outcome: DataThreatOutcome, scenario: Scenario): DataThreatResult {
  const { incidentsPerYear, noCleanCopy, retentionTooShort, meanRecoveryPoint } = outcome;
  const { horizon, downtimeCost } = scenario;
  const stated = readLossPrices(scenario);
  const prices = findDataPrices(scenario, stated);
  const downtime = incidentsPerYear * computeCostWeightedOutage(outcome, downtimeCost) * stated.downtimeCost;
  const { lostWrites, allData } = priceDataThreat(outcome, prices);
  const ifPriced = (price: unknown, amount: number): number | null => (price === undefined ? null : amount);
  return {
    incidentsPerYear,
    noCleanCopy: {
      perIncident: noCleanCopy,
      retentionTooShort,
      inPeriod: 0 - expm1((-incidentsPerYear * noCleanCopy * horizon) / YEAR),
      period: horizon,
    },
    recoveryPoint:
      noCleanCopy === 1 ? null : { mean: meanRecoveryPoint, p95: taintedRecoveryPointAge(outcome).quantile(0.95) },
    meanDowntime: outcome.downtime.mean,
    expectedLoss: {
      downtime: ifPriced(downtimeCost, downtime),
      lostWrites: ifPriced(stated.dataLossCost ?? downtimeCost, lostWrites),
      allData: ifPriced(prices ?? stated.dataLossCost, allData),
      total: ifPriced(downtimeCost ?? prices, downtime + lostWrites + allData),
    },
  };
}
