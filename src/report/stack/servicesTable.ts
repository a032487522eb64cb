import { joinMessages } from "../../input/format/messages/combineMessages.js";
import { flagAside, type Message, say } from "../../input/format/messages/message.js";
import { formatRoughMoney } from "../../input/format/numbers.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { formatDuration, formatRoughDuration } from "../../input/units/duration.js";
import { sumBy } from "../../kernel/collections.js";
import {
  ENVIRONMENT_SERVICE_DESCRIPTION,
  type StackResult,
  type StackServiceResult,
} from "../../results/serviceStackResult.js";
import { isWithinScope } from "../../scenario/environment/scope.js";
import { muted, paragraph, type Section, table, titledSection } from "../format/document.js";
import { POINT_FORMATTERS } from "../format/metricRows.js";
import { tabulate } from "../format/tableColumns.js";

type NamedService = readonly [name: string, service: StackServiceResult];

/** Lists the services of the scenario, without the entry that stands for the outages of its environment. */
export const listOwnServices = ({ services }: StackResult): NamedService[] =>
  Object.entries(services).filter(([, { understood }]) => understood !== ENVIRONMENT_SERVICE_DESCRIPTION);

export const rankServices = (result: StackResult): NamedService[] =>
  listOwnServices(result).sort(([, a], [, b]) => b.wouldSave - a.wouldSave);

/** Lists the services in the order of their table. */
export const listRankedServices = (result: StackResult): NamedService[] =>
  isPortfolio(result) ? rankApplications(result) : rankServices(result);

/** Lists the services that have their own targets or downtime cost. */
export function listAssessedServices(result: StackResult): NamedService[] {
  const targeted = new Set(result.objectives.map(({ service }) => service));
  return listOwnServices(result).filter(([name, { cost }]) => targeted.has(name) || cost?.outage);
}

/**
 * Whether a stack is a set of separate applications: users see several services, some have their own targets or
 * downtime cost, and nothing is asked of all of them together.
 */
export function isPortfolio(result: StackResult): boolean {
  const { seen, services, objectives, slo } = result;
  return (
    (seen.length > 1 || services[seen[0]!]!.count !== undefined) &&
    !slo &&
    objectives.every(({ service }) => service !== undefined) &&
    listAssessedServices(result).some(([name]) => seen.includes(name))
  );
}

type Column = readonly [string, (service: NamedService) => string];

const NAME: Column = ["Service", ([name, { count }]) => (count ? `${name} ×${count}` : name)];
const OWN: Column = ["On its own", ([, { own }]) => (own ? POINT_FORMATTERS.seconds(own.downtimePerYear) : "–")];
const TOTAL: Column = ["With dependencies", ([, { downtimePerYear }]) => POINT_FORMATTERS.seconds(downtimePerYear)];
const DOWNTIME: Column = ["Downtime/yr", TOTAL[1]];
const IMPACT: Column = ["Impact", ([, { wouldSave }]) => formatRoughDuration(Math.max(0, wouldSave))];
const CAUSED: Column = ["Downtime caused", IMPACT[1]];
const DESIGN: Column = ["Design", ([, service]) => [service.understood, ...describeDelays(service)].join("; ")];

/** Names the longest failover and recovery times of a service, which explain its downtime with dependencies. */
function describeDelays({ dependsOn }: StackServiceResult): string[] {
  const describe = (key: "failover" | "recoveryTime", label: string): string[] => {
    const seconds = Math.max(0, ...dependsOn.map((dependency) => dependency[key] ?? 0));
    return seconds > 0 ? [`${formatDuration(seconds)} ${label}`] : [];
  };
  return [...describe("failover", "failover"), ...describe("recoveryTime", "recovery time")];
}

/** Builds the table of the `max` services with the most impact on users or, in a portfolio, the most downtime. */
export function buildServicesSection(result: StackResult, max = Number.POSITIVE_INFINITY, isBrief = false): Section {
  const isSeparate = isPortfolio(result);
  const ranked = listRankedServices(result);
  const shown = ranked.slice(0, max);
  const hasCosts = shown.some(([, { cost }]) => cost?.outage);
  const hasCopies = shown.some(([, { count }]) => count);
  const cost: Column = ["Downtime cost", ([, service]) => formatOutageCost(service, result.cost.currency)];
  // The summary of one application ranks its services by a single figure, as `check` does.
  const hasTotals = isSeparate || max === Number.POSITIVE_INFINITY;
  const columns =
    isBrief && isSeparate
      ? [NAME, DOWNTIME, ...(hasCosts ? [cost] : [])]
      : [
          NAME,
          ...(isSeparate ? [] : [hasTotals ? IMPACT : CAUSED]),
          ...(hasTotals ? [OWN, TOTAL] : []),
          ...(hasCosts ? [cost] : []),
          DESIGN,
        ];
  const [header, ...rows] = tabulate(shown, ...columns);
  const totals = [...(isSeparate ? [] : ["impact"]), ...(hasCosts ? ["cost"] : [])].join(" and ");
  const legend = [
    isSeparate ? "" : "Impact is the end-to-end downtime avoided if the service never failed.",
    '"With dependencies" adds the time that it is down because a service it needs is down.',
    hasCopies ? `Downtime is per copy${totals && `, and ${totals} for all copies`}.` : "",
    isSeparate ? describeEnvironment(result) : "",
  ];
  const rest = `and ${ranked.length - max} more${isSeparate ? "" : " with no greater impact"}`;
  const blocks = [table(rows, { header: header! }), ...(ranked.length > max ? [paragraph(rest, { indent: 2 })] : [])];
  const note = paragraph(muted(joinMessages(legend.filter((text) => text !== ""))), { indent: 2 });
  return hasTotals && !isBrief ? titledSection("Downtime/year by service", ...blocks, note) : blocks;
}

/** Sorts the applications first, by downtime cost and then by downtime, followed by the services that they share. */
function rankApplications(result: StackResult): NamedService[] {
  const seen = new Set(result.seen);
  return listOwnServices(result).sort(
    ([nameA, a], [nameB, b]) =>
      Number(seen.has(nameB)) - Number(seen.has(nameA)) ||
      (b.cost?.outage?.mean ?? 0) - (a.cost?.outage?.mean ?? 0) ||
      (b.downtimePerYear.mean ?? 0) - (a.downtimePerYear.mean ?? 0),
  );
}

function formatOutageCost({ cost }: StackServiceResult, currency: string): string {
  if (!cost?.outage) return "–";
  const { mean, high } = cost.outage;
  if (mean !== null) return formatRoughMoney(mean, currency);
  return Number.isFinite(high) ? `<${formatRoughMoney(high, currency)}` : "unknown";
}

/** Says how the outages that affect all applications at once relate to the table. */
function describeEnvironment({ assessment: { scope: deciding, causes } }: StackResult): Message {
  const sum = (isCounted: boolean): number =>
    sumBy(causes, ({ cause, scope, downtimePerYear }) =>
      cause !== "partition" && isWithinScope(scope, deciding) === isCounted ? downtimePerYear : 0,
    );
  const counted = sum(true);
  const added = sum(false);
  return joinMessages(
    flattenAndDropFalsy(
      counted > 0 &&
        `In the ${deciding} scope, an application's figure includes ${formatRoughDuration(counted)} from the environment.`,
      added > 0 &&
        say`In production, expect about ${formatRoughDuration(added)} more per application from causes outside the ${deciding} scope${flagAside("--scope")}.`,
    ),
  );
}
