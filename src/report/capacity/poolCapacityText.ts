import { joinMessages } from "../../input/format/messages/combineMessages.js";
import type { Message } from "../../input/format/messages/message.js";
import { formatRoughMoney, formatYearlyRate } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, formatCountWithNoun, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatRoughDuration } from "../../input/units/duration.js";
import { maxBy } from "../../kernel/collections.js";
import type { PoolCapacityResult, PoolSize, PoolSizing } from "../../results/poolCapacityResultSchema.js";
import { formatPriority } from "../../study/stack/pools/poolNotes.js";
import { layOutConclusion } from "../answer/conclusion.js";
import { buildScopeTable } from "../assessment/assessmentText.js";
import { getScenarioTitle } from "../charts/scenarioTitle.js";
import { describeEstimatedDefaults } from "../format/assumptionsAndProvenance.js";
import type { Block } from "../format/document.js";
import {
  heading,
  type Inline,
  list,
  muted,
  paragraph,
  type Section,
  table,
  titledSection,
  verdictMark,
} from "../format/document.js";
import { createDocumentFormatter } from "../format/renderDocument.js";
import { buildColumnTable } from "../format/tableColumns.js";
import { buildWarningsSection } from "../format/verdictBlocks.js";
import { formatServiceNames, listUtilizations } from "../stack/poolsTable.js";
import {
  concludePools,
  describeMissed,
  explainPoolSize,
  hasOwnPurchase,
  isExplainedInConclusion,
  nameSize,
} from "./poolCapacityConclusion.js";
import { buildOrdersSection, buildQuotesSection, describeNewHosts, MAX_BREAK_EVEN } from "./purchaseText.js";

/** Formats the output of `hasim capacity --details` for a stack with pools. */
export const formatPoolDetails = createDocumentFormatter<PoolCapacityResult>((result) => [
  layOutConclusion({ title: getScenarioTitle(result.scenario), conclusion: concludePools(result) }),
  ...result.pools.flatMap((pool) => buildPoolSections(result, pool)),
  [
    ...buildScopeTable(result.assessment, { subject: "Whole stack", own: "service failures", decides: "the size" }),
    paragraph(muted("The whole stack is down whenever any service that users see is down."), { indent: 2 }),
  ],
  buildWarningsSection(result.warnings),
  titledSection("Assumed", list(result.notes.filter((note) => !note.includes(": Platform ")))),
  flattenAndDropFalsy(describeEstimatedDefaults(result.assumptions)).map((text) =>
    paragraph(`${text} To list them, use hasim run --details.`),
  ),
]);

const findChosen = ({ sizes, recommendation }: PoolSizing): number =>
  sizes.findIndex(({ hosts }) => hosts === recommendation.hosts);

/** Says what a pool holds, and how many hosts that takes. */
export const describePoolLoad = ({ understood, minimumHosts }: PoolSizing): string =>
  `${understood}. With no host down, they need N = ${minimumHosts}.`;

const buildPoolSections = (result: PoolCapacityResult, pool: PoolSizing): Section[] => [
  [heading(`Pool ${pool.name}`), paragraph(describePoolLoad(pool))],
  [paragraph(joinMessages(compareNeighboringSizes(result, pool)))],
  ...buildPoolTables(result, pool),
  ...buildPurchaseSections(pool),
];

/** Builds what to order, if there is a quote or growth. */
export function buildPurchaseSections(pool: PoolSizing): Section[] {
  const { purchase } = pool;
  if (!purchase || !hasOwnPurchase(pool)) return [];
  const summary = paragraph(describeNewHosts(purchase));
  return [[summary], buildQuotesSection(purchase), buildOrdersSection(purchase)];
}

/** Builds the table of the sizes that were compared. */
export const buildPoolSizesTable = (result: PoolCapacityResult, pool: PoolSizing): Block =>
  buildColumnTable(pool.sizes, listColumns(result, pool), { highlight: findChosen(pool) });

/** Builds that table with its legend, and the facts about the recommended one. */
export function buildPoolTables(result: PoolCapacityResult, pool: PoolSizing): Section[] {
  const { sizes, hostFailuresPerYear, meanRestart } = pool;
  const chosen = findChosen(pool);
  const best = sizes[chosen]!;
  const used = listUtilizations(best);
  return [
    [buildPoolSizesTable(result, pool), paragraph(muted(describeColumns(pool)), { indent: 2 })],
    [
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
    ],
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

type Column = readonly [string, (size: PoolSize) => Inline];

function listColumns({ targets, currency }: PoolCapacityResult, pool: PoolSizing): Column[] {
  const isPriced = pool.sizes[0]!.cost.downtime !== null;
  const countMet = ({ missed }: PoolSize) => (targets > 1 ? ` ${targets - missed.length} of ${targets}` : "");
  return [
    ["Size", (size) => `${nameSize(size)}${size.hosts === pool.currentHosts ? " (now)" : ""}`],
    ["Hosts", ({ hosts }) => `${hosts}`],
    ["Hosts/yr", ({ cost }) => formatRoughMoney(cost.hosts, currency)],
    ...listTiers(pool).map(
      ({ name, services }): Column => [name, (size) => formatRoughDuration(getWorstDowntime(size, services))],
    ),
    ...(pool.purchase
      ? [["Patching", (size) => formatPatching(size.maintenanceDowntimePerYear)] satisfies Column]
      : []),
    ...(targets > 0
      ? [["Targets", (size) => [verdictMark(size.missed.length === 0), countMet(size)]] satisfies Column]
      : []),
    ...(isPriced ? [["Total/yr", ({ cost }) => formatRoughMoney(cost.total, currency)] satisfies Column] : []),
  ];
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
export function compareNeighboringSizes(result: PoolCapacityResult, pool: PoolSizing): Message[] {
  const chosen = findChosen(pool);
  const { sizes } = pool;
  const [smaller, best, larger] = [sizes[chosen - 1], sizes[chosen]!, sizes[chosen + 1]];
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
    `${nameSize(size)} costs ${money(size.cost.hosts - best.cost.hosts)} more per year and ${isPriced ? `avoids only ${money(getLoss(best) - getLoss(size))} of downtime` : compare(best, size)}.`;
  const pays = pool.purchase?.sizes[chosen + 1]?.paysAbovePerMinute;
  return flattenAndDropFalsy(
    !isExplainedInConclusion(result, pool) && explainPoolSize(result, pool),
    smaller && whyNotSmaller(smaller),
    larger && whyNotLarger(larger),
    !isPriced && pays && pays <= MAX_BREAK_EVEN ? `It pays if downtime costs over ${money(pays)} a minute.` : false,
  );
}
