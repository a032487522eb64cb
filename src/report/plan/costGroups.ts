// The cost of a recommendation, grouped as a buyer would.

import { formatMoneyAmount } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { sum, sumBy } from "../../kernel/collections.js";
import { roundEstimatedCost } from "../../planner/advice/explanation/roundedTotals.js";
import type { BillOfMaterialsItem, PlanResult } from "../../results/planResultSchema.js";
import { muted, paragraph, type Section, strong, table, titledSection } from "../format/document.js";
import { formatPartsOfSum, roundPartsOfSum } from "../format/partsOfSum.js";
import { countToBuy } from "./planCosts.js";

type Recommendation = NonNullable<PlanResult["recommendation"]>;
type Items = readonly BillOfMaterialsItem[];

interface CostGroup {
  readonly name: string;
  readonly items: Items;
}

const STAFF = "Staff time";

/** The keys of the price list in each group. The id of an item starts with its key. */
const KEYS_BY_GROUP: Readonly<Record<string, string>> = {
  "Servers, space and support": `server spareServer instance cloudInstance replicaReceiver witness fencing power colocation rack
    siteSpace support hardwareSupport repair`,
  "Storage and backups": `dataStorage sharedStorage volume cloudStorage backupStorage backupRetention backupCopy
    offSiteBackup remoteBackupStorage replicaJournal immutableStorage
    immutableVault logArchive snapshots`,
  Network: `loadBalancer siteLine siteBackupLine siteNetwork smallSiteNetwork cloudNetwork cloudVpn
    crossZoneTraffic crossRegionTraffic trafficSteering`,
  Licenses: "clusterLicence softwareLicence servingLicence vmReplication diskReplication",
  [STAFF]: "staffHour siteUpkeep siteFailoverTests standbyUpkeep",
};
/** The group of the items that a user has added to the price list. */
const OTHER = "Other";

/** Returns the group of an item in a bill of materials. */
export const findCostGroup = (what: string): string =>
  Object.entries(KEYS_BY_GROUP).find(([, keys]) => keys.split(/\s+/).includes(what.split(" ")[0]!))?.[0] ?? OTHER;

/** Sums up what must be bought at the start and lasts for more than a year, without the servers that the user owns. */
export const sumUpFront = (recommendation: Recommendation, items: Items = recommendation.purchases): number =>
  sumBy(items, (one) => (one.every > YEAR ? one.unitPrice * countToBuy(recommendation, one, 0) : 0));

const sumPerYear = (items: Items): number => sumBy(items, (one) => one.costPerYear);

/** Formats the amount of each group, and then their sum. Staff time is rounded as it is in the conclusion. */
function formatColumn(groups: readonly CostGroup[], sumItems: (items: Items) => number, currency: string): string[] {
  const ordered = groups.toSorted((a, b) => Number(b.name === STAFF) - Number(a.name === STAFF));
  const amounts = ordered.map(({ items }) => sumItems(items));
  const texts = formatPartsOfSum(amounts, currency);
  return [
    ...groups.map((group) => (sumItems(group.items) === 0 ? "–" : texts[ordered.indexOf(group)]!)),
    sum(amounts) === 0 ? "–" : formatMoneyAmount(sum(roundPartsOfSum(amounts)), currency),
  ];
}

/** Divides the cost per year into depreciation, fees and staff time, and gives the cash of the first year. Empty if nothing is depreciated. */
function explainCash(recommendation: Recommendation, currency: string): Section {
  const { purchases } = recommendation;
  const lasting = purchases.filter(({ every }) => every > YEAR);
  if (lasting.length === 0) return [];
  const staff = purchases.filter((line) => !lasting.includes(line) && findCostGroup(line.item) === STAFF);
  const fees = purchases.filter((item) => !lasting.includes(item) && !staff.includes(item));
  const amounts = [staff, lasting, fees].map(sumPerYear);
  const [time, depreciation, running] = formatPartsOfSum(amounts, currency);
  const owned = lasting.some((item) => item.owned) ? ", also of the servers that you own" : "";
  const parts = flattenAndDropFalsy(
    `${running} of fees`,
    staff.length > 0 && `${time} of staff time`,
    `${depreciation} of depreciation${owned}`,
  );
  const upFront = roundEstimatedCost(sumUpFront(recommendation));
  const cash = formatMoneyAmount(upFront + roundPartsOfSum(amounts)[2]!, currency);
  const first = recommendation.growing
    ? "The fees are those of the full size, and later nodes are not in the price up front."
    : `In the first year, the cash that you pay is ${cash}: the fees${upFront > 0 ? " and the price up front" : ""}.`;
  return [paragraph(muted(`The cost per year is ${joinWithAnd(parts)}. ${first}`))];
}

/** Builds the table of costs: what is paid up front, and the cost per year with that spread out. */
export function buildCostSection(recommendation: Recommendation, currency: string): Section {
  const groups = [...Object.keys(KEYS_BY_GROUP), OTHER]
    .map((name) => ({ name, items: recommendation.purchases.filter(({ item }) => findCostGroup(item) === name) }))
    .filter(({ items }) => items.length > 0);
  const upFront = formatColumn(groups, (items) => sumUpFront(recommendation, items), currency);
  const perYear = formatColumn(groups, sumPerYear, currency);
  const rows = [
    ...groups.map(({ name }, i) => [name, upFront[i]!, perYear[i]!]),
    ["Total", upFront.at(-1)!, perYear.at(-1)!].map(strong),
  ];
  return titledSection(
    "Estimated costs",
    table(rows, { header: ["Item", "Up front", "Per year"] }),
    ...explainCash(recommendation, currency),
  );
}
