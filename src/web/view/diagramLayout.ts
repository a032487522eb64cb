import type { DiagramFailureDomain, DiagramNode } from "../engine/diagramModel.js";

/** The distance from the center of a node down to the network line. */
export const NODE_TO_NETWORK_PX = 104;
const MIN_CELL_WIDTH = 104;
const MAX_CELL_WIDTH = 260;
const CLIENTS_HEIGHT = 88;
/** The height reserved above a node for each failure domain that contains it. */
const HEADING_HEIGHT = 26;

/** Lays out nodes in rows that fit `width`, with frames for their failure domains and the network that joins them. */
export function layOutClusterDiagram(nodes: readonly DiagramNode[], width: number) {
  const rows = Math.ceil(nodes.length / Math.max(1, Math.floor(width / MIN_CELL_WIDTH)));
  const inRow = Math.ceil(nodes.length / rows);
  const cell = Math.min(MAX_CELL_WIDTH, (width - 8) / inRow);
  const left = (width - inRow * cell) / 2;
  const above = 42 + HEADING_HEIGHT * Math.max(...nodes.map(({ domains }) => domains.length));
  const pitch = above + NODE_TO_NETWORK_PX + 16;
  const rowCenter = (row: number) => CLIENTS_HEIGHT + above + row * pitch;
  const positions = nodes.map((node, i) => ({
    actor: node,
    x: left + ((i % inRow) + 0.5) * cell,
    y: rowCenter(Math.floor(i / inRow)),
  }));
  const frames: { place: DiagramFailureDomain; x: number; y: number; width: number; height: number }[] = [];
  for (const [i, { actor: node, x, y }] of positions.entries()) {
    for (const [depth, domain] of node.domains.entries()) {
      const inset = 3 + 4 * depth;
      const top = y - above + HEADING_HEIGHT * depth;
      if (i % inRow > 0 && nodes[i - 1].domains[depth] === domain)
        frames.findLast((frame) => frame.place === domain)!.width += cell;
      else
        frames.push({
          place: domain,
          x: x - cell / 2 + inset,
          y: top,
          width: cell - 2 * inset,
          height: y + NODE_TO_NETWORK_PX - 6 - inset - top,
        });
    }
  }
  const spine = rows > 1 ? left - 2 : positions[0].x;
  const network = positions
    .filter(({ actor }) => !actor.isRecoveryPlace)
    .map(({ x, y }) => `M${spine} ${rowCenter(0) + NODE_TO_NETWORK_PX}V${y + NODE_TO_NETWORK_PX}H${x}`)
    .join("");
  return { positions, frames, network, cell, height: CLIENTS_HEIGHT + rows * pitch - 8 };
}
