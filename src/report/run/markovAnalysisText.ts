import type { MarkovSensitivityAnalysis, RunResult } from "../../results/runResult.js";
import { alignColumns, type TerminalColors, wrapText } from "../format/textLayout.js";

/** The maximum number of elasticities shown. The rest barely matter. */
const MAX_ROWS = 8;
/** Elasticities below this are omitted. */
const MIN_ELASTICITY = 0.005;
const BAR_WIDTH = 20;

/**
 * Formats the analysis of a solved Markov chain: the sensitivity of the downtime, the Birnbaum importance of
 * components, and the minimal cut sets.
 */
export function formatSensitivityAndCutSets(
  {
    insight,
    perService: { services },
  }: { insight: MarkovSensitivityAnalysis | null; perService: Pick<RunResult["perService"], "services"> },
  paint: TerminalColors,
  width: number,
): string[] {
  if (!insight) return [];
  return [...sensitivityLines(insight, services, paint, width), ...faultLines(insight, services, paint, width)];
}

function sensitivityLines(
  { sensitivity, importance }: MarkovSensitivityAnalysis,
  services: number,
  paint: TerminalColors,
  width: number,
): string[] {
  const shown = sensitivity.filter(({ elasticity }) => Math.abs(elasticity) >= MIN_ELASTICITY).slice(0, MAX_ROWS);
  if (shown.length === 0) return [];
  const rows = shown.map(({ parameter, elasticity }) => [parameter, formatSigned(elasticity), formatBar(elasticity)]);
  const components = importance.filter(({ fault }) => fault === null);
  const ranking = components
    .toSorted((a, b) => b.birnbaum - a.birnbaum)
    .slice(0, MAX_ROWS)
    .map(({ component, birnbaum }) => `while one ${component} has failed, ${formatPercent(birnbaum)}`);
  return [
    paint.bold(`What moves the downtime${services > 1 ? " of a service" : ""}`) +
      paint.dim("  per cent of downtime for one per cent more of each"),
    ...alignColumns(rows),
    ...(ranking.length > 0
      ? wrapText(`  down so much more of the time: ${ranking.join("; ")} (Birnbaum importance)`, width, 4)
      : []),
    "",
  ];
}

function faultLines(
  { cutSets }: MarkovSensitivityAnalysis,
  services: number,
  paint: TerminalColors,
  width: number,
): string[] {
  const select = (matches: (faults: readonly string[], outage: string) => boolean) =>
    cutSets.filter(({ faults, outage }) => matches(faults, outage)).map(({ faults }) => formatCutSet(faults));
  const lists: [string, string[]][] = [
    ["one fault, until repaired or restarted", select((faults, outage) => faults.length === 1 && outage === "lasting")],
    ["one fault, until taken over", select((_, outage) => outage === "gap")],
    ["two faults, until repaired", select((faults) => faults.length === 2)],
  ];
  const what = services > 1 ? "What takes a service down" : "What takes the service down";
  return [
    paint.bold(what),
    ...lists.flatMap(([title, sets]) =>
      wrapText(`  ${title}: ${sets.length > 0 ? sets.join(", ") : "none"}`, width, 4),
    ),
  ];
}

/** Formats a cut set, such as "2 × hardware" or "hardware + os". */
function formatCutSet(faults: readonly string[]): string {
  const [first, second] = faults;
  if (second === undefined) return `${first}`;
  return first === second ? `2 × ${first}` : `${first} + ${second}`;
}

function formatSigned(elasticity: number): string {
  return `${elasticity < 0 ? "−" : "+"}${Math.abs(elasticity).toFixed(2)}`;
}

function formatBar(elasticity: number): string {
  return "█".repeat(Math.min(2 * BAR_WIDTH, Math.round(Math.abs(elasticity) * BAR_WIDTH)));
}

function formatPercent(share: number): string {
  return `${Number((share * 100).toPrecision(2))} %`;
}
