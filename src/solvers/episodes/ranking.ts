import { MAX_SLICES } from "./lattice.js";

/** An entry of a ranking: a duration, its weight, and the offset of the point that has it, if any. */
export const ENTRY_VALUE = 0;
export const ENTRY_WEIGHT = 1;
export const ENTRY_POINT = 2;
export const ENTRY_SIZE = 3;

/** Consecutive entries of a ranking. A band is never empty, and never splits an entry. */
export interface Band {
  /** Its entries lie from the offset `begin` to before `end`. */
  readonly begin: number;
  readonly end: number;
  /** The sum of its weights, and of its durations times their weights. */
  readonly weight: number;
  readonly valueSum: number;
}

/** The equally likely slices of a band: the mean of each, and the offset of its median entry. */
export interface Slices {
  readonly means: Float64Array;
  readonly medians: Int32Array;
}

const slices: Slices = { means: new Float64Array(MAX_SLICES), medians: new Int32Array(MAX_SLICES) };

const join = (lower: Band, upper: Band): Band => ({
  begin: lower.begin,
  end: upper.end,
  weight: lower.weight + upper.weight,
  valueSum: lower.valueSum + upper.valueSum,
});

/**
 * Durations in ascending order, with positive weights: a distribution, or one coordinate of the points that take an
 * exit. Sums are taken within a band, so that a tail of any probability keeps its relative precision.
 */
export class Ranking {
  readonly whole: Band;
  /** The durations up to the unit, and then those up to each doubling of it. */
  private readonly octaves: Band[] = [];

  /** @param unit the duration at which the first octave ends; infinite if the ranking is never split. */
  constructor(
    readonly entries: Float64Array,
    begin: number,
    end: number,
    private readonly unit: number,
  ) {
    for (let entry = begin, edge = unit; entry < end; edge *= 2) {
      const first = entry;
      let weight = 0;
      let valueSum = 0;
      for (; entry < end && !(entries[entry + ENTRY_VALUE] > edge); entry += ENTRY_SIZE) {
        weight += entries[entry + ENTRY_WEIGHT];
        valueSum += entries[entry + ENTRY_WEIGHT] * entries[entry + ENTRY_VALUE];
      }
      if (entry > first) this.octaves.push({ begin: first, end: entry, weight, valueSum });
    }
    this.whole = this.octaves.reduce(join);
  }

  /**
   * Splits the durations into their bulk and the octaves of their tail, in ascending order.
   * @param bulkUnits the bulk ends at this many units.
   * @param negligibleSeconds the longest octaves are joined until they add this much to the mean.
   */
  splitTail(bulkUnits: number, negligibleSeconds: number): Band[] {
    const { octaves, entries } = this;
    const bands: Band[] = [];
    let band = octaves[octaves.length - 1];
    for (let i = octaves.length - 2; i >= 0; i--) {
      const isBulk = entries[band.begin + ENTRY_VALUE] <= bulkUnits * this.unit;
      if (isBulk || (bands.length === 0 && band.valueSum < negligibleSeconds * this.whole.weight))
        band = join(octaves[i], band);
      else {
        bands.push(band);
        band = octaves[i];
      }
    }
    bands.push(band);
    return bands.reverse();
  }

  /** Cuts a band into equally likely slices. The next call on any ranking overwrites them. */
  slice({ begin, end, weight }: Band, count: number): Slices {
    const { entries } = this;
    const { means, medians } = slices;
    const each = weight / count;
    const last = end - ENTRY_SIZE;
    let entry = begin;
    let unused = entries[entry + ENTRY_WEIGHT];
    for (let j = 0; j < count; j++) {
      // Summing the excess over the least value keeps a fixed time exact.
      const least = entries[entry + ENTRY_VALUE];
      let excess = 0;
      let lacking = each;
      medians[j] = entry;
      while (unused < lacking && entry < last) {
        excess += unused * (entries[entry + ENTRY_VALUE] - least);
        lacking -= unused;
        entry += ENTRY_SIZE;
        unused = entries[entry + ENTRY_WEIGHT];
        if (lacking > each / 2) medians[j] = entry;
      }
      unused -= lacking;
      means[j] = least + (excess + lacking * (entries[entry + ENTRY_VALUE] - least)) / each;
    }
    return slices;
  }
}
