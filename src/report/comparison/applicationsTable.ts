// The services that have targets or a downtime cost of their own, across the rows of a comparison or sweep.

import { collectDistinctTexts, getOverallVerdict, type NamedRunResult } from "../../results/namedRunResults.js";
import { type Inline, paragraph, type Section, titledSection } from "../format/document.js";
import { POINT_FORMATTERS } from "../format/metricRows.js";
import { buildColumnTable, type TableColumn } from "../format/tableColumns.js";
import { markVerdict } from "../format/verdictBlocks.js";
import { isPortfolio, listAssessedServices } from "../stack/servicesTable.js";

/**
 * Builds the table of each such service's downtime and verdict, with a row per design. It is empty if there are none.
 * @param labels the columns that name a row.
 */
export function buildApplicationsSection(
  rows: readonly NamedRunResult[],
  labels: readonly TableColumn<NamedRunResult>[],
  max = Number.POSITIVE_INFINITY,
): Section {
  const stacks = rows.filter(({ services }) => services);
  const names = collectDistinctTexts(stacks, ({ source }) =>
    "services" in source ? listAssessedServices(source).map(([name]) => name) : [],
  );
  if (names.length === 0) return [];
  const isEverMissed = (name: string) => stacks.some((row) => !["met", "none"].includes(getVerdict(row, name)));
  const shown =
    names.length <= max
      ? names
      : [...names.filter(isEverMissed), ...names.filter((name) => !isEverMissed(name))].slice(0, max);
  return titledSection(
    "Downtime/year of each service, with its dependencies",
    buildColumnTable(stacks, [
      ...labels,
      ...shown.map((name) => [name, (row: NamedRunResult) => formatCell(row, name)] as const),
    ]),
    ...(names.length > max ? [paragraph(`and ${names.length - max} more services`, { indent: 2 })] : []),
  );
}

const getVerdict = ({ objectives }: NamedRunResult, name: string) =>
  getOverallVerdict({ objectives: objectives.filter(({ service }) => service === name) });

function formatCell(row: NamedRunResult, name: string): Inline {
  if (!Object.hasOwn(row.services!, name)) return "–";
  const downtime = POINT_FORMATTERS.seconds(row.services![name]!.downtimePerYear);
  const verdict = getVerdict(row, name);
  return verdict === "none" ? downtime : [markVerdict(verdict), ` ${downtime}`];
}

/** Checks whether a row is a set of separate applications, of which nobody needs all at once. */
export const isPortfolioRow = ({ source }: NamedRunResult): boolean => "services" in source && isPortfolio(source);

/** Says what the downtime of a portfolio is, if any of the rows is one. */
export const describePortfolioDowntime = (rows: readonly NamedRunResult[]): string[] =>
  rows.some(isPortfolioRow)
    ? ["The downtime of a portfolio is the time in which any of its applications is down."]
    : [];
