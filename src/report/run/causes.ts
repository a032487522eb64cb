import { duration } from "../../input/format/numbers.js";
import { phrase } from "../../input/format/said.js";
import type { Estimate, Result } from "../../results/result.js";
import { columns, type Paint } from "../format/layout.js";

/** A cause of downtime, with its downtime in seconds per year and its share of the total. */
export interface CauseShare {
  /** The display name, such as "manual recovery". */
  readonly name: string;
  readonly downtime: Estimate;
  readonly share: number;
}

/** Formats a share as a whole percentage. A share below 1 is never rounded up to 100%. */
export function wholePercent(share: number): string {
  const whole = Math.round(share * 100);
  if (share >= 1) return "100 %";
  if (whole >= 100) return ">99 %";
  return whole < 1 ? "<1 %" : `${whole} %`;
}

/** Lists the causes that have downtime, largest first, with ties ordered by name. */
export function causeShares(causes: Readonly<Record<string, Estimate>>): CauseShare[] {
  const sizes = Object.entries(causes).map(([name, downtime]) => ({ name, downtime, size: downtime.mean ?? 0 }));
  const whole = sizes.reduce((sum, { size }) => sum + size, 0);
  return sizes
    .filter(({ size }) => size > 0)
    .sort((a, b) => b.size - a.size || (a.name < b.name ? -1 : 1))
    .map(({ name, downtime, size }) => ({ name: phrase(name), downtime, share: size / whole }));
}

/** Causes below this share of the downtime are merged into one line. */
const FOLDED = 0.01;
const BAR = 20;

/** Formats the causes of downtime, largest first, by recovery phase and by initiating fault. */
export function causesText({ downtimeByPhase, downtimeByOrigin }: Result, paint: Paint): string[] {
  const phases = causeShares(downtimeByPhase);
  const origins = causeShares(downtimeByOrigin);
  if (phases.length === 0 && origins.length === 0) return [];
  return [
    paint.bold("Causes of downtime"),
    ...columns([...causeRows("while in", phases), ...causeRows("begun by", origins)]),
  ];
}

function causeRows(title: string, causes: readonly CauseShare[]): string[][] {
  const small = causes.filter(({ share }) => share < FOLDED);
  const shown = small.length > 1 ? causes.filter(({ share }) => share >= FOLDED) : causes;
  const rows = shown.map(({ name, downtime, share }) => [
    name,
    percent(share),
    bar(share),
    duration(downtime, "/year"),
  ]);
  const rest = small.reduce((sum, { share }) => sum + share, 0);
  if (small.length > 1) rows.push([`${small.length} others`, percent(rest), bar(rest), ""]);
  return rows.map((row, i) => [i === 0 ? title : "", ...row]);
}

const percent = (share: number): string => (share >= 1 ? "all" : wholePercent(share).padStart(5));

function bar(share: number): string {
  return "█".repeat(Math.round(share * BAR)).padEnd(BAR);
}
