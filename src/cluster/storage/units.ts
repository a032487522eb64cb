import type { Activity, Choice } from "../../kernel/assembly/part.js";
import type { Work } from "../work/work.js";
import type { StorageSpec } from "./storageSection.js";

/**
 * The state of a storage unit. `LOST`: its copy is gone. `DOWN`: it is only unreachable. `OUT`: it has been unreachable
 * for too long, and its copy is being rebuilt.
 */
export const Unit = { WHOLE: 0, GONE: 1, DOWN: 2, OUT: 3 } as const;
const { WHOLE, GONE, DOWN, OUT } = Unit;

/** The disks, bricks or daemons that hold the data, and the rebuilds of lost ones. */
export interface Units {
  readonly spec: StorageSpec;
  readonly work: Work;
  readonly unitFails: Activity;
  readonly unitRebuilt: Activity;
  /** The activities by which a unit goes down, returns or is marked out. Absent if units never go down. */
  readonly absence?: { readonly begins: Activity; readonly ends: Activity; readonly tooLong: Activity } | undefined;
  readonly readable: Choice;
  /** Per unit: its `StorageUnitState`, and its position in the rebuild queue. */
  readonly lost: Int32Array;
  readonly turn: Int32Array;
  /**
   * Single cells: the running rebuilds, the units waiting for one, the units that are not healthy, and how many of
   * those are lost.
   */
  readonly rebuilding: Int32Array;
  readonly waiting: Int32Array;
  readonly missing: Int32Array;
  readonly gone: Int32Array;
  /** 1 if rebuilds are paused. */
  readonly stalled: Int32Array;
}

/**
 * Sets a unit's state. All changes go through here, so that hundreds of units need not be recounted after each
 * activity.
 */
function become({ lost, missing, gone }: Units, unit: number, what: number): void {
  const was = lost[unit]!;
  missing[0]! += +(what !== WHOLE) - +(was !== WHOLE);
  gone[0]! += +(what === GONE) - +(was === GONE);
  lost[unit] = what;
}

export function renewUnits(own: Units): void {
  for (let unit = 0; unit < own.spec.units; unit++) live(own, unit);
}

/** Starts the failure clocks of a new, healthy unit. */
function live({ spec, unitFails, absence }: Units, unit: number): void {
  unitFails.start(unit, spec.life);
  absence?.begins.start(unit, spec.down!.every);
}

/**
 * Fails a unit. Returns true if the data is lost with it, because too many units are lost or the last redundant copy is
 * unreadable.
 */
export function unitFailed(own: Units, unit: number): boolean {
  const { spec, readable, absence } = own;
  become(own, unit, GONE);
  absence?.begins.cancel(unit);
  const gone = own.gone[0]!;
  const isLast = gone === spec.survives && spec.unreadable > 0;
  if (gone > spec.survives || (isLast && readable(0, [1 - spec.unreadable, spec.unreadable]) === 1)) return true;
  rebuild(own, unit);
  pace(own);
  return false;
}

/** Starts or queues a unit's rebuild. Units are rebuilt in order of loss, up to the limit on concurrent rebuilds. */
function rebuild({ spec, turn, work, rebuilding, waiting, unitRebuilt }: Units, unit: number): void {
  if (rebuilding[0]! < spec.rebuilds) {
    rebuilding[0]!++;
    unitRebuilt.start(unit, spec.rebuild);
    return;
  }
  turn[unit] = ++work.tickets[0]!;
  waiting[0]!++;
}

export function unitRebuilt(own: Units, unit: number): void {
  const { lost, absence } = own;
  if (lost[unit] === OUT) absence!.ends.cancel(unit);
  become(own, unit, WHOLE);
  live(own, unit);
  rebuildNext(own);
  pace(own);
}

/** Frees a rebuild slot and gives it to the longest-waiting unit. */
function rebuildNext(own: Units): void {
  const { turn, rebuilding, waiting } = own;
  rebuilding[0]!--;
  if (waiting[0] === 0) return;
  let first = -1;
  for (let other = 0; other < turn.length; other++)
    if (turn[other]! > 0 && (first < 0 || turn[other]! < turn[first]!)) first = other;
  turn[first] = 0;
  waiting[0]!--;
  rebuild(own, first);
}

/** Makes a unit unreachable. Its copy remains, and nothing is rebuilt until the outage has lasted too long. */
export function unitDown(own: Units, unit: number): void {
  const { unitFails, absence, spec } = own;
  const { lasts, out } = spec.down!;
  become(own, unit, DOWN);
  unitFails.scale(unit, 0);
  absence!.ends.start(unit, lasts);
  if (out) absence!.tooLong.start(unit, out);
  pace(own);
}

export function unitOut(own: Units, unit: number): void {
  become(own, unit, OUT);
  rebuild(own, unit);
  pace(own);
}

/** Brings a unit back with its copy, and cancels any rebuild of it. */
export function unitBack(own: Units, unit: number): void {
  const { lost, turn, waiting, unitFails, absence, spec } = own;
  const was = lost[unit];
  become(own, unit, WHOLE);
  unitFails.scale(unit, 1);
  absence!.begins.start(unit, spec.down!.every);
  if (was === DOWN) absence!.tooLong.cancel(unit);
  else if (turn[unit]! > 0) {
    turn[unit] = 0;
    waiting[0]!--;
  } else {
    own.unitRebuilt.cancel(unit);
    rebuildNext(own);
  }
  pace(own);
}

/** Pauses rebuilds while too few units are reachable to read from, and resumes them afterwards. */
function pace({ spec, lost, turn, missing, stalled, unitRebuilt, absence }: Units): void {
  const isStill = missing[0]! > spec.survives;
  if (!absence || !(isStill || stalled[0] === 1)) return;
  stalled[0] = isStill ? 1 : 0;
  for (let unit = 0; unit < lost.length; unit++)
    if ((lost[unit] === GONE || lost[unit] === OUT) && turn[unit] === 0) unitRebuilt.scale(unit, isStill ? 0 : 1);
}

/** Discards every unit, whatever its state. */
export function abandonUnits(own: Units): void {
  const { spec, lost, turn, rebuilding, waiting, missing, gone, stalled, unitFails, unitRebuilt, absence } = own;
  for (let unit = 0; unit < spec.units; unit++) {
    unitFails.cancel(unit);
    unitRebuilt.cancel(unit);
    for (const one of absence ? Object.values(absence) : []) one.cancel(unit);
  }
  lost.fill(WHOLE);
  turn.fill(0);
  for (const cell of [rebuilding, waiting, missing, gone, stalled]) cell[0] = 0;
}

/** Returns whether fewer units are reachable than a write needs. The data is still intact. */
export const isShort = ({ spec, missing }: Pick<Units, "spec" | "missing">): boolean =>
  spec.minimum !== undefined && spec.units - missing[0]! < spec.minimum;
