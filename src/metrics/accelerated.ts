import { lossKinds } from "../cluster/disruption/dataLoss.js";
import { classNumber, DISRUPTION_CLASSES } from "../cluster/disruption/disruptionClass.js";
import { YEAR } from "../input/units/time.js";
import { expm1 } from "../kernel/math/maths.js";
import type { Model } from "../kernel/model.js";
import { atMostAll, complement, type Estimate, times, UNKNOWN } from "../kernel/statistics/estimates.js";
import { effectiveEvents } from "../kernel/statistics/events.js";
import type { Interval } from "../kernel/statistics/interval.js";
import { meanInterval } from "../kernel/statistics/means/mean.js";
import { noneSeenRate } from "../kernel/statistics/means/poissonRate.js";
import { ratioInterval } from "../kernel/statistics/means/ratio.js";
import { compensatedSum } from "../kernel/statistics/sum.js";
import type { Violations } from "../objectives/rtoResult.js";
import { withoutAny } from "../objectives/verdict.js";
import { Column, UNSEEN_OUTAGE } from "../solvers/simulation/observers/observation.js";
import { estimateCompliance, type OnTime, selectTestRate } from "./compliance.js";
import { type Figures, NONE_FOLLOWED } from "./figures.js";
import { foundBy } from "./list.js";
import { type Event, levelsAtFirst, type Reader, servicesOf } from "./reader.js";
import { type AcceleratedSample, addedUp, lossCounts, secondsAt, unplannedSeconds, unservedSeconds } from "./sample.js";
import { BY_STORAGE, betweenLosses, byCause, cutNote, LASTING, quantiles } from "./simulated.js";

/**
 * Computes a model's metrics from the weighted rows of rare-event simulation, each with Student's t over replications;
 * the sample's diagnostics say whether that is trustworthy. Individual years are not observed, and mission metrics are
 * available only if lifetimes are memoryless.
 */
export function acceleratedFigures(model: Model, sample: AcceleratedSample, mission: number, level: number): Figures {
  const { horizon, charges, unseenOutage = UNSEEN_OUTAGE } = sample.observation;
  const services = model.services.count;
  const column = (index: number) => sample.column(index);
  const perYear = (totals: Float64Array) => times(rate(totals, horizon, level, 1), YEAR);
  const onTime = (kinds: readonly number[]): OnTime | null => {
    const [late, incidents] = [addedUp(sample, Column.LATE_OF, kinds), addedUp(sample, Column.INCIDENTS_OF, kinds)];
    const share = withinShare(late, incidents, level);
    return share && { share, observed: 1 - compensatedSum(late) / compensatedSum(incidents) };
  };
  // Excursions form a Poisson process. On average, each puts one of its violations within the year ahead of d years'
  // worth of moments. So the number of excursions that violate the year after a given moment is Poisson with mean rate
  // · d, and the probability of none is e^(−rate · d).
  const violations = (count: number, ahead: number, outages: number, classes: readonly number[]): Violations => ({
    perYear: times(perYear(column(count)), 1 / services),
    yearWithout: withoutAny(times(perYear(column(ahead)), 1 / services)),
    withinShare: withinShare(column(count), column(outages), level),
    kept: estimateCompliance(classes, onTime),
  });
  const found = foundBy(weightedOf(model, sample, mission, level));
  return {
    ...found,
    ...NONE_FOLLOWED,
    method: "accelerated",
    replications: sample.replications,
    simulatedYears: (sample.replications * horizon) / YEAR,
    cut: sample.cut,
    effectiveSampleSize: sample.terms.effective,
    violations: {
      ...violations(Column.VIOLATIONS, Column.VIOLATION_AHEAD, Column.SERVICE_OUTAGES, [...DISRUPTION_CLASSES.keys()]),
      byClass: DISRUPTION_CLASSES.map((_, of) =>
        violations(Column.VIOLATIONS_OF + of, Column.VIOLATION_AHEAD_OF + of, Column.OUTAGES_OF + of, [of]),
      ),
    },
    incidents: (of) =>
      selectTestRate(classNumber(of), (kind) => times(perYear(column(Column.INCIDENTS_OF + kind)), 1 / services)),
    dataLosses: (cause, of) => perYear(lossCounts(sample, lossKinds(cause, of))),
    dearer: times(
      rate(column(Column.DEARER), horizon, level, charges?.dearerBy(3 * unseenOutage) ?? 0),
      YEAR / services,
    ),
    notes: [
      ...cutNote(sample),
      found.mttf
        ? "mission: from its long-run rates, as all well is as good as new; single years are not followed"
        : "all well is not as good as new: a mission from new needs an ordinary simulation, and so do single years",
      "a year without a violation: as if what leads to some came at random",
    ],
    warnings: sample.doubts.map((text) => ({ code: "accelerated", text })),
  };
}

const COUNTED = {
  outages: Column.OUTAGES,
  serviceOutages: Column.SERVICE_OUTAGES,
  splits: Column.SPLITS,
} as const;

function weightedOf(model: Model, sample: AcceleratedSample, mission: number, level: number): Reader {
  const { horizon, unseenOutage = UNSEEN_OUTAGE } = sample.observation;
  const { durations, levelNames } = sample;
  const atFirst = levelsAtFirst(model);
  const atLevel = (name: string) => secondsAt(sample, name);
  const shareOf = (totals: Float64Array) => atMostAll(rate(totals, horizon, level, unseenOutage));
  const perYear = (totals: Float64Array) => times(rate(totals, horizon, level, 1), YEAR);
  const missing = (name: string, whole: number) => atLevel(name).map((x) => Math.max(0, whole * horizon - x));
  const unavailability = shareOf(atLevel("down"));
  const mttf = sample.renews ? firstOutage(sample, level) : null;
  const often = (event: Event): Estimate => {
    if (event === "dataLosses") return perYear(lossCounts(sample, BY_STORAGE));
    const all = perYear(sample.column(COUNTED[event]));
    return event === "serviceOutages" ? times(all, 1 / model.services.count) : all;
  };
  const dataLost = () => betweenLosses(sample, often("dataLosses"));
  return {
    services: servicesOf(model),
    mission,
    has: (name) => levelNames.includes(name),
    share: (...names) => shareOf(secondsAt(sample, ...names)),
    served: () => complement(shareOf(unservedSeconds(sample))),
    planned: () => (model.plans ? times(shareOf(atLevel("phase:planned")), YEAR) : UNKNOWN),
    unplanned: () => times(model.plans ? shareOf(unplannedSeconds(sample)) : unavailability, YEAR),
    secondsOf: (name) => perYear(atLevel(name)),
    causes: (partition) =>
      byCause(sample, partition, (totals) =>
        times(withRoom(rate(totals, horizon, level, unseenOutage), totals, unavailability.mean ?? 0), YEAR),
      ),
    levels: model.levels,
    mean(name) {
      const whole = atFirst[model.levels.indexOf(name)]!;
      return whole === 0 ? shareOf(atLevel(name)) : complement(shareOf(missing(name, whole)), whole);
    },
    often,
    // Weighted rows have no column for this.
    siteFailovers: () => null,
    first: (event) => (event === "outages" ? mttf : dataLost()),
    downInMission: () => mttf && times(unavailability, mission),
    timesInMission: (event) => (event === "outages" ? mttf && times(often(event), mission / YEAR) : null),
    chanceInMission(event) {
      const first = event === "outages" ? mttf : event === "dataLosses" ? dataLost() : null;
      return first && comesWithin(first, mission);
    },
    lasting: (what) =>
      durations[what].count < LEAST_DURATIONS ? null : quantiles(sample, durations[what], LASTING[what], level),
    outagesWithin: (share) =>
      durations.outage.count < LEAST_DURATIONS ? null : durations.outage.quantileInterval(share, level),
  };
}

/**
 * Estimates a rate per second with Student's t. If nothing was observed, returns the zero-event bound for the time
 * simulated on the trunk.
 */
function rate(totals: Float64Array, horizon: number, level: number, unseenSize: number): Interval {
  if (!(compensatedSum(totals) > 0)) {
    return { mean: null, low: 0, high: noneSeenRate(totals.length * horizon, level) * unseenSize, level };
  }
  const { mean, low, high } = meanInterval(totals, level);
  return { mean: (mean ?? 0) / horizon, low: Math.max(0, low / horizon), high: high / horizon, level };
}

/** What branches that have not been sampled yet may add to a cause, as a fraction of all downtime. */
const UNMET = 1e-3;

/**
 * Widens the upper bound of a minor cause that rests on fewer than half of the replications. Branches are biased toward
 * downtime of any cause, so its heaviest contributions may be missing.
 */
function withRoom(cause: Interval, totals: Float64Array, down: number): Interval {
  const { mean, high } = cause;
  const [sum, sumOfSquares] = [compensatedSum(totals), compensatedSum(totals.map((x) => x * x))];
  if (mean === null || effectiveEvents({ count: 0, sum, sumOfSquares }) > totals.length / 2) return cause;
  const unmet = UNMET * down;
  return { ...cause, high: mean + Math.sqrt((high - mean) * (high - mean) + unmet * unmet) };
}

/** The effective number of durations below which their quantiles are not reported. */
const LEAST_DURATIONS = 30;

/**
 * Estimates the mean time from a healthy state to the first outage: the time before outages, divided by the number of
 * excursions that have one.
 */
function firstOutage(sample: AcceleratedSample, level: number): Estimate | null {
  const { horizon } = sample.observation;
  const before = sample.failedSeconds.map((seconds) => horizon - seconds);
  const { mean, low, high } = ratioInterval(before, sample.failed, level);
  return mean === null ? null : { mean, low, high, level };
}

/** Returns 1 − e^(−time/mean), the probability that an exponentially distributed event occurs by `time`. */
function comesWithin({ mean, low, high, level }: Estimate, time: number): Estimate {
  const by = (expected: number) => -expm1(-time / expected);
  return { mean: mean === null ? null : by(mean), low: by(high), high: by(low), level };
}

function withinShare(violations: Float64Array, outages: Float64Array, level: number): Estimate | null {
  if (!(compensatedSum(outages) > 0)) return null;
  return complement(atMostAll(ratioInterval(violations, outages, level)));
}
