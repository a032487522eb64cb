import { Mark } from "../../../cluster/vocabulary.js";
import { formatDuration } from "../../../input/units/duration.js";
import { haveEqualElements } from "../../../kernel/collections.js";
import type { Model } from "../../../kernel/model.js";
import { TooMuch } from "../../../kernel/tooMuch.js";
import type { World } from "../../../kernel/world.js";
import { Simulation } from "../simulation.js";
import { type Ear, overheard } from "./overheard.js";
import { type Appointment, scheduled, withoutClocks } from "./schedule.js";

/** What happened to one injected fault of an experiment. Times are in seconds from the start; +Infinity means never. */
export interface FaultPlayed {
  /** Index of the fault injection. */
  readonly strike: number;
  readonly at: number;
  /** The members that were hit, and how many of them it took down. */
  readonly hit: readonly number[];
  readonly downed: number;
  /**
   * When the last member it took down was detected; or, if it took none down, when the members split into different
   * groups.
   */
  readonly detected: number;
  /**
   * When the service carried as much as just before the fault; at once if nothing was lost. A later loss (such as a
   * partition being noticed) is attributed to the latest fault, once.
   */
  readonly recovered: number;
}

/** The rewards of a model over time: `rows[i]` holds from `times[i]` until `times[i + 1]`. */
export interface Trajectory {
  readonly times: readonly number[];
  readonly rows: readonly Float64Array[];
  /** The time at which the last row ends. */
  readonly end: number;
}

/** The outcome of one simulated trial of a fault-injection experiment. */
export interface Playing {
  readonly faults: readonly FaultPlayed[];
  readonly trajectory: Trajectory;
  /** The times at which data was lost during the experiment. */
  readonly dataLosses: readonly number[];
  /** False if a recovery was still outstanding when the trial hit the event limit. */
  readonly over: boolean;
}

/** A fault-injection experiment on a model, which need not be a cluster. */
export interface DrillPlan<W extends World> {
  readonly model: Model<W>;
  /** The activity whose subjects are the fault injections. */
  readonly strike: number;
  /** Index of the reward that measures how much load the service carries. */
  readonly carried: number;
  readonly appointments: readonly Appointment[];
  /** Length of the experiment in seconds. Recoveries that finish later are still followed to their end. */
  readonly lasts: number;
  /** Whether random failure clocks also run. */
  readonly background: boolean;
}

interface OpenFault {
  readonly strike: number;
  readonly at: number;
  readonly hit: number[];
  /** Members that are down and not yet detected. */
  readonly unseen: Set<number>;
  readonly before: number;
  downed: number;
  detected: number;
  recovered: number;
  /** True once a delayed loss has been attributed to this fault. */
  late: boolean;
}

const NEVER = Number.POSITIVE_INFINITY;
const MOST_EVENTS = 1_000_000;

/**
 * Simulates trials of a model under a schedule of injected faults, optionally with a listener for tracing. It knows
 * only marks and rewards, nothing about clusters.
 */
export class DrillReading<W extends World> {
  readonly simulation: Simulation<W>;
  private readonly plan: DrillPlan<W>;
  private readonly row: Float64Array;
  private faults: OpenFault[] = [];
  private dataLosses: number[] = [];
  private times: number[] = [];
  private rows: Float64Array[] = [];
  /** The fault whose handler is running. */
  private striking: OpenFault | undefined;
  private teller: Ear<W> = {};
  /** Whether the current step changed anything. Most heartbeats do not. */
  private stirred = false;

  constructor(plan: DrillPlan<W>, master: Int32Array) {
    this.plan = plan;
    this.row = new Float64Array(plan.model.levels.length);
    const model = overheard(plan.background ? plan.model : withoutClocks(plan.model), {
      before: (activity, subject, world) => {
        if (activity === plan.strike) this.begin(subject);
        this.teller.before?.(activity, subject, world);
      },
      after: (activity, subject, world, stirs) => {
        this.striking = undefined;
        this.stirred ||= stirs;
        this.teller.after?.(activity, subject, world, stirs);
      },
    });
    this.simulation = new Simulation(scheduled(model, plan.appointments), master);
    this.simulation.listener = { heard: (mark, subject) => this.heard(mark, subject) };
  }

  /** Runs one trial. `onSettled` is called before time advances after any observable change. */
  play(replication: number, teller: Ear<W> = {}, settled: () => void = () => {}): Playing {
    const { simulation, plan } = this;
    this.faults = [];
    this.dataLosses = [];
    this.times = [];
    this.rows = [];
    this.teller = teller;
    simulation.reset(replication);
    this.look();
    settled();
    while (simulation.due < plan.lasts && simulation.events < MOST_EVENTS) {
      if (!this.step()) continue;
      this.look();
      settled();
    }
    if (simulation.due < plan.lasts) this.requireSettled();
    const trajectory = { times: this.times, rows: this.rows, end: plan.lasts };
    this.follow(settled);
    return { faults: this.faults, trajectory, dataLosses: this.dataLosses, over: this.isOver() };
  }

  /**
   * At the event limit, the last state may stand for the rest of the experiment only if no fault is still to be
   * injected and nothing has changed for a long time, as when only heartbeats are left. Otherwise thresholds would be
   * judged on an incomplete run.
   * @throws TooLargeError
   */
  private requireSettled(): void {
    const { appointments, background, lasts } = this.plan;
    const { now } = this.simulation;
    const isDue = appointments.some(({ at, every }) => every !== undefined || at > now);
    if (!isDue && !background && this.times.at(-1)! <= now / 2) return;
    throw new TooMuch(
      `the experiment reaches the limit of ${MOST_EVENTS} events after ${formatDuration(Number(now.toPrecision(2)))} of ` +
        `${formatDuration(lasts)}; shorten experiment.lasts, or repeat faults and heartbeats less often`,
    );
  }

  /** Continues after the end of the experiment, when new faults no longer count but earlier ones may still recover. */
  private follow(settled: () => void): void {
    const { simulation } = this;
    while (!this.isOver() && simulation.events < MOST_EVENTS) {
      if (!this.step()) continue;
      this.recoveries();
      settled();
    }
  }

  /** Fires the next activities. Returns false if nothing changed. */
  private step(): boolean {
    this.stirred = false;
    this.simulation.step();
    return this.stirred;
  }

  private isOver(): boolean {
    return this.simulation.due === NEVER || this.faults.every((fault) => fault.recovered < NEVER);
  }

  private begin(strike: number): void {
    const { now } = this.simulation;
    const before = this.row[this.plan.carried]!;
    this.striking = {
      strike,
      at: now,
      hit: [],
      unseen: new Set(),
      before,
      downed: 0,
      detected: NEVER,
      recovered: NEVER,
      late: false,
    };
    if (now < this.plan.lasts) this.faults.push(this.striking);
  }

  private heard(mark: number, subject: number): void {
    const { now } = this.simulation;
    if (mark === Mark.STRUCK) this.striking?.hit.push(subject);
    else if (mark === Mark.FAULT) this.tookDown(subject);
    else if (mark === Mark.REGROUPED) this.regrouped();
    else if (mark >= Mark.DATA_LOST && now < this.plan.lasts) this.dataLosses.push(now);
    else if (mark === Mark.DETECTED) for (const fault of this.faults) declared(fault, subject, now);
  }

  private regrouped(): void {
    const latest = this.faults.at(-1);
    if (latest && latest.downed === 0 && latest.detected === NEVER) latest.detected = this.simulation.now;
  }

  private tookDown(member: number): void {
    if (!this.striking) return;
    this.striking.downed++;
    this.striking.unseen.add(member);
  }

  /** Records the rewards after all events of one instant. */
  private look(): void {
    this.recoveries();
    const { row, times, rows, simulation } = this;
    if (rows.length > 0 && haveEqualElements(row, rows[rows.length - 1]!)) return;
    if (times.at(-1) === simulation.now) {
      times.pop();
      rows.pop();
    }
    times.push(simulation.now);
    rows.push(row.slice());
  }

  private recoveries(): void {
    const { simulation, row, plan } = this;
    simulation.model.measure(simulation.world, row);
    const carried = row[plan.carried]!;
    const latest = this.faults.at(-1);
    if (latest && carried < latest.before && latest.recovered === latest.at && !latest.late) {
      latest.late = true;
      latest.recovered = NEVER;
    }
    for (const fault of this.faults) {
      if (fault.recovered === NEVER && carried >= fault.before) fault.recovered = simulation.now;
    }
  }
}

function declared(fault: OpenFault, subject: number, now: number): void {
  if (fault.unseen.delete(subject) && fault.unseen.size === 0) fault.detected = now;
}
