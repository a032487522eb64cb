import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import type { CapacityPlanResult } from "../../results/capacityResultSchema.js";
import type { PurchasePlan, PurchaseSize } from "../../results/purchaseSchema.js";
import { type Inline, type Span, verdictMark } from "../format/document.js";
import { markVerdict } from "../format/verdictBlocks.js";
import { ROUNDING } from "./capacityConclusion.js";
import { formatUtilization } from "./purchaseText.js";

/** The cells that say why a size for a load is enough or not. Every table of sizes takes them from here. */
interface SizeCells {
  /** How busy the other nodes are after the loss of a node or, if the plan requires it, of a zone. */
  formatBusy(size: PurchaseSize): Inline;
  /** Returns a mark, and the reasons for any mark other than a pass. */
  judge(size: PurchaseSize): { readonly mark: Span; readonly reasons: readonly string[] };
}

/** Creates the cells for the sizes of a purchase. A size passes only if it has both the headroom and the availability. */
export function createSizeCells(
  { spread, steps, capacityPerNode, zoneLoss, headroom }: CapacityPlanResult,
  purchase: PurchasePlan,
): SizeCells {
  const fullNodes = steps[0]!.demand / capacityPerNode!;
  const countLeft = ({ hosts }: PurchaseSize): number => hosts - (zoneLoss ? Math.ceil(hosts / zoneLoss.zones) : 1);
  const isTooBusy = (size: PurchaseSize): boolean =>
    spread === "shared" &&
    size.hosts < purchase.hosts &&
    fullNodes / countLeft(size) > (headroom?.maxUtilization ?? 1) * ROUNDING;
  return {
    formatBusy: (size) =>
      countLeft(size) <= 0
        ? "–"
        : [...(isTooBusy(size) ? [verdictMark(false), " "] : []), formatUtilization(fullNodes / countLeft(size))],
    judge(size) {
      const isDownTooLong = size.meetsTarget === false && size.verdict !== "undecided";
      const reasons = flattenAndDropFalsy(isTooBusy(size) && "headroom", isDownTooLong && "downtime");
      if (reasons.length > 0) return { mark: verdictMark(false), reasons };
      return size.meetsTarget === false
        ? { mark: markVerdict("undecided"), reasons: ["downtime uncertain"] }
        : { mark: verdictMark(size.meetsTarget), reasons };
    },
  };
}
