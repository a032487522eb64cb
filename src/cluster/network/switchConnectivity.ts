import type { NetworkTopology } from "./topology.js";

/**
 * Computes the connected components of the switches: `fabric[s]` becomes the lowest switch that switch s reaches, or −1
 * if it is down. `down` is 1 for each failed link or switch. Uses union-find with path halving, in one pass over the
 * links.
 */
export function labelSwitchComponents(topology: NetworkTopology, down: Int32Array, fabric: Int32Array): void {
  const { from, to, switchWire } = topology;
  for (let index = 0; index < fabric.length; index++) fabric[index] = index;
  for (let wire = 0; wire < from.length; wire++) {
    if (down[wire] === 1 || isDown(switchWire, down, from[wire]!) || isDown(switchWire, down, to[wire]!)) continue;
    const a = findRoot(fabric, from[wire]!);
    const b = findRoot(fabric, to[wire]!);
    if (a < b) fabric[b] = a;
    else fabric[a] = b;
  }
  for (let index = 0; index < fabric.length; index++) {
    fabric[index] = isDown(switchWire, down, index) ? -1 : findRoot(fabric, index);
  }
}

const isDown = (switchWire: Int32Array, down: Int32Array, index: number): boolean =>
  switchWire[index]! >= 0 && down[switchWire[index]!] === 1;

function findRoot(fabric: Int32Array, index: number): number {
  let at = index;
  while (fabric[at] !== at) {
    fabric[at] = fabric[fabric[at]!]!;
    at = fabric[at]!;
  }
  return at;
}
