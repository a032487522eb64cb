import { lossKinds } from "../cluster/disruption/dataLoss.js";
import { classNumber, DISRUPTION_CLASSES } from "../cluster/disruption/disruptionClass.js";
import { HOUR, YEAR } from "../input/units/time.js";
import { DOWN, type Model } from "../kernel/model.js";
import { remembered } from "../kernel/remembered.js";
import { bunched } from "../kernel/statistics/bunched.js";
import type { Durations } from "../kernel/statistics/durations/durations.js";
import { complement, type Estimate, type Quantiles, times, UNKNOWN } from "../kernel/statistics/estimates.js";
import { effectiveEvents } from "../kernel/statistics/events.js";
import type { Interval } from "../kernel/statistics/interval.js";
import { meanInterval } from "../kernel/statistics/means/mean.js";
import {
  downtimeInterval,
  estimateEventRate,
  positiveTotalInterval,
} from "../kernel/statistics/means/positiveTotal.js";
import { ratioInterval } from "../kernel/statistics/means/ratio.js";
import { clopperPearson } from "../kernel/statistics/shares/clopperPearson.js";
import { shareOfTime } from "../kernel/statistics/shares/shareOfTime.js";
import { compensatedSum } from "../kernel/statistics/sum.js";
import type { Violations } from "../objectives/rtoResult.js";
import { withoutAny } from "../objectives/verdict.js";
import { Column, UNSEEN_OUTAGE } from "../solvers/simulation/observers/observation.js";
import { credits, dearer } from "./charges.js";
import { selectTestRate } from "./compliance.js";
import { causeOf, type Figures } from "./figures.js";
import { foundBy } from "./list.js";
import { comesLater, goesOn, missionCount, missionDowntime, missionShare } from "./mission.js";
import { spreadOf } from "./quantiles.js";
import { type Event, levelsAtFirst, type Reader, servicesOf } from "./reader.js";
import {
  estimateSampleCompliance,
  lossCounts,
  outageEvents,
  type Sample,
  secondsAt,
  serviceOutageEvents,
  type Table,
  unplannedSeconds,
  unservedSeconds,
} from "./sample.js";
import { workFigures } from "./workFigures.js";

/**
 * Computes a model's metrics from plain Monte Carlo replications, with confidence intervals at the given level.
 * `mission` defaults to the length of a replication.
 */
export function simulatedFigures(
  model: Model,
  sample: Sample,
  mttf: Estimate | null,
  level: number,
  mission = sample.observation.horizon,
): Figures {
  const { horizon, charges, unseenOutage = UNSEEN_OUTAGE } = sample.observation;
  const services = model.services.count;
  const found = foundBy(replicationsOf(model, sample, mttf, level, mission));
  return {
    ...found,
    method: "crude",
    replications: sample.replications,
    simulatedYears: (sample.replications * horizon) / YEAR,
    cut: sample.cut,
    effectiveSampleSize: effectiveEvents(outageEvents(sample)),
    violations: {
      ...violations(sample, services, level, ALL),
      byClass: DISRUPTION_CLASSES.map((_, of) => violations(sample, services, level, columnsOf(of))),
    },
    incidents: (of) =>
      selectTestRate(classNumber(of), (kind) =>
        times(countPerYear(sample, Column.INCIDENTS_OF + kind, level), 1 / services),
      ),
    dataLosses: (cause, of) => countPerYear(sample, lossCounts(sample, lossKinds(cause, of)), level),
    work: workFigures(sample, level),
    dearer: dearer(sample, services, level),
    credits: credits(sample, services, level),
    yearlyCost: charges ? sample.durations.yearlyCost : null,
    yearly: sample.durations.yearly,
    notes: [...cutNote(sample), ...unseenNote(found.unavailability, unseenOutage)],
    warnings: warmupWarning(sample),
  };
}

/** The columns that count each event in the mission. `MISSION_FLAG_COLUMNS` say whether it occurred at all. */
const IN_MISSION = { outages: Column.MISSION_OUTAGES, siteFailovers: Column.MISSION_SITE_FAILOVERS } as const;
const CAME = {
  outages: Column.MISSION_FAILED,
  siteFailovers: Column.MISSION_SITE_FAILED_OVER,
  dataLosses: Column.MISSION_DATA_LOST,
} as const;

function replicationsOf(model: Model, sample: Sample, mttf: Estimate | null, level: number, mission: number): Reader {
  const { horizon, unseenOutage = UNSEEN_OUTAGE, unseenAlone = false } = sample.observation;
  const { durations, levelNames } = sample;
  const services = model.services.count;
  const rest = mission - horizon;
  const atFirst = levelsAtFirst(model);
  const atLevel = (name: string) => secondsAt(sample, name);
  const shareOf = (totals: Float64Array, events = bunched(totals, horizon), unseen = unseenOutage) =>
    downtimeInterval(totals, horizon, events, level, unseen, 1);
  const shareOfLevel = remembered((name: string) => {
    if (name === "down") return shareOf(atLevel(name), outageEvents(sample));
    // Averaged over all services: each one that is down adds its share.
    if (name === "serviceDown")
      return shareOf(atLevel(name), serviceOutageEvents(sample), unseenAlone ? unseenOutage / services : unseenOutage);
    return shareOf(atLevel(name));
  });
  const perYear = (totals: Float64Array) => times(shareOfTime(totals, horizon, level, unseenOutage), YEAR);
  const often = remembered((event: Event): Estimate => {
    if (event === "serviceOutages") return times(countPerYear(sample, Column.SERVICE_OUTAGES, level), 1 / services);
    if (event === "dataLosses") return countPerYear(sample, lossCounts(sample, BY_STORAGE), level);
    return countPerYear(sample, event === "splits" ? Column.SPLITS : Column.OUTAGES, level);
  });
  const siteFailovers = () => countPerYear(sample, Column.SITE_FAILOVERS, level);
  const ofMission = (event: "outages" | "siteFailovers" | "dataLosses") =>
    event === "siteFailovers" ? siteFailovers() : often(event);
  return {
    services: servicesOf(model),
    mission,
    has: (name) => levelNames.includes(name),
    share: (...names) => (names.length === 1 ? shareOfLevel(names[0]!) : shareOf(secondsAt(sample, ...names))),
    served: () => complement(shareOf(unservedSeconds(sample))),
    planned: () => (model.plans ? perYear(atLevel("phase:planned")) : UNKNOWN),
    unplanned: () => times(model.plans ? shareOf(unplannedSeconds(sample)) : shareOfLevel("down"), YEAR),
    secondsOf(name) {
      const totals = atLevel(name);
      const events = bunched(totals, services * horizon);
      return times(positiveTotalInterval(totals, horizon, events, level, unseenOutage, services), YEAR);
    },
    causes: (partition) => byCause(sample, partition, perYear),
    levels: model.levels,
    mean(name) {
      const [values, whole] = [atLevel(name), atFirst[model.levels.indexOf(name)]!];
      if (whole === 0) return shareOfTime(values, horizon, level);
      const missing = values.map((x) => Math.max(0, horizon - x / whole));
      return complement(times(shareOfTime(missing, horizon, level), whole), whole);
    },
    often,
    siteFailovers,
    first: (event) => (event === "outages" ? mttf : betweenLosses(sample, often(event))),
    downInMission: () => goesOn(missionDowntime(sample, level), shareOfLevel("down"), rest),
    timesInMission: (event) => goesOn(missionCount(sample, IN_MISSION[event], level), ofMission(event), rest / YEAR),
    chanceInMission: (event) => comesLater(missionShare(sample, CAME[event], level), ofMission(event), rest / YEAR),
    lasting: (what) => quantiles(sample, durations[what], LASTING[what], level),
    outagesWithin: (share) => (durations.outage.count > 0 ? durations.outage.quantileInterval(share, level) : null),
  };
}

function countPerYear(sample: Sample, column: number | Float64Array, level: number): Estimate {
  const counts = typeof column === "number" ? sample.column(column) : column;
  return times(estimateEventRate(counts, sample.observation.horizon, level), YEAR);
}

/** The kinds of data loss in which the storage loses its data. */
export const BY_STORAGE = [...lossKinds("storage"), ...lossKinds("everything")];

/** Estimates the yearly downtime of each cause in one breakdown, omitting causes that have none. */
export function byCause(
  sample: Table,
  wanted: string,
  perYear: (totals: Float64Array) => Estimate,
): Record<string, Estimate> {
  const totals = new Map<string, Float64Array>();
  for (const [i, level] of sample.levelNames.entries()) {
    const cause = causeOf(level);
    if (cause?.partition !== wanted) continue;
    const own = sample.column(Column.LEVELS + i);
    // Origins with the same name are reported as one.
    totals.set(cause.name, totals.get(cause.name)?.map((x, r) => x + own[r]!) ?? own);
  }
  const causes: Record<string, Estimate> = {};
  for (const [name, sums] of totals) if (compensatedSum(sums) > 0) causes[name] = perYear(sums);
  return causes;
}

/**
 * Estimates the mean time in seconds from new or restored storage to its next data loss: the time with intact data
 * divided by the number of losses.
 */
export function betweenLosses(sample: Table, { mean, low, high, level }: Estimate): Estimate {
  const { horizon } = sample.observation;
  const without = compensatedSum(secondsAt(sample, "dataLost"));
  const there = 1 - without / (horizon * sample.replications);
  const between = (perYear: number) => (there * YEAR) / perYear;
  return { mean: mean === null ? null : between(mean), low: between(high), high: between(low), level };
}

/** The columns with the sum and the count of each kind of duration. */
export const LASTING = {
  detection: [Column.DETECTION_SECONDS, Column.DETECTIONS],
  recovery: [Column.RECOVERY_SECONDS, Column.RECOVERIES],
  outage: [Column.SERVICE_SECONDS, Column.SERVICE_OUTAGES],
} as const;

/**
 * Returns the quantiles of durations, and their mean from the columns with their sum and count. Returns null if there
 * are none.
 */
export function quantiles(
  sample: Table,
  durations: Pick<Durations, "count" | "max" | "quantileInterval">,
  [sum, count]: readonly [sum: number, count: number],
  level: number,
): Quantiles | null {
  if (durations.count === 0) return null;
  const mean = ratioInterval(sample.column(sum), sample.column(count), level);
  return spreadOf(durations, mean, (q) => durations.quantileInterval(q, level));
}

/** The columns for RTO violations over all disruption classes. */
const ALL: Readonly<Record<"outages" | "violations" | "yearsViolated", number>> & {
  readonly classes: readonly number[];
} = {
  outages: Column.SERVICE_OUTAGES,
  violations: Column.VIOLATIONS,
  yearsViolated: Column.YEARS_VIOLATED,
  classes: [...DISRUPTION_CLASSES.keys()],
};

/** Returns the columns for RTO violations of one disruption class. */
const columnsOf = (of: number): typeof ALL => ({
  outages: Column.OUTAGES_OF + of,
  violations: Column.VIOLATIONS_OF + of,
  yearsViolated: Column.YEARS_VIOLATED_OF + of,
  classes: [of],
});

/** Estimates a service's RTO violations. Years are service-years that lie wholly within the observation period. */
function violations(sample: Sample, services: number, level: number, column: typeof ALL): Violations {
  const perYear = times(countPerYear(sample, column.violations, level), 1 / services);
  const outages = compensatedSum(sample.column(column.outages));
  const late = compensatedSum(sample.column(column.violations));
  const years = sample.replications * services * Math.floor(sample.observation.horizon / YEAR);
  const violated = compensatedSum(sample.column(column.yearsViolated));
  return {
    perYear,
    yearWithout: years > 0 ? clopperPearson(years - violated, years, level) : withoutAny(perYear),
    withinShare: outages > 0 ? clopperPearson(outages - late, outages, level) : null,
    kept: estimateSampleCompliance(sample, column.classes, level),
  };
}

/** Returns a note if the requested precision was not reached. */
export function cutNote(sample: Table): string[] {
  if (!sample.cut) return [];
  return [`the precision asked was not reached; ${sample.events} events were simulated (allow more, or ask for less)`];
}

function unseenNote(unavailability: Interval, unseenOutage: number): string[] {
  if (unavailability.mean !== null) return [];
  return [
    `no outage was seen: downtime is bounded as the highest plausible rate of outages times ${unseenOutage / HOUR} h, the longest mean repair (model-based)`,
  ];
}

/**
 * Warns if the two halves of the observation period differ significantly, which means that the warm-up was too short.
 */
function warmupWarning(sample: Sample): Figures["warnings"] {
  const down = sample.column(Column.LEVELS + DOWN);
  const first = sample.column(Column.FIRST_HALF_DOWN);
  const excess = first.map((x, r) => x - down[r]! / 2);
  const { low, high } = meanInterval(excess, 0.999);
  if (!(low > 0 || high < 0)) return [];
  return [{ code: "warmup", text: "the first half of the long run differs from the second: raise `warmup`" }];
}
