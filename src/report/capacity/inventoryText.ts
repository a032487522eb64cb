import { listVmSources, sumResources } from "../../importers/inventory/inventoryTotals.js";
import type {
  Inventory,
  InventoryCluster,
  InventoryWorkload,
  LeftOutItems,
  LoadHistory,
  Resources,
} from "../../importers/inventory/inventoryTypes.js";
import type { SkippedQuoteRows } from "../../importers/inventory/mergeQuotes.js";
import type { ColumnUse } from "../../importers/tables/columns.js";
import { formatIsoDate } from "../../input/dates/calendar.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { formatDataSize, formatInteger, formatNumber } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatInterval } from "../../input/units/duration.js";
import { groupBy, sumBy, unique } from "../../kernel/collections.js";
import type { Section } from "../format/document.js";
import { table, titledSection } from "../format/document.js";

const formatCount = (count: number, noun: string): string =>
  `${count % 1 === 0 || count >= 100 ? formatInteger(count) : formatNumber(count)} ${noun}${count === 1 ? "" : "s"}`;

/** Memory is in GiB at any size, so that workloads and hosts compare. */
export const formatGibibytes = (bytes: number): string => formatCount(bytes / 2 ** 30, "GiB").replace(/s$/, "");

const TEBIBYTE = 2 ** 40;

/** Formats the sum of the workloads' disks as their table would: in TiB if each is a round number of those, and otherwise in GiB. */
function formatDiskTotal(workloads: readonly Pick<InventoryWorkload, "count" | "storageBytes">[]): string {
  const total = sumBy(workloads, ({ count, storageBytes }) => count * storageBytes);
  const isRound = ({ storageBytes }: (typeof workloads)[number]): boolean => {
    const hundredths = (100 * storageBytes) / TEBIBYTE;
    return Math.abs(hundredths - Math.round(hundredths)) < 1e-6;
  };
  return total >= TEBIBYTE && workloads.every(isRound)
    ? `${formatNumber(total / TEBIBYTE, 7)} TiB`
    : formatGibibytes(total);
}

const formatTotals = (
  total: Resources & { count: number },
  noun: string,
  coreNoun: string,
  disks: string,
  gigahertz = 0,
): string =>
  `${formatCount(total.count, noun)} (${flattenAndDropFalsy(
    (total.cores > 0 || gigahertz === 0) && formatCount(total.cores, coreNoun),
    gigahertz > 0 && `${formatNumber(gigahertz, 4)} GHz`,
    total.memoryBytes > 0 && `${formatGibibytes(total.memoryBytes)} of memory`,
    total.gpus > 0 && formatCount(total.gpus, "GPU"),
    total.storageBytes > 0 && `${disks} of disk`,
  ).join(", ")})`;

/**
 * States the totals that were read, what was left out, and the warnings, as sentences.
 * @param clusters the clusters that the totals cover. Default: all.
 */
export function describeInventory(
  inventory: Inventory,
  clusters: readonly InventoryCluster[] = inventory.clusters,
): string[] {
  const [workload, cpu, host] =
    inventory.format === "Kubernetes"
      ? ["pod", "CPU", "node"]
      : [inventory.format === "Proxmox" ? "guest" : "VM", "vCPU", "host"];
  const [workloads, hosts] = [clusters.flatMap((one) => one.workloads), clusters.flatMap((one) => one.hosts)].map(
    sumResources,
  );
  const gigahertz = sumBy(
    clusters.flatMap((one) => one.workloads),
    (vm) => vm.count * (vm.gigahertz ?? 0),
  );
  const isPart = clusters.length < inventory.clusters.length;
  const totals = flattenAndDropFalsy(
    workloads!.count > 0 &&
      formatTotals(workloads!, workload!, cpu!, formatDiskTotal(clusters.flatMap((one) => one.workloads)), gigahertz),
    // The disks of hosts are decimal, as they are sold.
    hosts!.count > 0 &&
      formatTotals(hosts!, host!, clusters[0]!.countsThreads ? "CPU" : "core", formatDataSize(hosts!.storageBytes)),
  );
  const where = clusters.length > 1 ? ` in ${clusters.length} clusters` : isPart ? ` in ${clusters[0]!.name}` : "";
  const leftOut = inventory.leftOut.filter(({ cluster }) => !isPart || clusters.some(({ name }) => name === cluster));
  const describeLeftOut = (items: readonly [LeftOutItems, ...LeftOutItems[]]): string => {
    const count = sumBy(items, (item) => item.count);
    const subject = formatCount(count, items[0].kind === "host" ? host! : workload!);
    const what = {
      template: formatCount(count, "template"),
      poweredOff: `${subject} that ${count === 1 ? "is" : "are"} off`,
      retired: `${subject} that ${count === 1 ? "is" : "are"} retired`,
      noSize: `${subject} without ${workload === "pod" && items[0].kind === "workload" ? "requests, except for the limit on pods" : "a size"}`,
      unschedulable: `${subject} that ${count === 1 ? "is" : "are"} ${workload === "pod" ? "cordoned, not ready or reserved" : "in maintenance or offline"}`,
    }[items[0].reason];
    const bytes = sumBy(items, ({ storageBytes = 0 }) => storageBytes);
    if (bytes === 0) return what;
    const disks = `${formatGibibytes(bytes)} of disk`;
    return items[0].areDisksKept
      ? `${what} (except for ${count === 1 ? "its" : "their"} ${disks})`
      : `${what} (${disks})`;
  };
  const reasons = [
    ...[...groupBy(leftOut, ({ kind, reason, areDisksKept }) => [kind, reason, areDisksKept].join()).values()].map(
      describeLeftOut,
    ),
    ...describeSkippedRows(inventory.skippedRows),
  ];
  const sheets = inventory.sheets?.map((name) => quoteValueForMessage(name));
  const overhead = clusters[0]!.hostOverhead;
  return flattenAndDropFalsy(
    `Read ${joinWithAnd(totals)}${where}${sheets?.[0] ? ` from the sheet${sheets[1] ? "s" : ""} ${joinWithAnd(sheets)}` : ""}.`,
    overhead &&
      overhead.cores + overhead.memoryBytes > 0 &&
      `DaemonSets take up to ${formatCount(overhead.cores, "CPU")} and ${formatGibibytes(overhead.memoryBytes)} of each node.`,
    reasons.length > 0 && `Left out: ${joinWithAnd(reasons)}.`,
    listInventoryWarnings(inventory),
  );
}

export const listInventoryWarnings = ({ warnings, rowWarnings = [] }: Inventory): string[] => [
  ...rowWarnings,
  ...warnings,
];

/** Names the columns of recovery targets, which a purchase does not use. */
export function describeUnusedTargets(inventory: Inventory): string[] {
  const headers = unique(listVmSources(inventory).flatMap(({ targetHeaders = [] }) => targetHeaders));
  const names = joinWithAnd(headers.map((header) => quoteValueForMessage(header)));
  return headers[0] ? [`${names} ${headers[1] ? "matter" : "matters"} only in a plan for a lost site.`] : [];
}

const describeSkippedRows = ({ totals, remarks } = { totals: 0, remarks: 0 }): string[] =>
  flattenAndDropFalsy(
    totals > 0 && `${formatCount(totals, "row")} of totals`,
    remarks > 0 && `${formatCount(remarks, "row")} of remarks`,
  );

/** States how many quotes were read, and which rows were left out. */
export function describeQuotes(count: number, skipped: SkippedQuoteRows | undefined): string {
  const files = skipped?.files;
  const leftOut = files
    ? files.flatMap((one) => describeSkippedRows(one).map((rows) => `${rows} in ${one.file}`))
    : describeSkippedRows(skipped);
  const source = files ? ` from ${files.length} files` : "";
  return `Read ${formatCount(count, "quote")}${source}${leftOut[0] ? `, and left out ${joinWithAnd(leftOut)}` : ""}.`;
}

/** Builds the table of the columns that were read, with the role and the unit of each. */
export function buildColumnsSections(columns: readonly ColumnUse[]): Section[] {
  const places = groupBy(columns, ({ file, sheet }) => `${file}${sheet === null ? "" : `, sheet ${sheet}`}`);
  return [...places].map(([place, same]) =>
    titledSection(
      `Columns of ${place}`,
      table(
        same.map(({ column, header, role, unit }) => [column, header, role ?? "not used", unit ?? ""]),
        { header: ["Column", "Header", "Role (--columns)", "Unit"] },
      ),
    ),
  );
}

/** States what a history of load shows, and its warnings, as sentences. */
export function describeLoadHistory(history: LoadHistory): string[] {
  const { samples, values, interval, start, end, peak, peakTime, p95, mean, growthPerYear } = history;
  const leftOut = describeSkippedRows(history.skippedRows);
  return flattenAndDropFalsy(
    `The history has ${formatInteger(samples)} ${values}, ${formatInterval(interval)} apart, from ${formatIsoDate(start)} to ${formatIsoDate(end)}${history.series ? `, as the sum of ${history.series} series` : ""}.`,
    leftOut.length > 0 && `Left out: ${joinWithAnd(leftOut)}.`,
    `The peak was ${formatNumber(peak)}/s on ${formatIsoDate(peakTime)}; p95 was ${formatNumber(p95)}/s and the mean ${formatNumber(mean)}/s.`,
    growthPerYear !== undefined &&
      `The peaks ${growthPerYear < 0 ? "fell" : "grew"} by ${formatInteger(100 * Math.abs(growthPerYear))}% a year.`,
    history.warnings,
  );
}
