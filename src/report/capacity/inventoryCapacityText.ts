import { joinMessagesWithAnd } from "../../input/format/messages/combineMessages.js";
import { flagAside, type Message, say } from "../../input/format/messages/message.js";
import { restoreMessages } from "../../input/format/messages/storedMessages.js";
import { formatInteger, formatNumber } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, formatCountWithNoun, joinWithAnd } from "../../input/format/wordingHelpers.js";
import type {
  ClusterCapacity,
  InventoryCapacityResult,
  TodaysDensity,
} from "../../results/inventoryCapacityResultSchema.js";
import { layOutConclusion } from "../answer/conclusion.js";
import { muted, paragraph, type Section, verdictMark } from "../format/document.js";
import { createDocumentFormatter } from "../format/renderDocument.js";
import { listOtherWarnings } from "../format/uncheckedRequirements.js";
import { describeUncoveredSiteLoss } from "../format/uncoveredSiteLoss.js";
import { buildWarningsSection } from "../format/verdictBlocks.js";
import { buildDesignsTable, listDesignRemarks } from "./designText.js";
import { concludeInventory, qualifiesVerdict } from "./inventoryConclusion.js";
import {
  buildOrdersSection,
  buildQuotesSection,
  buildSparesSection,
  buildTable,
  type Column,
  describeNewHosts,
  formatOffset,
  formatResource,
  formatUtilization,
  getLimit,
} from "./purchaseText.js";
import { buildRoomTable } from "./roomText.js";
import { buildPlannedHostsTable, buildTotalBill, describeAssumedHost } from "./totalText.js";

/** Formats the output of `hasim capacity --details` for an inventory. */
export const formatInventoryDetails = createDocumentFormatter<InventoryCapacityResult>((result) => [
  layOutConclusion({ conclusion: concludeInventory(result) }),
  listInventoryFindings(result).map((text) => paragraph(text)),
  ...buildInventorySections(result),
]);

/** Lists what the details and the report add to the conclusion. */
export const listInventoryFindings = (result: InventoryCapacityResult): Message[] => {
  const { purchase, density, assessment } = result;
  return flattenAndDropFalsy(
    assessment?.targets.flatMap(({ name, asked, got, verdict }) =>
      name === "budget" ? `The budget of ${asked} is ${verdict}: ${got}.` : [],
    ),
    density && describeDensity(density),
    purchase && describeNewHosts(purchase),
    describeAssumedHost(result),
    describeUncoveredSiteLoss(result.uncoveredSiteLoss),
  );
};

/** Says what holds at today's density, if the assumed ratio leads to another size. */
const describeDensity = ({
  vcpusPerCore,
  hosts,
  assumed,
  afterMargins,
  assumedHosts,
}: TodaysDensity): Message | false =>
  hosts !== assumedHosts &&
  say`You run ${formatNumber(vcpusPerCore, 3)} vCPUs per core today, and keeping that density takes ${formatCountWithNoun(hosts, "host")} with the spare. This answer assumes ${formatNumber(assumed, 3)} per core, or ${formatNumber(afterMargins, 2)} after margins${flagAside("--overcommit")}.`;

/** Builds the tables of the purchase and of the present clusters, what was read, and the rules. */
export function buildInventorySections(result: InventoryCapacityResult): Section[] {
  const { purchase, assessment, notes } = result;
  const unit = `an average VM or pod in the ${assessment?.scope} scope`;
  return [
    ...(purchase
      ? [
          [...buildDesignsTable(purchase), ...listDesignRemarks(result).map((text) => paragraph(text, { indent: 2 }))],
          buildQuotesSection(purchase),
          buildOrdersSection(purchase),
          buildSparesSection(purchase, unit),
        ]
      : []),
    result.total && !purchase ? buildPlannedHostsTable(result, Number.POSITIVE_INFINITY) : [],
    buildClustersSection(result),
    result.total ? buildTotalBill(result.total) : [],
    buildWarningsSection(listOtherWarnings(result).filter((warning) => !qualifiesVerdict(warning))),
    [paragraph([...listTotalsRead(result), ...notes].join(" ")), paragraph(muted(describeInventoryRules(result)))],
  ];
}

/** Lists what was read, without the warnings that stand elsewhere. */
export const listTotalsRead = ({ read, warnings = [] }: InventoryCapacityResult): string[] =>
  read.filter((sentence) => !warnings.some(({ text }) => text === sentence));

export const describeInventoryRules = ({ rules, ...result }: InventoryCapacityResult): Message =>
  rules.length > 0 ? say`Sized with ${joinMessagesWithAnd(restoreMessages(result, rules))}.` : "";

function describeRoom({ today }: ClusterCapacity): string {
  if (!today?.hasSpare) return "–";
  if (today.lastsFor === null) return formatUtilization(today.roomToGrow!);
  return today.lastsUntil ?? `in ${formatOffset(today.lastsFor)}`;
}

/** Builds the table of the present clusters, unless the file describes no hosts. */
export function buildClustersSection({ clusters, purchase }: InventoryCapacityResult): Section {
  if (!clusters.some(({ today }) => today)) return buildRoomTable(clusters);
  const hasOtherDensity =
    !purchase && clusters.some(({ today }) => today?.density && today.density.hosts !== today.hostsNeeded);
  const describeLimit = ({ today, hosts }: ClusterCapacity): string => {
    if (hosts.count === 1) return "no host is left";
    const limit = today && getLimit(today);
    const share = limit ? today.utilization[limit] : undefined;
    return `${formatResource(limit)}${share === undefined ? "" : ` ${formatUtilization(share)}`}`;
  };
  const columns: (Column<ClusterCapacity> | false)[] = [
    ["Today", ({ name }) => name],
    ["Hosts", ({ hosts }) => formatInteger(hosts.count)],
    ["N+1", ({ today }) => verdictMark(today?.hasSpare ?? null)],
    ["Needs", ({ today }) => `${today?.hostsNeeded ?? "–"}`],
    hasOtherDensity && ["As today", ({ today }) => `${today?.density?.hosts ?? "–"}`],
    ["Limit, one host down", describeLimit],
    clusters.some(({ today }) => today?.hasSpare) && [
      clusters.some(({ today }) => today?.lastsFor) ? "N+1 ends" : "Room to grow",
      describeRoom,
    ],
    clusters[0]!.licenses !== null && ["Licenses", ({ licenses }) => formatInteger(licenses!)],
  ];
  const degraded = clusters
    .filter(({ today }) => today?.hasSpare && today.canRebuild === false)
    .map(({ name }) => name);
  const legend = flattenAndDropFalsy(
    hasOtherDensity &&
      '"Needs" assumes the ratio of vCPUs to cores below; "As today" keeps the ratio that the cluster runs now.',
    degraded.length > 0 &&
      `The storage of ${joinWithAnd(degraded)} survives the loss of a host degraded, and cannot rebuild until it returns.`,
  );
  return [buildTable(clusters, columns), ...legend.map((text) => paragraph(text, { indent: 2 }))];
}
