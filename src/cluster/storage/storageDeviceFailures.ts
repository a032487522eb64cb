import type { ActivityHandle, WeightedBranchChooser } from "../../kernel/assembly/modelMechanism.js";
import type { WorkSlotStates } from "../service/workSlotStates.js";
import type { SharedStorageSpec } from "./storageSection.js";

/**
 * The state of a storage unit. `LOST`: its copy is gone. `DOWN`: it is only unreachable. `OUT`: it has been unreachable
 * for too long, and its copy is being rebuilt.
 */
export const StorageDeviceState = { HEALTHY: 0, LOST: 1, DOWN: 2, OUT: 3 } as const;
const { HEALTHY, LOST, DOWN, OUT } = StorageDeviceState;

/** The disks, bricks or daemons that hold the data, and the rebuilds of lost ones. */
export interface StorageDeviceArray {
  readonly spec: SharedStorageSpec;
  readonly work: WorkSlotStates;
  readonly unitFails: ActivityHandle;
  readonly unitRebuilt: ActivityHandle;
  /** The activities by which a unit goes down, returns or is marked out. Absent if units never go down. */
  readonly absence?:
    | { readonly begins: ActivityHandle; readonly ends: ActivityHandle; readonly tooLong: ActivityHandle }
    | undefined;
  readonly readable: WeightedBranchChooser;
  /** Per unit: its `StorageDeviceState`, and its position in the rebuild queue. */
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
function setState({ lost, missing, gone }: StorageDeviceArray, unit: number, state: number): void {
  const was = lost[unit]!;
  missing[0]! += +(state !== HEALTHY) - +(was !== HEALTHY);
  gone[0]! += +(state === LOST) - +(was === LOST);
  lost[unit] = state;
}

export function startStorageDeviceFailureClocks(self: StorageDeviceArray): void {
  for (let unit = 0; unit < self.spec.units; unit++) startClocks(self, unit);
}

/** Starts the failure clocks of a new, healthy unit. */
function startClocks({ spec, unitFails, absence }: StorageDeviceArray, unit: number): void {
  unitFails.start(unit, spec.life);
  absence?.begins.start(unit, spec.down!.every);
}

/**
 * Fails a unit. Returns true if the data is lost with it, because too many units are lost or the last redundant copy is
 * unreadable.
 */
export function failStorageDevice(self: StorageDeviceArray, unit: number): boolean {
  const { spec, readable, absence } = self;
  setState(self, unit, LOST);
  absence?.begins.cancel(unit);
  const gone = self.gone[0]!;
  const isLast = gone === spec.survives && spec.unreadable > 0;
  if (gone > spec.survives || (isLast && readable(0, [1 - spec.unreadable, spec.unreadable]) === 1)) return true;
  requestRebuild(self, unit);
  updateRebuildSpeed(self);
  return false;
}

/** Starts or queues a unit's rebuild. Units are rebuilt in order of loss, up to the limit on concurrent rebuilds. */
function requestRebuild(
  { spec, turn, work, rebuilding, waiting, unitRebuilt }: StorageDeviceArray,
  unit: number,
): void {
  if (rebuilding[0]! < spec.rebuilds) {
    rebuilding[0]!++;
    unitRebuilt.start(unit, spec.rebuild);
    return;
  }
  turn[unit] = ++work.tickets[0]!;
  waiting[0]!++;
}

export function finishStorageDeviceRebuild(self: StorageDeviceArray, unit: number): void {
  const { lost, absence } = self;
  if (lost[unit] === OUT) absence!.ends.cancel(unit);
  setState(self, unit, HEALTHY);
  startClocks(self, unit);
  rebuildNext(self);
  updateRebuildSpeed(self);
}

/** Frees a rebuild slot and gives it to the longest-waiting unit. */
function rebuildNext(self: StorageDeviceArray): void {
  const { turn, rebuilding, waiting } = self;
  rebuilding[0]!--;
  if (waiting[0] === 0) return;
  let first = -1;
  for (let other = 0; other < turn.length; other++)
    if (turn[other]! > 0 && (first < 0 || turn[other]! < turn[first]!)) first = other;
  turn[first] = 0;
  waiting[0]!--;
  requestRebuild(self, first);
}

/** Makes a unit unreachable. Its copy remains, and nothing is rebuilt until the outage has lasted too long. */
export function takeStorageDeviceOffline(self: StorageDeviceArray, unit: number): void {
  const { unitFails, absence, spec } = self;
  const { lasts, out } = spec.down!;
  setState(self, unit, DOWN);
  unitFails.scale(unit, 0);
  absence!.ends.start(unit, lasts);
  if (out) absence!.tooLong.start(unit, out);
  updateRebuildSpeed(self);
}

export function markStorageDeviceOutAndRebuild(self: StorageDeviceArray, unit: number): void {
  setState(self, unit, OUT);
  requestRebuild(self, unit);
  updateRebuildSpeed(self);
}

/** Brings a unit back with its copy, and cancels any rebuild of it. */
export function bringStorageDeviceBackOnline(self: StorageDeviceArray, unit: number): void {
  const { lost, turn, waiting, unitFails, absence, spec } = self;
  const was = lost[unit];
  setState(self, unit, HEALTHY);
  unitFails.scale(unit, 1);
  absence!.begins.start(unit, spec.down!.every);
  if (was === DOWN) absence!.tooLong.cancel(unit);
  else if (turn[unit]! > 0) {
    turn[unit] = 0;
    waiting[0]!--;
  } else {
    self.unitRebuilt.cancel(unit);
    rebuildNext(self);
  }
  updateRebuildSpeed(self);
}

/** Pauses rebuilds while too few units are reachable to read from, and resumes them afterwards. */
function updateRebuildSpeed({ spec, lost, turn, missing, stalled, unitRebuilt, absence }: StorageDeviceArray): void {
  const isPaused = missing[0]! > spec.survives;
  if (!absence || !(isPaused || stalled[0] === 1)) return;
  stalled[0] = isPaused ? 1 : 0;
  for (let unit = 0; unit < lost.length; unit++)
    if ((lost[unit] === LOST || lost[unit] === OUT) && turn[unit] === 0) unitRebuilt.scale(unit, isPaused ? 0 : 1);
}

/** Discards every unit, whatever its state. */
export function discardAllStorageDevices(self: StorageDeviceArray): void {
  const { spec, lost, turn, rebuilding, waiting, missing, gone, stalled, unitFails, unitRebuilt, absence } = self;
  for (let unit = 0; unit < spec.units; unit++) {
    unitFails.cancel(unit);
    unitRebuilt.cancel(unit);
    for (const activity of absence ? Object.values(absence) : []) activity.cancel(unit);
  }
  lost.fill(HEALTHY);
  turn.fill(0);
  for (const cell of [rebuilding, waiting, missing, gone, stalled]) cell[0] = 0;
}

/** Returns whether fewer units are reachable than a write needs. The data is still intact. */
export const hasTooFewDevicesToWrite = ({ spec, missing }: Pick<StorageDeviceArray, "spec" | "missing">): boolean =>
  spec.minimum !== undefined && spec.units - missing[0]! < spec.minimum;
