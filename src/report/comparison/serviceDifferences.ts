// Which services account for the difference between two stacks.

import { formatDifferenceEstimate, formatDurationEstimate, formatPointEstimate } from "../../input/format/estimates.js";
import { joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatDuration } from "../../input/units/duration.js";
import { maxBy, sumBy, unique } from "../../kernel/collections.js";
import type { ServiceImpactDifference } from "../../results/comparisonResultSchema.js";
import { getServiceDowntime, type NamedRunResult } from "../../results/namedRunResults.js";
import { listServiceImpactDifferences, subtractResults } from "../../results/resultDifferences.js";
import type { Estimate } from "../../results/runResult.js";
import { ENVIRONMENT_SERVICE_DESCRIPTION } from "../../results/serviceStackResult.js";
import { muted, paragraph, type Section, table, titledSection } from "../format/document.js";
import { isPortfolioRow } from "./applicationsTable.js";

/** The maximum number of services that the default output lists for one difference. */
export const MAX_LISTED_SERVICES = 8;
const MAX_NAMED_SERVICES = 3;
/** A change below this share of all changes together is not listed. */
const NEGLIGIBLE_SHARE = 0.01;
/** The services that are named account for at least this share of the difference. */
const MAIN_SHARE = 0.8;

const getService = ({ services = {} }: NamedRunResult, name: string) =>
  Object.hasOwn(services, name) ? services[name] : undefined;

function formatImpact(row: NamedRunResult, name: string): string {
  const service = getService(row, name);
  return service ? formatDuration(Math.max(0, service.wouldSave)) : "–";
}

const formatDowntime = (downtime: Estimate): string =>
  formatPointEstimate(downtime, (seconds) => formatDuration(seconds));

const formatChange = (seconds: number): string =>
  seconds === 0 ? "0s" : `${seconds < 0 ? "−" : "+"}${formatDuration(Math.abs(seconds))}`;

/**
 * Says in sentences which services account for the difference between two stacks, and which unchanged one causes more
 * downtime than that difference. Returns nothing unless both are stacks, and nothing for a portfolio.
 */
export function describeServiceDifferences(before: NamedRunResult, after: NamedRunResult): string[] {
  const differences = listServiceImpactDifferences(after, before);
  if (!differences || isPortfolioRow(after)) return [];
  const { mean, low, high } = subtractResults(after, before, "downtimePerYear");
  const total = mean !== null && (low > 0 || high < 0) ? mean : 0;
  return [...describeMainChanges(differences, after, total), ...describeLargestUnchanged(differences, after, total)];
}

function describeMainChanges(
  differences: readonly ServiceImpactDifference[],
  after: NamedRunResult,
  total: number,
): string[] {
  if (total === 0) return [];
  const subject = "The difference in downtime comes";
  const contributors = differences.filter(({ downtimePerYear }) => downtimePerYear / total >= NEGLIGIBLE_SHARE);
  const getShare = (count: number) => sumBy(contributors.slice(0, count), (one) => one.downtimePerYear) / total;
  const needed = contributors.findIndex((_, i) => getShare(i + 1) >= MAIN_SHARE) + 1;
  if (needed > 0) {
    const names = contributors
      .slice(0, needed)
      .map((one) => `${one.name} (${formatChange(one.downtimePerYear)} a year)`);
    return [`${subject} ${getShare(needed) < 1 - 5 * NEGLIGIBLE_SHARE ? "mostly " : ""}from ${joinFirstNames(names)}.`];
  }
  // The loss of a site or a host is no single service's impact, so name what was changed instead.
  const changed = differences.filter(({ status }) => status !== "unchanged");
  const names = unique(changed.map(({ name }) => getService(after, name)?.pool ?? name));
  return [
    `${subject} from ${names.length > 0 ? `the changes to ${joinFirstNames(names)}` : "failures that the services share"}.`,
  ];
}

function joinFirstNames(names: readonly string[]): string {
  const others = names.length - MAX_NAMED_SERVICES;
  return joinWithAnd(others > 1 ? [...names.slice(0, MAX_NAMED_SERVICES), `${others} other services`] : names);
}

function describeLargestUnchanged(
  differences: readonly ServiceImpactDifference[],
  after: NamedRunResult,
  total: number,
): string[] {
  const services = Object.entries(after.services!).filter(
    ([, { understood }]) => understood !== ENVIRONMENT_SERVICE_DESCRIPTION,
  );
  const [name, { wouldSave }] = maxBy(services, ([, service]) => service.wouldSave);
  const { status, downtimePerYear: change } = differences.find((difference) => difference.name === name)!;
  if (status !== "unchanged" || wouldSave <= Math.abs(total) || Math.abs(change) > (1 - MAIN_SHARE) * wouldSave)
    return [];
  return [`${name} is unchanged and causes the most downtime (${formatDuration(wouldSave)} a year).`];
}

/** Builds the table of the services whose impact differs between two stacks. It is empty unless both are stacks. */
export function buildServiceDifferencesSection(
  before: NamedRunResult,
  after: NamedRunResult,
  max = Number.POSITIVE_INFINITY,
): Section {
  const differences = listServiceImpactDifferences(after, before);
  const total = subtractResults(after, before, "downtimePerYear");
  if (!differences || isPortfolioRow(after) || (total.low === 0 && total.high === 0)) return [];
  const scale = sumBy(differences, ({ downtimePerYear }) => Math.abs(downtimePerYear));
  // A change within the sampling error of the whole difference may be nothing but that error.
  const noise = total.mean === null ? 0 : (total.high - total.low) / 2;
  const isNotable = (seconds: number) => Math.abs(seconds) > Math.max(noise, NEGLIGIBLE_SHARE * scale);
  const notable = differences.filter((one) => one.status !== "unchanged" || isNotable(one.downtimePerYear));
  const shown = notable.slice(0, max);
  const hidden = sumBy(notable.slice(max), ({ downtimePerYear }) => downtimePerYear);
  const rest = (total.mean ?? 0) - sumBy(notable, ({ downtimePerYear }) => downtimePerYear);
  const hasRest =
    total.mean !== null &&
    isNotable(rest) &&
    Math.abs(rest) > 5 * NEGLIGIBLE_SHARE * Math.max(scale, Math.abs(total.mean));
  const rows = [
    ...shown.map((one) => [
      one.name,
      formatImpact(before, one.name),
      formatImpact(after, one.name),
      formatChange(one.downtimePerYear),
      describeChange(one, before, after),
    ]),
    ...(notable.length > max ? [[`${notable.length - max} more`, "", "", formatChange(hidden), ""]] : []),
    ...(hasRest ? [["Other", "", "", formatChange(rest), "sites, hosts and overlaps"]] : []),
    [
      "End to end",
      ...[before, after].map((row) => formatDowntime(getServiceDowntime(row))),
      total.mean === null ? "–" : formatChange(total.mean),
      "",
    ],
  ];
  const change = formatDifferenceEstimate(total, formatDurationEstimate);
  const interval = change.includes("(") ? ` With its confidence interval, the change is ${change}.` : "";
  return titledSection(
    `Downtime/year by service, from ${before.name} to ${after.name}`,
    table(rows, { header: ["Service", "Before", "After", "Change", ""] }),
    paragraph(muted(`A service's figure is its impact: the downtime avoided if it never failed.${interval}`), {
      indent: 2,
    }),
  );
}

function describeChange(
  { name, status }: ServiceImpactDifference,
  before: NamedRunResult,
  after: NamedRunResult,
): string {
  if (status === "unchanged") return "itself unchanged";
  if (status !== "changed") return status;
  const then = getService(before, name)!;
  const now = getService(after, name)!;
  const [hostsThen, hostsNow] = [before, after].map(({ pools }) => now.pool && pools?.[now.pool]?.hosts);
  if (then.pool === now.pool && hostsThen !== hostsNow) return `${hostsThen} → ${hostsNow} hosts`;
  if ((then.count ?? 1) !== (now.count ?? 1)) return `${then.count ?? 1} → ${now.count ?? 1} copies`;
  if (then.nodes !== now.nodes && then.nodes * now.nodes > 0) return `${then.nodes} → ${now.nodes} nodes`;
  if (then.understood !== now.understood) return `now ${now.understood}`;
  return before.fingerprints?.[name]?.own === after.fingerprints?.[name]?.own
    ? "dependencies changed"
    : "settings changed";
}
