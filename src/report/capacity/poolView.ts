import { joinMessages } from "../../input/format/messages/combineMessages.js";
import type { Message } from "../../input/format/messages/message.js";
import { formatInteger, formatRoughMoney, formatYearlyRate } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, formatCountWithNoun, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatRoughDuration } from "../../input/units/duration.js";
import { maxBy } from "../../kernel/collections.js";
import type { PoolCapacityResult, PoolSize, PoolSizing } from "../../results/poolCapacityResultSchema.js";
import { formatPriority } from "../../study/stack/pools/poolNotes.js";
import { optional } from "../answer/answer.js";
import { TYPICAL_VALUES } from "../answer/runAnswer.js";
import { SERVICE_FAILURES } from "../assessment/countedCauses.js";
import { nameDemandChart } from "../charts/chartsByCommand.js";
import { getScenarioTitle } from "../charts/scenarioTitle.js";
import { type Block, heading, muted, paragraph, type Section, table, verdictMark } from "../format/document.js";
import { formatServiceNames, listUtilizations } from "../stack/poolsTable.js";
import { describeObligations } from "./obligationText.js";
import {
  concludePools,
  describeMissed,
  explainPoolSize,
  getRecommendedSize,
  hasOwnPurchase,
  isExplainedInConclusion,
  nameSize,
} from "./poolConclusion.js";
import { buildBudgetTable, MAX_BREAK_EVEN } from "./purchaseTables.js";
import { buildTable, type Column, describeNewHosts } from "./purchaseText.js";
import type { PurchaseView } from "./purchaseView.js";

/** Returns the view of the pools of a stack. */
export function viewPools(result: PoolCapacityResult): PurchaseView {
  const { pools, assessment, warnings, notes } = result;
  const only = pools.length === 1 ? pools[0] : undefined;
  return {
    machine: "host",
    title: getScenarioTitle(result.scenario),
    conclusion: concludePools(result),
    obligations: describeObligations(pools, "host"),
    findings: [],
    groups: pools.map((pool, i) => ({
      introduction: introducePool(result, pool),
      purchase: hasOwnPurchase(pool) ? pool.purchase : undefined,
      sizes: [buildPoolSizesTable(result, pool), paragraph(muted(describeColumns(pool)), { indent: 2 })],
      chart: nameDemandChart(i),
    })),
    sections: {},
    downtime: { subject: "the whole stack", own: SERVICE_FAILURES },
    warnings,
    read: [],
    notes: ["The whole stack is down whenever any service that users see is down.", ...notes],
    answer: {
      tables: [[only ? buildPoolSizesTable(result, only) : buildPoolsTable(result)], buildBudgetTable(assessment)],
      risks: [],
      assumed: optional(only && "Times are the downtime per year of a service, with its dependencies.", TYPICAL_VALUES),
    },
    paper: { question: "How many spare hosts do we need?", tone: undefined, advisesOrder: true, blocks: [] },
  };
}

const findChosen = ({ sizes, recommendation }: PoolSizing): number =>
  sizes.findIndex(({ hosts }) => hosts === recommendation.hosts);

const buildPoolsTable = ({ pools, currency, targets }: PoolCapacityResult): Block =>
  buildTable(pools, [
    ["Pool", ({ name }) => name],
    ["Hosts", ({ recommendation }) => formatInteger(recommendation.hosts)],
    ["Cost/yr", (pool) => formatRoughMoney(getRecommendedSize(pool).cost.hosts, currency)],
    targets > 0 && ["Targets", (pool) => verdictMark(getRecommendedSize(pool).missed.length === 0)],
  ]);

/** Says what a pool holds, why it has its size, and what a failure does at that size. */
function introducePool(result: PoolCapacityResult, pool: PoolSizing): Section {
  const { name, understood, minimumHosts, hostFailuresPerYear, meanRestart } = pool;
  const best = getRecommendedSize(pool);
  const used = listUtilizations(best);
  return [
    heading(`Pool ${name}`),
    paragraph(`${understood}. With no host down, they need N = ${minimumHosts}.`),
    paragraph(
      joinMessages([
        ...compareNeighboringSizes(result, pool),
        ...(hasOwnPurchase(pool) ? [describeNewHosts(pool.purchase)] : []),
      ]),
    ),
    table([
      ...(used.length > 0 ? [["Reserved", joinWithAnd(used)]] : []),
      [
        "Host failures",
        `${formatYearlyRate(hostFailuresPerYear)}; services restart in ${formatRoughDuration(meanRestart)} on average`,
      ],
      [
        "First to wait",
        `${formatServiceNames(best.firstToWait)}, with ${formatCountWithNoun(best.toleratedFailures + 1, "host")} down`,
      ],
      ...(best.sitesNotTolerated.length > 0 ? [["No room after losing", best.sitesNotTolerated.join(", ")]] : []),
    ]),
  ];
}

/** With more services than this, the table has a column for each priority instead of each service. */
const MAX_TIER_COLUMNS = 4;

function listTiers({ tiers }: PoolSizing): { name: string; services: readonly string[] }[] {
  const all = tiers.flatMap(({ services }) => services);
  if (all.length <= MAX_TIER_COLUMNS) return all.map((name) => ({ name, services: [name] }));
  if (tiers.length === 1) return [{ name: "Downtime/yr", services: all }];
  const shown = tiers.length > MAX_TIER_COLUMNS ? [...tiers.slice(0, MAX_TIER_COLUMNS - 1), tiers.at(-1)!] : tiers;
  return shown.map(({ priority, services }) => ({
    name: services.length === 1 ? services[0]! : formatPriority(priority),
    services,
  }));
}

const getWorstDowntime = ({ services }: PoolSize, names: readonly string[]): number =>
  Math.max(...names.map((name) => services[name]!.downtimePerYear));

const formatPatching = (seconds: number): string => (seconds < 1 ? "–" : `+${formatRoughDuration(seconds)}`);

/** Builds the table of the sizes that were compared. */
function buildPoolSizesTable({ targets, currency }: PoolCapacityResult, pool: PoolSizing): Block {
  const countMet = ({ missed }: PoolSize) => (targets > 1 ? ` ${targets - missed.length} of ${targets}` : "");
  const columns: (Column<PoolSize> | false)[] = [
    ["Size", (size) => `${nameSize(size)}${size.hosts === pool.currentHosts ? " (now)" : ""}`],
    ["Hosts", ({ hosts }) => `${hosts}`],
    ["Hosts/yr", ({ cost }) => formatRoughMoney(cost.hosts, currency)],
    ...listTiers(pool).map(
      ({ name, services }): Column<PoolSize> => [name, (size) => formatRoughDuration(getWorstDowntime(size, services))],
    ),
    pool.purchase !== undefined && ["Patching", (size) => formatPatching(size.maintenanceDowntimePerYear)],
    targets > 0 && ["Targets", (size) => [verdictMark(size.missed.length === 0), countMet(size)]],
    pool.sizes[0]!.cost.downtime !== null && ["Total/yr", ({ cost }) => formatRoughMoney(cost.total, currency)],
  ];
  return buildTable(pool.sizes, columns, findChosen(pool));
}

function describeColumns(pool: PoolSizing): string {
  const isGrouped = listTiers(pool).some(({ services }) => services.length > 1);
  return flattenAndDropFalsy(
    `Times are the downtime per year of ${isGrouped ? "the worst service in each group" : "one copy of each service"}, with its dependencies.`,
    pool.purchase && "Patching one host at a time adds the time without room, also after a failure meanwhile.",
    pool.sizes[0]!.cost.downtime !== null && "The total adds the cost of downtime to that of the hosts.",
  ).join(" ");
}

/** Says why not one size less and why not one size more. */
function compareNeighboringSizes(result: PoolCapacityResult, pool: PoolSizing): Message[] {
  const chosen = findChosen(pool);
  const { sizes } = pool;
  const smaller = sizes[chosen - 1];
  const best = sizes[chosen]!;
  const larger = sizes[chosen + 1];
  const money = (amount: number) => formatRoughMoney(Math.max(0, amount), result.currency);
  const isPriced = best.cost.downtime !== null;
  const getLoss = ({ cost }: PoolSize) => cost.total - cost.hosts;
  /** Describes the downtime of the service that gains the most from the larger of two sizes. */
  const compare = (from: PoolSize, to: PoolSize): string => {
    if (pool.tiers.length === 0) return `${to.hosts < from.hosts ? "leaves less" : "adds"} room for its clusters`;
    const name = maxBy(Object.keys(from.services), (key) =>
      Math.abs(getWorstDowntime(from, [key]) - getWorstDowntime(to, [key])),
    );
    const [before, after] = [from, to].map((size) =>
      formatRoughDuration(getWorstDowntime(size, [name]) + (size.maintenanceDowntimePerYear ?? 0)),
    );
    return before === after
      ? "makes no noticeable difference"
      : `changes the downtime of ${name} from ${before} to ${after} per year`;
  };
  const whyNotSmaller = (size: PoolSize): string => {
    const saving = `${nameSize(size)} saves ${money(best.cost.hosts - size.cost.hosts)} per year`;
    if (size.missed.length > best.missed.length) return `${saving}, but misses ${describeMissed(size)}.`;
    return isPriced
      ? `${saving} on hosts, but adds ${money(getLoss(size) - getLoss(best))} of downtime.`
      : `${saving}, but ${compare(best, size)}.`;
  };
  const whyNotLarger = (size: PoolSize): string =>
    `${nameSize(size)} costs ${money(size.cost.hosts - best.cost.hosts)} more per year and ${isPriced ? `avoids ${size.cost.total < best.cost.total ? "" : "only "}${money(getLoss(best) - getLoss(size))} of downtime` : compare(best, size)}.`;
  const pays = pool.purchase?.sizes[chosen + 1]?.paysAbovePerMinute;
  return flattenAndDropFalsy(
    !isExplainedInConclusion(result, pool) && explainPoolSize(result, pool),
    smaller && whyNotSmaller(smaller),
    larger && whyNotLarger(larger),
    !isPriced && pays && pays <= MAX_BREAK_EVEN ? `It pays if downtime costs over ${money(pays)} a minute.` : false,
  );
}
