import { formatSourceLocation } from "../../input/configFiles/configFileText.js";
import { formatRoughMoney } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, formatCountWithNoun, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatDuration } from "../../input/units/duration.js";
import {
  formatAvailability,
  formatPercent,
  formatPredictedAvailability,
  MAX_CREDIBLE_AVAILABILITY,
} from "../../input/units/fraction.js";
import { groupBy, sumBy } from "../../kernel/collections.js";
import { formatDowntimeAsAvailability } from "../../report/forecast/phrases.js";
import { type Inline, type Section, table, verdictMark, warning } from "../../report/format/document.js";
import { formatTargetName } from "../../report/format/labels.js";
import type { ConfigReview } from "../../results/configImportAndReviewSchemas.js";
import type { EndToEndReview, RepositoryReview, ReviewedTarget } from "../../results/systemReviewSchemas.js";
import type { DowntimeScope } from "../../scenario/environment/scope.js";
import { DEFAULT_ENVIRONMENT } from "../catalog/environments.js";
import { isSettingsFile } from "../repository/findDeployables.js";
import { formatSeconds } from "./findingText.js";
import { describeUnmodeledCauses, isBelowModelLimit } from "./modelLimitText.js";
import { formatNames } from "./nameLists.js";
import { areUnconfirmed, formatRange, isWide } from "./questionText.js";

export const formatMonthlyCost = (perYear: number, currency: string): string =>
  `${formatRoughMoney(perYear / 12, currency)}/month`;

/** Names what the end-to-end downtime is about. */
export function nameEntryPoints({ entryPoints }: EndToEndReview): string {
  const names = entryPoints.map(({ name }) => name);
  return names.length > 3 ? `any of ${names.length} entry points` : joinWithAnd(names, "or");
}

const listUnknownEntryPoints = ({ entryPoints, unmodeled }: EndToEndReview): string[] =>
  entryPoints.flatMap(({ name }) => (unmodeled.some((other) => other.name === name) ? name : []));

/** Whether most of several entry points are unknown, so that a figure for the others would pass for the system's. */
const isMostlyUnknown = (endToEnd: EndToEndReview): boolean =>
  endToEnd.entryPoints.length > 1 && 2 * listUnknownEntryPoints(endToEnd).length > endToEnd.entryPoints.length;

/** Whether the end-to-end figure is that of the entry points, and not only of what they depend on. */
export const isDowntimeKnown = (endToEnd: EndToEndReview): boolean =>
  endToEnd.downtimePerYear !== null && 2 * listUnknownEntryPoints(endToEnd).length <= endToEnd.entryPoints.length;

/** States the end-to-end downtime in one sentence, with its scope and the needed services that it leaves out. */
export function describeEndToEnd(endToEnd: EndToEndReview, scope: DowntimeScope, isDetailed: boolean): string {
  const { downtimePerYear, whyNotEstimated, unmodeled, entryPoints } = endToEnd;
  if (downtimePerYear === null) return `End-to-end downtime is unknown: ${whyNotEstimated}.`;
  const { downtimeRange: range = { low: downtimePerYear, high: downtimePerYear }, questions } = endToEnd;
  const outside = questions.filter(({ isOutside }) => isOutside).length;
  const omitted = flattenAndDropFalsy<string>(
    unmodeled.length > 0 &&
      formatNames(
        unmodeled.map(({ name }) => name),
        isDetailed,
      ),
    endToEnd.clustersWithoutWorkloads.length > 0 && "its Kubernetes workloads",
    outside > 0 && formatCountWithNoun(outside, "outside service"),
  );
  const modeled = isBelowModelLimit(range.high) ? " from the modeled failures alone" : "";
  const partial = endToEnd.gaps.length > 0 ? ", counting only what is in the diagram" : modeled;
  const missing = ` (${scope} scope)${omitted.length > 0 ? `, not counting ${omitted.join(" or ")}` : partial}`;
  const unknown = listUnknownEntryPoints(endToEnd);
  if (unknown.length > 0 && entryPoints.length === 1)
    return `The downtime of ${unknown[0]} is unknown. Expected downtime of what it depends on: ${formatRange(range)}/year${missing}.`;
  if (isMostlyUnknown(endToEnd))
    return `End-to-end downtime is unknown, because hasim cannot model ${unknown.length < entryPoints.length ? `${unknown.length} of ` : ""}the ${entryPoints.length} entry points: ${formatNames(unknown, isDetailed)}.`;
  const each = entryPoints.flatMap((entry) => entry.downtimePerYear ?? []);
  if (entryPoints.length === 1 || each.length === 0 || isWide(range))
    return `Expected downtime of ${nameEntryPoints(endToEnd)}: ${formatRange(range)}/year${missing}.`;
  const [min, max] = [Math.min(...each), Math.max(...each)].map(formatSeconds);
  return `Expected downtime of ${each.length < entryPoints.length ? `${each.length} of ` : ""}${entryPoints.length} ${endToEnd.hasOnlyStores ? "data stores" : "entry points"}: ${min === max ? min : `${min} to ${max}`}/year${each.length > 1 ? " each" : ""}${missing}.`;
}

/** Says why the diagram may show only a part of the system, if anything suggests that. */
export function describeGaps({ gaps }: EndToEndReview, isDetailed: boolean): string | undefined {
  const reasons = gaps.map(({ text, names }) => `${text} ${formatNames(names, isDetailed)}`.trim());
  return reasons[0] && `The diagram may be incomplete: ${reasons.join("; ")}.`;
}

export function describeTarget({
  objective,
  service,
  target,
  result,
  required,
  verdict,
  reason,
}: ReviewedTarget): string {
  const subject = service === null ? "" : ` of ${service}`;
  if (reason)
    return `${objective === "availability" ? `${formatAvailability(target)} availability` : `the ${formatTargetName(objective)} target`}${subject} is ${verdict}, because ${reason}`;
  // A bound would not show whether a target beyond it is met.
  if (objective === "degraded")
    return `degraded time${subject} is ${formatPercent(1 - result, 2)}; the limit is ${formatPercent(target)}`;
  const formatResult = target > MAX_CREDIBLE_AVAILABILITY ? formatAvailability : formatPredictedAvailability;
  const rounded = [formatResult(result), formatAvailability(target)];
  // Rounding must not hide the difference.
  const [actual, wanted] = rounded[0] === rounded[1] ? [formatPercent(result), formatPercent(target)] : rounded;
  return objective === "availability"
    ? `availability${subject} is ${actual}; the target is ${wanted}`
    : `the ${objective.toUpperCase()}${subject} of ${formatDuration(target)} is met in ${formatPercent(result)} of cases; the target is ${formatPercent(required)}`;
}

export const markTarget = ({ isMet, verdict }: ReviewedTarget) =>
  verdictMark(verdict === "inconclusive" ? null : isMet);

/** Lists the files named hasim.yaml that have no effect. */
export const listUnreadSettings = ({ repository }: ConfigReview) =>
  repository?.skipped.filter(({ file }) => isSettingsFile(file)) ?? [];

type UnreadFile = RepositoryReview["unsupported" | "unreadable"][number];

/** Lists the files that belong to the deployment but were not read. */
const listUnreadFiles = ({ repository }: ConfigReview): readonly UnreadFile[] => [
  ...(repository?.unsupported ?? []),
  ...(repository?.unreadable ?? []),
];

/** Names the first thing that could hide a single point of failure, if there is any. */
function describeUnknownPart(review: ConfigReview, isDetailed: boolean): string | undefined {
  const { clustersWithoutWorkloads, gaps, unknown, unreadSettings, services } = review.endToEnd!;
  const [setting] = unreadSettings;
  const files = listUnreadFiles(review).map(({ file }) => file);
  const unmodeled = unknown.filter((part) => !files.includes(part) && !services.some(({ name }) => name === part));
  const uncounted = review.findings.find(({ code, service }) => code === "unknown-count" && unknown.includes(service));
  return flattenAndDropFalsy<string>(
    setting && `hasim does not read ${setting.key} of ${setting.service} (${formatSourceLocation(setting)})`,
    unmodeled.length > 0 && `${formatNames(unmodeled, isDetailed)} ${unmodeled[1] ? "are" : "is"} not modeled`,
    clustersWithoutWorkloads.length > 0 && "no Kubernetes workload was read",
    files.length > 0 && `hasim did not read ${formatNames(files, isDetailed)}`,
    gaps.length > 0 && "the diagram may be incomplete",
    uncounted && `the files do not show how many instances ${uncounted.service} has`,
    unknown.length > 0 && `hasim cannot evaluate ${formatNames(unknown, isDetailed)}`,
  )[0];
}

const describeNeed = (names: readonly string[], endToEnd: EndToEndReview): string =>
  areUnconfirmed(names, endToEnd) ? "if needed" : "needed";

/** Lists the single points of failure. It says that there is none only if everything that users may need was modeled. */
function describeSinglePoints(review: ConfigReview, isDetailed: boolean): string {
  const { singlePoints, singlePointSites: sites = [], unconfirmedSinglePoints: possible = [], down } = review.endToEnd!;
  if (down.length) return `unknown, because ${formatNames(down, isDetailed)} ${down[1] ? "are" : "is"} down`;
  const gap = describeUnknownPart(review, isDetailed);
  const join = (names: readonly string[]): string =>
    names.length > 10 ? formatNames(names, isDetailed) : names.join(", ");
  const certain = singlePoints.filter((name) => !possible.includes(name));
  const listed = flattenAndDropFalsy<string>(
    certain.length > 0 && `${gap ? "at least " : ""}${certain.length}: ${join(certain)}`,
    possible.length > 0 && `${formatNames(possible, isDetailed)}, if users need ${possible[1] ? "them" : "it"}`,
  );
  if (listed.length > 0)
    return flattenAndDropFalsy<string>(
      listed,
      sites.length > 0 && `also ${joinWithAnd(sites)}`,
      gap && certain.length === 0 && `others unknown, because ${gap}`,
    ).join("; ");
  if (gap) return `unknown, because ${gap}`;
  const provided = flattenAndDropFalsy<string>(
    sites,
    review.services.some(({ values }) => values.managed) && "the provider's managed services",
  );
  return `none found${provided.length > 0 ? `, apart from ${joinWithAnd(provided)}` : ""}`;
}

/** A shared cause is named if it accounts for at least this share of the downtime. */
const MIN_CAUSE_SHARE = 0.05;

/** Says how much of the downtime hits several services at once: "31m from outages of a whole region". */
function describeSharedCauses({ sharedCauses, downtimePerYear }: EndToEndReview): string {
  return [...groupBy(sharedCauses, ({ kind }) => kind)]
    .map(([kind, causes]) => ({ kind, seconds: sumBy(causes, (cause) => cause.downtimePerYear) }))
    .filter(({ seconds }) => seconds >= Math.max(1, MIN_CAUSE_SHARE * (downtimePerYear ?? 0)))
    .sort((a, b) => b.seconds - a.seconds)
    .map(
      ({ kind, seconds }) =>
        `${formatSeconds(seconds)} from ${kind === "pool" ? "failures of shared nodes" : `outages of a whole ${kind}`}`,
    )
    .join(", ");
}

/** Says how to get the needed services modeled. */
function adviseOnUnmodeled({ endToEnd, findings, repository }: ConfigReview): string {
  const { unmodeled } = endToEnd!;
  if (unmodeled.every(({ name }) => findings.some(({ service, code }) => service === name && code === "unschedulable")))
    return "see the error below";
  return repository ? `describe ${unmodeled.length > 1 ? "them" : "it"} in hasim.yaml` : "pass the config files too";
}

/** Formats the availability, or returns undefined if the services that are not modeled make it meaningless. */
function describeAvailability({ downtimePerYear, unmodeled, entryPoints, gaps }: EndToEndReview): string | undefined {
  if (downtimePerYear === null) return undefined;
  const isPartial = unmodeled.length > 0 || gaps.length > 0;
  if (isBelowModelLimit(downtimePerYear))
    return isPartial ? undefined : "above 99.9999% in the model, which is no forecast";
  const scope =
    entryPoints.length > 1
      ? ` for ${entryPoints.length === 2 ? "both" : `all ${entryPoints.length}`} together (${formatSeconds(downtimePerYear)}/year in which any of them is down)`
      : "";
  const figure = formatDowntimeAsAvailability(downtimePerYear);
  // The digits of 99.98999% only say that it misses 99.99%.
  const [, nines, digit] = /^(99\.9*)([48])99\d*%$/.exec(figure) ?? [];
  if (nines) return `${isPartial ? "" : "just "}under ${nines}${Number(digit) + 1}%${scope}`;
  return `${isPartial ? "at most " : ""}${figure}${scope}`;
}

/** Builds the table of key figures. Without `--details`, it omits what the table of scopes shows. */
export function buildEndToEndFacts(review: ConfigReview, isDetailed: boolean): Section {
  const endToEnd = review.endToEnd!;
  const { unmodeled, pools, targets, entryPoints, gaps, downtimePerYear } = endToEnd;
  const unmodeledNames = unmodeled.map(({ name }) => name);
  const isQualified = entryPoints.length > 1 || unmodeled.length + gaps.length > 0;
  const { environment } = review.repository ?? {};
  const row = (label: string, value: Inline | false | null | undefined): Inline[][] => (value ? [[label, value]] : []);
  const isBroken = ({ kind }: UnreadFile): boolean => kind === "buildFailure";
  const broken = listUnreadFiles(review).filter(isBroken);
  const unread = listUnreadFiles(review).filter((item) => !isBroken(item));
  const settings = listUnreadSettings(review);
  const composeFiles = review.repository?.skipped.filter(({ kind }) => kind === "secondaryCompose") ?? [];

  return [
    table([
      ...row(
        "Cannot be built",
        broken.length > 0 &&
          warning(
            `${formatNames(
              broken.map(({ file }) => file),
              isDetailed,
            )} (see the first finding)`,
          ),
      ),
      ...row(
        "Down",
        Boolean(endToEnd.down.length) &&
          warning(`${formatNames(endToEnd.down, isDetailed)} (${describeNeed(endToEnd.down, endToEnd)})`),
      ),
      ...row(
        "Availability",
        (isDetailed || isQualified) && !isMostlyUnknown(endToEnd) && describeAvailability(endToEnd),
      ),
      ...row("Downtime includes", isDetailed && describeSharedCauses(endToEnd)),
      ...row(
        "Downtime excludes",
        isBelowModelLimit(endToEnd.downtimeRange?.high ?? downtimePerYear) && describeUnmodeledCauses(review),
      ),
      ...targets
        .filter(({ isMet }) => isDetailed || !isMet)
        .flatMap((target) => row("Target", [markTarget(target), ` ${describeTarget(target)}`])),
      ...row(
        "Not modeled",
        unmodeled.length > 0 &&
          warning(
            `${formatNames(unmodeledNames, isDetailed)} (${describeNeed(unmodeledNames, endToEnd)}; ${adviseOnUnmodeled(review)})`,
          ),
      ),
      ...row(
        "Database",
        endToEnd.lacksDatabase &&
          warning("hasim found no database server that the application uses; one that runs elsewhere is not counted"),
      ),
      ...row(
        "Not read",
        unread.length > 0 &&
          warning(
            `${formatNames(
              unread.map(({ file }) => file),
              isDetailed,
            )} (${unread.some(({ kind }) => kind === "unrenderedChart") ? "add --render to read Helm charts" : isDetailed ? "see below" : "--details says why"})`,
          ),
      ),
      ...row(
        "Not used",
        settings[0] &&
          warning(
            `${formatNames(
              settings.map(({ file }) => file),
              isDetailed,
            )} (${settings[0].reason})`,
          ),
      ),
      ...row("Single points of failure", describeSinglePoints(review, isDetailed)),
      ...row("Cost", describeCost(endToEnd)),
      ...row("Runs on", isDetailed && pools.map(({ understood }) => understood).join("; ")),
      ...row(
        "Environment",
        environment &&
          `${environment.name === DEFAULT_ENVIRONMENT ? "default (the files that are common to all environments)" : environment.name}, because ${environment.why}${environment.others.length > 0 ? ` (others, for --env: ${formatNames(environment.others, isDetailed)})` : ""}`,
      ),
      ...row(
        "Compose files",
        composeFiles.length > 0 &&
          `${formatNames(
            composeFiles.map(({ file }) => file),
            isDetailed,
          )} (not in the estimates; to check one instead, pass that file)`,
      ),
    ]),
  ];
}

/** Names staff time separately, because readers compare the rest with their bill. */
function describeCost({
  costPerYear,
  staffCostPerYear,
  downtimeCostPerYear,
  currency,
  pools,
}: EndToEndReview): string | false {
  if (costPerYear === null) return false;
  const format = (perYear: number): string => formatMonthlyCost(perYear, currency);
  const assumedHosts = sumBy(pools, (pool) => pool.assumedHosts);
  const included = flattenAndDropFalsy<string>(
    assumedHosts > 0 && formatCountWithNoun(assumedHosts, "assumed node"),
    staffCostPerYear ? `${format(staffCostPerYear)} of staff time` : undefined,
  );
  return flattenAndDropFalsy<string>(
    `about ${format(costPerYear)} at default prices`,
    included.length > 0 && `including ${included.join(" and ")}`,
    downtimeCostPerYear ? `plus ${format(downtimeCostPerYear)} for downtime` : undefined,
  ).join(", ");
}
