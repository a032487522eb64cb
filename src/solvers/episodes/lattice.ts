/** The most equally likely slices into which a distribution is cut. */
export const MAX_SLICES = 2048;

/**
 * The generating vector of a rank-1 lattice for each power of two of points. Component by component, each stride
 * minimizes the P₂ criterion with those before it, also after the points are sorted by one of the last two.
 */
const LATTICE_STRIDES = [
  [1, 1, 1, 1, 1, 1, 1, 1],
  [1, 1, 1, 1, 1, 1, 1, 1],
  [1, 1, 1, 1, 1, 1, 1, 1],
  [3, 3, 3, 3, 3, 3, 3, 3],
  [7, 3, 5, 7, 3, 5, 7, 3],
  [7, 5, 15, 9, 13, 3, 7, 9],
  [19, 23, 11, 17, 7, 19, 29, 25],
  [47, 53, 39, 49, 33, 21, 27, 45],
  [75, 67, 97, 101, 23, 41, 121, 33],
  [149, 119, 223, 87, 139, 215, 193, 167],
  [275, 223, 319, 331, 179, 219, 135, 165],
  [791, 577, 441, 297, 109, 383, 803, 643],
];

/** Returns the stride that permutes a power of two of slices in one dimension. */
export const getStride = (count: number, dimension: number): number =>
  LATTICE_STRIDES[31 - Math.clz32(count)][dimension % LATTICE_STRIDES[0].length];

/** Returns the power of two, from 1 to `MAX_SLICES`, that is nearest to a number of points. */
export const toSliceCount = (points: number): number =>
  1 << (31 - Math.clz32(Math.min(MAX_SLICES, Math.max(1, points * Math.SQRT2))));

/** Returns the slice that point j of a lattice takes. The last point, which holds a tail, takes the middle one. */
export const getSlice = (j: number, stride: number, count: number): number =>
  ((j + 1) * stride + (count >> 1)) & (count - 1);
