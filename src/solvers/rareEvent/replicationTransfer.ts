import type { RareEventSimulator } from "./rareEventSimulator.js";

// A floating-point sum depends on its order. So a replication run on another thread returns everything it would add to
// the cross-replication sums, and these are added up in one place.

/**
 * Runs a replication and records it for another simulator: its row, its counts, then the terms and durations, each list
 * preceded by its length.
 */
export function runAndPackRareEventReplication(simulator: RareEventSimulator, replication: number): Float64Array {
  const { tally, terms } = simulator;
  const taped = [terms, ...tally.durations];
  for (const collector of taped) collector.tape = [];
  simulator.lost = simulator.excursions = simulator.outages = 0;
  const row = simulator.replicate(replication);
  const counts = [tally.failed, tally.failedSeconds, simulator.lost, simulator.excursions, simulator.outages];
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
export function mergePackedRareEventReplication(
  simulator: RareEventSimulator,
  replication: number,
  recorded: Float64Array,
): Float64Array {
  const { tally, terms } = simulator;
  let at = tally.row.length;
  tally.failed = recorded[at++]!;
  tally.failedSeconds = recorded[at++]!;
  simulator.lost += recorded[at++]!;
  simulator.excursions += recorded[at++]!;
  simulator.outages += recorded[at++]!;
  for (let left = recorded[at++]!; left > 0; left--) terms.add(recorded[at++]!);
  for (const { weighted } of tally.durations)
    for (let left = recorded[at++]!; left > 0; left -= 2) weighted.add(recorded[at++]!, recorded[at++]!, replication);
  return recorded.subarray(0, tally.row.length);
}
