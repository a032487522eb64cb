// Doubts sizes and counts that are far outside what machines have, and names the likely cause.

import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import type { Column } from "../tables/columns.js";
import type { SheetRow } from "../tables/sheets.js";
import type { Table } from "../tables/table.js";
import type { Resources } from "./inventoryTypes.js";

const GIB = 2 ** 30;
const TIB = 2 ** 40;

type Machine = Resources & { readonly count?: number };

interface Limit {
  /** The roles of the columns that can hold the amount. */
  readonly roles: RegExp;
  readonly side: "more" | "less";
  /** Whether hardly any machine is like this. */
  isAbsurd?(machine: Machine): boolean;
  /** Whether a few machines are like this, but hardly most of a list. */
  isUnusual?(machine: Machine): boolean;
  /** The likely cause. Default: a wrong unit of bytes. */
  readonly cause?: string;
}

const CORES = /^(?:cores|totalCores|cpus|threads)$/;
const MEMORY = /^(?:total)?memory$/i;
const STORAGE = /^(?:total)?storage$/i;

const TOO_MANY_CORES: Limit = {
  roles: CORES,
  side: "more",
  isAbsurd: ({ cores, memoryBytes }) => cores > 1024 || (cores >= 200 && memoryBytes < (cores * GIB) / 4),
  cause:
    "If these are MHz or millicores, say so in the header; if sums, add a column Count and begin the header with Total",
};

/** A wrong unit is off by a factor of 1,000, so these rough bounds need not be exact. */
const LIMITS: Readonly<Record<"VM" | "host", readonly Limit[]>> = {
  VM: [
    TOO_MANY_CORES,
    {
      roles: MEMORY,
      side: "more",
      isAbsurd: ({ cores, memoryBytes }) =>
        memoryBytes > 32 * TIB || (cores > 0 && memoryBytes >= 256 * GIB * Math.max(cores, 2)),
      isUnusual: ({ cores, memoryBytes }) => cores === 0 && memoryBytes >= TIB,
    },
    {
      roles: MEMORY,
      side: "less",
      isAbsurd: ({ cores, memoryBytes }) =>
        cores >= 1 && cores < 200 && memoryBytes > 0 && memoryBytes <= (cores * GIB) / 32,
    },
    {
      roles: STORAGE,
      side: "more",
      isAbsurd: ({ storageBytes, memoryBytes }) => storageBytes > Math.max(90 * TIB, 1000 * memoryBytes),
      isUnusual: ({ storageBytes, memoryBytes }) => storageBytes > Math.max(19 * TIB, 500 * memoryBytes),
    },
    {
      roles: STORAGE,
      side: "less",
      isUnusual: ({ storageBytes, memoryBytes }) =>
        storageBytes > 0 && storageBytes < Math.min(5 * GIB, memoryBytes / 4),
    },
    {
      roles: /^count$/,
      side: "more",
      isAbsurd: ({ count = 1 }) => count > 10_000,
      cause: "If it does not count the VMs of a row, rename it",
    },
  ],
  host: [
    TOO_MANY_CORES,
    { roles: MEMORY, side: "more", isAbsurd: ({ memoryBytes }) => memoryBytes >= 32 * TIB },
    {
      roles: MEMORY,
      side: "less",
      isAbsurd: ({ cores, memoryBytes }) => cores < 200 && memoryBytes > 0 && memoryBytes <= (cores * GIB) / 8,
    },
    { roles: STORAGE, side: "more", isAbsurd: ({ storageBytes }) => storageBytes > 3000 * TIB },
    { roles: STORAGE, side: "less", isUnusual: ({ storageBytes }) => storageBytes > 0 && storageBytes < 28 * GIB },
  ],
};

const UNITS = ["bytes", "KB", "MB", "GB", "TB"];

function describeWrongUnit(table: Table<string>, column: Column, side: Limit["side"], areMost: boolean): string {
  const at = UNITS.findIndex(([letter]) => letter === table.findUse(column)?.unit[0]);
  const likely = at < 0 ? undefined : UNITS[at + (side === "more" ? -1 : 1)];
  if (!likely) return "Check its unit";
  return areMost
    ? `If these are ${likely} and not ${UNITS[at]}, write (${likely}) in the header`
    : `If that is in ${likely}, write ${likely} after the number`;
}

/** Warns of each column with amounts that such machines hardly have. */
export function warnOfImplausibleSizes(
  table: Table<string>,
  kind: keyof typeof LIMITS,
  rows: readonly SheetRow[],
  machines: readonly Machine[],
): void {
  for (const { roles, side, isAbsurd, isUnusual, cause } of LIMITS[kind]) {
    const absurd = rows.filter((_, i) => isAbsurd?.(machines[i]!));
    const unusual = isUnusual ? rows.filter((_, i) => isUnusual(machines[i]!) || isAbsurd?.(machines[i]!)) : absurd;
    const areMost = 2 * unusual.length > rows.length;
    const [first, ...more] = areMost ? unusual : absurd;
    if (!first) continue;
    const readNumber = (column: Column): number => Number.parseFloat(table.readText(first, column)) || 0;
    const [column] = table.header
      .filter((one) => roles.test(table.findUse(one)?.role ?? ""))
      .sort((a, b) => readNumber(b) - readNumber(a));
    if (column)
      table.warnings.push(
        `${table.describeColumn(column)} has ${quoteValueForMessage(first.cells[column.index])} in row ${first.line}, far ${side} than is usual for such a ${kind}${more[0] ? `, and ${more.length} more like it` : ""}. ${cause ?? describeWrongUnit(table, column, side, areMost)}.`,
      );
  }
}
