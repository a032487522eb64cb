/**
 * Finds the value that has an index once the values are sorted, by quickselect (Hoare's Find). It takes linear time on average.
 * @param values must not include NaN. They stay as they are.
 */
export function findOrderStatistic(values: Float64Array, index: number): number {
  const rest = values.slice();
  let low = 0;
  let high = rest.length - 1;
  while (low < high) {
    const pivot = rest[index]!;
    let left = low;
    let right = high;
    while (left <= right) {
      while (rest[left]! < pivot) left++;
      while (rest[right]! > pivot) right--;
      if (left > right) break;
      const swapped = rest[left]!;
      rest[left++] = rest[right]!;
      rest[right--] = swapped;
    }
    if (right < index) low = left;
    if (index < left) high = right;
  }
  return rest[index]!;
}
