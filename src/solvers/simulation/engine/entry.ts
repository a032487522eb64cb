// The engine's exported interface. WebAssembly passes only numbers: there an object is its address, and the host is
// whichever object `selectWasmOrJsEngine.ts` has registered.

import type { int } from "../../../kernel/portable.js";
import { BINS, PACKED } from "../../../kernel/statistics/durations/bins.js";
import { type Bill, Paths } from "../observers/paths.js";
import type { Batch } from "./batch.js";
import { type Host, Runner } from "./runner.js";
import { type Accounts, Sums } from "./sums.js";

export function newRunner(host: Host, activities: int, streams: int, levels: int, causes: int, members: int): Runner {
  return new Runner(host, activities, streams, levels, causes, members);
}

export function keep(runner: Runner): void {
  runner.draft.keep();
}

export function declared(
  runner: Runner,
  verb: int,
  what: int,
  subject: int,
  speed: number,
  first: number,
  second: number,
): void {
  runner.declared(verb, what, subject, speed, first, second);
}

export function weigh(runner: Runner, weight: number): void {
  runner.weigh(weight);
}

export function choose(runner: Runner, stream: int, subject: int, isRenumbered: boolean): int {
  return runner.choose(stream, subject, isRenumbered);
}

export function now(runner: Runner): number {
  return runner.now;
}

export function events(runner: Runner): int {
  return runner.events;
}

/** The parameters after the row width are those of `OutageTrackerArgs`. */
export function newSums(
  runner: Runner,
  width: int,
  services: int,
  marked: boolean,
  members: int,
  horizon: number,
  years: int,
  fromDisruption: boolean,
): Sums {
  const row = new Float64Array(width);
  const paths = new Paths<Batch>(row, services, marked, members, horizon, years, fromDisruption);
  return new Sums(runner, paths, row, horizon, years);
}

export function collect(sums: Sums): void {
  sums.collect();
}

export function bill(sums: Sums, by: Bill): void {
  sums.paths.bill = by;
}

export function account(sums: Sums, by: Accounts): void {
  sums.accounts = by;
}

export function begin(sums: Sums, replication: number, from: number, ofAllAges: boolean): void {
  sums.begin(replication, from, ofAllAges);
}

/** Advances the replication. Returns true if it has finished and its sums are ready. */
export function follow(sums: Sums, most: int): boolean {
  if (!sums.follow(most)) return false;
  sums.finish();
  return true;
}

const OCTAVE = new Float64Array(BINS * PACKED);

/**
 * Removes the n-th octave from a duration histogram and packs it into `getHistogramOctaveBuffer()`.
 * @returns the end index in that buffer; −1 if there are no more octaves.
 */
export function drain(sums: Sums, which: int, n: int): int {
  const bins = sums.paths.durations[which].counted();
  if (n >= bins.opened.length) return -1;
  const end = bins.pack(bins.opened[n], OCTAVE, 0);
  if (end > 0) bins.empty(bins.opened[n]);
  return end;
}

export function octave(): Float64Array {
  return OCTAVE;
}

export function master(runner: Runner): Int32Array {
  return runner.streams.master;
}

export function hashes(runner: Runner): Int32Array {
  return runner.streams.hashes;
}

export function position(runner: Runner): Int32Array {
  return runner.position;
}

export function levels(runner: Runner): Float64Array {
  return runner.worths.levels;
}

export function row(sums: Sums): Float64Array {
  return sums.row;
}

export function rto(sums: Sums): Float64Array {
  return sums.paths.rto;
}

export function yearDown(sums: Sums): Float64Array {
  return sums.yearDown;
}

export function worstOfYears(sums: Sums): Float64Array {
  return sums.paths.worstOfYears;
}

export function dearerOfYears(sums: Sums): Float64Array {
  return sums.paths.dearerOfYears;
}
