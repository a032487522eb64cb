import { listDataThreats } from "../../../cluster/disruption/dataThreatSections.js";
import type { ImmutableCopySpec } from "../../../cluster/repair/backupRetention.js";
import type { BackupSpec } from "../../../cluster/repair/backupSection.js";
import { computeDataThreatOutcome, type DataThreatOutcome } from "../../../cluster/repair/cleanCopy.js";
import type { PresetDefaultsTracker } from "../../../input/presets/defaultsTracker.js";
import { formatForInput } from "../../../input/units/parseNumber.js";
import { DAY, YEAR } from "../../../input/units/timeConstants.js";
import { minBy, sumBy } from "../../../kernel/collections.js";
import type { DataPrices } from "../../../scenario/prices/dataPrices.js";
import type { Scenario } from "../../../scenario/resolvedScenarioTypes.js";
import { readBlock, type SectionFields } from "../../../scenario/scenarioFields.js";
import { listBackupProtectionItems } from "../../../study/dataThreats/backupProtectionCost.js";
import { computeCostWeightedOutage, priceDataThreat } from "../../../study/dataThreats/dataLossCost.js";
import type { DesignChoice } from "../choices/designChoice.js";

/** The retentions that a plan considers, in seconds. */
const COMMON_RETENTIONS = [14, 30, 60, 90, 180, 365, 730].map((days) => days * DAY);

/** One combination of retention and immutable copy, with its annual price for one cluster. */
export interface BackupProtectionOption {
  readonly backup: BackupSpec;
  readonly cost: number;
  /** The part of `cost` that pays for the immutable copy. */
  readonly immutableCost: number;
  readonly outcomes: readonly DataThreatOutcome[];
}

type PricedCluster = { readonly scenario: Scenario };

const TERABYTE = 1e12;

/** Prices a cluster's data threats and their protection if it had these backups. */
export function buildBackupProtectionOption({ scenario }: PricedCluster, backup: BackupSpec): BackupProtectionOption {
  const items = listBackupProtectionItems(backup, backup.data.size / TERABYTE, scenario.prices);
  const sumCosts = (...names: string[]): number =>
    sumBy(items, ({ name, quantity, price }) => (names.includes(name) ? quantity * price.amount : 0));
  const immutableCost = sumCosts("immutableVault", "immutableStorage");
  return {
    backup,
    cost: sumCosts("backupRetention") + immutableCost,
    immutableCost,
    outcomes: listDataThreats(scenario.spec).map((threat) => computeDataThreatOutcome(threat, backup)),
  };
}

/**
 * Lists the current backups first, and then every way to keep them longer or to add an immutable copy. Empty if the
 * cluster faces no data threat.
 * @param offer the immutable copy that can be bought. Without a retention, each common one is tried.
 */
export function listBackupProtectionOptions(
  cluster: PricedCluster,
  offer: Partial<ImmutableCopySpec> = {},
): BackupProtectionOption[] {
  const { spec, state } = cluster.scenario;
  if (state === "stateless" || listDataThreats(spec).length === 0) return [];
  return listProtectedBackups(spec.backup, offer).map((backup) => buildBackupProtectionOption(cluster, backup));
}

/** Lists the common retentions that keep a copy until the next one is made, or else the fewest whole days that do. */
function listRetentionsForInterval(every: number): number[] {
  const common = COMMON_RETENTIONS.filter((kept) => kept >= every);
  return common.length > 0 ? common : [Math.ceil(every / DAY) * DAY];
}

/** Lists the backups of those options. */
export function listProtectedBackups(backup: BackupSpec, offer: Partial<ImmutableCopySpec>): BackupSpec[] {
  const extend = (current: number, every = backup.every): number[] => [
    current,
    ...listRetentionsForInterval(every).filter((longer) => longer > current),
  ];
  const own = backup.immutable;
  // A stated price is for a stated retention.
  const ownRetentions = own && (own.price === undefined ? extend(own.retention, own.every) : [own.retention]);
  const offered = offer.retention ? [offer.retention] : listRetentionsForInterval(offer.every ?? backup.every);
  const copies = ownRetentions
    ? ownRetentions.map((retention) => ({ ...own, retention }))
    : [undefined, ...offered.map((retention) => ({ ...offer, retention }))];
  return copies.flatMap((immutable) =>
    extend(backup.retention!).map((retention) => ({ ...backup, retention, immutable })),
  );
}

/** Returns the immutable copy that a plan may buy. One with a stated price has a fixed retention. */
export function resolveOffer(needs: Scenario["needs"], presets: PresetDefaultsTracker): Partial<ImmutableCopySpec> {
  const { every, retention, price } = needs?.immutableCopy ?? {};
  const fixed = retention ?? (price && presets.seconds("backup.immutable.retention"));
  return { every, price: price && price.perSecond * YEAR, ...(fixed && { retention: fixed }) };
}

/** The prices by which an option's expected loss is computed. */
export interface BackupLossPrices {
  /** Undefined if lost data costs nothing. */
  readonly data: DataPrices | undefined;
  /** The first nonzero cost per second of downtime. */
  readonly downtimeRate: number;
  /** The scenario's downtime cost, whose later rates are scaled to `downtimeRate`. */
  readonly downtimeCost?: Scenario["downtimeCost"];
}

/** Returns the expected annual loss from one data threat. */
export function computeExpectedLoss(outcome: DataThreatOutcome, { downtimeCost, ...prices }: BackupLossPrices): number {
  const { lostWrites, allData } = priceDataThreat(outcome, prices.data);
  const downtime = outcome.incidentsPerYear * computeCostWeightedOutage(outcome, downtimeCost);
  return lostWrites + allData + downtime * prices.downtimeRate;
}

/** Formats a retention as a scenario value: `90d`. */
const formatRetention = (seconds: number): string => `${formatForInput(seconds / DAY)}d`;

/**
 * Returns the features of a change from the current backups, and the keys of `backup:` that make it; undefined if
 * nothing changes.
 * @param rawCopy the immutable copy that the scenario has or offers, as written.
 */
export function describeBackupProtectionChange(
  current: BackupSpec,
  { retention, immutable }: BackupSpec,
  rawCopy: SectionFields<"backup">["immutable"],
): { readonly features: DesignChoice["features"]; readonly changes: SectionFields<"backup"> } | undefined {
  const longer = retention === current.retention ? undefined : retention;
  const locked = immutable?.retention === current.immutable?.retention ? undefined : immutable?.retention;
  if (!longer && !locked) return undefined;
  const features = [
    ...(longer ? [{ kind: "backupRetention" as const, seconds: longer }] : []),
    ...(locked ? [{ kind: "immutableCopy" as const, seconds: locked }] : []),
  ];
  const changes: SectionFields<"backup"> = {
    ...(longer && { retention: formatRetention(longer) }),
    ...(locked && { immutable: { ...readBlock(rawCopy), retention: formatRetention(locked) } }),
  };
  return { features, changes };
}

/** Finds the option whose price and expected loss add up to the least. */
export const findCheapestBackupProtection = (
  options: readonly BackupProtectionOption[],
  prices: BackupLossPrices,
  copies = 1,
): BackupProtectionOption =>
  minBy(options, ({ cost, outcomes }) => copies * cost + sumBy(outcomes, (one) => computeExpectedLoss(one, prices)));
