import { restoreMessages } from "../../input/format/messages/storedMessages.js";
import { formatNumber } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { YEAR } from "../../input/units/timeConstants.js";
import type { CapacityPlanResult } from "../../results/capacityResultSchema.js";
import type { PurchasePlan, PurchaseSize } from "../../results/purchaseSchema.js";
import { concludeCapacity, isQuotedPurchase, ROUNDING } from "../capacity/capacityConclusion.js";
import { describeGrowth, describeZoneLossOptions, LOAD_SHARING_EXPLANATIONS } from "../capacity/capacityText.js";
import { formatUtilization } from "../capacity/purchaseText.js";
import type { Inline, Section } from "../format/document.js";
import { table, verdictMark } from "../format/document.js";
import { markVerdict } from "../format/verdictBlocks.js";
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

function buildQuotesOrSizes(
  { spread, steps, capacityPerNode, zoneLoss, headroom, availability }: CapacityPlanResult,
  purchase: PurchasePlan,
): Section {
  if (purchase.quotes.length > 1) return buildBestQuotesTable(purchase);
  const fullNodes = steps[0]!.demand / capacityPerNode!;
  const countLeft = ({ hosts }: PurchaseSize): number => hosts - (zoneLoss ? Math.ceil(hosts / zoneLoss.zones) : 1);
  const isTooBusy = (size: PurchaseSize): boolean =>
    spread === "shared" &&
    size.hosts < purchase.hosts &&
    fullNodes / countLeft(size) > (headroom?.maxUtilization ?? 1) * ROUNDING;
  const formatBusy = (size: PurchaseSize): Inline =>
    countLeft(size) <= 0
      ? "–"
      : [...(isTooBusy(size) ? [verdictMark(false), " "] : []), formatUtilization(fullNodes / countLeft(size))];
  const formatVerdict = (size: PurchaseSize): Inline => {
    const isDownTooLong = size.meetsTarget === false && size.downtimePerYear > (1 - availability) * YEAR;
    const missed = flattenAndDropFalsy(isTooBusy(size) && "headroom", isDownTooLong && "downtime");
    if (missed.length > 0) return [verdictMark(false), ` ${missed.join(", ")}`];
    return size.meetsTarget === false
      ? [markVerdict("undecided"), " downtime uncertain"]
      : verdictMark(size.meetsTarget);
  };
  return buildNearbySizesTable(
    purchase,
    "Nodes",
    [spread === "shared" && [`Busy, ${zoneLoss ? "a zone" : "a node"} down`, formatBusy]],
    formatVerdict,
  );
}
