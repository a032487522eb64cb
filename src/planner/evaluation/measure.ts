import { YEAR } from "../../input/units/time.js";
import { getOrCompute, remembered } from "../../kernel/remembered.js";
import { complement, times } from "../../kernel/statistics/estimates.js";
import { dearer, credits as paidBack } from "../../metrics/charges.js";
import { approximates } from "../../metrics/exact.js";
import type { Figures } from "../../metrics/figures.js";
import type { Sample } from "../../metrics/sample.js";
import { workFigures } from "../../metrics/workFigures.js";
import type { OneTime } from "../../objectives/byClass.js";
import type { Compliance } from "../../objectives/verdict.js";
import type { Estimate } from "../../results/result.js";
import { firstPrice } from "../../scenario/prices/growingCost.js";
import { estimatePaidShare, outageCosts } from "../../study/outageCost.js";
import { warningsOf } from "../../study/warnings.js";
import type { Candidate } from "../candidates/candidates.js";
import { findCluster } from "../environment/cluster.js";
import type { PracticeSet } from "../environment/exposure.js";
import { estimateSplitBrains } from "../safeguards/unsafe.js";
import { addEnvironment, drawEnvironmentYears, modelEnvironment } from "./inEnvironment.js";
import type { Measured } from "./measured.js";
import { Solver } from "./solver.js";
import { AVAILABILITY_LOOK, type BadYear, MOST_LOOKS, Years } from "./years.js";

export type { Measured };

/**
 * Measures candidates and caches the results. Results do not depend on the order of calls, except for whether a
 * candidate is solved or simulated (see `CandidateSolver`).
 */
export interface Gauge {
  /**
   * Returns a candidate's metrics.
   * @param next lists the candidates that may be measured after it, for prefetching.
   */
  measure(candidate: Candidate, next?: () => readonly Candidate[]): Measured;
  /**
   * Checks downtime that was solved with exponential approximations against a simulation, once per candidate. If it
   * lies outside the simulation's confidence interval, the simulated downtime replaces it. Returns true if `measure`
   * gives a new result from now on.
   */
  crossCheck(candidate: Candidate): boolean;
  /**
   * Estimates how often one service meets a recovery time, as a fraction of disruptions or of years, depending on
   * `compliance`. Stages count from 0; each includes the years of the previous one and has several times as many.
   * Returns null if there is no such stage.
   */
  kept(candidate: Candidate, time: OneTime, look: number, compliance: Compliance): Estimate | null;
  /**
   * Estimates the workload metrics, such as the fraction of years in which a deadline is met, from the years of a
   * stage. Empty if the model does not track work.
   */
  work(candidate: Candidate, look: number): Readonly<Record<string, Estimate>>;
  /**
   * Estimates the 95th-percentile year of all copies from the years of a stage. Null for a job, which also loses work.
   */
  badYear(candidate: Candidate, look: number): BadYear | null;
}

/** The default confidence level of a verdict. It is high because a plan makes many. */
const LEVEL = 0.99;

/**
 * Creates an evaluator with an empty cache.
 * @param level the confidence level of each simulated interval.
 */
export function newGauge(level = LEVEL): Gauge {
  const measured = new Map<string, Measured>();
  const solver = new Solver(level);

  /** Measure first, so that the metrics come from the first years however many are simulated later. */
  function yearsOf(candidate: Candidate): Years {
    measure(candidate);
    return solver.yearsOf(findCluster(candidate));
  }

  const inEnvironment = remembered((_: Measured) => new Map<PracticeSet, Measured>());

  function measure(candidate: Candidate, next?: () => readonly Candidate[]): Measured {
    const cluster = measureCluster(findCluster(candidate), next && (() => next().map(findCluster)));
    const set = candidate.exposure?.adopted;
    if (!set) return cluster;
    const known = inEnvironment(cluster);
    return getOrCompute(known, set, () => addEnvironment(cluster, candidate, set));
  }

  const modeled = new Map<string, Years>();

  /** The simulated years for workload metrics. They include the environment's outages, which delay work too. */
  function simulateWork(candidate: Candidate): Years {
    const { id, exposure } = candidate;
    if (!exposure) return yearsOf(candidate);
    return getOrCompute(modeled, id, () => new Years(modelEnvironment(candidate, exposure.adopted), level));
  }

  function measureCluster(candidate: Candidate, next?: () => readonly Candidate[]): Measured {
    const known = measured.get(candidate.id);
    if (known) return known;
    if (next) solver.foresee([candidate, ...next().filter(({ id }) => !measured.has(id))]);
    const figures = solver.figuresOf(candidate);
    const isExact = figures.method === "exact";
    const found: Measured = {
      ...describeDowntime(candidate, figures, figures),
      incidents: figures.incidents,
      dataLosses: figures.dataLosses,
      splits: estimateSplitBrains(candidate.scenario, figures.splitBrain.incidentsPerYear),
      approximated: isExact && approximates(figures.notes),
      warnings: warningsOf(candidate.scenario, candidate.design, figures),
    };
    measured.set(candidate.id, found);
    return found;
  }

  /** Derives the downtime metrics from `source`, and takes the others from `rest`. */
  function describeDowntime(candidate: Candidate, source: Figures, rest: Figures) {
    const { unavailability } = source.perService;
    // A solved candidate has no working hours, so all hours are alike.
    const inHours = source.method === "exact" ? undefined : source.work?.availabilityInHours;
    const paid = estimatePaidShare(candidate.scenario, source);
    return {
      method: source.method,
      unavailability,
      figures: {
        ...rest,
        perService: { ...rest.perService, unavailability: inHours ? complement(inHours) : unavailability },
      },
      ...paidFor(candidate, paid, level, () => solver.yearsOf(candidate).sample(AVAILABILITY_LOOK)),
      origins: source.downtimeByOrigin,
      phases: source.downtimeByPhase,
    };
  }

  const checked = new Set<string>();

  function crossCheck(candidate: Candidate): boolean {
    const solved = measureCluster(candidate);
    const { mean } = solved.unavailability;
    if (!solved.approximated || !mean || checked.has(candidate.id)) return false;
    checked.add(candidate.id);
    const simulated = solver.simulateClosely(candidate, mean);
    if (!simulated) return false;
    const { low, high } = simulated.perService.unavailability;
    const news =
      low <= mean && mean <= high
        ? { confirmedWithin: { low: low / mean, high: high / mean, level } }
        : describeDowntime(candidate, simulated, solved.figures);
    measured.set(candidate.id, { ...solved, ...news });
    return true;
  }

  return {
    measure,
    crossCheck: (candidate) => crossCheck(findCluster(candidate)),
    kept: (candidate, time, look, compliance) =>
      typeof compliance === "number"
        ? yearsOf(candidate).keptAfter(time, look, level)
        : yearsOf(candidate).keptIn(time, look, level),
    work: (candidate, look) => workFigures(simulateWork(candidate).sample(look), level),
    badYear(candidate, look) {
      const { scenario, copies, exposure } = candidate;
      if (scenario.spec.checkpoints) return null;
      return yearsOf(candidate).badYear(
        look,
        copies,
        level,
        exposure && drawEnvironmentYears(candidate, exposure.adopted),
      );
    },
  };
}

/**
 * Returns the confidence level at which all of `verdicts` hold together with probability 1 − `alpha`, however many
 * stages each takes (Bonferroni correction).
 */
export const levelOfEach = (verdicts: number, alpha: number): number => 1 - (2 * alpha) / (verdicts * MOST_LOOKS);

/**
 * Prices downtime. If long outages cost more or SLA credits are due, individual outages and months matter, so a
 * simulation is run.
 */
function paidFor(
  { scenario, design }: Candidate,
  unavailability: Estimate,
  level: number,
  sample: () => Sample,
): Pick<Measured, "paid" | "credits"> {
  const { downtimeCost: cost, slaCredit } = scenario;
  if (!cost?.later && !slaCredit) return { paid: unavailability, credits: null };
  const about = [sample(), design.model.services.count, level] as const;
  const { outage, credits } = outageCosts(scenario, unavailability, {
    dearer: dearer(...about),
    credits: paidBack(...about),
  });
  const paid = outage && cost?.later ? times(outage, 1 / (YEAR * firstPrice(cost))) : unavailability;
  return { paid, credits };
}

/**
 * Returns the metrics to report: an approximate solution gets the confidence interval of the simulation that confirmed
 * it.
 */
export function addSimulatedInterval(measured: Measured): Measured {
  const { confirmedWithin: within, unavailability, paid } = measured;
  if (!within) return measured;
  const widen = ({ mean, low, high }: Estimate): Estimate => ({
    mean,
    low: Math.min(low, (mean ?? low) * within.low),
    high: Math.max(high, (mean ?? high) * within.high),
    level: within.level,
  });
  return { ...measured, unavailability: widen(unavailability), paid: widen(paid) };
}

/** Returns the mean of an estimate, or its upper confidence bound if no event was observed. */
export function cautious({ mean, high }: Estimate): number {
  return mean ?? high;
}

/** Returns the seconds of downtime per year of one service. */
export const secondsDown = ({ unavailability }: Measured): number => cautious(unavailability) * YEAR;

/** Returns the seconds of downtime per year of one service, weighted by their cost. */
export const secondsPaid = ({ paid }: Measured): number => cautious(paid) * YEAR;
