// The table of `drill --fault all`, in the form of the picture that compares designs.

import { toText } from "../../input/format/messages/message.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { RECOVERY_OBJECTIVES } from "../../objectives/failures/failureRow.js";
import type { SurvivalResult } from "../../results/survivalResult.js";
import { buildSurvivalAnswer } from "../answer/survivalAnswer.js";
import type { SurvivalCell, SurvivalGrid } from "../comparison/survivalGrid.js";
import { describeFaultEffect } from "../comparison/survivalGrid.js";
import { describePercentile } from "../format/recoveryPhrases.js";
import { markVerdict } from "../format/verdictBlocks.js";
import type { FaultEffect } from "./survivalLabels.js";

type Cell = Omit<SurvivalCell, "row">;

const VERDICT_TONES = { met: "good", missed: "bad", inconclusive: "doubt" } as const;

/** With targets, the tint shows the verdict and not the outcome: a failover may miss the RTO, and a stop may meet it. */
function toJudgedCell(row: FaultEffect): Cell {
  const mark = (verdict: FaultEffect["verdict"] | undefined, text: string): string =>
    verdict ? `${markVerdict(verdict).text} ${text}` : text;
  const { outcome, figures } = describeFaultEffect(row);
  const unmet = RECOVERY_OBJECTIVES.flatMap((name) => {
    const verdict = row[name]?.verdict ?? "met";
    return verdict === "met" ? [] : `${name.toUpperCase()} ${verdict}`;
  });
  return {
    outcome: mark(row.verdict, unmet.length > 0 ? `${outcome}: ${unmet.join(", ")}` : outcome),
    figures,
    tone: row.verdict ? VERDICT_TONES[row.verdict] : "idle",
  };
}

/** Lays out every row of the table, under the conclusion of its answer. */
export function buildFaultTableGrid(result: SurvivalResult): SurvivalGrid<Cell> {
  const { verdict, conclusion, title } = buildSurvivalAnswer(result);
  const [finding = "", ...others] = conclusion.map(toText);
  const toCell = verdict ? toJudgedCell : describeFaultEffect;
  const { failureTable, nodes, architecture, setup } = result;
  return {
    finding: `${verdict ? `${verdict.text}: ` : ""}${finding.replace(/\.$/, "")}`,
    note: flattenAndDropFalsy(
      describePercentile(failureTable[0]!.share),
      "A stop lasts until the repair.",
      verdict && "Gray rows are not judged.",
    ).join(" "),
    footnote: [...others, ...setup].join(" "),
    names: [title ?? (nodes === 1 ? "One server" : `${nodes}-node ${architecture}`)],
    rows: failureTable.flatMap((row) => [
      { label: row.name, cells: [toCell(row)] },
      ...(row.otherLayouts ?? []).map((other) => ({ label: `… ${other.layout.name}`, cells: [toCell(other)] })),
    ]),
  };
}
