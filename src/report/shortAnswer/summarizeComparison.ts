import type { StackComparisonResult } from "../../results/comparisonResultSchema.js";
import { type ComparedDesign, getServerRecoveryTime } from "../../results/comparisonRows.js";
import type { AnswerFigures, AnswerRow } from "../../results/shortAnswerSchema.js";
import { listComparisonWarnings } from "../answer/comparisonAnswer.js";
import { findRecommendedRow, listShownDesigns } from "../comparison/shownDesigns.js";
import { listClusterLines, totalBill } from "./bill.js";
import { type AnswerParts, selectDowntime, selectVerdict, toCosts, toRecovery } from "./figures.js";
import { listStackLines } from "./summarizeRun.js";
import { listTargets } from "./targets.js";

/** Returns the answer of `compare`: the recommended design, and a row for each. */
export function summarizeComparison(comparison: StackComparisonResult): AnswerParts {
  const designs = listShownDesigns(comparison);
  const choice = designs[findRecommendedRow(comparison)];
  const rows = designs.map((design): AnswerRow => ({ name: design.name, ...selectFigures(design) }));
  const warnings = listComparisonWarnings(designs, choice).map(({ code, text, subject }) => ({
    code,
    text: `${subject}: ${text}`,
  }));
  if (!choice) {
    const verdicts = rows.map(({ verdict }) => verdict);
    const best = (["met", "inconclusive", "missed"] as const).find((verdict) => verdicts.includes(verdict));
    return { verdict: best ?? null, warnings, rows };
  }
  const { source, purchase, assessment } = choice;
  const lines = "services" in source ? listStackLines(source) : listClusterLines(source.cost.lines, purchase.copies);
  const getFailures = (service: string | undefined) =>
    (service === undefined ? source : choice.services?.[service])?.failureTable;
  return {
    design: choice.name,
    ...selectFigures(choice),
    ...totalBill(lines, purchase.cost.infrastructure),
    targets: listTargets(assessment, { getFailures }),
    warnings,
    rows,
  };
}

function selectFigures({ assessment, purchase }: ComparedDesign): AnswerFigures {
  const { nodes, recovery, cost } = purchase;
  const total = cost.total && (cost.total.mean ?? cost.total.high);
  return {
    verdict: selectVerdict(assessment),
    servers: nodes,
    ...selectDowntime(assessment),
    serverFails: toRecovery(
      recovery && { recoveryTime: getServerRecoveryTime(recovery), dataLoss: recovery.serverDataLoss },
    ),
    siteIsLost: toRecovery(recovery?.disasterRecovery),
    currency: cost.currency,
    ...toCosts(cost.infrastructure, total === null ? null : total - cost.infrastructure),
  };
}
