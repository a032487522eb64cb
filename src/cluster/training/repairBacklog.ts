import { range, sum } from "../../kernel/collections.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { exp, expm1 } from "../../kernel/math/deterministicMath.js";
import { BoundedCache, getOrCompute } from "../../kernel/memoize.js";
import type { BadWeeksSpec } from "../clusterSpec.js";
import { listRateFactors } from "../node/badWeeks.js";

/** One level of the servers in repair, as a multiple of their long-run mean. */
export interface BacklogLevel {
  readonly factor: number;
  /** The share of all time at this level, in calm and in bad weeks. */
  readonly shares: readonly [calm: number, bad: number];
}

/** The repairs in progress are divided by their age into this many equal parts. */
const AGE_SLICES = 128;

const cache = new BoundedCache<BacklogLevel[]>();

/**
 * Returns the distribution of the expected number of servers in repair, given the past weeks. Each slice of the repairs
 * began in a calm or in a bad week, so this follows the two-state chain from the oldest slice to the present, and counts
 * the bad ones.
 */
export function listBacklogLevels(badWeeks: BadWeeksSpec, repair: Distribution): BacklogLevel[] {
  const { share, length, factor } = badWeeks;
  const ages = listRepairAges(repair);
  return getOrCompute(cache, [share, length, factor, ...ages].join(), () => {
    let calm = [1 - share];
    let bad = [share];
    for (let slice = AGE_SLICES - 1; slice >= 0; slice--) {
      const mixed = -expm1(((ages[slice - 1] ?? 0) - ages[slice]!) / (length * (1 - share)));
      const wasCalm = [...calm, 0];
      const wasBad = [0, ...bad];
      const worsening = wasCalm.map((weight, count) => mixed * (share * weight - (1 - share) * wasBad[count]!));
      calm = wasCalm.map((weight, count) => weight - worsening[count]!);
      bad = wasBad.map((weight, count) => weight + worsening[count]!);
    }
    const [low, high] = listRateFactors(badWeeks);
    return calm.map(
      (weight, count): BacklogLevel => ({
        factor: low + ((high - low) * count) / AGE_SLICES,
        shares: [weight, bad[count]!],
      }),
    );
  });
}

/** The survival function is integrated in steps of the cumulative hazard, until e⁻²⁰ of the repairs are left. */
const HAZARD_STEP = 0.05;
const HAZARD_STEPS = 400;

/** Returns the median age in each slice. The age of a repair in progress has a density in proportion to its survival. */
function listRepairAges(repair: Distribution): number[] {
  const times = [0, ...range(HAZARD_STEPS).map((step) => repair.inverseHazard((step + 0.5) * HAZARD_STEP))];
  const masses = range(HAZARD_STEPS).map((step) => (times[step + 1]! - times[step]!) * exp(-step * HAZARD_STEP));
  const total = sum(masses);
  let step = 0;
  let below = 0;
  return range(AGE_SLICES).map((slice) => {
    const wanted = (total * (slice + 0.5)) / AGE_SLICES;
    while (below + masses[step]! < wanted) below += masses[step++]!;
    return times[step]! + (wanted - below) * exp(step * HAZARD_STEP);
  });
}
