import type { Actor, Place } from "../engine/cast.js";

/** The distance from the center of a node down to the network line. */
export const TO_NETWORK = 104;
const NARROWEST = 104;
const WIDEST = 260;
const CLIENTS = 88;
/** The height reserved above a node for each failure domain that contains it. */
const HEADING = 26;

/** Lays out nodes in rows that fit `width`, with frames for their failure domains and the network that joins them. */
export function seated(actors: readonly Actor[], width: number) {
  const rows = Math.ceil(actors.length / Math.max(1, Math.floor(width / NARROWEST)));
  const inRow = Math.ceil(actors.length / rows);
  const cell = Math.min(WIDEST, (width - 8) / inRow);
  const left = (width - inRow * cell) / 2;
  const above = 42 + HEADING * Math.max(...actors.map(({ places }) => places.length));
  const pitch = above + TO_NETWORK + 16;
  const middleOf = (row: number) => CLIENTS + above + row * pitch;
  const seats = actors.map((actor, i) => ({
    actor,
    x: left + ((i % inRow) + 0.5) * cell,
    y: middleOf(Math.floor(i / inRow)),
  }));
  const frames: { place: Place; x: number; y: number; width: number; height: number }[] = [];
  for (const [i, { actor, x, y }] of seats.entries()) {
    for (const [depth, place] of actor.places.entries()) {
      const inset = 3 + 4 * depth;
      const top = y - above + HEADING * depth;
      if (i % inRow > 0 && actors[i - 1].places[depth] === place)
        frames.findLast((one) => one.place === place)!.width += cell;
      else
        frames.push({
          place,
          x: x - cell / 2 + inset,
          y: top,
          width: cell - 2 * inset,
          height: y + TO_NETWORK - 6 - inset - top,
        });
    }
  }
  const spine = rows > 1 ? left - 2 : seats[0].x;
  const network = seats.map(({ x, y }) => `M${spine} ${middleOf(0) + TO_NETWORK}V${y + TO_NETWORK}H${x}`).join("");
  return { seats, frames, network, height: CLIENTS + rows * pitch - 8 };
}
