// What fits on hosts that were listed without workloads.

import { formatDataSize, formatInteger } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, formatCountWithNoun, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { sumBy } from "../../kernel/collections.js";
import type { ClusterCapacity } from "../../results/inventoryCapacityResultSchema.js";
import type { Section } from "../format/document.js";
import { formatGibibytes } from "./inventoryText.js";
import { buildTable } from "./purchaseText.js";

type Room = NonNullable<ClusterCapacity["room"]>;

const listRooms = (clusters: readonly ClusterCapacity[]) =>
  clusters.flatMap(({ room, name, hosts }) => (room ? { ...room, name, hosts: hosts.count } : []));

/** States what fits in all clusters. Empty if there are workloads. */
export function describeRoomOfHosts(clusters: readonly ClusterCapacity[]): string[] {
  const rooms = listRooms(clusters);
  if (!rooms[0]) return [];
  const add = (get: (room: Room) => number | undefined): number => sumBy(rooms, (room) => Math.floor(get(room) ?? 0));
  const vcpus = add((room) => room.vcpus);
  const memory = add((room) => room.memoryBytes);
  const gpus = add((room) => room.gpus);
  const data = add((room) => room.storage?.bytes);
  const parts = flattenAndDropFalsy(
    vcpus > 0 && formatCountWithNoun(vcpus, "vCPU"),
    memory > 0 && `${formatGibibytes(memory)} of memory`,
    gpus > 0 && formatCountWithNoun(gpus, "GPU"),
    data > 0 && `${formatDataSize(data)} of data`,
  );
  return flattenAndDropFalsy(
    `With one host down${rooms[1] ? " in each cluster" : ""}, there is room for ${parts[0] ? joinWithAnd(parts) : "nothing"}.`,
    rooms.some(({ storage }) => storage) &&
      `With all hosts up, the disks hold ${formatDataSize(add((room) => room.storage?.bytesWithAllHosts))}, or ${formatDataSize(add((room) => room.storage?.bytesBeforeReserves))} before reserves.`,
    rooms.some(({ storage }) => storage?.canRebuild === false) &&
      "There are too few hosts to rebuild the data until the failed one returns.",
  );
}

/** Builds the table of what fits in each cluster, if there are several. */
export function buildRoomTable(clusters: readonly ClusterCapacity[]): Section {
  const rooms = listRooms(clusters);
  if (rooms.length < 2) return [];
  return [
    buildTable(rooms, [
      ["Cluster", ({ name }) => name],
      ["Hosts", ({ hosts }) => formatInteger(hosts)],
      ["vCPUs", ({ vcpus }) => formatInteger(Math.floor(vcpus))],
      ["Memory", ({ memoryBytes }) => formatGibibytes(memoryBytes)],
      rooms.some(({ storage }) => storage) && [
        "Data",
        ({ storage }) => (storage ? formatDataSize(storage.bytes) : "–"),
      ],
    ]),
  ];
}
