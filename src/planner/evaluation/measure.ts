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

/** Looks at candidates; what it has once seen it remembers. Whether one is solved may depend on those before it (`Solver`), nothing else does. */
export interface Gauge {
  /** @param next those that may be measured after it. */
  measure(candidate: Candidate, next?: () => readonly Candidate[]): Measured;
  /**
   * Checks downtime that was solved with exponential distributions in place of others against a simulation, once. If it lies outside the
   * simulation's confidence interval, the simulated downtime replaces it. Returns true if `measure` gives something new from now on.
   */
  crossCheck(candidate: Candidate): boolean;
  /**
   * How often one service keeps a recovery time, as it is asked: after which share of the disruptions, or in which share of years; by
   * the years of this look, from 0: each has several times those of the one before, and these among them. Null when there are no more.
   */
  kept(candidate: Candidate, time: OneTime, look: number, compliance: Compliance): Estimate | null;
  /**
   * What the scenario asks of the work itself, by the years of this look:
   * shares of years, among others. Empty where nobody keeps account.
   */
  work(candidate: Candidate, look: number): Readonly<Record<string, Estimate>>;
  /** A bad year of all its copies, among those of this look; null for a job, which loses work besides. */
  badYear(candidate: Candidate, look: number): BadYear | null;
}

/** Confidence behind a verdict, unless told: a plan makes many. */
const LEVEL = 0.99;

/** @param level confidence of each interval that comes from a simulation. */
export function newGauge(level = LEVEL): Gauge {
  const measured = new Map<string, Measured>();
  const solver = new Solver(level);

  /** Its figures come first: they are of the first years, however many are looked at later. */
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

  /** The years in which its work is accounted for: with the environment's outages, which delay it too. */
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

  /** What follows from the downtime in `source`; the other figures are those of `rest`. */
  function describeDowntime(candidate: Candidate, source: Figures, rest: Figures) {
    const { unavailability } = source.perService;
    // A solved candidate does not keep working hours, so that all hours are alike.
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

/** Level at which so many verdicts are all right at once with a probability of 1 − `alpha`, however many looks each takes. */
export const levelOfEach = (verdicts: number, alpha: number): number => 1 - (2 * alpha) / (verdicts * MOST_LOOKS);

/** Single outages and months are seen in a simulation, which is run where long ones cost more or customers are paid back. */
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

/** The figures to report: an approximate solution gets the confidence interval of the simulation that confirmed it. */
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

/** What one counts with where nothing was seen: the bound. */
export function cautious({ mean, high }: Estimate): number {
  return mean ?? high;
}

/** Seconds of downtime a year of one service. */
export const secondsDown = ({ unavailability }: Measured): number => cautious(unavailability) * YEAR;

/** The same as they are paid for. */
export const secondsPaid = ({ paid }: Measured): number => cautious(paid) * YEAR;
