import { UnparsableFileError } from "../../input/configFiles/configFileText.js";
import { uniqueMessages } from "../../input/format/messages/combineMessages.js";
import type { Message } from "../../input/format/messages/message.js";
import { storeMessages } from "../../input/format/messages/storedMessages.js";
import { groupBy, omitUndefined, sumBy, unique } from "../../kernel/collections.js";
import type { Inventory, InventoryCluster, InventoryHost, InventoryWorkload, LeftOutItems } from "./inventoryTypes.js";

const MAX_WORKLOADS = 200_000;

/** What a reader has found, each item with the name of its cluster. */
export class InventoryBuilder {
  readonly hosts: [cluster: string, host: InventoryHost][] = [];
  readonly workloads: [cluster: string, workload: InventoryWorkload][] = [];
  readonly leftOut: LeftOutItems[] = [];
  readonly warnings: Message[] = [];
  /** By cluster. */
  readonly unlisted = new Map<string, InventoryWorkload>();
  private readonly idleHosts: [cluster: string, host: InventoryHost][] = [];

  /** Leaves out a host that is in maintenance or offline. */
  addIdleHost(cluster: string, host: InventoryHost): void {
    this.idleHosts.push([cluster, host]);
    this.leftOut.push({ reason: "unschedulable", kind: "host", cluster, count: 1 });
  }

  /**
   * Groups the items by cluster.
   * @param shared what holds for every cluster.
   * @throws UnparsableFileError if nothing is left, or too much.
   */
  build(file: string, format: Inventory["format"], shared: Partial<InventoryCluster> = {}): Inventory {
    const hosts = groupBy(this.hosts, ([cluster]) => cluster);
    const workloads = groupBy(this.workloads, ([cluster]) => cluster);
    const idle = groupBy(this.idleHosts, ([cluster]) => cluster);
    const names = unique([...hosts.keys(), ...workloads.keys()]).sort();
    if (names.length === 0)
      throw new UnparsableFileError({ file }, "lists no running VM and no host with its CPUs and memory");
    const count = sumBy(this.workloads, ([, workload]) => workload.count) + this.hosts.length;
    if (count > MAX_WORKLOADS)
      throw new UnparsableFileError({ file }, `counts ${count} machines, but the limit is ${MAX_WORKLOADS}; split it`);
    const alike = groupBy(this.leftOut, ({ reason, kind, cluster }) => `${reason} ${kind} ${cluster}`);
    return {
      kind: "inventory",
      file,
      format,
      clusters: names.map((name) => ({
        ...shared,
        name,
        hosts: hosts.get(name)?.map(([, host]) => host) ?? [],
        workloads: workloads.get(name)?.map(([, workload]) => workload) ?? [],
        ...omitUndefined({ idleHosts: idle.get(name)?.map(([, host]) => host), unlisted: this.unlisted.get(name) }),
      })),
      leftOut: [...alike.values()].map((items) => ({ ...items[0], count: sumBy(items, (item) => item.count) })),
      ...storeMessages({ warnings: uniqueMessages(this.warnings) }),
    };
  }
}

/** The name of the only cluster of a file that names none. */
export const UNNAMED_CLUSTER = "cluster";
