// Holds the VMs of a cluster against what its hosts report, because an export can miss VMs.
// Without hosts, the peaks of the VMs are added up, which errs toward more hosts.

import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { advice, flag, type Message, say } from "../../input/format/messages/message.js";
import { formatInteger } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, formatCountWithNoun, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatPercent } from "../../input/units/fraction.js";
import { sumBy } from "../../kernel/collections.js";
import type { HostRow } from "./hostRows.js";
import { sumResources } from "./inventoryTotals.js";
import type { InventoryWorkload } from "./inventoryTypes.js";
import { MAX_COUNT } from "./machineRows.js";
import type { VmRow } from "./vmRows.js";
import type { Usage } from "./vmUsage.js";

/** The workloads of a cluster as its hosts show them to be, and the warnings about each difference. */
export interface ReconciledWorkloads {
  readonly workloads: readonly InventoryWorkload[];
  readonly unlisted: InventoryWorkload | undefined;
  readonly warnings: readonly Message[];
}

/** The share of their memory or cores that hosts may use beyond their VMs: for the hypervisor, and for storage that they serve. */
const OWN_USE = 0.15;
/** The sheets of an export are read at different moments, and agents' VMs are often filtered out. */
const COUNT_TOLERANCE = 1.1;
const RESOURCES = { cores: "usedCores", memoryBytes: "usedMemoryBytes" } as const;

const sumHosts = (hosts: readonly HostRow[], get: (host: HostRow) => number | undefined): number =>
  sumBy(hosts, (host) => host.count * (get(host) ?? 0));
const sumVms = (vms: readonly VmRow[], get: (vm: VmRow) => number | undefined): number =>
  sumBy(vms, (vm) => vm.workload.count * (get(vm) ?? 0));

/** @param vms those that run. */
export function reconcileWithHosts(
  cluster: string,
  vms: readonly VmRow[],
  hosts: readonly HostRow[],
): ReconciledWorkloads {
  const warnings: Message[] = [];
  const unlisted = findUnlisted(vms, hosts);
  if (unlisted) {
    const { count, memoryBytes } = sumResources(vms.map(({ workload }) => workload));
    const reported = sumHosts(hosts, (host) => host.vms);
    const used = sumHosts(hosts, (host) => host.usedMemoryBytes);
    const facts = flattenAndDropFalsy(
      reported > 0 && formatCountWithNoun(reported, "VM"),
      used > 0 && `${formatGibibytes(used)} in use`,
    );
    warnings.push(
      `The hosts of ${quoteValueForMessage(cluster)} report ${joinWithAnd(facts)}, but the file lists ${formatCountWithNoun(count, "running VM")} with ${formatGibibytes(memoryBytes)}. Sizes include the difference, as ${formatCountWithNoun(unlisted.count, "more VM")}. Export all VMs, or remove the hosts to size only these.`,
    );
  }
  let workloads = vms.map(({ workload }) => workload);
  for (const resource of ["cores", "memoryBytes"] as const) {
    const share = findCoincidence(vms, hosts, resource);
    const key = RESOURCES[resource];
    const name = resource === "cores" ? "CPU" : "memory";
    if (share === 1) continue;
    workloads = workloads.map((vm) => (vm[key] ? { ...vm, [key]: vm[key] * share } : vm));
    warnings.push(
      say`The VMs' ${name} peaks in ${quoteValueForMessage(cluster)} add up to more than its hosts have, so they did not coincide.${advice` ${flag("--measured-use")} counts ${formatPercent(share, 2)} of each.`}`,
    );
  }
  const shared = shareHostUsage(unlisted ? [...workloads, unlisted] : workloads, hosts);
  return { workloads: shared.slice(0, vms.length), unlisted: shared[vms.length], warnings };
}

const formatGibibytes = (bytes: number): string => `${formatInteger(bytes / 2 ** 30)} GiB`;

/** Returns the VMs that the hosts report beyond the list. Their vCPUs and disks are like those of the listed ones. */
function findUnlisted(vms: readonly VmRow[], hosts: readonly HostRow[]): InventoryWorkload | undefined {
  const listed = sumResources(vms.map(({ workload }) => workload));
  if (listed.memoryBytes === 0) return undefined;
  const reported = sumHosts(hosts, (host) => host.vms);
  const beyond = sumHosts(hosts, (host) => host.usedMemoryBytes) - listed.memoryBytes;
  const lacksMemory = beyond > OWN_USE * sumHosts(hosts, ({ machine }) => machine.memoryBytes);
  const lacksVms = reported > COUNT_TOLERANCE * listed.count;
  if (!lacksMemory && !lacksVms) return undefined;
  const usual = listed.memoryBytes / listed.count;
  const count = Math.ceil(lacksVms ? reported - listed.count : Math.min(MAX_COUNT, beyond / usual));
  // A few VMs would be too large for a host if they took all of the difference.
  const largest = Math.max(usual, hosts[0]!.machine.memoryBytes / 8);
  const parts = lacksMemory ? Math.max(count, Math.ceil(beyond / largest)) : count;
  return {
    ...{ name: "unlisted", count: parts, cores: listed.cores / listed.count, gpus: 0 },
    ...{
      memoryBytes: Math.ceil(lacksMemory ? beyond / parts : usual),
      storageBytes: listed.storageBytes / listed.count,
    },
  };
}

/** Returns the share of the VMs' peaks that can have coincided. The hosts delivered no more than they have. */
function findCoincidence(vms: readonly VmRow[], hosts: readonly HostRow[], resource: keyof Usage): number {
  const used = sumVms(vms, ({ workload }) => workload[RESOURCES[resource]]);
  const capacity = sumHosts(hosts, ({ machine }) => machine[resource]);
  // If the usual use exceeds the hosts too, it is the list of hosts that is incomplete.
  const isComplete = capacity > 0 && sumVms(vms, ({ usual }) => usual[resource]) <= capacity;
  return isComplete && used > capacity ? capacity / used : 1;
}

/** If only the hosts' use was measured, divides it among the VMs in proportion to their size. If both were, the higher counts. */
function shareHostUsage(vms: readonly InventoryWorkload[], all: readonly HostRow[]): readonly InventoryWorkload[] {
  const hosts = all.filter(({ isIdle }) => !isIdle);
  const reports = {
    cores: ({ machine }: HostRow) => machine.usedCores,
    memoryBytes: (host: HostRow) => host.usedMemoryBytes,
  };
  return (["cores", "memoryBytes"] as const).reduce((current, resource) => {
    const key = RESOURCES[resource];
    if (!hosts[0] || hosts.some((host) => reports[resource](host) === undefined)) return current;
    const isMeasured = current.some((vm) => vm[key] !== undefined);
    const getUse = (vm: InventoryWorkload): number => vm[key] ?? (isMeasured ? vm[resource] : 0);
    const [used, configured] = [getUse, (vm: InventoryWorkload) => vm[resource]].map((get) =>
      sumBy(current, (vm) => get(vm) * vm.count),
    );
    // Hosts also report what they use themselves, for which their overhead allows.
    const own = isMeasured ? OWN_USE * sumHosts(hosts, ({ machine }) => machine[resource]) : 0;
    const missing = sumHosts(hosts, reports[resource]) - used!;
    if (missing <= own) return current;
    const share = Math.min(1, missing / (configured! - used!));
    return current.map((vm) => {
      const amount = getUse(vm) + share * (vm[resource] - getUse(vm));
      return { ...vm, [key]: resource === "cores" ? amount : Math.round(amount) };
    });
  }, vms);
}
