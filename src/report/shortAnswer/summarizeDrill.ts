import { LOST_PLACES } from "../../cluster/siteRecovery/recoveryStrategy.js";
import { groupBy } from "../../kernel/collections.js";
import { FIGURE_BY_OBJECTIVE, RECOVERY_OBJECTIVES } from "../../objectives/failures/failureRow.js";
import { type FailureTableRow, findWorstRowVerdict } from "../../objectives/failures/failureTable.js";
import { formatPlatformName } from "../../platforms/productNames.js";
import { type ChaosExperimentResult, getDrillVerdict, type PlatformDrillResult } from "../../results/drillResult.js";
import { formatDesignName } from "../../results/namedRunResults.js";
import type { AnswerRow } from "../../results/shortAnswerSchema.js";
import type { SurvivalResult } from "../../results/survivalResult.js";
import { listDrillThresholds } from "../drill/auditHistoryAndJunitRecords.js";
import { type AnswerParts, findLongest, toRecovery } from "./figures.js";

/** Returns the answer of `drill`: the thresholds of one experiment, or the table of faults. */
export function summarizeDrill(result: ChaosExperimentResult | PlatformDrillResult | SurvivalResult): AnswerParts {
  if ("setup" in result) return summarizeFaultTable(result);
  const targets = listDrillThresholds(result).map((threshold) => ({
    name: threshold.expression,
    service: null,
    limit: threshold.limit ?? null,
    value: Number.isFinite(threshold.value) ? threshold.value : null,
    verdict: getDrillVerdict(threshold),
  }));
  const failures = result.failureTable ?? [];
  const cluster = "experiment" in result ? result.experiment : undefined;
  return {
    verdict: findWorstRowVerdict(targets.map(({ verdict }) => verdict)),
    design: "platform" in result ? formatPlatformName(result.platform) : formatDesignName(cluster!),
    servers: cluster?.nodes ?? null,
    serverFails: toRecovery(...failures.filter((row) => row.class === "node" || row.class === "application")),
    siteIsLost: toRecovery(...failures.filter(isLostPlace)),
    targets,
    warnings: result.warnings ?? [],
    rows: failures.map((row) => toFaultRow(row.cause, row, isLostPlace(row))),
  };
}

const isLostPlace = ({ cause }: FailureTableRow): boolean => LOST_PLACES.some((place) => place === cause);

/** Makes the row of a fault. Any fault but a lost site has its figures under `serverFails`. */
const toFaultRow = (name: string, row: FailureTableRow, isSite: boolean): AnswerRow => ({
  name,
  verdict: row.verdict,
  [isSite ? "siteIsLost" : "serverFails"]: toRecovery(row),
});

function summarizeFaultTable(result: SurvivalResult): AnswerParts {
  const { failureTable, otherFailures } = result;
  const targets = RECOVERY_OBJECTIVES.flatMap((name) => {
    const judged = [...failureTable, ...otherFailures].filter((row) => row[name]);
    return [...groupBy(judged, (row) => row[name]!.target)].map(([limit, rows]) => ({
      name,
      service: null,
      limit,
      value: findLongest(rows.map((row) => row[FIGURE_BY_OBJECTIVE[name]])),
      verdict: findWorstRowVerdict(rows.map((row) => row[name]!.verdict))!,
    }));
  });
  return {
    verdict: result.verdict,
    design: formatDesignName(result),
    servers: result.nodes,
    serverFails: toRecovery(failureTable.find(({ fault }) => fault === "server")),
    siteIsLost: toRecovery(failureTable.find(({ fault }) => fault === "site")),
    targets,
    warnings: result.warnings,
    rows: failureTable.map((row) => toFaultRow(row.name, row, row.fault === "site")),
  };
}
