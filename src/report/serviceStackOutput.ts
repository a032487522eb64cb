import {
  formatAvailabilityEstimate,
  formatDurationEstimate,
  formatMoneyEstimate,
  formatYearlyRateEstimate,
} from "../input/format/estimates.js";
import { formatMoneyAmount, formatRoughMoney } from "../input/format/numbers.js";
import { flattenAndDropFalsy, formatCountWithNoun } from "../input/format/wordingHelpers.js";
import { formatAvailability } from "../input/units/fraction.js";
import { sumAnnualCost } from "../results/assessmentSchema.js";
import type { Estimate, ReportedAssumption } from "../results/runResult.js";
import type { StackResult, StackServiceResult } from "../results/serviceStackResult.js";
import { layOutConclusion } from "./answer/conclusion.js";
import { buildStackAnswer, listFurtherStackFindings } from "./answer/stackAnswer.js";
import {
  buildForecastAssumptionsSection,
  buildForecastDetailsSection,
  buildResultScopeTable,
  withScope,
} from "./forecast/terminalText.js";
import {
  buildAssumptionList,
  describeEstimatedDefaults,
  describeSimulationEffort,
} from "./format/assumptionsAndProvenance.js";
import { headline, list, paragraph, type Section, table, titledSection } from "./format/document.js";
import { ALL_METRIC_KEYS, buildMetricRows } from "./format/metricRows.js";
import { createDocumentFormatter } from "./format/renderDocument.js";
import { formatAbridgedList } from "./format/tableColumns.js";
import { buildWarningsSection } from "./format/verdictBlocks.js";
import { buildOutlookSection } from "./outageHistoryText.js";
import { findEnclosure, getHeadlineVerdict } from "./run/conclusion.js";
import { describeAnnualCost } from "./run/costText.js";
import { buildDataThreatsSection } from "./run/dataThreatsText.js";
import { buildHistorySections, describeOutages } from "./run/keyFacts.js";
import { buildRtoComplianceRows, buildTargetsSection } from "./run/objectiveVerdictText.js";
import { buildSloSections } from "./sloSections.js";
import { buildManagedServicesSection } from "./stack/managedServicesTable.js";
import { buildPoolSections } from "./stack/poolsTable.js";
import { buildServicesSection, isPortfolio, listOwnServices } from "./stack/servicesTable.js";
import { listSinglePoints } from "./stack/singlePoints.js";

/** Builds the verdict and what it rests on. A portfolio has no end-to-end figures here, since nobody needs all of it. */
const buildOpeningSections = (result: StackResult): Section[] => [
  layOutConclusion(buildStackAnswer(result)),
  [
    headline(isPortfolio(result) ? "Application portfolio" : "Service stack", getHeadlineVerdict(result)),
    paragraph(`${result.understood}.`),
    ...listFurtherStackFindings(result).map((text) => paragraph(text)),
  ],
  isPortfolio(result) ? [] : buildResultScopeTable(result),
  buildTargetsSection(result),
  ...buildSloSections(result),
  buildServicesSection(result),
  ...Object.entries(result.services)
    .filter(([, { dataThreats }]) => dataThreats)
    .map(([name, { dataThreats, count = 1 }]) =>
      buildDataThreatsSection(dataThreats, result.cost.currency, count > 1 ? `each ${name}` : name),
    ),
];

/** Builds the sections that only `--details` shows for a stack. Each starts with a heading. */
export const buildStackAppendixSections = (result: StackResult): Section[] => [
  buildForecastDetailsSection(result),
  titledSection(
    withScope(isPortfolio(result) ? "Metrics for all applications being up at once" : "End-to-end metrics", result),
    table([...endToEndRows(result), ...otherMetricRows(result), ...stackCostRows(result.cost)]),
  ),
  titledSection("RTO", table(result.rto ? buildRtoComplianceRows(result.rto) : [])),
  ...listOwnServices(result).map(([name, { rto }]) =>
    titledSection(`RTO of ${name}`, table(rto ? buildRtoComplianceRows(rto) : [])),
  ),
  titledSection("Single points of failure", list(listSinglePoints(result))),
  titledSection(
    "Availability and outages by service",
    table(listOwnServices(result).map(([name, service]) => [name, describeService(service)])),
  ),
  titledSection("Defaults used", buildAssumptionList(nameUsersOfDefaults(result.assumptions))),
  titledSection("Not modeled", list(result.notModelled)),
  titledSection("Notes", list(result.notes)),
  buildForecastAssumptionsSection(result),
  titledSection("Method", paragraph(`${describeMethod(result)}.`, { indent: 2 })),
];

/** Adds the services that use a default to its source, or to its value if other services have another value. */
const nameUsersOfDefaults = (assumptions: StackResult["assumptions"]): ReportedAssumption[] =>
  assumptions.map(({ services, ...assumption }) => {
    const { what, value, source } = assumption;
    const users = services.join(", ");
    return assumptions.filter((other) => other.what === what).length > 1
      ? { ...assumption, value: `${value} for ${users}` }
      : { ...assumption, source: [source, `used by ${users}`].filter(Boolean).join("; ") };
  });

/** Formats the detailed output for a stack, with every service, assumption and note. */
export const formatServiceStackDetails = createDocumentFormatter<StackResult>((result) => [
  ...buildOpeningSections(result),
  [
    table([
      ...(isPortfolio(result) ? [] : listStackKeyFactRows(result)),
      ...listPoolRows(result),
      ...listCostRows(result),
    ]),
  ],
  buildManagedServicesSection(result),
  ...buildPoolSections(result),
  buildWarningsSection(result.warnings),
  ...buildHistorySections(result),
  result.history ? buildOutlookSection(result.history) : [],
  ...buildStackAppendixSections(result),
  flattenAndDropFalsy(describeEstimatedDefaults(result.assumptions)).map((text) => paragraph(text)),
]);

/** Lists the labeled rows with a stack's outages and its single points of failure. */
function listStackKeyFactRows(result: StackResult) {
  const outages = describeOutages(result);
  const enclosure = result.assessment.scope !== "cluster" && findEnclosure(result.assessment);
  const none = result.unmodeled
    ? "unknown, because a needed service is not modeled"
    : enclosure
      ? `only the ${enclosure} that it is assumed to be in`
      : "none found";
  const hasExternal = listOwnServices(result).some(([, { kind }]) => kind === "external");
  return [
    ...(outages ? [["Outages", outages]] : []),
    ["Single points of failure", formatAbridgedList(listSinglePoints(result)) || none],
    ...(hasExternal ? listCeilingRows(result) : []),
  ];
}

/** Lists one row for each pool, with the host failures that it has room for. */
const listPoolRows = ({ pools = {} }: StackResult): string[][] =>
  Object.entries(pools).map(([name, { hosts, toleratedFailures }]) => [
    `Pool ${name}`,
    `${formatCountWithNoun(hosts, "host")}, with room for ${formatCountWithNoun(toleratedFailures, "host failure")}`,
  ]);

function listCostRows(result: StackResult) {
  const { infrastructure, dataLoss = 0, credits, currency } = result.cost;
  const total = sumAnnualCost(result.cost);
  return total || infrastructure > 0
    ? [["Annual cost", describeAnnualCost({ infrastructure, total, dataLoss, credits, currency })]]
    : [];
}

/** Lists the availability that external services allow, which no redundancy in one's own clusters can raise. */
const listCeilingRows = ({ ceiling, nodes }: StackResult): string[][] =>
  ceiling === null || ceiling === 1 || nodes === 0
    ? []
    : [["Best possible", `${formatAvailability(ceiling)}, if your own clusters never failed`]];

const HEADLINE_METRICS = ["availability", "nines", "downtimePerYear", "downtimePerMonth", "outagesPerYear"] as const;

/** Builds the rows for what users experience, with confidence intervals. */
const endToEndRows = (result: StackResult): string[][] => [
  ...buildMetricRows(HEADLINE_METRICS, [result]).filter(([name]) => name !== ""),
  ...listDurationRows({ "Mean outage duration": result.meanOutage, "p95 outage": result.outageDuration?.p95 }),
  ...listCeilingRows(result),
];

const listDurationRows = (durations: Readonly<Record<string, Estimate | null | undefined>>): string[][] =>
  Object.entries(durations).flatMap(([label, value]) => (value ? [[label, formatDurationEstimate(value)]] : []));

/** Builds the rows for all metrics other than the headline ones. */
const otherMetricRows = (result: StackResult): string[][] =>
  buildMetricRows(
    ALL_METRIC_KEYS.filter((key) => !HEADLINE_METRICS.some((headlineKey) => headlineKey === key)),
    [result],
  );

/** Builds the rows for a stack's annual costs. */
const stackCostRows = ({ infrastructure, outage, credits, dataLoss, currency }: StackResult["cost"]): string[][] => [
  ["Infrastructure cost/year", formatMoneyAmount(infrastructure, currency)],
  ...(outage?.mean ? [["Downtime cost/year", formatMoneyEstimate(outage, currency)]] : []),
  ...(dataLoss ? [["Expected cost of lost data/year", formatRoughMoney(dataLoss, currency)]] : []),
  ...(credits ? [["SLA credits/year", formatMoneyEstimate(credits, currency)]] : []),
];

function describeService({ own, unavailability, outagesPerYear, ceiling }: StackServiceResult): string {
  const format = (down: Estimate, outages: Estimate) =>
    formatAvailabilityEstimate(down) +
    (outages.high === Number.POSITIVE_INFINITY ? "" : `, outages ${formatYearlyRateEstimate(outages)}`);
  return flattenAndDropFalsy(
    own && `On its own: ${format(own.unavailability, own.outagesPerYear)}.`,
    ceiling !== null && `With dependencies: ${format(unavailability, outagesPerYear)}.`,
    ceiling !== null && `Its dependencies limit it to ${formatAvailability(ceiling)}.`,
  ).join(" ");
}

const SOLVER_LABELS: Readonly<Record<StackResult["solver"], string>> = {
  markov: "Exact solver",
  episodes: "Failure episodes",
  combined: "Services evaluated separately and combined analytically",
  "monte-carlo": "Monte Carlo simulation of the whole stack",
  "rare-event": "Rare-event sampling of the whole stack",
};

function describeMethod(result: StackResult): string {
  const { solver, simulatedYears } = result;
  if (simulatedYears === 0) return SOLVER_LABELS[solver];
  const purpose = solver === "markov" || solver === "combined" ? ". Outage durations from" : ":";
  return `${SOLVER_LABELS[solver]}${purpose} ${describeSimulationEffort(result)}`;
}
