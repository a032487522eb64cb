import type { Choice } from "../../../kernel/assembly/part.js";
import type { ClusterPart } from "../../clusterPart.js";
import { drawSides, isDrawn, type Sides } from "../../network/partitions.js";
import { type GroupsBench, withGroups } from "../groupsBench.js";
import { startRepair } from "./faultDuration.js";

/** Mechanism for network partitions that occur while all links work, either at random or injected by an experiment. */
export const partitions: ClusterPart = {
  name: "partitions",
  origins: ({ membership }) =>
    membership?.struck?.length || membership?.network.partitions?.length
      ? [{ name: "partition", disruption: "node" }]
      : [],
  build({ membership, nodes }) {
    if (!membership) return undefined;
    const { partitions: kinds, plan, struck, partitionOrigin } = membership;
    const lawful = plan.network.partitions ?? [];
    const sides = nodes * kinds.length;
    return {
      groups: [
        { name: "partition", size: kinds.length, classes: [...kinds.keys()], fields: { on: "value", seen: "value" } },
        {
          name: "side",
          size: sides,
          within: "node",
          parent: Array.from({ length: sides }, (_, side) => Math.floor(side / kinds.length)),
          classes: Array.from({ length: sides }, (_, side) => side % kinds.length),
          fields: { of: "value", seen: "value" },
        },
      ],
      fails: lawful.map(({ kind }, p) => {
        return { name: lawful.length > 1 ? `${kind} ${p + 1}` : kind, fault: "partition", count: 1 };
      }),
      activities: { divide: { of: "partition", clock: true }, heal: { of: "partition" } },
      choices: {
        /** Which of the remaining nodes the partition separates. */
        side: { of: "partition" },
        /** Whether the partition outlasts the platform's timeouts. */
        partitionOutcome: { of: "partition" },
      },
      bind(clusterBench) {
        const bench = withGroups(clusterBench);
        const divide = bench.activity("divide");
        const heal = bench.activity("heal");
        const side = bench.choice("side");
        const outcome = bench.choice("partitionOutcome");
        return {
          hears: {
            begin() {
              for (const [p, { life }] of lawful.entries()) divide.start(struck + p, life);
              placeSides(bench);
            },
            divides(partition, sides) {
              bench.state.partitionOn[partition] = sides ? 1 : 0;
              putApart(bench, partition, sides ?? []);
            },
          },
          ends: {
            divide(partition) {
              divided(bench, side, partition, startRepair(heal, outcome, partition, lawful[partition - struck]!));
            },
            heal(partition) {
              divide.start(partition, lawful[partition - struck]!.life);
              healed(bench, partition);
            },
          },
          countFailed(counts, from) {
            for (const p of lawful.keys()) counts[from + p]! += bench.state.partitionOn[struck + p]!;
          },
          blames: { divide: () => partitionOrigin, heal: () => partitionOrigin },
        };
      },
    };
  },
};

/** Starts a partition, with its fixed sides or with newly drawn ones. */
function divided(bench: GroupsBench, side: Choice, partition: number, timelines: number | undefined): void {
  const { cluster, membership, state, signals } = bench;
  const kind = membership.partitions[partition]!;
  if (isDrawn(kind)) {
    putApart(
      bench,
      partition,
      drawSides(kind, cluster.nodes, (weights) => side(partition, weights)),
    );
  }
  state.partitionOn[partition] = 1;
  signals.contactTurned(timelines);
}

/** Ends a partition. Drawn sides are cleared, so that equivalent states are identical. */
function healed(bench: GroupsBench, partition: number): void {
  bench.state.partitionOn[partition] = 0;
  if (isDrawn(bench.membership.partitions[partition]!)) putApart(bench, partition, []);
  bench.signals.contactTurned();
}

/** Writes each node's side of a partition. Nodes missing from `sides` are unaffected. */
function putApart({ cluster, membership, state }: GroupsBench, partition: number, sides: Sides): void {
  const { length } = membership.partitions;
  for (let node = 0; node < cluster.nodes; node++) state.sides[node * length + partition] = sides[node] ?? 0;
}

/** Initializes the sides of the partitions that have fixed sides, and makes them known to the nodes. */
function placeSides(bench: GroupsBench): void {
  const { plan, struck } = bench.membership;
  for (const [p, { sides }] of (plan.network.partitions ?? []).entries()) {
    if (sides) putApart(bench, struck + p, sides);
  }
  bench.state.sidesSeen.set(bench.state.sides);
}
