import type { ConfigFinding } from "../../importers/shared/importedService.js";
import { formatSourceLocation } from "../../input/configFiles/configFileText.js";
import { formatDurationEstimate, formatYearlyRateEstimate } from "../../input/format/estimates.js";
import { flattenAndDropFalsy, formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import {
  type ConfigImportSummary,
  type ConfigReview,
  type ConfigReviewFinding,
  FINDING_SEVERITIES,
} from "../../results/configImportAndReviewSchemas.js";
import type { Estimate } from "../../results/runResult.js";
import {
  alignColumns,
  createSectionedFormatter,
  formatBullets,
  prependHeading,
  type TerminalColors,
  wrapText,
} from "../format/textLayout.js";

/** Describes the imported config files, as the first line of any output about them. */
function describeImport({ files, services }: ConfigImportSummary): string {
  const formats = [...new Set(files.map(({ format }) => format))].join(", ");
  const what = services.length === 1 ? services[0]!.understood : `${formats}, ${services.length} services`;
  return `${files.map(({ file }) => file).join(", ")}: ${what}`;
}

const listAssumptions = ({ services }: ConfigImportSummary): string[] => [
  ...new Set(services.flatMap(({ assumed }) => assumed)),
];

/**
 * Formats the header that precedes a command's output when its input is imported config files.
 * @param others the services in the files that the output does not cover.
 */
export function formatConfigImportHeader(
  imported: ConfigImportSummary,
  findings: readonly ConfigFinding[],
  others: readonly string[],
  width: number,
): string {
  const more = flattenAndDropFalsy(
    findings.length > 0 && formatCountWithNoun(findings.length, "finding"),
    imported.leftOut.length > 0 && `${formatCountWithNoun(imported.leftOut.length, "thing")} left out`,
  );
  const firstError = findings.find(({ severity }) => severity === "error");
  const lines = flattenAndDropFalsy(
    firstError && `error at ${formatSourceLocation(firstError.at)}: ${firstError.text}`,
    others.length > 0 &&
      `of ${others.length + 1} services this is ${imported.services[0]!.name}; --service for ${abridge(others)}`,
    listAssumptions(imported).map((text) => `assumed: ${text}`),
    `failure rates, repair and prices are presets${more.length > 0 ? `; hasim check tells ${more.join(" and ")}` : ""}`,
  );
  return `${[describeImport(imported), ...lines.flatMap((line) => wrapText(`  ${line}`, width, 4))].join("\n")}\n`;
}

const abridge = (names: readonly string[]): string =>
  flattenAndDropFalsy(names.slice(0, 6), names.length > 6 && "…").join(", ");

export const formatFailoverTime = (seconds: Estimate): string =>
  Number.isFinite(seconds.mean) ? formatDurationEstimate(seconds) : "never by itself";

const EFFECTS = {
  downtime: ["down a year", formatDurationEstimate],
  failover: ["a failover", formatFailoverTime],
  splitBrains: ["two writers at once", formatYearlyRateEstimate],
} as const;

export function describeConfigFindingImpact({ of, now, mended }: NonNullable<ConfigReviewFinding["effect"]>): string {
  const [what, format] = EFFECTS[of];
  return `${what}: ${format(now)}${mended ? `; after the change: ${format(mended)}` : ""}`;
}

function formatFinding(finding: ConfigReviewFinding, paint: TerminalColors, width: number): string[] {
  const { severity, text, code, effect, change } = finding;
  const color = { error: paint.red, warning: paint.yellow, note: paint.dim }[severity];
  const [first = "", ...others] = wrapText(
    `${formatSourceLocation(finding)}: ${severity}: ${text} [${code}]`,
    width,
    4,
  );
  const below = flattenAndDropFalsy(`change: ${change}`, effect && describeConfigFindingImpact(effect));
  return [
    first.replace(` ${severity}:`, color),
    ...others,
    ...below.flatMap((line) => wrapText(`  ${line}`, width, 4)),
  ];
}

function countFindings({ findings }: ConfigReview): string {
  const counts = FINDING_SEVERITIES.map(
    (level) => [findings.filter(({ severity }) => severity === level).length, level] as const,
  );
  return (
    counts.flatMap(([count, level]) => (count > 0 ? formatCountWithNoun(count, level) : [])).join(", ") || "no findings"
  );
}

const metricRows = ({ services }: ConfigReview): string[][] => [
  ["each by itself", "down a year", "failover after a lost host"],
  ...services.map(({ name, downtimePerYear, failover }) => [
    name,
    downtimePerYear ? formatDurationEstimate(downtimePerYear) : "as its provider promises",
    failover ? formatFailoverTime(failover) : "",
  ]),
];

/** Formats the output of `check` for imported config files. */
export const formatConfigReview = createSectionedFormatter<ConfigReview>(
  (review, paint) => [paint.bold(describeImport(review)), countFindings(review)],
  ({ findings }, paint, width) => findings.flatMap((finding) => formatFinding(finding, paint, width)),
  (review) => alignColumns(metricRows(review)),
  (review, _, width) => {
    const assumed = [...listAssumptions(review), "failure rates and repair are presets: hasim run --details"];
    const leftOut = review.leftOut.map((item) => `${formatSourceLocation(item)}: ${item.text}`);
    return [
      ...prependHeading("Assumed", formatBullets(assumed, width)),
      ...prependHeading("Left out", formatBullets(leftOut, width)),
    ];
  },
);
