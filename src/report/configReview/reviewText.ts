import { isSettingsFile } from "../../importers/repository/findDeployables.js";
import { formatDistinctNames } from "../../importers/shared/replicaZonesAndFindings.js";
import { formatSourceLocation } from "../../input/configFiles/configFileText.js";
import { formatCountWithNoun, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { groupBy, unique } from "../../kernel/collections.js";
import type { ConfigImportSummary, ConfigReview } from "../../results/configImportAndReviewSchemas.js";
import { groupAlikeFindings } from "../../study/configReview/rankFindings.js";
import { buildScopeTable } from "../assessment/assessmentText.js";
import {
  code,
  headline,
  list,
  muted,
  paragraph,
  type Section,
  table,
  titledSection,
  warning,
} from "../format/document.js";
import type { TerminalStyle } from "../format/renderDocument.js";
import { buildBaselineDiffSection } from "./baselineDiff.js";
import { buildDependencySections } from "./dependencyTreeText.js";
import { buildEndToEndFacts, describeEndToEnd, describeGaps } from "./endToEndText.js";
import {
  buildFindingSection,
  countFindings,
  formatDowntime,
  formatFailoverTime,
  markCodeSpans,
} from "./findingText.js";
import { abridgeNameLists } from "./nameLists.js";
import { buildRepositoryFileSections } from "./repositoryFilesText.js";

/** Names the config files, or counts them if there are many. */
export const nameConfigFiles = ({ files }: ConfigImportSummary): string =>
  files.length > 3 || files.length === 0
    ? formatCountWithNoun(files.length, "file")
    : joinWithAnd(files.map(({ file }) => file));

/** Counts the findings in a sentence: "Found 1 error in patroni.yml." */
export function describeFindingCount(review: ConfigReview): string {
  const { findings, repository, endToEnd } = review;
  const isIncomplete =
    endToEnd?.gaps.length ||
    (repository && (endToEnd?.unmodeled.length || endToEnd?.singlePoints.length || repository.unsupported.length));
  if (findings.length === 0 && isIncomplete)
    return `No findings in ${nameConfigFiles(review)}, but not everything could be evaluated.`;
  const isGrouped = repository && groupAlikeFindings(findings).length < findings.length;
  return `Found ${countFindings(findings) || "no problems"} in ${nameConfigFiles(review)}${isGrouped ? ", grouped below by their fix" : ""}.`;
}

/** Describes the only service, or names the formats and counts the services. */
export const describeImportedSystem = ({ files, services }: ConfigImportSummary): string =>
  services.length === 1
    ? services[0]!.understood
    : `${services.length} services (${unique(files.flatMap(({ file, format }) => (isSettingsFile(file) ? [] : format))).join(", ") || "hasim.yaml"})`;

/** Warns that the figures may describe a developer's machine. */
export function describeDevelopmentCompose({ repository }: ConfigImportSummary): string | undefined {
  const { file, reason } = repository?.developmentCompose ?? {};
  return file && `These figures are for ${file}, which may be for development rather than production: ${reason}.`;
}

export const listAssumptions = ({ services }: ConfigImportSummary): string[] =>
  unique(services.flatMap(({ assumed }) => assumed));

/** The number of assumptions, and of unmodeled items, in the short form. */
const MAX_LIMITS = 12;

/** Builds the lists of what the files do not say, and of what they say that the model leaves out. */
export function buildImportLimitSections(
  imported: ConfigImportSummary,
  style: TerminalStyle,
  isShort = false,
  isDetailed = false,
): Section[] {
  const abridge = <T>(items: readonly T[]): (T | string)[] =>
    isShort && items.length > MAX_LIMITS + 1
      ? [...items.slice(0, MAX_LIMITS), `and ${items.length - MAX_LIMITS} more (--details lists them)`]
      : [...items];
  const assumed = [
    ...abridge(listAssumptions(imported)),
    "default failure rates and repair times (`hasim run --details` lists them)",
  ];
  const omitted = imported.leftOut.map((item) => [
    code(formatSourceLocation(item)),
    ": ",
    ...markCodeSpans(isDetailed ? item.text : abridgeNameLists(item.text), style),
  ]);
  return [
    titledSection("Assumed", list(assumed.map((text) => markCodeSpans(text, style)))),
    titledSection("Not modeled", list(abridge(omitted))),
  ];
}

/** Lists what the services are, with those that are alike in one item. */
const buildServiceListSection = ({ services }: ConfigReview): Section =>
  titledSection(
    "Services",
    list(
      [...groupBy(services, ({ understood }) => understood)].map(
        ([text, group]) =>
          `${group.length > 12 ? formatDistinctNames(group.map(({ name }) => name)) : group.map(({ name }) => name).join(", ")}: ${text}`,
      ),
    ),
  );

function buildServiceSections(review: ConfigReview): Section[] {
  const { services } = review;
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
  const legend = `Downtime is for each ${review.endToEnd ? "service" : "cluster"} alone. It excludes the services it depends on${review.endToEnd ? "" : " and site, network and release outages"}.${
    hasFailover ? " Failover time is the mean after a host failure." : ""
  }`;
  return [titledSection("Estimates", table(rows, { header })), [paragraph(muted(legend), { indent: 2 })]];
}

/** Without `--details`, a system's output has at most this many kinds of finding, and other services for each. */
const MAX_FINDING_GROUPS = 12;
const MAX_ALIKE_FINDINGS = 5;

/** Builds the findings. In the short form, the notes about services that users do not need are only counted. */
function buildFindingSections(
  { findings, endToEnd, services }: ConfigReview,
  style: TerminalStyle,
  isShort: boolean,
): Section[] {
  const uncounted = new Set(endToEnd?.services.flatMap(({ name, isNeeded }) => (isNeeded ? [] : name)));
  const groups = groupAlikeFindings(
    isShort ? findings.filter(({ service, severity }) => severity !== "note" || !uncounted.has(service)) : findings,
  );
  const shown = isShort ? groups.filter(([{ severity }], i) => i < MAX_FINDING_GROUPS || severity === "error") : groups;
  const byRule = groupBy(shown, ([first]) => first.code);
  const listed = new Set(shown.flat());
  const hidden = findings.filter((finding) => !listed.has(finding));
  const about = formatDistinctNames(hidden.map(({ service, file }) => service || file));
  return [
    ...shown.map((group) =>
      buildFindingSection(
        group,
        style,
        isShort ? MAX_ALIKE_FINDINGS : findings.length,
        { services, endToEnd },
        byRule.get(group[0].code)!.length > 1,
      ),
    ),
    hidden.length > 0
      ? [paragraph([`Not shown: ${countFindings(hidden)} about ${about}. To see them: `, code("--details")])]
      : [],
  ];
}

/**
 * Builds the output of `check` for config files or a repository.
 * @param changes the changes since the baseline, if there is one.
 * @param isDetailed whether to list every finding, service and file of a repository.
 */
export function buildConfigReviewSections(
  review: ConfigReview,
  changes: readonly string[] | undefined,
  style: TerminalStyle,
  isDetailed = false,
): Section[] {
  const { endToEnd, repository } = review;
  const found = describeFindingCount(review);
  const checked = paragraph(`Checked: ${describeImportedSystem(review)}`, { hang: 2 });
  const isShort = repository !== undefined && !isDetailed;
  const caveat = [describeDevelopmentCompose(review), endToEnd && describeGaps(endToEnd, isDetailed)].flatMap((text) =>
    text ? [paragraph(warning(text))] : [],
  );
  const scopes = review.assessment
    ? buildScopeTable(review.assessment, { own: endToEnd ? "service failures" : "node failures" })
    : [];
  const opening = endToEnd
    ? [
        repository
          ? [headline(describeEndToEnd(endToEnd, isDetailed)), ...caveat, paragraph(found), checked]
          : [headline(found), checked, paragraph(describeEndToEnd(endToEnd, isDetailed)), ...caveat],
        scopes,
        buildEndToEndFacts(review, isDetailed),
        ...buildDependencySections(endToEnd, review.services, isDetailed),
      ]
    : [[headline(found), checked]];
  return [
    ...opening,
    changes ? buildBaselineDiffSection(changes) : [],
    ...buildFindingSections(review, style, isShort),
    ...(isShort ? [buildServiceListSection(review)] : buildServiceSections(review)),
    endToEnd ? [] : scopes,
    ...buildImportLimitSections(review, style, isShort, isDetailed),
    ...buildRepositoryFileSections(review, style, isDetailed),
  ];
}
