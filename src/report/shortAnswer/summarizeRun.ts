// The answers of `run` and `solve`.

import { sumAnnualCost } from "../../results/assessmentSchema.js";
import type { RunResult } from "../../results/runResult.js";
import type { StackResult } from "../../results/serviceStackResult.js";
import { cannotAdvance } from "../../study/workload/gpuJob.js";
import { findAvailabilityTarget, listShownScopes } from "../answer/downtimeByScope.js";
import { nameClusterFailures } from "../answer/runAnswer.js";
import { nameCountedCauses } from "../assessment/countedCauses.js";
import { getChosenSize } from "../capacity/purchaseText.js";
import { dropWarningsCoveredByForecast } from "../forecast/phrases.js";
import { nameDesign } from "../run/objectiveVerdictText.js";
import { isPortfolio, listRankedServices } from "../stack/servicesTable.js";
import { listClusterLines, type PricedLine, totalBill } from "./bill.js";
import { type AnswerParts, selectCosts, selectDowntime, selectVerdict, toDowntime, toRecovery } from "./figures.js";
import { listTargets } from "./targets.js";

export function summarizeRun(result: RunResult): AnswerParts {
  const { assessment, cost, serverFailure, failureTable = [], purchase } = result;
  const node = failureTable.find(({ cause }) => cause === "node");
  return {
    verdict: cannotAdvance(result.gpuJob) ? "missed" : selectVerdict(assessment),
    design: nameDesign(result),
    servers: result.nodes,
    ...selectDowntime(assessment),
    serverFails: toRecovery(serverFailure && { ...serverFailure, dataLoss: node?.dataLoss ?? null }),
    siteIsLost: toRecovery(result.disasterRecovery),
    currency: cost.currency,
    ...selectCosts(assessment, cost.total !== null),
    ...totalBill(listClusterLines(cost.lines), assessment.infrastructureCost),
    ...(purchase && { priceNow: getChosenSize(purchase).price }),
    targets: listTargets(assessment, { getFailures: () => failureTable }),
    warnings: dropWarningsCoveredByForecast(result),
    rows: listShownScopes(assessment).map((scope) => ({
      name: scope === "cluster" ? nameClusterFailures(result) : nameCountedCauses([assessment], scope),
      verdict: findAvailabilityTarget(assessment)?.verdicts[scope] ?? null,
      ...selectDowntime(assessment, scope),
    })),
  };
}

export function summarizeStack(result: StackResult): AnswerParts {
  const { assessment, cost, services } = result;
  const getFailures = (service: string | undefined) =>
    (service === undefined ? result : services[service])?.failureTable;
  return {
    verdict: selectVerdict(assessment),
    design: result.scenario,
    servers: result.nodes,
    ...selectDowntime(assessment),
    currency: cost.currency,
    ...selectCosts(assessment, sumAnnualCost(cost) !== null),
    ...totalBill(listStackLines(result), assessment.infrastructureCost),
    targets: listTargets(assessment, { getFailures }),
    warnings: dropWarningsCoveredByForecast(result),
    rows: listRankedServices(result).map(([name, service]) => ({
      name,
      // As on the screen, a service of one application has the downtime that it causes.
      ...(isPortfolio(result)
        ? toDowntime(service.downtimePerYear.mean)
        : { downtimeSecondsPerYear: service.wouldSave }),
      costPerYear: service.cost?.infrastructure ?? null,
    })),
  };
}

export const listStackLines = ({ services, pools = {} }: StackResult): PricedLine[] =>
  [...Object.values(services), ...Object.values(pools)].flatMap(({ cost }) => listClusterLines(cost?.lines ?? []));
