// The engine's exported interface. WebAssembly passes only numbers: there an object is its address, and the host is
// whichever object `selectWasmOrJsEngine.ts` has registered.

import type { int } from "../../../kernel/portable.js";
import { BINS_PER_OCTAVE, PACKED_BIN_STRIDE } from "../../../kernel/statistics/durations/histogramBins.js";
import { type OutageBilling, OutageTracker } from "../observers/outageTracker.js";
import { type EngineHost, SimulationEventLoop } from "./eventLoop.js";
import type { HistogramInsertBuffer } from "./histogramInsertBuffer.js";
import { RewardIntegrator, type WorkloadTrackerHooks } from "./rewardIntegrator.js";

export function createSimulationEventLoop(
  host: EngineHost,
  activities: int,
  streams: int,
  rewards: int,
  causes: int,
  members: int,
): SimulationEventLoop {
  return new SimulationEventLoop(host, activities, streams, rewards, causes, members);
}

export function startRecordingHandlerScript(loop: SimulationEventLoop): void {
  loop.recorder.startScript();
}

export function declareHandlerAction(
  loop: SimulationEventLoop,
  opcode: int,
  target: int,
  subject: int,
  speed: number,
  first: number,
  second: number,
): void {
  loop.declareAction(opcode, target, subject, speed, first, second);
}

export function addRandomBranchWeight(loop: SimulationEventLoop, weight: number): void {
  loop.addWeight(weight);
}

export function drawRandomBranch(loop: SimulationEventLoop, stream: int, subject: int, isRenumbered: boolean): int {
  return loop.choose(stream, subject, isRenumbered);
}

export function getSimulatedTime(loop: SimulationEventLoop): number {
  return loop.now;
}

export function getSimulatedEventCount(loop: SimulationEventLoop): int {
  return loop.events;
}

/** The parameters after the row width are those of `OutageTrackerArgs`. */
export function createRewardIntegrator(
  loop: SimulationEventLoop,
  width: int,
  services: int,
  marked: boolean,
  members: int,
  horizon: number,
  years: int,
  fromDisruption: boolean,
): RewardIntegrator {
  const row = new Float64Array(width);
  const tracker = new OutageTracker<HistogramInsertBuffer>(
    row,
    services,
    marked,
    members,
    horizon,
    years,
    fromDisruption,
  );
  return new RewardIntegrator(loop, tracker, row, horizon, years);
}

export function enableDurationHistograms(integrator: RewardIntegrator): void {
  integrator.enableHistograms();
}

export function setOutagePricingHooks(integrator: RewardIntegrator, by: OutageBilling): void {
  integrator.tracker.billing = by;
}

export function setWorkloadTrackerHooks(integrator: RewardIntegrator, by: WorkloadTrackerHooks): void {
  integrator.trackerHooks = by;
}

export function beginMonteCarloReplication(
  integrator: RewardIntegrator,
  replication: number,
  from: number,
  randomAges: boolean,
): void {
  integrator.begin(replication, from, randomAges);
}

/** Advances the replication. Returns true if it has finished and its sums are ready. */
export function advanceMonteCarloReplication(integrator: RewardIntegrator, max: int): boolean {
  if (!integrator.advance(max)) return false;
  integrator.finish();
  return true;
}

const OCTAVE_BUFFER = new Float64Array(BINS_PER_OCTAVE * PACKED_BIN_STRIDE);

/**
 * Removes the n-th octave from a duration histogram and packs it into `getHistogramOctaveBuffer()`.
 * @returns the end index in that buffer; −1 if there are no more octaves.
 */
export function drainHistogramOctave(integrator: RewardIntegrator, kind: int, n: int): int {
  const bins = integrator.tracker.durations[kind].flush();
  if (n >= bins.exponents.length) return -1;
  const end = bins.pack(bins.exponents[n], OCTAVE_BUFFER, 0);
  if (end > 0) bins.clearOctave(bins.exponents[n]);
  return end;
}

export function getHistogramOctaveBuffer(): Float64Array {
  return OCTAVE_BUFFER;
}

export function getRngMasterKeyBuffer(loop: SimulationEventLoop): Int32Array {
  return loop.streams.master;
}

export function getRngStreamHashBuffer(loop: SimulationEventLoop): Int32Array {
  return loop.streams.hashes;
}

export function getRngStreamStateBuffer(loop: SimulationEventLoop): Int32Array {
  return loop.streamState;
}

export function getRewardBuffer(loop: SimulationEventLoop): Float64Array {
  return loop.rewards.buffer;
}

export function getReplicationResultRow(integrator: RewardIntegrator): Float64Array {
  return integrator.row;
}

export function getRtoBuffer(integrator: RewardIntegrator): Float64Array {
  return integrator.tracker.rto;
}

export function getDowntimePerYearBuffer(integrator: RewardIntegrator): Float64Array {
  return integrator.yearDown;
}

export function getWorstRecoveryPerYearBuffer(integrator: RewardIntegrator): Float64Array {
  return integrator.tracker.yearlyWorst;
}

export function getSurchargesPerYearBuffer(integrator: RewardIntegrator): Float64Array {
  return integrator.tracker.yearlySurcharges;
}
