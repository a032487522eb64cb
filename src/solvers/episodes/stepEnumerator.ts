import { INCIDENT_EFFECT_BUCKET_COUNT, incidentKindIndex } from "../../cluster/disruption/incidentEffectKind.js";
import { YEAR } from "../../input/units/timeConstants.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { memoize } from "../../kernel/memoize.js";
import type { Model } from "../../kernel/stochasticModel.js";
import type { WorldState } from "../../kernel/worldStateLayout.js";
import { ACTIVITY_NOT_PENDING } from "../markov/stateSpace/activityPhaseInterner.js";
import type { ActivityIdTable } from "../markov/stateSpace/outcomeEnumerator.js";
import { OutcomeEnumerator } from "../markov/stateSpace/outcomeEnumerator.js";
import type { StateCanonicalizer } from "../markov/stateSpace/symmetryReduction.js";
import { FAILURE_CAUSE_COUNT, ReplicationResultColumn } from "../simulation/observers/measurementSpec.js";
import type { DurationCollector } from "../simulation/observers/outageTracker.js";
import { OutageTracker } from "../simulation/observers/outageTracker.js";
import { EpisodeRefusalError } from "./episodeRefusal.js";

/** How a pending activity runs. */
export interface ActivityTiming {
  readonly distribution: Distribution;
  readonly speed: number;
  /** Those of the distribution, whose many classes make it slow to read. */
  readonly mean: number;
  readonly variance: number;
}

/** A service that is down. */
export interface OpenOutage {
  readonly service: number;
  /** Its incident kind (`incidentKindIndex`), or `PLANNED_OUTAGE`. */
  readonly kind: number;
  readonly isDeclared: boolean;
}

/** The kind of an outage that is no incident. It follows the incident kinds. */
export const PLANNED_OUTAGE = INCIDENT_EFFECT_BUCKET_COUNT * FAILURE_CAUSE_COUNT;

/** An open outage after a step. */
export interface TrackedOutage extends OpenOutage {
  /** Its index before the step; −1 if it has just begun. */
  readonly previous: number;
  readonly isJustDeclared: boolean;
}

/** The outage tracker sees only two moments: the step itself, and any time before it. */
const NEVER = -1;
const BEFORE = 1;
const NOW = 2;
const HORIZON = 3;

/** Lost heartbeats are independent, so the time to a false suspicion is geometric. */
const isMemoryless = ({ kind }: Distribution): boolean => kind === "exponential" || kind === "falseSuspicion";

/**
 * Enumerates the outcomes of one activity. Its marks go to the observer of the simulation, so that both solvers count
 * the same incidents. A clock is twice the index of its timing, plus 1 if this step has started it.
 */
export class StepEnumerator extends OutcomeEnumerator<WorldState> {
  readonly timings: ActivityTiming[] = [];
  /** The outages that are open before the step. */
  outagesBefore: readonly OpenOutage[] = [];
  /** The ids of the timers that the step has started, in order. */
  startedIds: number[] = [];
  private readonly firstIds: Int32Array;
  private readonly row = new Float64Array(ReplicationResultColumn.REWARDS);
  private readonly tracker: OutageTracker<DurationCollector>;
  private readonly activities: Model["activities"];
  private readonly timingsOf = memoize((distribution: Distribution) =>
    memoize(
      (speed: number) =>
        this.timings.push({ distribution, speed, mean: distribution.mean, variance: distribution.variance }) - 1,
    ),
  );

  constructor(
    model: Model,
    ids: ActivityIdTable,
    canonicalizer: StateCanonicalizer,
    protected readonly onOutcome: (probability: number) => void,
  ) {
    super(model, ids, canonicalizer);
    const members = Math.max(...model.layout.groups.map(({ size }) => size));
    this.firstIds = ids.firstOf;
    this.activities = model.activities;
    this.tracker = new OutageTracker(this.row, model.services.count, model.services.marked, members, HORIZON, 0, true);
    this.tracker.rto.fill(Number.POSITIVE_INFINITY);
  }

  override start(activity: number, subject: number, distribution: Distribution, speed = 1): void {
    super.start(activity, subject, distribution, speed);
    if (!this.activities[activity].clock) this.startedIds.push(this.firstIds[activity] + subject);
  }

  mark(mark: number, subject: number): void {
    this.tracker.onMark(mark, subject);
  }

  /** Ends the step. Returns the open outages, oldest first, and the column of each event that the step has counted. */
  finish(wasDown: boolean, isDown: boolean): { outages: TrackedOutage[]; events: number[] } {
    const { tracker, outagesBefore, row } = this;
    const { lostAt, declaredAt } = tracker;
    if (isDown !== wasDown) tracker.onSystemDownChanged(isDown);
    const outages: TrackedOutage[] = [];
    const track = (service: number, kind: number, previous: number) =>
      outages.push({
        service,
        kind,
        previous,
        isDeclared: declaredAt[service] !== NEVER,
        isJustDeclared: declaredAt[service] === NOW,
      });
    for (let i = 0; i < outagesBefore.length; i++)
      if (lostAt[outagesBefore[i].service] === BEFORE) track(outagesBefore[i].service, outagesBefore[i].kind, i);
    for (let service = 0; service < lostAt.length; service++) {
      if (lostAt[service] !== NOW) continue;
      const kind = incidentKindIndex(tracker.lostWith[service], tracker.lostTo[service]);
      track(service, tracker.plannedAt[service] === NOW ? PLANNED_OUTAGE : kind, -1);
    }
    const events = tracker.dirtyColumns!;
    if (isDown && !wasDown) events.push(ReplicationResultColumn.OUTAGES);
    for (const column of UNLISTED_COLUMNS) for (; row[column] > 0; row[column]--) events.push(column);
    return { outages, events };
  }

  protected startClock(activity: number, distribution: Distribution, speed: number): number {
    if (distribution.mean === Number.POSITIVE_INFINITY) {
      if (distribution.cumulativeHazard(YEAR) > 0) throw new EpisodeRefusalError("endless");
      return ACTIVITY_NOT_PENDING;
    }
    const isFailureClock = this.activities[activity].clock === true;
    if (isFailureClock && !isMemoryless(distribution)) throw new EpisodeRefusalError("aging");
    return 2 * this.timingsOf(distribution)(speed) + (isFailureClock ? 0 : 1);
  }

  protected scaleClock(clock: number, speed: number): number {
    const timing = this.timings[clock >> 1];
    return timing.speed === speed ? clock : 2 * this.timingsOf(timing.distribution)(speed) + (clock & 1);
  }

  protected onExecution(): void {
    const { tracker } = this;
    this.startedIds = [];
    tracker.begin(0);
    tracker.now = NOW;
    tracker.dirtyColumns = [];
    for (const { service, isDeclared } of this.outagesBefore) {
      tracker.lostAt[service] = BEFORE;
      tracker.declaredAt[service] = isDeclared ? BEFORE : NEVER;
    }
  }
}

/** The tracker counts these without listing them in `dirtyColumns`. */
const UNLISTED_COLUMNS = [ReplicationResultColumn.SPLIT_BRAINS, ReplicationResultColumn.SITE_FAILOVERS];
