import { findClosestMatch } from "../../input/diagnostics/didYouMean.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { uniqueMessages } from "../../input/format/messages/combineMessages.js";
import { advice, say } from "../../input/format/messages/message.js";
import { storeMessages, type WithMessages } from "../../input/format/messages/storedMessages.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { groupBy, unique } from "../../kernel/collections.js";
import { getOrCompute } from "../../kernel/memoize.js";
import type { EscalatingDowntimeCost } from "../../scenario/prices/escalatingDowntimeCost.js";
import { columnChoice, FILL_DOWN_ROLE } from "../tables/columnChoices.js";
import type { Column } from "../tables/columns.js";
import type { OtherReading } from "../tables/doubts.js";
import { doubtEmptyCells } from "../tables/groupColumns.js";
import { MissingTableError } from "../tables/missingTables.js";
import { settleRivals } from "../tables/rivalColumns.js";
import type { Sheet, SheetRow } from "../tables/sheets.js";
import type { TableReading } from "../tables/tableReading.js";
import { findStrictest, listTargetColumns, type RansomwareTargets } from "../tables/targetColumns.js";
import { readMoneyRate } from "../tables/timeCells.js";
import { isOnlyTotal } from "../tables/totalRows.js";
import { accountForOtherTargets, type UnreadTargets } from "../tables/unreadTargets.js";
import { readYesNo } from "../tables/yesNoCells.js";
import {
  APPLICATION_COLUMNS,
  type ApplicationFacts,
  type ApplicationsTable,
  checkApplicationRows,
  createFactReaders,
} from "./applicationColumns.js";
import { createImpactReader, listImpactColumns, readListedImpacts } from "./impactColumns.js";
import {
  findUnknownNames,
  MAX_TIERS,
  readEntries,
  settleNames,
  splitAwaited,
  statesCosts,
  statesTiers,
  TIER_COLUMNS,
  type TierEntry,
  type TierFinder,
  type TiersTable,
} from "./tierEntries.js";
import { createTierFinder, foldTierName } from "./tierNames.js";
import type { TierRule } from "./tierRules.js";
import { parseTierRules } from "./tierRules.js";

/** A tier as a table states it. Times are in seconds. */
export interface StatedTier extends RansomwareTargets, ApplicationFacts {
  readonly name: string;
  /** Its first row, at the start of a sentence. */
  readonly row: string;
  readonly rto?: number | undefined;
  readonly rpo?: number | undefined;
  readonly downtimeCost?: EscalatingDowntimeCost | undefined;
  /** Present if the table states that its downtime costs nothing. It then has no `downtimeCost`. */
  readonly isFree?: true;
  /** The names of the tiers that it waits for. */
  readonly after: readonly string[];
  /** Whether its application can run in two places at once, and so have a running standby. */
  readonly runsTwice?: boolean | undefined;
}

/** The tiers of a site, and the rules that select their VMs. */
export interface TierTable extends WithMessages {
  readonly kind: "tiers";
  readonly file: string;
  /** True if each tier is an application with servers of its own, and selects no VMs. */
  readonly listsApplications?: true;
  readonly tiers: readonly StatedTier[];
  /** The first that matches decides. */
  readonly rules: readonly (TierRule & { readonly tier: string; readonly row: string })[];
  /** Whole sentences. */
  readonly warnings: readonly string[];
  /** Present if a column looks like targets that the table otherwise lacks. */
  readonly unreadTargets?: readonly UnreadTargets[];
  /** Present if its empty cells may repeat the values above them. */
  readonly otherReading?: OtherReading<TierTable> | undefined;
}

/**
 * Reads a table of tiers. A tier may have several rows, each with further rules.
 * @throws UnparsableFileError
 */
export const readTierTable = (file: string, sheets: readonly Sheet[], reading: TableReading): TierTable =>
  readTierTableWithCells(file, sheets, reading).table;

/**
 * Reads a table in which each row is an application, such as a business impact analysis.
 * @throws UnparsableFileError
 */
export const readApplicationTable = (file: string, sheets: readonly Sheet[], reading: TableReading): TierTable =>
  readTierTableWithCells(file, sheets, reading, true).table;

/** Like `readTierTable`, and also returns the table as a spreadsheet shows it. */
export function readTierTableWithCells(
  file: string,
  sheets: readonly Sheet[],
  reading: TableReading,
  listsApplications = false,
): { readonly table: TierTable; readonly cells: string[][] } {
  const listsNoVms = ({ header }: TiersTable) => !header.some(({ key }) => /cpu|memory|^ram$/.test(key));
  const roles = listsApplications ? APPLICATION_COLUMNS : TIER_COLUMNS;
  const table = reading.chooseTable<keyof typeof TIER_COLUMNS>("tiers", sheets, roles, statesTiers, listsNoVms);
  if (!table?.rows[0])
    throw new MissingTableError(
      { file },
      `has no table of ${listsApplications ? "applications, with a row for each" : "tiers, with a row for each tier"} below the header`,
      listsApplications
        ? "Application,Cost per hour,RTO,RPO,Data size,Depends on"
        : "Tier,Match,RTO,RPO,Downtime cost,After,Runs twice",
    );
  const { columns } = table;
  // Applications of the same criticality still have servers of their own.
  if (listsApplications && columns.system) delete columns.tier;
  settleNames(table);
  const unknown = findUnknownNames(table);
  if (unknown)
    throw table.createError(
      table.headerRow,
      unknown,
      say`is no known header, and no other column has the names; call it "${listsApplications ? "Application" : "Tier"}"${advice`, or use ${columnChoice(listsApplications ? "system" : "tier", table.identify(unknown))}`}`,
    );
  table.require({
    ...(!(columns.system ?? columns.tier) && (listsApplications ? { system: "Application" } : { tier: "Tier" })),
    ...(listTargetColumns(table).length === 0 && !statesCosts(table) && { rto: "RTO" }),
  });
  settleRivals(table, "downtimeCost", "larger", (column) => (row) => readCost(table, row, column)?.perSecond);
  const readImpacts = createImpactReader(table);
  const names = new Map<string, string>();
  const named = readEntries(table, !listsApplications).flatMap((entry) => {
    const { row, name } = entry;
    if (listsApplications && isOnlyTotal(name)) return [];
    if (!name) {
      const column = (columns.tier ?? columns.system)!;
      const fill =
        names.size > 0
          ? advice`, or repeat the one above with ${columnChoice(FILL_DOWN_ROLE, table.identify(column))}`
          : "";
      table.addProblem(table.createError(row, column, say`is empty; name the tier${fill}`));
      return [];
    }
    if (names.size === MAX_TIERS && !names.has(foldTierName(name)))
      throw table.createError(
        row,
        undefined,
        `is beyond the limit of ${MAX_TIERS} ${listsApplications ? "applications" : "tiers"}; merge some`,
      );
    return { ...entry, name: getOrCompute(names, foldTierName(name), () => name) };
  });
  const groups = groupBy(named, ({ name }) => name);
  const findTier = createTierFinder([...groups.keys()]);
  if (listsApplications) checkApplicationRows(table as ApplicationsTable, named, findTier);
  const facts = listsApplications ? createFactReaders(table as ApplicationsTable) : undefined;
  const tiers = [...groups.values()].map((same) =>
    readTier(table, same, [...groups.keys()], findTier, { readImpacts, facts }),
  );
  table.throwProblems();
  const getRow = (name: string): SheetRow => groups.get(name)![0].row;
  const cycle = findCycle(tiers);
  if (cycle)
    throw table.createError(
      getRow(cycle.at(-2)!),
      columns.after,
      `closes a cycle (${cycle.join(" after ")}); remove one of these`,
    );
  const priced = tiers.filter(({ downtimeCost }) => downtimeCost);
  const other = priced.find(({ downtimeCost }) => downtimeCost!.currency !== priced[0]!.downtimeCost!.currency);
  if (other)
    throw table.reject(
      getRow(other.name),
      columns.downtimeCost ?? listImpactColumns(table).at(-1)!.column,
      "is in another currency than the rows above; use one",
    );
  const rules = (listsApplications ? [] : named).flatMap(({ row, name, match }) =>
    parseTierRules(match).map((rule) => ({ ...rule, tier: name, row: table.describeRow(row) })),
  );
  // An application that has a price needs no target, so its empty cells mean none.
  const ungrouped = table.rows.filter(
    (row) =>
      columns.system &&
      !table.readText(row, columns.tier) &&
      !(listsApplications && (table.readText(row, columns.downtimeCost) || listImpactColumns(table).length > 0)),
  );
  for (const column of flattenAndDropFalsy(columns.tier, listTargetColumns(table)))
    reading.doubts.push(...flattenAndDropFalsy(doubtEmptyCells(table, column, ungrouped)));
  const unreadTargets = accountForOtherTargets(table, true);
  for (const { header, index } of table.header)
    if (unreadTargets.some((unread) => unread.header === header)) table.accountedFor.add(index);
  reading.account([table]);
  const warnings = uniqueMessages(reading.warnings);
  return {
    table: {
      kind: "tiers",
      file,
      ...(listsApplications && { listsApplications }),
      tiers,
      rules,
      ...storeMessages({ warnings }),
      ...(unreadTargets[0] && { unreadTargets }),
      ...reading.readOtherwise((other) => readTierTableWithCells(file, sheets, other, listsApplications).table),
    },
    cells: [
      table.header.map(({ header }) => header),
      ...table.rows.map((row) => table.header.map((column) => table.readText(row, column))),
    ],
  };
}

interface RowReaders {
  readonly readImpacts: ReturnType<typeof createImpactReader>;
  readonly facts: ReturnType<typeof createFactReaders> | undefined;
}

function readCost(table: TiersTable, row: SheetRow, column: Column | undefined): EscalatingDowntimeCost | undefined {
  const listed = readListedImpacts(table, row, column);
  return listed ? listed.downtimeCost : readMoneyRate(table, row, column);
}

function readTier(
  table: TiersTable,
  entries: readonly TierEntry[],
  names: readonly string[],
  findTier: TierFinder,
  { readImpacts, facts }: RowReaders,
): StatedTier {
  const { columns } = table as ApplicationsTable;
  const readOnce = <Value>(
    column: Column | undefined,
    read: (entry: TierEntry) => Value | undefined,
  ): Value | undefined => {
    const stated = entries
      .map((entry) => ({ row: entry.row, value: table.collect(() => read(entry)) }))
      .filter((one) => one.value !== undefined);
    const other = stated.find(({ value }) => JSON.stringify(value) !== JSON.stringify(stated[0]!.value));
    if (other)
      table.addProblem(
        table.reject(other.row, column!, `differs from row ${stated[0]!.row.line} of the same tier; keep one value`),
      );
    return stated[0]?.value;
  };
  const readAwaited = ({ row }: TierEntry): string[] =>
    splitAwaited(table.readText(row, columns.after), findTier).map((part) => {
      const known = findTier(part);
      if (known) return known;
      const closest = findClosestMatch(part, names);
      const fix = closest ? `try ${quoteValueForMessage(closest)}` : "add a row for it, or remove it";
      throw table.createError(
        row,
        columns.after,
        `no ${facts ? "application" : "tier"} is named ${quoteValueForMessage(part)}; ${fix}`,
      );
    });
  const ofImpacts = listImpactColumns(table)[0]?.column;
  const impacts = readOnce(ofImpacts, ({ row }) => {
    const read = readImpacts(row);
    return read.isPriced || read.maxOutage !== undefined ? read : undefined;
  });
  const downtimeCost = impacts?.isPriced
    ? impacts.downtimeCost
    : readOnce(columns.downtimeCost, ({ row }) => readCost(table, row, columns.downtimeCost));
  const statesCost =
    impacts?.isPriced || entries.some(({ row }) => /\d/.test(table.readText(row, columns.downtimeCost)));
  return {
    name: entries[0]!.name,
    row: table.describeRow(entries[0]!.row),
    after: unique(entries.flatMap((entry) => table.collect(() => readAwaited(entry)) ?? [])),
    rto: findStrictest(
      readOnce(columns.rto ?? columns.mtpd ?? columns.rpo, ({ rto }) => rto),
      impacts?.maxOutage,
    ),
    rpo: readOnce(columns.rpo ?? columns.rto, ({ rpo }) => rpo),
    ransomwareRto: readOnce(columns.ransomwareRto ?? columns.ransomwareRpo, ({ ransomwareRto }) => ransomwareRto),
    ransomwareRpo: readOnce(columns.ransomwareRpo ?? columns.ransomwareRto, ({ ransomwareRpo }) => ransomwareRpo),
    downtimeCost,
    ...(statesCost && !downtimeCost && { isFree: true }),
    runsTwice: readOnce(columns.runsTwice, ({ row }) => readYesNo(table, row, columns.runsTwice)),
    ...(facts && {
      line: entries[0]!.row.line,
      isPriced: ofImpacts !== undefined || /\d/.test(table.readText(entries[0]!.row, columns.downtimeCost)),
      bytes: readOnce(columns.size, ({ row }) => facts.bytes(row)),
      servers: readOnce(columns.servers, ({ row }) => facts.servers(row)),
      platform: readOnce(columns.platform, ({ row }) => facts.platform(row)),
      today: readOnce(columns.today, ({ row }) => facts.today(row)),
    }),
  };
}

/** Returns a chain of tiers, each waiting for the next, that ends with its first. Undefined if there is none. */
export function findCycle(tiers: readonly Pick<StatedTier, "name" | "after">[]): string[] | undefined {
  const done = new Set<string>();
  const visit = (path: readonly string[], name: string): string[] | undefined => {
    if (path.includes(name)) return [...path.slice(path.indexOf(name)), name];
    if (done.has(name)) return undefined;
    done.add(name);
    return visitAll([...path, name], tiers.find((tier) => tier.name === name)!.after);
  };
  const visitAll = (path: readonly string[], names: readonly string[]) =>
    names.reduce<string[] | undefined>((cycle, name) => cycle ?? visit(path, name), undefined);
  return visitAll(
    [],
    tiers.map(({ name }) => name),
  );
}
