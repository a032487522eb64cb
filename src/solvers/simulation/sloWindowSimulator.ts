import { WeightedHistogram } from "../../kernel/statistics/durations/weightedHistogram.js";
import type { EngineToModelBridge } from "./engine/modelHandlerBridge.js";
import type { SimulationProgressCallback } from "./eventLimit.js";
import { MonteCarloRunner } from "./monteCarloRunner.js";
import {
  getMeasurementStartTime,
  type OutageCostModel,
  type SimulationMeasurementSpec,
} from "./observers/measurementSpec.js";

/** What is counted in each window. All in seconds; a limit of +Infinity is never exceeded. */
export interface SloWindowThresholds {
  readonly window: number;
  /** The downtime allowed in a window. */
  readonly budget: number;
  /** The longest allowed single outage. */
  readonly longerThan: number;
}

/** The engine reports individual outages only to a runner that has charges. */
const FREE: OutageCostModel = { perSecond: 0, surcharge: () => 0 };

/** Rounding error of a sum of differences of clock times, relative to the clock. */
const ROUNDING = 64 * Number.EPSILON;

/**
 * Cuts each replication into consecutive windows and records the downtime of every service in every window. An outage
 * that crosses a boundary is split between the windows. The horizon must be a whole number of windows. Windows without
 * downtime cost no time or memory.
 */
export class SloWindowSimulator extends MonteCarloRunner {
  /** Downtime per window and service, over all replications. */
  readonly downtimes = new WeightedHistogram();
  /** Lengths of the outages that began in a window, over all replications. */
  readonly outages = new WeightedHistogram();
  /** Windows in one replication. */
  readonly windows: number;
  /**
   * In the latest replication, summed over the services: windows over budget, and windows in which a long outage began.
   */
  missed = 0;
  withLongOutage = 0;

  private replication = 0;
  private start = 0;
  /** An outage of exactly the allowed length must not exceed it by rounding. */
  private tolerance = 0;
  private recorded = 0;
  /** By service: the window being filled, its downtime so far, and the last window with a long outage. */
  private readonly current: Float64Array;
  private readonly seconds: Float64Array;
  private readonly lastLong: Float64Array;

  constructor(
    bridge: EngineToModelBridge,
    private readonly windowSpec: SimulationMeasurementSpec,
    private readonly limits: SloWindowThresholds,
  ) {
    super(bridge, { ...windowSpec, charges: FREE }, false);
    const services = bridge.model.services.count;
    this.windows = Math.round(windowSpec.horizon / limits.window);
    this.current = new Float64Array(services);
    this.seconds = new Float64Array(services);
    this.lastLong = new Float64Array(services);
  }

  override replicate(replication: number, check?: SimulationProgressCallback): Float64Array {
    this.replication = replication;
    this.start = getMeasurementStartTime(this.windowSpec, replication);
    this.tolerance = ROUNDING * (this.start + this.windowSpec.horizon);
    this.missed = this.withLongOutage = this.recorded = 0;
    this.lastLong.fill(-1);
    const row = super.replicate(replication, check);
    for (let service = 0; service < this.seconds.length; service++) this.moveTo(service, 0);
    this.downtimes.add(0, this.windows * this.seconds.length - this.recorded, replication);
    return row;
  }

  override wasDown(service: number, since: number, until: number): void {
    const { window } = this.limits;
    const from = Math.max(0, since - this.start);
    const to = Math.min(until - this.start, this.windows * window);
    if (to <= from) return;
    const first = Math.floor(from / window);
    const last = Math.max(first, Math.min(this.windows - 1, Math.floor(to / window)));
    if (since >= this.start) this.countOutage(service, first, until - since);
    if (this.current[service] !== first) this.moveTo(service, first);
    this.seconds[service]! += Math.min(to, (first + 1) * window) - from;
    if (last === first) return;
    this.record(window, last - first - 1);
    this.moveTo(service, last);
    this.seconds[service] = to - last * window;
  }

  private countOutage(service: number, window: number, length: number): void {
    this.outages.add(length, 1, this.replication);
    if (length <= this.limits.longerThan + this.tolerance || this.lastLong[service] === window) return;
    this.lastLong[service] = window;
    this.withLongOutage++;
  }

  /** Records the window that a service has been filling, and begins another. */
  private moveTo(service: number, window: number): void {
    this.record(this.seconds[service]!, 1);
    this.seconds[service] = 0;
    this.current[service] = window;
  }

  private record(seconds: number, windows: number): void {
    if (seconds <= 0 || windows === 0) return;
    this.downtimes.add(seconds, windows, this.replication);
    this.recorded += windows;
    if (seconds > this.limits.budget + this.tolerance) this.missed += windows;
  }
}
