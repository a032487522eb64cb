/**
 * Finds the fewest spares for each number of serving nodes from `first` to `last`; the result never decreases. Returns
 * null if `max` spares are not enough for some size. To evaluate few sizes, it bisects for the largest one that each
 * spare count suffices for.
 * @param prefetch called with sizes that may be evaluated soon.
 */
export function sparesFor(
  first: number,
  last: number,
  most: number,
  keeps: (need: number, spares: number) => boolean,
  foresee: (need: number, spares: number) => void = () => {},
): number[] | null {
  const found: number[] = [];
  for (let spares = 0; first + found.length <= last; spares++) {
    if (spares > most) return null;
    const from = first + found.length;
    foresee(last, spares);
    if (!keeps(from, spares)) continue;
    let [good, bad] = keeps(last, spares) ? [last, last + 1] : [from, last];
    while (bad - good > 1) {
      const middle = Math.floor((good + bad) / 2);
      foresee(Math.floor((good + middle) / 2), spares);
      foresee(Math.floor((middle + bad) / 2), spares);
      if (keeps(middle, spares)) good = middle;
      else bad = middle;
    }
    for (let need = from; need <= good; need++) found.push(spares);
  }
  return found;
}
