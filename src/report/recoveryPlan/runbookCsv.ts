import { formatRoughDuration } from "../../input/units/duration.js";
import { HOUR } from "../../input/units/timeConstants.js";
import type { SiteRecovery } from "../../results/recoveryPlanResultSchema.js";
import { formatCsv } from "../csv.js";
import { covers, listRunbooks } from "./recoveryWords.js";

const FIRST_COLUMNS = [
  "order",
  "tier",
  "name",
  "count",
  "strategy",
  "gigabytes",
  "isSizeAssumed",
  "startHours",
  "restoredHours",
  "endHours",
];

/** The columns that follow depend on the plan. */
export const RUNBOOK_CSV_HEADER_START: string = FIRST_COLUMNS.join();

/**
 * Formats the runbook as CSV: each system with its mean times after the event, in hours and in words. A column names the event, if ransomware is one.
 * The most urgent tier comes first. `priority` numbers the rows of an event, and `order` counts them as work on them begins.
 */
export function formatRunbookCsv(plan: SiteRecovery): string {
  const ifNamed = (cell: string): string[] => (covers(plan, "ransomware") ? [cell] : []);
  const strategies = new Map(plan.tiers.map(({ name, strategy }) => [name, strategy]));
  const hours = (seconds: number): number => Number((seconds / HOUR).toFixed(3));
  return formatCsv([
    [...FIRST_COLUMNS, ...ifNamed("event"), "begins", "back", "priority"],
    ...listRunbooks(plan).flatMap(({ event, runbook }) =>
      runbook.map(({ order, tier, name, count, bytes, isSizeAssumed, start, loaded, end }, i) => [
        ...[
          order,
          tier,
          name,
          count,
          event === "site" ? strategies.get(tier)! : "restore",
          Number((bytes / 1e9).toFixed(3)),
          `${isSizeAssumed}`,
        ],
        ...[hours(start), loaded === null ? null : hours(loaded), hours(end)],
        ...ifNamed(event),
        formatRoughDuration(start),
        formatRoughDuration(end),
        i + 1,
      ]),
    ),
  ]);
}
