import { sumBy } from "../../../kernel/collections.js";
import { estimateTextWidth, wrapToPixels } from "../style/textWidth.js";
import { CHART_COLORS } from "../style/theme.js";
import { type DiagramPoint, type DiagramShapes, SMALL_FONT_SIZE } from "../vegaLitePrimitives.js";
import type { Size } from "./layeredLayout.js";

/** A box of the picture of a system. */
export interface Card {
  /** own: a service that one runs. bought: a managed or external one. place: a site or pool. pill: users, or a choice. */
  readonly kind: "own" | "bought" | "place" | "pill";
  readonly lines: readonly CardLine[];
  /** The share of the downtime, which a bar shows. */
  readonly share?: number | undefined;
  /** True if it is among the largest causes of downtime. */
  readonly isMajor?: boolean;
  readonly isSinglePoint?: boolean;
}

export interface CardLine {
  readonly text: string;
  readonly role: keyof typeof TEXT_MARKS;
}

export interface PlacedCard extends Size {
  readonly card: Card;
  readonly corner: DiagramPoint;
}

const TEXT_MARKS = {
  name: { fontWeight: "bold" },
  figure: {},
  detail: { style: "soft" },
  met: { style: "success" },
  missed: { style: "alarm" },
} as const;

const CARD_MARKS = {
  own: { style: "card", cornerRadius: 4 },
  bought: { style: "place", strokeWidth: 1, cornerRadius: 4 },
  place: { style: "place", strokeWidth: 1, strokeDash: [5, 3], cornerRadius: 4 },
  pill: { style: "place", strokeWidth: 1, cornerRadius: 14 },
} as const;

const LINE_HEIGHT = 15;
const PADDING = 7;
const BAR_HEIGHT = 5;
/** A highlight covers the last line and the bar. */
const HIGHLIGHT_HEIGHT = LINE_HEIGHT + BAR_HEIGHT + PADDING + 1;
/** Text is wrapped at this width. */
const WRAP_WIDTH = 126;
/** A single word may be this wide before it is split. */
const MAX_WORD_WIDTH = 156;

const measureLine = ({ text, role }: CardLine): number => estimateTextWidth(text, SMALL_FONT_SIZE, role === "name");

function wrapLine({ text, role }: CardLine): CardLine[] {
  const width = role === "name" || role === "detail" ? WRAP_WIDTH : MAX_WORD_WIDTH;
  return wrapToPixels(text, width, SMALL_FONT_SIZE, role === "name", MAX_WORD_WIDTH).map((part) => ({
    text: part,
    role,
  }));
}

export function measureCard({ kind, lines, share }: Card): Size {
  const wrapped = lines.flatMap(wrapLine);
  return {
    width: Math.ceil(Math.max(kind === "pill" ? 0 : 60, ...wrapped.map(measureLine))) + 2 * PADDING + 4,
    height: sumBy(wrapped, () => LINE_HEIGHT) + 2 * PADDING - 3 + (share === undefined ? 0 : BAR_HEIGHT + 2),
  };
}

/** Returns the shapes of cards: boxes, text, the bars of their shares, and the marks of single points of failure. */
export function drawCards(cards: readonly PlacedCard[]): DiagramShapes[] {
  const toBox = ({ corner: [left, top], width, height }: PlacedCard) => ({
    left,
    top,
    right: left + width,
    bottom: top + height,
  });
  const labels = cards.flatMap(({ card, corner: [left, top], width, height }) => {
    // In a card that was stretched to fill its row, the share stays next to its bar.
    const slack = card.share === undefined ? 0 : height - measureCard(card).height;
    return card.lines.flatMap(wrapLine).map((line, i, all) => ({
      ...line,
      x: left + width / 2,
      y: top + PADDING - 1 + LINE_HEIGHT * (i + 0.5) + (i === all.length - 1 ? slack : 0),
    }));
  });
  const drawBars = (getFill: (share: number) => number) =>
    cards.flatMap((placed) => {
      const fill = placed.card.share === undefined ? 0 : Math.min(1, getFill(placed.card.share));
      const { left, bottom } = toBox(placed);
      const bar = { left: left + PADDING, top: bottom - PADDING - BAR_HEIGHT + 1, bottom: bottom - PADDING + 1 };
      return fill > 0 ? [{ ...bar, right: bar.left + fill * (placed.width - 2 * PADDING) }] : [];
    });
  const highlights = cards
    .filter(({ card }) => card.isMajor)
    .map(toBox)
    .map((box) => ({ ...box, top: Math.max(box.top, box.bottom - HIGHLIGHT_HEIGHT) }));
  const critical = cards.filter(({ card }) => card.isSinglePoint).map(toBox);
  const badges = critical.map(({ right, top }) => ({ x: right - 2, y: top + 1, text: "!" }));
  return [
    ...Object.entries(CARD_MARKS).map(([kind, mark]) => ({
      boxes: cards.filter(({ card }) => card.kind === kind).map(toBox),
      mark,
    })),
    { boxes: highlights, mark: { color: CHART_COLORS[1], opacity: 0.3 } },
    { boxes: drawBars(() => 1), mark: { style: "soft", opacity: 0.22 } },
    { boxes: drawBars((share) => share), mark: { color: CHART_COLORS[1] } },
    ...Object.entries(TEXT_MARKS).map(([role, mark]) => ({ labels: labels.filter((l) => l.role === role), mark })),
    { boxes: critical, mark: { style: "frame", strokeWidth: 1.5, cornerRadius: 4 } },
    { symbols: badges, mark: { style: "alarm", shape: "circle", size: 230 } },
    { labels: badges, mark: { style: "onAlarm", fontWeight: "bold" } },
  ];
}
