import { formatSourceLocation } from "../../input/configFiles/configFileText.js";
import { formatPointEstimate } from "../../input/format/estimates.js";
import { formatYearlyRate } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, formatCountWithNoun, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatRoughDuration } from "../../input/units/duration.js";
import { exactEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import {
  code,
  fail,
  heading,
  headline,
  list,
  muted,
  paragraph,
  type Section,
  type Span,
  strong,
  table,
  warning,
} from "../../report/format/document.js";
import type { TerminalStyle } from "../../report/format/renderDocument.js";
import {
  type ConfigReview,
  type ConfigReviewFinding,
  FINDING_SEVERITIES,
} from "../../results/configImportAndReviewSchemas.js";
import type { Estimate } from "../../results/runResult.js";
import { formatDistinctNames } from "../model/listHelpers.js";
import { findRule } from "../model/rules.js";

type Severity = ConfigReviewFinding["severity"];
type System = Pick<ConfigReview, "services" | "endToEnd">;
type Effect = NonNullable<ConfigReviewFinding["effect"]>;

/** Turns the parts of a message that are in backticks into code. A terminal keeps the backticks, as it may lack color. */
export const markCodeSpans = (text: string, { markdown }: TerminalStyle): Span[] =>
  text.split(/`([^`]+)`/).map((part, i) => (i % 2 === 0 ? { text: part } : code(markdown ? part : `\`${part}\``)));

/** Returns the title of a rule, or the code itself if this version has no such rule. */
export const getRuleTitle = (rule: string): string => findRule(rule)?.title ?? rule;

/** Counts findings by severity: "1 error and 2 warnings". */
export const countFindings = (findings: readonly { readonly severity: Severity }[]): string =>
  joinWithAnd(
    FINDING_SEVERITIES.flatMap((level) => {
      const count = findings.filter(({ severity }) => severity === level).length;
      return count > 0 ? formatCountWithNoun(count, level) : [];
    }),
  );

const formatSeverity = (severity: Severity): Span =>
  ({ error: fail, warning, note: strong })[severity](severity.toUpperCase());

/** Formats downtime per year. Less than a second is shown as a bound, because its digits would claim too much. */
export const formatSeconds = (seconds: number): string => (seconds < 1 ? "<1s" : formatRoughDuration(seconds));

export const formatDowntime = (seconds: Estimate): string => formatPointEstimate(seconds, formatSeconds);

export const formatFailoverTime = (seconds: Estimate): string =>
  Number.isFinite(seconds.mean) ? formatPointEstimate(seconds, formatRoughDuration) : "needs an operator";

const EFFECT_METRICS: Readonly<Record<Effect["of"], readonly [label: string, format: (value: Estimate) => string]>> = {
  downtime: ["downtime/year", formatDowntime],
  failover: ["mean failover time", formatFailoverTime],
  splitBrains: ["split-brain incidents", (rate) => formatPointEstimate(rate, formatYearlyRate)],
};

/** Describes a metric before and after a finding's fix: "mean failover time 33s → 27s". */
export function describeFindingEffect({ of, now, mended }: Effect, rule?: string): string {
  const [label, format] = EFFECT_METRICS[of];
  if (of === "failover" && !Number.isFinite(now.mean)) {
    if (!mended || !Number.isFinite(mended.mean)) return "failover still needs an operator";
    return rule === "stays-on-lost-node"
      ? `down until someone steps in → back on another node in ${format(mended)} on average, if the fix is automated`
      : `manual failover → automatic failover in ${format(mended)} on average`;
  }
  if (!mended) return `${label} stays at ${format(now)}`;
  const isInconclusive = now.low <= mended.high && mended.low <= now.high;
  return `${label} ${format(now)} → ${format(mended)}${isInconclusive ? " (inconclusive)" : ""}`;
}

/** Returns a service's downtime without its dependencies, as `run` gives it if the system could be estimated. */
export function getOwnDowntime(name: string, { services, endToEnd }: System): Estimate | null | undefined {
  const inSystem = endToEnd?.services.find((service) => service.name === name)?.ownDowntimePerYear;
  const alone = services.find((service) => service.name === name)?.downtimePerYear;
  return inSystem === undefined ? alone : exactEstimate(inSystem);
}

/**
 * Describes an effect so that a service has only one figure for its downtime. An effect that starts from another, as it
 * leaves out the region or holds only under the finding's condition, is given as a difference.
 */
function describeEffectOnService({ service, code: rule }: ConfigReviewFinding, effect: Effect, system: System): string {
  const { services, endToEnd } = system;
  const own = services.find(({ name }) => name === service)?.downtimePerYear;
  const scope = (endToEnd || services.length > 1) && effect.of === "downtime" ? ` for ${service} alone` : "";
  if (effect.of !== "downtime" || !own || !effect.mended) return describeFindingEffect(effect, rule) + scope;
  const avoided = (effect.now.mean ?? 0) - (effect.mended.mean ?? 0);
  const difference = `avoids ${formatSeconds(avoided)} of downtime/year${scope}`;
  if (effect.now.low > own.high && formatDowntime(effect.now) !== formatDowntime(own) && avoided >= 1)
    return `${difference} if this risk applies; the estimates above assume that it does not`;
  const isShown = formatDowntime(effect.now) === formatDowntime(getOwnDowntime(service, system)!);
  return isShown || effect.now.low <= effect.mended.high ? describeFindingEffect(effect) + scope : difference;
}

/**
 * Writes a title. Among several services, it names them if the rule's wording allows that or the title would repeat.
 * A finding without a service is told apart by its location.
 * @param isRepeated whether another finding of the same rule is shown.
 */
function formatTitle(finding: ConfigReviewFinding, names: readonly string[], isRepeated: boolean): string {
  const title = getRuleTitle(finding.code);
  const missing = findRule(finding.code)?.missing;
  const subject = names.length > 2 ? `${names[0]} and ${names.length - 1} others` : joinWithAnd(names);
  if (subject && missing) return `${subject} ${names.length > 1 ? "have" : "has"} no ${missing}`;
  const label = finding.service ? names[0] : formatSourceLocation(finding).split("/").slice(-2).join("/");
  return isRepeated && label ? `${title}: ${label}` : title;
}

/** Whether the downtime is under a second with and without the fix, so that its figures would say nothing. */
const isNegligible = ({ of: metric, now: before, mended: after }: Effect): boolean =>
  metric === "downtime" && (before.mean ?? 1) < 1 && (after?.mean ?? 0) < 1;

/**
 * Builds a finding: its title, its location, what happens, the fix, and the effect of the fix. Other services with the
 * same finding follow in a line each.
 * @param maxOthers how many of those to list.
 * @param isRepeated whether another finding of the same rule is shown.
 */
export function buildFindingSection(
  [finding, ...others]: readonly [ConfigReviewFinding, ...ConfigReviewFinding[]],
  style: TerminalStyle,
  maxOthers: number,
  system: System = { services: [] },
  isRepeated = false,
): Section {
  const { severity, text, code: rule, effect, change } = finding;
  const names = [finding, ...others].map(({ service }) => service);
  const condition = finding.isConditional ? " (if needed)" : "";
  const title = formatTitle(finding, system.services.length > 1 ? names : [], isRepeated) + condition;
  const location = formatSourceLocation(finding);
  const description = paragraph(markCodeSpans(text, style), { indent: 2 });
  const rows = flattenAndDropFalsy<{ label: string; value: Span[] }>(
    { label: "Fix", value: markCodeSpans(change, style) },
    effect &&
      !isNegligible(effect) && {
        label: "Effect",
        value: [{ text: describeEffectOnService(finding, effect, system) }],
      },
    others.slice(0, maxOthers).map((other, i) => ({
      label: i === 0 || style.markdown ? "Also" : "",
      value: [{ text: `${other.service} (` }, code(formatSourceLocation(other)), { text: ")" }],
    })),
    others.length > maxOthers && {
      label: maxOthers === 0 || style.markdown ? "Also" : "",
      value: [
        {
          text: `${maxOthers > 0 ? "and " : ""}${formatDistinctNames(others.slice(maxOthers).map(({ service }) => service))}`,
        },
      ],
    },
  );
  if (style.markdown) {
    return [
      heading(`${severity.toUpperCase()}: ${title}`),
      paragraph([code(location), " · ", code(rule)]),
      description,
      list(rows.map(({ label, value }) => [strong(`${label}:`), " ", ...value])),
    ];
  }
  return [
    headline([formatSeverity(severity), `  ${title}`], muted(rule)),
    paragraph(code(location), { indent: 2 }),
    description,
    table(rows.map(({ label, value }) => [label, value])),
  ];
}
