// One system gets one verdict, so the table takes its verdicts from a run.

import { isSeparateSiteKind } from "../../cluster/failureDomains/separateSites.js";
import { groupBy, maxBy } from "../../kernel/collections.js";
import {
  FIGURE_BY_OBJECTIVE,
  RECOVERY_OBJECTIVES,
  type RecoveryObjectiveName,
} from "../../objectives/failures/failureRow.js";
import { type FailureTableRow, findWorstRowVerdict } from "../../objectives/failures/failureTable.js";
import { meetsTarget } from "../../objectives/failures/judgeFailures.js";
import { findCoveringTarget } from "../../objectives/rtoRpoTargets.js";
import type { SurvivalResult, SurvivalRow, TableFault } from "../../results/survivalResult.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { listNetworkCuts, resolveClients } from "../design/partitionClients.js";
import type { DrilledFault } from "./drillFault.js";
import { refineFigure } from "./tabulateSurvival.js";

/** Finds the row of a run that counts a fault among its incidents. No run judges a double fault or a power cut by itself. */
function findCountingRow(
  scenario: Scenario,
  row: SurvivalRow,
  judged: readonly FailureTableRow[],
): FailureTableRow | undefined {
  const { fault, cause, experiment } = row;
  const { spec, objectives } = scenario;
  const { clients, target } = experiment?.faults[0] ?? {};
  const domain = spec.sites?.find(({ name }) => target === `zone:${name}`);
  const isNamed = RECOVERY_OBJECTIVES.some(
    (name) => findCoveringTarget(objectives[name], { cause, class: row.class })?.of,
  );
  const isCounted: Partial<Record<TableFault, unknown>> = {
    server: true,
    standby: true,
    site: true,
    witness: spec.quorum?.witness,
    storage: spec.storage?.head,
    domain: domain?.fails && (isNamed || !isSeparateSiteKind(domain.kind)),
  };
  // In the long run, the active server is also on the losing side of some partitions.
  const isCut =
    clients &&
    (listNetworkCuts(spec).some((cut) => clients === "majority" || resolveClients(scenario, cut) === clients) ||
      (clients === "majority" && spec.network?.nic));
  return isCounted[fault] || isCut
    ? judged.find((one) => one.cause === cause && (one.perYear === null) === (fault === "site"))
    : undefined;
}

/**
 * Spreads the verdict of a run on one cause over the faults of that cause. If the run passes, a fault that exceeds the target is
 * too rare among them to decide, and gets no verdict. If it does not, the worst fault carries that verdict.
 */
function spreadVerdict(
  faults: readonly DrilledFault[],
  counting: FailureTableRow,
  name: RecoveryObjectiveName,
): DrilledFault[] {
  const [figure, judged] = [FIGURE_BY_OBJECTIVE[name], counting[name]];
  if (!judged) return [...faults];
  const refined = faults.map((one) => refineFigure(one, figure, counting[figure]));
  const getValue = ({ row }: DrilledFault): number => row[figure] ?? Number.POSITIVE_INFINITY;
  const worst = maxBy(refined, getValue);
  return refined.map((one) => {
    const { row } = one;
    const isWithin = meetsTarget(row[figure], judged.target);
    // Neither an unknown figure nor a second writer gets a pass.
    const canPass = !row.unknown?.includes(figure) && row.outcome !== "split-brain";
    if (!canPass && judged.verdict === "met") return one;
    if (!isWithin && judged.verdict === "met")
      return { ...one, row: { ...row, wouldMiss: [...(row.wouldMiss ?? []), name] } };
    const verdict = isWithin && one !== worst ? "met" : judged.verdict;
    if (!canPass && verdict === "met") return one;
    // The run also counts what the drill of one fault does not, such as a server that comes back with an empty disk.
    const shown = isWithin && verdict === "missed" && { [figure]: counting[figure] };
    return {
      ...one,
      row: { ...row, ...shown, [name]: { ...judged, verdict }, verdict: findWorstRowVerdict([row.verdict, verdict]) },
    };
  });
}

/** Gives the faults of a table the verdicts of a run, and lists the run's failures that no fault stands for. */
export function applyVerdicts(
  scenario: Scenario,
  faults: readonly DrilledFault[],
  judged: readonly FailureTableRow[],
): Pick<SurvivalResult, "failureTable" | "otherFailures"> {
  const failureTable = faults.map(({ row }) => row);
  const groups = groupBy(faults, ({ row }) => findCountingRow(scenario, row, judged));
  for (const [counting, same] of groups) {
    if (!counting) continue;
    const spread = spreadVerdict(spreadVerdict(same, counting, "rto"), counting, "rpo");
    for (const [i, { row }] of spread.entries()) failureTable[faults.indexOf(same[i]!)] = row;
  }
  return {
    failureTable,
    otherFailures: judged.filter((row) => row.verdict && row.verdict !== "met" && !groups.has(row)),
  };
}
