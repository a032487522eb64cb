import { formatInteger, formatLinkSpeed, formatMoneyAmount, formatNumber } from "../../input/format/numbers.js";
import { formatDuration, formatRoughDuration } from "../../input/units/duration.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { sumBy } from "../../kernel/collections.js";
import { describeCandidate } from "../../planner/designs/candidateNames.js";
import type { BillOfMaterialsItem, PlanResult } from "../../results/planResultSchema.js";
import { type Block, headline, list, paragraph, type Section, titledSection } from "../format/document.js";
import { capitalize } from "../format/labels.js";
import { renderDocument, type TerminalStyle } from "../format/renderDocument.js";
import { buildColumnTable } from "../format/tableColumns.js";
import { describeNoOption } from "./decision.js";
import { buildAbridgedStepTable } from "./growthSteps.js";
import { computeAnnualInfrastructureCost, computeFirstYearCost, countToBuy, formatPurchaseLabel } from "./planCosts.js";
import { describeSafeguardsAndPractices } from "./safeguardsText.js";

/** Returns the date that is this many seconds from now. */
type DateAfter = (seconds: number) => string;
type Recommendation = NonNullable<PlanResult["recommendation"]>;

/**
 * Formats what to buy for the recommendation and when: the initial purchases, their renewals, and more nodes as demand
 * grows.
 */
export function formatBillOfMaterials(plan: PlanResult, style: TerminalStyle, dateAfter?: DateAfter): string {
  const { recommendation, currency, notes } = plan;
  if (!recommendation) {
    const advice = paragraph("There is nothing to buy. Run hasim plan without --buy to see why.");
    return renderDocument([[headline(describeNoOption(plan)), advice]], style);
  }
  const [first, annual] = [computeFirstYearCost(recommendation), computeAnnualInfrastructureCost(recommendation)].map(
    (amount) => formatMoneyAmount(amount, currency),
  );
  const cost =
    first === annual
      ? `Cost: ${annual}/year.`
      : `Cost: ${first} in the first year, or ${annual}/year with hardware spread over its lifetime.`;
  return renderDocument(
    [
      [
        headline(`Bill of materials for ${describeCandidate({ ...recommendation.candidate, practices: [] })}.`),
        ...[cost, ...describeSafeguardsAndPractices(recommendation)].map((text) => paragraph(text, { hang: 2 })),
      ],
      [buildPurchaseTable(recommendation, currency)],
      buildPurchaseScheduleSection(recommendation, currency, dateAfter),
      titledSection("The recommendation assumes", list(recommendation.takesForGranted)),
      titledSection("Notes", list(notes)),
    ],
    style,
  );
}

/** Builds the table of everything to buy, with its price and when it is due. */
export function buildPurchaseTable(recommendation: Recommendation, currency: string): Block {
  const count = (item: BillOfMaterialsItem): number => countToBuy(recommendation, item, Number.POSITIVE_INFINITY);
  const speed = recommendation.disasterRecovery?.link?.bitsPerSecond;
  const describeLink = (item: string): string | undefined =>
    speed && /^site(Backup)?Line/.test(item) ? `${formatLinkSpeed(speed)}, priced in units of 1 Gbit/s` : undefined;
  return buildColumnTable(recommendation.purchases, [
    [
      "Item",
      ({ item, size = describeLink(item), owned }) =>
        `${capitalize(formatPurchaseLabel(item))}${size ? ` (${size})` : ""}${owned ? ` (besides your ${formatInteger(owned)})` : ""}`,
    ],
    ["Quantity", (item) => (Number.isInteger(count(item)) ? formatInteger : formatNumber)(count(item))],
    ["Unit price", ({ unitPrice }) => formatMoneyAmount(unitPrice, currency)],
    ["Total", (item) => formatMoneyAmount(count(item) * item.unitPrice, currency)],
    ["When", (item) => formatDueDates(item, count(item), countToBuy(recommendation, item, 0))],
  ]);
}

/** Formats when an item is due, given how many must be bought in all and at first. */
function formatDueDates({ every, perNode }: BillOfMaterialsItem, total: number, atFirst: number): string {
  const now = perNode ? Math.round(atFirst) : total;
  const renewal = every === YEAR ? "yearly" : `then every ${formatDuration(every)}`;
  if (total === 0) return `replace every ${formatDuration(every)}`;
  if (now < total) return `${now} now and ${total - now} as demand grows, ${renewal}`;
  return every === YEAR ? renewal : `now, ${renewal}`;
}

/** Builds the schedule on which nodes are added as demand grows; empty if it does not grow. */
export function buildPurchaseScheduleSection(
  { growing: schedule, purchases }: Recommendation,
  currency: string,
  dateAfter?: DateAfter,
): Section {
  if (!schedule) return [];
  const { steps, horizon, asNeeded, atOnce } = schedule;
  const owned = sumBy(purchases, (item) => item.owned ?? 0);
  const rows = steps.map(({ after, nodes }, i) => [
    i === 0 ? "now" : dateAfter ? `by ${dateAfter(after)}` : `in ${formatRoughDuration(after)}`,
    formatInteger(nodes),
    formatInteger(Math.max(0, nodes - Math.max(owned, steps[i - 1]?.nodes ?? 0))),
  ]);
  const [gradual, upFront] = [asNeeded, atOnce].map((amount) => formatMoneyAmount(amount, currency));
  return titledSection(
    "When to add nodes",
    ...buildAbridgedStepTable([["When", "Nodes", "To buy"], ...rows]),
    paragraph(
      `Over ${formatDuration(horizon)}, adding nodes as needed costs ${gradual}. Buying them all now costs ${upFront}.`,
      { indent: 2 },
    ),
  );
}
