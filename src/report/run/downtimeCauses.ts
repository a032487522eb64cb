import { formatDurationEstimate } from "../../input/format/estimates.js";
import { camelCaseToWords } from "../../input/format/wordingHelpers.js";
import type { Estimate, RunResult } from "../../results/runResult.js";
import { alignColumns, type TerminalColors } from "../format/textLayout.js";

/** A cause of downtime, with its downtime in seconds per year and its share of the total. */
export interface DowntimeCauseShare {
  /** The display name, such as "manual recovery". */
  readonly name: string;
  readonly downtime: Estimate;
  readonly share: number;
}

/** Formats a share as a whole percentage. A share below 1 is never rounded up to 100%. */
export function formatWholePercent(share: number): string {
  const rounded = Math.round(share * 100);
  if (share >= 1) return "100 %";
  if (rounded >= 100) return ">99 %";
  return rounded < 1 ? "<1 %" : `${rounded} %`;
}

/** Lists the causes that have downtime, largest first, with ties ordered by name. */
export function listDowntimeCauseShares(causes: Readonly<Record<string, Estimate>>): DowntimeCauseShare[] {
  const sizes = Object.entries(causes).map(([name, downtime]) => ({ name, downtime, size: downtime.mean ?? 0 }));
  const total = sizes.reduce((sum, { size }) => sum + size, 0);
  return sizes
    .filter(({ size }) => size > 0)
    .sort((a, b) => b.size - a.size || (a.name < b.name ? -1 : 1))
    .map(({ name, downtime, size }) => ({ name: camelCaseToWords(name), downtime, share: size / total }));
}

/** Causes below this share of the downtime are merged into one line. */
const MIN_LISTED_SHARE = 0.01;
const BAR_WIDTH = 20;

/** Formats the causes of downtime, largest first, by recovery phase and by initiating fault. */
export function formatDowntimeCauses(
  { downtimeByPhase, downtimeByOrigin }: RunResult,
  paint: TerminalColors,
): string[] {
  const phases = listDowntimeCauseShares(downtimeByPhase);
  const origins = listDowntimeCauseShares(downtimeByOrigin);
  if (phases.length === 0 && origins.length === 0) return [];
  return [
    paint.bold("Causes of downtime"),
    ...alignColumns([...causeRows("while in", phases), ...causeRows("begun by", origins)]),
  ];
}

function causeRows(title: string, causes: readonly DowntimeCauseShare[]): string[][] {
  const small = causes.filter(({ share }) => share < MIN_LISTED_SHARE);
  const shown = small.length > 1 ? causes.filter(({ share }) => share >= MIN_LISTED_SHARE) : causes;
  const rows = shown.map(({ name, downtime, share }) => [
    name,
    formatShareCell(share),
    formatBar(share),
    formatDurationEstimate(downtime, "/year"),
  ]);
  const rest = small.reduce((sum, { share }) => sum + share, 0);
  if (small.length > 1) rows.push([`${small.length} others`, formatShareCell(rest), formatBar(rest), ""]);
  return rows.map((row, i) => [i === 0 ? title : "", ...row]);
}

const formatShareCell = (share: number): string => (share >= 1 ? "all" : formatWholePercent(share).padStart(5));

function formatBar(share: number): string {
  return "█".repeat(Math.round(share * BAR_WIDTH)).padEnd(BAR_WIDTH);
}
