import fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  groupConnectedNodes,
  type NetworkConnectivitySnapshot,
} from "../../../src/cluster/network/connectedNodeGroups.js";
import type { NetworkSpec } from "../../../src/cluster/network/networkSpec.js";
import { createBridgePartitionSides, getMiddleNodeIndex } from "../../../src/cluster/network/partitionKindsAndSides.js";
import { labelSwitchComponents } from "../../../src/cluster/network/switchConnectivity.js";
import { buildNetworkTopology, type NetworkTopology } from "../../../src/cluster/network/topology.js";
import { immediate } from "../../../src/kernel/distributions/immediate.js";

const now = immediate();
const wire = { life: now, repair: now };

interface Draft {
  readonly racks: readonly number[];
  readonly rings: number;
  readonly links: readonly (readonly [number, number])[];
  readonly seed: readonly boolean[];
}

const buildNetwork = ({ racks, rings, links }: Draft): NetworkSpec => ({
  racks: racks.map((nodes, i) => ({ name: `r${i}`, nodes })),
  rings,
  links: links.map(([a, b]) => ({ between: [a % racks.length, b % racks.length], paths: 1, ...wire })),
  switch: wire,
  nic: wire,
  detection: now,
  resync: now,
});

const drafts = fc.record({
  racks: fc.array(fc.integer({ min: 0, max: 4 }), { minLength: 1, maxLength: 5 }),
  rings: fc.integer({ min: 1, max: 3 }),
  links: fc.array(fc.tuple(fc.nat(4), fc.nat(4)), { maxLength: 8 }),
  seed: fc.array(fc.boolean(), { minLength: 7, maxLength: 31 }),
});

/** Returns `size` flags by cycling through a list of random booleans. */
function drawFlags(size: number, seed: readonly boolean[], from: number): Int32Array {
  return Int32Array.from({ length: size }, (_, i) => (seed[(i * 3 + from) % seed.length] ? 1 : 0));
}

const NONE: NetworkConnectivitySnapshot["partitions"] = { kinds: [], on: new Int32Array(0), sides: new Int32Array(0) };

/** Returns a split, a one-way partition and a ring partition, each randomly active. The first two have random sides. */
function threePartitions(nodes: number, seed: readonly boolean[]): NetworkConnectivitySnapshot["partitions"] {
  const first = drawFlags(2 * nodes, seed, 1);
  const second = drawFlags(2 * nodes, seed, 4);
  const sides = Int32Array.from({ length: 3 * nodes }, (_, i) => {
    const node = Math.floor(i / 3);
    return i % 3 === 2 ? node + 1 : first[2 * node + (i % 3)] + second[2 * node + (i % 3)];
  });
  return { kinds: ["split", "one-way", "ring"], on: drawFlags(3, seed, 3), sides };
}

/** Returns whether a partition blocks messages from a to b. An independent restatement of the rule. */
function isBlocked(
  { on, sides }: NetworkConnectivitySnapshot["partitions"],
  a: number,
  b: number,
  nodes: number,
): boolean {
  const splitA = sides[3 * a];
  const oneWayA = sides[3 * a + 1];
  const splitB = sides[3 * b];
  const oneWayB = sides[3 * b + 1];
  if (on[0] === 1 && splitA * splitB === 2) return true;
  if (on[1] === 1 && oneWayA === 1 && oneWayB === 2) return true;
  const steps = Math.min((a - b + nodes) % nodes, (b - a + nodes) % nodes);
  return on[2] === 1 && steps > Math.ceil(Math.floor(nodes / 2) / 2);
}

function buildCondition(topology: NetworkTopology, seed: readonly boolean[], withPartitions: boolean) {
  const down = drawFlags(topology.wires.length, seed, 0);
  const connectivity: NetworkConnectivitySnapshot = {
    fabric: new Int32Array(topology.rings * topology.racks),
    portDown: drawFlags(topology.nodes * topology.rings, seed, 5),
    present: drawFlags(topology.nodes, seed, 2).map((away) => 1 - away),
    partitions: withPartitions ? threePartitions(topology.nodes, seed) : NONE,
    watch: withPartitions ? drawFlags(topology.nodes, seed, 6).map((flag) => 1 + flag) : new Int32Array(0),
  };
  labelSwitchComponents(topology, down, connectivity.fabric);
  return { down, contact: connectivity };
}

/**
 * Reference implementation: returns whether two nodes hear each other, by a graph search over working switches and
 * links.
 */
function hears(
  topology: NetworkTopology,
  down: Int32Array,
  connectivity: NetworkConnectivitySnapshot,
  a: number,
  b: number,
): boolean {
  const { rings, racks, rackOf, wires, switchWire, nodes } = topology;
  if (connectivity.watch[a] === 2 || connectivity.watch[b] === 2) return false;
  const { partitions } = connectivity;
  if (partitions.on.length > 0 && (isBlocked(partitions, a, b, nodes) || isBlocked(partitions, b, a, nodes)))
    return false;
  const works = (index: number) => switchWire[index] < 0 || down[switchWire[index]] === 0;
  for (let ring = 0; ring < rings; ring++) {
    const [from, to] = [a, b].map((node) => ring * racks + rackOf[node]);
    const plugged = connectivity.portDown[a * rings + ring] === 0 && connectivity.portDown[b * rings + ring] === 0;
    if (!plugged || !works(from)) continue;
    const reached = new Set([from]);
    for (const index of reached) {
      for (const [i, w] of wires.entries()) {
        if (w.kind !== "link" || down[i] === 1) continue;
        const other = w.from === index ? w.to : w.to === index ? w.from : -1;
        if (other >= 0 && works(other)) reached.add(other);
      }
    }
    if (reached.has(to)) return true;
  }
  return false;
}

describe("groups of nodes", () => {
  it.each([false, true])(
    "members of a group hear each other, and no two groups could merge (partitions and suspicions: %s)",
    (withPartitions) => {
      fc.assert(
        fc.property(drafts, (draft) => {
          const topology = buildNetworkTopology(buildNetwork(draft));
          const { down, contact: connectivity } = buildCondition(topology, draft.seed, withPartitions);
          const group = new Int32Array(topology.nodes);
          groupConnectedNodes(topology, connectivity, group);
          const members = (lowest: number) => [...group.keys()].filter((node) => group[node] === lowest);
          for (const [node, lowest] of group.entries()) {
            if (connectivity.present[node] === 0) {
              expect(lowest).toBe(-1);
              continue;
            }
            expect(members(lowest)[0]).toBe(lowest);
            for (const other of members(lowest)) {
              expect(other === node || hears(topology, down, connectivity, node, other)).toBe(true);
            }
          }
          // No two groups could merge, which would need every member of one to hear every member of the other.
          const groups = [...new Set(group)].filter((lowest) => lowest >= 0).map(members);
          for (const first of groups) {
            for (const other of groups) {
              if (first === other) continue;
              expect(first.every((a) => other.every((b) => hears(topology, down, connectivity, a, b)))).toBe(false);
            }
          }
        }),
        { numRuns: 150 },
      );
    },
  );

  it("a node that bridges two halves joins one of them", () => {
    const topology = buildNetworkTopology({
      ...buildNetwork({ racks: [5], rings: 1, links: [], seed: [] }),
      switch: undefined,
      nic: undefined,
    });
    const partitions: NetworkConnectivitySnapshot["partitions"] = {
      kinds: ["bridge"],
      on: Int32Array.of(1),
      sides: Int32Array.from(createBridgePartitionSides(5, (node) => node === getMiddleNodeIndex(5))),
    };
    const tested = new Int32Array(5).fill(1);
    const watch = new Int32Array(0);
    const contact = { fabric: Int32Array.of(0), portDown: new Int32Array(0), present: tested, partitions, watch };
    const group = new Int32Array(5);
    groupConnectedNodes(topology, contact, group);
    expect([...group]).toEqual([0, 0, 0, 3, 3]);
  });

  it.each([
    ["a line of racks, two rings, ports and links down", 2, false],
    ["a line of racks on one ring, with three partitions", 1, true],
  ])("groups 10,000 nodes in 100 racks in less than quadratic time: %s", (_, rings, isDivided) => {
    const racks = new Array<number>(100).fill(100);
    const links = racks.slice(1).map((_, rack) => ({ between: [rack, rack + 1] as const, paths: 1, ...wire }));
    const topology = buildNetworkTopology({ ...buildNetwork({ racks, rings, links: [], seed: [] }), links });
    const seed = [true, ...new Array<boolean>(10).fill(false)];
    const { contact: connectivity } = buildCondition(topology, seed, false);
    const sides = Int32Array.from({ length: 3 * topology.nodes }, (_, i) => ((i * 7919) >> (3 + (i % 3))) % 3);
    const partitions = { kinds: ["split", "one-way", "majority"] as const, on: Int32Array.of(1, 1, 1), sides };
    const tested = isDivided ? { ...connectivity, partitions } : connectivity;
    const group = new Int32Array(topology.nodes);
    groupConnectedNodes(topology, tested, group);
    expect(new Set(group).size).toBeGreaterThan(1);
    const wrong = [...group.keys()].filter(
      (node) => group[node] >= 0 && (group[node] > node || group[group[node]] !== group[node]),
    );
    expect(wrong).toEqual([]);
  });
});
