import { type Message, say } from "../../input/format/messages/message.js";
import { formatRoughMoney } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatRoughDuration } from "../../input/units/duration.js";
import { groupBy, maxBy, minBy, unique } from "../../kernel/collections.js";
import type { ObjectiveVerdict } from "../../objectives/objectiveResultSchemas.js";
import type { StackResult } from "../../results/serviceStackResult.js";
import { findWiderScopeAtRisk } from "../assessment/assessmentText.js";
import { formatTargetName } from "../format/labels.js";
import { POINT_FORMATTERS } from "../format/metricRows.js";
import { nameScope } from "../format/nameScope.js";
import { listAssessedServices, rankServices } from "./servicesTable.js";

const isOfStack = ({ service }: { readonly service?: string }): boolean => service === undefined;

/** States how the applications of a portfolio do. */
export const listPortfolioConclusions = (result: StackResult): Message[] =>
  flattenAndDropFalsy(
    describeServiceVerdicts(result),
    describeApplications(result),
    describeCostliest(result),
    result.unmodeled && `This does not count ${formatNames(result.unmodeled)} (needed, but not modeled).`,
  );

const MAX_NAMED = 3;

const formatNames = (names: readonly string[]): string =>
  joinWithAnd(
    names.length > MAX_NAMED + 1 ? [...names.slice(0, MAX_NAMED), `${names.length - MAX_NAMED} more`] : names,
  );

/** States which services miss their own targets. Returns nothing if no service has any. */
export function describeServiceVerdicts({ objectives, assessment }: StackResult): Message[] {
  const rows = objectives.filter((row) => !isOfStack(row));
  if (rows.length === 0) return [];
  const select = (wanted: ObjectiveVerdict) =>
    groupBy(
      rows.filter(({ verdict }) => verdict === wanted),
      ({ service }) => service!,
    );
  const missed = select("missed");
  const inconclusive = select("inconclusive");
  const nameTargets = (own: readonly { name: string }[]): string =>
    `${joinWithAnd(own.map(({ name }) => formatTargetName(name)))} target${own.length > 1 ? "s" : ""}`;
  const all = unique(rows.map(({ service }) => service!));
  const doubts =
    inconclusive.size > 0 ? [`The result is inconclusive for ${formatNames([...inconclusive.keys()])}.`] : [];
  const [first] = missed;
  if (first) {
    const others = all.filter((name) => !missed.has(name) && !inconclusive.has(name));
    const rest =
      others.length === 0 ? "" : `; ${formatNames(others)} ${others.length === 1 ? "meets its own" : "meet theirs"}`;
    const who =
      missed.size === 1
        ? `${first[0]} misses its ${nameTargets(first[1])}`
        : `${formatNames([...missed.keys()])} miss their targets`;
    return [`${who}${rest}.`, ...doubts];
  }
  if (doubts.length > 0) return doubts;
  const targets = assessment.targets.filter((target) => !isOfStack(target));
  const wider = findWiderScopeAtRisk({ ...assessment, targets });
  const risks = unique(
    targets.filter(({ verdicts }) => wider && verdicts[wider] !== "met").map(({ service }) => service!),
  );
  const met = all.length === 1 ? `${all[0]} meets its ${nameTargets(rows)}` : `${formatNames(all)} meet their targets`;
  if (!wider) return [`${met}.`];
  const isCertain = targets.every(({ verdicts }) => verdicts[wider] !== "inconclusive");
  const verb = isCertain ? (risks.length === 1 ? "does" : "do") : "may";
  const risky = risks.length < all.length ? `${formatNames(risks)} ${verb} not` : isCertain ? "not" : "possibly not";
  return [say`${met}, but ${risky} ${nameScope(wider)}.`];
}

/** States the availability of the best and of the worst application. */
function describeApplications({ seen, services }: StackResult): string {
  const getDown = (name: string): number => services[name]!.unavailability.mean ?? 0;
  const format = (name: string): string => POINT_FORMATTERS.upTime(services[name]!.unavailability);
  const worst = maxBy(seen, getDown);
  const best = minBy(seen, getDown);
  return format(worst) === format(best)
    ? `Each application has an availability of ${format(worst)}.`
    : `Availability ranges from ${format(worst)} (${worst}) to ${format(best)} (${best}).`;
}

function describeCostliest(result: StackResult): string | undefined {
  const { outage, currency } = result.cost;
  const priced = listAssessedServices(result).filter(([, { cost }]) => cost?.outage?.mean);
  if (!outage?.mean || priced.length === 0) return undefined;
  const [name, { cost }] = maxBy(priced, ([, service]) => service.cost!.outage!.mean!);
  const share =
    priced.length > 1 ? `, of which ${name} accounts for ${formatRoughMoney(cost!.outage!.mean!, currency)}` : "";
  return `Downtime costs about ${formatRoughMoney(outage.mean, currency)} per year${share}.`;
}

/** Services whose impact is within this ratio of the largest count as equal. */
const TIE_RATIO = 0.99;

export function describeWorstServices(result: StackResult): string | undefined {
  const ranked = rankServices(result);
  const max = ranked[0]?.[1].wouldSave ?? 0;
  if (max <= 0) return undefined;
  const names = ranked.filter(([, { wouldSave }]) => wouldSave >= TIE_RATIO * max).map(([name]) => name);
  const amount = `${formatRoughDuration(max)} per year`;
  if (names.length === 1) return `Of its services, ${names[0]} causes the most downtime (${amount}).`;
  const others = names.length > MAX_NAMED ? [`${names.length - MAX_NAMED} more`] : [];
  return `Of its services, ${joinWithAnd([...names.slice(0, MAX_NAMED), ...others])} cause the most downtime (${amount} each).`;
}
