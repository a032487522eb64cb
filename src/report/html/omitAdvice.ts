// The reader of a report has nothing to enter, so its printed part has no advice on that. The appendices for engineers
// keep every message as a terminal shows it.

import { wordMessage } from "../../input/format/messages/wordMessage.js";
import type { Inline } from "../format/document.js";
import { wordBlock, wordInline } from "../format/wordBlocks.js";
import type { ReportBlock } from "./reportDocument.js";

export const omitInlineAdvice = (inline: Inline): Inline => wordInline(inline, wordMessage);

export const omitAdvice = (blocks: readonly ReportBlock[]): ReportBlock[] =>
  blocks.flatMap((block): ReportBlock[] => {
    switch (block.kind) {
      case "headline":
      case "heading":
      case "paragraph":
      case "list":
      case "table":
        return wordBlock(block, wordMessage);
      case "columns":
        return [{ ...block, columns: block.columns.map(omitAdvice) }];
      default:
        return [block];
    }
  });
