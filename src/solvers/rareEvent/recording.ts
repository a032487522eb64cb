import type { Acceleration } from "./accelerate.js";

// A floating-point sum depends on its order. So a replication run on another thread returns everything it would add to
// the cross-replication sums, and these are added up in one place.

/**
 * Runs a replication and records it for another simulator: its row, its counts, then the terms and durations, each list
 * preceded by its length.
 */
export function record(reading: Acceleration, replication: number): Float64Array {
  const { tally, terms } = reading;
  const taped = [terms, ...tally.durations];
  for (const one of taped) one.tape = [];
  reading.lost = reading.excursions = reading.outages = 0;
  const row = reading.replicate(replication);
  const counts = [tally.failed, tally.failedSeconds, reading.lost, reading.excursions, reading.outages];
  const rest = counts.concat(...taped.flatMap(({ tape }) => [tape!.length, tape!]));
  const recorded = new Float64Array(row.length + rest.length);
  recorded.set(row);
  recorded.set(rest, row.length);
  return recorded;
}

/**
 * Applies a recorded replication, leaving the simulator as if it had run it.
 * @returns the row.
 */
export function replay(reading: Acceleration, replication: number, recorded: Float64Array): Float64Array {
  const { tally, terms } = reading;
  let at = tally.row.length;
  tally.failed = recorded[at++]!;
  tally.failedSeconds = recorded[at++]!;
  reading.lost += recorded[at++]!;
  reading.excursions += recorded[at++]!;
  reading.outages += recorded[at++]!;
  for (let left = recorded[at++]!; left > 0; left--) terms.add(recorded[at++]!);
  for (const { weighted } of tally.durations)
    for (let left = recorded[at++]!; left > 0; left -= 2) weighted.add(recorded[at++]!, recorded[at++]!, replication);
  return recorded.subarray(0, tally.row.length);
}
