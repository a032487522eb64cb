import { formatSourceLocation } from "../../input/configFiles/configFileText.js";
import { flattenAndDropFalsy, formatCountWithNoun, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { groupBy, unique } from "../../kernel/collections.js";
import { buildScopeTable, formatScopeDowntime } from "../../report/assessment/assessmentText.js";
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
} from "../../report/format/document.js";
import type { TerminalStyle } from "../../report/format/renderDocument.js";
import type { ConfigImportSummary, ConfigReview } from "../../results/configImportAndReviewSchemas.js";
import { formatDistinctNames } from "../model/listHelpers.js";
import { isSettingsFile } from "../repository/findDeployables.js";
import { groupAlikeFindings } from "../study/rankFindings.js";
import { buildBaselineDiffSection } from "./baselineDiff.js";
import { buildCountedSection, buildDependencySections } from "./dependencyTreeText.js";
import { buildEndToEndFacts, describeEndToEnd, describeGaps, isDowntimeKnown } from "./endToEndText.js";
import {
  buildFindingSection,
  countFindings,
  formatDowntime,
  formatFailoverTime,
  getOwnDowntime,
  markCodeSpans,
} from "./findingText.js";
import { buildQuestionSection, listMaterialQuestions } from "./questionText.js";
import { buildRepositoryFileSections } from "./repositoryFilesText.js";

/** Names the config files, or counts them if there are many. */
export const nameConfigFiles = ({ files }: ConfigImportSummary): string =>
  files.length > 3 || files.length === 0
    ? formatCountWithNoun(files.length, "file")
    : joinWithAnd(files.map(({ file }) => file));

/** Counts the findings in a sentence: "Found 1 error in patroni.yml." */
function describeFindingCount(review: ConfigReview): string {
  const { findings, repository, endToEnd } = review;
  const isIncomplete =
    endToEnd?.gaps.length || (repository && (endToEnd?.unknown.length || endToEnd?.singlePoints.length));
  if (findings.length === 0 && isIncomplete)
    return `No findings in ${nameConfigFiles(review)}, but not everything could be evaluated.`;
  const isGrouped = repository && groupAlikeFindings(findings).length < findings.length;
  return `Found ${countFindings(findings) || "no problems"} in ${nameConfigFiles(review)}${isGrouped ? ", grouped by their fix" : ""}.`;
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

/** Builds the lists of what the files do not say, and of what they say that the model leaves out. */
export function buildImportLimitSections(
  imported: ConfigImportSummary,
  style: TerminalStyle,
  isDetailed = false,
): Section[] {
  const assumed = [
    ...listAssumptions(imported),
    "default failure rates and repair times (`hasim run --details` lists them)",
  ];
  const omitted = imported.leftOut.map((item) => [
    code(formatSourceLocation(item)),
    ": ",
    ...markCodeSpans(isDetailed ? item.text : (item.shortText ?? item.text), style),
  ]);
  return [
    titledSection("Assumed", list(assumed.map((text) => markCodeSpans(text, style)))),
    titledSection("Not modeled", list(omitted)),
  ];
}

function buildServiceSections(review: ConfigReview): Section[] {
  const { services } = review;
  if (services.length === 0) return [];
  const hasFailover = services.some(({ failover }) => failover);
  const formatOwn = (name: string): string => {
    const own = getOwnDowntime(name, review);
    return own ? formatDowntime(own) : "–";
  };
  const rows = services.map(({ name, understood, failover }) => [
    name,
    formatOwn(name),
    ...(hasFailover ? [failover ? formatFailoverTime(failover) : "–"] : []),
    ...(services.length > 1 ? [understood] : []),
  ]);
  const header = [
    "Service",
    "Downtime/year",
    ...(hasFailover ? ["Failover time"] : []),
    ...(services.length > 1 ? ["Configuration"] : []),
  ];
  const legend = `Downtime is for each ${review.endToEnd ? "service" : "cluster"} alone. It excludes the services it depends on${review.endToEnd ? ", but includes outages of the zones and regions that it is placed in" : " and site, network and release outages"}.${
    hasFailover ? " Failover time is the mean after a host failure." : ""
  }`;
  return [titledSection("Estimates", table(rows, { header })), [paragraph(muted(legend), { indent: 2 })]];
}

/**
 * Without `--details`, the errors and this many kinds of finding are explained, and a few more are only named. Markdown
 * is not read on a terminal's screen, and so has more room.
 */
const MAX_EXPLAINED = { system: 1, cluster: 2, markdown: 12 } as const;
const MAX_NAMED = 3;
const MAX_ALIKE_FINDINGS = 2;

/**
 * Builds the findings. The short form ends with a count of all that it leaves out.
 * @param isAsking whether questions take the place of the dependency tree, and of the titles of notes.
 */
function buildFindingSections(
  review: ConfigReview,
  style: TerminalStyle,
  isDetailed: boolean,
  isAsking: boolean,
): Section[] {
  const { findings, endToEnd } = review;
  const uncounted = new Set(endToEnd?.services.flatMap(({ name, status }) => (status === "optional" ? name : [])));
  const groups = groupAlikeFindings(
    findings.filter(({ service, severity }) => isDetailed || severity !== "note" || !uncounted.has(service)),
  );
  const max = MAX_EXPLAINED[style.markdown ? "markdown" : endToEnd ? "system" : "cluster"];
  const explained = groups.filter(([{ severity }], i) => isDetailed || i < max || severity === "error");
  const named = groups
    .filter((group) => !style.markdown && !explained.includes(group) && !(isAsking && group[0].severity === "note"))
    .slice(0, MAX_NAMED);
  const byRule = groupBy([...explained, ...named], ([first]) => first.code);
  const build = (group: (typeof groups)[number]): Section =>
    buildFindingSection(
      group,
      style,
      isDetailed ? findings.length : MAX_ALIKE_FINDINGS,
      review,
      byRule.get(group[0].code)!.length > 1,
    );
  if (isDetailed) return explained.map(build);
  const listed = new Set([...explained, ...named].flat());
  const hidden = findings.filter((finding) => !listed.has(finding));
  const assumed = listAssumptions(review);
  const { leftOut } = review;
  const skipped = review.repository?.skipped ?? [];
  const rest = flattenAndDropFalsy<string>(
    named.length > 0 && `the ${named.length > 1 ? "fixes for these" : "fix for this"}`,
    hidden.length > 0 &&
      `${countFindings(hidden)} about ${formatDistinctNames(hidden.map(({ service, file }) => service || file))}`,
    isAsking && "the dependency tree",
    assumed.length > 0 && formatCountWithNoun(assumed.length, "assumption"),
    leftOut.length > 0 && `${formatCountWithNoun(leftOut.length, "item")} that hasim does not model`,
    skipped.length > 0 && formatCountWithNoun(skipped.length, "skipped file"),
  );
  return [
    ...explained.map(build),
    [
      ...named.map((group) => build(group)[0]!),
      ...(rest.length > 0 ? [paragraph([`Not shown: ${rest.join(", ")}. To see them: `, code("--details")])] : []),
    ],
  ];
}

/** States the downtime of what was checked, with the scope. Undefined if a cluster cannot be evaluated. */
function describeDowntime({ endToEnd, assessment, services }: ConfigReview, isDetailed: boolean): string | undefined {
  if (endToEnd) return describeEndToEnd(endToEnd, assessment?.scope ?? "cluster", isDetailed);
  return (
    assessment &&
    `Expected downtime of ${services[0]!.name}: ${formatScopeDowntime(assessment, assessment.scope)}/year (${assessment.scope} scope).`
  );
}

function buildScopeSection({ assessment, endToEnd }: ConfigReview): Section {
  if (!assessment || (endToEnd && !isDowntimeKnown(endToEnd))) return [];
  // The sites that the files name are part of what they describe.
  const sites = unique(endToEnd?.sharedCauses.flatMap(({ kind }) => (kind === "pool" ? [] : `${kind}s`)) ?? []);
  const own = sites.length > 0 ? ["services", ...sites].join(", ") : endToEnd ? "service failures" : "node failures";
  return buildScopeTable(assessment, { own, ...(assessment.targets.length === 0 && { decides: "the headline" }) });
}

/** Builds the opening of `check`: the downtime with its caveats, the count of findings, and the open questions. */
export function buildAnswerSections(review: ConfigReview, style: TerminalStyle, isDetailed: boolean): Section[] {
  const downtime = describeDowntime(review, isDetailed);
  const found = describeFindingCount(review);
  const caveats = flattenAndDropFalsy(
    describeDevelopmentCompose(review),
    review.endToEnd && describeGaps(review.endToEnd, isDetailed),
  );
  return [
    flattenAndDropFalsy(
      headline(downtime ?? found),
      caveats.map((text) => paragraph(warning(text))),
      downtime !== undefined && paragraph(found),
      (isDetailed || review.services.length === 1) &&
        paragraph(`Checked: ${describeImportedSystem(review)}`, { hang: 2 }),
    ),
    buildQuestionSection(review, style, isDetailed),
  ];
}

/**
 * Builds the output of `check` for config files or a repository.
 * @param changes the changes since the baseline, if there is one.
 * @param isDetailed whether to list every finding, service, assumption and file.
 */
export function buildConfigReviewSections(
  review: ConfigReview,
  changes: readonly string[] | undefined,
  style: TerminalStyle,
  isDetailed = false,
): Section[] {
  const { endToEnd } = review;
  const scopes = buildScopeSection(review);
  // On a screen, the tree waits until the answers have settled it.
  const isAsking =
    !isDetailed &&
    !style.markdown &&
    scopes.length > 0 &&
    endToEnd !== undefined &&
    listMaterialQuestions(endToEnd).length > 0;
  return [
    ...buildAnswerSections(review, style, isDetailed),
    [...scopes, ...(isAsking ? buildCountedSection(endToEnd) : [])],
    endToEnd ? buildEndToEndFacts(review, isDetailed) : [],
    ...(endToEnd && !isAsking ? buildDependencySections(endToEnd, review.services, isDetailed) : []),
    changes ? buildBaselineDiffSection(changes) : [],
    ...buildFindingSections(review, style, isDetailed, isAsking),
    ...(isDetailed
      ? [
          ...buildServiceSections(review),
          ...buildImportLimitSections(review, style, true),
          ...buildRepositoryFileSections(review, style, true),
        ]
      : []),
  ];
}
