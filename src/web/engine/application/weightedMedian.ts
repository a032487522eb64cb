/** Returns the item at which the weights add up to one half; undefined if they never do. The items must be sorted. */
export function findWeightedMedian<Item>(sorted: readonly Item[], getWeight: (item: Item) => number): Item | undefined {
  let total = 0;
  for (const item of sorted) {
    total += getWeight(item);
    if (total >= 0.5) return item;
  }
  return undefined;
}
