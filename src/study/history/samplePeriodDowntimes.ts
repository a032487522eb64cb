import { WEEK } from "../../input/units/timeConstants.js";
import { bisect } from "../../kernel/math/bisection.js";
import { pow } from "../../kernel/math/deterministicMath.js";
import { normalQuantile } from "../../kernel/math/special/cdfsAndQuantiles.js";
import type { RandomStream } from "../../kernel/random/randomStream.js";
import { compensatedSum } from "../../kernel/statistics/compensatedSum.js";
import type { DurationQuantiles } from "../../kernel/statistics/estimateArithmetic.js";
import type { ServiceHours } from "../../objectives/availability.js";
import type { DurationSampler } from "../../solvers/rareEvent/lengthBiasedSampler.js";
import { cumulativeServiceHourSeconds } from "../workload/serviceHoursDowntime.js";
import { serviceHoursShare } from "../workload/serviceHoursShare.js";
import { createFixedSeedRandomStream, type OutageDriftMultipliers } from "./forecastDriftSampling.js";

const PERIOD_COUNT = 4000;
/**
 * The maximum number of outages drawn for one period. For more, the deviation from the mean is scaled by the square
 * root of the count.
 */
const MAX_OUTAGES_DRAWN = 1000;
/** The number of tabulated durations for the body of the distribution, and again for its tail. */
const TABLE_SIZE = 1000;
const TAIL_SHARE = 0.01;

/**
 * Draws the sorted downtimes of many periods, each with this expected number of independent outages. Durations have the
 * mean and quantiles that a model gave, or are exponential if it gave none.
 * @param vary draws how each period differs from the model.
 */
export function samplePeriodDowntimes(
  outages: number,
  mean: number,
  lengths: DurationQuantiles | null,
  vary: Variation = () => ({ rate: 1, duration: 1 }),
): Float64Array {
  return drawPeriods(outages, mean, createSampler(lengths, mean), vary);
}

/**
 * Draws the sorted downtimes within service hours of many periods. Outages start uniformly over the week, and only
 * their part within service hours counts. Also returns the share of outages that have such a part.
 */
export function sampleServiceHourDowntimes(
  outages: number,
  mean: number,
  lengths: DurationQuantiles | null,
  hours: ServiceHours,
  vary: Variation,
): { periods: Float64Array; shareInHours: number } {
  const drawLength = createSampler(lengths, mean);
  const draw = (stream: RandomStream): number => {
    const start = WEEK * stream.uniform();
    return Math.max(
      0,
      cumulativeServiceHourSeconds(hours, start + drawLength(stream)) - cumulativeServiceHourSeconds(hours, start),
    );
  };
  const stream = createFixedSeedRandomStream();
  let touching = 0;
  // Less than a microsecond is rounding error.
  for (let i = 0; i < SHARE_SAMPLES; i++) if (draw(stream) > 1e-6) touching++;
  return {
    periods: drawPeriods(outages, mean * serviceHoursShare(hours), draw, vary),
    shareInHours: touching / SHARE_SAMPLES,
  };
}

const SHARE_SAMPLES = 100_000;

type Variation = (stream: RandomStream) => OutageDriftMultipliers;

const createSampler = (lengths: DurationQuantiles | null, mean: number): DurationSampler =>
  lengths ? createQuantileSampler(lengths, mean) : (stream) => mean * stream.exponential();

function drawPeriods(outages: number, mean: number, draw: DurationSampler, vary: Variation): Float64Array {
  const stream = createFixedSeedRandomStream();
  return Float64Array.from({ length: PERIOD_COUNT }, () => {
    const { rate, duration } = vary(stream);
    const expected = outages * rate;
    const drawn = Math.min(expected, MAX_OUTAGES_DRAWN);
    let total = 0;
    for (let at = stream.exponential(); at < drawn; at += stream.exponential()) total += draw(stream);
    return (
      duration *
      (expected > MAX_OUTAGES_DRAWN ? expected * mean + (total - drawn * mean) * Math.sqrt(expected / drawn) : total)
    );
  }).sort();
}

/**
 * Creates a sampler that is piecewise lognormal between the quantiles and up to the observed maximum, bent as needed to
 * match the mean.
 */
function createQuantileSampler(
  { p5, p50, p95, p99, max, count }: DurationQuantiles,
  mean: number,
): (stream: RandomStream) => number {
  const scores = [1e-9, 0.05, 0.5, 0.95, 1 - TAIL_SHARE, 1 - 1 / Math.max(count, 2 / TAIL_SHARE), 1 - 1e-15].map(
    normalQuantile,
  );
  const ends = [...[p5, p5, p50, p95, p99].map((knot) => knot.mean ?? max), max, max].map((end) => Math.max(1e-6, end));
  const lengths = (from: number, share: number, bend: number) =>
    Array.from({ length: TABLE_SIZE }, (_, point) => {
      const score = normalQuantile(from + (share * (point + 0.5)) / TABLE_SIZE);
      const i = scores.findLastIndex((knot) => knot < score);
      return ends[i]! * pow(ends[i + 1]! / ends[i]!, pow((score - scores[i]!) / (scores[i + 1]! - scores[i]!), bend));
    });
  const tabulate = (bend: number) => {
    const body = lengths(0, 1 - TAIL_SHARE, bend);
    const tail = lengths(1 - TAIL_SHARE, TAIL_SHARE, bend);
    return {
      body,
      tail,
      scale: (TABLE_SIZE * mean) / ((1 - TAIL_SHARE) * compensatedSum(body) + TAIL_SHARE * compensatedSum(tail)),
    };
  };
  const { low } = bisect([0, 10], (bend) => !(tabulate(bend).scale < 1), { isNarrow: (a, b) => b - a <= 1e-3 });
  const { body, tail, scale } = tabulate(low);
  return (stream) => scale * (stream.uniform() < TAIL_SHARE ? tail : body)[Math.floor(TABLE_SIZE * stream.uniform())]!;
}
