import { WEEK } from "../../input/units/time.js";
import { bisect } from "../../kernel/math/bisection.js";
import { pow } from "../../kernel/math/maths.js";
import { normalQuantile } from "../../kernel/math/special/distributions.js";
import type { Stream } from "../../kernel/random/stream.js";
import type { Quantiles } from "../../kernel/statistics/estimates.js";
import { compensatedSum } from "../../kernel/statistics/sum.js";
import type { ServiceHours } from "../../objectives/availability.js";
import type { Sampler } from "../../solvers/rareEvent/lengthBiased.js";
import { servedUntil } from "../work/serviceHours.js";
import { createStream, type Factors } from "./drift.js";
import { shareOfWeek } from "./serviceClock.js";

const PERIODS = 4000;
/**
 * The maximum number of outages drawn for one period. For more, the deviation from the mean is scaled by the square
 * root of the count.
 */
const MOST = 1000;
/** The number of tabulated durations for the body of the distribution, and again for its tail. */
const POINTS = 1000;
const TAIL = 0.01;

/**
 * Draws the sorted downtimes of many periods, each with this expected number of independent outages. Durations have the
 * mean and quantiles that a model gave, or are exponential if it gave none.
 * @param vary draws how each period differs from the model.
 */
export function downtimesOfPeriods(
  outages: number,
  mean: number,
  lengths: Quantiles | null,
  vary: Variation = () => ({ rate: 1, duration: 1 }),
): Float64Array {
  return drawPeriods(outages, mean, createSampler(lengths, mean), vary);
}

/**
 * Draws the sorted downtimes within service hours of many periods. Outages start uniformly over the week, and only
 * their part within service hours counts. Also returns the share of outages that have such a part.
 */
export function drawServiceDowntimes(
  outages: number,
  mean: number,
  lengths: Quantiles | null,
  hours: ServiceHours,
  vary: Variation,
): { periods: Float64Array; shareInHours: number } {
  const drawLength = createSampler(lengths, mean);
  const draw = (stream: Stream): number => {
    const start = WEEK * stream.uniform();
    return Math.max(0, servedUntil(hours, start + drawLength(stream)) - servedUntil(hours, start));
  };
  const stream = createStream();
  let touching = 0;
  // Less than a microsecond is rounding error.
  for (let i = 0; i < SHARE_SAMPLES; i++) if (draw(stream) > 1e-6) touching++;
  return {
    periods: drawPeriods(outages, mean * shareOfWeek(hours), draw, vary),
    shareInHours: touching / SHARE_SAMPLES,
  };
}

const SHARE_SAMPLES = 100_000;

type Variation = (stream: Stream) => Factors;

const createSampler = (lengths: Quantiles | null, mean: number): Sampler =>
  lengths ? drawnLike(lengths, mean) : (stream) => mean * stream.exponential();

function drawPeriods(outages: number, mean: number, draw: Sampler, vary: Variation): Float64Array {
  const stream = createStream();
  return Float64Array.from({ length: PERIODS }, () => {
    const { rate, duration } = vary(stream);
    const expected = outages * rate;
    const drawn = Math.min(expected, MOST);
    let total = 0;
    for (let at = stream.exponential(); at < drawn; at += stream.exponential()) total += draw(stream);
    return (
      duration * (expected > MOST ? expected * mean + (total - drawn * mean) * Math.sqrt(expected / drawn) : total)
    );
  }).sort();
}

/**
 * Creates a sampler that is piecewise lognormal between the quantiles and up to the observed maximum, bent as needed to
 * match the mean.
 */
function drawnLike({ p5, p50, p95, p99, max, count }: Quantiles, mean: number): (stream: Stream) => number {
  const scores = [1e-9, 0.05, 0.5, 0.95, 1 - TAIL, 1 - 1 / Math.max(count, 2 / TAIL), 1 - 1e-15].map(normalQuantile);
  const ends = [...[p5, p5, p50, p95, p99].map((one) => one.mean ?? max), max, max].map((end) => Math.max(1e-6, end));
  const lengths = (from: number, share: number, bend: number) =>
    Array.from({ length: POINTS }, (_, point) => {
      const score = normalQuantile(from + (share * (point + 0.5)) / POINTS);
      const i = scores.findLastIndex((one) => one < score);
      return ends[i]! * pow(ends[i + 1]! / ends[i]!, pow((score - scores[i]!) / (scores[i + 1]! - scores[i]!), bend));
    });
  const bent = (bend: number) => {
    const [usual, long] = [lengths(0, 1 - TAIL, bend), lengths(1 - TAIL, TAIL, bend)];
    return { usual, long, scale: (POINTS * mean) / ((1 - TAIL) * compensatedSum(usual) + TAIL * compensatedSum(long)) };
  };
  const { low } = bisect([0, 10], (bend) => !(bent(bend).scale < 1), { isNarrow: (a, b) => b - a <= 1e-3 });
  const { usual, long, scale } = bent(low);
  return (stream) => scale * (stream.uniform() < TAIL ? long : usual)[Math.floor(POINTS * stream.uniform())]!;
}
