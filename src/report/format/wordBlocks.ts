import type { Message } from "../../input/format/messages/message.js";
import { type Block, type Inline, toPlainText, toSpans } from "./document.js";

type Wording = (message: Message) => string;

/** Words each span for a reader without a terminal. */
export const wordInline = (inline: Inline, word: Wording): Inline =>
  toSpans(inline).map((span) => ({ text: word(span), ...(span.tone && { tone: span.tone }) }));

/** Words the messages in a block. A paragraph or an item of which nothing is left is dropped. */
export function wordBlock(block: Block, word: Wording): Block[] {
  const wordAll = (inlines: readonly Inline[]): Inline[] => inlines.map((inline) => wordInline(inline, word));
  const hasWords = (inline: Inline): boolean => toPlainText(inline).trim() !== "";
  switch (block.kind) {
    case "list":
      return [{ ...block, items: wordAll(block.items).filter(hasWords) }];
    case "table":
      return [{ ...block, rows: block.rows.map(wordAll) }];
    case "preformatted":
      return [block];
    default:
      return wordAll([block.text])
        .filter(hasWords)
        .map((text) => ({ ...block, text }));
  }
}
