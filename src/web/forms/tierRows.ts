/** The columns of a table of tiers, with their headers. */
export const TIER_HEADERS = {
  tier: "Tier",
  match: "Match",
  rto: "RTO",
  rpo: "RPO",
  downtimeCost: "Downtime cost",
  after: "After",
  runsTwice: "Runs twice",
  ransomwareRto: "Ransomware RTO",
  ransomwareRpo: "Ransomware RPO",
} as const;

export type TierColumn = keyof typeof TIER_HEADERS;
export const TIER_COLUMN_NAMES = Object.keys(TIER_HEADERS) as TierColumn[];

export const RANSOMWARE_COLUMNS: readonly TierColumn[] = ["ransomwareRto", "ransomwareRpo"];

export const listTierColumns = (withRansomware: boolean): TierColumn[] =>
  TIER_COLUMN_NAMES.filter((column) => withRansomware || !RANSOMWARE_COLUMNS.includes(column));

/** A row of the table of tiers, as the user typed it. */
export type TierRow = Readonly<Record<TierColumn, string>>;

export const toTierRow = (...cells: readonly string[]): TierRow =>
  Object.fromEntries(TIER_COLUMN_NAMES.map((column, i) => [column, cells[i] ?? ""])) as TierRow;

/** Adds the columns that a row from a share link may lack. */
export const completeTierRow = (row: Partial<TierRow>): TierRow => ({ ...toTierRow(), ...row });

/** Leaves out what may name VMs: the rules, and the name of a tier that is one system. */
export function omitVmNames(rows: readonly TierRow[]): TierRow[] {
  const rename = (name: string): string => {
    const at = rows.findIndex(({ tier, match }) => tier === name && match.replaceAll('"', "") === name);
    return at < 0 ? name : `System ${at + 1}`;
  };
  return rows.map((row) => ({
    ...row,
    tier: rename(row.tier),
    match: row.match.trim() === "*" ? row.match : "",
    after: row.after.replace(/[^;\s][^;]*/g, rename),
  }));
}

/** Names a cell as a field, so that a problem can be shown at it. */
export const nameTierCell = (row: number, column: TierColumn): string => `tiers.${row}.${column}`;

export const EXAMPLE_TIERS: readonly TierRow[] = [
  toTierRow("Core", "Folder=/infra/*", "1h", "15m", "", "", "yes"),
  toTierRow("ERP", "Folder=/apps/*", "4h", "15m", "$9000/h", "Core", "no"),
  toTierRow("Office", "Folder=/office/*", "24h", "24h", "$1500/h", "Core", "no"),
  toTierRow("Other", "*", "4d", "48h", "$200/h", "Core", "no"),
];

/** Removes the tiers that still have the name and the rule of one in the example, and the references to them. */
export function omitExampleTiers(rows: readonly TierRow[]): TierRow[] {
  const own = rows.filter((row) => !EXAMPLE_TIERS.some(({ tier, match }) => tier === row.tier && match === row.match));
  const isRemoved = (name: string): boolean => rows.some((row) => row.tier === name.trim() && !own.includes(row));
  return own.map((row) => ({
    ...row,
    after: row.after
      .split(";")
      .filter((name) => !isRemoved(name))
      .join(";"),
  }));
}

/** The usual words for the rank of a tier, the most urgent first. Other names come in the middle. */
const RANK_WORDS = [
  /platinum|(?<!non.?)critical/i,
  /gold|high/i,
  /silver|medium/i,
  /bronze|low\b|non.?critical/i,
  /archive/i,
];
const UNRANKED = 2;

/** Orders the names of tiers by the rank or number in them. Tiers without targets are recovered in that order. */
export function sortTierNames(names: readonly string[]): string[] {
  const rank = (name: string): number => {
    const index = RANK_WORDS.findIndex((words) => words.test(name));
    return index < 0 ? UNRANKED : index;
  };
  const readNumber = (name: string): number => Number(/\d+/.exec(name)?.[0] ?? Number.MAX_SAFE_INTEGER);
  return names.toSorted().sort((a, b) => rank(a) - rank(b) || readNumber(a) - readNumber(b));
}
