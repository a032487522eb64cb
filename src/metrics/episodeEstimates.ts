import { IncidentEffectKind, incidentKindIndex, MEASURED_IMPACTS } from "../cluster/disruption/incidentEffectKind.js";
import { YEAR } from "../input/units/timeConstants.js";
import { range, sumBy } from "../kernel/collections.js";
import { memoize } from "../kernel/memoize.js";
import type { Estimate } from "../kernel/statistics/estimateArithmetic.js";
import {
  addDependentEstimates,
  exactEstimate,
  scaleEstimate,
  takeLowestEstimate,
} from "../kernel/statistics/estimateArithmetic.js";
import type { RtoViolationStats } from "../objectives/rtoResult.js";
import { incidentFreeYearProbability } from "../objectives/verdict.js";
import { findDurationExceededBy, sumRateLongerThan } from "../solvers/episodes/durationTable.js";
import type { EpisodeFigures, EpisodeSolution } from "../solvers/episodes/solveEpisodes.js";
import { PLANNED_OUTAGE } from "../solvers/episodes/stepEnumerator.js";
import type { SimulationMeasurementSpec } from "../solvers/simulation/observers/measurementSpec.js";
import { FAILURE_CAUSE_COUNT, ReplicationResultColumn } from "../solvers/simulation/observers/measurementSpec.js";
import { isKindCommon } from "./rtoCompliance.js";

/**
 * The relative error that two resolutions may share, times the ratio of their points: 1% for the first two, and 2% for
 * the last two, which are closer.
 */
const SHARED_ERROR = 0.04;

/** The relative difference below which two designs tie. Similar designs share their points, and so much of their error. */
export const EPISODE_TOLERANCE = 0.005;

/**
 * Estimates a non-negative figure from both resolutions.
 * @param leftOut what the episodes that were not followed could add to it.
 */
export function estimateFromEpisodes(
  { fine, coarse }: EpisodeSolution,
  read: (figures: EpisodeFigures) => number,
  leftOut = 0,
): Estimate {
  const mean = read(fine);
  const shared = (SHARED_ERROR * coarse.points) / fine.points + (fine.overlapError / fine.unavailability || 0);
  const error = Math.abs(mean - read(coarse)) + shared * mean;
  return { mean, low: Math.max(0, mean - error), high: mean + error + leftOut, level: 1 };
}

/** Returns the rate per second of the incidents of some kinds, over all services. */
const sumIncidentRate = ({ eventRates }: EpisodeFigures, kinds: readonly number[]): number =>
  sumBy(kinds, (kind) => eventRates[ReplicationResultColumn.INCIDENTS_BY_KIND + kind]);

/** Whether incidents of a kind test a target. */
export const isKindTested = ({ fine }: EpisodeSolution, kind: number): boolean =>
  isKindCommon((one) => sumIncidentRate(fine, [one]), kind);

/** The error of a lattice, as a share of the standard error that as many random points would have. */
const LATTICE_ERROR = 0.3;

/** An outage counts for no more further years than this. */
const MAX_YEARS = 100;

/** Answers questions about recovery times for any RTO, without solving again. */
export class EpisodeRecoveries {
  private readonly tables: "outages" | "recoveries";

  constructor(
    private readonly solution: EpisodeSolution,
    private readonly services: number,
    rtoFrom: SimulationMeasurementSpec["rtoFrom"],
  ) {
    this.tables = rtoFrom === "disruption" ? "outages" : "recoveries";
  }

  /**
   * Estimates how often a service exceeds its RTO.
   * @param causes numbers of the failure causes to pool.
   * @param getRto returns the RTO of a cause, in seconds.
   */
  estimateViolations(causes: readonly number[], getRto: (cause: number) => number): RtoViolationStats {
    const { fine } = this.solution;
    const kinds = ALL_KINDS.filter((kind) => causes.includes(kind % FAILURE_CAUSE_COUNT));
    const late = this.sumLateRates(kinds, getRto);
    const perYear = scaleEstimate(late, YEAR / this.services);
    const outages = sumBy(kinds, (kind) => sumRateLongerThan([fine.outages[kind]], 0) + fine.unfinishedRates[kind]);
    return {
      perYear,
      yearWithout: this.estimateYearWithout(this.addFurtherYears(perYear, kinds, getRto)),
      withinShare: outages > 0 ? toOnTimeShare(late, outages) : null,
      kept: this.estimateCompliance(causes, getRto),
    };
  }

  /** Estimates the share of the incidents of some causes that meet their RTO; null if none tests it. */
  estimateCompliance(causes: readonly number[], getRto: (cause: number) => number): Estimate | null {
    const shares = MEASURED_IMPACTS.flatMap((impact) => {
      const kinds = causes
        .map((of) => incidentKindIndex(impact, of))
        .filter((kind) => isKindTested(this.solution, kind));
      if (kinds.length === 0) return [];
      const share = toOnTimeShare(this.sumLateRates(kinds, getRto), sumIncidentRate(this.solution.fine, kinds));
      // A pause needs no recovery, so it counts only against the RTO.
      return impact === IncidentEffectKind.STALL && share.mean === 1 ? [] : [share];
    });
    return shares.length === 0 ? null : takeLowestEstimate(shares);
  }

  /** Adds the further years that late outages last to their annual number, since a simulation counts each as violated. */
  private addFurtherYears(perYear: Estimate, kinds: readonly number[], getRto: (cause: number) => number): Estimate {
    let total = perYear;
    for (const kind of kinds) {
      const table = this.solution.fine[this.tables][kind];
      const rto = getRto(kind % FAILURE_CAUSE_COUNT);
      for (let years = 1; sumRateLongerThan([table], Math.max(rto, years * YEAR)) > 0 && years <= MAX_YEARS; years++) {
        const longer = this.estimateLateRate(kind, Math.max(rto, years * YEAR));
        total = addDependentEstimates(total, scaleEstimate(longer, YEAR / this.services));
      }
    }
    return total;
  }

  /**
   * The mean treats late outages as a Poisson process. The interval allows for outages that come in bursts, which spoil
   * fewer years, and for the time in which none can begin because the service is already down.
   */
  private estimateYearWithout(perYear: Estimate): Estimate {
    const { outages, repeatRate, unavailability } = this.solution.fine;
    const repeatShare = Math.min(1, repeatRate / sumRateLongerThan(outages, 0) || 0);
    return incidentFreeYearProbability({
      ...perYear,
      low: perYear.low * (1 - repeatShare),
      high: perYear.high / (1 - unavailability),
    });
  }

  private sumLateRates(kinds: readonly number[], getRto: (cause: number) => number): Estimate {
    return kinds
      .map((kind) => this.estimateLateRate(kind, getRto(kind % FAILURE_CAUSE_COUNT)))
      .reduce(addDependentEstimates);
  }

  /** Both ends of the interval fall as the RTO grows, so that a laxer RTO never gets a worse verdict. */
  private estimateLateRate(kind: number, rto: number): Estimate {
    const { fine, coarse } = this.solution;
    const incidents = sumIncidentRate(fine, [kind]);
    if (incidents === 0 || rto === Number.POSITIVE_INFINITY) return exactEstimate(0);
    const table = fine[this.tables][kind];
    const all = sumRateLongerThan([table], 0);
    const mean = sumRateLongerThan([table], rto);
    const other = sumRateLongerThan([coarse[this.tables][kind]], rto);
    // The mean of the last slice may hide longer recoveries, but no more than Markov's inequality allows.
    const hidden = (all / fine.points) * Math.min(1, this.getLastSlice(kind) / rto || 0);
    const ripple = (rate: number) => LATTICE_ERROR * Math.sqrt((rate * Math.max(0, all - rate)) / fine.points);
    const least = Math.min(mean, other);
    const most = Math.max(mean, other);
    // An outage that was not followed to its end counts as late, and so does an incident that was left out.
    const unknown = fine.unfinishedRates[kind] + incidents * fine.leftOutEpisodes;
    return {
      mean,
      low: Math.max(0, least - ripple(least) - (rto > 0 ? all / fine.points : 0)),
      high: Math.max(mean, Math.min(all, most + ripple(most) + hidden)) + unknown,
      level: 1,
    };
  }

  private readonly getLastSlice = memoize((kind: number) =>
    findDurationExceededBy([this.solution.fine[this.tables][kind]], 0.5 / this.solution.fine.points),
  );
}

const ALL_KINDS = range(PLANNED_OUTAGE);

function toOnTimeShare({ mean, low, high }: Estimate, rate: number): Estimate {
  const share = (late: number) => Math.max(0, 1 - late / rate);
  return { mean: share(mean!), low: share(high), high: share(low), level: 1 };
}
