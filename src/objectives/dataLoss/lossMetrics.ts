import type { DataLossCause } from "../../cluster/disruption/dataLossCauses.js";
import { bisect } from "../../kernel/math/bisection.js";
import type { ConfidenceInterval } from "../../kernel/statistics/confidenceInterval.js";
import { addDependentEstimates, exactEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import type { DataLossByCause, DataLossQuantiles, RpoResult } from "../objectiveResultSchemas.js";
import { type DataLossRateAndAge, findLongestLoss, scaleIncidentRate } from "./lossModes.js";
import type { RecoveryPointAge } from "./recoveryPointAge.js";

type AgeSummary = Omit<RecoveryPointAge, "survival">;

/**
 * Estimates the distribution of data lost per incident: the mixture of all loss modes, weighted by their rates and
 * allowing for the uncertainty of those.
 */
export function estimateDataLossPerIncident(losses: readonly DataLossRateAndAge[]): DataLossQuantiles {
  const typical = losses.length === 1 ? losses[0]!.age : mixAges(losses, ({ perYear }) => perYear.mean ?? 0);
  const level = Math.min(...losses.map(({ perYear }) => perYear.level));
  const isExact = losses.length === 1 || level === 1 || losses.some(({ perYear }) => !Number.isFinite(perYear.high));
  const [min, max] = isExact ? [typical, typical] : extremeMixtures(losses, typical.mean);
  const estimate = (select: (ageSummary: AgeSummary) => number): ConfidenceInterval => {
    const mean = select(typical);
    const low = select(min);
    const high = select(max);
    if (mean === Number.POSITIVE_INFINITY) return { mean: null, low: 0, high: mean, level: 1 };
    return isExact ? exactEstimate(mean) : { mean, low: Math.min(low, mean), high: Math.max(mean, high), level };
  };
  const [p5, p50, p95, p99] = [0.05, 0.5, 0.95, 0.99].map((q) => estimate(({ quantile }) => quantile(q)));
  return {
    mean: estimate(({ mean }) => mean),
    p5: p5!,
    p50: p50!,
    p95: p95!,
    p99: p99!,
    max: finiteOrNull(typical.longest),
    count: 0,
  };
}

/** The best and worst mixtures: small losses at their highest rates and large ones at their lowest, and vice versa. */
const extremeMixtures = (losses: readonly DataLossRateAndAge[], mean: number): [AgeSummary, AgeSummary] => [
  mixAges(losses, ({ age, perYear }) => (age.mean <= mean ? perYear.high : perYear.low)),
  mixAges(losses, ({ age, perYear }) => (age.mean <= mean ? perYear.low : perYear.high)),
];

function mixAges(losses: readonly DataLossRateAndAge[], rate: (loss: DataLossRateAndAge) => number): AgeSummary {
  const rates = losses.map(rate);
  const total = rates.reduce((sum, value) => sum + value, 0);
  const shares = rates.map((value) => (total > 0 ? value / total : 1 / losses.length));
  const average = (select: (age: RecoveryPointAge) => number) =>
    losses.reduce((sum, { age }, i) => (shares[i]! > 0 ? sum + shares[i]! * select(age) : sum), 0);
  const finite = Math.max(0, ...losses.map(({ age }) => age.longest).filter(Number.isFinite));
  return {
    mean: average(({ mean }) => mean),
    longest: Math.max(...losses.map(({ age }) => age.longest)),
    quantile(q) {
      if (average((age) => age.survival(finite)) > 1 - q) return Number.POSITIVE_INFINITY;
      const isTooShort = (seconds: number) => average((age) => age.survival(seconds)) > 1 - q;
      return bisect([0, finite], (seconds) => !isTooShort(seconds), { maxSteps: HALVINGS }).high;
    },
  };
}

/** Enough bisection steps for full precision. */
const HALVINGS = 60;

/** Estimates the incidents per year, over all loss modes, that lose more than the RPO allows. */
export function estimateRpoViolationRate(losses: readonly DataLossRateAndAge[], objective: number): ConfidenceInterval {
  const rates = losses.map(({ perYear, age }) => scaleIncidentRate(perYear, age.survival(objective)));
  const observed = rates.filter(({ mean }) => mean !== null);
  return {
    mean: observed.length === 0 ? null : observed.reduce((sum, { mean }) => sum + mean!, 0),
    low: rates.reduce((sum, { low }) => sum + low, 0),
    high: rates.reduce((sum, { high }) => sum + high, 0),
    level: Math.min(...rates.map(({ level }) => level)),
  };
}

const finiteOrNull = (seconds: number): number | null => (seconds < Number.POSITIVE_INFINITY ? seconds : null);

/**
 * Summarizes the loss modes by cause. A manually promoted replica is staler than an automatically promoted one, so both
 * worst cases are reported.
 */
export function groupDataLossByCause(losses: readonly DataLossRateAndAge[]): RpoResult["causes"] {
  const causes: Partial<Record<DataLossCause, DataLossByCause>> = {};
  for (const loss of losses) {
    const { cause, from, perYear, retried, isManual } = loss;
    const longest = finiteOrNull(findLongestLoss(loss));
    const previous = causes[cause];
    causes[cause] = {
      from,
      perYear: previous ? addDependentEstimates(previous.perYear, perYear) : perYear,
      longest,
      ...(retried && { attempts: retried.attempts }),
      ...(isManual && { longestByItself: previous?.longest ?? 0 }),
    };
  }
  return causes;
}
