import { restoreMessages } from "../../input/format/messages/storedMessages.js";
import { formatNumber } from "../../input/format/numbers.js";
import { formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import type { CapacityPlanResult } from "../../results/capacityResultSchema.js";
import type { PurchasePlan } from "../../results/purchaseSchema.js";
import { concludeCapacity, isQuotedPurchase } from "../capacity/capacityConclusion.js";
import { describeGrowth, describeZoneLossOptions, LOAD_SHARING_EXPLANATIONS } from "../capacity/capacityText.js";
import { createSizeCells } from "../capacity/sizeCells.js";
import type { Section } from "../format/document.js";
import { table } from "../format/document.js";
import { type Answer, createAnswerFormatter, essential, optional } from "./answer.js";
import { buildCausesTable, describeWiderScope, findAvailabilityTarget } from "./downtimeByScope.js";
import { buildBestQuotesTable, buildNearbySizesTable } from "./purchaseParts.js";
import { listTargetRows } from "./targetRows.js";
import { listWarningCaveats } from "./warningCaveats.js";

/** Builds the answer of `capacity` for a load. */
export function buildCapacityAnswer(result: CapacityPlanResult): Answer {
  const { assessment, purchase, outOfReach, spread, capacityPerNode, zoneLoss, warnings = [] } = result;
  const sizes = purchase && !outOfReach ? buildQuotesOrSizes(result, purchase) : [];
  const isSimulated = result.solver === "monte-carlo" || result.solver === "rare-event";
  const others = assessment.targets.filter((target) => target !== findAvailabilityTarget(assessment));
  return {
    conclusion: concludeCapacity(result),
    tables: [
      sizes.length > 0 ? sizes : [buildCausesTable(assessment, "server failures")],
      [table(listTargetRows(others))],
    ],
    caveats: [
      ...essential(describeGrowth(result)),
      ...describeWiderScope(assessment).filter(({ isEssential }) => isEssential),
      ...essential(contrastWithPlan(result)),
      ...listWarningCaveats(warnings),
      ...essential(
        restoreMessages(
          result,
          result.notes.filter((note) => !warnings.some(({ text }) => text === note)),
        ),
      ),
      ...essential(zoneLoss?.launches ? describeZoneLossOptions(zoneLoss, result)[0] : undefined),
      ...optional(
        capacityPerNode !== undefined &&
          `This holds if a node really serves ${formatNumber(capacityPerNode, 4)}/s. ${isQuotedPurchase(purchase) ? "Failure rates" : "Prices and failure rates"} are typical values${isSimulated ? ", and downtime is simulated" : ""}.`,
        LOAD_SHARING_EXPLANATIONS[spread],
        result.growth === 0 && "The load is assumed not to grow.",
      ),
    ],
  };
}

export const formatCapacityAnswer = createAnswerFormatter(buildCapacityAnswer);

const contrastWithPlan = ({ nodesWithoutSpare: nodes }: CapacityPlanResult): string | false =>
  nodes !== undefined &&
  `plan may take ${formatCountWithNoun(nodes, "node")}: it requires no spare, and counts no patching.`;

function buildQuotesOrSizes(result: CapacityPlanResult, purchase: PurchasePlan): Section {
  if (purchase.quotes.length > 1) return buildBestQuotesTable(purchase);
  const { formatBusy, judge } = createSizeCells(result);
  return buildNearbySizesTable(
    purchase,
    "Nodes",
    [result.spread === "shared" && [`Busy, ${result.zoneLoss ? "a zone" : "a node"} down`, formatBusy]],
    (size) => {
      const { mark, reasons } = judge(size);
      return reasons.length > 0 ? [mark, ` ${reasons.join(", ")}`] : mark;
    },
  );
}
