// Reads the rows of a table of tiers, each of which describes a tier or one of its systems.

import { groupBy, unique } from "../../kernel/collections.js";
import { IGNORED_ROLE } from "../tables/columnChoices.js";
import type { Column } from "../tables/columns.js";
import { matchesAny, NO_VALUE } from "../tables/columns.js";
import { findCurrency } from "../tables/moneyHeaders.js";
import { listRivals, warnOfRivals } from "../tables/rivalColumns.js";
import type { SheetRow } from "../tables/sheets.js";
import type { Table } from "../tables/table.js";
import {
  ALL_TARGET_KINDS,
  collectTargets,
  createTargetReaders,
  listTargetColumns,
  nameAllTargets,
  type RansomwareTargets,
  type RecoveryTargets,
  TARGET_COLUMNS,
} from "../tables/targetColumns.js";
import { findImpactTime, listImpactColumns } from "./impactColumns.js";
import { createTierFinder, foldTierName } from "./tierNames.js";
import { SYSTEM_HEADER } from "./tierRules.js";

/** The most tiers, or services of a stack, whose recovery is planned together. */
export const MAX_TIERS = 200;

export const TIER_COLUMNS = {
  tier: {
    headers:
      "(dr|recovery)tier(name)? (service|app|application|criticality)?tier(name|level)? name group class priority criticality|category|level",
    ranks: { required: 0, plain: 1 },
  },
  match: "match(es)? rules? filter pattern members vms systems",
  /** In a table with a row for each system, which has no rules. */
  system: `(vm|server|host)(name)? (system|app|application|asset)(name)? ${SYSTEM_HEADER} name`,
  ...TARGET_COLUMNS,
  downtimeCost: {
    headers: ".*(downtime|outage)cost.*|costof(downtime|outage).* (hourly)?cost.*",
    admits: (column: Column) => findImpactTime(column) === undefined,
    fits: ({ sample }: Column) => sample.some((cell) => /\d/.test(String(cell))),
    resembles: ({ key, header, sample }: Column) =>
      /impact|loss|lost|revenue|damage/.test(key) &&
      findCurrency(`${header} ${sample[0]}`) !== undefined &&
      /\/|per|hourly|daily/i.test(`${header} ${sample[0]}`),
  },
  /** A table may have several, which `impactColumns.ts` reads. */
  impact: {
    headers: ".*(\\d|hour|day|week|month).*",
    admits: (column: Column) => findImpactTime(column) !== undefined,
  },
  after: "(starts?)?after depends(on)? dependenc(y|ies) waitsfor requires needs prerequisites?",
  runsTwice: "(can)?runs?twice.*",
};

export type TiersTable = Table<keyof typeof TIER_COLUMNS>;

/** Whether a table has a cost of downtime, or impacts. */
export const statesCosts = (table: TiersTable): boolean =>
  table.columns.downtimeCost !== undefined || listImpactColumns(table).length > 0;

/** Whether a table names tiers or systems, and states targets or costs for them. */
export const statesTiers = (table: TiersTable): boolean =>
  Boolean(table.columns.tier ?? table.columns.system) && (listTargetColumns(table).length > 0 || statesCosts(table));

/** Finds the column that may hold the names of a table that has targets or costs, but no known header for its names. */
export function findUnknownNames(table: TiersTable): Column | undefined {
  const { columns, header } = table;
  if ((columns.tier ?? columns.system) || (listTargetColumns(table).length === 0 && !statesCosts(table)))
    return undefined;
  const isWord = (cell: unknown): boolean => /^\p{L}/u.test(String(cell));
  return header.find((column) => !table.findUse(column) && column.sample.some(isWord));
}

/** A row of a table of tiers. */
export interface TierEntry extends RecoveryTargets, RansomwareTargets {
  readonly row: SheetRow;
  /** That of its tier. */
  readonly name: string;
  /** Its rules, as text. */
  readonly match: string;
}

/**
 * Reads the rows. In a table with a row for each system, each is a tier by itself, unless the table sorts them into tiers that
 * agree on everything else. Too many systems for that are grouped by their targets.
 */
export function readEntries(table: TiersTable, mayGroup = true): TierEntry[] {
  const { columns } = table;
  const readers = createTargetReaders(table);
  const entries = table.rows.map((row) => {
    const system = table.readText(row, columns.system).trim();
    const ofSystem = /[&=<>]| or /i.test(system) ? `"${system.replaceAll('"', "?")}"` : system;
    const match = (ofSystem || table.readText(row, columns.match)).replace(/^-+$/, "");
    return {
      row,
      name: table.readText(row, columns.tier).trim(),
      system,
      match,
      ...collectTargets((kind) => table.collect(() => readers[kind](row))),
    };
  });
  if (!columns.system) return entries;
  const findTier = createTierFinder(unique(entries.map(({ name }) => name)));
  const agree = (same: readonly (typeof entries)[number][]): boolean =>
    ALL_TARGET_KINDS.every((kind) => unique(same.flatMap((entry) => entry[kind] ?? [])).length < 2) &&
    [columns.downtimeCost, columns.runsTwice, ...listImpactColumns(table).map(({ column }) => column)].every(
      (column) => unique(same.flatMap(({ row }) => table.readText(row, column) || [])).length < 2,
    );
  const hasTiers =
    entries.every(
      ({ name, row }) => name && splitAwaited(table.readText(row, columns.after), findTier).every(findTier),
    ) && [...groupBy(entries, ({ name }) => foldTierName(name)).values()].every(agree);
  if (hasTiers) return entries;
  const isGrouped = mayGroup && entries.length > MAX_TIERS && !columns.after && !statesCosts(table);
  return entries.map((entry) => ({ ...entry, name: isGrouped ? nameAllTargets(entry) : entry.system || entry.name }));
}

/** Decides which columns name the tiers and their members. */
export function settleNames(table: TiersTable): void {
  const { columns, chosen } = table;
  // A column "VMs" may count them.
  if (columns.match?.isNumeric) delete columns.match;
  // To ignore "Tier" is meant for the VMs, since this table cannot do without it.
  const ignored = chosen.findIndex(
    ({ role, column }) => role === IGNORED_ROLE && matchesAny(column, TIER_COLUMNS.tier.headers),
  );
  if (!columns.tier && !columns.system && ignored >= 0) columns.tier = chosen.splice(ignored, 1)[0]!.column;
  if (columns.system && columns.match) {
    columns.tier ??= columns.system;
    delete columns.system;
  }
  const others = listRivals(table, "tier").filter(
    ({ column }) =>
      column.key.endsWith("tier") &&
      table.rows.some((row) => table.readText(row, column) !== table.readText(row, columns.tier)),
  );
  if (columns.tier) warnOfRivals(table, "tier", columns.tier, others);
  for (const { column } of table.candidates.tier) table.explained.add(column.index);
}

export type TierFinder = ReturnType<typeof createTierFinder>;

/** Splits a cell into the names of the tiers to wait for. A name may itself contain a separator. */
export function splitAwaited(text: string, findTier: TierFinder): string[] {
  const whole = findTier(text);
  if (whole && foldTierName(whole) === foldTierName(text)) return [text];
  return NO_VALUE.test(text)
    ? []
    : text
        .split(/[,;|]| (?:and|[&+]) /i)
        .map((part) => part.trim())
        .filter(Boolean);
}
