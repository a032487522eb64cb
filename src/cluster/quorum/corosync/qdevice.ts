import type { QdeviceSettings } from "./votequorumSettings.js";
import { QnetdReply } from "./votequorumWorld.js";

/** What the qnetd daemon sees: the partition that each node reports (−1 = not running), and which nodes reach it. */
export interface QnetdView {
  readonly partition: ArrayLike<number>;
  readonly reaches: ArrayLike<number>;
}

interface Side {
  readonly partition: number;
  readonly size: number;
  readonly clients: readonly number[];
}

/**
 * Decides which nodes get the quorum device's votes, writes qnetd's replies to `replies`, and clears those of
 * disconnected nodes. `ffsplit` votes for the partition with more than half of the nodes or, of two halves, the one
 * with more connected nodes, then the tie-breaker's. `lms` votes for the partition with the most connected nodes, then
 * the tie-breaker's, and a newly connected node gets nothing while another partition has the vote.
 * Source: corosync-qdevice, qnetd-algo-ffsplit.c and qnetd-algo-lms.c (heuristics off, active partition not kept).
 */
export function assignQnetdVotes(
  device: QdeviceSettings,
  { partition, reaches }: QnetdView,
  replies: Int32Array,
): void {
  const isConnected = (node: number): boolean => partition[node]! >= 0 && reaches[node] === 1;
  const nodes = [...replies.keys()];
  for (const node of nodes) if (!isConnected(node)) replies[node] = QnetdReply.NONE;
  const clients = nodes.filter(isConnected);
  const sides = [...new Set(clients.map((node) => partition[node]!))].map(
    (p): Side => ({
      partition: p,
      size: nodes.filter((node) => partition[node] === p).length,
      clients: clients.filter((node) => partition[node] === p),
    }),
  );
  const winner =
    device.algorithm === "ffsplit"
      ? pickFfsplitWinner(device, sides, nodes, partition)
      : pickLmsWinner(device, sides, clients);
  const established = (node: number): boolean => replies[node] !== QnetdReply.NONE;
  const ordered = [...clients.filter(established), ...clients.filter((node) => !established(node))];
  for (const node of ordered) {
    const elsewhere = (other: number): boolean =>
      partition[other] !== partition[node] && replies[other] === QnetdReply.YES;
    if (device.algorithm === "lms" && !established(node) && clients.some(elsewhere)) continue;
    replies[node] = partition[node] === winner?.partition ? QnetdReply.YES : QnetdReply.NO;
  }
}

function pickFfsplitWinner(
  device: QdeviceSettings,
  sides: readonly Side[],
  nodes: readonly number[],
  partition: ArrayLike<number>,
): Side | undefined {
  const preferred = resolveTieBreaker(device, nodes);
  const better = (a: Side, b: Side): number =>
    b.clients.length - a.clients.length ||
    Number(partition[preferred] === b.partition) - Number(partition[preferred] === a.partition);
  const larger = sides.find(({ size }) => 2 * size > nodes.length);
  return larger ?? sides.filter(({ size }) => 2 * size === nodes.length).sort(better)[0];
}

function pickLmsWinner(device: QdeviceSettings, sides: readonly Side[], clients: readonly number[]): Side | undefined {
  const max = Math.max(0, ...sides.map((side) => side.clients.length));
  const leaders = sides.filter((side) => side.clients.length === max);
  const preferred = resolveTieBreaker(device, clients);
  return leaders.length === 1 ? leaders[0] : sides.find((side) => side.clients.includes(preferred));
}

/** Returns the tie-breaker node. `lowest` and `highest` refer to `nodes`, which must be in ascending order. */
function resolveTieBreaker({ tieBreaker }: QdeviceSettings, nodes: readonly number[]): number {
  if (tieBreaker === "lowest") return nodes[0] ?? -1;
  return tieBreaker === "highest" ? (nodes[nodes.length - 1] ?? -1) : tieBreaker;
}
