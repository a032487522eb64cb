import { formatSourceLocation } from "../../input/configFiles/configFileText.js";
import { formatCountWithNoun, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { unique } from "../../kernel/collections.js";
import type { ConfigImportSummary, ConfigReview } from "../../results/configImportAndReviewSchemas.js";
import { code, headline, list, muted, paragraph, type Section, table, titledSection } from "../format/document.js";
import type { TerminalStyle } from "../format/renderDocument.js";
import { buildBaselineDiffSection } from "./baselineDiff.js";
import {
  buildFindingSection,
  countFindings,
  formatDowntime,
  formatFailoverTime,
  markCodeSpans,
} from "./findingText.js";

/** Names the config files, or counts them if there are many. */
export const nameConfigFiles = ({ files }: ConfigImportSummary): string =>
  files.length > 3 ? formatCountWithNoun(files.length, "file") : joinWithAnd(files.map(({ file }) => file));

/** Describes the only service, or names the formats and counts the services. */
export const describeImportedSystem = ({ files, services }: ConfigImportSummary): string =>
  services.length === 1
    ? services[0]!.understood
    : `${services.length} services (${unique(files.map(({ format }) => format)).join(", ")})`;

export const listAssumptions = ({ services }: ConfigImportSummary): string[] =>
  unique(services.flatMap(({ assumed }) => assumed));

/** Builds the lists of what the files do not say, and of what they say that the model leaves out. */
export function buildImportLimitSections(imported: ConfigImportSummary, style: TerminalStyle): Section[] {
  const assumed = [
    ...listAssumptions(imported),
    "default failure rates and repair times (`hasim run --details` lists them)",
  ];
  const omitted = imported.leftOut.map((item) => [
    code(formatSourceLocation(item)),
    ": ",
    ...markCodeSpans(item.text, style),
  ]);
  return [
    titledSection("Assumed", list(assumed.map((text) => markCodeSpans(text, style)))),
    titledSection("Not modeled", list(omitted)),
  ];
}

function buildServiceSections({ services }: ConfigReview): Section[] {
  if (services.length === 0) return [];
  const hasFailover = services.some(({ failover }) => failover);
  const rows = services.map(({ name, understood, downtimePerYear, failover }) => [
    name,
    downtimePerYear ? formatDowntime(downtimePerYear) : "–",
    ...(hasFailover ? [failover ? formatFailoverTime(failover) : "–"] : []),
    ...(services.length > 1 ? [understood] : []),
  ]);
  const header = [
    "Service",
    "Downtime/year",
    ...(hasFailover ? ["Failover time"] : []),
    ...(services.length > 1 ? ["Configuration"] : []),
  ];
  const legend = `Downtime is for each cluster alone. It excludes the services it depends on and site, network and release outages.${
    hasFailover ? " Failover time is the mean after a host failure." : ""
  }`;
  return [titledSection("Estimates", table(rows, { header })), [paragraph(muted(legend), { indent: 2 })]];
}

/**
 * Builds the output of `check` for config files.
 * @param changes the changes since the baseline, if there is one.
 */
export const buildConfigReviewSections = (
  review: ConfigReview,
  changes: readonly string[] | undefined,
  style: TerminalStyle,
): Section[] => [
  [
    headline(`Found ${countFindings(review.findings) || "no problems"} in ${nameConfigFiles(review)}.`),
    paragraph(`Checked: ${describeImportedSystem(review)}`, { hang: 2 }),
  ],
  changes ? buildBaselineDiffSection(changes) : [],
  ...review.findings.map((finding) => buildFindingSection(finding, style)),
  ...buildServiceSections(review),
  ...buildImportLimitSections(review, style),
];
