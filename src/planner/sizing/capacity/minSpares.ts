/**
 * Finds the fewest spares for each number of serving nodes from `first` to `last`; the result never decreases. Returns
 * null if `max` spares are not enough for some size. To evaluate few sizes, it bisects for the largest one that each
 * spare count suffices for.
 * @param prefetch called with sizes that may be evaluated soon.
 */
export function findMinSpares(
  first: number,
  last: number,
  max: number,
  meetsTarget: (need: number, spares: number) => boolean,
  prefetch: (need: number, spares: number) => void = () => {},
): number[] | null {
  const result: number[] = [];
  for (let spares = 0; first + result.length <= last; spares++) {
    if (spares > max) return null;
    const from = first + result.length;
    prefetch(last, spares);
    if (!meetsTarget(from, spares)) continue;
    let [good, bad] = meetsTarget(last, spares) ? [last, last + 1] : [from, last];
    while (bad - good > 1) {
      const middle = Math.floor((good + bad) / 2);
      prefetch(Math.floor((good + middle) / 2), spares);
      prefetch(Math.floor((middle + bad) / 2), spares);
      if (meetsTarget(middle, spares)) good = middle;
      else bad = middle;
    }
    for (let need = from; need <= good; need++) result.push(spares);
  }
  return result;
}
