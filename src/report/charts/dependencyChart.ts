import { joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatRoughDuration } from "../../input/units/duration.js";
import { groupBy, sumBy, unique } from "../../kernel/collections.js";
import type { StackResult } from "../../results/serviceStackResult.js";
import { findWiderScopeAtRisk } from "../assessment/assessmentText.js";
import { describeResultCauses } from "../assessment/countedCauses.js";
import { isPortfolio } from "../stack/servicesTable.js";
import { getScenarioTitle } from "./scenarioTitle.js";
import { PRIMARY_CHART_COLOR } from "./style/theme.js";
import { formatDowntimeLabel } from "./style/timeAxis.js";
import { arrangeSystem } from "./system/arrangeSystem.js";
import { drawSystem } from "./system/drawSystem.js";
import {
  buildSystemGraph,
  formatDowntimeShare,
  listPicturedServices,
  listSharedCards,
  type PicturedService,
  type SystemPicture,
} from "./system/systemPicture.js";
import {
  type Chart,
  createCategoryAxisEncoding,
  createChartRowLabelLayer,
  createChartTitle,
  createVegaLiteLayer,
  fitRowHeight,
  MAX_CHART_WIDTH,
  measureWidestLabel,
  wrapLabel,
} from "./vegaLitePrimitives.js";

/** The room for the graph on a printed page. A large system takes more, up to `MAX_WIDTH`. */
const PAGE = { width: MAX_CHART_WIDTH - 20, height: 900 };
const MAX_WIDTH = 1500;
/** With more services than this, the lines are impossible to follow, so bars are drawn instead. */
const MAX_BOXES = 50;
const MAX_BARS = 20;
const MAX_BAR_LABEL_WIDTH = 260;

type Note = string | false | undefined;

/** Creates the picture of the stack that `run` or `solve` evaluated. */
export function createDependencyChart(result: StackResult): Chart {
  const targets = groupBy(result.assessment.targets, ({ service }) => service);
  const services = Object.entries(result.services).map(([name, service]): [string, PicturedService] => [
    name,
    {
      ...service,
      impact: service.wouldSave,
      downtime: formatDowntimeLabel(service.downtimePerYear),
      seconds: service.downtimePerYear.mean ?? 0,
      targets: (targets.get(name) ?? []).map(({ name: objective, asked, limit, verdict }) => ({
        text: objective === "availability" ? `target ${asked}` : `${objective.toUpperCase()} ${limit ?? asked}`,
        isMet: verdict === "inconclusive" ? null : verdict === "met",
      })),
    },
  ]);
  return createSystemChart(
    {
      ...result,
      downtime: result.downtimePerYear.mean ?? 0,
      downtimeLabel: formatDowntimeLabel(result.downtimePerYear),
      isPortfolio: isPortfolio(result),
      widerScopeAtRisk: findWiderScopeAtRisk(result.assessment),
      services: new Map(services),
    },
    describeResultCauses([result]),
  );
}

/**
 * Creates the dependency graph of a system, with each service's share of the downtime and the single points of failure.
 * A system that is too large for that gets a bar chart.
 * @param prefix says which state of the system this is, before the title's finding.
 */
export function createSystemChart(picture: SystemPicture, note: Note, prefix = ""): Chart {
  const graph = listPicturedServices(picture).length > MAX_BOXES ? undefined : buildSystemGraph(picture);
  const layout = graph && arrangeSystem(graph, PAGE);
  if (!layout || layout.width > MAX_WIDTH) return createBarChart(picture, note, prefix);
  const shared = listSharedCards(picture);
  const total = sumBy([...graph.cards, ...shared], ({ share = 0 }) => share);
  const sites = picture.singlePoints.flatMap((point) => ("site" in point ? point.site : []));
  return {
    title: createChartTitle(
      prefix + describeFinding(picture),
      sites.length === 1 && `The site ${sites[0]} is a single point of failure`,
      sites.length > 1 && `The sites ${joinWithAnd(sites)} are single points of failure`,
      picture.isPortfolio
        ? "Downtime per year, with that from dependencies"
        : `Each box shows its share of the downtime${total > 1.05 ? "; shares overlap" : ""}`,
      note,
      getScenarioTitle(picture.scenario),
    ),
    ...drawSystem(layout, shared, PAGE.width),
  };
}

/** Ranks services by their impact on users or, in a portfolio, by their own downtime. */
const rankPicturedServices = (picture: SystemPicture) =>
  listPicturedServices(picture)
    .map(([name, service]) => ({ name, service, seconds: picture.isPortfolio ? service.seconds : service.impact }))
    .sort((a, b) => b.seconds - a.seconds);

/** Services whose impact is within this ratio of the largest count as equal. */
const TIE_RATIO = 0.99;

function describeFinding(picture: SystemPicture): string {
  const ranked = rankPicturedServices(picture);
  if (picture.isPortfolio) {
    const judged = ranked.filter(({ service }) => service.targets.length > 0);
    const verdicts = judged.map(({ service }) => unique(service.targets.map(({ isMet }) => isMet)));
    const missing = judged.filter((_, i) => verdicts[i]!.includes(false));
    if (missing.length === 1) return `${missing[0]!.name} misses a target`;
    if (missing.length > 1) return `${missing.length} of ${judged.length} services miss a target`;
    const limit = picture.widerScopeAtRisk
      ? `, but some are at risk ${picture.widerScopeAtRisk === "production" ? "in production" : "with the infrastructure"}`
      : "";
    if (judged.length > 0 && !verdicts.flat().includes(null)) return `Every service meets its targets${limit}`;
    return `${ranked[0]!.name} is down the longest, ${ranked[0]!.service.downtime} per year`;
  }
  if (picture.downtimeLabel === "none") return "The stack is never down in this model";
  const [first, second] = ranked;
  const whole = `${picture.downtimeLabel} of downtime per year`;
  const largestShared = Math.max(0, ...(picture.failureDomains ?? []).map(({ wouldSave }) => wouldSave ?? 0));
  const isClear = picture.downtime > 0 && TIE_RATIO * first!.seconds > Math.max(second?.seconds ?? 0, largestShared);
  return isClear && second
    ? `${whole}, ${formatDowntimeShare(first!.seconds / picture.downtime)} of it from ${first!.name}`
    : `Users see ${whole}`;
}

/** Creates a bar chart of the services that matter most. */
function createBarChart(picture: SystemPicture, note: Note, prefix: string): Chart {
  const ranked = rankPicturedServices(picture);
  const critical = new Set(picture.singlePoints.map((point) => "service" in point && point.service));
  const bars = ranked.slice(0, MAX_BARS).map(({ name, service: { count = 1 }, seconds }, i) => ({
    row: `${i + 1}. ${wrapLabel(name, MAX_BAR_LABEL_WIDTH)}${count > 1 ? ` ×${count}` : ""}`,
    seconds,
    text: `${formatRoughDuration(Math.max(0, seconds))}${critical.has(name) ? " (!)" : ""}`,
  }));
  const rows = bars.map(({ row }) => row);
  const y = createCategoryAxisEncoding(rows);
  const x = { field: "seconds", type: "quantitative", axis: null, scale: { domain: [0, bars[0]!.seconds || 1] } };
  const width = PAGE.width - measureWidestLabel(rows) - 110;
  return {
    title: createChartTitle(
      `${prefix}Of ${ranked.length} services, ${ranked[0]!.name} ${picture.isPortfolio ? "is down the longest" : "causes users the most downtime"}`,
      `${picture.isPortfolio ? "Downtime" : "Downtime caused"} per year${ranked.length > MAX_BARS ? `, top ${MAX_BARS}` : ""}`,
      bars.some(({ text }) => text.endsWith("(!)")) && "(!) single point of failure",
      note,
      getScenarioTitle(picture.scenario),
    ),
    width,
    height: fitRowHeight(rows, 20),
    layer: [
      createVegaLiteLayer(bars, { type: "bar", color: PRIMARY_CHART_COLOR }, { y, x }),
      createChartRowLabelLayer(bars, y, width),
    ],
  };
}
