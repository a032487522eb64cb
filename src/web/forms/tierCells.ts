// The tables of tiers and applications that are typed on the page.
import type { Cells } from "../../api/tableContents.js";
import type { Inventory } from "../../importers/inventory/inventoryTypes.js";
import { EXAMPLE_APPLICATIONS, EXAMPLE_TIERS } from "./exampleTables.js";

export type TypedRole = "tiers" | "applications";

/** The columns that can be added to a table, by their roles. */
export const USUAL_HEADERS: Readonly<Record<TypedRole, Readonly<Record<string, string>>>> = {
  tiers: {
    match: "Match",
    rto: "RTO",
    rpo: "RPO",
    downtimeCost: "Downtime cost",
    after: "After",
    runsTwice: "Runs twice",
    ransomwareRto: "Ransomware RTO",
    ransomwareRpo: "Ransomware RPO",
  },
  applications: {
    downtimeCost: "Cost per hour",
    rto: "RTO",
    rpo: "RPO",
    size: "Data size",
    after: "Depends on",
    servers: "Servers",
    platform: "Platform",
    today: "Today",
    runsTwice: "Runs twice",
  },
};

export const toRow = (header: readonly string[], ...cells: readonly string[]): string[] =>
  header.map((_, i) => cells[i] ?? "");

export const getUsualHeader = (role: TypedRole): readonly string[] =>
  (role === "tiers" ? EXAMPLE_TIERS : EXAMPLE_APPLICATIONS)[0]!;

/** Names a cell as a field, so that a problem can be shown at it. Row 0 is the header. */
export const nameCell = (row: number, column: number): string => `cell.${row}.${column}`;

/** The tiers to start from, without targets: those that the VMs name, and one for the rest. VMs with targets of their own need none. */
export function suggestTiers({ listedVms = [] }: Inventory): Cells {
  const header = getUsualHeader("tiers");
  if (listedVms.some((vm) => (vm.rto ?? vm.rpo ?? vm.ransomwareRto ?? vm.ransomwareRpo) !== undefined)) return [header];
  const named = sortTierNames([...new Set(listedVms.flatMap(({ tier }) => tier || []))]);
  const hasRest = named.length === 0 || listedVms.some(({ tier }) => !tier);
  const rest = hasRest ? [toRow(header, named.length > 0 ? "Other" : "All", "*")] : [];
  return [header, ...named.map((name) => toRow(header, name)), ...rest];
}

/** Removes the tiers that still have the name and the rule of one in the example, and the references to them. */
export function omitExampleTiers([header = [], ...rows]: Cells): Cells {
  const removed = rows.filter(([tier, match]) => EXAMPLE_TIERS.some((row) => row[0] === tier && row[1] === match));
  const isRemoved = (name: string): boolean => removed.some(([tier]) => tier === name.trim());
  const omitRemoved = (names: string): string =>
    names
      .split(";")
      .filter((name) => !isRemoved(name))
      .join(";");
  const kept = rows.filter((row) => !removed.includes(row));
  return [header, ...kept.map((row) => row.map((cell, i) => (header[i] === "After" ? omitRemoved(cell) : cell)))];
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
