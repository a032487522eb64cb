import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { findUtilizationAfterLoss } from "../../planner/sizing/capacity/judgeHeadroom.js";
import type { CapacityPlanResult } from "../../results/capacityResultSchema.js";
import type { PurchaseSize } from "../../results/purchaseSchema.js";
import { type Inline, type Span, verdictMark } from "../format/document.js";
import { markVerdict } from "../format/verdictBlocks.js";
import { formatUtilization } from "./purchaseText.js";

/** The cells that say why a size for a load is enough or not. Every table of sizes takes them from here. */
interface SizeCells {
  /** How busy the other nodes are after the loss of a node or, if the plan requires it, of a zone. */
  formatBusy(size: PurchaseSize): Inline;
  /** Returns a mark, and the reasons for any mark other than a pass. */
  judge(size: PurchaseSize): { readonly mark: Span; readonly reasons: readonly string[] };
}

/** Creates the cells for the sizes of a purchase. A size passes only if it has both the headroom and the availability. */
export function createSizeCells(result: CapacityPlanResult): SizeCells {
  return {
    formatBusy(size) {
      const utilization = findUtilizationAfterLoss(result, size);
      if (!Number.isFinite(utilization)) return "–";
      return [...(size.lacksHeadroom ? [verdictMark(false), " "] : []), formatUtilization(utilization)];
    },
    judge(size) {
      const isDownTooLong = size.meetsTarget === false && size.verdict !== "undecided";
      const reasons = flattenAndDropFalsy(size.lacksHeadroom && "headroom", isDownTooLong && "downtime");
      if (reasons.length > 0) return { mark: verdictMark(false), reasons };
      return size.meetsTarget === false
        ? { mark: markVerdict("undecided"), reasons: ["downtime uncertain"] }
        : { mark: verdictMark(size.meetsTarget), reasons };
    },
  };
}
