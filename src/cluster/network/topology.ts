import type { NetworkElementFailureSpec, NetworkSpec } from "./networkSpec.js";

/** A link or a switch. The switch of rack k on ring r has index r · racks + k. */
interface Wire {
  readonly kind: "link" | "switch";
  readonly spec: NetworkElementFailureSpec;
  /** The two switches that a link connects. For a switch, both are the switch itself. */
  readonly from: number;
  readonly to: number;
}

/** A network in indexed form: which node and link is attached to which switch. */
export interface NetworkTopology {
  readonly nodes: number;
  readonly racks: number;
  readonly rings: number;
  readonly rackOf: Int32Array;
  /** The links, followed by the switches if they can fail. */
  readonly wires: readonly Wire[];
  readonly from: Int32Array;
  readonly to: Int32Array;
  /** Per entry of `wires`: its class. Entries of one class are parallel and interchangeable. */
  readonly wireClass: Int32Array;
  /** Per switch: its index in `wires`, or −1 if it never fails. */
  readonly switchWire: Int32Array;
  /** True if node ports can fail. The port of node n on ring r has index n · rings + r. */
  readonly ports: boolean;
}

/** Assigns indexes to the links, switches and ports of a network. */
export function buildNetworkTopology(network: NetworkSpec): NetworkTopology {
  const { racks, rings, links } = network;
  const rackOf = racks.flatMap(({ nodes }, rack) => new Array<number>(nodes).fill(rack));
  const wires: Wire[] = [];
  const wireClass: number[] = [];
  let nextClass = 0;
  for (let ring = 0; ring < rings; ring++) {
    for (const spec of links) {
      const [a, b] = spec.between;
      for (let path = 0; path < spec.paths; path++) {
        wires.push({ kind: "link", spec, from: ring * racks.length + a, to: ring * racks.length + b });
        wireClass.push(nextClass);
      }
      nextClass++;
    }
  }
  const switchWire = new Int32Array(rings * racks.length).fill(-1);
  if (network.switch) {
    for (const index of switchWire.keys()) {
      switchWire[index] = wires.push({ kind: "switch", spec: network.switch, from: index, to: index }) - 1;
      wireClass.push(nextClass++);
    }
  }
  return {
    nodes: rackOf.length,
    racks: racks.length,
    rings,
    rackOf: Int32Array.from(rackOf),
    wires,
    from: Int32Array.from(wires, ({ from }) => from),
    to: Int32Array.from(wires, ({ to }) => to),
    wireClass: Int32Array.from(wireClass),
    switchWire,
    ports: network.nic !== undefined,
  };
}
