import { DISRUPTION_CLASSES } from "../../cluster/disruption/disruptionClass.js";
import { DOWN, type Model } from "../../kernel/model.js";
import { effectiveEvents } from "../../kernel/statistics/events.js";
import { downtimeInterval } from "../../kernel/statistics/means/positiveTotal.js";
import { FIRST_LOOK, nextLook, precisionReached } from "../../kernel/statistics/stopping.js";
import { compensatedSum } from "../../kernel/statistics/sum.js";
import { type Counted, estimateSampleCompliance, outageEvents, type Sample } from "../../metrics/sample.js";
import { Collected, Column, type Observation, UNSEEN_OUTAGE } from "../../solvers/simulation/observers/observation.js";
import { mostEvents, type Pace } from "../../solvers/simulation/tooManyEvents.js";
import type { Watch } from "../../solvers/simulation/watch.js";
import { type Ask, isOver, type Progress, type TimeLimit } from "./ask.js";
import { OutOfTime, ofLength, paceOfFirst, paceOfOnlyOne, shorter, TooLong } from "./length.js";
import { Rows } from "./rows.js";
import { requireFeasibleLength, type Seen, Watched } from "./watched.js";

/** How many replications to run, and when to stop. */
export interface Plan extends TimeLimit, Pick<Ask, "replications" | "length" | "precision" | "maxEvents" | "level"> {
  readonly seed: string;
  /** True if each replication's individual years are needed. */
  readonly byYear?: boolean;
  /** True to skip collecting durations. */
  readonly isUntimed?: boolean;
  /**
   * If true, "auto" continues to a power of two, so that similar runs have equal counts and share their random numbers.
   */
  readonly inPowersOfTwo?: boolean;
}

/** Starting a replication costs about as much as this many activities, and is counted as such. */
const START_WORK = 16;

/**
 * Runs the replications 0, 1, 2… of one model under a sequential stopping rule. The rule uses only earlier replications
 * and counts work in activities, so the same seed stops at the same replication on every machine.
 */
export class Replications {
  /** True once the plan's stopping rule is met. The run can still be continued. */
  enough = false;
  /** The number of activities so far. */
  events = 0;
  private readonly watched: Watched;
  private readonly watch: Watch;
  private readonly rows: Rows;
  private look = FIRST_LOOK;

  constructor(
    private readonly model: Model,
    private readonly observation: Observation,
    private plan: Plan,
  ) {
    const seen = { model, observation, seed: plan.seed, byYear: plan.byYear, isUntimed: plan.isUntimed };
    // Under a time limit, a replication that is too long is shortened instead.
    if (!plan.left) requireFeasibleLength(seen);
    this.watched = new Watched(seen);
    this.watch = this.watched.watch;
    this.rows = new Rows(this.watch.row.length);
  }

  get done(): number {
    return this.rows.count;
  }

  /** The observed seconds per replication. */
  get horizon(): number {
    return this.observation.horizon;
  }

  /** The share of time in which the whole system was down; null if it never was. */
  get unavailability(): number | null {
    const { rows, observation } = this;
    return compensatedSum(rows.column(Column.LEVELS + DOWN)) / (rows.count * observation.horizon) || null;
  }

  /**
   * For the latest replication: the longest recovery in each whole year, per service and disruption class, in seconds;
   * 0 if nothing was down.
   */
  get worstOfYears(): Float64Array {
    return this.watch.worstOfYears;
  }

  /**
   * For the latest replication: the seconds of downtime and their cost in each whole year, averaged over the services.
   */
  get ofYears(): { readonly down: Float64Array; readonly cost: Float64Array } {
    return { down: this.watch.downOfYears, cost: this.watch.costOfYears };
  }

  /** Announces that this many replications will run before the sample is read, so that workers can run ahead. */
  foresee(replications: Plan["replications"]): void {
    this.watched.blocks.until = replications === "auto" ? Number.POSITIVE_INFINITY : replications;
  }

  /**
   * Runs the next replication. A run's only replication is abandoned if the time limit is reached.
   * @throws whatever `check` throws.
   */
  advance(pace = this.pace): void {
    const { rows, plan, watched } = this;
    try {
      const row = watched.next(this.events + START_WORK * rows.count, pace);
      rows.add(row);
      this.events += row[Column.EVENTS]!;
    } catch (problem) {
      if (!(problem instanceof OutOfTime)) throw problem;
      this.enough = true;
      return;
    }
    const { done, events } = this;
    if (done >= LEAST && isOver(plan)) {
      this.enough = true;
    } else if (plan.replications !== "auto") {
      this.enough ||= done === plan.replications;
    } else if (done >= LEAST && events + START_WORK * done >= plan.maxEvents) {
      this.enough = true;
    } else if (done === this.look) {
      this.enough ||= preciseEnough(this.counted, plan) && isTold(this.counted, plan);
      this.look = nextLook(done);
    }
  }

  /**
   * One of several replications always runs to its end: the first has shown that they are short, and all share the
   * duration histograms.
   */
  private get pace(): Pace {
    const { plan } = this;
    return plan.replications === 1 ? paceOfOnlyOne(plan, mostEvents) : mostEvents;
  }

  /** Sets a new time limit, to continue the run in the time that other steps have left. */
  within({ left, goOn }: TimeLimit): this {
    this.plan = { ...this.plan, left, goOn };
    return this;
  }

  /** Returns the sample so far. */
  sample(): Sample {
    const { counted, plan } = this;
    const all = this.watched.settled().durations();
    return {
      ...counted,
      durations: {
        detection: all[Collected.DETECTION]!,
        recovery: all[Collected.RECOVERY]!,
        outage: all[Collected.OUTAGE]!,
        recoveries: all.slice(Collected.RECOVERY_OF, Collected.YEARLY),
        yearly: all[Collected.YEARLY]!,
        yearlyCost: all[Collected.YEARLY_COST]!,
      },
      cut: counted.replications === 0 || !preciseEnough(counted, plan),
    };
  }

  /** The sample so far, without durations. */
  get counted(): Counted {
    const { rows, model, observation } = this;
    return {
      replications: rows.count,
      observation,
      levelNames: [...model.levels, ...model.causes],
      events: this.events,
      column: (index) => rows.column(index),
    };
  }
}

/** Runs plain Monte Carlo replications until the plan is met, continuing from `started` if given. */
export function replicate(
  model: Model,
  observation: Observation,
  plan: Plan,
  progress: Progress = () => {},
  begun?: Replications,
): Sample {
  const [replications] =
    begun && plan.length === undefined
      ? [begun.within(plan)]
      : beginTogether([{ model, observation, seed: plan.seed }], plan);
  const wanted = plan.replications === "auto" ? null : plan.replications;
  const soFar = () => replications.unavailability;
  const isUneven = ({ done }: Replications) => plan.inPowersOfTwo && wanted === null && (done & (done - 1)) !== 0;
  replications.foresee(plan.replications);
  while (!replications.enough || (isUneven(replications) && !isOver(plan))) {
    replications.advance();
    progress(replications.done, wanted, soFar);
  }
  return replications.sample();
}

/**
 * Starts runs of several models with equal replication length: as requested, or shorter if only a few replications
 * would fit the event budget or time limit. A fixed number of replications ignores the event budget.
 */
export function beginTogether(given: readonly Seen[], plan: Omit<Plan, "seed">): Replications[] {
  const { length, replications, left } = plan;
  const all =
    length === undefined ? given : given.map((one) => ({ ...one, observation: ofLength(one.observation, length) }));
  const start = (seen: readonly Seen[]) =>
    seen.map(({ model, observation, seed }) => new Replications(model, observation, { ...plan, seed }));
  if (length !== undefined || replications === 1 || (replications !== "auto" && !left)) return start(all);
  for (let seen = all; ; ) {
    const runs = start(seen);
    try {
      for (const run of runs) run.advance(paceOfFirst(plan, all.length));
      return runs;
    } catch (problem) {
      if (!(problem instanceof TooLong)) throw problem;
      const cut = seen.map((one) => ({ ...one, observation: shorter(one.observation, problem) }));
      if (cut.every(({ observation }, i) => observation.horizon >= seen[i]!.observation.horizon)) return start(seen);
      seen = cut;
    }
  }
}

/** A confidence interval needs at least two replications. */
const LEAST = 2;

function preciseEnough(sample: Counted, plan: Plan): boolean {
  const events = outageEvents(sample);
  const estimate = unavailability(sample, plan.level);
  return precisionReached(sample.replications, estimate, effectiveEvents(events), { relative: plan.precision });
}

/** Checks whether, for every disruption class, the confidence interval decides if the RTO is met often enough. */
function isTold(sample: Counted, { level }: Plan): boolean {
  const { rto, rtoKept } = sample.observation;
  if (rtoKept === undefined) return true;
  return DISRUPTION_CLASSES.every((_, of) => {
    if ((typeof rto === "number" ? rto : rto[of]!) === Number.POSITIVE_INFINITY) return true;
    const kept = estimateSampleCompliance(sample, [of], level);
    return kept === null || kept.low >= rtoKept || kept.high < rtoKept;
  });
}

/** Estimates the steady-state unavailability of the whole system, with its confidence interval. */
function unavailability(sample: Counted, level: number) {
  const { horizon, unseenOutage = UNSEEN_OUTAGE } = sample.observation;
  return downtimeInterval(sample.column(Column.LEVELS + DOWN), horizon, outageEvents(sample), level, unseenOutage, 1);
}
