// Decides which columns give the count, the CPUs and the memory of VMs.

import { advice, say } from "../../input/format/messages/message.js";
import { columnChoice, IGNORED_ROLE } from "../tables/columnChoices.js";
import type { Column } from "../tables/columns.js";
import { matchesAny, nameColumns } from "../tables/columns.js";
import { settleRivals } from "../tables/rivalColumns.js";
import { CORES_PER_SOCKET_PATTERNS, MAX_CORES, SOCKET_PATTERNS, VM_MEMORY, type VmTable } from "./machineColumns.js";
import { MAX_COUNT } from "./machineRows.js";

/** Chooses among the columns for each size of a VM. More demand is the cautious reading. */
export function settleVmSizes(table: VmTable): void {
  for (const role of ["count", "cores", "gpus"] as const)
    settleRivals(table, role, "larger", (column) => (row) => table.readNumber(row, column, MAX_COUNT));
  settleRivals(table, "memory", "larger", (column) => table.createSizeReader(column, VM_MEMORY));
  if (!table.isChosen("count")) settleCountOfGuests(table);
}

/** A machine with fewer CPUs hardly runs VMs, and a pod hardly has more. */
const MIN_CORES_OF_HOST = 8;

/** A column such as "Pods" or "VMs" may count the machines of a row, or what runs on its one machine. */
function settleCountOfGuests(table: VmTable): void {
  const { count, name = table.columns.host, cores } = table.columns;
  if (!count || !/pod|guest|vm|desktop/.test(count.key)) return;
  const isNumbered = name?.sample.every((cell) => /[a-z][-_]?\d+(?:\.|$)/i.test(String(cell)));
  const isLarge = cores?.sample.every((cell) => !cores.unit && Number(cell) >= MIN_CORES_OF_HOST);
  const countsPods = count.key.includes("pod");
  if (countsPods && (isNumbered || isLarge || /vm|server|machine|node|host/.test(name?.key ?? ""))) {
    delete table.columns.count;
    table.explained.add(count.index);
    table.accountedFor.add(count.index);
    table.warnings.push(
      `${table.describeColumn(count)} was not used, since each row looks like one machine. If the sizes are those of one pod, call the column Count.`,
    );
  } else if (countsPods || (isNumbered && isLarge))
    table.warnings.push(
      say`${table.describeColumn(count)} multiplies the sizes in each row.${advice` If it counts what runs on one machine, use ${columnChoice(IGNORED_ROLE, table.identify(count))}.`}`,
    );
}

/**
 * Finds the column by which a VM's CPUs must be multiplied. Beside the cores per socket, "CPUs" are all vCPUs in vSphere, but
 * sockets elsewhere. Beside the sockets, "Cores" are those of one socket in Proxmox. A total is a multiple of the other column.
 */
export function findCoreFactor(table: VmTable): Column | undefined {
  const { cores } = table.columns;
  if (!cores || table.isChosen("cores")) return undefined;
  const patterns = /core/.test(cores.key) ? SOCKET_PATTERNS : CORES_PER_SOCKET_PATTERNS;
  const factor = table.header.find((column) => matchesAny(column, patterns) && !table.findUse(column));
  if (!factor) return undefined;
  const read = (column: Column) => table.tryColumn(column, () => (row) => table.readNumber(row, column, MAX_CORES));
  const counts = read(cores);
  const factors = read(factor);
  const start = table.describeColumn(cores);
  const name = nameColumns([factor]);
  if (factor.key.endsWith("vcpu") || factors.some((by, i) => counts[i]! % by! > 0)) {
    table.chosen.push({ role: patterns === SOCKET_PATTERNS ? "sockets" : "coresPerSocket", column: factor });
    table.warnings.push(
      say`${start} was multiplied by ${name}.${advice` If it has all vCPUs already, use ${columnChoice("cores", table.identify(cores))}.`}`,
    );
    return factor;
  }
  if (!factor.key.endsWith("persocket") && factors.some((by) => by! > 1)) {
    table.accountedFor.add(factor.index);
    table.warnings.push(`${start} was not multiplied by ${name}. If it should be, put the product in a column vCPUs.`);
  }
  return undefined;
}
