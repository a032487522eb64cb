import { sum } from "../../input/format/numbers.js";
import { formatDuration } from "../../input/units/duration.js";
import { YEAR } from "../../input/units/time.js";
import { sumBy } from "../../kernel/collections.js";
import { nameOf } from "../../planner/candidates/names.js";
import type { Growing, PlanResult, Purchase } from "../../results/plan.js";
import { columns, listed, paintOf, type Style, wrapped } from "../format/layout.js";
import { formatSafeguards } from "./safeguardsText.js";

/** Returns the date that is this many seconds from now. */
type DateAfter = (seconds: number) => string;

/**
 * Formats what to buy for the recommendation and when: the initial purchases, their renewals, and more nodes as demand
 * grows.
 */
export function purchasesText(
  { recommendation, currency, notes }: PlanResult,
  style: Style,
  dateAfter?: DateAfter,
): string {
  if (!recommendation)
    return "Nothing to buy: nothing considered does what is asked (hasim plan without --buy says why).\n";
  const paint = paintOf(style);
  const { purchases, candidate, growing, takesForGranted } = recommendation;
  const nodes = growing?.steps ?? [];
  /** The fraction of the per-node items that is needed by a given time. */
  const until = (seconds: number) =>
    (nodes.findLast(({ after }) => after <= seconds)?.nodes ?? 1) / (nodes.at(-1)?.nodes ?? 1);
  const rows = purchases.map((one) => [
    one.what,
    `${one.quantity}`,
    sum(one.each, currency),
    total(one, currency),
    due(one, one.perNode ? Math.round(one.quantity * until(0)) : one.quantity),
  ]);
  const first = sumBy(purchases, ({ quantity, each, perNode }) => quantity * each * (perNode ? until(YEAR) : 1));
  const yearly = sumBy(purchases, ({ quantity, each, every }) => (quantity * each * YEAR) / every);
  const closing = `${sum(first, currency)} in the first year; ${sum(yearly, currency)} a year over the lives of what is bought.`;
  return [
    ...wrapped(`To buy for ${nameOf(candidate)}`, style.width, 2).map((line) => paint.bold(line)),
    ...formatSafeguards(recommendation.safeguards).flatMap((line) => wrapped(line, style.width, 2)),
    ...columns([["", "how many", "each", "together", "when"], ...rows]),
    ...wrapped(closing, style.width),
    ...(growing
      ? ["", paint.bold("When nodes have to be there"), ...growingText(growing, currency, style, dateAfter)]
      : []),
    ...listed([...takesForGranted.map((what) => `it takes for granted: ${what}`), ...notes], style.width),
    "",
  ].join("\n");
}

const total = ({ quantity, each }: Purchase, currency: string): string => sum(quantity * each, currency);

/**
 * Formats when an item is due.
 * @param now the quantity needed at first.
 */
function due({ every, quantity }: Purchase, now: number): string {
  const first = now < quantity ? `${now} now, ${quantity - now} with further nodes` : every === YEAR ? "" : "now";
  const again = every === YEAR ? "every year" : `again every ${formatDuration(every)}`;
  return first === "" ? again : `${first}; ${again}`;
}

/** The most steps shown. A longer table shows its first rows and its last. */
const MOST = 15;

/** Returns a row per step: when, how many nodes, and how many more than before. */
export const growingRows = (steps: Growing["steps"], dateAfter?: DateAfter): string[][] =>
  steps.map(({ after, nodes }, i) => [
    i === 0 ? "now" : dateAfter ? `by ${dateAfter(after)}` : `in ${formatDuration(after)}`,
    `${nodes}`,
    i === 0 ? "" : `${nodes - steps[i - 1]!.nodes} more`,
  ]);

function growingText(
  { steps, horizon, asNeeded, atOnce }: Growing,
  currency: string,
  { width }: Style,
  dateAfter?: DateAfter,
): string[] {
  const rows = growingRows(steps, dateAfter);
  const left = rows.length - MOST;
  const shown = left > 0 ? [...rows.slice(0, MOST - 1), rows.at(-1)!] : rows;
  const money = `${sum(asNeeded, currency)} over ${formatDuration(horizon)} when each is bought as it is needed; ${sum(atOnce, currency)} when all are bought at once.`;
  return [
    ...columns(shown),
    ...(left > 0 ? [`  (${left + 1} steps between are in --json)`] : []),
    ...wrapped(money, width),
  ];
}
