import { flattenAndDropFalsy, formatCountWithNoun, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatRoughDuration } from "../../input/units/duration.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { unique } from "../../kernel/collections.js";
import { log } from "../../kernel/math/deterministicMath.js";
import type { ObjectiveVerdict } from "../../objectives/objectiveResultSchemas.js";
import type { AssessedTarget, Assessment } from "../../results/assessmentSchema.js";
import { findWorstVerdict } from "../../results/assessmentSchema.js";
import type { DowntimeScope } from "../../scenario/environment/scope.js";
import { isWithinScope, SCOPES } from "../../scenario/environment/scope.js";
import { formatSmallDowntime } from "../forecast/phrases.js";
import type { Inline, Section } from "../format/document.js";
import { fail, muted, paragraph, pass, type Span, table, warning } from "../format/document.js";
import { capitalize, formatTargetLabel, formatTargetName } from "../format/labels.js";
import { POINT_FORMATTERS } from "../format/metricRows.js";
import { markVerdict, nameByLostPlace } from "../format/verdictBlocks.js";

// Shows an assessment in the same way for every command: the verdict, a sentence, and the table of the three scopes.

/** Finds the narrowest scope beyond the deciding one in which some of these targets are not met. */
export const findWiderScopeAtRisk = ({
  scope,
  targets,
}: Pick<Assessment, "scope" | "targets">): DowntimeScope | undefined =>
  SCOPES.find((wider) => !isWithinScope(wider, scope) && (findWorstVerdict(targets, wider) ?? "met") !== "met");

/**
 * Sums up the verdicts for a headline, with their scope: "FAIL: 1 of 2 targets missed (cluster scope)". A pass that a
 * wider scope does not share says "(cluster only)".
 */
export function summarizeAssessment(assessment: Assessment): Span {
  const { scope, targets } = assessment;
  if (targets.length === 0) return muted("No targets set");
  const count = (wanted: ObjectiveVerdict) => targets.filter(({ verdict }) => verdict === wanted).length;
  const all = formatCountWithNoun(targets.length, "target");
  if (count("missed") > 0) return fail(`FAIL: ${count("missed")} of ${all} missed (${scope} scope)`);
  if (count("inconclusive") > 0) return warning(`INCONCLUSIVE: ${count("inconclusive")} of ${all} (${scope} scope)`);
  const met = `PASS: ${targets.length} of ${all} met`;
  return findWiderScopeAtRisk(assessment) ? warning(`${met} (${scope} only)`) : pass(`${met} (${scope} scope)`);
}

/** Completes "met …" or "missed …" for each scope. */
const IN_SCOPE: Readonly<Record<DowntimeScope, string>> = {
  cluster: "counting only its own failures",
  infrastructure: "once the infrastructure counts",
  production: "in production",
};

const nameTargets = (targets: readonly AssessedTarget[]): string =>
  `${joinWithAnd(unique(targets.map((target) => formatTargetName(nameByLostPlace(target)))))} target${targets.length > 1 ? "s" : ""}`;

/**
 * States in one sentence whether some targets are met, and where that ends. Returns undefined if there are none.
 * @param subject what has the targets, such as "The cluster".
 */
export function describeTargetVerdict(
  assessment: Pick<Assessment, "scope" | "targets">,
  subject: string,
): string | undefined {
  const { targets } = assessment;
  if (targets.length === 0) return undefined;
  const select = (wanted: ObjectiveVerdict, of = assessment.scope) =>
    targets.filter(({ verdicts }) => verdicts[of] === wanted);
  const missed = select("missed");
  const inconclusive = select("inconclusive");
  if (missed.length > 0) return `${subject} misses its ${nameTargets(missed)}.`;
  if (inconclusive.length > 0) return `The result is inconclusive for the ${nameTargets(inconclusive)}.`;
  const all = targets.length === 2 ? "both targets" : `all ${formatCountWithNoun(targets.length, "target")}`;
  const met = `${subject} meets ${targets.length === 1 ? `its ${nameTargets(targets)}` : all}`;
  const wider = findWiderScopeAtRisk(assessment);
  if (!wider) return `${met}.`;
  const failing = select("missed", wider);
  const which = failing.length === targets.length ? "not" : `not the ${nameTargets(failing)}`;
  const limit =
    failing.length > 0
      ? `${which} ${IN_SCOPE[wider]}`
      : `the ${nameTargets(select("inconclusive", wider))} may be missed ${IN_SCOPE[wider]}`;
  return `${met}${assessment.scope === "cluster" ? " on its own" : ""}, but ${limit}.`;
}

/** Formats the downtime in one scope, or its upper bound if no outage was observed: "2h 50m". */
export function formatScopeDowntime(assessment: Assessment, scope: DowntimeScope): string {
  const seconds = assessment.downtimePerYear[scope];
  const { high } = assessment.intervals[scope];
  if (seconds > 0) return formatSmallDowntime(seconds, assessment.allowedDowntimePerYear);
  return high === 0 ? "none" : high < YEAR ? `<${formatRoughDuration(high)}` : "none observed";
}

/** Formats the availability in one scope, or its lower bound if no outage was observed: "99.968%". */
export function formatScopeAvailability({ downtimePerYear, intervals }: Assessment, scope: DowntimeScope): string {
  const seconds = downtimePerYear[scope];
  const { low, high } = intervals[scope];
  const mean = seconds > 0 || high === 0 ? seconds / YEAR : null;
  // A bound is rounded up to two significant digits.
  const bound = mean === null ? Number((1.05 * (high / YEAR)).toPrecision(2)) : high / YEAR;
  return high === YEAR && mean === null
    ? "–"
    : POINT_FORMATTERS.upTime({ mean, low: low / YEAR, high: Math.min(1, bound), level: 1 });
}

/** Formats the nines in a scope, or their lower bound if no outage was observed. It never rounds up to a whole nine. */
export function formatScopeNines({ downtimePerYear, intervals }: Assessment, scope: DowntimeScope): string {
  const isBound = downtimePerYear[scope] === 0;
  const seconds = isBound ? intervals[scope].high : downtimePerYear[scope];
  if (seconds === 0 || (isBound && seconds >= YEAR)) return "–";
  // The addend keeps exactly 99.9% from becoming 2.9 by a rounding error.
  const nines = Math.max(0, log(YEAR / seconds) / Math.LN10) + 1e-9;
  return isBound ? `>${(Math.floor(10 * nines) / 10).toFixed(1)}` : Math.min(nines, Math.floor(nines) + 0.9).toFixed(1);
}

/** The names of causes in the narrow column of the table. Any other is shown as it is. */
const SHORT_CAUSE_LABELS: ReadonlyMap<string, string> = new Map([
  ["release", "releases"],
  ["configuration", "config"],
  ["dependency", "dependencies"],
  ["partition", "partitions"],
  ["facility", "site"],
]);

/** This many fit in 80 columns, and one fewer beside a count of targets. */
const MAX_NAMED_CAUSES = 3;

/** Names the largest causes that a scope adds to the narrower ones: "rack, network, storage". */
export const listAddedCauses = ({ causes }: Assessment, of: DowntimeScope): string[] =>
  causes.filter(({ scope }) => scope === of).map(({ cause }) => SHORT_CAUSE_LABELS.get(cause) ?? cause);

export const formatEnvironmentName = ({ environment }: Pick<Assessment, "environment">): string =>
  environment === "datacenter" ? "data center" : environment.replace("-", " ");

/** What the table of scopes needs to know beyond an assessment. */
export interface ScopeTableLabels {
  /** The header of the first column, such as "Per service". Default: "Scope". */
  readonly subject?: string;
  /** What the cluster scope counts, such as "node failures". */
  readonly own: string;
  /** What the deciding scope decides. Default: "the exit code". */
  readonly decides?: string;
  /** True in a report, which highlights a row without an arrow and whose readers have no flags to set. */
  readonly isReport?: boolean;
  /** The range of the downtime in production, such as "36m to 5.6d". */
  readonly range?: string | undefined;
}

/** What is shown of one scope. `verdict` is absent if there are no targets. */
export interface ScopeRow {
  readonly scope: DowntimeScope;
  readonly downtime: string;
  readonly availability: string;
  readonly verdict: Inline | undefined;
  /** The largest causes that the scope adds. */
  readonly causes: string;
}

/** Lists a row for each scope, or only for the deciding one if there is no environment to tell them apart. */
export function listScopeRows(assessment: Assessment, own: string): ScopeRow[] {
  const { environment, targets } = assessment;
  return (environment === "none" ? [assessment.scope] : SCOPES).map((scope, i) => {
    const causes = i === 0 ? [own, ...listAddedCauses(assessment, "cluster")] : listAddedCauses(assessment, scope);
    const isForecast = scope === "production" && listAddedCauses(assessment, scope).length > 0;
    return {
      scope,
      downtime: `${isForecast ? "~" : ""}${formatScopeDowntime(assessment, scope)}`,
      availability: formatScopeAvailability(assessment, scope),
      verdict: targets.length > 0 ? formatVerdictCell(targets, scope) : undefined,
      causes: causes.slice(0, MAX_NAMED_CAUSES - (targets.length > 1 ? 1 : 0)).join(", ") || "nothing",
    };
  });
}

/** Says what the wider scopes assume, and explains the footnote on a verdict. */
export function explainScopes(assessment: Assessment, range: string | undefined, flag = ""): string {
  const partial = unique(
    assessment.targets.filter(({ clusterOnlyIn }) => clusterOnlyIn).map(({ name }) => name.slice(0, 3).toUpperCase()),
  );
  return flattenAndDropFalsy(
    `Wider scopes assume a typical ${formatEnvironmentName(assessment)}${flag}${range ? `; in production, real services are down for ${range} a year` : ""}.`,
    partial.length > 0 &&
      `* The ${joinWithAnd(partial)} ${partial.length > 1 ? "count" : "counts"} only the cluster scope's failures.`,
  ).join(" ");
}

/** Builds the table of the downtime, availability and verdicts in each scope. An arrow marks the one that decides. */
export function buildScopeTable(assessment: Assessment, labels: ScopeTableLabels): Section {
  const { scope: deciding, environment, targets } = assessment;
  const { subject = "Scope", own, decides = "the exit code", range, isReport } = labels;
  const rows = listScopeRows(assessment, own).map(({ scope, downtime, availability, verdict, causes }) => [
    capitalize(scope),
    downtime,
    availability,
    ...(verdict ? [verdict] : []),
    causes,
  ]);
  const header = [
    subject,
    "Downtime/yr",
    "Availability",
    ...(targets.length > 0 ? [labelTargets(targets)] : []),
    environment === "none" ? "Counts" : "Adds",
  ];
  if (environment === "none")
    return [
      table(rows, { header }),
      paragraph(muted(`With ${isReport ? "no environment" : "environment: none"}, all three scopes are equal.`), {
        indent: 2,
      }),
    ];
  const legend = isReport
    ? `The ${deciding} scope decides ${decides}. ${explainScopes(assessment, range)}`
    : `The marked row decides ${decides} (--scope). ${explainScopes(assessment, range, " (--environment)")}`;
  return [table(rows, { header, highlight: SCOPES.indexOf(deciding) }), paragraph(muted(legend), { indent: 2 })];
}

/** Names a scope and what it counts, for a chart or a caption. */
const SCOPE_CAPTIONS: Readonly<Record<DowntimeScope, string>> = {
  cluster: "Cluster scope: without the outages of the environment",
  infrastructure: "Infrastructure scope: without releases and other operational causes",
  production: "Production scope: all causes count",
};

/** Returns the caption for the scope of some assessments; undefined if none has an environment. */
export function captionScope(assessments: readonly Assessment[]): string | undefined {
  const scopes = unique(assessments.filter(({ environment }) => environment !== "none").map(({ scope }) => scope));
  return scopes.length > 1 ? `The scopes differ: ${joinWithAnd(scopes)}` : scopes[0] && SCOPE_CAPTIONS[scopes[0]];
}

/** The keys that the plans of clusters and stacks share. */
export interface PlanAssessment {
  readonly scope: DowntimeScope;
  readonly assessment: Assessment | null;
}

/** Names the only target, "99.99%" or "RTO 1m", or else says that the column counts those that are met. */
export function labelTargets([first, ...others]: readonly AssessedTarget[]): string {
  if (others.length > 0 || first!.service !== undefined) return "Targets";
  const { name, asked, limit } = first!;
  return name === "availability"
    ? asked.split(" ")[0]!
    : `${formatTargetLabel(nameByLostPlace(first!))}${limit ? ` ${limit}` : ""}`;
}

function formatVerdictCell(targets: readonly AssessedTarget[], scope: DowntimeScope): Inline {
  const met = targets.filter(({ verdicts }) => verdicts[scope] === "met").length;
  const footnote = targets.some(({ clusterOnlyIn }) => clusterOnlyIn?.includes(scope)) ? "*" : "";
  return [
    markVerdict(findWorstVerdict(targets, scope)!),
    `${targets.length > 1 ? ` ${met} of ${targets.length}` : ""}${footnote}`,
  ];
}
