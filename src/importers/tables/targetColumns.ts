// Reads recovery targets, which a table of tiers and a list of VMs state in the same way.

import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { advice, say } from "../../input/format/messages/message.js";
import { formatDuration } from "../../input/units/duration.js";
import { omitUndefined } from "../../kernel/collections.js";
import { memoize } from "../../kernel/memoize.js";
import type { Candidate, RoleRule } from "./assignRoles.js";
import { columnChoice } from "./columnChoices.js";
import type { Column } from "./columns.js";
import { isNumericCell, isPercentage } from "./columns.js";
import { contradicts, warnOfRivals } from "./rivalColumns.js";
import type { SheetRow } from "./sheets.js";
import { addReaders, type NumberReader, type Table } from "./table.js";
import { holdsDurations, readDuration, selectTimeParts } from "./timeCells.js";

/** In seconds. */
export interface RecoveryTargets {
  readonly rto?: number | undefined;
  readonly rpo?: number | undefined;
}

/** The targets for a recovery from ransomware, in seconds. */
export interface RansomwareTargets {
  readonly ransomwareRto?: number | undefined;
  readonly ransomwareRpo?: number | undefined;
}

export const TARGET_KINDS = ["rto", "rpo"] as const;
const RANSOMWARE_TARGET_KINDS = ["ransomwareRto", "ransomwareRpo"] as const;
export const ALL_TARGET_KINDS = [...TARGET_KINDS, ...RANSOMWARE_TARGET_KINDS] as const;
export type TargetKind = (typeof ALL_TARGET_KINDS)[number];

export const TARGET_LABELS: Readonly<Record<TargetKind, string>> = {
  rto: "RTO",
  rpo: "RPO",
  ransomwareRto: "Ransomware RTO",
  ransomwareRpo: "Ransomware RPO",
};

/** Collects the targets of every kind for which `read` has a time. */
export const collectTargets = (read: (kind: TargetKind) => number | undefined): RecoveryTargets & RansomwareTargets =>
  omitUndefined(Object.fromEntries(ALL_TARGET_KINDS.map((kind) => [kind, read(kind)])));

const ATTACK = "(ranso[mn]|cyber|malware)";
const NAMES_ATTACK = new RegExp(`(?<!non|not|no|excl|excluding|except|without)${ATTACK}`);

/** Whether a header speaks of ransomware: "Cyber RTO", but not "RTO (non-cyber)". */
export const isAboutRansomware = ({ key }: Column): boolean => NAMES_ATTACK.test(key);

const ZERO = /^(?:zero|nil|(?:no|zero) (?:data ?)?(?:loss|downtime))$/i;
const BEST_EFFORT = /^best[ -]?efforts?\b\D*$|^no(?:t required| target| requirement)$/i;
const NEAR_ZERO = /^(?:near(?:ly)?[ -]?(?:zero|0|real[ -]?time)|~ ?0|immediate(?:ly)?|real[ -]?time|asap|minimal)$/i;
const NEXT_DAY = /^(?:nbd|next (?:(?:business|working) )?day)$/i;
const WORKING = /\b(?:business|working|work) ?(?=day|h)/i;
const UNDECIDED = /^(?:\?|tbd|unknown|none|#n\/a)$/i;

const isTargetCell = (cell: string | number): boolean =>
  isNumericCell(cell) ||
  [/^(?:\W*|(?:up to|within|under|less than) )\d/i, /^none$/i, ZERO, BEST_EFFORT, NEAR_ZERO, NEXT_DAY].some((pattern) =>
    pattern.test(String(cell)),
  );

/** Headers that speak of a target, or hold times, without stating one. */
export const NO_TARGET =
  /cost|price|gap|met$|status|note|comment|reason|rationale|justif|owner|date|retention|frequency|interval|schedule|window|uptime|^age|actual|achieved|test|^r[tp]a|^last|warranty|complian|method|strategy/;

const defineTarget = (headers: string, similar: RegExp): RoleRule => ({
  headers,
  ranks: { required: 0, plain: 1, planned: 1, current: 2, past: 3 },
  fits: (column) => column.sample.some(isTargetCell) && !isPercentage(column) && !/cost|gap|date/.test(column.key),
  resembles: ({ key, words }) => similar.test(words.join(" ")) && !NO_TARGET.test(key),
  mayGuess: true,
  admits: (column) => !isAboutRansomware(column),
});

/** @param names the pattern for the target, before or after the name of the attack. */
const defineRansomwareTarget = (names: string, similar: RegExp): RoleRule => ({
  ...defineTarget(
    `(${ATTACK}(e?ware|security)?(attack|incident|event|recovery)?)?(target|max|maximum)?(${names})(?!.*(cost|note|comment|status|owner|gap|met$)).*`,
    similar,
  ),
  admits: isAboutRansomware,
});

const LIKE_RTO =
  /\brto\b|recovery time|time to (?:recover|restore)|(?:recover|restore|back)\w* (?:within|in|by)\b|wiederanlauf/;
const LIKE_RPO = /\brpo\b|recovery point|datenverlust/;

export const TARGET_COLUMNS = {
  rto: defineTarget(
    "(target|max)?rto.*|recoverytime.* (max|maximum|allowed|allowable|acceptable)(downtime|outage)(?!cost).*",
    LIKE_RTO,
  ),
  rpo: defineTarget("(target|max)?rpo.*|recoverypoint.*|.*dataloss(?!cost).*", LIKE_RPO),
  ransomwareRto: defineRansomwareTarget("rto|recoverytime|(max|maximum|allowed|acceptable)(downtime|outage)", LIKE_RTO),
  ransomwareRpo: defineRansomwareTarget("rpo|recoverypoint|.*dataloss", LIKE_RPO),
  /** The maximum tolerable period of disruption, in which the recovery and the work recovery time (WRT) must fit. */
  mtpd: defineTarget(
    "(mtpo?d|mtd|mao|mto)(in)?(h|hrs?|hours|d|days|min|minutes|max.*)?|(max|maximum)?(tolerable|tolerated|acceptable|allowable)(period|downtime|outage|disruption)(?!cost).* (max|maximum)(downtime|outage)(?!cost).*",
    /\b(?:mtpo?d|mao)\b/,
  ),
  wrt: defineTarget("wrt.*|workrecovery.*", /\bwrt\b/),
};

type TargetRole = keyof typeof TARGET_COLUMNS;
export type TargetTable = Table<TargetRole>;

/** Lists the columns of a table that state a target. */
export const listTargetColumns = ({ columns }: TargetTable): Column[] =>
  ([...ALL_TARGET_KINDS, "mtpd"] as const).flatMap((role) => columns[role] ?? []);

/** Returns the least of the times that are stated. */
export const findStrictest = (...times: readonly (number | undefined)[]): number | undefined =>
  times.reduce((least, time) => (least === undefined || time! < least ? time : least), undefined);

/** Names a group of systems by its targets, such as "4h/15m". */
export const nameTargets = ({ rto, rpo }: RecoveryTargets): string =>
  (rto ?? rpo) === undefined
    ? "No target"
    : (rpo === undefined ? [rto] : [rto, rpo])
        .map((time) => (time === undefined ? "–" : formatDuration(time)))
        .join("/");

/** Like `nameTargets`, with those for ransomware, such as "4h/15m (ransomware 7d)". */
export function nameAllTargets(targets: RecoveryTargets & RansomwareTargets): string {
  const { ransomwareRto: rto, ransomwareRpo: rpo } = targets;
  if ((rto ?? rpo) === undefined) return nameTargets(targets);
  const name = nameTargets({ rto, rpo });
  return (targets.rto ?? targets.rpo) === undefined
    ? `Ransomware ${name}`
    : `${nameTargets(targets)} (ransomware ${name})`;
}

/** Reads a time, or the words that people write in its place. */
function readTarget(table: TargetTable, row: SheetRow, column: Column): number | undefined {
  const text = table.readText(row, column).trim();
  const warn = (reading: string) =>
    table.warnOfRow(
      `${column.index} ${reading.replace(/\d\S* /g, "")}`,
      row,
      () => `${table.describeColumn(column)} has ${quoteValueForMessage(text)} in row ${row.line}, ${reading}.`,
    );
  if (ZERO.test(text) || (/^no(?:ne)?$/i.test(text) && /loss|downtime|outage/.test(column.key))) return 0;
  if (NEAR_ZERO.test(text))
    throw table.reject(row, column, "is no time that a plan can be checked against; write one, such as 1m or 15m");
  if (BEST_EFFORT.test(text) || UNDECIDED.test(text)) {
    warn(`which was read as no target${/^none/i.test(text) ? ". If it means zero, write 0" : ""}`);
    return undefined;
  }
  if (!NEXT_DAY.test(text) && !WORKING.test(text)) return readDuration(table, row, column);
  const cells = row.cells.with(column.index, NEXT_DAY.test(text) ? "1d" : text.replace(WORKING, ""));
  const time = readDuration(table, { ...row, cells }, column)!;
  warn(
    `which was read as ${formatDuration(time)} around the clock. To allow for nights and weekends, write a longer time`,
  );
  return time;
}

/** Creates the reader of one column. It parses each plain time only once; other texts count toward a warning. */
function createCellReader(table: TargetTable, column: Column): NumberReader {
  const known = new Map<unknown, number | undefined>();
  return (row) => {
    const cell = row.cells[column.index];
    if (known.has(cell)) return known.get(cell);
    const time = readTarget(table, row, column);
    if (/^(?:[\d.]+ ?[a-z]*)?$/i.test(String(cell))) known.set(cell, time);
    return time;
  };
}

const isAchieved = ({ qualifier }: Candidate): boolean => qualifier === "current" || qualifier === "past";

/**
 * Creates the reader of one kind of target. What is required beats what is achieved today, and of equally specific columns
 * the stricter counts in each row. Where those are empty, a less specific one does.
 */
function createRoleReader(table: TargetTable, role: TargetRole): NumberReader {
  const createReader = (column: Column): NumberReader => createCellReader(table, column);
  if (table.isChosen(role)) return createReader(table.columns[role]!);
  const filled = table.candidates[role].filter(({ column }) => column.sample.length > 0);
  const all = filled.filter(({ fits, column }) => fits || !NO_TARGET.test(column.key));
  const first = all.find((one) => !isAchieved(one)) ?? all[0] ?? filled[0];
  if (!first) return () => undefined;
  table.columns[role] = first.column;
  for (const { column } of all) table.explained.add(column.index);
  if (isAchieved(first))
    table.warnings.push(
      say`${table.describeColumn(first.column)} was read as the target, since no other states one.${advice` To confirm that, use ${columnChoice(role, table.identify(first.column))}.`}`,
    );
  const parts = selectTimeParts(table, [first.column, ...all.flatMap((one) => (one === first ? [] : one.column))]);
  const use = (columns: readonly Column[]) => table.chosen.push(...columns.map((column) => ({ role, column })));
  if (parts[1]) use(parts);
  const readFirst = parts[1] ? addReaders(parts.map(createReader)) : createReader(first.column);
  const tryColumn = memoize((column: Column) => table.tryColumn(column, createReader));
  const rivals = all.filter(
    ({ column }) =>
      !parts.includes(column) &&
      (contradicts(tryColumn(column), tryColumn(first.column), 0) || !tryColumn(column).some((time) => time! >= 0)),
  );
  const usable = rivals.filter(
    (one) => holdsDurations(one.column) && !isAchieved(one) && !one.column.isHidden && one.match !== "similar",
  );
  const peers = usable.filter(({ rank }) => rank === first.rank).map(({ column }) => column);
  const fallback = usable.find(
    ({ rank, column }) =>
      rank > first.rank && tryColumn(column).some((time, i) => time! >= 0 && tryColumn(first.column)[i] === undefined),
  )?.column;
  const used = [first.column, ...peers, ...(fallback ? [fallback] : [])];
  if (used[1]) {
    use(used);
    table.warnings.push(
      say`${table.describeColumns(used)} differ, so each row takes ${peers[0] ? "the stricter one" : "the first that has a time"}.${advice` To take only one, use ${columnChoice(role, table.identify(used[1]))}.`}`,
    );
  }
  const others = rivals.filter(({ column }) => !used.includes(column));
  // No hint offers what is achieved today as the target.
  warnOfRivals(
    table,
    role,
    first.column,
    others.map((one) => ({ ...one, fits: holdsDurations(one.column) && !isAchieved(one) })),
  );
  const readers = [readFirst, ...peers.map(createReader)];
  const readFallback = fallback && createReader(fallback);
  return (row) => {
    const times = readers.map((read) => read(row)).filter((time) => time !== undefined);
    // More work after the recovery leaves less time for it.
    return times.length > 0 ? (role === "wrt" ? Math.max : Math.min)(...times) : readFallback?.(row);
  };
}

/** Creates the reader of one target in a column such as "RTO/RPO". A single time is both. */
function createHalfReader(table: TargetTable, column: Column, kind: keyof RecoveryTargets): NumberReader {
  const read = createCellReader(table, column);
  const isFirst = /r[tp]o/.exec(column.key)![0] === kind;
  return (row) => {
    const [first = "", second = first] = table.readText(row, column).split(/(?<!\bn) ?\/ ?/i);
    return first ? read({ ...row, cells: row.cells.with(column.index, isFirst ? first : second) }) : undefined;
  };
}

/** Creates the readers of an RTO and an RPO, which may share a column. */
function createPairReaders(table: TargetTable, roles: readonly [rto: TargetKind, rpo: TargetKind]): NumberReader[] {
  const { columns } = table;
  const both = roles.map((role) => columns[role]).find((column) => /rto.*rpo|rpo.*rto/.test(column?.key ?? ""));
  return roles.map((role, i) =>
    both && (columns[role] ?? both) === both
      ? createHalfReader(table, both, TARGET_KINDS[i]!)
      : createRoleReader(table, role),
  );
}

/** Creates the readers of a row's targets, which throw an `UnparsableFileError`. The RTO is at most the MTPD less the WRT. */
export function createTargetReaders(table: TargetTable): Record<TargetKind, NumberReader> {
  const { columns } = table;
  for (const role of [...ALL_TARGET_KINDS, "mtpd"]) table.lowerEnds.add(role);
  const [readRto, readRpo] = createPairReaders(table, TARGET_KINDS);
  const [readRansomwareRto, readRansomwareRpo] = createPairReaders(table, RANSOMWARE_TARGET_KINDS);
  const readMtpd = createRoleReader(table, "mtpd");
  const readWrt = createRoleReader(table, "wrt");
  if (columns.wrt && !columns.mtpd)
    table.warnings.push(
      `${table.describeColumn(columns.wrt)} was not used, since there is no column MTPD to subtract it from.`,
    );
  const rto: NumberReader = (row) => {
    const stated = readRto!(row);
    const mtpd = readMtpd(row);
    if (mtpd === undefined) return stated;
    const left = mtpd - (readWrt(row) ?? 0);
    if (left < 0)
      throw table.reject(row, columns.wrt!, "is longer than the MTPD, which includes it; correct one of them");
    if (stated! > left)
      table.warnOfRow(
        "mtpd",
        row,
        () =>
          `${table.describeRow(row)} has an RTO of ${formatDuration(stated!)}, but its MTPD${left < mtpd ? " less its WRT" : ""} leaves only ${formatDuration(left)}. The shorter time counts.`,
      );
    return findStrictest(stated, left);
  };
  return { rto, rpo: readRpo!, ransomwareRto: readRansomwareRto!, ransomwareRpo: readRansomwareRpo! };
}
