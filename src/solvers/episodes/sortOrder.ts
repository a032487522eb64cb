const single = new Float32Array(1);
const singleBits = new Int32Array(single.buffer);

/** A double holds the 31 bits of a non-negative single and an index below this. */
const INDEX_RANGE = 1 << 22;

/**
 * Overwrites non-negative keys with the indices that sort them in single precision, and returns the array. Packing each
 * key with its index allows the native sort, which is many times faster than one with a comparator.
 */
export function replaceWithSortOrder(keys: Float64Array): Float64Array {
  let isSorted = true;
  for (let i = 0; i < keys.length; i++) {
    single[0] = Math.max(0, keys[i]);
    keys[i] = singleBits[0] * INDEX_RANGE + i;
    if (i > 0 && keys[i] < keys[i - 1]) isSorted = false;
  }
  if (!isSorted) keys.sort();
  for (let i = 0; i < keys.length; i++) keys[i] -= Math.floor(keys[i] / INDEX_RANGE) * INDEX_RANGE;
  return keys;
}
